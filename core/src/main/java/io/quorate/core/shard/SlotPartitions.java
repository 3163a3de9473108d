package io.quorate.core.shard;

import io.quorate.core.bulk.KnownTables;
import io.quorate.core.command.Command;
import io.quorate.core.command.Databases;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Layout;
import io.quorate.core.command.Levels;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.RequestOptions;
import io.quorate.core.command.table.Lateness;
import io.quorate.core.control.PartitionId;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.PartitionTable;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import io.quorate.core.table.Durability;
import io.quorate.core.table.LeaderProof;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.ReadLevel;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableOptions;
import io.quorate.core.time.HybridTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The partitions of a cluster that a shard has copies of. All keys of a request lie in one partition and, unless that
/// has all slots, in one slot, as in Redis Cluster.
final class SlotPartitions implements Partitions {
    /// A number that no partition has.
    private static final int NO_NUMBER = -2;

    private static final Demand NONE = new Demand(Ack.LEADER, false, false, true);

    private final SlotMap map;
    private final TransactionCommands transactionCommands;
    private final Partition nowhere;
    /// Stands for the partitions that this node has no copy of.
    private final Partition absent;
    private final PartitionTable<Partition> byNumber = new PartitionTable<>();
    private final PartitionTable<LeaderlessPartition> leaderless = new PartitionTable<>();

    private final Rules rules;

    /// Version of the map whose times the partitions know; -1 if one may not.
    private long timedVersion = -1;

    SlotPartitions(SlotMap map, ShardParts parts) {
        rules = parts.rules();
        this.map = map;
        transactionCommands = parts.transactionCommands();
        nowhere = new Partition(NO_NUMBER, SlotRange.ALL, new Nowhere(parts.gate()), parts);
        absent = new Partition(NO_NUMBER, SlotRange.ALL, new Absent(), parts);
    }

    void add(Partition partition) {
        byNumber.put(partition.number(), partition);
        timedVersion = -1;
    }

    @Override
    public int era() {
        return HybridTime.era(HybridTime.of(map.rewoundMillis(), 0));
    }

    @Override
    public void takeTimes() {
        if (timedVersion == map.version()) return;
        timedVersion = map.version();
        if (!rules.hold(Rule.MOVED_TABLE_KEEPS_TIME)) return;
        for (Partition partition : all()) partition.witness(HybridTime.of(map.floorMillisOf(partition.number()), 0));
    }

    void add(LeaderlessPartition copy) {
        add(copy.partition());
        leaderless.put(copy.partition().number(), copy);
    }

    /// The local replica of a partition; null if there is none.
    @Nullable
    Partition find(int number) {
        return byNumber.get(number);
    }

    void remove(int number) {
        byNumber.remove(number);
        leaderless.remove(number);
    }

    @Override
    public long version() {
        return map.version();
    }

    @Override
    public KnownTables knownTables() {
        return map.knownTables();
    }

    @Override
    public boolean isOnMap(int number) {
        return number < 0 || map.isOfDefault(number);
    }

    @Override
    public Iterable<Partition> all() {
        return byNumber.all().values();
    }

