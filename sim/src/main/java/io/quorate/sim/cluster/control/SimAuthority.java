package io.quorate.sim.cluster.control;

import io.quorate.core.identity.Lineage;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.Position;
import io.quorate.core.log.Reign;
import io.quorate.core.log.ReplicaLog;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.Fleet;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.run.Chance;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// Takes the place of the control plane: it keeps the control plane's rules, and otherwise decides as badly as it can.
///
/// Each epoch is handed out once, to one process. Until a changed replica set is known to be established, every
/// newer epoch carries either that set or the last established one, never a third. Within these rules the
/// authority unseats healthy leaders, hands epochs to dead processes and to two at once; and its decisions arrive
/// late, twice and out of order.
public final class SimAuthority<P extends AssignedProcess> {
    /// A leader that serves, and another replica that could lead.
    public record Rivals(NodeId leader, NodeId successor) {}

    private static final class Partition {
        final int number;
        final List<Assignment> handedOut = new ArrayList<>();
        List<NodeId> established;
        List<NodeId> newest;
        long decidedNanos;
        /// Takeovers in a row that were given up in the calm.
        int failedCount;

        Partition(int number, List<NodeId> replicas) {
            this.number = number;
            established = replicas;
            newest = replicas;
        }

        Assignment current() {
            return handedOut.getLast();
        }
    }

    private static final long LOOK_NANOS = 100_000_000;
    private static final int REPLICAS_MIN = 2;
    private static final int REPLICAS_MAX = 5;
    /// As of the controller, see [io.quorate.core.control.controller.Reigns].
    private static final int DOUBLINGS_MAX = 5;

    private final ClusterRun<P> run;
    private final Fleet<P> fleet;
    private final Chance chance;
    private final List<Partition> partitions = new ArrayList<>();
    /// Longest time that a takeover may last before another one is tried.
    private final long patienceNanos;
    /// Mean number of looks until a healthy leader is unseated.
    private final int whim;

    /// Mean number of looks until a node without a replica is told so.
    private final int removal;

    private boolean isCalm;
    private boolean isRetired;

    /// @param run the run, which already has its nodes
    public SimAuthority(ClusterRun<P> run, int partitionCount, int replicaCount) {
        this.run = run;
        fleet = run.fleet();
        chance = run.chance().split();
        patienceNanos = chance.between(300_000_000, 2_000_000_000);
        whim = (int) chance.between(10, 150);
        removal = (int) chance.between(10, 400);
        for (int i = 0; i < partitionCount; i++) {
            List<NodeId> all = new ArrayList<>(fleet.ids());
            while (all.size() > replicaCount) all.remove(chance.below(all.size()));
            partitions.add(new Partition(i, all));
        }
    }

    public void begin() {
        partitions.forEach(this::decide);
        run.after(LOOK_NANOS, this::look);
    }

    /// From now on the authority makes only necessary decisions, and good ones.
    public void calm() {
        isCalm = true;
    }

    public Assignment current(int partition) {
        return partitions.get(partition).current();
    }

    /// True if a node has a replica of a partition, or is a learner.
    public boolean isMember(NodeId node, int partition) {
        Assignment current = current(partition);
        return current.replicas().contains(node) || current.learners().contains(node);
    }

    /// True if every partition is led by its newest leader.
    public boolean isServing() {
        return partitions.stream().allMatch(partition -> isServing(partition.number));
    }

    /// True if a partition is led by its newest leader.
    public boolean isServing(int partition) {
        long epoch = current(partition).epoch();
        return fleet.processes()
                .anyMatch(process -> process.isServing(partition)
                        && process.replica(partition).promised() == epoch);
    }

