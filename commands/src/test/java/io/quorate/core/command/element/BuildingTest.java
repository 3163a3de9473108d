package io.quorate.core.command.element;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.CommandRunner;
import io.quorate.core.command.ComparableReply;
import io.quorate.core.command.Reply;
import io.quorate.core.command.Transcript;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuildingTest {
    private static final int ROWS_PER_TURN = 7;
    /// After the runner's time.
    private static final long LATER_MILLIS = 1_800_000_000_000L;

    private final CommandRunner runner = runner(CommandRunner.Where.DISK);
    private int pieces;

    private static CommandRunner runner(CommandRunner.Where where) {
        return new CommandRunner(where, new CommandLimits(1 << 20, ROWS_PER_TURN, 1 << 20));
    }

    private static Reply run(CommandRunner runner, String... words) {
        return runner.run(words(words));
    }

    private static byte[][] words(String... words) {
        byte[][] bytes = new byte[words.length][];
        for (int i = 0; i < bytes.length; i++) bytes[i] = words[i].getBytes(StandardCharsets.ISO_8859_1);
        return bytes;
    }

    private static int memberCount(CommandRunner runner, String key) {
        return ((Reply.Members) run(runner, "SMEMBERS", key)).elements().size();
    }

    private static String say(CommandRunner runner, String line) {
        return Transcript.print(run(runner, line.split(" ")));
    }

    /// Creates collections that are large enough to have rows of their own, each under a key of a different slot.
    private static void fill(CommandRunner runner) {
        for (int i = 0; i < 1_300; i++) {
            if (i < 300) say(runner, "SADD set m" + i);
            if (i % 3 == 0) say(runner, "SADD thirds m" + i);
            say(runner, "ZADD ranking " + i % 100 + " m" + i);
            if (i < 300) say(runner, "RPUSH list " + i % 250);
            if (i < 300) say(runner, "SETRANGE text " + 100 * i + " m" + i);
            if (i < 300) say(runner, "HSET hash f" + i + " " + i);
            if (i < 300) say(runner, "HSET timed f" + i + " " + i);
            if (i < 300) say(runner, "HPEXPIREAT timed " + (LATER_MILLIS + i % 50) + " FIELDS 1 f" + i);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "SUNIONSTORE to set thirds, SMEMBERS to",
        "SINTERSTORE to set thirds, SMEMBERS to",
        "SDIFFSTORE to set thirds, SMEMBERS to",
        "SDIFFSTORE set set thirds, SMEMBERS set",
        "ZUNIONSTORE to 3 ranking set thirds WEIGHTS 1 2 3, ZRANGE to 0 -1 WITHSCORES",
        "ZINTERSTORE to 2 ranking thirds AGGREGATE MAX, ZRANGE to 0 -1 WITHSCORES",
        "ZDIFFSTORE to 2 ranking set, ZRANGE to 0 -1 WITHSCORES",
        "ZRANGESTORE to ranking (3 90 BYSCORE, ZRANGE to 0 -1 WITHSCORES",
        "COPY hash to, HGETALL to",
        "COPY timed to, HGETALL to",
        "COPY ranking to, ZRANGE to 0 -1 WITHSCORES",
        "RENAME list to, LRANGE to 0 -1",
        "RENAMENX ranking to, ZRANGE to 0 -1 WITHSCORES",
        "LTRIM list 5 -140, LRANGE list 0 -1",
        "LTRIM list 200 280, LRANGE list 0 -1",
        "LREM list 0 30, LRANGE list 0 -1",
        "LREM list -1 140, LRANGE list 0 -1",
        "LINSERT list BEFORE 130 new, LRANGE list 0 -1",
        "LINSERT list AFTER 130 new, LRANGE list 0 -1",
        "SORT list DESC STORE to, LRANGE to 0 -1",
        "SORT list LIMIT 10 200 STORE list, LRANGE list 0 -1",
        "COPY text to, GET to",
        "RENAME text to, GET to",
        "ZREMRANGEBYRANK ranking 20 700, ZRANGE ranking 0 -1 WITHSCORES",
        "ZREMRANGEBYSCORE ranking -inf 50, ZRANGE ranking 0 -1 WITHSCORES",
    })
    void buildingInPiecesGivesTheSameValueAsInOne(String command, String question) {
        CommandRunner whole = runner(CommandRunner.Where.STORE);
        whole.enterTransaction();
        runner.keepWayBack(); // a list with gaps would not be built anew
        fill(whole);
        fill(runner);
        runner.between(() -> pieces++);
        assertThat(say(runner, command)).isEqualTo(say(whole, command));
        assertThat(pieces).isPositive();
        assertThat(contents(runner, question)).isEqualTo(contents(whole, question));
        if (!question.startsWith("ZRANGE")) return;
        String key = question.split(" ", 3)[1];
        for (int rank : new int[] {0, 1, 255, 256, 257, 500, 800, 1_200}) {
            String one = "ZRANGE " + key + " " + rank + " " + rank;
            assertThat(contents(runner, one)).isEqualTo(contents(whole, one));
        }
    }

    /// The value of a key as text, independent of any order that has no meaning.
    private static String contents(CommandRunner runner, String question) {
        byte[][] words = words(question.split(" "));
        return ComparableReply.of(words, runner.run(words));
    }

    @ParameterizedTest
    @CsvSource({"set", "ranking", "list", "hash", "timed"})
    void restoringInPiecesGivesTheDumpedValue(String key) {
        fill(runner);
        byte[] payload = ((Reply.Bulk) run(runner, "DUMP", key)).bytes();
        runner.between(() -> pieces++);
        assertThat(Transcript.print(runner.run(ascii("RESTORE"), ascii("to"), ascii("0"), payload)))
                .isEqualTo("OK");
        assertThat(pieces).isGreaterThan(10);
        assertThat(((Reply.Bulk) run(runner, "DUMP", "to")).bytes()).isEqualTo(payload);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @Test
    void aSortByOtherKeysIsStoredInOneTurnWhateverItsSize() {
        String large = "x".repeat(1 << 20);
        for (int i = 0; i < 9; i++) say(runner, "RPUSH list " + i + large.substring(2));
        runner.between(() -> pieces++);
        assertThat(say(runner, "SORT list BY weight_* STORE to")).isEqualTo("(integer) 9");
        assertThat(pieces).isZero();
    }

    @Test
    void noPieceReadsMoreThanATurnMay() {
        fill(runner);
        int before = runner.largestScan();
        say(runner, "SUNIONSTORE to set thirds");
        say(runner, "COPY hash to REPLACE");
        assertThat(runner.largestScan()).isEqualTo(before);
    }

    @Test
    void aBuildingStartsAgainIfItsSourceExpires() {
        fill(runner);
        say(runner, "PEXPIRE set 100");
        runner.between(() -> {
            if (++pieces == 5) runner.advance(101);
        });
        assertThat(say(runner, "SUNIONSTORE to set thirds")).isEqualTo("(integer) 434");
        assertThat(say(runner, "SCARD to")).isEqualTo("(integer) 434");
        assertThat(memberCount(runner, "to")).isEqualTo(434);
    }

    @Test
    void aCopyInterruptedByFlushAllLeavesNothing() {
        fill(runner);
        runner.between(() -> {
            if (++pieces == 5) say(runner, "FLUSHALL");
        });
        assertThat(say(runner, "COPY set to")).isEqualTo("(integer) 0");
        assertThat(say(runner, "DBSIZE")).isEqualTo("(integer) 0");
    }

    @Test
    void aRestoreInterruptedByFlushAllSucceeds() {
        fill(runner);
        byte[] payload = ((Reply.Bulk) run(runner, "DUMP", "set")).bytes();
        runner.between(() -> {
            if (++pieces == 5) say(runner, "FLUSHALL");
        });
        assertThat(Transcript.print(runner.run(ascii("RESTORE"), ascii("to"), ascii("0"), payload)))
                .isEqualTo("OK");
        assertThat(say(runner, "DBSIZE")).isEqualTo("(integer) 1");
        assertThat(memberCount(runner, "to")).isEqualTo(300);
    }
}