    @Override
    public Target targetOf(Connection connection, Command command, byte[][] arguments, RequestOptions terms) {
        takeTimes();
        boolean isExec = transactionCommands.isExec(command);
        boolean isRefusedAnyway = isExec
                ? !connection.isTransactionWhole()
                : transactionCommands.isWatch(command) && connection.isInTransaction();
        if (isRefusedAnyway) return nowhere();
        List<byte[]> keys =
                terms.guards().withLock(isExec ? TransactionCommands.keysOf(connection) : command.keysOf(arguments));
        boolean mayWrite = isExec ? TransactionCommands.mayWrite(connection) : command.mayWrite();
        if (keys.isEmpty()) {
            Target target = isExec ? targetOfQueue(connection, command) : targetWithoutKeys(command);
            // A script, alone or in a transaction, may use keys that it does not name.
            boolean usesKeys =
                    target.number() >= 0 && (isExec || !command.keys().isEmpty());
            if (!usesKeys || !connection.asksForCausal(terms)) return target;
            admitSessions();
            return target.causal();
        }
        if (isExec) refuseAllKeysOfSome(connection);
        int slot = HashSlot.of(keys.getFirst());
        Table first = map.tableOf(keys.getFirst());
        List<Command.Pattern> patterns = command.patternsOf(arguments);
        if (!patterns.isEmpty()) keys = withPatterns(keys, patterns, map.partitionOf(first, slot), slot);
        if (first.quorum().isPresent()) return leaderless(connection, first, keys, terms, mayWrite);
        if (terms.count().isPresent()) {
            throw new Refusal("ERR table '" + first.name() + "' has leaders: AT "
                    + terms.count().get().word()
                    + " is for tables with replication=quorum (use linearizable, causal or eventual)");
        }
        int number = map.partitionOf(first, slot);
        Optional<ReadLevel> level = connection.levelOf(terms);
        boolean isCausal = connection.asksForCausal(terms);
        Demand demand = NONE;
        String tables = "";
        for (byte[] key : keys) {
            Table table = map.tableOf(key);
            int own = HashSlot.of(key);
            // Another node sends the parts of split commands, with keys from several slots of one partition.
            boolean mayDiffer = connection.kind() == Connection.Kind.REMOTE
                    || first.placement().isWhole()
                    || table.placement().isWhole();
            if (own != slot && !mayDiffer) throw crossSlot(connection);
            if (map.partitionOf(table, own) != number) throw acrossClasses(first, table);
            refuseWhatItCannotGive(table, level);
            boolean isOfSession = level.isEmpty() && table.read() == ReadLevel.CAUSAL;
            // A node that sends no session with its request knows other options of the table.
            if (isOfSession && (!connection.isNode() || terms.after().isPresent())) {
                isCausal = true;
                demand = demand.and(demandOf(table).reading(false));
            } else {
                demand = demand.and(demandOf(table));
            }
            tables = Target.withTable(tables, table.name());
        }
        if (level.isPresent()) demand = demand.reading(level.get() == ReadLevel.LINEARIZABLE);
        // A read under WATCH runs where its keys are watched. Otherwise a write based on it could overwrite
        // newer values.
        boolean mayBeStale = !mayWrite
                && !isExec
                && !transactionCommands.isWatch(command)
                && connection.watchedCount() == 0
                && mayReadCopies(connection, level, demand);
        if (isCausal) {
            admitSessions();
            mayBeStale &= !command.is(Command.Flag.BLOCKING); // only the leader learns of new data at once
        }
        Partition partition = byNumber.getOr(number, absent);
        return new Target(partition, number, demand, mayWrite, mayBeStale, map.version(), tables, isCausal);
    }

    private Target leaderless(
            Connection connection, Table table, List<byte[]> keys, RequestOptions terms, boolean mayWrite) {
        if (terms.database() != 0) throw Databases.withoutLeaders(table.name());
        if (connection.isInTransaction()) {
            throw new Refusal("ERR table '" + table.name() + "' has no leaders, and a transaction needs one: use a"
                    + " table with replication=log");
        }
        if (terms.count().isEmpty()
                ? connection.asksForCausal(terms)
                : terms.after().isPresent()) throw CausalRequests.withoutLeaders(table);
        if (terms.level().isPresent()) {
            throw new Refusal("ERR table '" + table.name() + "' has no leaders: use one, quorum or all in place of "
                    + Levels.word(terms.level().get()));
        }
        int slot = HashSlot.of(keys.getFirst());
        int number = map.partitionOf(table, slot);
        String tables = "";
        for (byte[] key : keys) {
            Table its = map.tableOf(key);
            int own = HashSlot.of(key);
            if (own != slot && connection.kind() != Connection.Kind.REMOTE) throw crossSlot(connection);
            if (map.partitionOf(its, own) != number) throw acrossClasses(table, its);
            tables = Target.withTable(tables, its.name());
        }
        Partition copy = byNumber.getOr(number, absent);
        return new Target(copy, number, demandOf(table), mayWrite, false, map.version(), tables);
    }

    /// Clients of the direct port know hash slots, and get the words of Redis Cluster.
    private static Refusal crossSlot(Connection connection) {
        String error = "CROSSSLOT Keys in request don't hash to the same slot";
        return new Refusal(connection.kind() == Connection.Kind.DIRECT ? error : error + Errors.KEYS_TOGETHER);
    }

