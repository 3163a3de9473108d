package io.quorate.sim.cluster.toy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.backup.Gaps;
import io.quorate.core.command.Reply;
import io.quorate.core.command.ValueType;
import io.quorate.core.command.ValueTypes;
import io.quorate.core.command.catalog.DataCommands;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.rdb.DumpWriter;
import io.quorate.core.rdb.ModuleFields;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.Node;
import io.quorate.core.store.HandStore;
import io.quorate.core.store.Head;
import io.quorate.core.store.OrderedStore;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.OpenConnection;
import io.quorate.sim.cluster.story.Story;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A cluster has a type that only this package knows.
class ToyTypeStoryTest {
    private static final ValueTypes TYPES = with(new ToyType(Head.TYPE_MAX, "Quora-toy"));

    private static final String SHORT = "top";
    private static final String LONG = "a-rocking-horse";

    private final Story story = new Story(
            Rules.ALL,
            run -> {
                run.useTypes(TYPES);
                return Draws.founding(run.chance(), 3, 4);
            },
            NodeConfig.DEFAULT);

    private static ValueTypes with(ValueType toy) {
        return new ValueTypes(
                Stream.concat(DataCommands.TYPES.all().stream(), Stream.of(toy)).toList());
    }

    /// Sends a request whose words may have any bytes, and returns its reply.
    private Reply call(String... words) {
        NodeProcess process = story.node(1).running();
        List<Reply> replies = new ArrayList<>();
        new OpenConnection(process, process.nextShard(), 0).send(List.of(words), replies::add);
        story.await(() -> !replies.isEmpty());
        return replies.getFirst();
    }

    private String ask(String line) {
        return Replies.toString(story.ask(line));
    }

    private static String text(Reply reply) {
        var bulk = (Reply.Bulk) reply;
        return new String(bulk.bytes(), bulk.offset(), bulk.length(), ISO_8859_1);
    }

    @ParameterizedTest
    @ValueSource(strings = {SHORT, LONG})
    void theCommandsOnAnyKeyTakeIt(String toy) {
        story.ask("TOY.SET a " + toy);
        story.ask("SET s v");
        assertThat(ask("TYPE a")).contains("Quora-toy");
        assertThat(ask("OBJECT ENCODING a")).isEqualTo("raw");
        assertThat(ask("SCAN 0 COUNT 1000 TYPE quora-TOY")).isEqualTo("[0, [a]]");
        assertThat(Replies.toString(call("GET", "a"))).contains("WRONGTYPE");

        assertThat(ask("COPY a b")).isEqualTo(":1");
        story.ask("RENAME a c");
        story.ask("RENAME c {c}d");
        assertThat(call("RESTORE", "e", "100000", text(story.ask("DUMP b")))).isEqualTo(Reply.OK);
        assertThat(ask("EXISTS a c")).isEqualTo(":0");
        assertThat(List.of("b", "{c}d", "e"))
                .allSatisfy(key -> assertThat(ask("TOY.GET " + key)).isEqualTo(toy));
        assertThat(ask("PERSIST e")).isEqualTo(":1");
    }

    @Test
    void itNeedsACodeAndANameOfItsOwn() {
        for (int code : new int[] {0, Head.HASH, 6, 8, Head.TYPE_MAX + 1})
            assertThatThrownBy(() -> with(new ToyType(code, "Quora-toy"))).hasMessageEndingWith("is not free");
        assertThatThrownBy(() -> with(new ToyType(10, "HASH"))).hasMessageEndingWith("is not free");
    }

    @Test
    void itChecksItsOwnPayloadsAndGetsNoOthers() {
        assertThat(restoreEmpty("Quora-toy")).endsWith("ERR Bad data format");
        assertThat(restoreEmpty("Other-toy")).endsWith("a module's value, which cannot be kept here");
        assertThat(ask("EXISTS a")).isEqualTo(":0");
    }

    private String restoreEmpty(String type) {
        DumpWriter writer = DumpWriter.module(type, 1);
        writer.putNumber(ModuleFields.END);
        return Replies.toString(
                call("RESTORE", "a", "0", new String(writer.end().toByteArray(), ISO_8859_1)));
    }

    @Test
    void itMovesWithItsTable() {
        story.ask("TABLE CREATE t");
        story.ask("TOY.SET t:a " + SHORT);
        story.ask("TOY.SET t:b " + LONG);
        int former = story.placement("t").id();
        story.ask("TABLE ALTER t partition=range");
        story.await(() -> story.placement("t").id() != former);
        story.awaitRest();
        assertThat(ask("TOY.GET t:a")).isEqualTo(SHORT);
        assertThat(ask("TOY.GET t:b")).isEqualTo(LONG);
    }

    @ParameterizedTest
    @ValueSource(strings = {SHORT, LONG})
    void aFeedHasItsValue(String toy) {
        story.ask("TABLE ALTER default changes=1h");
        String cursor = text(Replies.elements(story.ask("CHANGES default NOW")).getFirst());
        story.ask("TOY.SET a " + toy);
        story.ask("DEL a");
        assertThat(Replies.elements(
                        Replies.elements(story.ask("CHANGES default " + cursor)).getLast()))
                .map(Replies::toString)
                .satisfiesExactly(
                        put -> assertThat(put).contains("put", "Quora-toy", toy),
                        del -> assertThat(del).contains("del", "Quora-toy"));
    }

    @Test
    void aBulkReadHasTheTextOfAShortOneAndTheTypeOfALongOne() {
        story.ask("TOY.SET a " + SHORT);
        story.ask("TOY.SET b " + LONG);
        var rows = new StringBuilder();
        for (Reply partition : Replies.elements(story.ask("BULK PLAN"))) {
            String token = text(Replies.elements(partition).getLast());
            rows.append(text(
                    Replies.elements(story.ask("BULK READ " + token + " 0")).get(1)));
        }
        assertThat(rows).contains("\1\1a\3" + SHORT, "\4\1b\11Quora-toy\0");
    }

    @Test
    void aBackupHasIt() {
        story.ask("TOY.SET a " + SHORT);
        story.ask("TOY.SET b " + LONG);
        var backup = new HandStore();
        List<OrderedStore.Outcome> outcomes = new ArrayList<>();
        story.node(1)
                .running()
                .runtime()
                .backup()
                .make(
                        (rows, then) -> backup.apply(new TreeMap<>(Map.of(0, rows)), then),
                        new Gaps(false),
                        outcomes::add);
        story.await(() -> {
            while (backup.step()) {}
            return !outcomes.isEmpty();
        });
        assertThat(outcomes).containsExactly(new OrderedStore.Outcome.Done());

        Node restored = Node.restored(backup, TYPES);
        assertThat(restored.ask("TOY.GET a")).isEqualTo(SHORT);
        assertThat(restored.ask("TOY.GET b")).isEqualTo(LONG);
    }
}
