package io.quorate.cli.migration;

import io.quorate.cli.progress.Progress;
import io.quorate.core.rdb.Elements;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Compares all keys of some masters with a target, by value and deadline. It changes no key, but has the next run
/// copy those that differ.
final class Comparison {
    private static final int SHOWN = 20;

    /// The error of a deadline that is computed from a time to live. A key that expires so soon may be gone on one
    /// side.
    private static final long TOLERANCE_MILLIS = 1_000;

    private final Targets targets;
    private final Databases.Choice choice;
    private final PrintWriter out;
    private final Set<String> shown = new HashSet<>();
    private @Nullable Follower present;
    private long equalCount;
    private long differentCount;

    Comparison(Targets targets, Databases.Choice choice, PrintWriter out) {
        this.targets = targets;
        this.choice = choice;
        this.out = out;
    }

    /// @return whether both sides are equal, but for keys of the target that never came from the source
    boolean run(Collection<Follower> followers, boolean isTerminal) throws IOException {
        long began = System.nanoTime();
        for (Follower follower : followers) {
            present = follower;
            Server master = follower.master().server();
            SortedMap<Integer, Long> databases;
            try (RespClient client = master.connect(0)) {
                databases = Databases.of(client.text("INFO"), choice).chosen();
            }
            long total = databases.values().stream().mapToLong(Long::longValue).sum();
            var progress = new Progress(out, isTerminal, Math.max(1, total), "keys");
            for (int database : databases.keySet()) compare(master, database, progress);
            progress.close();
            findDeleted(follower);
        }
        out.printf(
                Locale.ROOT,
                "compared in %.1f s: %,d keys are equal, %,d differ%n",
                (System.nanoTime() - began) / 1e9,
                equalCount,
                differentCount);
        return differentCount == 0;
    }

    private void compare(Server master, int database, Progress progress) throws IOException {
        try (var source = new Source(master, database)) {
            RespClient client = source.client();
            boolean isExact = !(client.ask("PEXPIRETIME") instanceof RespClient.Refused(String why)
                    && why.contains("unknown command"));
            String cursor = "0";
            do {
                Portion portion = source.portion(cursor);
                List<String> all = portion.keys();
                Batches.cut(
                        all,
                        ask(
                                client,
                                all.stream()
                                        .map(key -> new String[] {"MEMORY", "USAGE", key})
                                        .toList()),
                        (keys, isLarge) -> compare(client, database, keys, isLarge, isExact));
                progress.advance(all.size(), "");
                cursor = portion.next();
            } while (!cursor.equals("0"));
        }
    }

    private void compare(RespClient source, int database, List<String> keys, boolean isLarge, boolean isExact)
            throws IOException {
        Target target = targets.of(database);
        boolean isPaged =
                isLarge && new Paging(source::ask, keys.getFirst(), source.text("TYPE", keys.getFirst())).hasPages();
        List<String[]> requests = new ArrayList<>();
        for (String key : keys) {
            requests.add(new String[] {isPaged ? "TYPE" : "DUMP", key});
            requests.add(new String[] {isExact ? "PEXPIRETIME" : "PTTL", key});
        }
        List<@Nullable Object> there = ask(source, requests);
        List<@Nullable Object> here = target.askAll(requests);
        for (int i = 0; i < keys.size(); i++) {
            String key = keys.get(i);
            if (!(there.get(2 * i + 1) instanceof Long deadline) || deadline == Expiry.GONE) continue;
            boolean isEqual = there.get(2 * i) instanceof String one
                    && here.get(2 * i) instanceof String other
                    && (isPaged
                            ? one.equals(other)
                                    && digest(new Paging(source::ask, key, one))
                                            == digest(new Paging(target::ask, key, one))
                            : one.equals(other) || Digest.ofReplica(one) == Digest.ofReplica(other));
            boolean hasDeadline = here.get(2 * i + 1) instanceof Long copied
                    && (isExact || deadline < 0 || copied < 0
                            ? copied.equals(deadline)
                            : Math.abs(copied - deadline) <= TOLERANCE_MILLIS);
            boolean isExpiring =
                    deadline >= 0 && deadline < (isExact ? System.currentTimeMillis() : 0) + TOLERANCE_MILLIS;
            if (isEqual && hasDeadline) equalCount++;
            else if (!isExpiring)
                differs(
                        database,
                        key,
                        here.get(2 * i) == null
                                ? "is missing here"
                                : isEqual ? "has another deadline here" : "has another value here");
        }
    }

    /// The digest of a collection; of a stream that of its entries.
    private static long digest(Paging collection) throws IOException {
        String type = collection.type();
        var digest = new Digest();
        long[] unordered = {0};
        collection.forEach(page -> {
            List<Long> deadlines = type.equals("hash") ? collection.deadlines(page) : List.of();
            for (int i = 0; i < page.size(); i++) {
                digest.add(page.get(i).toString());
                if (type.equals("hash")) digest.add(deadlines.get(i / 2)).add((String) page.get(++i));
                if (type.equals("zset"))
                    digest.add(Double.doubleToLongBits(
                            Elements.score(((String) page.get(++i)).getBytes(StandardCharsets.ISO_8859_1)) + 0.0));
                if (!type.equals("list") && !type.equals("stream")) unordered[0] += digest.take();
            }
        });
        return digest.add(unordered[0]).take();
    }

    /// Finds the keys that came from a master, and that only the target still has.
    private void findDeleted(Follower follower) throws IOException {
        try (RespClient source = follower.master().server().connect(0)) {
            follower.journal().forEach((database, keys) -> {
                source.call("SELECT", "" + database);
                List<@Nullable Object> there = ask(
                        source,
                        keys.stream().map(key -> new String[] {"EXISTS", key}).toList());
                List<String> gone = IntStream.range(0, keys.size())
                        .filter(i -> Long.valueOf(0).equals(there.get(i)))
                        .mapToObj(keys::get)
                        .toList();
                List<@Nullable Object> here = targets.of(database)
                        .askAll(gone.stream()
                                .map(key -> new String[] {"PTTL", key})
                                .toList());
                for (int i = 0; i < gone.size(); i++) {
                    if (here.get(i) instanceof Long left && (left == Expiry.NEVER || left > TOLERANCE_MILLIS))
                        differs(database, gone.get(i), "is only here");
                }
            });
        }
    }

    private void differs(int database, String key, String how) throws IOException {
        String line =
                "differs: " + Dropped.printable(key) + (database == 0 ? "" : " in database " + database) + " " + how;
        if (shown.contains(line)) return;
        differentCount++;
        Objects.requireNonNull(present).doubt(database, key);
        if (shown.size() < SHOWN && shown.add(line)) out.println(line);
    }

    private static List<@Nullable Object> ask(RespClient source, List<String[]> requests) throws IOException {
        source.send(requests);
        List<@Nullable Object> replies = new ArrayList<>(requests.size());
        for (int i = 0; i < requests.size(); i++) replies.add(source.receive());
        return replies;
    }
}
