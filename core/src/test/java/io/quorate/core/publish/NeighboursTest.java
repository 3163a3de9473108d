package io.quorate.core.publish;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.shard.env.Event;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyEvents;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Two nodes whose connection loses and repeats messages.
class NeighboursTest {
    private static final NodeId A = new NodeId(1);
    private static final NodeId B = new NodeId(2);
    private static final byte[] CHANNEL = bytes("c");
    private static final Key KEY = Key.of(0, bytes("k"));

    private record Task(long dueNanos, long number, Runnable work) implements Comparable<Task> {
        @Override
        public int compareTo(Task other) {
            int byTime = Long.compare(dueNanos, other.dueNanos);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }

    /// A clock that jumps to the next task.
    private static final class Time implements ShardEnv {
        private final PriorityQueue<Task> tasks = new PriorityQueue<>();
        private long now;
        private long count;

        @Override
        public long monotonicNanos() {
            return now;
        }

        @Override
        public long wallMillis() {
            return now / 1_000_000;
        }

        @Override
        public long random() {
            return 0;
        }

        @Override
        public void schedule(long delayNanos, Runnable task) {
            tasks.add(new Task(now + delayNanos, ++count, task));
        }

        @Override
        public void report(Event event) {}

        void run(long seconds) {
            long end = now + seconds * 1_000_000_000;
            for (Task next; (next = tasks.peek()) != null && next.dueNanos() <= end; ) {
                tasks.remove();
                now = next.dueNanos();
                next.work().run();
            }
            now = end;
        }
    }

    /// Nodes 1 to 3 hold data, and all others are front ends.
    private record Watch(List<Integer> silent) implements NodeWatch {
        @Override
        public boolean holdsData(NodeId node) {
            return node.value() <= 3;
        }

        @Override
        public long startOf(NodeId node) {
            return 0;
        }

        @Override
        public boolean suspects(NodeId node) {
            return silent.contains((int) node.value());
        }

        @Override
        public boolean seemsEnded(ProcessId process) {
            return false;
        }
    }

    private final Time time = new Time();
    private final List<Exchange> exchanges = new ArrayList<>();
    private final List<io.quorate.core.rpc.PeerService> passengers = new ArrayList<>();
    private boolean isCut;
    private boolean areMembers = true;
    private int copies = 1;

    private Exchange join(NodeId self, NodeId other, long start) {
        return join(new Exchange(), self, other, start);
    }

    private Exchange join(Exchange exchange, NodeId self, NodeId other, long start) {
        List<ShardId> others = List.of(ShardId.first(other));
        exchange.join(
                new ProcessId(self, start),
                0,
                time,
                () -> areMembers ? others : List.of(),
                new Watch(List.of()),
                passenger -> {
                    passengers.add(passenger);
                    return (to, message) -> {
                        var sink = new ByteSink(64);
                        message.accept(sink);
                        byte[] bytes = sink.toByteArray();
                        int target = (int) to.node().value() - 1;
                        for (int i = 0; i < copies && !isCut; i++) {
                            time.schedule(
                                    1_000,
                                    () -> passengers.get(target).receive(ShardId.first(self), new ByteSource(bytes)));
                        }
                    };
                });
        exchanges.add(exchange);
        return exchange;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static Subscriber subscriber(Exchange exchange, List<Reply> inbox) {
        var subscriber = new Subscriber(inbox::add);
        exchange.subscriptions().subscribe(subscriber, Kind.CHANNEL, CHANNEL);
        return subscriber;
    }

    @Test
    void aSubscriptionIsConfirmedOnceTheOtherNodeCountsIt() {
        Exchange a = join(A, B, 1);
        Exchange b = join(B, A, 1);
        List<Long> counts = new ArrayList<>();
        Subscriber subscriber = subscriber(b, new ArrayList<>());
        b.whenCounted(() -> counts.add(a.receivers(Kind.CHANNEL, CHANNEL)));
        time.run(1);
        b.subscriptions().forget(subscriber);
        b.whenCounted(() -> counts.add(a.receivers(Kind.CHANNEL, CHANNEL)));
        time.run(1);

        assertThat(counts).containsExactly(1L, 0L);
    }

    @Test
    void aSilentNodeDelaysOnlyTheFirstConfirmation() {
        join(A, B, 1);
        Exchange b = join(B, A, 1);
        isCut = true;
        List<Long> waitedNanos = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            long since = time.now;
            subscriber(b, new ArrayList<>());
            b.whenCounted(() -> waitedNanos.add(time.now - since));
            time.run(1);
        }

        assertThat(waitedNanos).containsExactly(500_000_000L, 0L);
    }

