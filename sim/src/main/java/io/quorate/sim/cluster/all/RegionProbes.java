package io.quorate.sim.cluster.all;

import static io.quorate.sim.cluster.aimed.Probes.MILLI;
import static io.quorate.sim.cluster.aimed.Probes.SECOND;

import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.LogLimits;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.sim.cluster.aimed.Probes;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.fault.WireMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// An audit of the voters of `system`, and faults that aim at the promises of regions, while the members stay.
final class RegionProbes implements ClusterWorkload {
    /// Long enough that a distant replica is never level with a busy leader.
    static final long ROUND_TRIP_NANOS_MIN = 50 * MILLI;

    /// Longer than it takes to replace a silent voter.
    private static final long CUT_NANOS = 3 * SECOND;

    private static final long BUSY_NANOS_MAX = 20 * SECOND;
    private static final int KEYS = 6;

    private final ClusterRun<NodeProcess> run;
    private final Callers callers;
    private final Probes probes;

    /// True with seven nodes, where `us` has two. With five, each region has one voter of `system`.
    private final boolean isLarge;

    private long lastKey;

    RegionProbes(ClusterRun<NodeProcess> run) {
        this.run = run;
        callers = new Callers(run);
        probes = new Probes(run);
        isLarge = run.fleet().nodes().size() > 5;
    }

    /// A drawn configuration whose window lets a distant replica keep up.
    static NodeConfig tuned(NodeConfig drawn) {
        LogLimits limits = drawn.logLimits();
        return new NodeConfig(
                drawn.membership(),
                drawn.controller(),
                drawn.election(),
                drawn.controlInterval(),
                drawn.stuckAfter(),
                drawn.leaseTerms(),
                new LogLimits(limits.appendBytesMax(), 4 << 20, limits.chunkBytesMax(), 2 << 20),
                drawn.recycleEveryBytes());
    }

    @Override
    public void begin() {
        if (!isLarge) auditSystem();
        // Sets, unlike the last write, do not depend on right clocks.
        callers.create(
                "sets replication=quorum n=5 conflict=crdt", () -> callers.repeat(20 * SECOND, _ -> isolateVoter()));
    }

    /// A region with two voters would take the majority of `system` along.
    private void auditSystem() {
        run.after(20 * MILLI, this::auditSystem);
        run.fleet()
                .processes()
                .map(process -> process.node().voters())
                .filter(voters ->
                        voters.stream().map(RegionWorkload::regionOf).distinct().count() < voters.size())
                .forEach(voters -> run.violate("a region has two of the voters " + voters));
    }

    /// Cuts off a voter of `eu`. What it then acknowledges `AT local_quorum`, the rest of its region must have.
    private void isolateVoter() {
        probes.any(its -> isIn("eu", its)
                        && its.node().voters().contains(its.self().node()))
                .ifPresent(voter -> {
                    run.fleet().cutOff(voter.self().node(), true, true);
                    run.after(CUT_NANOS, run.fleet().network()::healCuts);
                    run.after(
                            CUT_NANOS - SECOND,
                            () -> write(
                                    voter,
                                    "sets",
                                    key -> probes.any(its -> isIn("eu", its) && !its.equals(voter))
                                            .ifPresent(other -> read(other, key))));
                });
    }

    private static boolean isIn(String region, NodeProcess process) {
        return RegionWorkload.regionOf(process.self().node()).equals(region);
    }

    /// @param then takes each key that is acknowledged
    private void write(NodeProcess process, String table, Consumer<String> then) {
        for (int i = 0; i < KEYS; i++) {
            String key = table + ":probe" + ++lastKey;
            probes.ask(process, "AT local_quorum SADD " + key + " v", reply -> {
                if (reply instanceof Reply.Int) then.accept(key);
            });
        }
    }

