package io.quorate.sim.cluster.all;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.sim.cluster.story.Story;
import io.quorate.sim.fault.WireMessage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A session that has dropped a table does not see its keys on a replica that lags.
class DroppedTableStoryTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLaggingReplicaShowsNoKeyOfADroppedTable(boolean learnsOfTheDrop) {
        Story story = Story.of(1, 3, 1, NodeConfig.DEFAULT);
        story.ask("TABLE CREATE t");
        story.ask("SET t:k old");
        story.awaitRest();
        NodeId leader = story.leader(0).node();
        NodeId controller = story.controller().id();
        var clients = StoryClient.atEachShard(story);
        StoryClient reader = clients.stream()
                .filter(its -> !nodeOf(its).equals(leader) && !nodeOf(its).equals(controller))
                .findFirst()
                .orElseThrow();
        StoryClient admin = clients.stream()
                .filter(its -> nodeOf(its).equals(leader))
                .findFirst()
                .orElseThrow();
        Runnable _ = story.run
                .fleet()
                .network()
                .hold(sent -> sent.to().equals(nodeOf(reader))
                        && sent.protocol() == WireMessage.Protocol.LOG
                        && !(learnsOfTheDrop && sent.partition() == PartitionId.SYSTEM.code()));

        admin.ask("TABLE DROP t FORCE");
        assertThat(story.now().tables().find("t")).isEmpty();
        String token = admin.ask("SESSION").replace("\"", "");

        assertThat(reader.ask("AT eventual GET t:k")).contains("old");
        assertThat(reader.ask("AFTER " + token + " GET t:k")).doesNotContain("old", "ERR");
    }

    private static NodeId nodeOf(StoryClient client) {
        return client.process.self().node();
    }
}
