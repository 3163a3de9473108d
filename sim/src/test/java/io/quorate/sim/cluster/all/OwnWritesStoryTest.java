package io.quorate.sim.cluster.all;

import static io.quorate.sim.workload.LuaCode.script;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.slots.TableMap;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.story.Story;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Stories of eventual reads behind the writes of their own connection.
class OwnWritesStoryTest {
    private static final String CACHE = "AS cache max-bytes=1mb";

    /// Ways to give `t:a` the value `%v`.
    private static final List<List<String>> WRITES = List.of(
            List.of("SET t:a %v"),
            List.of("MULTI", "SET t:a %v", "EXEC"),
            List.of("MSET t:a %v t:b %v t:c %v"),
            List.of("EVAL " + script("SET K1 A1") + " 1 t:a %v"),
            List.of("EVAL " + script("SET K1 A1", "LPOP K1") + " 1 t:a %v"),
            List.of("EVAL " + script("SET K1 A1", "SET t:a A1", "LPOP K1") + " 1 t:b %v"));

    private static final List<String> READS = List.of(
            "GET t:a", "MGET t:a t:b t:c", "AT eventual MGET t:a t:b t:c", "EVAL_RO " + script("GET K1") + " 1 t:a");

    @Test
    void aStoryFailsWithoutItsRule() {
        readsSeeOwnWrites(story(Rules.ALL, CACHE));
        assertThatThrownBy(() -> readsSeeOwnWrites(story(Rules.without(Rule.READ_SEES_OWN_WRITES), CACHE)))
                .isInstanceOf(AssertionError.class);
    }

    @Test
    void aTableThatWaitsForMajoritiesShowsOwnWritesToo() {
        readsSeeOwnWrites(story(Rules.ALL, "read=eventual"));
    }

    private static void readsSeeOwnWrites(Story story) {
        int count = 0;
        for (StoryClient client : StoryClient.atEachShard(story)) {
            for (List<String> write : WRITES) {
                for (String read : READS) {
                    for (boolean isPipelined : new boolean[] {true, false}) {
                        String value = "v" + ++count;
                        List<String> lines = write.stream()
                                .map(line -> line.replace("%v", value))
                                .toList();
                        int replyCount = client.replies.size() + lines.size() + 1;
                        lines.forEach(client::send);
                        if (!isPipelined) story.await(() -> client.replies.size() == replyCount - 1);
                        client.send(read);
                        story.await(() -> client.replies.size() == replyCount);
                        assertThat(client.replies.getLast()).as(lines + read).matches("\\[?" + value + "(,.*)?");
                    }
                }
            }
        }
    }

    /// Another client has deleted the key, so the second `DEL` writes nothing.
    @Test
    void aKeyIsGoneAfterADelThatHasFoundNothing() {
        Story story = story(Rules.ALL, CACHE);
        List<StoryClient> clients = StoryClient.atEachShard(story);
        for (StoryClient client : clients) {
            story.ask("SET t:a old");
            story.pass(1);
            story.askAt(leaderOf(story), "DEL t:a");
            client.ask("DEL t:a");
            assertThat(client.ask("GET t:a")).doesNotContain("old");
        }
    }

    /// The copy's shard takes no mail, while the client's shard goes on.
    @Test
    void aCopyOnAnotherShardThatStaysBehindDoesNotAnswer() {
        Story story = story(Rules.ALL, CACHE);
        NodeProcess follower = followerOf(story).running();
        int ofKey = story.now().shardOf(PartitionId.of(partitionOf(story)));
        var client = new StoryClient(story, follower, follower.shards().get(1 - ofKey));
        story.ask("SET t:a old");
        story.pass(1);
        client.ask("SET t:a new");
        story.run.fleet().cutOff(followerOf(story).id(), true, true);
        story.run.runUntil(story.run.nowNanos() + Story.SECOND * 3 / 10);
        client.send("GET t:a");
        story.run.runUntil(story.run.nowNanos() + Story.SECOND / 100);
        story.run.fleet().network().healCuts();
        story.await(() -> client.replies.size() == 2);
        assertThat(client.replies.getLast()).isEqualTo("new");
    }

    @Test
    void readsReturnToTheCopy() {
        Story story = story(Rules.ALL, CACHE);
        NodeProcess follower = followerOf(story).running();
        String name = new TableMap(story::now).nameOf(followerOf(story).id());
        for (var shard : follower.shards()) {
            var client = new StoryClient(story, follower, shard);
            client.ask("SET t:a 1");
            story.pass(1);
            for (int i = 0; i < 2; i++)
                assertThat(client.ask("WITHRECEIPT GET t:a")).contains("answered-by, " + name);
        }
    }

    @Test
    void aNodeThatIsCutOffStillAnswers() {
        Story story = story(Rules.ALL, CACHE);
        NodeProcess follower = followerOf(story).running();
        story.ask("SET t:a old");
        for (var shard : follower.shards()) {
            story.awaitRest();
            var client = new StoryClient(story, follower, shard);
            client.ask("SET t:a new");
            story.run.fleet().cutOff(follower.node().process().node(), true, true);
            story.pass(5);
            assertThat(client.ask("GET t:a")).isIn("old", "new");
            story.run.fleet().network().healCuts();
        }
    }

    private static Story story(Rules rules, String options) {
        var story = new Story(
                rules,
                run -> {
                    run.useShards(2, 2);
                    return Draws.founding(run.chance(), 3, 4);
                },
                NodeConfig.DEFAULT);
        assertThat(story.askAt(story.node(1), "TABLE CREATE t " + options)).isEqualTo(Reply.OK);
        story.awaitRest();
        return story;
    }

    private static int partitionOf(Story story) {
        return new TableMap(story::now).partitionOf("t:a".getBytes(UTF_8));
    }

    private static SimNode<NodeProcess> leaderOf(Story story) {
        return new TableMap(story::now)
                .leaderOf(partitionOf(story))
                .flatMap(story.run.fleet()::find)
                .orElseThrow();
    }

    private static SimNode<NodeProcess> followerOf(Story story) {
        return story.node(leaderOf(story).id().value() == 3 ? 2 : 3);
    }
}
