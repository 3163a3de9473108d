package io.quorate.sim.cluster.all;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.command.Reply;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.overload.AdmissionQueue;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.story.Story;
import io.quorate.sim.workload.Replies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Stories of more requests than a node's queue admits, from clients that send again at once.
class OverloadStoryTest {
    private static final long WAIT_NANOS = Story.SECOND / 5;

    /// @param waitNanos from sending to the reply
    private record Answer(String user, boolean isShed, long waitNanos) {}

    private static Consumer<Rules> storyOf(Rule rule) {
        return switch (rule) {
            case CROWDED_QUEUE_SHEDS -> OverloadStoryTest::aCrowdIsShedAndTheNodeServesAsMuchAsBefore;
            case USERS_TAKE_TURNS -> OverloadStoryTest::aHeavyUserDoesNotStarveALightOne;
            case STANDSTILL_SHEDS_NOTHING -> OverloadStoryTest::aPauseIsNoOverload;
            case STALLED_REQUESTS_MAKE_ROOM -> OverloadStoryTest::aTableThatStandsStillHoldsUpNoOther;
            default -> throw new IllegalArgumentException(rule + " has no story");
        };
    }

    static List<Rule> rules() {
        return Rule.of(Rule.Part.OVERLOAD);
    }

    @ParameterizedTest
    @MethodSource("rules")
    @Tag("slow")
    void aStoryHoldsWithItsRule(Rule rule) {
        storyOf(rule).accept(Rules.ALL);
    }

    @ParameterizedTest
    @MethodSource("rules")
    @Tag("seeds")
    void aStoryFailsWithoutItsRule(Rule rule) {
        assertThatThrownBy(() -> storyOf(rule).accept(Rules.without(rule))).isInstanceOf(AssertionError.class);
    }

    private static void aCrowdIsShedAndTheNodeServesAsMuchAsBefore(Rules rules) {
        var flood = new Flood(rules);
        flood.add("usual", 8, 4, 2);
        long peak = flood.finish().size();
        long index = flood.story.now().index();

        flood.add("heavy", 2_000, 4, 2);
        List<Answer> answers = flood.finish();
        assertThat(answers).anyMatch(Answer::isShed).allMatch(answer -> answer.waitNanos() < 3 * WAIT_NANOS);
        long served = answers.stream().filter(answer -> !answer.isShed()).count();
        assertThat(served).isGreaterThan(peak * 7 / 10);
        assertThat(flood.story.now().index()).as("changes of the metadata").isEqualTo(index);
        assertThat(Replies.number(flood.story.ask("GET count"))).isEqualTo(peak + served);

        flood.add("usual", 8, 4, 1);
        assertThat(flood.finish()).isNotEmpty().noneMatch(Answer::isShed);
    }

    private static void aHeavyUserDoesNotStarveALightOne(Rules rules) {
        var flood = new Flood(rules);
        flood.add("heavy", 2_000, 4, 2);
        flood.add("light", 1, 1, 2);
        assertThat(flood.finish())
                .filteredOn(answer -> answer.user().equals("light"))
                .isNotEmpty()
                .allMatch(answer -> !answer.isShed() && answer.waitNanos() < WAIT_NANOS / 2);
    }

    private static void aPauseIsNoOverload(Rules rules) {
        var flood = new Flood(rules);
        flood.add("usual", 32, 4, 5);
        flood.story.pass(1);
        flood.process.life().pauseUntil(flood.story.run.nowNanos() + 11 * WAIT_NANOS);
        assertThat(flood.finish()).noneMatch(Answer::isShed);
    }

    private static void aTableThatStandsStillHoldsUpNoOther(Rules rules) {
        var flood = new Flood(rules);
        flood.story.ask("TABLE CREATE all ack=all");
        flood.story.node(3).kill();
        flood.story.pass(5);
        for (int i = 0; i < 2; i++)
            flood.process
                    .life()
                    .after(
                            0,
                            () -> new FloodClient(flood.process, flood.queue, "usual", _ -> {})
                                    .send(Collections.nCopies(32, "INCR all:count")));
        flood.add("usual", 1, 4, 1);
        assertThat(flood.finish())
                .isNotEmpty()
                .allMatch(answer -> !answer.isShed() && answer.waitNanos() < Story.SECOND);
    }

    @Test
    void aBurstThatDrainsIsNotShed() {
        var flood = new Flood(Rules.ALL);
        flood.add("usual", 8_000, 1, 0);
        assertThat(flood.finish())
                .hasSize(8_000)
                .noneMatch(Answer::isShed)
                .anyMatch(answer -> answer.waitNanos() > 3 * WAIT_NANOS);
    }

    @Test
    void aSmallBacklogIsNotShedHoweverSlowlyItMoves() {
        var flood = new Flood(Rules.ALL);
        flood.queue.refuseAfter(Duration.ofMillis(1));
        flood.add("usual", 12, 100, 1);
        assertThat(flood.finish()).noneMatch(Answer::isShed).anyMatch(answer -> answer.waitNanos() > WAIT_NANOS / 2);
    }

    @Test
    void aFewLongPipelinesAreSlowedDownAndNeverShed() {
        var flood = new Flood(Rules.ALL);
        flood.add("batch", 4, 2_000, 0);
        assertThat(flood.finish())
                .hasSize(8_000)
                .noneMatch(Answer::isShed)
                .anyMatch(answer -> answer.waitNanos() > 3 * WAIT_NANOS);
    }

    /// Clients of one node.
    private static final class Flood {
        final Story story;
        final NodeProcess process;
        final AdmissionQueue queue;
        private final List<Answer> answers = new ArrayList<>();
        private int openCount;

        Flood(Rules rules) {
            story = new Story(rules, run -> Draws.founding(run.chance(), 3, 8), NodeConfig.DEFAULT);
            story.awaitRest();
            process = story.node(1).running();
            queue = new AdmissionQueue(process.env(), new AdmissionQueue.Limits(16, 16, 8, 32 << 10), () -> 0, rules);
            queue.refuseAfter(Duration.ofNanos(WAIT_NANOS));
        }

        /// Adds connections that send one pipeline after the other for some seconds.
        void add(String user, int count, int pipeline, int seconds) {
            long until = story.run.nowNanos() + seconds * Story.SECOND;
            openCount += count;
            for (int i = 0; i < count; i++) process.life().after(0, () -> new Sender(user, pipeline, until).send());
        }

        List<Answer> finish() {
            story.await(() -> openCount == 0);
            List<Answer> all = List.copyOf(answers);
            answers.clear();
            return all;
        }

        private final class Sender {
            private final FloodClient client;
            private final String user;
            private final int pipeline;
            private final long untilNanos;
            private long sentNanos;
            private int missingCount;

            Sender(String user, int pipeline, long untilNanos) {
                this.user = user;
                this.pipeline = pipeline;
                this.untilNanos = untilNanos;
                client = new FloodClient(process, queue, user, this::answered);
            }

            void send() {
                sentNanos = story.run.nowNanos();
                missingCount = pipeline;
                client.send(Collections.nCopies(pipeline, "INCR count"));
            }

            private void answered(Reply reply) {
                boolean isShed = Callers.isError(reply, "OVERLOADED");
                if (!isShed) assertThat(reply).isInstanceOf(Reply.Int.class);
                answers.add(new Answer(user, isShed, story.run.nowNanos() - sentNanos));
                if (--missingCount > 0) return;
                if (story.run.nowNanos() < untilNanos) process.life().after(1, this::send);
                else openCount--;
            }
        }
    }
}
