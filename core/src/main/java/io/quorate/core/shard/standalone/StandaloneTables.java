package io.quorate.core.shard.standalone;

import io.quorate.core.bulk.KnownTables;
import io.quorate.core.command.Layout;
import io.quorate.core.command.Refusal;
import io.quorate.core.commitlog.Room;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.shard.load.HotKeys;
import io.quorate.core.shard.partition.Backpressure;
import io.quorate.core.shard.partition.Fetches;
import io.quorate.core.shard.partition.KeySearch;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.PartitionContext;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.slots.ByPrefix;
import io.quorate.core.shard.slots.FeedMap;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Definition;
import io.quorate.core.table.Demand;
import io.quorate.core.table.Distribution;
import io.quorate.core.table.Division;
import io.quorate.core.table.Durability;
import io.quorate.core.table.Feeds;
import io.quorate.core.table.LeaderProof;
import io.quorate.core.table.Measured;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Preset;
import io.quorate.core.table.ReadLevel;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableCatalog;
import io.quorate.core.table.TableName;
import io.quorate.core.table.TableOptions;
import io.quorate.core.table.TableSetting;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The tables of a single node. Their definitions are a row beside the data, and move with the data.
///
/// Of a table's options, a single node can apply only `durability` and `once`. It keeps `n`, `zones` and
/// `read=causal` for the time when it is part of a cluster. It refuses all other options, except values that are true
/// of a single node anyway.
/// Tables are created and dropped as in a cluster: the table's keys are refused, then searched for, and deleted
/// if they are dropped with the table; then the row is written.
public final class StandaloneTables implements TableCatalog {
    static final RowKey ROW = new RowKey(new byte[] {RowKey.META_SPACE, 't', 'a', 'b', 'l', 'e', 's'});
    /// First byte of the row: the version of its format.
    private static final int VERSION = 1;
    /// Most tables: all are in memory, and one is looked up for each key.
    private static final int COUNT_MAX = 4_096;
    /// Delay before a row that cannot be read is tried again.
    private static final long RETRY_NANOS = 100_000_000;

    private static final int ROW_BYTES = 256;

    /// The definition in progress; there is one at most.
    private static final class UnderWay {
        final Definition definition;
        final Consumer<Outcome> then;
        /// Searches for keys of the table; null if the definition does not depend on them.
        final @Nullable KeySearch search;
        /// Offset of the record with the new definitions; 0 before it is written.
        long offset;

        UnderWay(Definition definition, Consumer<Outcome> then, @Nullable KeySearch search) {
            this.definition = definition;
            this.then = then;
            this.search = search;
        }
    }

    private final WriteSamples samples = new WriteSamples();
    private final StandaloneFeeds feeds = new StandaloneFeeds();
    /// The division of `default` that the node asks for when it forms a cluster. Here one partition has all keys.
    private final Division division;

    private @Nullable PartitionContext parts;
    private @Nullable Partition partition;
    private @Nullable OrderBuilder order;
    private @Nullable StandaloneLoads loads;
    private boolean hasSalt;
    /// The names of the tables without leaders.
    private List<String> unserved = List.of();

    private Table own = Preset.STRONG.table(TableName.DEFAULT);
    /// Table `default` of the cluster that the data comes from, kept for when the node is part of a cluster
    /// again, or as it was altered here; else null.
    private @Nullable Table ofCluster;

    private SortedMap<String, Table> byName = new TreeMap<>();
    private ByPrefix<Table> byPrefix = new ByPrefix<>();

    /// For each table the newest offset when it was created, or when this process loaded it.
    private final SortedMap<String, Long> sinceOffsets = new TreeMap<>();

    private @Nullable UnderWay underWay;

    private long version;
    /// Targets for this version of the tables, made once because every request needs one of them.
    private @Nullable Target synced;

    private @Nullable Target written;
    private @Nullable Target ofNoKey;

    /// @param division see the option `partition`
    public StandaloneTables(Division division) {
        this.division = division;
    }

