package io.quorate.sim.cluster.harness;

import io.quorate.core.command.ValueTypes;
import io.quorate.core.command.catalog.DataCommands;
import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.Entry;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.WriteSet;
import io.quorate.core.wire.ByteSource;
import io.quorate.sim.cluster.check.LogOracle;
import io.quorate.sim.fault.FaultPoints;
import io.quorate.sim.fault.WireMessage;
import io.quorate.sim.machine.SimClocks;
import io.quorate.sim.machine.SimDisk;
import io.quorate.sim.run.Chance;
import io.quorate.sim.run.Plan;
import io.quorate.sim.run.Run;
import io.quorate.sim.run.SeedResult;
import io.quorate.sim.run.Trace;
import io.quorate.sim.run.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A run of a cluster with its nodes and faults, all drawn from one seed.
///
/// First the storm: faults while clients work. Then the calm: all faults end, the cluster has to serve again, and
/// the outcome is checked against the guarantees. The [Scenario] provides the clients, the leaders and the checks.
///
/// @param <P> the processes of the nodes
public final class ClusterRun<P extends SimProcess> {
    /// The part of a run that differs from scenario to scenario.
    public interface Scenario<P extends SimProcess> {
        /// Begins the storm, with all activity but the [Nemesis]. The nodes have been started.
        void begin();

        /// The storm is over: no more faults. Nodes that are down are started next.
        default void calm() {}

        /// True if every partition has a leader that serves.
        boolean isServing();

        /// Longest time until [#isServing()] after the last fault.
        long recoveryNanosMax();

        /// Reads every key and checks all replicas, once the cluster serves; reports violations to the run.
        void check();

        /// The first wrong reply to a client, unless [#check] has judged the replies; empty if all can be explained.
        default Optional<String> verdict() {
            return Optional.empty();
        }

        // ---- Requests during a fault ----

        /// All clients ask for one key at once.
        default void rush() {}

        /// Unseats a leader that does not hear of it, while clients ask both.
        ///
        /// @return the deposed leader; empty if there is none
        default Optional<SimNode<P>> usurp() {
            return Optional.empty();
        }

        /// Cuts off a leader that holds a lease and lets another node take over, while clients ask both. Does
        /// nothing if there are no leases.
        default void outliveLease() {}

        // ---- Events of the nodes ----

        /// True if a node never starts again.
        default boolean isGone(SimNode<P> node) {
            return false;
        }

        default void started(SimNode<P> node) {}

        /// A replica serves as leader from now on.
        default void serving(int partition, Assignment assignment) {}

        /// A replica has received the first piece of a snapshot.
        default void snapshotBegins(int partition) {}

        /// A replica has switched to the state of a snapshot, and has applied nothing since.
        default void switchedIn(int partition, NodeId node) {}
    }

    private static final long STORM_NANOS_MIN = 60_000_000_000L;
    /// Fewest operations of a run; the storm goes on until then.
    private static final int OPERATIONS_MIN = 1_000;
    /// Longest time without a new operation in a storm that is extended to reach [#OPERATIONS_MIN].
    private static final long PATIENCE_NANOS = 240_000_000_000L;
    /// Time between two looks at an awaited condition.
    private static final long LOOK_NANOS = 10_000_000;

    /// The numbers of shards that seeds have in turn. Seven, so that they meet all other choices that go by the seed.
    private static final List<Integer> SHARD_COUNTS = List.of(2, 1, 3, 1, 4, 2, 1);

    private final long seed;
    private final Run run = new Run();
    private final Chance chance;
    private final Fleet<P> fleet;
    private final FaultPoints faults;
    private final Map<Integer, LogOracle> oracles = new TreeMap<>();
    private final Map<NodeId, Integer> levels = new TreeMap<>();

