package io.quorate.sim.cluster.all;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.slots.TableMap;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.story.Story;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Stories of clients that wait or watch while their keys move.
class WaiterStoryTest {
    /// Each kind of wait, and the write that ends it.
    private static final List<List<String>> KINDS = List.of(
            List.of("BLPOP %z 0", "RPUSH %z job"),
            List.of("BLPOP %a %z 0", "RPUSH %z job"),
            List.of("BRPOP %a %z 1000", "RPUSH %a job"),
            List.of("ONCE %a BLPOP %a %z 0", "RPUSH %z job"),
            List.of("BLMOVE %z %a LEFT LEFT 0", "RPUSH %z job"),
            List.of("BLMPOP 0 2 %a %z LEFT", "RPUSH %z job"),
            List.of("BZPOPMIN %a %z 0", "ZADD %z 1 job"),
            List.of("XREAD BLOCK 0 STREAMS %a %z $ $", "XADD %z * f job"),
            List.of("AT eventual XREAD BLOCK 0 STREAMS %z $", "XADD %z * f job"),
            List.of("XREADGROUP GROUP g c BLOCK 0 STREAMS %a %z > >", "XADD %z * f job"),
            List.of("LOCK %z 1000 WAIT 1000000", "UNLOCK %z"));

    private record Waiter(StoryClient client, String request, String write) {}

    @Test
    void waitersAreServedAfterASplit() {
        areServedAfter(story(Rules.ALL, 2, "partition=range"), WaiterStoryTest::split);
        assertThatThrownBy(() -> areServedAfter(
                        story(Rules.without(Rule.WAITER_FOLLOWS_KEYS), 1, "partition=range"), WaiterStoryTest::split))
                .isInstanceOf(AssertionError.class);
    }

    @Test
    @Tag("slow")
    void waitersAreServedAfterASplitAndAFailover() {
        areServedAfter(story(Rules.ALL, 1, "partition=range"), story -> {
            split(story);
            cutOff(story, leaderOf(story, "t:z"), () -> story.pass(10));
        });
    }

    @Test
    void waitersAreServedAfterTheirKeysHaveComeTogether() {
        Story story = story(Rules.ALL, 1, "partition=range");
        split(story);
        areServedAfter(story, _ -> alter(story, "partition=one"));
    }

    /// One node learns at once that the keys have moved, and that their former partition is gone.
    @ParameterizedTest
    @Tag("slow")
    @ValueSource(strings = {"partition=hash", "partition=one"})
    void waitersAreServedAfterTheirPartitionHasEnded(String after) {
        areServedAfter(story(Rules.ALL, 2, "partition=range"), story -> {
            cutOff(story, besides(story, leaderOf(story, "t:a")), () -> alter(story, after));
        });
    }

    private static void areServedAfter(Story story, Consumer<Story> change) {
        List<Waiter> waiters = new ArrayList<>();
        for (List<String> kind : KINDS)
            for (StoryClient client : StoryClient.atEachShard(story))
                waiters.add(begin(story, client, kind, waiters.size()));
        story.pass(1);
        change.accept(story);
        story.pass(10);
        for (Waiter waiter : waiters)
            assertThat(waiter.client().replies).as(waiter.request()).isEmpty();

        for (Waiter waiter : waiters) story.ask(waiter.write());
        story.pass(2);
        for (Waiter waiter : waiters)
            assertThat(waiter.client().replies)
                    .as(waiter.request())
                    .singleElement()
                    .asString()
                    .matches(".*job.*|:\\d+");
    }

    private static Waiter begin(Story story, StoryClient client, List<String> kind, int number) {
        UnaryOperator<String> keys = line -> line.replace("%a", "t:a" + number).replace("%z", "t:z" + number);
        String request = keys.apply(kind.getFirst());
        String write = keys.apply(kind.getLast());
        if (request.startsWith("LOCK")) write += " " + Replies.number(story.ask(keys.apply("LOCK %z 1000000")));
        if (request.startsWith("XREADGROUP"))
            for (String key : List.of("%a", "%z")) story.ask(keys.apply("XGROUP CREATE " + key + " g 0 MKSTREAM"));
        client.send(request);
        return new Waiter(client, request, write);
    }

