package io.quorate.sim.cluster.all;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.LayoutPolicy;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.load.HotKeys;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.OpenConnection;
import io.quorate.sim.cluster.story.Story;
import io.quorate.sim.workload.Replies;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/// Stories of the round trips that `TABLE EXPLAIN` notices. Another node than the client's is asked.
class RoundTripStoryTest {
    private static final int STEPS = 250;

    private final Story story = Story.of(Rules.ALL, LayoutPolicy.SPREAD, 2);

    private record NoSketch() implements HotKeys.Sketch {
        @Override
        public void add(String item, long weight) {}

        @Override
        public Map<String, Long> frequent() {
            return Map.of();
        }
    }

    /// @param pipelines gives the requests of each step, with commas between them
    private String explainedAfter(long thinkMillis, IntFunction<String> pipelines) {
        story.run.fleet().network().deliverWithin(200_000);
        story.run.fleet().nodes().forEach(node -> node.machine().stores().forEach(its -> its.answerWithin(200_000)));
        story.ask("TABLE CREATE users");
        NodeProcess process = story.node(2).running();
        process.shards().getLast().shard().hotKeys().sketchWith(NoSketch::new);
        var connection = new OpenConnection(process, process.shards().getLast(), 0);
        int[] done = {0};
        step(connection, done, thinkMillis, pipelines);
        story.await(() -> done[0] == STEPS);

        assertThat(Replies.toString(story.askAt(story.node(1), "TABLE EXPLAIN default")))
                .doesNotContain("round trips:");
        return Replies.toString(story.askAt(story.node(1), "TABLE EXPLAIN users"));
    }

    private void step(OpenConnection connection, int[] done, long thinkMillis, IntFunction<String> pipelines) {
        List<String> lines = List.of(pipelines.apply(done[0]).split(",", -1));
        for (String line : lines.subList(0, lines.size() - 1)) connection.send(line, _ -> {});
        connection.send(lines.getLast(), _ -> {
            if (++done[0] < STEPS)
                story.run.after(thinkMillis * 1_000_000, () -> step(connection, done, thinkMillis, pipelines));
        });
    }

    @Test
    void aLoopOfReadsIsToldWhatBatchesWouldSave() {
        assertThat(explainedAfter(1, i -> "GET users:" + i))
                .contains("1 connection has read 250 keys one round trip at a time", "MGET")
                .containsPattern("save 24[5-7] round trips"); // one for each 100 keys stays, and one for each pause
    }

    @Test
    void pipelinesAreNoLoop() {
        assertThat(explainedAfter(1, i -> "GET users:a" + i + ",GET users:b" + i))
                .doesNotContain("round trips:");
    }

    @Test
    void readsBetweenWritesAreNoLoop() {
        assertThat(explainedAfter(1, i -> (i % 10 == 0 ? "INCR" : "GET") + " users:" + i))
                .doesNotContain("round trips:");
    }

    @Test
    void pollingIsNoLoop() {
        assertThat(explainedAfter(1, i -> "GET users:" + i % 3)).doesNotContain("round trips:");
    }

    @Test
    void slowReadsAreNoLoop() {
        assertThat(explainedAfter(50, i -> "GET users:" + i)).doesNotContain("round trips:");
    }
}
