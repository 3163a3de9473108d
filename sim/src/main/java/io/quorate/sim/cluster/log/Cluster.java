package io.quorate.sim.cluster.log;

import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.LeaseTerms;
import io.quorate.core.log.Message;
import io.quorate.core.rule.Fault;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.check.Dial;
import io.quorate.sim.cluster.control.SimAuthority;
import io.quorate.sim.cluster.fault.Folders;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.harness.Fleet;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.machine.SimClocks;
import io.quorate.sim.run.Chance;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;

/// A cluster with registers above the logs of its partitions, whose leaders are named by a [SimAuthority]. Some runs
/// have one more partition, whose leader is elected by its replicas.
public final class Cluster implements ClusterRun.Scenario<ReplicaProcess> {
    private static final long RECOVERY_NANOS_MAX = 20_000_000_000L;
    /// Time in which all messages arrive and all writes are synced.
    private static final long SETTLE_NANOS = 6_000_000_000L;
    /// Longest time until an empty copy is filled, in small chunks and on a slow disk.
    private static final long REFILL_NANOS_MAX = 120_000_000_000L;

    /// Shorter than most installations of a snapshot.
    private static final long INSTALL_LOOK_NANOS = 500_000;

    /// Longer than a leader waits for its successor.
    private static final long HAND_OVER_NANOS = 1_500_000_000;

    private static final long WALL_OFF_NANOS_MAX = 3_600_000_000_000L;

    private final ClusterRun<ReplicaProcess> run;
    private final Chance chance;
    private final Fleet<ReplicaProcess> fleet;
    private final Rules rules;
    private final SimAuthority<ReplicaProcess> authority;
    /// The last partition, if its replicas elect the leader.
    private final Optional<SimVote> vote;
    /// Number of partitions whose epochs the authority hands out; they come first.
    private final int handedOutCount;
    private final int partitionCount;
    private final RegisterClients clients;
    private final LeaseTerms leaseTerms;

    public Cluster(ClusterRun<ReplicaProcess> run, Rules rules) {
        this.run = run;
        this.rules = rules;
        chance = run.chance();
        fleet = run.fleet();
        int nodeCount = Draws.nodeCount(chance);
        int replicaCount = nodeCount == 5 && chance.oneIn(2) ? 5 : 3;
        handedOutCount = 1 + chance.below(3);
        List<NodeId> everybody =
                LongStream.rangeClosed(1, nodeCount).mapToObj(NodeId::new).toList();
        vote = chance.oneIn(3) ? Optional.of(new SimVote(handedOutCount, run, everybody)) : Optional.empty();
        partitionCount = handedOutCount + (vote.isPresent() ? 1 : 0);
        int driftPpmMax = chance.oneOf(List.of(200, 20_000, 200_000));
        leaseTerms = chance.oneIn(2)
                ? LeaseTerms.NONE
                : new LeaseTerms(chance.between(50_000_000, 500_000_000), driftPpmMax);
        for (NodeId id : everybody) fleet.add(node(id, driftPpmMax, vote.map(of -> of.voting(everybody))));
        authority = new SimAuthority<>(run, handedOutCount, replicaCount);
        clients = new RegisterClients(run, partitionCount);
    }

    private SimNode<ReplicaProcess> node(NodeId id, int driftPpmMax, Optional<Voting> voting) {
        Chance its = chance.split();
        var clocks = new SimClocks(run.time(), its.split(), driftPpmMax, WALL_OFF_NANOS_MAX);
        var settings = new ReplicaProcess.Settings(
                partitionCount,
                Draws.log(its),
                Draws.limits(its),
                its.between(100_000_000, its.oneIn(2) ? 500_000_000 : 10_000_000_000L),
                its.oneOf(List.of(0, 10, 100, 10_000)),
                leaseTerms,
                rules,
                voting);
        return new SimNode<>(
                id, run.time(), () -> run.newMachine(its, Rules.ALL, clocks), new RegisterProgram(settings, run));
    }

    // ---- The storm ----

    @Override
    public void begin() {
        authority.begin();
        vote.ifPresent(SimVote::begin);
        clients.begin();
        if (chance.oneIn(2) && vote.isEmpty()) new Folders<>(run, authority, rules).begin();
    }

