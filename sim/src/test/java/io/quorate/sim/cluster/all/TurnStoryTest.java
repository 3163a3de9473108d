package io.quorate.sim.cluster.all;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.slots.TableMap;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.story.Story;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Stories of clients that wait for keys of several partitions.
class TurnStoryTest {
    /// The keys `a`, `b` and `c` lie in three partitions.
    private static final List<String> POPS =
            List.of("BLPOP a b 0", "BLPOP b 0", "BLPOP c b a 0", "ONCE %n BLPOP a b 0");

    @Test
    void aStoryFailsWithoutItsRule() {
        waitersAreServedInOrder(story(Rules.ALL));
        assertThatThrownBy(() -> waitersAreServedInOrder(story(Rules.without(Rule.WAITERS_TAKE_TURNS))))
                .isInstanceOf(AssertionError.class);
    }

    private static void waitersAreServedInOrder(Story story) {
        List<StoryClient> waiters = line(story, POPS, 12);
        story.pass(3);
        for (int i = 0; i < 4; i++) story.ask("RPUSH b " + i);
        story.ask("RPUSH b " + IntStream.range(4, 12).mapToObj(String::valueOf).collect(Collectors.joining(" ")));
        story.pass(2);
        for (int i = 0; i < 12; i++) assertThat(waiters.get(i).replies).containsExactly("[b, " + i + "]");
    }

    @Test
    void aLaterRequestNeitherSeesNorTakesTheElement() {
        Story story = story(Rules.ALL);
        for (StoryClient producer : StoryClient.atEachShard(story)) {
            for (String later : List.of("LLEN b", "RPOP b")) {
                StoryClient waiter = line(story, POPS, 1).getFirst();
                assertThat(producer.ask("RPUSH b job", later)).isNotIn(":1", "job");
                story.await(() -> !waiter.replies.isEmpty());
            }
        }
    }

    @Test
    void readersOfAGroupAreServedInOrder() {
        Story story = story(Rules.ALL);
        for (String key : List.of("a", "b")) story.ask("XGROUP CREATE " + key + " g 0 MKSTREAM");
        List<StoryClient> waiters = line(story, List.of("XREADGROUP GROUP g %n COUNT 1 BLOCK 0 STREAMS a b > >"), 6);
        story.pass(1);
        for (int i = 0; i < 6; i++) {
            story.ask("XADD b * f job" + i);
            story.pass(1);
            assertThat(waiters.get(i).replies).singleElement().asString().contains("job" + i);
        }
    }

    @Test
    void theWaitersOfADeadNodeArePassedOverTogether() {
        Story story = story(Rules.ALL);
        SimNode<NodeProcess> dead = story.run.fleet().nodes().stream()
                .filter(node -> !node.equals(leaderOf(story, "a")) && !node.equals(leaderOf(story, "b")))
                .findFirst()
                .orElseThrow();
        for (int i = 0; i < 20; i++) at(story, dead).send("BLPOP a b 0");
        story.pass(1);
        StoryClient last = at(story, leaderOf(story, "a"));
        last.send("BLPOP a b 0");
        story.pass(1);
        dead.kill();
        story.askAt(leaderOf(story, "b"), "RPUSH b job");
        story.pass(1);
        assertThat(last.replies).containsExactly("[b, job]");
    }

    @Test
    void aNewLeaderServesTheWaiters() {
        Story story = story(Rules.ALL);
        SimNode<NodeProcess> leader = leaderOf(story, "b");
        StoryClient waiter = at(story, story.node(leader.id().value() == 1 ? 2 : 1));
        waiter.send("BLPOP a b 0");
        story.pass(1);
        leader.kill();
        story.pass(5);
        story.ask("RPUSH b job");
        story.pass(1);
        assertThat(waiter.replies).containsExactly("[b, job]");
    }

    /// Clients that begin to wait one after the other, at all shards in turn.
    private static List<StoryClient> line(Story story, List<String> requests, int count) {
        List<StoryClient> clients = new ArrayList<>();
        while (clients.size() < count)
            clients.addAll(StoryClient.atEachShard(story).reversed());
        for (int i = 0; i < count; i++) {
            clients.get(i).send(requests.get(i % requests.size()).replace("%n", "n" + i));
            story.run.runUntil(story.run.nowNanos() + Story.SECOND / 10);
        }
        return clients.subList(0, count);
    }

    private static Story story(Rules rules) {
        var story = new Story(
                rules,
                run -> {
                    run.useShards(2, 2);
                    return Draws.founding(run.chance(), 3, 4);
                },
                NodeConfig.DEFAULT);
        story.awaitRest();
        return story;
    }

    private static StoryClient at(Story story, SimNode<NodeProcess> node) {
        return new StoryClient(story, node.running(), node.running().nextShard());
    }

    private static SimNode<NodeProcess> leaderOf(Story story, String key) {
        var map = new TableMap(story::now);
        return map.leaderOf(map.partitionOf(key.getBytes(UTF_8)))
                .flatMap(story.run.fleet()::find)
                .orElseThrow();
    }
}
