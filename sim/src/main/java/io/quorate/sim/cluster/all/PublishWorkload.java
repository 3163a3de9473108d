package io.quorate.sim.cluster.all;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.publish.Kind;
import io.quorate.core.publish.Subscriber;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Messages that are published at any node, to a subscriber on each. Messages of one process arrive in their order and
/// at most once. Without faults they reach all subscribers.

final class PublishWorkload implements ClusterWorkload {
    private static final byte[] CHANNEL = {'c'};
    private static final long THINK_NANOS_MAX = 400_000_000;

    private record Path(ProcessId from, ProcessId to) {}

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;

    /// The publisher of each message. A message is its own index.
    private final List<ProcessId> publishers = new ArrayList<>();

    private final Map<Path, Integer> newest = new LinkedHashMap<>();

    PublishWorkload(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
        run.onStart(process -> process.services()
                .exchange()
                .subscriptions()
                .subscribe(new Subscriber(message -> received(process.self(), message)), Kind.CHANNEL, CHANNEL));
    }

    @Override
    public void begin() {
        if (!run.isOpen()) return;
        run.fleet().process(run.fleet().any(chance)).ifPresent(this::publish);
        run.after(chance.between(1, THINK_NANOS_MAX), this::begin);
    }

    private void publish(NodeProcess process) {
        process.life().after(0, () -> {
            byte[] message = Integer.toString(publishers.size()).getBytes(StandardCharsets.UTF_8);
            publishers.add(process.self());
            process.services().exchange().publish(Kind.CHANNEL, CHANNEL, message);
        });
    }

    private static byte[] payloadOf(Reply.Push push) {
        return Replies.toString(push.elements().getLast()).getBytes(StandardCharsets.UTF_8);
    }

    private void received(ProcessId by, Reply push) {
        byte[] payload = push instanceof Reply.Shared shared
                ? shared.encoded(PublishWorkload::payloadOf)
                : payloadOf((Reply.Push) push);
        int message = Integer.parseInt(new String(payload, StandardCharsets.UTF_8));
        Integer before = newest.put(new Path(publishers.get(message), by), message);
        if (before != null && before >= message) run.violate(by + " gets message " + message + " after " + before);
    }

    @Override
    public long operationCount() {
        return publishers.size();
    }

    @Override
    public void check() {
        List<NodeProcess> all = run.fleet().processes().toList();
        if (!run.await(
                () -> all.stream()
                        .allMatch(process ->
                                process.services().exchange().receivers(Kind.CHANNEL, CHANNEL) == all.size()),
                PATIENCE_NANOS)) {
            run.violate("a node miscounts the subscribers in the calm");
        }
        int first = publishers.size();
        all.forEach(this::publish);
        long pathCount = (long) all.size() * all.size();
        if (!run.await(
                () -> newest.values().stream()
                                .filter(message -> message >= first)
                                .count()
                        == pathCount,
                PATIENCE_NANOS)) {
            run.violate("a published message is lost in the calm");
        }
    }
}