    private final Map<NodeId, NodeId> namesakes = new TreeMap<>();
    private BiConsumer<PartitionId, Entry> onCommit = (_, _) -> {};
    private BiConsumer<PartitionId, Assignment> onServing = (_, _) -> {};
    private BiConsumer<Metadata, Metadata> onMetadata = (_, _) -> {};
    private Metadata lastChanged = Metadata.EMPTY;
    private final List<LongSupplier> operationCounts = new ArrayList<>();
    private Consumer<P> onStart = _ -> {};
    private final List<Consumer<P>> onEnd = new ArrayList<>();
    private final Scenario<P> scenario;
    private final Nemesis<P> nemesis;
    private boolean isOpen = true;
    private ValueTypes types = DataCommands.TYPES;

    private boolean isCalm;
    private boolean isPowerLost;
    private boolean hasAmpleBuffers;
    private int moveCount;

    /// Shards of the processes that start now; 0 until it is chosen.
    private int shardCount;

    private int shardCountMax = 1;

    /// @param scenarios creates the scenario, which adds the nodes
    public ClusterRun(long seed, Function<ClusterRun<P>, Scenario<P>> scenarios) {
        this.seed = seed;
        chance = new Chance(seed);
        fleet = new Fleet<>(run.time(), chance.split(), run.trace());
        faults = new FaultPoints(run, chance.split());
        scenario = scenarios.apply(this);
        nemesis = new Nemesis<>(this, scenario, chance.split());
    }

    /// As above, for a scenario that takes the rules with the run's fault points.
    public ClusterRun(long seed, Rules rules, BiFunction<ClusterRun<P>, Rules, Scenario<P>> scenarios) {
        this(seed, run -> scenarios.apply(run, run.faults().in(rules)));
    }

    /// Runs each seed with a scenario of its own.
    public static <P extends SimProcess> Plan.Runner runner(BiFunction<ClusterRun<P>, Rules, Scenario<P>> scenarios) {
        return (seed, rules) -> new ClusterRun<>(seed, rules, scenarios).run();
    }

    /// As above, with a storm of another least time, however few operations it has.
    public static <P extends SimProcess> Plan.Runner runner(
            BiFunction<ClusterRun<P>, Rules, Scenario<P>> scenarios, long stormNanosMin) {
        return (seed, rules) -> new ClusterRun<>(seed, rules, scenarios).run(stormNanosMin, 0);
    }

    public SeedResult run() {
        return run(STORM_NANOS_MIN, OPERATIONS_MIN);
    }

    /// Runs with a storm of another size. The storm lasts up to a quarter longer than its least time.
    public SeedResult run(long stormNanosMin, int operationsMin) {
        try {
            storm(stormNanosMin, operationsMin);
            if (isClean()) calm();
        } catch (RuntimeException e) {
            run.threw(e);
        }
        if (isClean()) scenario.verdict().ifPresent(this::violate);
        return new SeedResult(
                seed,
                run.violation(),
                run.trace().hash(),
                run.nowNanos(),
                operationCount(),
                nemesis.faultCount(),
                run.trace().counts());
    }

    private void storm(long nanosMin, int operationsMin) {
        fleet.nodes().forEach(this::start);
        scenario.begin();
        nemesis.begin();
        fleet.network().beginReplays();
        long end = chance.between(nanosMin, nanosMin + nanosMin / 4);
        long lastOperationNanos = end;
        while (isClean() && (nowNanos() < end || operationCount() < operationsMin)) {
            long before = operationCount();
            runUntil(nowNanos() + 1_000_000_000);
            if (operationCount() > before) lastOperationNanos = Math.max(end, nowNanos());
            if (nowNanos() > lastOperationNanos + PATIENCE_NANOS) {
                violate("the clients have sent only " + operationCount() + " operations");
            }
        }
        isOpen = false;
    }

    /// A machine with empty disks. One that is added after the last fault has sound disks.
    public Machine newMachine(Chance its, Rules rules, SimClocks clocks) {
        Machine machine = Machine.empty(time(), its, trace(), rules, clocks, shardCountMax);
        if (isCalm) machine.heal();
        return machine;
    }

