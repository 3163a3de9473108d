package io.quorate.sim.cluster.quorum;

import io.quorate.core.identity.NodeId;
import io.quorate.core.quorum.QuorumReplica;
import io.quorate.core.quorum.Seats;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.SimNetwork;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.machine.Life;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/// Checks Q5: an operation succeeds if its coordinator can reach as many replicas as it needs, whatever happens to the
/// others.
///
/// A replica counts as reached if it, its disk, and its links with the coordinator in both directions had no fault
/// since [#STEADY_NANOS] before the operation began. While a replica set changes, nothing is checked.
final class QuorumReach {
    /// Time without faults after which a replica must serve: by then, other nodes know that it is back, and nothing
    /// waits any more for its disk.
    private static final long STEADY_NANOS = 1_000_000_000;
    /// Time in which an operation must be answered. It may take several rounds.
    private static final long ANSWER_NANOS_MAX = 5_000_000_000L;

    private static final long LOOK_NANOS = 100_000_000;

    /// What every fault of a node changes for good.
    private record State(
            Optional<QuorumReplica> replica, long version, boolean isReady, long stoodStillNanos, long diskFaultCount) {
        static final State DOWN = new State(Optional.empty(), 0, false, 0, 0);
    }

    private final ClusterRun<QuorumProcess> run;
    private final Supplier<Seats> seats;
    private final Map<NodeId, State> states = new TreeMap<>();
    /// The time since which each node has had no fault, as far as it was looked at.
    private final Map<NodeId, Long> steadySince = new TreeMap<>();

    private final Set<Attempt> unanswered = new LinkedHashSet<>();

    /// @param seats the replica sets at any time
    QuorumReach(ClusterRun<QuorumProcess> run, Supplier<Seats> seats) {
        this.run = run;
        this.seats = seats;
    }

    void begin() {
        look();
        run.after(LOOK_NANOS, this::begin);
    }

    private void look() {
        for (SimNode<QuorumProcess> node : run.fleet().nodes()) {
            State now = node.process().map(process -> state(node, process)).orElse(State.DOWN);
            State before = states.put(node.id(), now);
            if (!now.equals(before) || !isSteady(node, now)) steadySince.put(node.id(), run.nowNanos());
        }
    }

    private State state(SimNode<QuorumProcess> node, QuorumProcess process) {
        return new State(
                process.replica(),
                process.version(),
                process.replica().filter(QuorumReplica::isReady).isPresent(),
                run.nowNanos() - process.life().ranNanos(),
                node.disk().faultCount());
    }

    private boolean isSteady(SimNode<QuorumProcess> node, State state) {
        return state.isReady()
                && node.process().filter(QuorumProcess::isStoreSound).isPresent()
                && state.version() == seats.get().version()
                && !node.disk().isTroubled()
                && node.life().filter(Life::isStandingStill).isEmpty();
    }

    /// An operation begins.
    ///
    /// @param needed number of replicas that it needs
    Attempt begin(QuorumWork.At at, int needed) {
        var attempt = new Attempt(at, needed);
        run.after(ANSWER_NANOS_MAX, () -> attempt.judge("no answer"));
        unanswered.add(attempt);
        return attempt;
    }

    /// Checks, after the storm, that every operation gets some answer unless its coordinator has ended.
    void checkAnswered(long nanosMax) {
        if (!run.await(() -> unanswered.stream().noneMatch(Attempt::hasCoordinator), nanosMax))
            run.violate("an operation is never answered");
    }

    /// An operation that has no answer yet.
    final class Attempt {
        private final QuorumWork.At at;
        private final int needed;
        private final long beganNanos = run.nowNanos();
        private boolean isOver;

        private Attempt(QuorumWork.At at, int needed) {
            this.at = at;
            this.needed = needed;
        }

        void succeeded() {
            isOver = true;
            unanswered.remove(this);
            run.fleet().process(at.node()).ifPresent(QuorumProcess::succeeded);
        }

        void failed(String why) {
            unanswered.remove(this);
            judge(why);
        }

        private boolean hasCoordinator() {
            return run.fleet()
                    .process(at.node())
                    .flatMap(QuorumProcess::replica)
                    .equals(Optional.of(at.replica()));
        }

        /// The operation has failed, which is a violation if enough replicas could be reached all the time.
        ///
        /// Not judged are operations that had their answers, but met a round of forgetting, in which replicas
        /// refuse rows for a moment. The client asks again.
        private void judge(String why) {
            if (isOver) return;
            isOver = true;
            boolean hasAnswers = why.contains("outdated rows")
                    || why.startsWith("replicas differ")
                    || why.contains("have confirmed the write");
            if (hasAnswers) return;
            look();
            Seats now = seats.get();
            State its = states.getOrDefault(at.node(), State.DOWN);
            if (!now.next().isEmpty() || !its.replica().equals(Optional.of(at.replica()))) return;
            SortedSet<NodeId> reached = new TreeSet<>();
            for (NodeId node : now.current()) if (isReached(node)) reached.add(node);
            if (!reached.contains(at.node()) || !now.isMet(reached, needed)) return;
            run.violate("Q5: an operation that needs " + needed + " replicas fails on " + at.node() + ", which reaches "
                    + reached + ": " + why);
        }

        private boolean isReached(NodeId node) {
            SimNetwork network = run.fleet().network();
            long since = steadySince.getOrDefault(node, Long.MAX_VALUE);
            if (!node.equals(at.node())) {
                since = Math.max(since, network.wholeSinceNanos(at.node(), node));
                since = Math.max(since, network.wholeSinceNanos(node, at.node()));
            }
            return since <= beganNanos - STEADY_NANOS;
        }
    }
}
