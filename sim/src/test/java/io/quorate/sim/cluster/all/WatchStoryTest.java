package io.quorate.sim.cluster.all;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.LayoutPolicy;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.story.Story;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Stories of watches during planned changes, through each of the four shards of three nodes.
class WatchStoryTest {
    /// The planned changes. Each has ended when [#make] returns.
    enum Plan {
        HAND_OVER,
        SPLIT,
        GATHER,
        ALTER;

        void make(Story story) {
            switch (this) {
                case HAND_OVER -> {
                    List<Boolean> ended = new ArrayList<>();
                    long before = story.leads(2);
                    story.node(2).running().nodes().forEach(node -> node.leave(() -> ended.add(true)));
                    await(story, () -> ended.size() == 4);
                    assertThat(story.leads(2)).isLessThan(before);
                }
                case SPLIT -> {
                    int count = story.spans().owners().size();
                    for (String key : List.of("a1", "a5", "b7")) order(story, "TABLE SPLIT default " + key);
                    await(story, () -> story.spans().owners().size() == count + 3);
                }
                case GATHER -> {
                    order(story, "GATHER ADD default a");
                    await(
                            story,
                            () -> Replies.toString(story.ask("GATHER LIST")).contains("gathered"));
                }
                case ALTER -> {
                    order(story, "TABLE ALTER default n=2");
                    await(story, () -> NodeCluster.isOpen(story.run, "default"));
                }
            }
        }
    }

    private static void await(Story story, BooleanSupplier isSo) {
        assertThat(story.run.await(isSo, 20 * Story.SECOND, Story.SECOND / 10)).isTrue();
    }

    private static void order(Story story, String line) {
        assertThat(new StoryClient(
                                story,
                                story.node(1).running(),
                                story.node(1).running().shards().getFirst())
                        .ask(line))
                .doesNotStartWith("-");
    }