    private void calm() {
        isCalm = true;
        fleet.network().heal();
        faults.calm();
        fleet.nodes().forEach(node -> node.machine().heal());
        scenario.calm();
        for (SimNode<P> node : fleet.nodes()) if (!node.isUp()) start(node);
        if (await(scenario::isServing, scenario.recoveryNanosMax())) {
            scenario.check();
        } else {
            violate("no leader serves " + scenario.recoveryNanosMax() / 1_000_000_000 + " s after the last fault");
        }
    }

    // ---- Shared parts ----

    /// The source of all chance in the run.
    public Chance chance() {
        return chance;
    }

    public VirtualTime time() {
        return run.time();
    }

    public Trace trace() {
        return run.trace();
    }

    public Fleet<P> fleet() {
        return fleet;
    }

    public FaultPoints faults() {
        return faults;
    }

    /// The newest metadata that any running process has.
    public Metadata metadata() {
        Metadata newest = Metadata.EMPTY;
        for (SimNode<P> node : fleet.nodes()) {
            Metadata known = node.process().map(SimProcess::metadata).orElse(Metadata.EMPTY);
            if (known.index() > newest.index()) newest = known;
        }
        return newest;
    }

    /// Adds a count of operations that clients have sent, which count towards the least size of the run.
    public void countOperations(LongSupplier count) {
        operationCounts.add(count);
    }

    private long operationCount() {
        return operationCounts.stream().mapToLong(LongSupplier::getAsLong).sum();
    }

    /// True while the storm lasts and clients send requests.
    public boolean isOpen() {
        return isOpen;
    }

    /// True if any node has lost its power, or its disk.
    public boolean isPowerLost() {
        return isPowerLost;
    }

    public boolean isClean() {
        return run.isClean();
    }

    /// The first violation; empty if the run is clean.
    public Optional<String> violation() {
        return run.violation();
    }

    /// Ends the run with a violation.
    public void violate(String what) {
        run.violate(what);
    }

    public void after(long delayNanos, Runnable action) {
        run.after(delayNanos, action);
    }

    /// Acts again and again while the storm lasts, each time after a pause.
    public void repeat(LongSupplier pauseNanos, Runnable act) {
        after(pauseNanos.getAsLong(), () -> {
            if (!isOpen) return;
            act.run();
            repeat(pauseNanos, act);
        });
    }

    public void runUntil(long nanos) {
        run.runUntil(nanos);
    }

    public void pass(long nanos) {
        run.pass(nanos);
    }

    /// Holds some messages back for a time.
    public void hold(long nanos, Predicate<WireMessage> which) {
        after(nanos, fleet.network().hold(which));
    }

    /// Lets time pass until a condition holds; a violation if the cluster takes too long for that.
    public void expect(BooleanSupplier isSo, String otherwise) {
        if (!await(isSo, ClusterWorkload.PATIENCE_NANOS)) violate(otherwise);
    }

    /// Lets time pass until a condition holds.
    ///
    /// @param nanosMax longest time to wait
    /// @return true if the condition holds and the run is clean
    public boolean await(BooleanSupplier isSo, long nanosMax) {
        return await(isSo, nanosMax, LOOK_NANOS);
    }

    /// As above, for a condition that is costly to check.
    ///
    /// @param lookNanos time between two looks at the condition
    public boolean await(BooleanSupplier isSo, long nanosMax, long lookNanos) {
        return run.await(isSo, nanosMax, lookNanos);
    }

    // ---- The nodes ----

    public void start(SimNode<P> node) {
        if (node.isUp() || scenario.isGone(node)) return;
        try {
            node.start();
        } catch (DamagedLogException e) {
            violate(e.toString());
            return;
        }
        scenario.started(node);
        onStart.accept(node.running());
    }

