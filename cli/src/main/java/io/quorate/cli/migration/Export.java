package io.quorate.cli.migration;

import io.quorate.cli.progress.Progress;
import io.quorate.cli.rdb.RdbWriter;
import io.quorate.core.bulk.PageWriter;
import io.quorate.core.store.RowKey;
import io.quorate.core.wire.ByteSource;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Writes all keys and libraries of a node or a cluster to an RDB file, as they were at one moment.
///
/// The moment is that of `BULK PLAN ... SNAPSHOT`. Tables without leaders and with salt have none, and are scanned.
public final class Export {
    private final Server from;
    private final PrintWriter out;
    private final Leftovers leftovers = new Leftovers();
    private long keyCount;

    public Export(Server from, PrintWriter out) {
        this.from = from;
        this.out = out;
    }

    /// @return whether all keys are in the file
    public boolean run(Path file, RdbWriter.Format format, boolean isTerminal) throws IOException {
        long began = System.nanoTime();
        try (var own = new Target(from, 0);
                var databases = new Targets(from, new Databases.Choice(OptionalInt.empty()), _ -> false);
                var writer = new RdbWriter(file, format)) {
            if (!(own.ask("TABLE", "LIST") instanceof List<?> tables))
                throw new MigrationException(from + " is no Quorate: for a Redis use redis-cli --rdb");
            // A single node with the leaderless tables of a backup can neither count nor read their keys.
            if (own.ask("DBSIZE") instanceof RespClient.Refused refused) throw failure(refused);
            Map<Boolean, List<String>> names = tables.stream()
                    .map(String.class::cast)
                    .collect(Collectors.partitioningBy(
                            line -> line.matches(".* (replication=quorum|salt=).*"),
                            Collectors.mapping(line -> line.split(" ", 2)[0], Collectors.toList())));
            List<String> scanned = Objects.requireNonNull(names.get(true));
            List<List<?>> plan = plan(own, scanned.isEmpty() ? List.of("") : Objects.requireNonNull(names.get(false)));
            Object libraries = own.ask("FUNCTION", "DUMP");
            if (libraries instanceof RespClient.Refused(String why)) leftovers.addOther(why, "the libraries");
            else if (libraries instanceof String payload) writer.putLibraries(bytes(payload));

            var progress = new Progress(
                    out,
                    isTerminal,
                    Math.max(
                            1,
                            plan.stream()
                                    .mapToLong(partition -> (Long) field(partition, "keys"))
                                    .sum()),
                    "keys");
            for (int database = 0; database < RowKey.DATABASES_MAX; database++) {
                if (from.database().orElse(database) != database) continue;
                for (String token : tokensWithKeys(own, plan, database)) {
                    readPartition(
                            own,
                            token,
                            new Keys(databases.of(database), List.of("ASOF", token), database, writer),
                            progress);
                }
                if (scanned.isEmpty() || !hasDatabase(database)) continue;
                for (String table : scanned) scan(table, new Keys(databases.of(database), List.of(), database, writer));
            }
            writer.finish();
            progress.close();
            out.printf(
                    Locale.ROOT,
                    "wrote %,d keys to %s, %,d bytes, in %.1f s; it loads in %s%n",
                    keyCount,
                    file,
                    Files.size(file),
                    (System.nanoTime() - began) / 1e9,
                    writer.readers());
            if (!scanned.isEmpty())
                out.println("not of that one moment, because they have no leaders or have salt: the tables "
                        + String.join(", ", scanned));
        }
        leftovers.lines().forEach(out::println);
        return leftovers.refusalCount() == 0;
    }

    private boolean hasDatabase(int database) throws IOException {
        try (var probe = new Target(from, 0)) {
            return database == 0 || !(probe.ask("SELECT", "" + database) instanceof RespClient.Refused);
        }
    }

    /// The partitions of some tables, all with the same snapshot. The empty name stands for all tables.
    private List<List<?>> plan(Target own, List<String> tables) throws IOException {
        List<List<?>> partitions = new ArrayList<>();
        for (String table : tables) {
            List<String> words = new ArrayList<>(List.of("BULK", "PLAN"));
            if (!table.isEmpty()) words.addAll(List.of("TABLE", table));
            words.addAll(
                    partitions.isEmpty()
                            ? List.of("SNAPSHOT")
                            : List.of("ASOF", (String) field(partitions.getFirst(), "token")));
            for (Object partition : list(own.ask(words.toArray(String[]::new)))) partitions.add((List<?>) partition);
        }
        return partitions;
    }