    @Override
    public void started(SimNode<ReplicaProcess> node) {
        authority.started(node.id());
    }

    @Override
    public void serving(int partition, Assignment assignment) {
        if (partition < handedOutCount) authority.serving(partition, assignment);
    }

    // ---- The calm ----

    @Override
    public void calm() {
        authority.calm();
        vote.ifPresent(SimVote::calm);
    }

    @Override
    public long recoveryNanosMax() {
        return RECOVERY_NANOS_MAX;
    }

    @Override
    public boolean isServing() {
        return authority.isServing() && vote.stream().allMatch(SimVote::isServing);
    }

    @Override
    public void check() {
        clients.readAll(RECOVERY_NANOS_MAX);
        run.pass(SETTLE_NANOS);
        // A snapshot of many pieces takes longer.
        boolean _ = run.await(this::isEven, RECOVERY_NANOS_MAX);
        if (!run.isClean()) return;
        vote.flatMap(SimVote::violation).ifPresent(run::violate);
        for (int i = 0; i < partitionCount; i++) {
            int partition = i;
            clients.check(i, run.oracle(i), node -> isMember(node, partition));
        }
        checkRebuild(chance.below(handedOutCount));
    }

    private void checkRebuild(int partition) {
        List<Runnable> preludes = List.of(() -> {}, () -> awaitInstalling(partition), () -> offerFirst(partition));
        authority.rebuild(partition, RECOVERY_NANOS_MAX, chance.oneOf(preludes));
        long epoch = authority.current(partition).epoch();
        List<PartitionReplica> copies = fleet.processes()
                .filter(process -> isMember(process.self().node(), partition))
                .map(process -> process.partition(partition))
                .toList();
        BooleanSupplier isFilled = () -> copies.stream()
                .allMatch(copy -> copy.machine().coverage().last().epoch() == epoch);
        if (!run.await(isFilled, REFILL_NANOS_MAX))
            run.violate("partition " + partition + " keeps a copy from before its rebuild");
        for (PartitionReplica copy : copies) {
            run.oracle(partition)
                    .checkConverged(
                            copy.replica().node(),
                            copy.replica().log(),
                            copy.machine().committed());
        }
    }

    /// Lets the old copies get the offer of a snapshot before any entry of the rebuilt partition.
    private void offerFirst(int partition) {
        Runnable release = fleet.network().hold(message -> message.inLog(partition) instanceof Message.Append);
        run.faults().force(Fault.NEEDLESS_SNAPSHOT);
        run.after(SETTLE_NANOS, () -> {
            run.faults().release(Fault.NEEDLESS_SNAPSHOT);
            release.run();
        });
    }

    /// Lets the old reign go on until a replica is installing its snapshot.
    private void awaitInstalling(int partition) {
        boolean _ = run.await(this::isEven, RECOVERY_NANOS_MAX);
        authority.renew(partition);
        long epoch = authority.current(partition).epoch();
        Runnable release = fleet.network()
                .hold(message -> message.inLog(partition) instanceof Message.Append append
                        && append.epoch() == epoch
                        && append.entries().isEmpty());
        run.faults().force(Fault.NEEDLESS_SNAPSHOT);
        BooleanSupplier isInstalling = () -> fleet.processes()
                .anyMatch(process -> process.partition(partition).snapshots().isChanging());
        boolean _ = run.await(isInstalling, RECOVERY_NANOS_MAX, INSTALL_LOOK_NANOS);
        run.faults().release(Fault.NEEDLESS_SNAPSHOT);
        run.after(SETTLE_NANOS, release);
    }

    /// True if all nodes are up and have every committed entry. A disk may fail late; its node then restarts, and its
    /// loss ledger must be complete, too.
    private boolean isEven() {
        if (!fleet.nodes().stream().allMatch(SimNode::isUp)) return false;
        return fleet.processes().allMatch(process -> {
            for (int i = 0; i < partitionCount; i++) {
                long committed = process.partition(i).replica().log().committed();
                boolean isBehind = committed < run.oracle(i).committedCount();
                if (isBehind && isMember(process.self().node(), i)) return false;
            }
            return true;
        });
    }