    /// Sets the partition and the shard that the tables belong to.
    ///
    /// @param isSynced whether the table `default` syncs its writes
    void attach(Partition its, PartitionContext parts, boolean isSynced) {
        this.parts = parts;
        partition = its;
        order = new OrderBuilder(its, parts);

        own = table(
                TableName.DEFAULT,
                isSynced ? Durability.FSYNC : Durability.BUFFERED,
                PlacementClass.DEFAULT.with(division));
        changed();
    }

    /// Sets the counter of the node's hot keys.
    public void measureWith(HotKeys hotKeys) {
        loads = new StandaloneLoads(partition(), parts().env(), hotKeys);
    }

    @Override
    public Distribution distribution() {
        return Objects.requireNonNull(loads);
    }

    OrderBuilder order() {
        return Objects.requireNonNull(order);
    }

    boolean hasSalt() {
        return hasSalt;
    }

    private void changed() {
        version++;
        Set<String> names = new TreeSet<>(byName.keySet());
        names.add(own.name());
        samples.keep(names);
        ofNoKey = target(own.durability() == Durability.FSYNC, "");
        synced = target(true, TableName.DEFAULT);
        written = target(false, TableName.DEFAULT);
    }

    private Target target(boolean isSynced, String tables) {
        var demand = new Demand(Ack.LEADER, isSynced, true);
        return new Target(partition(), partition().number(), demand, true, false, version, tables);
    }

    private static Table table(String name, Durability durability, PlacementClass placement) {
        return new Table(name, Ack.MAJORITY, ReadLevel.LINEARIZABLE, LeaderProof.CONFIRMED, durability, placement);
    }

    private static Table withOwnOptions(Table table, Table other) {
        List<String> words = new ArrayList<>(other.capacity().words());
        words.addAll(other.changes().words());
        words.addAll(List.of(
                "once=" + other.once().word(),
                "commit-wait=" + other.commitWait().word()));
        return TableOptions.altered(table, words);
    }

    /// Measured writes, by table.
    public WriteSamples samples() {
        return samples;
    }

    private Partition partition() {
        return Objects.requireNonNull(partition);
    }

    private PartitionContext parts() {
        return Objects.requireNonNull(parts);
    }

    // ---- Start ----

    /// Loads the definitions, once the whole log is in the rows.
    void load(Runnable whenDone) {
        load(new Fetches.Reader(), whenDone);
    }

    private void load(Fetches.Reader reader, Runnable whenDone) {
        if (parts().lifecycle().hasStopped()) return;
        Transaction transaction = partition().begin(reader.rows());
        Optional<byte[]> row;
        try {
            row = transaction.row(ROW);
            if (row.isPresent()) feeds.load(transaction.row(StandaloneFeeds.ROW));
            if (row.isPresent()) order().load(transaction);
        } catch (NotResidentException missing) {
            partition().fetches().fetch(reader, missing, error -> {
                if (error == null) load(reader, whenDone);
                else parts().env().schedule(RETRY_NANOS, () -> load(new Fetches.Reader(), whenDone));
            });
            return;
        }
        reader.release();
        row.ifPresent(bytes -> {
            SortedMap<String, Table> tables = decode(bytes);
            ofCluster = tables.remove(TableName.DEFAULT);
            take(tables);
        });
        whenDone.run();
    }

    private void take(SortedMap<String, Table> tables) {
        if (ofCluster != null && ofCluster.quorum().isEmpty()) own = withOwnOptions(own, ofCluster);
        byName = tables;
        sinceOffsets.keySet().retainAll(tables.keySet());
        for (String name : tables.keySet())
            sinceOffsets.putIfAbsent(name, partition().rows().newestLsn());
        byPrefix = new ByPrefix<>();
        tables.forEach(byPrefix::put);
        order().follow(tables.values());
        feeds.follow(Stream.concat(Stream.of(own), tables.values().stream()).toList());
        hasSalt = tables.values().stream().anyMatch(table -> table.spread().isSalted());
        unserved = tables.values().stream()
                .filter(table -> table.quorum().isPresent())
                .map(Table::name)
                .toList();
        changed();
    }

    static SortedMap<String, Table> decode(byte[] row) {
        var source = new ByteSource(row);
        int found = source.getByte();
        if (found != VERSION) throw new MalformedException("tables of the unknown version " + found);
        SortedMap<String, Table> tables = new TreeMap<>();
        while (source.remaining() > 0) {
            Table table = Table.decode(source);
            tables.put(table.name(), table);
        }
        return tables;
    }

