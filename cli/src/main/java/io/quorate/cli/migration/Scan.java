package io.quorate.cli.migration;

import io.quorate.cli.rdb.DamageException;
import io.quorate.cli.rdb.Input;
import io.quorate.cli.rdb.RdbReader;
import io.quorate.cli.rdb.RdbWriter;
import io.quorate.cli.rdb.Value;
import io.quorate.cli.rdb.ValueReader;
import io.quorate.core.rdb.Dump;
import io.quorate.core.wire.MalformedException;
import io.quorate.server.client.RespClient;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A running source, which is read with ordinary commands: one server, or all masters of a Redis Cluster.
final class Scan implements Source, Closeable {
    private static final String KEYS_AT_ONCE = "1000";
    private static final String SAYS = "the source says ";

    private final List<Master> masters;
    private final Job job;
    private final Path scratch;
    private final boolean isFollowed;
    private final List<WriteCount> counts = new ArrayList<>();
    private final long watchedNanos;

    /// Connections for questions about keys, by their servers.
    private final Map<Server, RespClient> open = new HashMap<>();

    private boolean isExact = true;

    /// Begins to watch the source for writes.
    ///
    /// @param scratch a folder for large values
    /// @param isFollowed whether a replication stream has brought the deadlines and libraries to the target
    Scan(List<Master> masters, Job job, Path scratch, boolean isFollowed) throws IOException {
        this.masters = masters;
        this.job = job;
        this.scratch = scratch;
        this.isFollowed = isFollowed;
        for (Master master : masters) counts.add(WriteCount.of(master.aboutTop(), job.choice()));
        watchedNanos = System.nanoTime();
    }

    /// The addresses and identities of some masters, for [Ledger#open].
    static List<String> namesOf(List<Master> masters) throws IOException {
        List<String> names = new ArrayList<>();
        for (Master master : masters)
            names.addAll(List.of(master.server().address(), Master.identityIn(master.about())));
        return names;
    }

    /// The identities of the source's processes and replication histories. If they change, the source may have
    /// gone back to older data.
    String processes() throws IOException {
        SortedSet<String> all = new TreeSet<>();
        for (Master master : masters) {
            String about = master.about();
            if (Master.isQuorate(about)) all.add(Master.find(about, "quorate_cluster_id"));
            else all.add(Master.find(about, "run_id"));
            if (!Master.find(about, "master_port").isEmpty()) all.add(Master.find(about, "master_replid"));
        }
        return all.toString();
    }

    @Override
    public Writes writes() throws IOException {
        while (System.nanoTime() - watchedNanos < job.quiet().toNanos()) Target.pause();
        Writes worst = Writes.NONE;
        for (int i = 0; i < masters.size(); i++) {
            Writes its = WriteCount.of(masters.get(i).aboutTop(), job.choice()).since(counts.get(i));
            if (its.compareTo(worst) > 0) worst = its;
        }
        return worst;
    }

    @Override
    public Optional<String> gap() throws IOException {
        Master any = masters.getFirst();
        if (any.isOfCluster()) {
            Optional<String> move = SlotMoves.anyIn(masters);
            if (move.isPresent()) return move;
            if (!Set.copyOf(Master.at(any.server())).equals(Set.copyOf(masters)))
                return Optional.of("slots have moved, or a master was replaced: let that end");
        }
        for (Master master : masters) if (!master.catchesUp()) return Optional.of(master.server() + Master.IS_ORPHAN);
        return Optional.empty();
    }

    @Override
    public boolean hasExactDeadlines() {
        return isExact;
    }

    Databases databasesOf(Master master) throws IOException {
        try (RespClient client = master.server().connect(0)) {
            return Databases.of(client, master.about(), job.choice());
        }
    }

    @Override
    public void read(Reader reader) throws IOException {
        for (Master master : masters) {
            for (int database : databasesOf(master).chosen().keySet()) read(master.server(), database, reader);
            Object listed = clientOf(master).ask("FUNCTION", "LIST", "WITHCODE");
            if (listed instanceof List<?> libraries) {
                for (String code : Libraries.byName(libraries).values()) reader.library(code);
            } else if (listed instanceof RespClient.Refused(String why) && !isFollowed) {
                String count = Master.find(master.about(), "number_of_libraries");
                if (count.isEmpty() ? why.startsWith("NOPERM") : !count.equals("0"))
                    reader.unreadable(Ledger.LIBRARIES, "*", SAYS + why);
            }
        }
    }

    private void read(Server server, int database, Reader reader) throws IOException {
        try (RespClient client = server.connect(database);
                var target = new Target(job.to(), 0)) {
            var expiry = new Expiry(client, target, !isFollowed);
            isExact &= expiry.isExact();
            String cursor = "0";
            do {
                Object reply = client.ask("SCAN", cursor, "COUNT", KEYS_AT_ONCE);
                if (!(reply instanceof List<?> page)) throw new MigrationException(server + " refused SCAN: " + reply);
                cursor = (String) page.getFirst();
                List<String> keys = new ArrayList<>();
                for (Object key : (List<?>) page.getLast())
                    if (reader.takes(database, (String) key)) keys.add((String) key);
                List<@Nullable Object> sizes = ask(client, Target.requests(keys, "MEMORY", "USAGE"));
                Batches.cut(keys, sizes, (some, isLarge) -> {
                    if (!isLarge || !readInPages(client, expiry, database, some.getFirst(), reader))
                        readWhole(client, expiry, database, some, reader);
                });
            } while (!cursor.equals("0"));
        }
    }