    /// Adds the patterns of a request to its keys. The part before the `*` decides on table and slot, so a
    /// pattern stands for all keys that are made from it.
    ///
    /// @param number the partition of the first key
    /// @param slot the slot of the first key
    private List<byte[]> withPatterns(List<byte[]> keys, List<Command.Pattern> patterns, int number, int slot) {
        List<byte[]> all = new ArrayList<>(keys);
        for (Command.Pattern pattern : patterns) {
            if (PartitionId.of(number).isWhole()) {
                Optional<Table> other = map.elsewhere(pattern.bytes(), number);
                if (other.isPresent()) {
                    throw new Refusal(
                            "ERR " + pattern.option() + " option of SORT denied: keys formed by the pattern may"
                                    + " belong to table '" + other.get().name() + "', which lies in other partitions");
                }
            } else if (pattern.slot() != slot) {
                throw new Refusal(
                        "ERR " + pattern.option() + " option of SORT denied in Cluster mode when keys formed by"
                                + " the pattern may be in different slots.");
            }
            all.add(pattern.bytes());
        }
        return all;
    }

    private static void refuseWhatItCannotGive(Table table, Optional<ReadLevel> level) {
        if (table.ack() != Ack.LEADER || level.isEmpty() || level.get() != ReadLevel.LINEARIZABLE) return;
        throw new Refusal("ERR table '" + table.name() + "' has ack=leader: linearizable could not be kept, since a"
                + " failover may cost what was read (use eventual, or TABLE ALTER " + table.name() + " ack=majority)");
    }

    /// True if a replica that does not lead may answer a read. A client that keeps a map of the cluster has to
    /// ask for that. Otherwise its request came here because its map is old, and it is told which node leads.
    private static boolean mayReadCopies(Connection connection, Optional<ReadLevel> level, Demand demand) {
        if (level.isPresent()) return level.get() != ReadLevel.LINEARIZABLE;
        boolean isAskedToLead = connection.kind() == Connection.Kind.DIRECT;
        return connection.readsCopies() || !isAskedToLead && !demand.isLinearizable();
    }

    private static Refusal acrossClasses(Table one, Table other) {
        boolean isWhole = one.placement().isWhole() || other.placement().isWhole();
        return new Refusal("CROSSSLOT Keys in request lie in different partitions: table " + placed(one) + ", table "
                + placed(other) + " (tables share partitions if n" + (isWhole ? ", zones and partition" : " and zones")
                + " are the same)");
    }

    private static String placed(Table table) {
        if (table.quorum().isPresent()) return table.name() + " has no leaders";
        PlacementClass placement = table.placement();
        return table.name() + " has n=" + placement.n() + " zones=" + TableOptions.word(placement.zones())
                + (placement.isWhole() ? " partition=one" : "");
    }

    @Override
    public boolean isIn(int partition, byte[] key) {
        return partition >= 0 && map.partitionOf(map.tableOf(key), HashSlot.of(key)) == partition;
    }

    @Override
    public boolean isWhole(int partition) {
        return partition >= 0 && PartitionId.of(partition).isWhole();
    }

    private static boolean isAboutAllKeys(Command command) {
        return command.keys().isEmpty()
                && (command.is(Command.Flag.WRITE) || command.is(Command.Flag.READONLY))
                && !command.docs().group().equals("scripting"); // FUNCTION LOAD writes no key
    }

    /// The target of a command that names no key. In a transaction it may be about all keys if these lie in one
    /// partition.
    private Target targetWithoutKeys(Command command) {
        if (isAboutAllKeys(command)) {
            refuseAllKeysOfSome(command);
            return targetIn(map.partitions().getFirst().partition(), command);
        }
        // A script may use keys that it does not name, if one partition has all of them. Any other command that should
        // name keys has wrong arguments: its run will say so.
        return command.keys().isEmpty()
                ? nowhere()
                : wholeDefault().map(number -> targetIn(number, command)).orElseGet(this::nowhere);
    }