    /// The row for a single node that starts with the data of a cluster with these tables.
    public static WriteSet.Change.Put row(SortedMap<String, Table> tables) {
        return new WriteSet.Change.Put(ROW, encode(tables));
    }

    private static byte[] encode(SortedMap<String, Table> tables) {
        var sink = new ByteSink(ROW_BYTES);
        sink.putByte(VERSION);
        tables.values().forEach(table -> table.encode(sink));
        return sink.toByteArray();
    }

    // ---- Requests ----

    /// A number that changes whenever the answer for some key may have changed.
    long version() {
        return version;
    }

    FeedMap feeds(long origin) {
        return feeds.map(origin);
    }

    /// True if `default` is the only table, and no definition is in progress.
    boolean isDefaultAlone() {
        return byName.isEmpty() && underWay == null;
    }

    /// The table of a key.
    Table tableOf(byte[] key) {
        Table found = byPrefix.find(key);
        return found == null ? own : found;
    }

    /// True if a key belongs to another table than `default`.
    boolean isOfNamed(byte[] key) {
        return byPrefix.find(key) != null;
    }

    /// The target of a request without keys.
    Target targetOfNoKey() {
        return Objects.requireNonNull(ofNoKey);
    }

    /// The target of a record that closes a time: it is synced, whatever the tables ask for.
    Target targetOfTime() {
        return target(true, "");
    }

    /// The target of a request for keys while `default` is the only table.
    Target target() {
        return target(own.durability() == Durability.FSYNC);
    }

    /// The target of a request for keys of any table, on the strictest terms of all tables.
    Target targetOfAll() {
        boolean isSynced = own.durability() == Durability.FSYNC
                || byName.values().stream().anyMatch(table -> table.durability() == Durability.FSYNC);
        return target(isSynced);
    }

    /// The target of a request for some keys, on the strictest terms of their tables.
    ///
    /// @throws Refusal while a table with one of their prefixes is being created or dropped
    Target targetOf(List<byte[]> keys) {
        boolean isSynced = false;
        String names = "";
        for (byte[] key : keys) {
            refuseClosed(key);
            Table table = tableOf(key);
            if (table.quorum().isPresent()) throw new Refusal(unserved(table.name()));
            names = Target.withTable(names, table.name());
            isSynced |= table.durability() == Durability.FSYNC;
        }
        return names.equals(TableName.DEFAULT) ? target(isSynced) : target(isSynced, names);
    }

    boolean hasUnserved() {
        return !unserved.isEmpty();
    }

    /// @throws Refusal if a pattern may match keys of a table without leaders
    void refuseUnserved(byte[] pattern) {
        String start = new String(pattern, StandardCharsets.ISO_8859_1).split("[*?\\[\\\\]", 2)[0];
        for (String name : unserved) {
            String prefix = name + ":";
            if (start.startsWith(prefix) || prefix.startsWith(start)) throw new Refusal(unserved(name));
        }
    }

    /// The tables of a cluster's backup may be without leaders.
    private static String unserved(String name) {
        return "ERR table '" + name + "' has no leaders, and a single node cannot serve it: its keys are kept for a"
                + " cluster that begins with this node (start it with --join and its own address)";
    }

    private void refuseClosed(byte[] key) {
        UnderWay now = underWay;
        if (now == null || now.search == null || !ByPrefix.isOf(key, 0, now.definition.name())) return;
        throw new Refusal("TRYAGAIN table " + now.definition.name()
                + (now.definition instanceof Definition.Created
                        ? " is being created"
                        : now.definition instanceof Definition.Dropped ? " is being dropped" : " is being altered")
                + ": nothing was done, try again");
    }

    private Target target(boolean isSynced) {
        return Objects.requireNonNull(isSynced ? synced : written);
    }

    // ---- Tables ----

    @Override
    public List<Listed> tables() {
        SortedMap<String, Table> all = new TreeMap<>(byName);
        all.put(own.name(), own);
        List<Listed> listed = new ArrayList<>();
        for (Table table : all.values()) listed.add(new Listed(table, state(table.name())));
        return listed;
    }

