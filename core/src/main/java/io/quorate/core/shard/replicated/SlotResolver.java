package io.quorate.core.shard.replicated;

import io.quorate.core.command.Command;
import io.quorate.core.command.Count;
import io.quorate.core.command.Databases;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Layout;
import io.quorate.core.command.Levels;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.keyspace.Keyspace;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.multi.TransactionCommands;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Invocation;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.RequestOptions;
import io.quorate.core.shard.request.TargetResolver;
import io.quorate.core.shard.session.CausalRequests;
import io.quorate.core.shard.session.LevelCommands;
import io.quorate.core.shard.session.SessionState;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import io.quorate.core.table.Division;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.ReadLevel;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableOptions;
import io.quorate.core.txn.TxnLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds the partition of a request in a cluster. Keys of several partitions make it a transaction over these. On the
/// direct port, and until a cluster has transactions, all keys must lie in one slot, or in a partition with all slots.
record SlotResolver(SlotMap map, SlotPartitions partitions) implements TargetResolver {
    /// For keys that lie together by the tables which the forwarding node knows.
    private static final String OTHER_TABLES = "TRYAGAIN the keys have moved to another table: nothing was done";

    @Override
    @SuppressWarnings("ReferenceEquality") // the map has one object for each table
    public Target targetOf(Request request) {
        partitions.takeTimes();
        Connection connection = request.connection();
        Command command = request.command();

        boolean isExec = request.isExec();
        boolean isWatch = TransactionCommands.isWatch(command);
        if (isExec ? !MultiState.of(connection).isWhole() : isWatch && MultiState.isOpen(connection))
            return partitions.nowhere(); // refused anyway
        List<byte[]> keys = request.options().withKeys(MultiState.keysOf(request));
        boolean mayWrite = MultiState.mayWrite(request);
        boolean spansAll = spansAll(request);
        if (keys.isEmpty() && spansAll)
            return partitions.several(partitions.nowhere().with(SlotPartitions.NONE, mayWrite, false));
        if (keys.isEmpty()) {
            Target target = isExec ? targetOfQueue(request) : targetWithoutKeys(command, connection);
            // A script, alone or in a transaction, may use keys that it does not name.
            boolean usesKeys =
                    target.number() >= 0 && (isExec || !command.keys().isEmpty());
            if (!usesKeys || !SessionState.asksForCausal(request)) return target;
            return target.causal();
        }
        int slot = HashSlot.of(keys.getFirst());
        Table first = map.tableOf(keys.getFirst());
        int number = map.partitionOf(first, keys.getFirst(), slot);
        boolean maySpan = connection.kind() == Connection.Kind.PLAIN && map.hasTransactions();
        boolean spans = spansAll || maySpan && first.quorum().isEmpty() && formsKeysElsewhere(request, number);
        List<Command.Pattern> patterns = spans ? List.of() : command.patternsOf(request.arguments());
        if (!patterns.isEmpty()) keys = withPatterns(keys, patterns, number, slot);
        if (first.quorum().isPresent()) return leaderless(request, first, keys, mayWrite);
        Count count = request.options().find(LevelCommands.COUNT);
        if (count != null) {
            throw new Refusal("ERR table '" + first.name() + "' has leaders: AT "
                    + count.word()
                    + " is for tables with replication=quorum (use linearizable, causal or eventual)");
        }
        Optional<ReadLevel> level = SessionState.levelOf(request);
        boolean isCausal = SessionState.asksForCausal(request);
        Demand demand = SlotPartitions.NONE;
        String tables = "";
        boolean isOnly = keys.size() == 1;
        boolean areTogether = !isOnly && maySpan && partitions.isUndivided();
        for (byte[] key : keys) {
            Table table = isOnly ? first : map.tableOf(key);
            if (areTogether && table == first && !tables.isEmpty()) continue;
            int own = isOnly ? slot : HashSlot.of(key);
            // Another node sends the parts of split commands, with keys from several slots of one partition.
            boolean mayDiffer = maySpan
                    || connection.kind() == Connection.Kind.REMOTE
                    || first.placement().isWhole()
                    || table.placement().isWhole();
            if (own != slot && !mayDiffer) throw crossSlot(connection);
            if (!isOnly && map.partitionOf(table, key, own) != number) {
                if (connection.isNode() && map.hasTransactions()) throw new Refusal(OTHER_TABLES);
                // Keys of one slot may lie in several ranges, or be gathered. A client of the direct port cannot know.
                boolean isAlike = table.quorum().isEmpty() && table.placement().equals(first.placement());
                if (!maySpan && (own != slot || !isAlike || !map.hasTransactions())) throw acrossClasses(first, table);
                if (table.quorum().isPresent()) throw new Refusal(TxnLimits.leaderless(table.name()));
                spans = true;
            }
            refuseWhatItCannotGive(table, level);
            boolean isOfSession = level.isEmpty() && table.read() == ReadLevel.CAUSAL;
            // A node that sends no session with its request knows other options of the table.
            if (isOfSession && (!connection.isNode() || SessionState.hasToken(request))) {
                isCausal = true;
                demand = demand.and(SlotPartitions.demandOf(table).reading(false));
            } else {
                demand = demand.and(SlotPartitions.demandOf(table));
            }
            tables = Target.withTable(tables, table.name());
        }
        if (level.isPresent()) demand = demand.reading(level.get() == ReadLevel.LINEARIZABLE);
        // A read under WATCH runs where its keys are watched. Otherwise a write based on it could overwrite
        // newer values.
        boolean mayBeStale = !mayWrite
                && !isExec
                && !isWatch
                && !MultiState.isWatching(connection)
                && mayReadCopies(connection, level, demand);
        if (isCausal) mayBeStale &= !command.is(Command.Flag.BLOCKING); // only the leader learns of new data at once
        var target = new Target(
                partitions.get(number), number, demand, mayWrite, mayBeStale, map.version(), tables, isCausal);
        return spans ? partitions.several(target) : target;
    }

