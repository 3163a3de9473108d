package io.quorate.sim.cluster.all;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.Condition;
import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.LeaseTerms;
import io.quorate.core.node.admin.MemberRequests;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.story.Story;
import io.quorate.sim.run.Chance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Stories of nodes whose weights change. The zone of a node is the remainder of its number by three.
class WeightStoryTest {
    private static final int PARTITIONS = 16;
    private static final int KEYS = 30;

    private static Story story(int nodeCount) {
        var story = new Story(
                Rules.ALL,
                run -> {
                    run.useShards(2, 2);
                    return Draws.founding(run.chance(), nodeCount, PARTITIONS);
                },
                Draws.node(new Chance(1), LeaseTerms.NONE));
        story.run.fleet().processes().forEach(its -> its.node().health().repairAfter(Duration.ofSeconds(5)));
        for (int i = 0; i < KEYS; i++) story.ask("SET k" + i + " v");
        return story;
    }

    private static long replicas(Story story, int node) {
        return story.partitions("default").stream()
                .filter(its -> its.involves(new NodeId(node)))
                .count();
    }

    private static void restart(Story story, int node) {
        long start = story.node(node).incarnation().start();
        story.node(node).kill();
        story.run.start(story.node(node));
        story.await(
                () -> story.now().members().find(new NodeId(node)).orElseThrow().start() > start);
        story.awaitRest();
    }

    @Test
    @Tag("slow")
    void aHeavierNodeGetsMoreReplicasAndLeadsAndKeepsThemOverARestart() {
        Story story = story(4);
        assertThat(replicas(story, 4)).isBetween(6L, 10L);

        story.request(new Rearrangement.Weigh(new NodeId(4), 5));
        restart(story, 4);
        story.pass(15);

        // Node 4 has 5/8 of all weight and 5/6 of its zone's. With few partitions, its share is only near that.
        assertThat(story.leads(4)).isGreaterThan(Math.max(story.leads(1), Math.max(story.leads(2), story.leads(3))));
        assertThat(replicas(story, 4)).isGreaterThan(2 * replicas(story, 1));
        assertThat(replicas(story, 1)).isEqualTo(PARTITIONS - replicas(story, 4));
    }

    @Test
    @Tag("slow")
    void aFrontEndHandsAllOverServesClientsAndGainsNothingByRepair() {
        Story story = story(4);
        story.ask("TABLE CREATE carts AS available");
        var frontEnd = new NodeId(1);

        story.request(new Rearrangement.Weigh(frontEnd, 0));
        story.await(() -> !story.now().isInvolved(frontEnd));
        story.run.onMetadata(
                (_, after) -> assertThat(after.isInvolved(frontEnd)).isFalse());
        restart(story, 1);
        story.node(4).kill();
        story.await(() -> story.condition(4) == Condition.DEAD);
        story.pass(15);

        assertThat(story.node(2).running().node().voters()).doesNotContain(frontEnd);
        for (int i = 0; i < KEYS; i++)
            assertThat(story.askAt(story.node(1), "EXISTS k" + i)).isEqualTo(Reply.integer(1));
        assertThat(story.askAt(story.node(1), "SET carts:7 milk")).isEqualTo(Reply.OK);
        assertThat(story.run.violation()).isEmpty();
    }

    @Test
    @Tag("slow")
    void aFrontEndThatDiesBeforeItHasHandedOverBringsItsLoneWritesBack() {
        Story story = story(4);
        story.ask("TABLE CREATE lax replication=quorum r=1 w=1 durability=fsync conflict=lww");
        story.run
                .fleet()
                .network()
                .hold(message -> message.from().value() == 4
                        && story.node(4).incarnation().start() == 1);
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < KEYS; i++) {
            if (story.tryAt(story.node(4), "SET lax:" + i + " v")
                    .filter(Reply.OK::equals)
                    .isPresent()) keys.add("lax:" + i);
        }
        assertThat(keys).isNotEmpty();

        story.node(4).kill();
        story.request(new Rearrangement.Weigh(new NodeId(4), 0));
        story.await(() -> story.condition(4) == Condition.DEAD && replicas(story, 4) == 0);
        story.pass(70);
        story.run.start(story.node(4));
        story.awaitRest();

        for (String key : keys) assertThat(story.ask("AT all GET " + key)).isInstanceOf(Reply.Bulk.class);
        assertThat(story.now().isInvolved(new NodeId(4))).isFalse();
    }

    @Test
    void ofTwoNodesThatAskAtOnceOnlyOneBecomesAFrontEnd() {
        Story story = story(4);
        List<MemberRequests.Outcome> outcomes = new ArrayList<>();

        for (int node : List.of(1, 4))
            story.node(node)
                    .running()
                    .node()
                    .members()
                    .ask(new Rearrangement.Weigh(new NodeId(node), 0), outcomes::add);
        story.await(() -> outcomes.size() == 2);

        assertThat(outcomes)
                .filteredOn(MemberRequests.Outcome.Refused.class::isInstance)
                .hasSize(1);
        assertThat(story.now().members().takingPart()).hasSize(3);
    }
}
