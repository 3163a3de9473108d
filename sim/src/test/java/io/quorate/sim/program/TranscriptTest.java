package io.quorate.sim.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Reply;
import io.quorate.core.table.PipelineOrder;
import io.quorate.sim.program.Request.Command;
import io.quorate.sim.program.Transcript.Finding;
import io.quorate.sim.program.Transcript.Sent;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The check rejects planted faults, and accepts what faults and `pipeline-order=key` allow.
class TranscriptTest {
    private static final Reply UNCERTAIN = Reply.error("UNCERTAIN no majority");
    private static final Reply TRYAGAIN = Reply.error("TRYAGAIN no leader");

    private final Transcript transcript =
            new Transcript(new Program("-p", List.of(), List.of(), Map.of(), List.of(), Command.of("DEL a-p"), 1));

    private PipelineOrder order = PipelineOrder.CONNECTION;

    private Sent send(int connection, String line) {
        return transcript.send(connection, Command.of(line), order);
    }

    private static Reply values(String... texts) {
        return Reply.array(Stream.of(texts)
                .map(text -> text.equals("nil") ? Reply.NULL : Reply.bulk(text))
                .toList());
    }

    private void assertExplained(boolean isExplained) {
        assertThat(transcript.check(true)).isInstanceOf(isExplained ? Finding.Explained.class : Finding.Wrong.class);
    }

    @ParameterizedTest
    @EnumSource
    void aLaterWriteIsSeenFirstOnlyInTheOrderOfKeys(PipelineOrder promised) {
        order = promised;
        Sent first = send(1, "INCR a-p");
        Sent second = send(1, "INCR b-p");
        send(2, "MGET a-p b-p").answered(values("nil", "1"));
        first.answered(Reply.ONE);
        second.answered(Reply.ONE);
        assertExplained(order == PipelineOrder.KEY);
    }

    @ParameterizedTest
    @EnumSource
    void aMessageFollowsTheWritesBeforeIt(PipelineOrder promised) {
        order = promised;
        Sent write = send(1, "SET a-p v");
        Sent publish = send(1, "PUBLISH -p ready");
        transcript.received("ready");
        send(2, "GET a-p").answered(Reply.NULL);
        write.answered(Reply.OK);
        publish.answered(Reply.ONE);
        assertExplained(false);
    }

    @ParameterizedTest
    @EnumSource
    void anUndeclaredKeyStaysInOrder(PipelineOrder promised) {
        order = promised;
        var script = new Request.Script("", List.of(Command.of("SET A1 old")), List.of("a-p"), List.of("b-p"));
        Sent first = transcript.send(1, script, order);
        Sent second = send(1, "SET b-p new");
        first.answered(Reply.OK);
        second.answered(Reply.OK);
        send(2, "GET b-p").answered(Reply.bulk("old"));
        assertExplained(false);
    }

    @Test
    void anUncertainWriteMayTakeEffectLate() {
        send(1, "SET a-p old").answered(UNCERTAIN);
        send(1, "SET a-p new").answered(Reply.OK);
        send(2, "GET a-p").answered(Reply.bulk("new"));
        send(2, "GET a-p").answered(Reply.bulk("old"));
        assertExplained(true);
    }

    @Test
    void anUncertainWriteOvertakesNoAnsweredOne() {
        Sent first = send(1, "INCR a-p");
        Sent second = send(1, "INCR a-p");
        first.answered(Reply.integer(2));
        second.answered(UNCERTAIN);
        assertExplained(false);
    }

    @Test
    void aRefusedWriteLeavesNoTrace() {
        send(1, "SET a-p v").answered(TRYAGAIN);
        send(2, "GET a-p").answered(Reply.bulk("v"));
        assertExplained(false);
    }

    @Test
    void anErrorThatRedisLacksIsNoRefusal() {
        send(1, "MSET a-p v b-p v").answered(Reply.error("CROSSSLOT too many keys"));
        assertExplained(false);
    }

    @Test
    void aMessageProvesThatItsUncertainTransactionTookEffect() {
        var multi = new Request.Multi(List.of(Command.of("SET a-p v"), Command.of("PUBLISH -p ready")), false);
        transcript.send(1, multi, order);
        transcript.received("ready");
        send(2, "GET a-p").answered(Reply.NULL);
        assertExplained(false);
    }

    @Test
    void messagesOfAConnectionKeepTheirOrder() {
        send(1, "PUBLISH -p first").answered(Reply.ONE);
        send(1, "PUBLISH -p second").answered(Reply.ONE);
        transcript.received("second");
        transcript.received("first");
        assertExplained(false);
    }

    private void exec(Reply outcome) {
        Sent sent = transcript.send(1, new Request.Multi(List.of(Command.of("INCR b-p")), true), order);
        List.of(Reply.OK, Reply.QUEUED, outcome).forEach(sent::answered);
    }

    @Test
    void aWriteBreaksAWatch() {
        send(1, "WATCH a-p").answered(Reply.OK);
        send(2, "SET a-p v").answered(Reply.OK);
        exec(Reply.array(List.of(Reply.ONE)));
        assertExplained(false);
    }

    @Test
    void onlyFaultsAndMovesBreakAWatchWithoutAWrite() {
        send(1, "WATCH a-p").answered(Reply.OK);
        exec(Reply.NULL_ARRAY);
        assertExplained(false);
        assertThat(transcript.check(false)).isInstanceOf(Finding.Explained.class);
    }
}