    /// The target of a transaction that names no key.
    private Target targetOfQueue(Connection connection, Command exec) {
        refuseAllKeysOfSome(connection);
        boolean usesKeys = TransactionCommands.commandsOf(connection).stream()
                .anyMatch(queued -> isAboutAllKeys(queued) || !queued.keys().isEmpty());
        Optional<Integer> whole = usesKeys ? wholeDefault() : Optional.empty();
        if (whole.isEmpty()) return nowhere();
        Target target = targetIn(whole.get(), exec);
        boolean mayWrite = TransactionCommands.mayWrite(connection);
        return new Target(target.partition(), target.number(), target.demand(), mayWrite, false, target.version(), "");
    }

    private void refuseAllKeysOfSome(Connection connection) {
        for (Command queued : TransactionCommands.commandsOf(connection)) {
            if (isAboutAllKeys(queued)) refuseAllKeysOfSome(queued);
        }
    }

    private void refuseAllKeysOfSome(Command command) {
        if (map.partitions().size() == 1 && wholeDefault().isPresent()) return;
        String all = "ERR '" + command.name() + "' is about the keys of all partitions, and so ";
        throw new Refusal(
                command.apart().isPresent()
                        ? all + "cannot be part of a transaction"
                        : all + "needs them to be one: give all tables partition=one, and the same n and zones");
    }

    /// The partition that has all keys of the table `default`; empty if several have them.
    private Optional<Integer> wholeDefault() {
        return map.partitions().stream()
                .map(Layout.Area::partition)
                .filter(number -> PartitionId.of(number).isWhole() && map.isOfDefault(number))
                .findFirst();
    }

    @Override
    public @Nullable LeaderlessPartition leaderless(int number) {
        return leaderless.get(number);
    }

    @Override
    public boolean isLeaderless(byte[] key) {
        try {
            return map.tableOf(key).quorum().isPresent();
        } catch (Refusal _) {
            return false; // the table is being created, moved or dropped
        }
    }

    @Override
    public boolean readsNewest(Connection connection, byte[] key) {
        try {
            Table table = map.tableOf(key);
            return table.quorum().isEmpty()
                    && !connection.readsCopies()
                    && connection.level.orElse(table.read()) == ReadLevel.LINEARIZABLE;
        } catch (Refusal _) {
            return true; // the table is being created, moved or dropped: the read will be refused
        }
    }

    @Override
    public Iterable<LeaderlessPartition> leaderless() {
        return leaderless.all().values();
    }

    @Override
    public Target targetIn(int partition, Command command) {
        takeTimes();
        Demand demand = NONE;
        for (Table table : map.tablesOf(partition)) demand = demand.and(demandOf(table));
        boolean mayWrite = command.mayWrite();
        return new Target(byNumber.getOr(partition, absent), partition, demand, mayWrite, false, map.version(), "");
    }

    @Override
    public boolean isSynced(int partition) {
        return map.tablesOf(partition).stream().anyMatch(table -> table.durability() == Durability.FSYNC);
    }

    @Override
    public boolean mayLose(int partition) {
        return map.tablesOf(partition).stream()
                .anyMatch(table -> demandOf(table).isEarly());
    }

    @Override
    public PartitionLog logOf(int partition) {
        return byNumber.getOr(partition, absent).log();
    }

    @Override
    public boolean isAlone() {
        return false;
    }

    @Override
    public long origin() {
        return map.origin();
    }

    @Override
    public long tablesIndex() {
        return map.tablesIndex();
    }

    @Override
    public boolean hasEnded(int partition) {
        return map.hasEnded(partition);
    }

    @Override
    public boolean isKnownToAll(Feature feature) {
        return map.level() >= feature.level();
    }

    @Override
    public boolean isRaisedFor(Feature feature) {
        return map.isRaisedTo(feature.level());
    }

    /// The refusal of a feature that writes no row of its own. Asks for its level.
    private Optional<String> unlessRaisedFor(Feature feature) {
        return isRaisedFor(feature) ? Optional.empty() : Optional.of(feature.refusal());
    }

    /// The refusal of a feature whose first row raises the cluster.
    private Optional<String> unlessKnownToAll(Feature feature) {
        return isKnownToAll(feature) ? Optional.empty() : Optional.of(feature.refusal());
    }