    @Test
    void aRepeatedMessageIsDeliveredOnce() {
        Exchange a = join(A, B, 1);
        Exchange b = join(B, A, 1);
        List<Reply> inbox = new ArrayList<>();
        subscriber(b, inbox);
        copies = 3;
        a.publish(Kind.CHANNEL, CHANNEL, bytes("1"));
        a.publish(Kind.CHANNEL, CHANNEL, bytes("2"));
        time.run(1);
        assertThat(inbox).hasSize(2);
    }

    @Test
    void subscribersAreCountedAgainAfterALostReport() {
        Exchange a = join(A, B, 1);
        Exchange b = join(B, A, 1);
        Subscriber first = subscriber(b, new ArrayList<>());
        time.run(1);
        assertThat(a.receivers(Kind.CHANNEL, CHANNEL)).isEqualTo(1);
        isCut = true;
        b.subscriptions().forget(first);
        b.subscriptions().subscribe(new Subscriber(_ -> {}), Kind.PATTERN, bytes("*"));
        b.subscriptions().subscribe(new Subscriber(_ -> {}), Kind.PATTERN, bytes("*"));
        time.run(1);
        assertThat(a.receivers(Kind.CHANNEL, CHANNEL)).isEqualTo(1);
        isCut = false;
        time.run(3);
        assertThat(a.receivers(Kind.CHANNEL, CHANNEL)).isEqualTo(2);
        assertThat(a.patternCount()).isEqualTo(1);
    }

    @Test
    void aNodeThatJoinsLaterCountsTheSubscribersOfTheOthers() {
        areMembers = false;
        subscriber(join(A, B, 1), new ArrayList<>());
        time.run(1);
        areMembers = true;
        Exchange b = join(B, A, 1);
        time.run(2);
        assertThat(b.receivers(Kind.CHANNEL, CHANNEL)).isEqualTo(1);
    }

    @Test
    void aLateMessageOfANodeThatIsNoMemberHereYetIsDropped() {
        areMembers = false;
        List<Reply> inbox = new ArrayList<>();
        subscriber(join(A, B, 1), inbox);
        join(B, A, 1);
        for (long position : List.of(PublishMessage.Published.bytes(CHANNEL, bytes("m")), 1L)) {
            var sink = new ByteSink(64);
            new PublishMessage.Published(1, position, false, Kind.CHANNEL, CHANNEL, bytes("m")).encode(sink);
            passengers.getFirst().receive(ShardId.first(B), new ByteSource(sink.toByteArray()));
            time.run(2);
        }
        assertThat(inbox).hasSize(1);
    }

    @Test
    void theClientsOfASilentNodeAreNotCounted() {
        Exchange a = join(A, B, 1);
        subscriber(join(B, A, 1), new ArrayList<>());
        time.run(1);
        isCut = true;
        time.run(7);
        assertThat(a.receivers(Kind.CHANNEL, CHANNEL)).isZero();
        isCut = false;
        time.run(3);
        assertThat(a.receivers(Kind.CHANNEL, CHANNEL)).isEqualTo(1);
    }

    @Test
    void theEventsInOneConfigurationArePublishedByAllUntilOthersAreSet() {
        var a = new Exchange();
        a.configureEvents("Eg");
        join(a, A, B, 1);
        var events = new KeyEvents();
        join(B, A, 1).announce(events);
        List<Reply> inbox = new ArrayList<>();
        a.subscriptions().subscribe(new Subscriber(inbox::add), Kind.PATTERN, bytes("*"));
        time.run(2);
        events.happened(KeyEvents.Type.GENERIC, "del", KEY);
        time.run(1);
        assertThat(inbox).hasSize(1);

        isCut = true;
        a.setEvents("", () -> {});
        isCut = false;
        time.run(2);
        events.happened(KeyEvents.Type.GENERIC, "del", KEY);
        time.run(1);
        assertThat(inbox).hasSize(1);
    }

    @Test
    void aLostMessageThatWasGivenBackDisconnectsTheSubscribersOfAllNodes() {
        Exchange a = join(A, B, 1);
        join(B, A, 1);
        Subscriber atSender = subscriber(a, new ArrayList<>());
        a.publish(Optional.of(ShardId.first(B)), Kind.CHANNEL, CHANNEL, bytes("arrives"));
        time.run(10);
        assertThat(atSender.isSubscribed()).isTrue();
        isCut = true;
        a.publish(Optional.of(ShardId.first(B)), Kind.CHANNEL, CHANNEL, bytes("lost"));
        isCut = false;
        time.run(2);
        assertThat(atSender.isSubscribed()).isFalse();
    }