    private static Story story(Rules rules) {
        Story story = Story.of(rules, LayoutPolicy.SPREAD, 4);
        story.awaitRest();
        story.ask("MSET a 0 b 0");
        return story;
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void noRoundFailsDuringAPlannedChange(Plan plan) {
        Story story = story(Rules.ALL);
        List<Rounds> all = new ArrayList<>();
        for (Style style : Style.values())
            for (StoryClient client : StoryClient.atEachShard(story))
                all.add(new Rounds(story, client, style, all.size()));
        all.forEach(Rounds::begin);
        await(story, () -> all.stream().allMatch(rounds -> rounds.count > 0));
        plan.make(story);
        all.forEach(rounds -> rounds.lastCount = rounds.count + 2);
        await(story, () -> all.stream().allMatch(rounds -> rounds.count == rounds.lastCount));
        assertThat(all.stream().flatMap(rounds -> rounds.surprises.stream())).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void anOpenWatchBreaksOnlyIfItsKeyChanges(Plan plan) {
        Story story = story(Rules.ALL);
        List<Watcher> calm = watching(story, "calm");
        List<Watcher> early = watching(story, "early");
        List<Watcher> late = watching(story, "late");
        change(story, "early");
        plan.make(story);
        change(story, "late");
        assertThat(calm).map(Watcher::exec).containsOnly("[:1]");
        assertThat(early).map(Watcher::exec).containsOnly("nil");
        assertThat(late).map(Watcher::exec).containsOnly("nil");
    }

    @Test
    void aKeyThatComesBackHasNotEscapedItsWatch() {
        assertThat(execsAfterAReturn(Rules.ALL)).containsOnly("nil");
        assertThat(execsAfterAReturn(Rules.without(Rule.WATCH_LEAVES_WITH_KEY))).contains("[:1]");
    }

    private static List<String> execsAfterAReturn(Rules rules) {
        Story story = story(rules);
        List<Watcher> calm = watching(story, "calm");
        List<Watcher> changed = watching(story, "changed");
        Plan.GATHER.make(story);
        change(story, "changed");
        order(story, "GATHER REMOVE default a");
        await(story, () -> Replies.elements(story.ask("GATHER LIST")).isEmpty());
        assertThat(calm).map(Watcher::exec).containsOnly("[:1]");
        return changed.stream().map(Watcher::exec).toList();
    }

    @Test
    void aNewTableBreaksOnlyTheWatchesOfItsOwnKeys() {
        Story story = story(Rules.ALL);
        List<Watcher> calm = watching(story, "calm");
        List<Watcher> changed = watching(story, ":changed");
        order(story, "TABLE CREATE a n=2");
        change(story, ":changed");
        order(story, "TABLE DROP a");
        assertThat(calm).map(Watcher::exec).containsOnly("[:1]");
        assertThat(changed).map(Watcher::exec).containsOnly("nil");
    }

    @Test
    void aNodeThatStopsCallsAForwardedTransactionUncertain() {
        Story story = Story.of(Rules.ALL, LayoutPolicy.USUAL, 1);
        story.awaitRest();
        var follower = story.node(story.leads(1) == 0 ? 1 : 2);
        var process = follower.running();
        var client = new StoryClient(story, process, process.shards().getFirst());
        assertThat(client.ask("WATCH a", "MULTI", "INCR a")).isEqualTo("+QUEUED");

        // The store fails with the next batch, which waits for 200 ms. The leader has yet to answer then.
        follower.machine().drive(0).store().failNext();
        new StoryClient(story, process, client.shard).send("SET b 1");
        story.run.runUntil(story.run.nowNanos() + Story.SECOND / 8);
        story.run.fleet().cutOff(follower.id(), true, true);

        assertThat(client.ask("EXEC")).startsWith("-UNCERTAIN").contains("this node has stopped");
    }

    /// A client at each shard, each of which watches a key of its own.
    private static List<Watcher> watching(Story story, String name) {
        List<Watcher> all = new ArrayList<>();
        for (StoryClient client : StoryClient.atEachShard(story)) {
            String key = "a" + name + all.size();
            assertThat(client.ask("WATCH " + key)).isEqualTo("+OK");
            all.add(new Watcher(client, key));
        }
        return all;
    }

    /// Writes the keys of [#watching], and leaves no trace of that in them.
    private static void change(Story story, String name) {
        for (int i = 0; i < 12; i++) {
            story.ask("SET a" + name + i + " 1");
            story.ask("DEL a" + name + i);
        }
    }

    private record Watcher(StoryClient client, String key) {
        String exec() {
            return client.ask("MULTI", "INCR " + key, "EXEC");
        }
    }

    /// How a client sends a round: requests with `,` between them are pipelined, and `;` waits for the replies.
    private enum Style {
        STEP_BY_STEP("WATCH %a;GET %a;MULTI,INCR %a,EXEC"),
        PIPELINED("SET %b 0,WATCH %a,GET %a,MULTI,INCR %a,EXEC,GET %a"),
        TWO_KEYS("WATCH %a %b,GET %a;GET %b;MULTI,INCR %a,EXEC"),
        TWO_WATCHES("WATCH %b;WATCH %a;GET other;MULTI,INCR %a,EXEC");

        final String round;

        Style(String round) {
            this.round = round;
        }
    }

    /// A client that counts in a key of its own, one round after the other.
    private static final class Rounds {
        final List<String> surprises = new ArrayList<>();
        int count;
        int lastCount = Integer.MAX_VALUE;

        private final Story story;
        private final StoryClient client;
        private final List<String> steps;
        private int value;

        Rounds(Story story, StoryClient client, Style style, int number) {
            this.story = story;
            this.client = client;
            String round = style.round.replace("%a", "acount" + number).replace("%b", "bcount" + number);
            steps = List.of(round.split(";", -1));
        }

        void begin() {
            send(0);
        }

        private void send(int step) {
            if (step == steps.size()) {
                if (++count < lastCount) begin();
                return;
            }
            String[] lines = steps.get(step).split(",", -1);
            IntStream.range(0, lines.length)
                    .forEach(i -> client.connection.send(lines[i], reply -> {
                        check(lines[i], Replies.toString(reply));
                        if (i == lines.length - 1) story.run.after(Story.SECOND / 200, () -> send(step + 1));
                    }));
        }

        private void check(String line, String reply) {
            boolean isRight = !reply.startsWith("-");
            if (line.equals("EXEC")) isRight = reply.equals("[:" + (value + 1) + "]");
            if (line.equals("EXEC") && isRight) value++;
            if (line.startsWith("GET a")) isRight = reply.equals(value == 0 ? "nil" : String.valueOf(value));
            if (!isRight) surprises.add(line + " of " + steps + ": " + reply);
        }
    }
}