    /// Most partitions have no keys in the databases above 0, which one batch of requests finds out.
    private List<String> tokensWithKeys(Target own, List<List<?>> plan, int database) throws IOException {
        List<String> tokens = plan.stream()
                .map(partition -> (String) field(partition, "token"))
                .toList();
        if (database == 0) return tokens;
        List<@Nullable Object> pages = own.askAll(tokens.stream()
                .map(token -> new String[] {"BULK", "READ", token, "0", "DB", "" + database, "COUNT", "1", "NOVALUES"})
                .toList());
        List<String> found = new ArrayList<>();
        for (int i = 0; i < tokens.size(); i++)
            if (!list(pages.get(i)).subList(0, 2).equals(List.of("end", ""))) found.add(tokens.get(i));
        return found;
    }

    private void readPartition(Target own, String token, Keys keys, Progress progress) throws IOException {
        String cursor = "0";
        do {
            List<?> page = list(own.ask("BULK", "READ", token, cursor, "DB", "" + keys.database, "DUMPS"));
            cursor = (String) page.getFirst();
            long before = keyCount;
            List<String> large = new ArrayList<>();
            for (var rows = new ByteSource(bytes(page.get(1))); rows.remaining() > 0; ) {
                boolean isDumped = rows.getByte() == PageWriter.DUMPED;
                String key = Digest.text(rows.getSized());
                if (isDumped) {
                    keys.writer.put(keys.database, key, rows.getLong(), rows.getSized());
                    keyCount++;
                } else {
                    large.add(key);
                    rows.skip((int) rows.getVarint()); // its type
                    long _ = rows.getVarint();
                }
            }
            keys.copyBySize(large);
            progress.advance(keyCount - before, "");
            LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos((Long) page.get(2)));
        } while (!cursor.equals("0"));
    }

    private void scan(String table, Keys keys) throws IOException {
        String cursor = "0";
        do {
            List<?> page = list(keys.ask("SCAN", cursor, "MATCH", table + ":*", "COUNT", "1000"));
            cursor = (String) page.getFirst();
            keys.copyBySize(
                    list(page.getLast()).stream().map(String.class::cast).toList());
        } while (!cursor.equals("0"));
    }

    /// The keys of a database, at a snapshot or now.
    private final class Keys {
        private final Target target;
        private final List<String> prefix;
        private final int database;
        private final RdbWriter writer;

        Keys(Target target, List<String> prefix, int database, RdbWriter writer) {
            this.target = target;
            this.prefix = prefix;
            this.database = database;
            this.writer = writer;
        }

        private String[] request(String... words) {
            return Stream.concat(prefix.stream(), Stream.of(words)).toArray(String[]::new);
        }

        @Nullable
        Object ask(String... words) throws IOException {
            return target.ask(request(words));
        }

        void copyBySize(List<String> keys) throws IOException {
            if (!keys.isEmpty()) Batches.cut(keys, target.askEach(keys, request("MEMORY", "USAGE")), this::copy);
        }

        void copy(List<String> keys, boolean isLarge) throws IOException {
            if (keys.isEmpty() || isLarge && copyInPages(keys.getFirst())) return;
            List<@Nullable Object> replies = target.askAll(keys.stream()
                    .flatMap(key -> Stream.of(request("DUMP", key), request("PEXPIRETIME", key)))
                    .toList());
            for (int i = 0; i < keys.size(); i++) {
                String key = keys.get(i);
                if (replies.get(2 * i) instanceof RespClient.Refused(String why)) {
                    if (!copyInPages(key)) leftovers.addRefused(why, key);
                } else if (replies.get(2 * i + 1) instanceof RespClient.Refused(String why)) {
                    leftovers.addRefused(why, key);
                } else if (replies.get(2 * i) instanceof String payload
                        && replies.get(2 * i + 1) instanceof Long deadline
                        && deadline != Expiry.GONE) {
                    writer.put(database, key, deadline, bytes(payload));
                    keyCount++;
                }
            }
        }

        /// @return false if the key is not a collection
        private boolean copyInPages(String key) throws IOException {
            Paging collection = Paging.of(this::ask, key);
            if (!collection.hasPages() || !(ask("PEXPIRETIME", key) instanceof Long deadline)) return false;
            new LargeExport(collection, writer).write(database, deadline);
            keyCount++;
            return true;
        }
    }

    private List<?> list(@Nullable Object reply) throws MigrationException {
        if (reply instanceof List<?> list) return list;
        throw failure(reply);
    }

    private MigrationException failure(@Nullable Object reply) {
        return new MigrationException(from + ": " + (reply instanceof RespClient.Refused(String why) ? why : reply)
                + "; no file was written");
    }

    /// @param pairs names and values in turn
    static Object field(List<?> pairs, String name) {
        for (int i = 0; i < pairs.size(); i += 2)
            if (name.equals(pairs.get(i))) return Objects.requireNonNullElse(pairs.get(i + 1), -1L);
        throw new IllegalStateException("a reply without " + name);
    }

    static byte[] bytes(Object text) {
        return ((String) text).getBytes(StandardCharsets.ISO_8859_1);
    }
}
