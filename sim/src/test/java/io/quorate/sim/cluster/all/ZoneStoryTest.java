package io.quorate.sim.cluster.all;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableOptions;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.story.Story;
import io.quorate.sim.workload.Replies;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Stories of tables with `zones=spread` in clusters with too few zones. The zone of a node is its number modulo 3.
class ZoneStoryTest {
    @Test
    void aDefinitionThatWouldCostReplicasIsRefused() {
        Story story = Story.of(1, 5, 1, NodeConfig.DEFAULT);
        story.ask("TABLE CREATE t n=5");
        for (String line : List.of(
                "TABLE ALTER t zones=spread",
                "TABLE ALTER default n=4 zones=spread",
                "TABLE CREATE u n=5 zones=spread",
                "TABLE CREATE u n=5 zones=spread ADOPT",
                "TABLE CREATE u n=5 zones=spread replication=quorum")) {
            assertThat(Replies.toString(story.askAt(story.node(1), line)))
                    .as(line)
                    .contains("zones=spread", "3 zones", "zones=any");
        }
        assertThat(story.replicaSets("t")).allMatch(set -> set.size() == 5);
    }

    @Test
    void aTableKeepsItsReplicasWhenAZoneIsRemoved() {
        Story story = Story.of(1, 4, 1, NodeConfig.DEFAULT);
        story.ask("TABLE CREATE t zones=spread");
        story.ask("TABLE CREATE q zones=spread replication=quorum");
        story.ask("SET t:k v");
        story.request(new Rearrangement.Remove("n3"));
        story.awaitRest();
        var rest = ReplicaSet.of(List.of(new NodeId(1), new NodeId(2), new NodeId(4)));
        assertThat(story.replicaSets("t")).containsOnly(rest);
        assertThat(story.now().leaderless().of("q").orElseThrow().partitions())
                .allMatch(seating -> seating.last().equals(rest));
        assertThat(story.alarms()).anyMatch(alarm -> alarm.startsWith("table t ") && alarm.contains("2 zones"));

        story.node(2).kill();
        assertThat(Replies.toString(story.ask("GET t:k"))).isEqualTo("v");
    }

    /// An earlier release has accepted the table, and has given it one replica in each zone.
    private static Story withShortTable(int nodeCount) {
        Table table = TableOptions.created("t", List.of("n=5", "zones=spread"));
        var story = new Story(
                Rules.ALL,
                run -> {
                    Change.Formed bare = Draws.founding(run.chance(), nodeCount, 1);
                    return new Change.Formed(
                            bare.clusterId(), 1, bare.founders(), bare.table(), List.of(table), bare.replicas());
                },
                NodeConfig.DEFAULT);
        story.awaitRest();
        return story;
    }

    @Test
    void aShortTableGetsItsReplicasBack() {
        assertThat(withShortTable(5).replicaSets("t")).allMatch(set -> set.size() == 5);
    }

    @Test
    void aReplicaThatWouldGiveAZoneHalfOfTheVotesDoesNotVote() {
        Story story = withShortTable(4);
        assertThat(story.partitions("t"))
                .allMatch(state -> state.current().size() == 3 && state.copies().size() == 4);
        story.ask("SET t:k v");
        assertThat(Replies.toString(story.ask("TABLE EXPLAIN t"))).contains("1 further replica without a vote");
    }
}
