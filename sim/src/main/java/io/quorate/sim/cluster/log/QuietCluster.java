package io.quorate.sim.cluster.log;

import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.control.Change;
import io.quorate.core.control.Metadata;
import io.quorate.core.control.Newcomer;
import io.quorate.core.control.PartitionId;
import io.quorate.core.control.PartitionState;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Assignment;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.check.Dial;
import io.quorate.sim.cluster.check.LogOracle;
import io.quorate.sim.cluster.control.ControlPlaneView;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.harness.Fleet;
import io.quorate.sim.cluster.harness.OneTable;
import io.quorate.sim.cluster.harness.SimFolder;
import io.quorate.sim.cluster.harness.SimNetwork;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.harness.Surroundings;
import io.quorate.sim.run.Chance;
import io.quorate.sim.run.Trace;
import io.quorate.sim.run.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/// A cluster with the real control plane and one writer for each partition, for measurements. It has no faults but
/// those that the caller injects.
final class QuietCluster implements Surroundings {
    /// Pause between two requests of a writer.
    private static final long WRITE_NANOS = 20_000_000;
    /// After this time a writer asks another node.
    private static final long TIMEOUT_NANOS = 200_000_000;

    /// Time between two writes of a node's states to the disk.
    private static final long STORE_NANOS = 1_000_000_000;

    /// Time between two proposals of the same change.
    private static final long RETRY_NANOS = 100_000_000;

    private final VirtualTime time = new VirtualTime();
    private final Trace trace = new Trace(time);
    private final Map<Integer, LogOracle> oracles = new TreeMap<>();
    private final List<Writer> writers = new ArrayList<>();
    private final NodeConfig config;
    private final Chance chance;
    private final Fleet<ControlledProcess> fleet;
    private final ControlPlaneView<ControlledProcess> view;
    private final List<String> failures = new ArrayList<>();

    QuietCluster(long seed, int nodeCount, int partitionCount, NodeConfig config) {
        this.config = config;
        chance = new Chance(seed);
        fleet = new Fleet<>(time, chance.split(), trace);
        view = new ControlPlaneView<>(fleet);
        Change.Formed founding = Draws.founding(chance, nodeCount, partitionCount);
        for (Newcomer founder : founding.founders()) {
            NodeId node = founder.process().node();
            add(node, SimFolder.founder(node, founding));
        }
        for (int i = 0; i < partitionCount; i++) writers.add(new Writer(i));
        fleet.nodes().forEach(this::start);
        writers.forEach(Writer::write);
    }

    private static void fail(String what) {
        throw new IllegalStateException(what);
    }

    // ---- Changes ----