    /// The leader of a partition and a possible successor; empty if nobody leads it, or nobody else could.
    public Optional<Rivals> rivals(int partition) {
        Assignment current = current(partition);
        NodeId leader = current.leader().node();
        List<NodeId> others = new ArrayList<>(current.replicas());
        others.removeIf(node -> node.equals(leader) || !fleet.isUp(node));
        return others.isEmpty() || !isServing(partition)
                ? Optional.empty()
                : Optional.of(new Rivals(leader, chance.oneOf(others)));
    }

    /// A node has started: it is told the newest decision, and in half of the cases an older one.
    public void started(NodeId node) {
        for (Partition partition : partitions) {
            if (partition.handedOut.isEmpty()) continue;
            if (chance.oneIn(2)) deliver(node, partition, chance.oneOf(partition.handedOut));
            deliver(node, partition, partition.current());
        }
    }

    /// A leader has committed its opening entry; the authority hears of it late.
    public void serving(int number, Assignment assignment) {
        run.after(chance.between(100_000, 500_000_000), () -> heard(number, assignment));
    }

    private void heard(int number, Assignment assignment) {
        Partition partition = partitions.get(number);
        boolean isNewest = partition.handedOut.stream()
                .filter(other -> other.epoch() >= assignment.epoch())
                .allMatch(other -> other.replicas().equals(assignment.replicas()));
        if (!isNewest) return;
        if (!partition.established.equals(assignment.replicas())) run.count("a replica set is established");
        partition.established = assignment.replicas();
        partition.newest = assignment.replicas();
    }

    private void look() {
        if (isRetired) return;
        for (Partition partition : partitions) {
            boolean isOverdue = isOverdue(partition);
            if (isOverdue && isCalm) partition.failedCount++;
            if (isOverdue || !isCalm && chance.oneIn(whim)) decide(partition);
            if (!isCalm && chance.oneIn(3 * whim)) {
                run.count("two takeovers at once");
                decide(partition);
                decide(partition);
            }
            if (chance.oneIn(removal)) retire(partition);
            NodeId node = chance.oneOf(fleet.ids());
            if (chance.oneIn(5)) deliver(node, partition, partition.current());
            if (!isCalm && chance.oneIn(20)) deliver(node, partition, chance.oneOf(partition.handedOut));
        }
        run.after(LOOK_NANOS, this::look);
    }

    /// True if the newest leader has had its time to take over, and does not serve. In the calm that time doubles with
    /// each failure, as in the controller: the new leader's followers may first need a large snapshot.
    private boolean isOverdue(Partition partition) {
        if (isServing(partition.number)) {
            partition.failedCount = 0;
            return false;
        }
        long patience = patienceNanos << Math.min(DOUBLINGS_MAX, partition.failedCount);
        return run.nowNanos() - partition.decidedNanos > patience;
    }

    /// Unseats a leader without telling it, while clients ask both that leader and its successor.
    ///
    /// @param requests gives the request that clients send several times
    /// @return the node of the deposed leader; empty if nobody leads the partition, or nobody else could
    public Optional<SimNode<P>> unseat(int partition, Function<Rivals, Runnable> requests) {
        Optional<Rivals> found = rivals(partition);
        found.ifPresent(rivals -> {
            run.count("a leader is unseated and does not hear of it");
            fleet.cutLink(rivals.leader(), rivals.successor());
            usurp(partition, rivals.successor());
            Runnable request = requests.apply(rivals);
            for (int i = 1; i <= 12; i++) run.after(i * 8_000_000L, request);
        });
        return found.flatMap(rivals -> fleet.find(rivals.leader()));
    }

    /// Hands a new epoch to a node and tells only that node: the others hear of the epoch from the new leader.
    public void usurp(int number, NodeId successor) {
        usurp(number, successor, current(number).replicas(), List.of());
    }

    /// Hands the next epoch to the same leader, with the same replicas and learners.
    public void renew(int number) {
        Assignment current = current(number);
        usurp(number, current.leader().node(), current.replicas(), current.learners());
    }

