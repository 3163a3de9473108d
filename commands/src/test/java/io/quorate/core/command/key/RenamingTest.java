package io.quorate.core.command.key;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.CommandRunner;
import io.quorate.core.command.ComparableReply;
import io.quorate.core.command.Reply;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `RENAME` leaves the elements of a large value in the slot of its former key.
class RenamingTest {
    private static final int ELEMENTS = 300;

    private final CommandRunner renamed = new CommandRunner(CommandRunner.Where.DISK, 1 << 20);

    /// Copies the elements, as a node does before `upgrade finish`.
    private final CommandRunner copied = new CommandRunner(CommandRunner.Where.STORE, 1 << 20);

    private void both(String... lines) {
        for (String line : lines) {
            byte[][] words = Arrays.stream(line.split(" ", -1))
                    .map(word -> word.getBytes(ISO_8859_1))
                    .toArray(byte[][]::new);
            Reply reply = renamed.run(words);
            assertThat(reply).as(line).isNotInstanceOf(Reply.Error.class);
            assertThat(ComparableReply.of(words, reply))
                    .as(line)
                    .isEqualTo(ComparableReply.of(words, copied.run(words)));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "HSET @ f# #, HDEL @ f#, HGETALL @",
        "HSETEX @ PXAT 1800000000# FIELDS 1 f# #, HPERSIST @ FIELDS 1 f#, HPEXPIRETIME @ FIELDS 2 f101 f399",
        "SADD @ m#, SREM @ m#, SMEMBERS @",
        "ZADD @ # m#, ZPOPMIN @, ZRANGE @ 0 -1 WITHSCORES",
        "RPUSH @ #, LREM @ -1 #, LRANGE @ 0 -1",
        "SETRANGE @ #00 #, APPEND @ #, GET @",
        "XADD @ #-0 f #, XDEL @ #-0, XRANGE @ - +",
    })
    void aValueIsTheSameAsIfItWereCopied(String adding, String changing, String reading) {
        copied.keepWayBack();
        for (int i = 100; i < 100 + ELEMENTS; i++) both(adding.replace("@", "a").replace("#", "" + i));
        both("PEXPIREAT a 1900000000000", "RENAME a b");
        assertThat(renamed.lastWrite().orElseThrow().changes()).hasSizeLessThan(10);

        int next = 100;
        String key = "b";
        for (String other : List.of("c", "a", "{a}d", "b")) {
            // At the end, few enough elements are left to return to the head row.
            for (int end = next + 65; next < end; next++)
                both(changing.replace("@", key).replace("#", "" + next));
            both(adding.replace("@", key).replace("#", "" + (next + ELEMENTS)), reading.replace("@", key));
            both("COPY " + key + " copy REPLACE", "RENAME " + key + " " + other, "PEXPIRETIME " + other);
            both(reading.replace("@", "copy"), reading.replace("@", other), "EXISTS " + key);
            key = other;
        }
    }
}
