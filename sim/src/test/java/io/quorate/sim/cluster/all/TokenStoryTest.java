package io.quorate.sim.cluster.all;

import static io.quorate.sim.workload.LuaCode.script;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.control.metadata.LayoutPolicy;
import io.quorate.core.identity.User;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.story.Story;
import io.quorate.sim.workload.Replies;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A token of `ONCE` counts for the whole cluster, wherever the keys of its requests are.
class TokenStoryTest {
    private static final String REUSED = "has come with another command";
    private static final int KEYS = 8;

    private static Story story(Rules rules, int partitionCount) {
        var story = new Story(
                rules,
                run -> {
                    run.useShards(2, 2);
                    return Draws.founding(run.chance(), 3, partitionCount);
                },
                NodeConfig.DEFAULT);
        story.awaitRest();
        return story;
    }

    private static StoryClient any(Story story, int number) {
        List<StoryClient> clients = StoryClient.atEachShard(story);
        return clients.get(number % clients.size());
    }

    private static void reuseIsRefused(Rules rules) {
        Story story = story(rules, 4);
        story.ask("TABLE CREATE r partition=range");
        story.ask("TABLE CREATE w partition=one n=1");
        story.awaitRest();
        assertThat(any(story, 0).ask("ONCE t INCR r:first")).isEqualTo(":1");
        for (int i = 0; i < KEYS; i++) {
            StoryClient client = any(story, i);
            for (String request : List.of("INCR k", "INCR w:", "INCR r:", "EVAL " + script("INCR K1") + " 1 k"))
                assertThat(client.ask("ONCE t " + request + i)).contains(REUSED);
            assertThat(client.ask("ONCE t LOCK l" + i + " 1000")).contains(REUSED);
            assertThat(client.ask("ONCE t BLPOP l" + i + " 1")).contains(REUSED);
            assertThat(client.ask("MULTI", "INCR k" + i, "ONCE t EXEC")).contains(REUSED);
            assertThat(client.ask("ONCE t INCR r:first")).isEqualTo(":1");
        }
        assertThat(any(story, 0).ask("DBSIZE")).isEqualTo(":1");
    }

    @Test
    void aReusedTokenIsRefusedInEveryPartition() {
        reuseIsRefused(Rules.ALL);
        assertThatThrownBy(() -> reuseIsRefused(Rules.without(Rule.TOKEN_HAS_OWN_PLACE)))
                .isInstanceOf(AssertionError.class);
    }

    @Test
    void ofConcurrentUsesOneIsApplied() {
        Story story = story(Rules.ALL, 4);
        for (int round = 0; round < 3 * KEYS; round++) {
            List<StoryClient> clients = StoryClient.atEachShard(story);
            for (int i = 0; i < clients.size(); i++) {
                String key = "k" + round + "-" + i;
                clients.get(i).send("ONCE t" + round + ((round + i) % 3 == 0 ? " LOCK " + key + " 9" : " INCR " + key));
            }
            story.await(() -> clients.stream().noneMatch(client -> client.replies.isEmpty()));
            assertThat(clients.stream().map(client -> client.replies.getFirst()))
                    .filteredOn(reply -> !reply.contains(REUSED))
                    .singleElement()
                    .matches(reply -> reply.matches(":\\d+"));
        }
    }

    @Test
    void aLockKeepsItsTokenAndItsLine() {
        Story story = story(Rules.ALL, 4);
        for (int i = 0; i < KEYS; i++) {
            String lock = " LOCK l" + i + " 60000";
            String token = any(story, i).ask("ONCE a" + i + lock);
            assertThat(any(story, i + 1).ask("ONCE a" + i + lock)).isEqualTo(token);
            assertThat(any(story, i).ask("ONCE a" + i + " INCR k")).contains(REUSED);
            assertThat(any(story, i).ask("ONCE b" + i + lock)).doesNotMatch(":\\d+");

            StoryClient waiter = any(story, i + 2);
            waiter.send("ONCE b" + i + lock + " WAIT 9000");
            story.pass(1);
            assertThat(any(story, i).ask("MULTI", "UNLOCK l" + i + " " + token.substring(1), "ONCE c" + i + " EXEC"))
                    .isEqualTo("[:1]");
            story.await(() -> !waiter.replies.isEmpty());
            assertThat(Long.parseLong(waiter.replies.getFirst().substring(1)))
                    .isGreaterThan(Long.parseLong(token.substring(1)));
        }
    }

