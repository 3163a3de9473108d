package io.quorate.sim.cluster.all;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.story.Story;
import org.junit.jupiter.api.Test;

/// Stories of transactions with commands about the client's own node.
class MultiStoryTest {
    private final Story story = new Story(
            Rules.ALL,
            run -> {
                run.useShards(2, 2);
                return Draws.founding(run.chance(), 3, 4);
            },
            NodeConfig.DEFAULT);

    @Test
    void theyRunThroughEveryShard() {
        story.awaitRest();
        for (StoryClient client : StoryClient.atEachShard(story)) {
            // The first write is still on its way to the leader.
            assertThat(client.ask("SET a 1", "MULTI", "INCR a", "FUNCTION LIST", "EXEC"))
                    .isEqualTo("[:2, []]");
            assertThat(client.ask("MULTI", "FUNCTION LIST", "GET a", "EXEC")).isEqualTo("[[], 2]");
        }
    }

    @Test
    void theirWatchesHold() {
        story.awaitRest();
        for (StoryClient client : StoryClient.atEachShard(story)) {
            client.ask("SET a 1", "WATCH a");
            assertThat(client.ask("MULTI", "INCR a", "FUNCTION LIST", "EXEC")).isEqualTo("[:2, []]");
            client.ask("WATCH a");
            story.ask("SET a 7");
            client.ask("MULTI", "INCR a", "FUNCTION LIST", "EXEC");
            assertThat(client.ask("MULTI", "INCR a", "EXEC")).isEqualTo("[:8]");
        }
    }
}