    void start(SimNode<ControlledProcess> node) {
        try {
            node.start();
        } catch (DamagedLogException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Starts a node with an empty folder, which asks to join.
    SimNode<ControlledProcess> add() {
        var id = new NodeId(fleet.nodes().size() + 1L);
        SimNode<ControlledProcess> added = add(id, SimFolder.joining(id, fleet.ids()));
        start(added);
        return added;
    }

    private SimNode<ControlledProcess> add(NodeId id, SimFolder folder) {
        var settings = new ControlledProcess.Settings(folder, config, Draws.log(chance), STORE_NANOS, Rules.ALL);
        var node = ControlledProcess.node(id, settings, time, chance.split(), trace, this, _ -> {});
        fleet.add(node);
        return node;
    }

    /// Proposes a change of the metadata until it is made.
    void change(Change change, Predicate<Metadata> isMade) {
        while (!isMade.test(metadata())) {
            fleet.process(fleet.any(chance)).ifPresent(process -> process.propose(change));
            run(RETRY_NANOS);
        }
    }

    /// Cuts off a node.
    ///
    /// @param isDeaf true if the node receives no messages
    /// @param isMute true if no other node receives its messages
    void cut(SimNode<ControlledProcess> node, boolean isDeaf, boolean isMute) {
        fleet.cutOff(node.id(), isDeaf, isMute);
    }

    /// Cuts the link between two nodes, in both directions.
    void cutLink(NodeId one, NodeId other) {
        fleet.cutLink(one, other);
    }

    void heal() {
        fleet.network().healCuts();
    }

    SimNetwork network() {
        return fleet.network();
    }

    void run(long nanos) {
        long until = time.nowNanos() + nanos;
        while (time.step(until)) {}
    }

    /// Lets time pass until a condition holds.
    ///
    /// @return false if the condition did not hold within `nanosMax`
    boolean runUntil(BooleanSupplier isSo, long nanosMax) {
        long until = time.nowNanos() + nanosMax;
        while (!isSo.getAsBoolean()) if (!time.step(until)) return false;
        return true;
    }

    /// Lets time pass until a further write of every partition is acknowledged.
    ///
    /// @return false if that takes longer than `nanosMax`
    boolean awaitAllWriting(long nanosMax) {
        long since = time.nowNanos();
        return runUntil(() -> writers.stream().allMatch(writer -> writer.acknowledgedNanos > since), nanosMax);
    }

    // ---- State ----

    @Override
    public long nowNanos() {
        return time.nowNanos();
    }

    Chance chance() {
        return chance;
    }

    List<SimNode<ControlledProcess>> nodes() {
        return fleet.nodes();
    }

    SimNode<ControlledProcess> node(NodeId id) {
        return fleet.find(id).orElseThrow();
    }

    /// Time of the last acknowledged write of a partition.
    long acknowledgedNanos(int partition) {
        return writers.get(partition).acknowledgedNanos;
    }

    /// The newest metadata that any node has.
    Metadata metadata() {
        return view.newest();
    }

    /// The replica set and the leader of a partition.
    PartitionState state(int partition) {
        return metadata().placements().find(OneTable.id(partition)).orElseThrow();
    }

    /// The process that leads a partition; empty before the first leader is named.
    Optional<ProcessId> leader(int partition) {
        return metadata().placements().find(OneTable.id(partition)).flatMap(PartitionState::leader);
    }

    /// The longest time without an acknowledged write of any partition, since [#forgetGaps()].
    long longestGapNanos() {
        return writers.stream()
                .mapToLong(writer -> writer.longestGapNanos)
                .max()
                .orElse(0);
    }

    void forgetGaps() {
        for (Writer writer : writers) writer.longestGapNanos = 0;
    }

    /// Requests that were refused, timed out or had an unknown outcome, since [#forgetFailures()]. A refusal that names
    /// another leader does not count.
    List<String> failures() {
        return failures;
    }

    void forgetFailures() {
        failures.clear();
    }

    /// True if a node leads `system`.
    static boolean isController(SimNode<ControlledProcess> node) {
        return node.process().filter(process -> process.systemReign() > 0).isPresent();
    }

    // ---- Callbacks of the nodes ----

    @Override
    public LogOracle oracle(int partition) {
        return oracles.computeIfAbsent(
                partition, code -> new LogOracle(PartitionId.of(code), trace, QuietCluster::fail));
    }

    @Override
    public void serving(int partition, Assignment assignment) {}

    @Override
    public void count(String rare) {}

    @Override
    public void send(NodeId from, NodeId to, byte[] frame) {
        fleet.network().send(from, to, frame);
    }

    @Override
    public void failed(ProcessId process) {
        throw new IllegalStateException("the disk of " + process + " failed without a fault");
    }

    /// Writes one key again and again, one request at a time.
    private final class Writer {
        private final int partition;
        private NodeId asked = new NodeId(1);
        private long acknowledgedNanos;
        private long requestCount;
        private long longestGapNanos;

        Writer(int partition) {
            this.partition = partition;
        }

        void write() {
            long number = ++requestCount;
            Request.Effect effect = new Request.Effect("OK", Optional.of(Optional.of("v")));
            var request = new Request(partition, Dial.STRONG, "w" + partition, true, _ -> effect);
            Optional<ControlledProcess> process = fleet.process(asked);
            if (process.isEmpty()) {
                next(number, Optional.empty(), TIMEOUT_NANOS / 10);
                return;
            }
            ask(process.get(), request, new Request.Answer() {
                @Override
                public void applied(Object result) {
                    longestGapNanos = Math.max(longestGapNanos, time.nowNanos() - acknowledgedNanos);
                    acknowledgedNanos = time.nowNanos();
                    next(number, Optional.of(asked), WRITE_NANOS);
                }

                @Override
                public void notApplied(Optional<NodeId> leader) {
                    if (leader.filter(known -> !known.equals(asked)).isEmpty()) fails(number, "refused");
                    next(number, leader.filter(known -> !known.equals(asked)), WRITE_NANOS / 4);
                }

                @Override
                public void uncertain() {
                    fails(number, "uncertain");
                    next(number, Optional.empty(), WRITE_NANOS / 4);
                }
            });
            time.after(TIMEOUT_NANOS, () -> {
                fails(number, "late");
                next(number, Optional.empty(), 0);
            });
        }

        private void ask(ControlledProcess process, Request request, Request.Answer answer) {
            process.life().after(0, () -> process.ask(request, answer));
        }

        private void fails(long number, String how) {
            if (number == requestCount) failures.add("partition " + partition + ", " + asked + ": " + how);
        }

        private void next(long number, Optional<NodeId> whom, long delayNanos) {
            if (number != requestCount) return;
            requestCount++;
            asked = whom.orElseGet(() -> fleet.any(chance));
            time.after(delayNanos, this::write);
        }
    }
}
