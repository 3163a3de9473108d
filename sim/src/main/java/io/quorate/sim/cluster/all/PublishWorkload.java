package io.quorate.sim.cluster.all;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.publish.Kind;
import io.quorate.core.publish.Subscriber;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.SimShard;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Messages that are published at any shard, to a subscriber on each. Messages of one shard arrive in their order, at
/// most once, and without a gap: a subscriber that is disconnected subscribes again. Without faults, and on links
/// that keep their order, they reach all subscribers.

final class PublishWorkload implements ClusterWorkload {
    private static final byte[] CHANNEL = {'c'};
    private static final long THINK_NANOS_MAX = 400_000_000;

    private record End(ProcessId process, int shard) {
        End(SimShard of) {
            this(of.node().process(), of.node().shard().number());
        }
    }

    private record Path(End from, End to) {}

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;

    /// The publisher of each message. A message is its own index.
    private final List<End> publishers = new ArrayList<>();

    private final Map<Path, Integer> newest = new LinkedHashMap<>();

    /// The subscribers that were told of a gap since the check has last published.
    private final Set<End> disconnected = new LinkedHashSet<>();

    PublishWorkload(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
        run.onStart(process -> process.shards().forEach(shard -> subscribe(shard)));
        run.countOperations(publishers::size);
    }

    private void subscribe(SimShard shard) {
        Map<End, Integer> seen = new LinkedHashMap<>();
        var subscriber = new Subscriber(message -> received(new End(shard), seen, message));
        subscriber.onGap(() -> {
            disconnected.add(new End(shard));
            subscribe(shard);
        });
        shard.services().exchange().subscriptions().subscribe(subscriber, Kind.CHANNEL, CHANNEL);
    }

    @Override
    public void begin() {
        if (!run.isOpen()) return;
        run.fleet().anyProcess(chance).ifPresent(process -> publish(process, process.nextShard()));
        run.after(chance.between(1, THINK_NANOS_MAX), this::begin);
    }

    private void publish(NodeProcess process, SimShard shard) {
        process.life().after(0, () -> {
            byte[] message = Integer.toString(publishers.size()).getBytes(StandardCharsets.UTF_8);
            publishers.add(new End(shard));
            shard.services().exchange().publish(Kind.CHANNEL, CHANNEL, message);
        });
    }

    /// @param seen the newest message of each publisher since the client has subscribed
    private void received(End by, Map<End, Integer> seen, Reply push) {

        int message = Integer.parseInt(Replies.message(push));
        Integer before = newest.put(new Path(publishers.get(message), by), message);
        if (before != null && before >= message) run.violate(by + " gets message " + message + " after " + before);
        End from = publishers.get(message);
        Integer last = seen.put(from, message);
        if (last != null
                && last < message
                && publishers.subList(last + 1, message).contains(from))
            run.violate(by + " has missed a message between " + last + " and " + message);
    }

    @Override
    public void check() {
        List<SimShard> all = run.fleet()
                .processes()
                .flatMap(process -> process.shards().stream())
                .toList();
        run.expect(
                () -> all.stream()
                        .allMatch(shard -> shard.services().exchange().receivers(Kind.CHANNEL, CHANNEL) == all.size()),
                "a node miscounts the subscribers in the calm");
        List<End> missing = publishAtAll(all);
        // Some networks reorder frames even in the calm. A position that overtakes its message is a gap.
        if (!missing.isEmpty()
                && disconnected.containsAll(missing)
                && run.fleet().network().endReordering()) missing = publishAtAll(all);
        if (!missing.isEmpty()) run.violate("a published message is lost in the calm, for " + missing);
    }

    /// Publishes a message at each shard, and returns the subscribers that do not get all of them.
    private List<End> publishAtAll(List<SimShard> all) {
        int first = publishers.size();
        disconnected.clear();
        run.fleet().processes().forEach(process -> process.shards().forEach(shard -> publish(process, shard)));
        List<End> ends = all.stream().map(End::new).toList();
        Predicate<End> misses =
                to -> ends.stream().anyMatch(from -> newest.getOrDefault(new Path(from, to), -1) < first);
        var _ = run.await(() -> ends.stream().noneMatch(misses), PATIENCE_NANOS);
        return ends.stream().filter(misses).toList();
    }
}