    private void usurp(int number, NodeId successor, List<NodeId> replicas, List<NodeId> learners) {
        Partition partition = partitions.get(number);
        long epoch = partition.handedOut.size() + 1L;
        var assignment = new Assignment(epoch, incarnation(successor), replicas, learners);
        partition.handedOut.add(assignment);
        partition.decidedNanos = run.nowNanos();
        tell(successor, process -> process.assign(number, assignment));
    }

    /// Rebuilds a partition from one replica that has missed a committed entry. All other nodes become its learners,
    /// and
    /// must drop their copies. The authority decides nothing afterwards.
    ///
    /// @param meanwhile runs just before the rebuild, when the old reign has that entry
    public void rebuild(int number, long nanosMax, Runnable meanwhile) {
        rivals(number).ifPresent(rivals -> {
            run.count("a partition is rebuilt from a copy that is behind");
            isRetired = true;
            NodeId survivor = rivals.successor();
            Runnable release =
                    fleet.network().hold(message -> message.to().equals(survivor) && message.inLog(number) != null);
            List<NodeId> others = without(survivor);

            usurp(
                    number,
                    rivals.leader(),
                    others.stream().filter(current(number).replicas()::contains).toList(),
                    others.stream()
                            .filter(node -> !current(number).replicas().contains(node))
                            .toList());
            boolean _ = run.await(() -> isServing(number), nanosMax);
            run.pass(LOOK_NANOS); // the followers learn that it is committed
            meanwhile.run();
            var rebuilt = new Assignment(
                    Lineage.after(current(number).epoch()), incarnation(survivor), List.of(survivor), others);
            partitions.get(number).handedOut.add(rebuilt);
            for (NodeId node : fleet.ids()) deliver(node, partitions.get(number), rebuilt);
            if (!run.await(() -> isServing(number), nanosMax)) run.violate("a rebuilt partition does not serve");
            release.run();
        });
    }

    private void decide(Partition partition) {
        List<NodeId> replicas = chance.oneIn(3) && !isCalm ? changed(partition) : partition.newest;
        List<NodeId> learners = new ArrayList<>(fleet.ids());
        learners.removeAll(replicas);
        learners.removeIf(_ -> chance.oneIn(2));
        List<NodeId> candidates = new ArrayList<>(replicas);
        if (isCalm || !chance.oneIn(8)) candidates.removeIf(node -> !fleet.isUp(node));
        if (candidates.isEmpty()) return;
        NodeId leader = isCalm ? withLongestLog(partition, candidates) : chance.oneOf(candidates);
        if (!fleet.isUp(leader)) run.count("an epoch is handed to a dead process");
        long epoch = partition.handedOut.size() + 1L;
        var assignment = new Assignment(epoch, incarnation(leader), replicas, learners);
        partition.handedOut.add(assignment);
        partition.decidedNanos = run.nowNanos();
        for (NodeId node : fleet.ids()) deliver(node, partition, assignment);
    }

    /// The candidate with the longest log. Any other would first have to fetch the missing entries, perhaps for longer
    /// than a takeover may last.
    private NodeId withLongestLog(Partition partition, List<NodeId> candidates) {
        return Collections.max(
                candidates,
                Comparator.comparing(node -> fleet.process(node)
                        .map(process -> process.replica(partition.number).log().end())
                        .orElse(Position.START)));
    }

    /// Another replica set, if a change is allowed.
    private List<NodeId> changed(Partition partition) {
        if (!partition.newest.equals(partition.established)) {
            run.count("a replica-set change is interrupted");
            List<NodeId> next = chance.oneIn(2) ? partition.established : partition.newest;
            return next;
        }
        List<NodeId> replicas = new ArrayList<>(partition.established);
        List<NodeId> others = new ArrayList<>(fleet.ids());
        others.removeAll(replicas);
        int epoch = partition.handedOut.size();
        others.removeIf(node -> !isCaughtUp(partition.number, epoch, node));
        boolean mayGrow = !others.isEmpty() && replicas.size() < REPLICAS_MAX;
        boolean mayShrink = replicas.size() > REPLICAS_MIN;
        List<NodeId> gone = new ArrayList<>(replicas);
        gone.removeAll(fleet.ids());
        if (mayGrow && (!mayShrink || chance.oneIn(2))) replicas.add(chance.oneOf(others));
        else if (mayShrink) replicas.remove(chance.oneOf(gone.isEmpty() ? replicas : gone));
        if (hasMajority(replicas, fleet.ids())) partition.newest = List.copyOf(replicas);
        return partition.newest;
    }

