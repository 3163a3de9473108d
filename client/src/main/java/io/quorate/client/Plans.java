package io.quorate.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Makes plans from the reply to `BULK PLAN`, and chooses the copy of a split.
final class Plans {
    /// Fewest keys for which a split of its own pays: a split costs a connection and a few round trips.
    private static final long SPLIT_KEYS_MIN = 5_000;

    private Plans() {}

    static Request request(Selection selection, List<?> options) {
        List<Object> arguments = new ArrayList<>(List.of("PLAN", "MATCH", selection.pattern()));
        String table = selection.table();
        if (table != null) arguments.addAll(List.of("TABLE", table));
        arguments.addAll(options);
        return Request.of("BULK", arguments);
    }

    /// The request for a plan of a snapshot.
    ///
    /// @param bounds null for all keys
    /// @param earlier a split of the snapshot to read; null for a new one
    static Request snapshotRequest(Selection selection, @Nullable KeyRange bounds, @Nullable Split earlier) {
        var options = new ArrayList<Object>(earlier == null ? List.of("SNAPSHOT") : List.of("ASOF", earlier.token()));
        if (bounds != null) options.addAll(bounds.option());
        return request(selection, options);
    }

    /// True for a split of such a plan.
    static boolean isOfSnapshot(Split split) {
        return split.token().startsWith("@");
    }

    /// @param usesCopies false if the splits are read through the client's own addresses
    static ReadPlan of(Selection selection, Reply reply, int splitCountMin, boolean usesCopies) {
        List<Reply> partitions = reply.list();
        long total = partitions.stream()
                .mapToLong(its -> Math.max(0, its.get("keys").number()))
                .sum();
        List<Split> splits = new ArrayList<>();
        for (Reply partition : partitions) {
            long keyCount = partition.get("keys").number();
            int first = (int) partition.get("first-slot").number();
            int slotCount = (int) partition.get("last-slot").number() - first + 1;
            double share = keyCount < 0 ? 1.0 / partitions.size() : keyCount / (double) Math.max(1, total);
            long wanted = Math.round(share * splitCountMin);
            if (keyCount >= 0) wanted = Math.min(wanted, keyCount / SPLIT_KEYS_MIN);
            int count = (int) Math.max(1, Math.min(wanted, slotCount));
            Reply level = partition.get("level");
            for (int i = 0; i < count; i++) {
                splits.add(new Split(
                        selection,
                        (int) partition.get("partition").number(),
                        first + slotCount * i / count,
                        first + slotCount * (i + 1) / count - 1,
                        partition.get("token").text(),
                        keyCount < 0 ? -1 : keyCount / count,
                        usesCopies ? copies(partition) : List.of(),
                        level.isNil() ? null : Level.valueOf(level.text().toUpperCase(Locale.ROOT))));
            }
        }
        return new ReadPlan(splits);
    }

    private static List<Split.Copy> copies(Reply partition) {
        return partition.get("copies").list().stream()
                .map(Reply::texts)
                .map(copy ->
                        new Split.Copy(copy.get(0), copy.get(1), copy.get(2).isEmpty() ? null : copy.get(2)))
                .toList();
    }

    /// The addresses at which a split is read, the best first: copies on this host, copies in the client's zone, other
    /// copies, and last the client's own addresses, whose nodes forward. A client with TLS never uses a plain port.
    static List<String> addresses(Split split, ClientSettings settings) {
        List<Split.Copy> copies = new ArrayList<>(split.copies());
        // Equally near copies take turns.
        Collections.rotate(copies, split.firstSlot() / (split.lastSlot() - split.firstSlot() + 1));
        copies.sort(Comparator.comparingInt(
                copy -> (isLocal(copy.host()) ? 0 : 2) + (copy.zone().equals(settings.zone()) ? 0 : 1)));
        Stream<String> direct = copies.stream().flatMap(copy -> copy.addressFor(settings.tls()).stream());
        return Stream.concat(direct, settings.addresses().stream()).distinct().toList();
    }

    private static boolean isLocal(String host) {
        try {
            for (InetAddress address : InetAddress.getAllByName(host)) {
                if (address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null) return true;
            }
            return false;
        } catch (IOException unknown) {
            return false;
        }
    }
}