    /// The deadline is read after the value. If a client writes in between, an old value may stay too long; in
    /// the opposite order a new value without a deadline would expire.
    private void readWhole(RespClient client, Expiry expiry, int database, List<String> keys, Reader reader)
            throws IOException {
        List<String[]> requests = new ArrayList<>();
        for (String key : keys) {
            requests.add(new String[] {"DUMP", key});
            expiry.addTo(requests, key);
        }
        client.send(requests);
        List<@Nullable Object> dumps = new ArrayList<>();
        long[] deadlines = new long[keys.size()];
        for (int i = 0; i < keys.size(); i++) {
            dumps.add(client.receive());
            deadlines[i] = expiry.receive();
        }
        for (int i = 0; i < keys.size(); i++) {
            String key = keys.get(i);
            if (dumps.get(i) instanceof RespClient.Refused(String why)) {
                if (!why.startsWith("ERR") || !readInPages(client, expiry, database, key, reader))
                    reader.unreadable(database, key, SAYS + why);
            } else if (deadlines[i] == Expiry.HIDDEN) {
                reader.unreadable(database, key, "the source hides its expiry time: allow PEXPIRETIME and PTTL");
            } else if (dumps.get(i) instanceof String payload && deadlines[i] != Expiry.GONE) {
                give(database, key, deadlines[i], Export.bytes(payload), scratch, reader);
            }
        }
    }

    /// Gives a reply to `DUMP` to a reader.
    static void give(int database, String key, long deadlineMillis, byte[] payload, Path scratch, Reader reader)
            throws IOException {
        Value value;
        try {
            value = ValueReader.ofPayload(payload, scratch);
        } catch (MalformedException unknown) {
            reader.foreign(
                    database, key, Objects.requireNonNullElse(Dump.foreign(payload), "a value of an unknown type"));
            return;
        }
        try (value) {
            reader.key(database, key, deadlineMillis, value);
        }
    }

    /// Reads a large collection without holding the source up, by way of a file.
    ///
    /// @return false if the key is no collection, or a stream whose marks only `DUMP` tells
    private boolean readInPages(RespClient client, Expiry expiry, int database, String key, Reader reader)
            throws IOException {
        Paging collection = Paging.of(client::ask, key);
        long deadlineMillis = expiry.of(key);
        if (!collection.hasPages() || deadlineMillis < Expiry.NEVER) return false;
        if (collection.type().equals("stream")
                && !(client.ask("XINFO", "STREAM", key) instanceof List<?> about && about.contains("entries-added")))
            return false;
        Path file = scratch.resolve(UUID.randomUUID() + ".rdb");
        try (var writer = new RdbWriter(file, RdbWriter.Format.REDIS)) {
            new LargeExport(collection, writer).write(database, deadlineMillis);
            writer.finish();
        } catch (MigrationException refused) {
            reader.unreadable(database, key, String.valueOf(refused.getMessage()));
            return true;
        }
        try (InputStream in = Files.newInputStream(file, StandardOpenOption.DELETE_ON_CLOSE)) {
            new RdbReader(new Input(in), reader).read(scratch);
        } catch (DamageException damage) {
            // Pages that do not fit together may come from a write in between, which the verdict then reports.
            reader.unreadable(database, key, "its pages cannot be put together: " + damage.getMessage());
        }
        return true;
    }

    /// Those of some keys that the source does not have.
    List<String> lacking(int database, List<String> keys) throws IOException {
        List<String> lacking = new ArrayList<>();
        for (Master master : masters) {
            List<String> own = master.owned(keys);
            if (own.isEmpty()) continue;
            RespClient client = clientOf(master);
            if (!master.isOfCluster()) client.call("SELECT", "" + database);
            List<@Nullable Object> counts = ask(client, Target.requests(own, "EXISTS"));
            for (int i = 0; i < own.size(); i++) {
                if (Long.valueOf(0).equals(counts.get(i))) lacking.add(own.get(i));
                if (!(counts.get(i) instanceof RespClient.Refused(String why))) continue;
                // A key that moves is covered by gap(), and a hidden one is not compared.
                if (why.matches("(MOVED|ASK) .*|NOPERM .*(keys|key)\\b.*")) continue;
                throw new MigrationException(master.server() + " refused EXISTS: " + why, new IOException(why));
            }
        }
        return lacking;
    }

    /// The approximate size of a key; 0 if it is unknown.
    long bytesOf(Master master, int database, String key) throws IOException {
        List<String[]> requests =
                List.of(new String[] {"SELECT", "" + database}, new String[] {"MEMORY", "USAGE", key});
        return ask(clientOf(master), requests).getLast() instanceof Long bytes ? bytes : 0;
    }

    /// A test that is true for the name of a library that the source certainly lacks.
    Predicate<String> droppedLibraries() throws IOException {
        Set<String> names = new HashSet<>();
        for (Master master : masters) {
            if (!(clientOf(master).ask("FUNCTION", "LIST", "WITHCODE") instanceof List<?> listed)) return _ -> false;
            names.addAll(Libraries.byName(listed).keySet());
        }
        return name -> !names.contains(name);
    }

    /// The connection to a master. It is opened again if the source has closed it for being idle.
    private RespClient clientOf(Master master) throws IOException {
        RespClient client = open.get(master.server());
        try {
            if (client != null && client.ask("PING") != null) return client;
        } catch (IOException _) {
            Objects.requireNonNull(client).close();
        }
        client = master.server().connect(0);
        open.put(master.server(), client);
        return client;
    }

    private static List<@Nullable Object> ask(RespClient source, List<String[]> requests) throws IOException {
        source.send(requests);
        List<@Nullable Object> replies = new ArrayList<>(requests.size());
        for (int i = 0; i < requests.size(); i++) replies.add(source.receive());
        return replies;
    }

    @Override
    public void close() throws IOException {
        for (RespClient client : open.values()) client.close();
    }
}