    /// The tables and the only partition, for bulk reads.
    KnownTables known() {
        List<KnownTables.Entry> entries = new ArrayList<>();
        for (Listed listed : tables()) {
            Table table = listed.table();
            entries.add(new KnownTables.Entry(
                    table,
                    table.quorum().isPresent() ? KnownTables.NOWHERE : 0,
                    sinceOffsets.getOrDefault(table.name(), 0L),
                    listed.state() == State.DROPPING));
        }
        var all = new Layout.Area(0, 0, HashSlot.COUNT);
        return new KnownTables(0, partition().rows().newestLsn(), entries, List.of(all));
    }

    private State state(String name) {
        UnderWay now = underWay;
        if (now == null || !now.definition.name().equals(name)) return State.OPEN;
        return now.definition instanceof Definition.Dropped ? State.DROPPING : State.ALTERING;
    }

    @Override
    public TableSetting setting() {
        return TableSetting.SINGLE_NODE;
    }

    @Override
    public void measure(String table, Consumer<Measured> then) {
        parts().env().schedule(0, () -> then.accept(new Measured(samples.of(table), 0, 0, List.of())));
    }

    @Override
    public void lost(String table, Consumer<Lost> then) {
        parts().env().schedule(0, () -> then.accept(new Lost(List.of(), 0, List.of())));
    }

    @Override
    public void discarded(String table, Consumer<Discarded> then) {
        parts().env().schedule(0, () -> then.accept(new Discarded(List.of(), 0, List.of())));
    }

    // ---- Definitions ----

    @Override
    public void define(Definition definition, Consumer<Outcome> then) {
        Optional<String> refusal = refusal(definition);
        if (refusal.isPresent()) {
            end(then, new Outcome.Refused(refusal.get()));
            return;
        }
        boolean isErasing = definition instanceof Definition.Dropped dropped && dropped.isForced();
        boolean keepsKeys = definition instanceof Definition.Adopted
                || definition instanceof Definition.Altered(Table table)
                        && table.spread().salt()
                                == byName.getOrDefault(table.name(), table)
                                        .spread()
                                        .salt();
        KeySearch search = keepsKeys
                ? null
                : new KeySearch(
                        partition(), target(true).demand(), definition.name(), isErasing, () -> underWay != null);
        underWay = new UnderWay(definition, then, search);
        changed();
    }

    private Optional<String> refusalOfDefault(Table table) {
        if (table.quorum().isEmpty() && table.equals(withOwnOptions(own, table))) return Optional.empty();
        return Optional.of("the durability of table default is that of the node: see its configuration (a single node"
                + " can alter only the options once, commit-wait, max-bytes, evict and changes of this table)");
    }

    private Optional<String> refusal(Definition definition) {
        String name = definition.name();
        if (underWay != null) return Optional.of("another table is being defined: try again");
        Table now = byName.get(name);
        if (now != null && now.quorum().isPresent() && wouldLoseKeys(definition)) {
            return Optional.of("table " + name + " has no leaders, and a single node cannot see whether it has keys:"
                    + " do this in a cluster, or drop the table with FORCE");
        }
        return switch (definition) {
            case Definition.Created(Table table) -> refusalOfNew(table);
            case Definition.Adopted(Table table) ->
                table.spread().isSalted() ? Optional.of("ADOPT needs a table without salt") : refusalOfNew(table);
            case Definition.Altered(Table table) ->
                name.equals(TableName.DEFAULT)
                        ? refusalOfDefault(table)
                        : meaningless(table, byName.getOrDefault(name, table));
            case Definition.Dropped _ ->
                name.equals(TableName.DEFAULT) ? Optional.of("table default cannot be dropped") : Optional.empty();
        };
    }

    private Optional<String> refusalOfNew(Table table) {
        if (byName.containsKey(table.name())) return Optional.of("there is a table " + table.name() + " already");
        if (byName.size() >= COUNT_MAX)
            return Optional.of("there are " + COUNT_MAX + " tables, which is as many as there can be");
        return meaningless(table, table);
    }