    @Test
    void aTokenFromBeforeASplitIsFoundByItsName() {
        Story story = Story.of(Rules.ALL, LayoutPolicy.USUAL, 1);
        story.awaitRest();
        for (int i = 0; i < KEYS; i++) story.ask("ONCE t" + i + " INCR a");
        story.ask("TABLE SPLIT default c");
        story.awaitRest();
        assertThat(story.partitions("default")).hasSize(2);
        for (int i = 0; i < KEYS; i++) {
            assertThat(any(story, i).ask("ONCE t" + i + " INCR b")).contains(REUSED);
            assertThat(any(story, i).ask("ONCE t" + i + " INCR a")).isEqualTo(":" + (i + 1));
        }
    }

    @Test
    void aRetryIsRecognizedAfterItsPrefixHasChangedPartitions() {
        Story story = story(Rules.ALL, 4);
        story.ask("RPUSH q:jobs job");
        assertThat(any(story, 0).ask("ONCE pop LPOP q:jobs")).contains("job");
        story.ask("TABLE CREATE q partition=one n=2");
        story.awaitRest();
        assertThat(any(story, 1).ask("ONCE pop LPOP q:jobs")).contains("job");

        assertThat(any(story, 2).ask("ONCE add INCR q:count")).isEqualTo(":1");
        story.ask("TABLE DROP q FORCE");
        story.awaitRest();
        assertThat(any(story, 3).ask("ONCE add INCR q:count")).isEqualTo(":1");
        assertThat(any(story, 3).ask("EXISTS q:count")).isEqualTo(":0");
    }

    /// A line of a [StoryClient] cannot have the character `~`.
    private static String ask(StoryClient client, String line) {
        return Replies.toString(client.call(List.of(line.split(" ", -1))));
    }

    private static String markIn(String refusal) {
        assertThat(refusal).startsWith("-NEWMARK ~~");
        return refusal.split(" ", -1)[1];
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "TABLE CREATE other; TABLE CREATE q partition=one n=2",
                "TABLE CREATE q partition=one n=2; TABLE DROP q",
                "TABLE CREATE q partition=one n=2; TABLE ALTER q partition=hash n=3 salt=2"
            })
    void aRandomTokenIsNotAppliedAgainAfterItsPrefixHasChangedPartitions(String before, String change) {
        Story story = story(Rules.ALL, 4);
        story.ask(before);
        story.awaitRest();
        String marked = "ONCE " + markIn(ask(any(story, 0), "ONCE ~~ PING")) + "random INCR q:marked";
        String unmarked = "ONCE ~~random INCR q:unmarked";
        for (int i = 0; i < 2; i++) {
            assertThat(ask(any(story, i), marked)).isEqualTo(":1");
            assertThat(ask(any(story, i), unmarked)).isEqualTo(":1");
        }
        story.ask("DEL q:marked q:unmarked");

        assertThat(any(story, 0).ask(change)).isEqualTo("+OK");
        story.awaitRest();

        assertThat(ask(any(story, 1), unmarked)).isEqualTo(":1");
        String mark = markIn(ask(any(story, 2), marked));
        assertThat(any(story, 3).ask("EXISTS q:marked q:unmarked")).isEqualTo(":0");
        assertThat(ask(any(story, 4), "ONCE " + mark + "next INCR q:marked")).isEqualTo(":1");
    }

    @Test
    void aMarkOutlivesTheChangesOfOtherTablesAndCannotAnticipateOne() {
        Story story = story(Rules.ALL, 4);
        story.ask("TABLE CREATE q");
        story.awaitRest();
        String mark = markIn(ask(any(story, 0), "ONCE ~~ PING"));
        story.ask("TABLE CREATE other");
        story.awaitRest();

        assertThat(ask(any(story, 1), "ONCE " + mark + "a INCR q:n")).isEqualTo(":1");
        assertThat(ask(any(story, 2), "ONCE " + mark + "b INCR n")).isEqualTo(":1");
        assertThat(ask(any(story, 3), "ONCE ~~999999~c INCR n")).startsWith("-NEWMARK");
        StoryClient stranger = any(story, 4);
        stranger.connection.logIn(User.ANONYMOUS);
        assertThat(ask(stranger, "ONCE ~~ PING")).startsWith("-NOAUTH");
    }
}
