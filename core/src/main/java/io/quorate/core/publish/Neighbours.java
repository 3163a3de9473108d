package io.quorate.core.publish;

import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/// The other shards of the cluster. Each message goes to all of them: once to each other node, whose shard passes it on
/// to the others there. How many subscribers they have is known from their reports. A client's change of its
/// subscriptions is confirmed to it once these reports are.
final class Neighbours implements PeerService {
    /// Takes a message that a client of this node has published through another node.
    interface Own {
        void publish(Kind kind, byte[] channel, byte[] payload);
    }

    private static final long TICK_NANOS = 1_000_000_000;
    /// Time without a word from a node after which its clients are not counted any more.
    private static final long SILENCE_NANOS = 5_000_000_000L;
    /// Most topics in a report, so that none is much longer than a frame should be.
    private static final int TOPICS_MAX = 1_000;

    /// Longest wait for the confirmation of a report: more than a round trip between continents.
    private static final long CONFIRMATION_NANOS = 500_000_000;

    /// The tasks that wait for the reports of one turn.
    ///
    /// @param reports the number of the report to each shard
    private record Round(Map<ShardId, Long> reports, List<Runnable> tasks, long sinceNanos) {}

    private record Changed(Kind kind, Topic topic) {}

    private final ProcessId self;
    private final ShardId shard;
    private final ShardEnv env;
    private final Supplier<? extends Collection<ShardId>> others;
    private final BooleanSupplier areConfirming;
    private final Subscriptions subscriptions;
    private final Own own;
    /// Runs when other nodes wish for other events than before.
    private final Runnable wished;
    /// The events that this node wishes for: letters of `notify-keyspace-events` in its configuration.
    private String wishes = "";
    /// True once this node has wished for events. The end of a wish is repeated, too, because it may be lost.
    private boolean hasWished;

    /// True once a subscription has changed at this node.
    private boolean hasReported;

    private final PeerChannel carriage;
    private final Map<ShardId, Neighbour> neighbours = new TreeMap<>();
    /// Topics whose number of subscribers has changed in this turn.
    private final Set<Changed> changes = new LinkedHashSet<>();
    /// The tasks that wait for the reports of this turn.
    private List<Runnable> unreported = new ArrayList<>();

    /// The oldest first.
    private final ArrayDeque<Round> rounds = new ArrayDeque<>();

    private boolean isTimerSet;

    /// Nodes whose messages have arrived in this turn.
    private final Set<ShardId> toThank = new LinkedHashSet<>();

    Neighbours(
            ProcessId self,
            int shard,
            ShardEnv env,
            Supplier<? extends Collection<ShardId>> others,
            BooleanSupplier areConfirming,
            Function<PeerService, PeerChannel> carriage,
            Subscriptions subscriptions,
            Own own,
            Runnable wished) {
        this.self = self;
        this.shard = new ShardId(self.node(), shard);
        this.env = env;
        this.others = others;
        this.areConfirming = areConfirming;
        this.subscriptions = subscriptions;
        this.own = own;
        this.wished = wished;
        this.carriage = carriage.apply(this);
        subscriptions.onChange(this::changed);
        env.scheduleTick(TICK_NANOS, this::tick);
    }

    private Neighbour of(ShardId node) {
        return neighbours.computeIfAbsent(node, _ -> new Neighbour(env.monotonicNanos()));
    }

    private void say(ShardId to, PublishMessage message) {
        carriage.send(to, message::encode);
    }

    // ---- Messages ----

    void publish(Kind kind, byte[] channel, byte[] payload) {
        for (ShardId to : others.get()) {
            if (to.number() == shard.number() || to.isBeside(shard)) send(to, false, kind, channel, payload);
        }
    }

    private void passToOwnShards(PublishMessage.Published message) {
        for (ShardId to : others.get())
            if (to.isBeside(shard)) send(to, false, message.kind(), message.channel(), message.payload());
    }

    /// Sends a message to the node whose client has published it.
    void giveBack(ShardId origin, Kind kind, byte[] channel, byte[] payload) {
        send(origin, true, kind, channel, payload);
    }

    private void send(ShardId to, boolean isOfYourClient, Kind kind, byte[] channel, byte[] payload) {
        long position = of(to).send(PublishMessage.Published.bytes(channel, payload), env.monotonicNanos());
        if (position == 0) return;
        say(to, new PublishMessage.Published(self.start(), position, isOfYourClient, kind, channel, payload));
    }

    @Override
    public MessageKind kind() {
        return MessageKind.PUBLISHING;
    }

    @Override
    public void receive(ShardId from, ByteSource source) {
        PublishMessage message = PublishMessage.decode(source);
        Neighbour node = of(from);
        long now = env.monotonicNanos();
        if (!node.isCurrent(message.start(), now)) return;
        switch (message) {
            case PublishMessage.Published published -> {
                if (!node.receive(published.position())) return;
                thank(from);
                if (published.isOfYourClient()) {
                    own.publish(published.kind(), published.channel(), published.payload());
                } else {
                    if (!from.isBeside(shard)) passToOwnShards(published);
                    subscriptions.deliver(published.kind(), published.channel(), published.payload());
                }
            }
            case PublishMessage.Taken taken -> {
                if (taken.ofStart() == self.start()) node.took(taken.position(), now);
            }
            case PublishMessage.Counted counted -> {
                if (!node.take(counted)) ask(from, node, now);
                else if (confirms(from))
                    say(from, new PublishMessage.Known(self.start(), counted.start(), counted.number()));
            }
            case PublishMessage.Known known -> {
                if (known.ofStart() != self.start()) return;
                node.reportKnown = Math.max(node.reportKnown, known.number());
                node.isLate = false;
                endRounds();
            }
            case PublishMessage.Reported reported -> {
                if (!node.knows(reported.number())) ask(from, node, now);
            }
            case PublishMessage.Lost _ -> reportAll(from, node);
            case PublishMessage.Wished its -> {
                if (node.wish(its.letters())) wished.run();
            }
        }
    }