    private void read(NodeProcess process, String key) {
        probes.ask(process, "AT local_quorum SCARD " + key, reply -> {
            if (reply.equals(Reply.integer(0))) run.violate(process.self() + " misses " + key + " at local_quorum");
        });
    }

    @Override
    public void check() {
        callers.awaitIdle();
        isolateVoter();
        run.pass(CUT_NANOS);
        auditDistances();
        if (isLarge) moveLocalWrites();
        else addDistantVoter();
    }

    /// The time-outs of each node allow for the round trip to other regions.
    private void auditDistances() {
        long nanosMin = run.fleet().network().regionRoundTripNanos() / 2;
        BooleanSupplier areKnown = () ->
                run.fleet().processes().allMatch(its -> its.node().distances().farthestNanos() >= nanosMin);
        if (!run.await(areKnown, BUSY_NANOS_MAX)) run.violate("a node's time-outs take other regions for next door");
    }

    /// A distant node gets its vote while the leader is never idle.
    private void addDistantVoter() {
        if (!probes.create("busy n=3 leader-region=eu survive=zone partition=one")) return;
        // Each append that overtakes another costs a round trip, so no distant node keeps up unless links keep their
        // order, as TCP does.
        run.fleet().network().endReordering();
        alterBusy();
        long untilNanos = run.nowNanos() + BUSY_NANOS_MAX;
        while (run.isClean() && probes.partitions("busy").getFirst().current().size() < 4) {
            if (run.nowNanos() > untilNanos)
                run.violate("a busy table gets no distant voter: " + probes.partitions("busy"));
            probes.any(its -> isIn("eu", its)).ifPresent(process -> probes.ask(process, "INCR busy:count", _ -> {}));
            run.pass(10 * MILLI);
        }
    }

    /// The asked node may not know yet that the table is open.
    private void alterBusy() {
        Consumer<Reply> again = reply -> {
            if (Callers.isError(reply, "ERR table busy is OPENING")) run.after(100 * MILLI, this::alterBusy);
        };
        callers.ask(callers.newClient(), "TABLE ALTER busy n=4 survive=any", again);
    }

    /// The only replica of a region leaves, with writes that have reached no other region.
    private void moveLocalWrites() {
        if (!probes.create("local replication=quorum n=3 r=3 w=3 conflict=crdt")) return;
        NodeProcess leaving = probes.any(
                        its -> isIn("us", its) && localCount(its.self().node()) > 0)
                .orElseThrow();
        NodeProcess staying =
                probes.any(its -> isIn("us", its) && !its.equals(leaving)).orElseThrow();
        NodeId node = leaving.self().node();
        int placement = run.metadata().leaderless().of("local").orElseThrow().id();
        Runnable release = run.fleet()
                .network()
                .hold(message -> message.protocol() == WireMessage.Protocol.QUORUM
                        && message.from().equals(node)
                        && PartitionId.of(message.partition()).placement() == placement);
        List<String> keys = new ArrayList<>();
        write(leaving, "local", keys::add);
        run.pass(SECOND / 2);
        long seatCount = localCount(node);
        probes.decide(new Change.Leaving(node), members -> !members.takesPart(node));
        probes.expect(
                () -> localCount(node) < seatCount
                        || probes.seatings("local").stream()
                                .anyMatch(
                                        its -> its.isChanging() && its.of(node).isPresent()),
                "no replica takes the place of " + node);
        if (run.await(() -> localCount(node) < seatCount, 20 * SECOND)) readAll(staying, keys);
        release.run();
        probes.expect(() -> localCount(node) == 0, node + " keeps its leaderless replicas, although it leaves");
        readAll(staying, keys);
    }

    private void readAll(NodeProcess process, List<String> keys) {
        run.pass(SECOND / 2);
        for (String key : keys) read(process, key);
        run.pass(SECOND);
    }

    private long localCount(NodeId node) {
        return probes.seatings("local").stream()
                .filter(seating -> seating.of(node).isPresent())
                .count();
    }
}
