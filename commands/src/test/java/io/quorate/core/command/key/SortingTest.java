package io.quorate.core.command.key;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.CommandRunner;
import io.quorate.core.command.KeyPattern;
import io.quorate.core.command.Reply;
import io.quorate.core.command.Transcript;
import io.quorate.core.partition.HashSlot;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Cases of `SORT` that [SequenceComparisonTest], which compares random ones with a real Redis, does not reach.
class SortingTest {
    @Test
    void elementsAreOrderedByWhatOtherKeysHold() {
        Transcript.play("""
            > RPUSH l 1 2 3
            (integer) 3
            > SET w1 30
            OK
            > SET w2 10
            OK
            > HSET h1 n one
            (integer) 1
            > HSET h2 n two
            (integer) 1
            > SORT l BY w* GET # GET h*->n
            1) "3"
            2) (nil)
            3) "2"
            4) "two"
            5) "1"
            6) "one"
            > SORT l BY w* DESC STORE l
            (integer) 3
            > LRANGE l 0 -1
            1) "1"
            2) "2"
            3) "3"
            > SORT l BY w* LIMIT 5 1 STORE l
            (integer) 0
            > EXISTS l
            (integer) 0
            """);
    }

    /// Each hash is too large for its head row: the rows of all hashes are fetched together, not one per run.
    @Test
    void aFieldOfManyLargeHashesIsFoundInAFewRuns() {
        var runner = new CommandRunner(CommandRunner.Where.DISK, 10_000);
        for (int i = 0; i < 200; i++) {
            runner.run(bytes("RPUSH"), bytes("l"), bytes("" + i));
            runner.run(bytes("HSET"), bytes("h" + i), bytes("n"), bytes("" + -i), bytes("long"), new byte[3_000]);
        }
        Reply first = runner.run(
                bytes("SORT"), bytes("l"), bytes("BY"), bytes("h*->n"), bytes("LIMIT"), bytes("0"), bytes("1"));
        assertThat(Transcript.print(first)).isEqualTo("1) \"199\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{a}*", "w:{a}:*", "{a}", "x{a}[*"})
    void aTagInFrontOfTheStarTellsTheSlot(String pattern) {
        assertThat(KeyPattern.slotOf(bytes(pattern))).isEqualTo(HashSlot.of(bytes("a")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"*{a}", "w_*", "{*}", "{}{a}*", "?{a}*"})
    void aPatternWithoutATagMatchesKeysInAnySlot(String pattern) {
        assertThat(KeyPattern.slotOf(bytes(pattern))).isEqualTo(KeyPattern.ANY_SLOT);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