    @Override
    public void admitSessions() {
        if (!isRaisedFor(Feature.SESSIONS)) throw new Refusal(Feature.SESSIONS.refusal());
    }

    @Override
    public Optional<String> whyOneDatabase() {
        return unlessRaisedFor(Feature.DATABASES);
    }

    @Override
    public long epochOf(int partition) {
        return byNumber.getOr(partition, absent).log().epoch();
    }

    @Override
    public Table tableOf(byte[] key) {
        return map.tableOf(key);
    }

    @Override
    public Optional<String> whyNoKeptRows() {
        return unlessKnownToAll(Feature.KEPT_ROWS);
    }

    @Override
    public Optional<String> whyNoStreams() {
        return unlessKnownToAll(Feature.STREAMS);
    }

    @Override
    public Optional<String> whyNoFieldTimes() {
        return unlessKnownToAll(Feature.FIELD_TIMES);
    }

    @Override
    public Optional<String> whyNoWatermarks() {
        return unlessRaisedFor(Feature.WATERMARKS);
    }

    @Override
    public Optional<TableSite> siteOf(String table) {
        return map.siteOf(table);
    }

    @Override
    public List<String> replicaNames(int partition) {
        return map.replicasOf(partition).stream().map(map::nameOf).toList();
    }

    @Override
    public boolean keepsArrivals(byte[] key) {
        return map.keepsArrivals(key);
    }

    @Override
    public Optional<String> whyNoArrivals(String table, int partition) {
        if (areasOfArrivals(table).stream().anyMatch(area -> area.partition() == partition)) return Optional.empty();
        return Optional.of("TRYAGAIN table " + table + " has moved to other partitions: try again");
    }

    private List<Layout.Area> areasOfArrivals(String name) {
        Table table = map.tableOf(Lateness.prefixOf(name));
        if (!table.name().equals(name)) throw new Refusal(Lateness.noTable(name));
        if (!isRaisedFor(Feature.ARRIVALS)) throw new Refusal(Feature.ARRIVALS.refusal());
        return map.partitions().stream()
                .filter(area -> map.partitionOf(table, area.firstSlot()) == area.partition())
                .toList();
    }

    @Override
    public Optional<Layout> layout(Connection.Kind kind) {
        List<Layout.Area> all = map.partitions();
        List<Layout.Area> areas = kind == Connection.Kind.DIRECT ? shownHere(all) : all;
        return Optional.of(new Layout() {
            @Override
            public int partitionOf(byte[] key) {
                return map.partitionOf(map.tableOf(key), HashSlot.of(key));
            }

            @Override
            public List<Area> areas() {
                return areas;
            }

            @Override
            public List<Area> areasOfArrivals(String table) {
                return SlotPartitions.this.areasOfArrivals(table);
            }

            @Override
            public boolean knowsCursors() {
                return map.level() > FeatureLevel.FIRST;
            }
        });
    }

    /// The partitions that a client with a map of the slots asks this node for: those that it leads and, so that each
    /// key is shown once, those without a leader in whose slots it leads the partition of `default`.
    private List<Layout.Area> shownHere(List<Layout.Area> all) {
        List<Layout.Area> led = all.stream()
                .filter(area -> map.isOfDefault(area.partition()) && isLedHere(area.partition()))
                .toList();
        return all.stream()
                .filter(area -> PartitionId.of(area.partition()).isLeaderless()
                        ? led.stream().anyMatch(its -> its.has(area.firstSlot()))
                        : isLedHere(area.partition()))
                .toList();
    }

    private boolean isLedHere(int number) {
        Partition partition = byNumber.get(number);
        return partition != null && partition.log().epoch() != 0;
    }

    private Target nowhere() {
        return new Target(nowhere, NO_NUMBER, NONE, false, false, map.version(), "");
    }

    private static Demand demandOf(Table table) {
        boolean isSynced = table.durability() == Durability.FSYNC;
        if (table.quorum().isPresent()) return new Demand(Ack.MAJORITY, isSynced, false);
        // A request without a session, such as a part of SCAN, keeps the promise of read=causal at the leader.
        return new Demand(
                table.ack(), isSynced, table.read() != ReadLevel.EVENTUAL, table.reads() == LeaderProof.LEASE);
    }
}
