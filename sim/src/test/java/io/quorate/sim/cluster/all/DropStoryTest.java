package io.quorate.sim.cluster.all;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.LayoutPolicy;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.rule.Rules;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.sim.cluster.story.Story;
import io.quorate.sim.workload.Replies;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Stories of `TABLE DROP t FORCE` while a `TABLE ALTER` of `t` is stuck. The tables `u` and `v` share its partitions.
class DropStoryTest {
    private static final int KEYS = 40;

    private final Story story = Story.of(Rules.ALL, LayoutPolicy.SPREAD, 1);

    private StoryClient at(NodeId node) {
        var process = story.node(node).running();
        return new StoryClient(story, process, process.shards().getFirst());
    }

    private void create(String table, String options) {
        story.ask("TABLE CREATE " + table + " " + options);
        assertThat(at(new NodeId(1))
                        .ask(IntStream.range(0, KEYS)
                                .mapToObj(i -> "SET " + table + ":" + i + " v")
                                .toArray(String[]::new)))
                .isEqualTo("+OK");
    }

    private TableEntry entry() {
        return story.now().tables().find("t").orElseThrow();
    }

    private NodeId leaderOf(PartitionId id) {
        return story.now()
                .placements()
                .find(id)
                .orElseThrow()
                .leader()
                .orElseThrow()
                .node();
    }

    private void assertGone(int otherKeys) {
        assertThat(Replies.toString(story.ask("KEYS t:*"))).isEqualTo("[]");
        assertThat(at(new NodeId(1)).ask("TABLE CREATE t n=1")).isEqualTo("+OK");
        story.pass(3);
        assertThat(Replies.toString(story.ask("KEYS t:*"))).isEqualTo("[]");
        assertThat(Replies.toString(story.ask("DBSIZE"))).isEqualTo(":" + otherKeys);
    }

    /// One move has taken effect, and the others have sent their keys.
    @ParameterizedTest
    @CsvSource({"n=1, n=3, false", "n=1, n=3, true", "n=3, n=1, true", "n=3 partition=range, n=3, false"})
    void aTableIsDroppedWhileItsKeysMove(String from, String to, boolean isNodeDown) {
        story.request(new Rearrangement.FinishUpgrade());
        create("t", from);
        create("u", "n=1");
        create("v", "n=3");
        if (from.contains("range")) story.ask("TABLE SPLIT t t:2");
        StoryClient altering = at(new NodeId(1));
        altering.send("TABLE ALTER t partition=hash " + to);
        Runnable release = story.run
                .fleet()
                .network()
                .hold(message -> message.inControlPlane() instanceof ControlMessage.Proposed proposed
                        && story.now()
                                .tables()
                                .find("t")
                                .filter(TableEntry::isRelocating)
                                .isPresent()
                        && (proposed.change() instanceof Change.TableClosed
                                || proposed.change() instanceof Change.SpanMoved
                                        && !entry().moved().isEmpty()));
        story.pass(2);
        assertThat(entry().isRelocating()).isTrue();
        assertThat(entry().moved()).isNotEmpty();
        var down = new NodeId(story.controller().id().value() == 3 ? 2 : 3);
        if (isNodeDown) story.node(down).kill();

        StoryClient dropping = at(new NodeId(1));
        dropping.send("TABLE DROP t FORCE");
        story.await(() -> !dropping.replies.isEmpty() || !entry().isRelocating());
        var snapshot = new ByteSink(1_024);
        story.now().encode(snapshot);
        assertThat(Metadata.decode(new ByteSource(snapshot.toByteArray()))).isEqualTo(story.now());
        release.run();
        story.await(() -> !dropping.replies.isEmpty());
        assertThat(dropping.replies).containsExactly("+OK");
        story.await(() -> !altering.replies.isEmpty());
        assertThat(altering.replies.getFirst()).contains("dropped while it was being altered");

        if (isNodeDown) story.run.start(story.node(down));
        story.awaitServing();
        story.pass(3);
        assertGone(2 * KEYS);
    }

    @Test
    void aLateReportOfTheChangeDoesNotEndTheDeletionOfTheKeys() {
        List.of("t", "u").forEach(table -> create(table, "n=1"));
        NodeId controller = story.controller().id();
        NodeId down = IntStream.range(0, story.partitions("t").size())
                .mapToObj(
                        number -> leaderOf(new PartitionId(story.placement("t").id(), number)))
                .filter(node -> !node.equals(controller))
                .findFirst()
                .orElseThrow();
        Runnable release = story.run
                .fleet()
                .network()
                .hold(message -> message.from().equals(down)
                        && message.inControlPlane() instanceof ControlMessage.Proposed proposed
                        && proposed.change() instanceof Change.TableClosed);
        at(controller).send("TABLE ALTER t reads=lease");
        story.pass(2);
        story.node(down).kill();
        story.pass(3);
        assertThat(at(controller).ask("TABLE DROP t FORCE")).isEqualTo("+OK");
        release.run();
        story.pass(1);

        story.run.start(story.node(down));
        story.awaitServing();
        story.pass(3);
        assertGone(KEYS);
    }
}
