package io.quorate.core.command.hash;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.CollidingKeys;
import io.quorate.core.command.CommandRunner;
import io.quorate.core.command.Reply;
import io.quorate.core.command.Transcript;
import io.quorate.core.partition.KeyHash;
import io.quorate.core.store.KeyEvents;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class FieldExpiryTest {
    @Test
    void deadlinesOfFieldsAreToldInSecondsAndMilliseconds() {
        Transcript.play("""
            > HTTL h FIELDS 1 a
            1) (integer) -2
            > HEXPIRE h 10 FIELDS 2 a b
            1) (integer) -2
            2) (integer) -2
            > HSET h a 1 b 2
            (integer) 2
            > HPEXPIRE h 1499 FIELDS 2 a c
            1) (integer) 1
            2) (integer) -2
            > HTTL h FIELDS 3 a b c
            1) (integer) 2
            2) (integer) -1
            3) (integer) -2
            > HPTTL h FIELDS 1 a
            1) (integer) 1499
            > HEXPIRETIME h FIELDS 1 a
            1) (integer) 1700000002
            > HPEXPIRETIME h FIELDS 1 a
            1) (integer) 1700000001499
            > HEXPIREAT h 1700000060 FIELDS 1 a
            1) (integer) 1
            > HPEXPIREAT h 1700000000001 FIELDS 1 b
            1) (integer) 1
            > HTTL h FIELDS 2 a b
            1) (integer) 60
            2) (integer) 1
            > HPERSIST h FIELDS 3 a a c
            1) (integer) 1
            2) (integer) -1
            3) (integer) -2
            > HPERSIST missing FIELDS 1 a
            1) (integer) -2
            > OBJECT ENCODING h
            "listpackex"
            """);
    }

    @Test
    void aFieldIsGoneAfterItsDeadlineAndTheKeyWithTheLastOne() {
        Transcript.play("""
            > HSET h a 1 b 2 c 3
            (integer) 3
            > HPEXPIRE h 100 FIELDS 1 a
            1) (integer) 1
            > HPEXPIRE h 200 FIELDS 2 b c
            1) (integer) 1
            2) (integer) 1
            ~ 100
            > HGET h a
            "1"
            ~ 1
            > HGET h a
            (nil)
            > HLEN h
            (integer) 2
            > HEXISTS h a
            (integer) 0
            > HGETALL h
            1) "b"
            2) "2"
            3) "c"
            4) "3"
            > HTTL h FIELDS 1 a
            1) (integer) -2
            > HDEL h a
            (integer) 0
            > HSETNX h a 4
            (integer) 1
            > HTTL h FIELDS 1 a
            1) (integer) -1
            > HDEL h a
            (integer) 1
            ~ 100
            > HRANDFIELD h
            (nil)
            > EXISTS h
            (integer) 0
            """);
    }

    @Test
    void whatWritesAFieldDecidesOverItsDeadline() {
        Transcript.play("""
            > HSET h a 1 b 2 c 3
            (integer) 3
            > HEXPIRE h 100 FIELDS 3 a b c
            1) (integer) 1
            2) (integer) 1
            3) (integer) 1
            > HSET h a 2
            (integer) 0
            > HINCRBY h b 1
            (integer) 3
            > HINCRBYFLOAT h c 0.5
            "3.5"
            > HTTL h FIELDS 3 a b c
            1) (integer) -1
            2) (integer) 100
            3) (integer) 100
            ~ 100001
            > HINCRBY h b 5
            (integer) 5
            > HTTL h FIELDS 2 b c
            1) (integer) -1
            2) (integer) -2
            """);
    }

    @Test
    void conditionsCompareWithTheDeadlineThereIs() {
        Transcript.play("""
            > HSET h a 1
            (integer) 1
            > HEXPIRE h 100 XX FIELDS 1 a
            1) (integer) 0
            > HEXPIRE h 100 GT FIELDS 1 a
            1) (integer) 0
            > HEXPIRE h 100 LT FIELDS 1 a
            1) (integer) 1
            > HEXPIRE h 100 NX FIELDS 1 a
            1) (integer) 0
            > HEXPIRE h 100 LT FIELDS 1 a
            1) (integer) 0
            > HEXPIRE h 200 gt FIELDS 1 a
            1) (integer) 1
            > HEXPIRE h 50 XX FIELDS 1 a
            1) (integer) 1
            > HTTL h FIELDS 1 a
            1) (integer) 50
            """);
    }

    @Test
    void aDeadlineThatHasComeDeletesTheField() {
        Transcript.play("""
            > HSET h a 1 b 2 c 3
            (integer) 3
            > HEXPIRE h 0 FIELDS 2 a a
            1) (integer) 2
            2) (integer) -2
            > HPEXPIREAT h 1 FIELDS 1 b
            1) (integer) 2
            > HGETALL h
            1) "c"
            2) "3"
            > HEXPIREAT h 0 FIELDS 1 c
            1) (integer) 2
            > EXISTS h
            (integer) 0
            """);
    }

    @Test
    void wrongArgumentsAreRefusedAsRedisRefusesThem() {
        Transcript.play("""
            > SET s 1
            OK
            > HEXPIRE s x FIELDS 1 a
            (error) WRONGTYPE Operation against a key holding the wrong kind of value
            > HTTL s FIELDS 1 a
            (error) WRONGTYPE Operation against a key holding the wrong kind of value
            > HPERSIST s FIELDS 1 a
            (error) WRONGTYPE Operation against a key holding the wrong kind of value
            > HEXPIRE h 10 FIELDS 1
            (error) ERR wrong number of arguments for 'hexpire' command
            > HEXPIRE h x FIELDS 1 a
            (error) ERR value is not an integer or out of range
            > HEXPIRE h -1 FIELDS 1 a
            (error) ERR invalid expire time, must be >= 0
            > HEXPIRE h 70368744178 FIELDS 1 a
            (error) ERR invalid expire time in 'hexpire' command
            > HPEXPIREAT h 70368744177664 FIELDS 1 a
            (error) ERR invalid expire time in 'hpexpireat' command
            > HPEXPIREAT h 70368744177663 FIELDS 1 a
            1) (integer) -2
            > HEXPIRE h 10 NX XX FIELDS 1 a
            (error) ERR Mandatory argument FIELDS is missing or not at the right position
            > HEXPIRE h 10 NX FIELDS 0 a
            (error) ERR Parameter `numFields` should be greater than 0
            > HEXPIRE h 10 FIELDS 2 a
            (error) ERR The `numfields` parameter must match the number of arguments
            > HEXPIRE h 10 NX FIELDS 1
            (error) ERR The `numfields` parameter must match the number of arguments
            > HTTL h FIELD 1 a
            (error) ERR Mandatory argument FIELDS is missing or not at the right position
            > HTTL h FIELDS x a
            (error) ERR Number of fields must be a positive integer
            > HPERSIST h FIELDS 2 a
            (error) ERR The `numfields` parameter must match the number of arguments
            """);
    }

    @Test
    void deadlinesOfFieldsGoWithTheKey() {
        Transcript.play("""
            > HSET {h}1 a 1 b 2
            (integer) 2
            > HEXPIRE {h}1 100 FIELDS 1 a
            1) (integer) 1
            > COPY {h}1 {h}2
            (integer) 1
            > RENAME {h}1 {h}3
            OK
            > RENAME {h}3 other
            OK
            > MOVE other 1
            (integer) 1
            > SELECT 1
            OK
            > HTTL other FIELDS 2 a b
            1) (integer) 100
            2) (integer) -1
            > SELECT 0
            OK
            > HTTL {h}2 FIELDS 2 a b
            1) (integer) 100
            2) (integer) -1
            > EXPIRE {h}2 50
            (integer) 1
            > HTTL {h}2 FIELDS 1 a
            1) (integer) 100
            > HEXPIRE {h}2 50 FIELDS 1 b
            1) (integer) 1
            > PERSIST {h}2
            (integer) 1
            ~ 50001
            > HGETALL {h}2
            1) "a"
            2) "1"
            """);
    }

    @Test
    void aNewHashDoesNotGetTheDeadlineOfOneThatHasExpiredFieldByField() {
        Transcript.play("""
            > HSET h a 1
            (integer) 1
            > EXPIRE h 1000
            (integer) 1
            > HPEXPIRE h 5 FIELDS 1 a
            1) (integer) 1
            ~ 6
            > HSET h b 1
            (integer) 1
            > TTL h
            (integer) -1
            > HLEN h
            (integer) 1
            """);
    }

    /// The rows of deadlines begin where the field with the highest hash would lie.
    @Test
    void theFieldWithTheHighestHashIsFoundBesideDeadlines() {
        byte[] highest = CollidingKeys.near(2, 0x0000_FFFF_FFFF_FFFFL - 0x5678_9a00_0000L)
                .getLast();
        assertThat(KeyHash.of(highest) & 0xFFFF_FFFF_FFFFL).isEqualTo(0xFFFF_FFFF_FFFFL);
        var runner = new CommandRunner(CommandRunner.Where.DISK, 1_000);
        for (int i = 0; i < 200; i++) run(runner, "HSET h field" + i + " 1");
        runner.run(bytes("HSET"), bytes("h"), highest, bytes("2"));
        run(runner, "HEXPIRE h 10 FIELDS 2 field1 field2");
        assertThat(Transcript.print(runner.run(bytes("HGET"), bytes("h"), highest)))
                .isEqualTo("\"2\"");
        assertThat(((Reply.Array) runner.run(bytes("HKEYS"), bytes("h"))).elements())
                .hasSize(201);
        var lastPlace = bytes("" + 0xFFFF_FFFF_FFFFL);
        var page = (Reply.Array) runner.run(bytes("HSCAN"), bytes("h"), lastPlace);
        assertThat(Transcript.print(page.elements().getLast())).endsWith("2) \"2\"");
        runner.run(bytes("HPEXPIRE"), bytes("h"), bytes("5"), bytes("FIELDS"), bytes("1"), highest);
        runner.advance(6);
        assertThat(runner.run(bytes("HGET"), bytes("h"), highest)).isEqualTo(Reply.NULL);
        assertThat(runner.run(bytes("HLEN"), bytes("h"))).isEqualTo(Reply.integer(200));
    }

    /// A cursor cannot point between two fields with the same place, and there is none behind the last place.
    @Test
    void aScanEndsBehindFieldsThatShareTheLastPlace() {
        var runner = new CommandRunner(CommandRunner.Where.DISK, 1_000);
        for (int i = 0; i < 200; i++) run(runner, "HSET h field" + i + " 1");
        for (long hash = 0x0000_FFFF_FFFF_FFFEL; hash <= 0x0000_FFFF_FFFF_FFFFL; hash++) {
            byte[] field = CollidingKeys.near(2, hash - 0x5678_9a00_0000L).getLast();
            assertThat(KeyHash.of(field) & 0xFFFF_FFFF_FFFFL).isEqualTo(hash);
            runner.run(bytes("HSET"), bytes("h"), field, bytes("2"));
        }
        run(runner, "HEXPIRE h 10 FIELDS 1 field1");
        int found = 0;
        int calls = 0;
        byte[] cursor = bytes("0");
        do {
            var page = (Reply.Array) runner.run(bytes("HSCAN"), bytes("h"), cursor, bytes("COUNT"), bytes("1"));
            cursor = ((Reply.Bulk) page.elements().getFirst()).bytes();
            found += ((Reply.Array) page.elements().getLast()).elements().size() / 2;
        } while (!Arrays.equals(cursor, bytes("0")) && ++calls < 300);
        assertThat(found).isEqualTo(202);
    }

    @Test
    void aRandomFieldIsFoundWithoutReadingAllAlthoughSomeAreHidden() {
        var runner = new CommandRunner(CommandRunner.Where.DISK, 1_000);
        for (int i = 0; i < 5_000; i++) run(runner, "HSET h field" + i + " 1");
        for (int i = 0; i < 1_000; i++) run(runner, "HPEXPIRE h 5 FIELDS 1 field" + i);
        runner.advance(6);
        for (String count : List.of("1", "20", "-20")) {
            Reply.Array picked = (Reply.Array) runner.run(bytes("HRANDFIELD"), bytes("h"), bytes(count));
            assertThat(picked.elements()).hasSize(Math.abs(Integer.parseInt(count)));
            for (Reply name : picked.elements()) {
                String field = new String(((Reply.Bulk) name).bytes(), StandardCharsets.UTF_8);
                assertThat(Integer.parseInt(field.substring("field".length()))).isGreaterThanOrEqualTo(1_000);
            }
        }
        assertThat(runner.largestScan()).isLessThan(4_000);
    }

    @Test
    void aCursorBehindAllPlacesEndsTheScanOfAHashThatHidesFields() {
        var runner = new CommandRunner(CommandRunner.Where.STORE, 1_000);
        for (int i = 0; i < 500; i++) run(runner, "HSET h field" + i + " 1");
        for (int i = 0; i < 300; i++) run(runner, "HPEXPIRE h 5 FIELDS 1 field" + i);
        runner.advance(6);
        var page = (Reply.Array) runner.run(bytes("HSCAN"), bytes("h"), bytes(Long.toString(1L << 48)));
        assertThat(((Reply.Array) page.elements().getLast()).elements()).isEmpty();
    }

    @Test
    void moreRandomFieldsThanAreLeftAreAllThatAreLeft() {
        var runner = new CommandRunner(CommandRunner.Where.DISK, 1_000);
        for (int i = 0; i < 2_000; i++) run(runner, "HSET h field" + i + " 1");
        for (int i = 0; i < 1_990; i++) run(runner, "HPEXPIRE h 5 FIELDS 1 field" + i);
        runner.advance(6);
        assertThat(((Reply.Array) runner.run(bytes("HRANDFIELD"), bytes("h"), bytes("50"))).elements())
                .hasSize(10);
        assertThat(((Reply.Array) runner.run(bytes("HRANDFIELD"), bytes("h"), bytes("-50"))).elements())
                .hasSize(50);
    }

    @Test
    void aSortByFieldsAnnouncesOnlyWhatItStores() {
        var runner = new CommandRunner(CommandRunner.Where.STORE, 1_000);
        run(runner, "RPUSH list 1");
        run(runner, "HSET weight1 a 1 b 2");
        run(runner, "HPEXPIRE weight1 5 FIELDS 1 a");
        runner.advance(6);
        List<String> events = new ArrayList<>();
        runner.keyEvents().want(EnumSet.allOf(KeyEvents.Type.class));
        runner.keyEvents().listen((event, key) -> events.add(event + " " + key));
        run(runner, "SORT list BY weight*->b STORE to");
        assertThat(events).containsExactly("hexpired weight1", "new to", "sortstore to");
    }

    @Test
    void eventsNameWhatHappensToFields() {
        var runner = new CommandRunner(CommandRunner.Where.STORE, 1_000);
        List<String> events = new ArrayList<>();
        runner.keyEvents().want(EnumSet.allOf(KeyEvents.Type.class));
        runner.keyEvents().listen((event, key) -> events.add(event + " " + key));
        run(runner, "HSET h a 1 b 2 c 3");
        run(runner, "HEXPIRE h 10 FIELDS 1 a");
        run(runner, "HEXPIRE h 10 NX FIELDS 2 a d");
        run(runner, "HPERSIST h FIELDS 1 a");
        run(runner, "HPERSIST h FIELDS 1 a");
        run(runner, "HEXPIRE h 0 FIELDS 1 a");
        run(runner, "HPEXPIRE h 5 FIELDS 1 b");
        run(runner, "HPEXPIRE h 9 FIELDS 1 c");
        runner.advance(6);
        run(runner, "HGET h b");
        runner.advance(4);
        run(runner, "HGET h c");
        assertThat(events)
                .containsExactly(
                        "new h",
                        "hset h",
                        "hexpire h",
                        "hpersist h",
                        "hdel h",
                        "hexpire h",
                        "hexpire h",
                        "hexpired h",
                        "hexpired h",
                        "del h");
    }

    private static void run(CommandRunner runner, String command) {
        byte[][] arguments =
                List.of(command.split(" ")).stream().map(FieldExpiryTest::bytes).toArray(byte[][]::new);
        assertThat(runner.run(arguments)).isNotInstanceOf(Reply.Error.class);
    }

    private static byte[] bytes(String word) {
        return word.getBytes(StandardCharsets.UTF_8);
    }
}
