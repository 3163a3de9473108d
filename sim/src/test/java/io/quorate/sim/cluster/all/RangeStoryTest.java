package io.quorate.sim.cluster.all;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.story.Story;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Stories of `RANGE` at each consistency level.
class RangeStoryTest {
    private static final String RANGE = "RANGE t - +";

    private final Story story = new Story(
            Rules.ALL,
            run -> {
                run.useShards(2, 2);
                return Draws.founding(run.chance(), 3, 4);
            },
            NodeConfig.DEFAULT);

    private List<StoryClient> clients() {
        story.ask("TABLE CREATE t partition=range");
        story.awaitRest();
        List<StoryClient> clients = StoryClient.atEachShard(story);
        clients.getFirst().ask("MSET t:a 1 t:z 2", "TABLE SPLIT t t:m");
        story.awaitRest();
        return clients;
    }

    @Test
    void anEventualRangeNeedsNoMajority() {
        StoryClient client = clients().getFirst();
        story.node(2).kill();
        story.node(3).kill();
        story.pass(5);
        assertThat(client.ask("AT eventual " + RANGE)).isEqualTo("[t:a, t:z]");
        assertThat(client.ask("AT linearizable " + RANGE)).startsWith("-");
        assertThat(client.ask(RANGE)).startsWith("-");
        assertThat(client.ask("CONSISTENCY eventual", RANGE + " REV WITHVALUES"))
                .isEqualTo("[t:z, 2, t:a, 1]");
    }

    @Test
    void aCausalRangeSeesItsSessionAlthoughItsNodeIsBehind() {
        List<StoryClient> clients = clients();
        StoryClient writer = clients.getFirst();
        StoryClient reader = clients.getLast();
        writer.ask("CONSISTENCY causal");
        assertThat(writer.ask("SET t:b 1", RANGE)).isEqualTo("[t:a, t:b, t:z]");
        story.run.fleet().cutOff(story.node(3).id(), true, true);
        story.pass(10);
        String token = writer.ask("SET t:y 1", "SESSION");
        assertThat(reader.ask("AT eventual " + RANGE)).doesNotContain("t:y").contains("t:z");
        assertThat(reader.ask("AFTER " + token + " " + RANGE)).startsWith("-").doesNotContain("ERR");
        story.run.fleet().network().healCuts();
        story.pass(10);
        assertThat(reader.ask("AFTER " + token + " " + RANGE)).isEqualTo("[t:a, t:b, t:y, t:z]");
    }

    @Test
    void prefixesWithoutMeaningAreRefused() {
        StoryClient client = clients().getFirst();
        for (String prefix : List.of("AT quorum", "WITHRECEIPT", "AT eventual FENCED lock 1", "ONCE token"))
            assertThat(client.ask(prefix + " " + RANGE)).startsWith("-ERR");
    }
}