    /// True if a `SORT` of a request may form keys of other partitions.
    private boolean formsKeysElsewhere(Request request, int number) {
        if (!request.isExec()) return formsKeysElsewhere(request.command(), request.arguments(), number);
        return MultiState.partsOf(request).stream()
                .anyMatch(part -> formsKeysElsewhere(part.command(), part.arguments(), number));
    }

    private boolean formsKeysElsewhere(Command command, byte[][] arguments, int number) {
        for (Command.Pattern pattern : command.patternsOf(arguments))
            if (!partitions.isIn(number, pattern)) return true;
        return false;
    }

    private Target leaderless(Request request, Table table, List<byte[]> keys, boolean mayWrite) {
        Connection connection = request.connection();
        RequestOptions options = request.options();
        if (options.database() != 0) throw Databases.withoutLeaders(table.name());
        if (MultiState.isOpen(connection)) {
            throw new Refusal("ERR table '" + table.name() + "' has no leaders, and a transaction needs one: use a"
                    + " table with replication=log");
        }
        if (options.find(LevelCommands.COUNT) == null
                ? SessionState.asksForCausal(request)
                : SessionState.hasToken(request)) throw CausalRequests.withoutLeaders(table);
        ReadLevel level = options.find(LevelCommands.LEVEL);
        if (level != null) {
            throw new Refusal("ERR table '" + table.name() + "' has no leaders: use one, quorum or all in place of "
                    + Levels.word(level));
        }
        int slot = HashSlot.of(keys.getFirst());
        int number = map.partitionOf(table, slot);
        String tables = "";
        for (byte[] key : keys) {
            Table its = map.tableOf(key);
            int own = HashSlot.of(key);
            if (own != slot && connection.kind() == Connection.Kind.PLAIN && map.hasTransactions())
                throw new Refusal(TxnLimits.leaderless(table.name()));
            if (own != slot && connection.kind() != Connection.Kind.REMOTE) throw crossSlot(connection);
            if (map.partitionOf(its, key, own) != number) throw acrossClasses(table, its);
            tables = Target.withTable(tables, its.name());
        }
        Partition copy = partitions.get(number);
        return new Target(copy, number, SlotPartitions.demandOf(table), mayWrite, false, map.version(), tables);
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
        return SessionState.of(connection).readsCopies() || !isAskedToLead && !demand.isLinearizable();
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
                + (placement.division() == Division.HASH
                        ? ""
                        : " partition=" + TableOptions.word(placement.division()));
    }

