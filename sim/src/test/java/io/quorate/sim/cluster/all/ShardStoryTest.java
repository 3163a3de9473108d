package io.quorate.sim.cluster.all;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.acl.Account;
import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.identity.User;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.request.Client;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.users.ClusterUsers;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.Convergence;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.SimShard;
import io.quorate.sim.cluster.story.Story;
import io.quorate.sim.workload.Replies;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Stories of three nodes with several shards each.
class ShardStoryTest {
    private static final int KEYS = 60;

    private static Consumer<Rules> storyOf(Rule rule) {
        return switch (rule) {
            case REACH_COUNTS_ALL_SHARDS -> ShardStoryTest::aLateShardKnowsATableOnceItIsCreated;
            case ROUTE_NAMES_ITS_SHARD -> ShardStoryTest::waitersAtTwoShardsGetAnElementEach;
            case STUCK_SHARD_STOPS_HEARTBEATS -> ShardStoryTest::theKeysOfAStuckShardFailOver;
            default -> throw new IllegalArgumentException(rule + " has no story");
        };
    }

    static List<Rule> rules() {
        return Rule.of(Rule.Part.SHARD);
    }

    @ParameterizedTest
    @MethodSource("rules")
    void aStoryFailsWithoutItsRule(Rule rule) {
        storyOf(rule).accept(Rules.ALL);
        assertThatThrownBy(() -> storyOf(rule).accept(Rules.without(rule))).isInstanceOf(AssertionError.class);
    }

    @Test
    void aChangeOfUsersNamesItsOwnNodeAsUnconfirmedIfAShardThereIsStuck() {
        Story story = story(Rules.ALL, 4, 4);
        NodeProcess process = story.controller().running();
        List<ClusterUsers.Outcome> outcomes = new ArrayList<>();
        process.holdMail(3, 30 * Story.SECOND);

        process.runtime().users().change(all -> all.with(Account.restore("anna", List.of())), outcomes::add);
        story.await(() -> !outcomes.isEmpty());

        assertThat(outcomes.getFirst())
                .isInstanceOfSatisfying(
                        ClusterUsers.Outcome.Done.class,
                        done -> assertThat(done.unaware())
                                .contains(story.now()
                                        .members()
                                        .nameOf(process.self().node())));
    }

    private static void aLateShardKnowsATableOnceItIsCreated(Rules rules) {
        Story story = story(rules, 4, 4);
        // The last shard has no partition, so no step of the creation needs it.
        story.now()
                .placements()
                .forEach((id, _) -> assertThat(story.now().shardOf(id)).isLessThan(3));
        NodeProcess late = story.node(2).running();
        late.holdMail(3, 2 * Story.SECOND);

        assertThat(story.askAt(story.node(1), "TABLE CREATE t")).isEqualTo(Reply.OK);
        assertThat(late.nodes().get(3).metadata().tables().find("t").map(TableEntry::phase))
                .contains(TableEntry.Phase.OPEN);
    }

    /// A new leader looks for a stored reply under the name of each waiter's route.
    private static void waitersAtTwoShardsGetAnElementEach(Rules rules) {
        Story story = story(rules, 2, 2);
        SimNode<NodeProcess> leader = leaderOf(story, "jobs");
        NodeProcess other = besides(story, leader).running();
        var first = new Caller(other, 0, "BLPOP jobs 0");
        story.pass(1);
        var second = new Caller(other, 1, "BLPOP jobs 0");
        story.pass(1);
        story.askAt(leader, "RPUSH jobs a");
        story.await(() -> !first.replies.isEmpty());

        leader.kill();
        story.pass(10);
        story.ask("RPUSH jobs b");
        story.await(() -> !second.replies.isEmpty());
        assertThat(first.replies).containsExactly("[jobs, a]");
        assertThat(second.replies).containsExactly("[jobs, b]");
    }

    private static void theKeysOfAStuckShardFailOver(Rules rules) {
        Story story = story(rules, 3, 3);
        int shard = story.now().shardOf(partitionOf(story, "count"));
        assertThat(shard).isPositive();
        story.ask("INCR count");
        SimNode<NodeProcess> stuck = leaderOf(story, "count");
        stuck.running().holdMail(shard, 30 * Story.SECOND);

        story.pass(15);
        assertThat(story.tryAt(besides(story, stuck), "INCR count").map(Replies::toString))
                .contains(":2");

        story.pass(15);
        story.awaitRest();
        assertThat(Replies.number(story.askAt(stuck, "INCR count"))).isEqualTo(3);
    }

    @Test
    void aClusterThatGainsShardsKeepsItsKeysAndSpreadsThem() {
        Story story = story(Rules.ALL, 1, 3, 4);
        for (int key = 0; key < KEYS; key++) story.ask("SET " + key + " v" + key);

        story.run.addShards();
        for (SimNode<NodeProcess> node : story.run.fleet().nodes()) {
            assertThat(story.now().shards().count()).isEqualTo(1);
            node.kill();
            story.run.start(node);
            story.awaitRest();
        }
        new Convergence(story.run).check();
        assertThat(story.run.isClean()).isTrue();

        assertThat(story.now().shards().count()).isEqualTo(3);
        for (int key = 0; key < KEYS; key++)
            assertThat(Replies.toString(story.ask("GET " + key))).isEqualTo("v" + key);
        assertThat(story.node(1).running().shards())
                .extracting(shard -> shard.runtime().wholeCluster().keys().keyCount())
                .hasSize(3)
                .allMatch(count -> count > 0);
    }

    private static Story story(Rules rules, int shards, int laterShards) {
        return story(rules, shards, laterShards, 2);
    }

    private static Story story(Rules rules, int shards, int laterShards, int partitions) {
        var story = new Story(
                rules,
                run -> {
                    run.useShards(shards, laterShards);
                    return Draws.founding(run.chance(), 3, partitions);
                },
                NodeConfig.DEFAULT);
        story.awaitRest();
        return story;
    }

    private static PartitionId partitionOf(Story story, String key) {
        return new PartitionId(1, story.now().partitioning().partitionOf(HashSlot.of(bytes(key))));
    }

    private static SimNode<NodeProcess> leaderOf(Story story, String key) {
        var state = story.now().placements().find(partitionOf(story, key)).orElseThrow();
        return story.run.fleet().find(state.leader().orElseThrow().node()).orElseThrow();
    }

    private static SimNode<NodeProcess> besides(Story story, SimNode<NodeProcess> node) {
        return story.node(node.id().value() == 1 ? 2 : 1);
    }

    private static byte[] bytes(String word) {
        return word.getBytes(StandardCharsets.UTF_8);
    }

    /// A client that sends one request to a chosen shard, and waits without end.
    private static final class Caller implements Client {
        final List<String> replies = new ArrayList<>();

        Caller(NodeProcess process, int number, String line) {
            SimShard shard = process.shards().get(number);
            byte[][] words =
                    Stream.of(line.split(" ", -1)).map(ShardStoryTest::bytes).toArray(byte[][]::new);
            process.life()
                    .after(0, () -> shard.shard().receive(process.connect(shard, this, Connection.Kind.PLAIN), words));
        }

        @Override
        public void reply(Reply reply) {
            replies.add(Replies.toString(reply));
        }

        @Override
        public User user() {
            return User.DEFAULT;
        }
    }
}
