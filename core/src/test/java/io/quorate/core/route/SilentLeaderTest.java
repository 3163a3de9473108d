package io.quorate.core.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.identity.User;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.forwarding.Route;
import io.quorate.core.shard.forwarding.Route.Answered;
import io.quorate.core.shard.forwarding.Route.Asked;
import io.quorate.core.shard.forwarding.Route.Watch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import org.junit.jupiter.api.Test;

/// How long a client waits for a silent leader.
class SilentLeaderTest {
    private static final NodeId SELF = new NodeId(1);
    private static final NodeId SILENT = new NodeId(2);
    private static final NodeId NEXT = new NodeId(3);
    private static final Duration TICK = Duration.ofMillis(100);

    private record Task(long atNanos, long number, Runnable action) {}

    /// A router's environment with a clock that the test moves. No request is answered.
    private static final class World implements Router.Env, Leaders {
        private final PriorityQueue<Task> tasks =
                new PriorityQueue<>(Comparator.comparingLong(Task::atNanos).thenComparingLong(Task::number));
        private final List<NodeId> asked = new ArrayList<>();
        private final List<Answered> answers = new ArrayList<>();
        private Leadership leads = new Leadership(new ProcessId(SILENT, 1), 1);
        private ProcessId ended = new ProcessId(SELF, 1);
        private boolean isInTouch;
        private long nowNanos = 1;
        private long taskCount;
        private final Route route = new Router(
                        new ProcessId(SELF, 1),
                        ShardId.FIRST,
                        this,
                        this,
                        RouteConfig.DEFAULT,
                        Rules.ALL,
                        _ -> (to, _) -> asked.add(to.node()))
                .open()
                .orElseThrow();

        void ask(boolean mayWrite) {
            byte[][] request = {{'G'}, {'k'}};
            route.ask(new Asked(
                    User.DEFAULT,
                    0,
                    List.<byte[][]>of(request),
                    mayWrite,
                    Watch.NONE,
                    Reply.error("CLUSTERDOWN"),
                    answers::add));
        }

        void advance(Duration duration) {
            long until = nowNanos + duration.toNanos();
            while (!tasks.isEmpty() && tasks.peek().atNanos() <= until) {
                Task next = tasks.remove();
                nowNanos = Math.max(nowNanos, next.atNanos());
                next.action().run();
            }
            nowNanos = until;
        }

        @Override
        public long monotonicNanos() {
            return nowNanos;
        }

        @Override
        public void schedule(long delayNanos, Runnable task) {
            tasks.add(new Task(nowNanos + delayNanos, ++taskCount, task));
        }

        @Override
        public void happened(RouteEvent event) {}

        @Override
        public Optional<Leadership> of(int partition) {
            return Optional.of(leads);
        }

        @Override
        public boolean hasEnded(ProcessId process) {
            return process.node().equals(ended.node()) && process.start() <= ended.start();
        }

        @Override
        public boolean isInTouch(NodeId node) {
            return isInTouch;
        }

        @Override
        public Optional<String> directAddress(ProcessId process) {
            return Optional.empty();
        }
    }

    private final World world = new World();

    @Test
    void aReadIsGivenUpWhenPatienceEnds() {
        world.ask(false);
        assertToldWhenPatienceEnds("TRYAGAIN nothing was written: node 2 has said nothing for 3 s");
    }

    @Test
    void aWriteIsUncertainWhenPatienceEnds() {
        world.ask(true);
        assertToldWhenPatienceEnds("UNCERTAIN the write may or may not be applied: node 2 has said nothing for 3 s");
    }

    private void assertToldWhenPatienceEnds(String reply) {
        world.advance(RouteConfig.DEFAULT.patience().minus(TICK));
        assertThat(world.answers).isEmpty();
        world.advance(TICK.multipliedBy(2));
        assertThat(world.answers).extracting(Answered::reply).containsExactly(Reply.error(reply));
    }

    @Test
    void aReadIsOfferedToTheNextLeaderAsPatientlyAsToTheFirst() {
        world.ask(false);
        world.advance(RouteConfig.DEFAULT.patience().dividedBy(2));
        world.leads = new Leaders.Leadership(new ProcessId(NEXT, 1), 2);
        world.advance(RouteConfig.DEFAULT.patience());
        assertThat(world.answers).isEmpty();
        assertThat(world.asked).contains(NEXT);
    }

    @Test
    void aReadIsOfferedUntilPatienceEndsHoweverManyLeadersAreLostMeanwhile() {
        world.ask(false);
        for (int start = 1; start <= 10; start++) {
            world.ended = new ProcessId(SILENT, start);
            world.leads = new Leaders.Leadership(new ProcessId(SILENT, start + 1L), start + 1L);
            world.advance(TICK);
        }
        assertThat(world.answers).isEmpty();
    }

    @Test
    void aWriteIsNotSentToAProcessThatIsKnownToBeNoMore() {
        world.ended = new ProcessId(SILENT, 1);
        world.ask(true);
        world.advance(RouteConfig.DEFAULT.patience().plus(TICK));
        assertThat(world.asked).isEmpty();
        assertThat(world.answers).extracting(Answered::reply).containsExactly(Reply.error("CLUSTERDOWN"));
    }

    @Test
    void aNodeThatIsHeardIsBusyAndNotLost() {
        world.isInTouch = true;
        world.ask(true);
        world.advance(RouteConfig.DEFAULT.silence().multipliedBy(3));
        assertThat(world.answers).isEmpty();
    }
}
