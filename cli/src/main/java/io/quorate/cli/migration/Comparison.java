package io.quorate.cli.migration;

import io.quorate.cli.progress.Progress;
import io.quorate.core.rdb.Dump;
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
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// Compares all keys of some masters with a target, by value and deadline. It changes no key, but has the next run
/// copy those that differ.
final class Comparison {
    private static final int SHOWN = 20;
    private static final int COUNTED_MAX = 100_000;

    /// The error of a deadline that is computed from a time to live. A key that expires so soon may be gone on one
    /// side.
    private static final long TOLERANCE_MILLIS = 1_000;

    private final Targets targets;
    private final Databases.Choice choice;
    private final PrintWriter out;
    private final Leftovers refused;
    private final Leftovers missing;

    /// The keys that are not equal, with their databases. `SCAN` and the journals may name a key twice.
    private final Set<String> counted = new HashSet<>();

    private @Nullable Follower present;
    private long equalCount;
    private long differentCount;
    private long uncomparedCount;

    /// @param refused what the target has refused so far; the source may have deleted or changed it since
    Comparison(Targets targets, Databases.Choice choice, Leftovers refused, PrintWriter out) {
        this.targets = targets;
        this.choice = choice;
        this.refused = refused;
        this.out = out;
        missing = refused.withoutKeys();
    }

    /// Keys of the target that never came from the source do not count.
    Outcome run(Collection<Follower> followers, boolean isTerminal) throws IOException {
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
                "compared in %.1f s: %,d keys are equal, %,d differ%s%n",
                (System.nanoTime() - began) / 1e9,
                equalCount,
                differentCount,
                uncomparedCount == 0 ? "" : String.format(Locale.ROOT, ", %,d were not compared", uncomparedCount));
        missing.lines().forEach(out::println);
        return differentCount + uncomparedCount == 0 ? missing.outcome() : Outcome.FAILED;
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
        Optional<Boolean> inPages = isLarge ? isEqualInPages(source, target, keys.getFirst()) : Optional.empty();
        List<String[]> requests = new ArrayList<>();
        for (String key : keys) {
            requests.add(new String[] {inPages.isPresent() ? "TYPE" : "DUMP", key});
            requests.add(new String[] {isExact ? "PEXPIRETIME" : "PTTL", key});
        }
        List<@Nullable Object> there = ask(source, requests);
        List<@Nullable Object> here = target.askAll(requests);
        for (int i = 0; i < keys.size(); i++) {
            String key = keys.get(i);
            if (isRefused(there.get(2 * i), "source", database, key)
                    || isRefused(there.get(2 * i + 1), "source", database, key)
                    || isRefused(here.get(2 * i), "target", database, key)) continue;
            if (!(there.get(2 * i + 1) instanceof Long deadline) || deadline == Expiry.GONE) continue;
            boolean isEqual = there.get(2 * i) instanceof String one
                    && here.get(2 * i) instanceof String other
                    && inPages.orElseGet(() -> one.equals(other) || Digest.ofReplica(one) == Digest.ofReplica(other));
            boolean hasDeadline = here.get(2 * i + 1) instanceof Long copied
                    && (isExact || deadline < 0 || copied < 0
                            ? copied.equals(deadline)
                            : Math.abs(copied - deadline) <= TOLERANCE_MILLIS);
            boolean isExpiring =
                    deadline >= 0 && deadline < (isExact ? System.currentTimeMillis() : 0) + TOLERANCE_MILLIS;
            if (isEqual && hasDeadline) equalCount++;
            if (isEqual && hasDeadline || isExpiring) continue;
            Optional<String> reason = refused.reasonOf(key);
            if (reason.isEmpty() && inPages.isEmpty() && there.get(2 * i) instanceof String payload)
                reason = Optional.ofNullable(Dump.foreign(Export.bytes(payload)));
            if (reason.isPresent()) {
                boolean isAbsent = here.get(2 * i + 1) instanceof Long left && left == Expiry.GONE;
                missing.add(reason.get() + (isAbsent ? "" : "; another value is here"), key);
                Objects.requireNonNull(present).doubt(database, key);
                continue;
            }
            String how = isEqual ? "has another expiry time here" : "has another value here";
            differs(database, key, here.get(2 * i) == null ? "is missing here" : how);
            if (isLarge && source.ask("MEMORY", "USAGE", key) instanceof Long bytes && bytes > Doubts.VALUE_BYTES_MAX)
                Objects.requireNonNull(present).doubtAll();
        }
    }

    /// @return empty if the key is no collection, or a side does not list it in pages
    private static Optional<Boolean> isEqualInPages(RespClient source, Target target, String key) throws IOException {
        var there = new Paging(source::ask, key, String.valueOf(source.ask("TYPE", key)));
        if (!there.hasPages()) return Optional.empty();
        try {
            return Optional.of(there.type().equals(target.ask("TYPE", key))
                    && digest(new Paging(target::ask, key, there.type())) == digest(there));
        } catch (MigrationException _) {
            return Optional.empty();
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
            int[] selected = {0};
            follower.journal().forEach((database, keys) -> {
                if (database != selected[0]) source.call("SELECT", "" + database);
                selected[0] = database;
                List<@Nullable Object> there = ask(
                        source,
                        keys.stream().map(key -> new String[] {"EXISTS", key}).toList());
                List<String> gone = new ArrayList<>();
                for (int i = 0; i < keys.size(); i++) {
                    // A key that has moved is in the journal of its new master.
                    if (there.get(i) instanceof RespClient.Refused(String why) && why.startsWith("MOVED ")) continue;
                    if (isRefused(there.get(i), "source", database, keys.get(i))) continue;
                    if (Long.valueOf(0).equals(there.get(i))) gone.add(keys.get(i));
                }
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

    /// Counts a key as not compared if a reply about it is an error.
    private boolean isRefused(@Nullable Object reply, String side, int database, String key) {
        if (!(reply instanceof RespClient.Refused(String why))) return false;
        if (isNew(database, key) && ++uncomparedCount <= SHOWN)
            out.println("not compared: " + name(database, key) + ": the " + side + " says " + why);
        return true;
    }

    private void differs(int database, String key, String how) throws IOException {
        if (!isNew(database, key)) return;
        Objects.requireNonNull(present).doubt(database, key);
        if (++differentCount <= SHOWN) out.println("differs: " + name(database, key) + " " + how);
    }

    private boolean isNew(int database, String key) {
        String name = database + ":" + key;
        return counted.size() < COUNTED_MAX ? counted.add(name) : !counted.contains(name);
    }

    private static String name(int database, String key) {
        return Dropped.printable(key) + (database == 0 ? "" : " in database " + database);
    }

    static List<@Nullable Object> ask(RespClient source, List<String[]> requests) throws IOException {
        source.send(requests);
        List<@Nullable Object> replies = new ArrayList<>(requests.size());
        for (int i = 0; i < requests.size(); i++) replies.add(source.receive());
        return replies;
    }
}