    /// Tells a node at the end of the turn that its messages have arrived.
    private void thank(ShardId node) {
        if (toThank.isEmpty()) env.schedule(0, this::thankAll);
        toThank.add(node);
    }

    private void thankAll() {
        for (ShardId node : toThank) {
            say(node, new PublishMessage.Taken(self.start(), of(node).start(), of(node).received()));
        }
        toThank.clear();
    }

    private void ask(ShardId node, Neighbour its, long now) {
        if (its.mayAsk(now)) say(node, new PublishMessage.Lost(self.start()));
    }

    // ---- Subscriptions ----

    private void changed(Kind kind, Topic topic) {
        if (changes.isEmpty()) env.schedule(0, this::report);
        changes.add(new Changed(kind, topic));
    }

    /// Reports the changes of this turn to all other nodes.
    void report() {
        if (changes.isEmpty()) return;
        List<PublishMessage.Count> counts = new ArrayList<>(changes.size());
        for (Changed each : changes) {
            counts.add(new PublishMessage.Count(
                    each.kind(), each.topic(), subscriptions.count(each.kind(), each.topic())));
        }
        changes.clear();
        hasReported = true;
        for (ShardId node : others.get()) {
            Neighbour its = of(node);
            if (its.reportSent == 0) reportAll(node, its);
            else report(node, its, counts, false);
        }
        if (!unreported.isEmpty()) beginRound();
    }

    /// The other shards of this node need not confirm: they get each report before a reply leaves.
    private boolean confirms(ShardId other) {
        return !other.isBeside(shard) && areConfirming.getAsBoolean();
    }

    /// Runs a task once the other nodes count this shard's subscriptions as they are now, or are late.
    void whenCounted(Runnable task) {
        if (!changes.isEmpty() && others.get().stream().anyMatch(this::confirms)) unreported.add(task);
        else if (!rounds.isEmpty()) rounds.getLast().tasks().add(task);
        else task.run();
    }

    private void beginRound() {
        Map<ShardId, Long> reports = new TreeMap<>();
        for (ShardId other : others.get()) if (confirms(other)) reports.put(other, of(other).reportSent);
        rounds.add(new Round(reports, unreported, env.monotonicNanos()));
        unreported = new ArrayList<>();
        env.schedule(0, this::endRounds); // all may be late
    }

    private void endRounds() {
        for (Round first; (first = rounds.peek()) != null; ) {
            long leftNanos = first.sinceNanos() + CONFIRMATION_NANOS - env.monotonicNanos();
            for (var report : first.reports().entrySet()) {
                Neighbour its = of(report.getKey());
                if (its.isLate || its.reportKnown >= report.getValue()) continue;
                if (leftNanos > 0) {
                    endRoundsAfter(leftNanos);
                    return;
                }
                its.isLate = true;
            }
            rounds.remove().tasks().forEach(Runnable::run);
        }
    }

    private void endRoundsAfter(long nanos) {
        if (isTimerSet) return;
        isTimerSet = true;
        env.schedule(nanos, () -> {
            isTimerSet = false;
            endRounds();
        });
    }

    private void reportAll(ShardId node, Neighbour its) {
        List<PublishMessage.Count> counts = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            for (Topic topic : subscriptions.topics(kind)) {
                counts.add(new PublishMessage.Count(kind, topic, subscriptions.count(kind, topic)));
            }
        }
        report(node, its, counts, true);
    }

    private void report(ShardId node, Neighbour its, List<PublishMessage.Count> counts, boolean isFirst) {
        for (int from = 0; from == 0 || from < counts.size(); from += TOPICS_MAX) {
            List<PublishMessage.Count> piece = counts.subList(from, Math.min(counts.size(), from + TOPICS_MAX));
            say(node, new PublishMessage.Counted(self.start(), ++its.reportSent, isFirst && from == 0, piece));
        }
    }

    /// Asks all other nodes for events of keys.
    void wish(String letters) {
        wishes = letters;
        hasWished |= !letters.isEmpty();
        if (!hasWished) return;
        for (ShardId node : others.get()) say(node, new PublishMessage.Wished(self.start(), letters));
    }

    private void tick() {
        env.scheduleTick(TICK_NANOS, this::tick);
        Collection<ShardId> all = others.get();
        long now = env.monotonicNanos();
        // The position of a node that is no member stays: this node's metadata may only be behind.
        neighbours.forEach((node, its) -> {
            if (!all.contains(node) || its.isSilent(now, SILENCE_NANOS)) its.forget();
        });
        wish(wishes);
        wished.run(); // a node may have gone with its wishes
        for (ShardId node : all) {
            Neighbour its = of(node);
            if (its.reportSent > 0) say(node, new PublishMessage.Reported(self.start(), its.reportSent));
            else if (hasReported) reportAll(node, its); // the node has joined since the last change
        }
    }

    /// The other nodes, with what is known of their subscriptions.
    Collection<Neighbour> all() {
        return neighbours.values();
    }
}