    private static boolean wouldLoseKeys(Definition definition) {
        return switch (definition) {
            case Definition.Created _, Definition.Adopted _ -> false;
            case Definition.Altered(Table table) -> table.quorum().isEmpty();
            case Definition.Dropped dropped -> !dropped.isForced();
        };
    }

    /// The options that a table asks for and a single node cannot apply, as a refusal; empty if there are none.
    ///
    /// @param now the table as it is: a table that comes from a cluster keeps its options
    private static Optional<String> meaningless(Table table, Table now) {
        List<String> meant = TableOptions.of(table(table.name(), table.durability(), table.placement()));
        List<String> asked = new ArrayList<>(TableOptions.of(table));
        asked.removeAll(meant);
        asked.removeIf(option ->
                option.matches("(once|split-bytes|salt|max-bytes|evict|changes|changes-bytes)=.*|read=causal"));
        if (table.capacity().isBounded()) asked.removeAll(List.of("ack=leader", "read=eventual")); // AS cache
        if (!now.equals(table)) asked.removeAll(TableOptions.of(now));
        if (asked.isEmpty()) return Optional.empty();
        return Optional.of(
                "a single node has one replica, which is always up to date: of a table's options it has a use"
                        + " for durability, once, max-bytes, evict, changes and partition=range, and keeps n, zones, buckets, split-bytes, salt and read=causal (leave out "
                        + String.join(" ", asked)
                        + ", or run a cluster)");
    }

    /// Continues the definition in progress.
    void tick(Backpressure backpressure) {
        if (loads != null) loads.tick();
        order().goOn();
        UnderWay now = underWay;
        if (now == null || !order().isIdle()) return;
        if (now.offset > 0) {
            if (parts().log().syncedLsn() >= now.offset) end(now, new Outcome.Done());
        } else if (now.search != null && !now.search.isOver()) {
            now.search.goOn(backpressure);
        } else if (now.search != null && now.search.hasFound()) {
            end(now, new Outcome.Refused(occupied(now.definition)));
        } else {
            write(now, backpressure);
        }
    }

    private void write(UnderWay now, Backpressure backpressure) {
        SortedMap<String, Table> changed = new TreeMap<>(byName);
        switch (now.definition) {
            case Definition.Created(Table table) -> changed.put(table.name(), table);
            case Definition.Adopted(Table table) -> changed.put(table.name(), table);
            case Definition.Altered(Table table) -> changed.put(table.name(), table);
            case Definition.Dropped dropped -> changed.remove(dropped.name());
        }
        Transaction transaction = partition().begin(Fetched.NOTHING);
        SortedMap<String, Table> kept = new TreeMap<>(changed);
        Table altered = changed.remove(TableName.DEFAULT);
        if (ofCluster != null) {
            kept.put(
                    TableName.DEFAULT,
                    altered != null && ofCluster.quorum().isEmpty() ? withOwnOptions(ofCluster, altered) : ofCluster);
        }
        transaction.putRow(ROW, encode(kept));
        Feeds written = feeds.after(now.definition, parts().env()::random, transaction);
        WriteSet writeSet = transaction.writeSet();
        if (backpressure.room(writeSet) != Room.READY) return;
        now.offset = partition().append(writeSet, target(true).demand());
        ofCluster = kept.get(TableName.DEFAULT);
        if (altered != null) own = altered;
        feeds.become(written);
        take(changed);
    }

    private void end(UnderWay ended, Outcome outcome) {
        underWay = null;
        changed();
        end(ended.then, outcome);
    }

    private void end(Consumer<Outcome> then, Outcome outcome) {
        parts().env().schedule(0, () -> then.accept(outcome));
    }

    private static String occupied(Definition definition) {
        String name = definition.name();
        if (definition instanceof Definition.Altered)
            return "table " + name + " was not altered: salt is chosen for an empty table, and it has keys";
        return definition instanceof Definition.Created
                ? "table " + name + " was not created: table default has keys that begin with '" + name
                        + ":' (ADOPT takes them over; or delete them, or choose another name)"
                : "table " + name + " was not dropped: it has keys (TABLE DROP " + name + " FORCE deletes them)";
    }
}