    /// Starts a node again after a while.
    public void startLater(SimNode<P> node) {
        long delay = chance.oneIn(2) ? chance.between(1_000_000, 100_000_000) : chance.between(0, 5_000_000_000L);
        after(delay, () -> start(node));
    }

    /// Takes the power of a node, and with it all writes that are not synced.
    public void losePower(SimNode<P> node) {
        isPowerLost = true;
        node.losePower();
    }

    /// Ends a node's process, and flips a bit of its commit log.
    ///
    /// @param rules rules in force for recovery
    /// @return true if the node does not start with that log: the damage may have hit promises, so the node can
    ///     only return with an empty folder
    public boolean rots(SimNode<P> node, Rules rules, Chance its) {
        try {
            BitRot rot = node.rot(rules, its);
            if (rot == BitRot.UNNOTICED) violate("recovery does not refuse the damaged commit log of " + node.id());
            count(rot == BitRot.REFUSED ? "a rotten log is refused" : "a bit rots that nobody needs");
            return rot == BitRot.REFUSED;
        } catch (DamagedLogException e) {
            violate(e.toString());
            return false;
        }
    }

    /// Deletes everything on a node's disks.
    public void loseFolder(SimNode<P> node) {
        isPowerLost = true;
        node.loseFolder();
    }

    /// Installs a program of some feature level on a node that is down. The code is the same: only the level that the
    /// node publishes differs.
    public void install(NodeId node, int level) {
        levels.put(node, level);
    }

    /// Chooses the number of shards by the seed, unless it is chosen. A run that lacks a rule has one, because it looks
    /// for the damage of that rule alone.
    public void drawShards(Rules rules) {
        boolean lacksRule = !Stream.of(Rule.values()).allMatch(rules::hold);
        int count = lacksRule ? 1 : SHARD_COUNTS.get(Math.floorMod(seed, SHARD_COUNTS.size()));
        if (shardCount == 0) useShards(count, count);
    }

    /// Chooses the numbers of shards, before the nodes are added.
    ///
    /// @param later for the processes that start after [#addShards]
    public void useShards(int first, int later) {
        shardCount = first;
        shardCountMax = later;
    }

    /// See [#hasAmpleBuffers]; before the nodes start.
    public void useAmpleBuffers() {
        hasAmpleBuffers = true;
    }

    /// True if nodes have buffers that are not drawn, and never in the way.
    public boolean hasAmpleBuffers() {
        return hasAmpleBuffers;
    }

    /// Gives the nodes other types of values, before they start.
    public void useTypes(ValueTypes others) {
        types = others;
    }

    /// The types of values that the nodes have.
    public ValueTypes types() {
        return types;
    }

    public long seed() {
        return seed;
    }

    public void addShards() {
        shardCount = shardCountMax;
    }

    /// Puts the nodes into regions, before they start.
    public void spread(Function<NodeId, String> regions, long roundTripNanos) {
        fleet.network().spread(regions, roundTripNanos);
    }

    /// Gives all nodes new addresses, from their next starts on.
    public void moveAll() {
        moveCount++;
    }

    // ---- Callbacks of the processes ----

    /// The number of shards of a process that starts now.
    public int shardCount() {
        return Math.max(1, shardCount);
    }

    /// How often all nodes have been given new addresses.
    public int moveCount() {
        return moveCount;
    }

    /// Gives a node that has yet to start the name of another one.
    public void nameAfter(NodeId node, NodeId former) {
        namesakes.put(node, former);
    }

    /// The node whose name a node has.
    public NodeId namesake(NodeId node) {
        return namesakes.getOrDefault(node, node);
    }

    /// The region of a node; empty for none.
    public String region(NodeId node) {
        return fleet.network().regionOf(node);
    }

    /// As [#level], but 0 while the node is down.
    public int runningLevel(NodeId node) {
        return fleet.find(node).filter(SimNode::isUp).isPresent() ? level(node) : 0;
    }

    /// The feature level of the program that is installed on a node.
    public int level(NodeId node) {
        return levels.getOrDefault(node, FeatureLevel.CURRENT);
    }