    /// The target of a command that names no key. In a transaction it may be about all keys if these lie in one
    /// partition.
    private Target targetWithoutKeys(Command command, Connection connection) {
        if (command.isAboutAllKeys())
            return partitions.targetIn(map.partitions().getFirst().partition(), command);
        // A script may use keys that it does not name, if one partition has all of them. Any other command that should
        // name keys has wrong arguments: its run will say so.
        return command.keys().isEmpty()
                ? partitions.nowhere()
                : wholeDefault(connection)
                        .map(number -> partitions.targetIn(number, command))
                        .orElseGet(partitions::nowhere);
    }

    /// The target of a transaction that names no key.
    private Target targetOfQueue(Request request) {
        boolean usesKeys = MultiState.partsOf(request).stream()
                .map(Invocation::command)
                .anyMatch(queued -> queued.isAboutAllKeys() || !queued.keys().isEmpty());
        Optional<Integer> whole = usesKeys ? wholeDefault(request.connection()) : Optional.empty();
        if (whole.isEmpty()) return partitions.nowhere();
        Target target = partitions.targetIn(whole.get(), request.command());
        return target.with(target.demand(), MultiState.mayWrite(request), false);
    }

    /// True if a request is about all keys, and these lie in several partitions.
    ///
    /// @throws Refusal if no transaction over all of them can carry it out
    private boolean spansAll(Request request) {
        if (!request.isExec()) return spansAll(request.command(), request.connection());
        boolean spans = false;
        for (Invocation part : MultiState.partsOf(request)) spans |= spansAll(part.command(), request.connection());
        return spans;
    }

    private boolean spansAll(Command command, Connection connection) {
        if (!command.isAboutAllKeys()
                || map.partitions().size() == 1
                        && partitions.isWhole(map.partitions().getFirst().partition())) return false;
        // The direct port's own flush covers the partitions that this node leads.
        boolean isServed = connection.kind() == Connection.Kind.PLAIN
                || connection.kind() == Connection.Kind.DIRECT
                        && command.apart().isPresent()
                        && !MultiState.isOpen(connection);
        if (isServed && map.hasTransactions() && Keyspace.maySpan(command)) return true;
        String step = Keyspace.maySpan(command) ? " (use the plain port)" : "";
        String all = "ERR '" + command.name() + "' is about the keys of all partitions, and so ";
        throw new Refusal(
                command.apart().isPresent()
                        ? all + "cannot be part of a transaction" + step
                        : all + "needs them to be one: give all tables partition=one, and the same n and zones" + step);
    }

    /// The partition that has all keys of the table `default`; empty if several have them. On the direct port, a
    /// table by hash never counts as whole: requests that work must not be refused after its first split.
    private Optional<Integer> wholeDefault(Connection connection) {
        boolean mayBeByHash = !connection.seesCluster() && map.hasTransactions();
        List<Integer> first = map.partitions().stream()
                .map(Layout.Area::partition)
                .filter(map::isOfDefault)
                .limit(2)
                .toList();
        return first.stream()
                .filter(number -> first.size() == 1
                        && (mayBeByHash || PartitionId.of(number).isWhole()))
                .findFirst();
    }
}
