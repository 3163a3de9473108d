package io.quorate.core.command.zset;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.CommandRunner;
import io.quorate.core.command.Reply;
import io.quorate.core.command.Transcript;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A union or difference that is mostly one sorted set begins as its copy. The listing commands copy nothing.
class AmendingTest {
    private static final int MEMBERS = 1_500;

    private static String run(CommandRunner runner, String line) {
        Reply reply = runner.run(Stream.of(line.split(" ", -1))
                .map(word -> word.getBytes(ISO_8859_1))
                .toArray(byte[][]::new));
        assertThat(reply).as(line).isNotInstanceOf(Reply.Error.class);
        return Transcript.print(reply);
    }

    /// The large set has a deadline, and a cut that no sweep has passed.
    private static void fill(CommandRunner runner) {
        var random = new Random(1);
        for (int i = 0; i < MEMBERS; i++) run(runner, "ZADD large " + random.nextInt(500) + " m" + i);
        for (int i = 0; i < 35; i++) {
            run(runner, "ZADD few " + random.nextInt(600) + " m" + random.nextInt(2 * MEMBERS));
            run(runner, "SADD set m" + random.nextInt(2 * MEMBERS));
        }
        run(runner, "ZADD few -1 m1");
        run(runner, "SADD set m1");
        run(runner, "ZREMRANGEBYSCORE large 100 150");
        run(runner, "EXPIRE large 1000");
    }

    private static int addedRows(String line) {
        var runner = new CommandRunner(CommandRunner.Where.STORE, 1 << 20);
        fill(runner);
        run(runner, "PERSIST large");
        int before = runner.storedRows().size();
        run(runner, line);
        return runner.storedRows().size() - before;
    }

    /// A set that is built anew has fuller buckets than one that has grown, and so fewer rows.
    @Test
    void onlyASourceWithUnchangedScoresIsCopied() {
        int copied = addedRows("COPY large to");
        assertThat(addedRows("ZUNIONSTORE to 1 large")).isEqualTo(copied);
        assertThat(addedRows("ZDIFFSTORE to 2 large absent")).isEqualTo(copied);
        assertThat(addedRows("ZUNIONSTORE to 1 large WEIGHTS 2")).isLessThan(copied);
    }

    @ParameterizedTest
    @CsvSource({
        "to, ZUNION, 1 large",
        "to, ZUNION, 2 large few",
        "to, ZUNION, 4 few large absent set WEIGHTS 2 1 5 -3",
        "to, ZUNION, 3 set few large AGGREGATE MIN",
        "to, ZUNION, 2 few large WEIGHTS 1 2",
        "few, ZUNION, 2 few large AGGREGATE MAX",
        "large, ZUNION, 2 large set",
        "to, ZDIFF, 1 large",
        "to, ZDIFF, 4 large absent few set",
        "to, ZDIFF, 2 few large",
        "large, ZDIFF, 2 large few",
    })
    void theStoredSetIsTheListedOne(String key, String command, String sources) {
        for (boolean isWhole : new boolean[] {false, true}) {
            var runner =
                    new CommandRunner(CommandRunner.Where.DISK, new CommandLimits(1 << 20, isWhole ? 400 : 7, 1 << 20));
            fill(runner);
            if (isWhole) runner.enterTransaction();
            String listed = run(runner, command + " " + sources + " WITHSCORES");
            String count = run(runner, command + "STORE " + key + " " + sources);
            assertThat(run(runner, "ZRANGE " + key + " 0 -1 WITHSCORES")).isEqualTo(listed);
            assertThat(run(runner, "ZUNION 1 " + key + " WITHSCORES"))
                    .as("the rows by name")
                    .isEqualTo(listed);
            assertThat(run(runner, "ZCOUNT " + key + " -1000 10000"))
                    .as("the counts")
                    .isEqualTo(count);
            assertThat(run(runner, "TTL " + key)).endsWith("-1");
        }
    }
}
