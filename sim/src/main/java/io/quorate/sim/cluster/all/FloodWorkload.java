package io.quorate.sim.cluster.all;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.overload.AdmissionQueue;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.aimed.Probes;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.SimNetwork;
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
/// Checked: every request is answered, and a refused one has no effect. A [QueueAudit] follows each crowd.
final class FloodWorkload implements ClusterWorkload {
    static final String SHED = "a request is shed";

    /// A queue so small that a few dozen requests overload it.
    static final AdmissionQueue.Limits LIMITS = new AdmissionQueue.Limits(2, 4, 2, 0);

    private static final int CROWD = 40;
    private static final int CROWD_KINDS = 3;
    private static final long SECOND = 1_000_000_000L;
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

    private int crowdCount;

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
                        .anyProcess(chance)
                        .filter(NodeProcess::admitsClients)
                        .ifPresent(process -> process.life().after(0, () -> {
                            burst(process);
                            if (run.isOpen() && chance.oneIn(2)) crowd(process);
                        })));
    }

    /// Many connections with a request each, on a node that in turn stands still, is cut off, and is slow.
    private void crowd(NodeProcess process) {
        int kind = crowdCount++ % CROWD_KINDS;
        long waitNanos = kind == 0 ? SECOND / 5 : SECOND / 200;
        SimNetwork network = run.fleet().network();
        var queue = new AdmissionQueue(process.env(), LIMITS, network::regionRoundTripNanos, rules);
        queue.refuseAfter(Duration.ofNanos(waitNanos));
        var audit = new QueueAudit(run, process.life(), waitNanos);
        for (int left = CROWD; left > 0; left--) {
            String user = left == 1 ? QueueAudit.LIGHT_USER : "heavy";
            FloodClient client = connect(process, queue, user);
            client.onTurn(isRefused -> audit.turn(user, isRefused));
            audit.sent(user);
            send(client, 1);
        }
        NodeId node = process.self().node();
        switch (kind) {
            case 0 -> process.life().pauseUntil(run.nowNanos() + 11 * waitNanos);
            case 1 -> {
                run.fleet().cutOff(node, true, true);
                run.after(SECOND, network::healCuts);
            }
            default -> {
                network.distance(node, SECOND / 25);
                run.after(SECOND, () -> network.distance(node, 0));
            }
        }
    }

    private FloodClient connect(NodeProcess process, AdmissionQueue queue, String user) {
        var client = new FloodClient(process, queue, user, this::answered);
        clients.computeIfAbsent(process.self(), _ -> new ArrayList<>()).add(client);
        return client;
    }

    private void send(FloodClient client, int count) {
        most += count;
        client.send(Collections.nCopies(count, "INCR " + COUNTER));
    }

    private void burst(NodeProcess process) {
        AdmissionQueue queue = queues.computeIfAbsent(
                process.self(),
                _ -> new AdmissionQueue(process.env(), LIMITS, process.node().distances()::farthestNanos, rules));
        queue.refuseAfter(Duration.ofMillis(chance.between(5, 100)));
        for (long left = chance.between(3, 8); left > 0; left--)
            send(connect(process, queue, "user" + chance.below(2)), 1 + chance.below(24));
    }

    private void answered(Reply reply) {
        if (reply instanceof Reply.Int) least++;
        if (!Callers.isError(reply, "OVERLOADED too many requests:")) return;
        run.count(SHED);
        most--;
    }

    @Override
    public void check() {
        // In the storm, other faults may have kept a crowd from waiting.
        var probes = new Probes(run);
        for (int i = 0; i < CROWD_KINDS; i++) {
            probes.any(_ -> true).ifPresent(process -> process.life().after(0, () -> crowd(process)));
            run.pass(5 * SECOND / 2);
        }
        probes.awaitRest();
        if (!run.await(
                () -> clients.values().stream().flatMap(List::stream).allMatch(FloodClient::isIdle), PATIENCE_NANOS)) {
            run.violate("a request waits in the queue of a calm node");
            return;
        }
        long sum = Replies.number(callers.insist("GET", COUNTER));
        if (sum < least || sum > most) run.violate(COUNTER + " is " + sum + ", not " + least + " to " + most);
    }
}
