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
import java.util.function.Function;
import java.util.function.Supplier;

/// The other shards of the cluster. Each message goes to all of them: once to each other node, whose shard passes it on
/// to the others there. How many subscribers they have is known from their reports. A client's change of its
/// subscriptions is confirmed to it once these reports are.
///
/// The messages for a shard have consecutive positions, so the receiver finds each gap before it delivers a later
/// message. The sender repeats its position until that is confirmed. A process that ends without naming its last
/// position, or is silent for long, counts as a gap, too.
final class Neighbours implements PeerService {
    /// Takes a message that a client of this node has published through another node.
    interface Own {
        void publish(Kind kind, byte[] channel, byte[] payload);
    }

    private static final long TICK_NANOS = 1_000_000_000;
    /// Time without a word from a node after which its clients are not counted any more.
    private static final long SILENCE_NANOS = 5_000_000_000L;
    /// Ticks for which a node is suspected before its silence counts as a gap: a short pause loses nothing.
    private static final int SUSPECT_TICKS_MAX = 5;
    /// The same for a node that has not published for so many ticks. It has hardly begun to, and its position shows
    /// that when it returns.
    private static final int QUIET_TICKS = 60;
    /// Shortest time between two looks at the failure detector while messages are delivered.
    private static final long WATCH_NANOS = 1_000_000;
    /// A message after this time without any follows the position of the one before. Otherwise a new process would
    /// take the messages for the former one as a fresh gap.
    private static final long QUIET_NANOS = 100_000_000;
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
    private final NodeWatch watch;
    private final Subscriptions subscriptions;
    private final Own own;
    /// Most bytes of messages on their way to all shards together.
    private final long underWayBytesMax;
    /// The part of that for each shard, as of the last tick.
    private long roomBytes;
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
    private long watchedNanos;

    /// True once this shard has published a message, or has lost one.
    private boolean hasPublished;

    private long publishedNanos;

    /// True once this process has said that it stops.
    private boolean hasLeft;

    /// Nodes whose messages have arrived in this turn.
    private final Set<ShardId> toThank = new LinkedHashSet<>();

    Neighbours(
            ProcessId self,
            int shard,
            ShardEnv env,
            Supplier<? extends Collection<ShardId>> others,
            NodeWatch watch,
            Function<PeerService, PeerChannel> carriage,
            Subscriptions subscriptions,
            long underWayBytesMax,
            Own own,
            Runnable wished) {
        this.self = self;
        this.shard = new ShardId(self.node(), shard);
        this.env = env;
        this.others = others;
        this.watch = watch;
        this.subscriptions = subscriptions;
        this.underWayBytesMax = underWayBytesMax;
        this.roomBytes = underWayBytesMax;
        this.own = own;
        this.wished = wished;
        this.carriage = carriage.apply(this);
        watchedNanos = env.monotonicNanos();
        subscriptions.join(env::monotonicNanos, this::changed);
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
        long now = env.monotonicNanos();
        watchBeforeDelivery(now);
        for (ShardId to : others.get()) {
            if (!isReceiver(to)) continue;
            serve(to);
            send(to, false, kind, channel, payload);
        }
        hasPublished = true;
        publishedNanos = now;
    }

    /// True for the shards that get this shard's messages directly.
    private boolean isReceiver(ShardId other) {
        return other.number() == shard.number() || other.isBeside(shard);
    }

    /// A node that has joined may have had subscribers before this shard knew of it.
    private void serve(ShardId receiver) {
        Neighbour its = of(receiver);
        if (!its.isServed && hasPublished) {
            its.skip(publishedNanos);
            sayPosition(receiver);
        }
        its.isServed = true;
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
        Neighbour its = of(to);
        long now = env.monotonicNanos();
        if (its.ageNanos(now) > QUIET_NANOS) sayPosition(to);
        long position = its.send(PublishMessage.Published.bytes(channel, payload), roomBytes, to.isBeside(shard), now);
        if (position > 0) {
            say(to, new PublishMessage.Published(self.start(), position, isOfYourClient, kind, channel, payload));
            if (isOfYourClient) its.gaveBack(now);
        } else if (isOfYourClient) lose();
        if (hasLeft || position == 0 && to.isBeside(shard)) sayPosition(to);
    }

    private void sayPosition(ShardId to) {
        Neighbour its = of(to);
        long ageNanos = its.ageNanos(env.monotonicNanos());
        say(to, new PublishMessage.Reported(self.start(), its.reportSent, its.sent(), ageNanos, hasLeft));
    }

    // ---- Gaps ----

    /// Disconnects the subscribers of all nodes, because a message may never be published.
    void lose() {
        long now = env.monotonicNanos();
        for (ShardId to : others.get()) {
            if (to.isBeside(shard) || !isReceiver(to)) continue;
            of(to).skip(now);
            sayPosition(to);
        }
        hasPublished = true;
        publishedNanos = now;
        gap(now);
    }

    /// Disconnects this node's clients that have subscribed by a time.
    private void gap(long lostNanos) {
        for (ShardId to : others.get()) {
            if (!to.isBeside(shard)) continue;
            of(to).skip(lostNanos);
            sayPosition(to);
        }
        subscriptions.gap(lostNanos);
    }

    /// Learns that a shard has sent all messages up to a position.
    ///
    /// @param ageNanos the time since the last of them was published, or less
    private void reached(ShardId from, Neighbour its, long position, long ageNanos) {
        // Another node's clock counts only for the first gap, which is usually from before this process began. It may
        // run a little fast.
        long trustedNanos = from.isBeside(shard) ? ageNanos : its.received() == 0 ? ageNanos - ageNanos / 64 : 0;
        if (!its.skipTo(position)) return;
        long lostNanos = env.monotonicNanos() - trustedNanos;
        if (from.isBeside(shard)) subscriptions.gap(lostNanos);
        else gap(lostNanos);
    }