    private boolean isMember(NodeId node, int partition) {
        return partition >= handedOutCount || authority.isMember(node, partition);
    }

    @Override
    public Optional<String> verdict() {
        return clients.verdict();
    }

    // ---- Requests during a fault ----

    @Override
    public void rush() {
        clients.rush();
    }

    @Override
    public Optional<SimNode<ReplicaProcess>> usurp() {
        int partition = chance.below(handedOutCount);
        return authority.unseat(partition, rivals -> {
            Dial dial = chance.oneOf(List.of(Dial.STRONG, Dial.ALL, Dial.BUFFERED));
            String key = registerKey(partition, dial);
            return () -> writeThenLook(partition, dial, key, rivals);
        });
    }

    /// Writes through the new leader, and reads through the deposed one.
    private void writeThenLook(int partition, Dial dial, String key, SimAuthority.Rivals rivals) {
        if (!run.isOpen() || !authority.isServing(partition)) return;
        ClusterClient writer = clients.client(0);
        ClusterClient reader = clients.client(1);
        writer.ask(
                clients.workload().write(writer.number(), dial, key),
                rivals.successor(),
                () -> reader.ask(clients.workload().look(reader.number(), dial, key), rivals.leader(), () -> {}));
    }

    @Override
    public void outliveLease() {
        if (leaseTerms.lengthNanos() == 0) return;
        int partition = chance.below(handedOutCount);
        authority.rivals(partition).ifPresent(rivals -> {
            String key = registerKey(partition, Dial.LEASED);
            ClusterClient reader = clients.client(1);
            for (int i = 0; i < 10; i++) {
                RegisterWorkload.Task look = clients.workload().look(reader.number(), Dial.LEASED, key);
                run.after(i * 4_000_000L, () -> reader.ask(look, rivals.leader(), () -> {}));
            }
            Runnable end = chance.oneIn(3)
                    ? () -> handOverInVain(partition, rivals, key)
                    : () -> cutOff(partition, rivals, key);
            run.after(chance.between(20_000_000, 45_000_000), end);
        });
    }

    /// A leader gives up its leases for a successor that gets no epoch, and goes on. The successor restarts, and hears
    /// of that before it knows who leads.
    private void handOverInVain(int partition, SimAuthority.Rivals rivals, String key) {
        if (!run.isOpen()) return;
        Runnable release = fleet.network().hold(message -> message.inLog(partition) instanceof Message.LeaseGivenUp);
        fleet.process(rivals.leader())
                .ifPresent(leader ->
                        leader.life().after(0, () -> leader.partition(partition).handOver(rivals.successor())));
        run.after(HAND_OVER_NANOS, () -> {
            fleet.find(rivals.successor()).filter(_ -> run.isOpen()).ifPresent(node -> {
                node.kill();
                run.start(node);
            });
            release.run();
            ClusterClient reader = clients.client(1);
            reader.ask(clients.workload().look(reader.number(), Dial.LEASED, key), rivals.leader(), () -> {});
        });
    }

    private void cutOff(int partition, SimAuthority.Rivals rivals, String key) {
        if (!run.isOpen()) return;
        run.count("a leader that holds a lease is cut off");
        fleet.cutOff(rivals.leader(), true, true);
        switch (chance.below(4)) {
            case 0 -> {
                for (SimNode<ReplicaProcess> node : fleet.nodes())
                    if (!node.id().equals(rivals.leader())) node.kill();
            }
            case 1 -> fleet.nodes().forEach(node -> node.clocks().setWall());
            default -> {}
        }
        run.after(5_000_000, () -> {
            fleet.nodes().forEach(run::start);
            authority.usurp(partition, rivals.successor());
        });
        for (long at = 10_000_000; at < 2 * leaseTerms.lengthNanos(); at += 8_000_000) {
            run.after(at, () -> writeThenLook(partition, Dial.LEASED, key, rivals));
        }
    }

    /// The key of some register in a partition.
    private String registerKey(int partition, Dial dial) {
        for (int number = 0; number < partitionCount; number++) {
            if (RegisterWorkload.partition(Integer.toString(number), partitionCount) == partition) {
                return clients.workload().registerKey(dial, number);
            }
        }
        throw new IllegalStateException("no key in partition " + partition);
    }
}