    private static boolean hasMajority(List<NodeId> replicas, List<NodeId> existing) {
        long count = replicas.stream().filter(existing::contains).count();
        return count > replicas.size() / 2;
    }

    /// True if a node's folder may be lost: a majority of the disks of every set in force must stay.
    public boolean isDispensable(NodeId node) {
        List<NodeId> others = without(node);
        return partitions.stream()
                .allMatch(partition ->
                        hasMajority(partition.established, others) && hasMajority(partition.newest, others));
    }

    private List<NodeId> without(NodeId node) {
        return fleet.ids().stream().filter(other -> !other.equals(node)).toList();
    }

    /// Tells a node without a replica that it is in no set any more; late, as always.
    private void retire(Partition partition) {
        Assignment current = partition.current();
        List<NodeId> leaving = new ArrayList<>(fleet.ids());
        leaving.removeAll(partition.established);
        leaving.removeAll(partition.newest);
        leaving.removeAll(current.replicas());
        leaving.removeAll(current.learners());
        if (leaving.isEmpty()) return;
        NodeId node = chance.oneOf(leaving);
        long delay = chance.oneIn(2) ? chance.between(100_000, 5_000_000) : chance.between(0, 2_000_000_000);
        run.after(delay, () -> tell(node, process -> process.retire(partition.number, current.epoch())));
    }

    private void deliver(NodeId node, Partition partition, Assignment assignment) {
        if (!isCalm && chance.oneIn(10)) return;
        long delay = isCalm || chance.oneIn(2)
                ? chance.between(100_000, 5_000_000)
                : chance.between(100_000, chance.oneIn(4) ? 3_000_000_000L : 200_000_000);
        run.after(delay, () -> tell(node, process -> process.assign(partition.number, assignment)));
        if (!isCalm && chance.oneIn(5)) {
            run.after(delay + chance.between(0, 2_000_000_000), () -> {
                run.count("a decision arrives twice");
                tell(node, process -> process.assign(partition.number, assignment));
            });
        }
    }

    // ---- The nodes ----

    private ProcessId incarnation(NodeId node) {
        return fleet.find(node).map(SimNode::incarnation).orElse(new ProcessId(node, 1));
    }

    private void tell(NodeId node, Consumer<P> what) {
        fleet.process(node).ifPresent(process -> process.life().after(0, () -> what.accept(process)));
    }

    /// True if the leader of an epoch says that a learner has all committed entries.
    private boolean isCaughtUp(int partition, long epoch, NodeId learner) {
        for (P process : fleet.processes().toList()) {
            Reign reign = process.replica(partition).reign();
            if (reign == null || reign.epoch() != epoch) continue;
            boolean isLearner = reign.assignment().learners().contains(learner);
            if (!isLearner || !reign.isCaughtUp(learner)) continue;
            ReplicaLog log = process.replica(partition).log();
            checkCaughtUp(partition, learner, log.positionAt(log.committed()));
            return true;
        }
        return false;
    }

    private void checkCaughtUp(int partition, NodeId learner, Position committed) {
        fleet.process(learner).ifPresent(process -> {
            ReplicaLog log = process.replica(partition).log();
            if (log.has(committed)) return;
            run.violate("a learner counts before it has caught up: the log of " + learner + " for partition "
                    + partition + " ends at " + log.end() + ", and " + committed + " is committed");
        });
    }
}
