package io.quorate.sim.cluster.log;

import io.quorate.core.identity.NodeId;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.run.Chance;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// A client of registers: sends a request to the node that it takes for the leader, waits for the answer or gives up,
/// and pauses.
final class ClusterClient {
    /// After this time the client gives a request up, with unknown outcome.
    private static final long TIMEOUT_NANOS = 1_500_000_000;

    private final int number;
    private final ClusterRun<ReplicaProcess> run;
    private final RegisterWorkload workload;
    private final Chance chance;
    private final long meanThinkNanos;
    private final Map<Integer, NodeId> leaders = new TreeMap<>();

    ClusterClient(
            int number, ClusterRun<ReplicaProcess> run, RegisterWorkload workload, long meanThinkNanos, Chance chance) {
        this.number = number;
        this.run = run;
        this.workload = workload;
        this.meanThinkNanos = meanThinkNanos;
        this.chance = chance;
    }

    int number() {
        return number;
    }

    /// Sends the next request, and further ones after each answer, until the storm ends.
    void act() {
        if (!run.isOpen()) return;
        ask(workload.next(number), () -> run.after(chance.between(0, 2 * meanThinkNanos), this::act));
    }

    /// Sends a request to the node that the client takes for the leader.
    ///
    /// @param then runs when the request is answered or given up
    void ask(RegisterWorkload.Task task, Runnable then) {
        int partition = task.request().partition();
        NodeId known = leaders.get(partition);
        ask(task, known == null || chance.oneIn(30) ? run.fleet().any(chance) : known, then);
    }

    /// Sends a request to a given node.
    void ask(RegisterWorkload.Task task, NodeId node, Runnable then) {
        var exchange = new Exchange(task, node, then);
        run.after(TIMEOUT_NANOS, exchange::uncertain);
        run.after(
                chance.between(50_000, 2_000_000),
                () -> run.fleet()
                        .process(node)
                        .ifPresentOrElse(
                                process -> process.life().after(0, () -> process.ask(task.request(), exchange)),
                                () -> exchange.notApplied(Optional.empty())));
    }

    /// A request under way. Its answer is delayed like a message.
    private final class Exchange implements Request.Answer {
        private final RegisterWorkload.Task task;
        private final NodeId node;
        private final Runnable then;
        private boolean isOver;

        Exchange(RegisterWorkload.Task task, NodeId node, Runnable then) {
            this.task = task;
            this.node = node;
            this.then = then;
        }

        @Override
        public void applied(Object result) {
            run.after(chance.between(50_000, 2_000_000), () -> {
                leaders.put(task.request().partition(), node);
                end(() -> task.answer().applied(result));
            });
        }

        @Override
        public void notApplied(Optional<NodeId> leader) {
            run.after(chance.between(50_000, 2_000_000), () -> {
                leader.filter(other -> !other.equals(node))
                        .ifPresentOrElse(
                                other -> leaders.put(task.request().partition(), other),
                                () -> leaders.remove(task.request().partition()));
                end(() -> task.answer().notApplied(leader));
            });
        }

        @Override
        public void uncertain() {
            end(() -> {
                leaders.remove(task.request().partition());
                task.answer().uncertain();
            });
        }

        private void end(Runnable outcome) {
            if (isOver) return;
            isOver = true;
            outcome.run();
            then.run();
        }
    }
}