    public void send(NodeId from, NodeId to, byte[] frame) {
        fleet.network().send(from, to, frame);
    }

    /// False if a node is known to have confirmed no reads of a leader since a moment.
    public boolean hasConfirmed(NodeId node, NodeId leader, long sinceNanos) {
        return fleet.network().audit().confirmedNanos(node, leader) >= sinceNanos;
    }

    /// As [#hasConfirmed], for confirmations that grant a lease.
    public boolean hasGranted(NodeId node, NodeId leader, long sinceNanos) {
        return fleet.network().audit().grantedNanos(node, leader) >= sinceNanos;
    }

    /// A process's disk or store has failed: the process ends.
    public void failed(ProcessId process) {
        fleet.find(process.node()).ifPresent(node -> {
            if (!node.isUp() || !node.incarnation().equals(process)) return;
            if (node.machine().disks().stream().anyMatch(SimDisk::hasForgotten)) losePower(node);
            else node.kill();
            startLater(node);
        });
    }

    /// The record of a partition, which checks the partition's replicas.
    ///
    /// @param partition the partition's number
    public LogOracle oracle(int partition) {
        return oracles.computeIfAbsent(partition, code -> {
            var oracle = new LogOracle(PartitionId.of(code), run.trace(), this::violate);
            oracle.onCommit(entry -> onCommit.accept(PartitionId.of(code), entry));
            return oracle;
        });
    }

    /// Adds a receiver of the entries of all partitions: see [LogOracle#onCommit].
    public void onCommit(BiConsumer<PartitionId, Entry> then) {
        onCommit = onCommit.andThen(then);
    }

    /// Takes a committed entry with writes.
    public interface Writes {
        void committed(PartitionId partition, Entry entry, WriteSet writes);
    }

    /// As [#onCommit], for the entries that change rows.
    public void onWrites(Writes then) {
        onCommit((partition, entry) -> {
            if (partition.equals(PartitionId.SYSTEM) || entry.kind() != Entry.Kind.EFFECTS) return;
            then.committed(partition, entry, WriteSet.decode(new ByteSource(entry.payload())));
        });
    }

    /// Adds a receiver of each leader that begins to serve.
    public void onServing(BiConsumer<PartitionId, Assignment> then) {
        onServing = onServing.andThen(then);
    }

    /// Adds a receiver of the metadata before and after each change, when the first node makes it.
    public void onMetadata(BiConsumer<Metadata, Metadata> then) {
        onMetadata = onMetadata.andThen(then);
    }

    /// A shard has new metadata.
    public void changed(Metadata after) {
        Metadata before = lastChanged;
        if (after.index() > before.index()) lastChanged = after;
        if (after.index() == before.index() + 1) onMetadata.accept(before, after);
    }

    /// Adds a receiver of each process that has started.
    public void onStart(Consumer<P> then) {
        onStart = onStart.andThen(then);
    }

    /// Adds a receiver of each process of a whole node that has ended, and its connections with it.
    public void onEnd(Consumer<P> then) {
        onEnd.add(then);
    }

    public void ended(P process) {
        List.copyOf(onEnd).forEach(then -> then.accept(process));
    }

    /// A replica serves as leader from now on.
    public void serving(int partition, Assignment assignment) {
        count("a takeover is complete");
        scenario.serving(partition, assignment);
        onServing.accept(PartitionId.of(partition), assignment);
    }

    /// A replica has received the first piece of a snapshot.
    public void snapshotBegins(int partition) {
        scenario.snapshotBegins(partition);
    }

    /// A replica has switched to the state of a snapshot, and has applied nothing since.
    public void switchedIn(int partition, NodeId node) {
        scenario.switchedIn(partition, node);
    }

    /// Counts a rare event.
    public void count(String rare) {
        run.count(rare);
    }

    public long nowNanos() {
        return run.nowNanos();
    }
}
