package io.quorate.sim.cluster.all;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.overload.AdmissionQueue;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Bursts of more increments than a node's queue admits, on many connections.
///
/// Checked: every request is answered, and a refused one has no effect.
final class FloodWorkload implements ClusterWorkload {
    static final String SHED = "a request is shed";

    /// A queue so small that a few dozen requests overload it.
    static final AdmissionQueue.Limits LIMITS = new AdmissionQueue.Limits(2, 4, 2, 0);

    private static final String COUNTER = "flood";
    private static final long PAUSE_NANOS_MAX = 6_000_000_000L;

    private final ClusterRun<NodeProcess> run;
    private final Rules rules;
    private final Chance chance;
    private final Callers callers;
    private final Map<ProcessId, AdmissionQueue> queues = new LinkedHashMap<>();
    private final Map<ProcessId, List<FloodClient>> clients = new LinkedHashMap<>();

    /// Number of increments that were acknowledged, and of those that were sent and not shed.
    private long least;
    private long most;

    FloodWorkload(ClusterRun<NodeProcess> run, Rules rules) {
        this.run = run;
        this.rules = rules;
        chance = run.chance().split();
        callers = new Callers(run);
        run.onEnd(process -> clients.remove(process.self()));
    }

    @Override
    public void begin() {
        callers.repeat(
                PAUSE_NANOS_MAX,
                _ -> run.fleet()
                        .process(run.fleet().any(chance))
                        .filter(NodeProcess::admitsClients)
                        .ifPresent(process -> process.life().after(0, () -> burst(process))));
    }

    private void burst(NodeProcess process) {
        AdmissionQueue queue = queues.computeIfAbsent(
                process.self(),
                _ -> new AdmissionQueue(process.env(), LIMITS, process.node().distances()::farthestNanos, rules));
        queue.refuseAfter(Duration.ofMillis(chance.between(5, 100)));
        for (long left = chance.between(3, 8); left > 0; left--) {
            var client = new FloodClient(process, queue, "user" + chance.below(2), this::answered);
            clients.computeIfAbsent(process.self(), _ -> new ArrayList<>()).add(client);
            int count = 1 + chance.below(24);
            most += count;
            client.send(Collections.nCopies(count, "INCR " + COUNTER));
        }
    }

    private void answered(Reply reply) {
        if (reply instanceof Reply.Int) least++;
        if (!Callers.isError(reply, "OVERLOADED too many requests:")) return;
        run.count(SHED);
        most--;
    }

    @Override
    public void check() {
        if (!run.await(
                () -> clients.values().stream().flatMap(List::stream).allMatch(FloodClient::isIdle), PATIENCE_NANOS)) {
            run.violate("a request waits in the queue of a calm node");
            return;
        }
        long sum = Replies.number(callers.insist("GET", COUNTER));
        if (sum < least || sum > most) run.violate(COUNTER + " is " + sum + ", not " + least + " to " + most);
    }
}
