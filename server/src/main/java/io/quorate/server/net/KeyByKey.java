package io.quorate.server.net;

import io.quorate.core.command.Execution;
import io.quorate.core.table.TableName;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Notices clients that ask key by key what one `MGET` would bring, for `TABLE EXPLAIN`.
public final class KeyByKey {
    /// `GET`s in a row that make a run.
    private static final int RUN_LENGTH = 100;

    /// Longest time of a run. Slower `GET`s are not those of a loop.
    private static final long RUN_NANOS_MAX = 2_000_000_000;

    /// Most prefixes that are remembered; the one with the oldest run makes room.
    private static final int PREFIXES_MAX = 256;

    /// @param address of the client that made the last run
    private record Finding(long runCount, String address) {}

    /// By the part of a key before its first colon, in the order of their last runs.
    private final LinkedHashMap<String, Finding> byPrefix = new LinkedHashMap<>();

    private final LongSupplier nanos;

    KeyByKey(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /// The requests of one connection.
    final class Watcher {
        private final Supplier<String> address;
        private int length;
        private long beganNanos;
        private int lastKeyHash;

        Watcher(Supplier<String> address) {
            this.address = address;
        }

        /// @param isAlone true if the client has sent nothing before it since its last reply
        void onRequest(byte[][] request, boolean isAlone) {
            if (isSession(request)) return;
            if (!isAlone || request.length != 2 || !isGet(request[0])) {
                length = 0;
                return;
            }
            int keyHash = Arrays.hashCode(request[1]);
            if (keyHash == lastKeyHash) length = 0; // a client that polls one key has no use for MGET
            lastKeyHash = keyHash;
            if (length++ == 0) beganNanos = nanos.getAsLong();
            if (length < RUN_LENGTH) return;
            length = 0;
            if (nanos.getAsLong() - beganNanos <= RUN_NANOS_MAX) note(request[1], address.get());
        }
    }

    /// True for `SESSION`, which a library that carries session tokens sends behind each request.
    private static boolean isSession(byte[][] request) {
        return request.length == 1 && Execution.says(request[0], "SESSION");
    }

    private static boolean isGet(byte[] name) {
        return Execution.says(name, "GET");
    }

    private void note(byte[] key, String address) {
        String start = new String(key, 0, Math.min(key.length, TableName.CHARS_MAX + 1), StandardCharsets.ISO_8859_1);
        String prefix = start.substring(0, Math.max(0, start.indexOf(':')));
        Finding before = byPrefix.remove(prefix);
        byPrefix.put(prefix, new Finding(before == null ? 1 : before.runCount() + 1, address));
        if (byPrefix.size() > PREFIXES_MAX) byPrefix.pollFirstEntry();
    }

    /// A line about the runs on a table; empty if there were none.
    ///
    /// @param isOfTable tells whether the keys with a prefix belong to the table
    public Optional<String> hint(Predicate<String> isOfTable) {
        List<Finding> found = byPrefix.entrySet().stream()
                .filter(entry -> isOfTable.test(entry.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        if (found.isEmpty()) return Optional.empty();
        long count = RUN_LENGTH * found.stream().mapToLong(Finding::runCount).sum();
        return Optional.of(String.format(
                Locale.ROOT,
                "Measured, key by key: clients of this node sent %,d GETs in runs of %d, each after the reply to the one"
                        + " before; the last run came from %s. One MGET brings such a run in one round trip.",
                count,
                RUN_LENGTH,
                found.getLast().address()));
    }
}