    @Test
    void aNodeThatHasJoinedLearnsOfTheMessagesThatItWasNotSent() {
        areMembers = false;
        Exchange a = join(A, B, 1);
        Exchange b = join(B, A, 1);
        Subscriber early = subscriber(b, new ArrayList<>());
        time.run(1);
        a.publish(Kind.CHANNEL, CHANNEL, bytes("m"));
        time.run(1);
        Subscriber late = subscriber(b, new ArrayList<>());
        areMembers = true;
        time.run(2);
        assertThat(early.isSubscribed()).isFalse();
        assertThat(late.isSubscribed()).isTrue();
    }

    /// Otherwise a slow node would keep the replicas' messages waiting.
    @Test
    void messagesForANodeThatDoesNotAnswerAreBounded() {
        Exchange a = join(A, B, 1);
        Exchange b = join(B, A, 1);
        List<Reply> inbox = new ArrayList<>();
        Subscriber first = subscriber(b, inbox);
        byte[] payload = new byte[1 << 20];
        for (int i = 0; i < 40; i++) a.publish(Kind.CHANNEL, CHANNEL, payload);
        time.run(2);
        assertThat(inbox).hasSize((int) (Neighbour.UNDER_WAY_BYTES_MAX >> 20) - 1);
        assertThat(first.isSubscribed()).isFalse();
        subscriber(b, inbox);
        a.publish(Kind.CHANNEL, CHANNEL, payload);
        time.run(1);
        assertThat(inbox).hasSize((int) (Neighbour.UNDER_WAY_BYTES_MAX >> 20));
    }

    @Test
    void aSmallNodeKeepsFewerMessagesOnTheirWay() {
        var a = new Exchange();
        a.boundUnderWay(3 << 20);
        join(a, A, B, 1);
        List<Reply> inbox = new ArrayList<>();
        Subscriber first = subscriber(join(B, A, 1), inbox);
        for (int i = 0; i < 8; i++) a.publish(Kind.CHANNEL, CHANNEL, new byte[1 << 20]);
        time.run(2);
        assertThat(inbox).hasSize(2);
        assertThat(first.isSubscribed()).isFalse();
    }

    @Test
    void messagesForAShardOfTheSameNodeCountUntilItTakesThem() {
        var beside = new Neighbour(0);
        var apart = new Neighbour(0);
        beside.send(100, 100, true, 0);
        apart.send(100, 100, false, 0);
        assertThat(beside.send(100, 100, true, 2_000_000_000)).isZero();
        assertThat(apart.send(100, 100, false, 2_000_000_000)).isEqualTo(200);
    }

    @Test
    void frontEndsDoNotCountInTheMajorityThatKeepsNewSubscribers() {
        assertThat(keepsNewSubscriber(List.of(4, 5, 6, 7))).isTrue();
        assertThat(keepsNewSubscriber(List.of(3, 4, 5, 6, 7))).isTrue();
        assertThat(keepsNewSubscriber(List.of(2, 3))).isFalse();
    }

    @Test
    void theRemovalOfASilentNodeIsAGapAlsoWhileThisNodeGainsAShard() {
        ShardId third = ShardId.first(new NodeId(3));
        List<ShardId> others = new ArrayList<>(List.of(ShardId.first(B), third));
        var exchange = new Exchange();
        exchange.join(new ProcessId(A, 1), 0, time, () -> others, new Watch(List.of(2)), _ -> (_, _) -> {});
        Subscriber subscriber = subscriber(exchange, new ArrayList<>());
        time.run(2);
        assertThat(subscriber.isSubscribed()).isTrue();
        others.set(0, new ShardId(A, 1));
        time.run(1);
        assertThat(subscriber.isSubscribed()).isFalse();
    }

    private boolean keepsNewSubscriber(List<Integer> silent) {
        List<ShardId> others = IntStream.rangeClosed(2, 7)
                .mapToObj(number -> ShardId.first(new NodeId(number)))
                .toList();
        var exchange = new Exchange();
        exchange.join(new ProcessId(A, 1), 0, time, () -> others, new Watch(silent), _ -> (_, _) -> {});
        Subscriber early = subscriber(exchange, new ArrayList<>());
        time.run(70);
        assertThat(early.isSubscribed()).as("a silent node may publish").isFalse();
        Subscriber late = subscriber(exchange, new ArrayList<>());
        time.run(10);
        return late.isSubscribed();
    }
}