    @Test
    void aWaiterIsNotHeldUpByOthersThatNeedALostPartition() {
        Story story = story(Rules.ALL, 1, "n=1");
        SimNode<NodeProcess> lost = leaderOf(story, "t:a");
        int key = 0;
        while (leaderOf(story, "k" + key).equals(lost)) key++;
        SimNode<NodeProcess> leader = leaderOf(story, "k" + key);
        for (int i = 0; i < 20; i++) clientAt(story, leader).send("BLPOP t:a k" + key + " 0");
        story.pass(2);
        StoryClient last = clientAt(story, leader);
        last.send("BLPOP k" + key + " 0");
        story.pass(1);
        lost.kill();
        story.pass(5);

        story.askAt(leader, "RPUSH k" + key + " job");
        story.pass(4);
        assertThat(last.replies).containsExactly("[k" + key + ", job]");
    }

    @Test
    void aWaitForReplicasEndsAlthoughAnEarlierWriteWentToAPartitionThatHasEnded() {
        Story story = story(Rules.ALL, 1, "partition=range");
        StoryClient client = clientAt(story, story.node(1));
        client.ask("SET t:a 1");
        alter(story, "partition=hash");
        story.awaitRest();
        client.ask("SET t:a 2");

        List<Long> counts = new ArrayList<>();
        client.connection.use(open -> client.shard.shard().awaitReplicas(open, 2, counts::add));
        story.pass(1);
        assertThat(counts).containsExactly(2L);
    }

    /// The node that watches the keys loses their partition, misses a write, and gets the keys back by a move.
    @Test
    void aWatchDoesNotMissAWriteBeforeAMove() {
        Story story = story(Rules.ALL, 1, "partition=one");
        SimNode<NodeProcess> usual = leaderOf(story, "t:a");
        SimNode<NodeProcess> first = besides(story, usual);
        appoint(story, first);
        List<StoryClient> clients = new ArrayList<>();
        for (int key = 0; key < 20; key++) {
            clients.add(clientAt(story, first));
            clients.getLast().ask("WATCH t:" + key);
        }
        appoint(story, usual);
        for (int key = 0; key < 20; key++) story.ask("SET t:" + key + " new");
        clientAt(story, usual).ask("TABLE ALTER t partition=hash");
        story.await(() -> !story.now().tables().find("t").orElseThrow().isRelocating());

        for (int key = 0; key < 20; key++)
            assertThat(clients.get(key).ask("MULTI", "SET t:" + key + " stale", "EXEC"))
                    .isEqualTo(Replies.toString(Reply.NULL_ARRAY));
    }

    private static Story story(Rules rules, int shards, String options) {
        var story = new Story(
                rules,
                run -> {
                    run.useShards(shards, shards);
                    return Draws.founding(run.chance(), 3, 4);
                },
                NodeConfig.DEFAULT);
        story.askAt(story.node(1), "TABLE CREATE t " + options);
        story.awaitRest();
        return story;
    }

    private static void split(Story story) {
        assertThat(clientAt(story, story.node(1)).ask("TABLE SPLIT t t:m")).contains("OK");
    }

    private static void alter(Story story, String options) {
        int former = new TableMap(story::now).partitionOf("t:a".getBytes(UTF_8));
        clientAt(story, leaderOf(story, "t:a")).send("TABLE ALTER t " + options);
        story.await(() -> story.now().placements().hasEnded(PartitionId.of(former)));
    }

    private static void appoint(Story story, SimNode<NodeProcess> leader) {
        PartitionId id = PartitionId.of(new TableMap(story::now).partitionOf("t:a".getBytes(UTF_8)));
        PartitionState state = story.partitions("t").getFirst();
        leader.running().propose(new Change.EpochGiven(id, state.epoch() + 1, leader.incarnation(), state.current()));
        story.await(() -> leader.running().isServing(id.code(), state.epoch() + 1));
    }

    private static void cutOff(Story story, SimNode<NodeProcess> node, Runnable meanwhile) {
        story.run.fleet().cutOff(node.id(), true, true);
        meanwhile.run();
        story.run.fleet().network().healCuts();
    }

    private static StoryClient clientAt(Story story, SimNode<NodeProcess> node) {
        return new StoryClient(story, node.running(), node.running().nextShard());
    }

    private static SimNode<NodeProcess> leaderOf(Story story, String key) {
        var map = new TableMap(story::now);
        return map.leaderOf(map.partitionOf(key.getBytes(UTF_8)))
                .flatMap(story.run.fleet()::find)
                .orElseThrow();
    }

    private static SimNode<NodeProcess> besides(Story story, SimNode<NodeProcess> node) {
        return story.node(node.id().value() == 3 ? 2 : 3);
    }
}