    /// Tells the other nodes that this process stops, and has sent all its messages.
    void leave() {
        hasLeft = true;
        for (ShardId to : others.get()) if (isWatched(to)) sayPosition(to);
    }

    /// True for the shards of other nodes that send their messages to this one.
    private boolean isWatched(ShardId other) {
        return other.number() == shard.number();
    }

    private void watchBeforeDelivery(long now) {
        if (now - watchedNanos > WATCH_NANOS) watchProcesses(now);
    }

    /// Finds the processes that have ended.
    private void watchProcesses(long now) {
        watchedNanos = now;
        for (ShardId other : others.get()) {
            if (!isWatched(other)) continue;
            Neighbour its = of(other);
            started(other, its, watch.startOf(other.node()));
            boolean hadEnded = its.hasEnded;
            its.hasEnded = seemsEnded(other, its);
            if (its.hasEnded && !hadEnded && !its.hasLeft) gap(now);
        }
    }

    private boolean seemsEnded(ShardId other, Neighbour its) {
        return its.start() > 0 && watch.seemsEnded(new ProcessId(other.node(), its.start()));
    }

    private void started(ShardId other, Neighbour its, long start) {
        if (start > its.start() && its.restart(start) && isWatched(other)) gap(env.monotonicNanos());
    }

    /// A silent node may be cut off, and go on publishing. Subscribers who come later may stay, or one lost machine
    /// would end all subscriptions for as long as it is away. Only a node without a majority keeps none.
    private void watchSilence(long now) {
        List<ShardId> watched = others.get().stream().filter(this::isWatched).toList();
        int heardLead = watch.holdsData(self.node()) ? 1 : 0;
        for (ShardId other : watched)
            if (watch.holdsData(other.node())) heardLead += watch.suspects(other.node()) ? -1 : 1;
        boolean isCutOff = heardLead <= 0;
        boolean isGap = false;
        for (ShardId other : watched) {
            Neighbour its = of(other);
            its.suspectTicks = watch.suspects(other.node()) && !its.hasLeft && !its.hasEnded ? its.suspectTicks + 1 : 0;
            if (its.suspectTicks == 0 && its.publisherTicks > 0) its.publisherTicks--;
            isGap |= its.suspectTicks == (its.publisherTicks > 0 ? SUSPECT_TICKS_MAX : QUIET_TICKS)
                    || isCutOff && its.suspectTicks >= SUSPECT_TICKS_MAX;
        }
        if (isGap) gap(now);
    }

    // ---- Messages from other shards ----

    @Override
    public MessageKind kind() {
        return MessageKind.PUBLISHING;
    }

    @Override
    public void receive(ShardId from, ByteSource source) {
        PublishMessage message = PublishMessage.decode(source);
        Neighbour node = of(from);
        long now = env.monotonicNanos();
        if (message.start() < node.start()) return;
        started(from, node, message.start());
        node.heard(now);
        switch (message) {
            case PublishMessage.Published published -> {
                long bytes = PublishMessage.Published.bytes(published.channel(), published.payload());
                reached(from, node, published.position() - bytes, 0);
                if (!node.receive(published.position())) return;
                node.publisherTicks = QUIET_TICKS;
                watchBeforeDelivery(now);
                thank(from);
                if (published.isOfYourClient()) {
                    own.publish(published.kind(), published.channel(), published.payload());
                } else {
                    if (!from.isBeside(shard)) passToOwnShards(published);
                    subscriptions.deliver(published.kind(), published.channel(), published.payload());
                }
            }
            case PublishMessage.Taken taken -> {
                if (taken.ofStart() == self.start() && !node.took(taken, now)) lose();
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
                reached(from, node, reported.position(), reported.ageNanos());
                if (reported.isLast() && reported.position() == node.received()) node.hasLeft = true;
                if (reported.position() > 0) thank(from);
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
            Neighbour its = of(node);
            say(node, new PublishMessage.Taken(self.start(), its.start(), its.received(), its.gapEnd()));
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
        return !other.isBeside(shard);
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
        roomBytes = underWayBytesMax
                / Math.max(1, all.stream().filter(this::isReceiver).count());
        watchProcesses(now);
        watchSilence(now);
        boolean isLost = false;
        boolean isGap = false;
        // The position of a node that is no member stays: this node's metadata may only be behind.
        for (var each : neighbours.entrySet()) {
            Neighbour its = each.getValue();
            isLost |= its.givesUp(now, SILENCE_NANOS);
            if (its.suspectTicks > 0 && !all.contains(each.getKey())) { // removed while it was silent
                its.suspectTicks = 0;
                isGap = true;
            }
            boolean isSilent = its.isSilent(now, SILENCE_NANOS);
            // A node that may only be paused keeps its wishes: events that nobody publishes would leave no gap.
            if (!all.contains(each.getKey()) || isSilent && seemsEnded(each.getKey(), its)) its.forget();
            else if (isSilent) its.forgetSubscriptions();
        }
        if (isGap) gap(now); // may add neighbours
        if (isLost) lose();
        wish(wishes);
        wished.run(); // a node may have gone with its wishes
        for (ShardId node : all) {
            Neighbour its = of(node);
            if (isReceiver(node)) serve(node);
            if (its.reportSent == 0 && hasReported) reportAll(node, its); // the node has joined since the last change
            if (its.reportSent > 0 || its.isBehind()) sayPosition(node);
        }
    }

    /// The other nodes, with what is known of their subscriptions.
    Collection<Neighbour> all() {
        return neighbours.values();
    }
}
