package io.quorate.core.command.key;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.CommandRunner;
import io.quorate.core.command.ComparableReply;
import io.quorate.core.command.ComparisonSeed;
import io.quorate.core.command.RandomFieldExpiry;
import io.quorate.core.command.RandomStreams;
import io.quorate.core.command.RandomValue;
import io.quorate.core.command.RedisServer;
import io.quorate.core.command.RedisVersion;
import io.quorate.core.command.Reply;
import io.quorate.core.command.RestoreFuzz;
import io.quorate.core.command.Transcript;
import io.quorate.core.rdb.Payloads;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Values that pass from a real Redis through Quorate and back, and payloads that no Redis has written.
@Tag("slow")
class DumpsTest {
    private static final long VALUE_BYTES_MAX = 1 << 20;
    private static final int VALUES = 150;
    private static final int STREAMS = 30;
    private static final int TIMED_HASHES = 50;
    private static final int DAMAGED_PAYLOADS = 20_000;
    private static final String[] ZIPLIST = {
        "0161", "f2", "fe64", "c0e803", "f0a08601", "f0ffffff", "fefe", "d000943577", "e000e40b5402000000", "00"
    };

    /// Covers small and large nodes of a list, strings with and without compression, and small collections packed or
    /// not.
    @ParameterizedTest
    @CsvSource({"-2, yes, 128", "3, no, 4"})
    void dumpsOfRedisAreRestored(String nodeSize, String isCompressed, String packed, @TempDir Path folder)
            throws IOException {
        String[] options = {
            "--enable-debug-command", "yes", "--rdbcompression", isCompressed,
            "--list-max-listpack-size", nodeSize, "--list-compress-depth", "1",
            "--hash-max-listpack-entries", packed, "--zset-max-listpack-entries", packed
        };
        try (RedisServer redis = RedisServer.start(folder, options)) {
            var random = new SplittableRandom(ComparisonSeed.of(nodeSize));
            CommandRunner.Where[] places = CommandRunner.Where.values();
            for (int i = 0; i < VALUES; i++) {
                redis.run("DEL", "key");
                var value = new RandomValue(random);
                redis.runAll(value.commands());
                CommandRunner.Where where = places[i % places.length];
                take(redis, "back", passed(payload(redis.run("DUMP", "key")), where));
                assertThat(digest(redis, "back")).as(value.toString()).isEqualTo(digest(redis, "key"));
            }
        }
    }

    /// Restores a value here, and dumps it again.
    private static byte[] passed(byte[] payload, CommandRunner.Where where) {
        return payload(holding(payload, where).run(bytes("DUMP"), bytes("k")));
    }

    private static CommandRunner holding(byte[] payload, CommandRunner.Where where) {
        var ours = new CommandRunner(where, VALUE_BYTES_MAX);
        ours.run(bytes("RPUSH"), bytes("k"), bytes("former"), new byte[3_000]);
        assertThat(restore(ours, payload)).isEqualTo(Reply.OK);
        return ours;
    }

    private static void take(RedisServer redis, String key, byte[] payload) throws IOException {
        assertThat(redis.run(bytes("RESTORE"), bytes(key), bytes("0"), payload, bytes("REPLACE")))
                .isEqualTo(Reply.OK);
    }

    private static String digest(RedisServer redis, String key) throws IOException {
        return Transcript.print(redis.run("DEBUG", "DIGEST-VALUE", key)) + Transcript.print(redis.run("TYPE", key));
    }

    @Test
    void dumpsOfOlderServersAreReadAsByRedis(@TempDir Path folder) throws IOException {
        byte[] ziplist = Payloads.ziplist(ZIPLIST);
        byte[] scored = Payloads.ziplist("0161", "03312e35", "0162", "f3");
        String long14 = "4100" + "78".repeat(256);
        String text = HexFormat.of().formatHex(bytes("1.25"));
        byte[][] payloads = {
            Payloads.packed(10, ziplist),
            Payloads.packed(10, Payloads.ziplist(long14, "0161", "8000000100" + "79".repeat(256))),
            Payloads.packed(13, ziplist),
            Payloads.packed(12, scored),
            Payloads.of(HexFormat.of().parseHex("0e02" + packedString(ziplist) + packedString(scored))),
            Payloads.of(HexFormat.of().parseHex("0303" + "0161" + "04" + text + "0162" + "fe" + "0163" + "ff")),
        };
        try (RedisServer redis = RedisServer.start(folder, "--enable-debug-command", "yes")) {
            for (byte[] payload : payloads) {
                take(redis, "key", payload);
                take(redis, "back", passed(payload, CommandRunner.Where.STORE));
                assertThat(digest(redis, "back")).isEqualTo(digest(redis, "key"));
            }
        }
    }

    /// Streams with groups, from Redis to here and back.
    @ParameterizedTest
    @EnumSource
    void streamsGoThereAndBack(CommandRunner.Where where, @TempDir Path folder) throws IOException {
        try (RedisServer redis = RedisServer.start(folder, "--enable-debug-command", "yes")) {
            var random = new SplittableRandom(ComparisonSeed.of(where.name()));
            for (int i = 0; i < STREAMS; i++) {
                redis.run("DEL", "key");
                redis.run("XADD", "key", "1", "n", "1");
                var streams = new RandomStreams(random, () -> "key", redis.version());
                List<byte[][]> commands = new ArrayList<>();
                for (int left = random.nextInt(300); left > 0; left--) commands.add(bytes(streams.next()));
                redis.runAll(commands);
                CommandRunner ours = holding(payload(redis.run("DUMP", "key")), where);
                assertThat(stream(ours, redis.version())).isEqualTo(stream(redis));
                take(redis, "key", payload(ours.run(bytes("DUMP"), bytes("k"))));
                // The form that Redis 7.0 restores does not say whether a consumer has ever got an entry.
                assertThat(stream(ours, redis.version()).replace("\"active-time\" :-1 ", ""))
                        .isEqualTo(stream(redis));
            }
        }
    }

    private static String stream(RedisServer redis) throws IOException {
        byte[][] request = bytes(List.of("XINFO", "STREAM", "key", "FULL", "COUNT", "0"));
        return ComparableReply.of(redis.version(), request, redis.run(request));
    }

    private static String stream(CommandRunner ours, RedisVersion version) {
        byte[][] request = bytes(List.of("XINFO", "STREAM", "k", "FULL", "COUNT", "0"));
        return ComparableReply.of(version, request, ours.run(request));
    }

    /// Small and large hashes with deadlines of fields, from Redis to here and back.
    @ParameterizedTest
    @EnumSource
    void deadlinesOfFieldsGoThereAndBack(CommandRunner.Where where, @TempDir Path folder) throws IOException {
        try (RedisServer redis = RedisServer.start(folder, "--hash-max-listpack-entries", "20")) {
            redis.requireFollowedVersion();
            var random = new SplittableRandom(ComparisonSeed.of(where.name()));
            for (int i = 0; i < TIMED_HASHES; i++) {
                List<String> fields = IntStream.rangeClosed(0, random.nextInt(1 << random.nextInt(9)))
                        .mapToObj(field -> field % 2 == 0 ? "" + field : "f" + field)
                        .toList();
                redis.run("DEL", "k");
                List<byte[][]> commands = new ArrayList<>();
                for (String field : fields) commands.add(bytes(List.of("HSET", "k", field, "" + random.nextLong())));
                var expiry = new RandomFieldExpiry(random, () -> "k", () -> fields.get(random.nextInt(fields.size())));
                for (int left = fields.size(); left > 0; left--) commands.add(bytes(expiry.next()));
                commands.add(bytes(List.of("HSET", "k", "last", "never deleted")));
                redis.runAll(commands);
                CommandRunner ours = holding(payload(redis.run("DUMP", "k")), where);
                assertSameHash(redis, ours, fields);
                take(redis, "k", payload(ours.run(bytes("DUMP"), bytes("k"))));
                assertSameHash(redis, ours, fields);
            }
        }
    }

    private static void assertSameHash(RedisServer redis, CommandRunner ours, List<String> fields) throws IOException {
        byte[][] all = bytes(List.of("HGETALL", "k"));
        assertThat(ComparableReply.of(all, ours.run(all))).isEqualTo(ComparableReply.of(all, redis.run(all)));
        List<String> words = new ArrayList<>(List.of("HPEXPIRETIME", "k", "FIELDS", "" + fields.size()));
        words.addAll(fields);
        assertThat(ours.run(bytes(words))).isEqualTo(redis.run(bytes(words)));
    }

    private static byte[][] bytes(List<String> words) {
        return words.stream().map(DumpsTest::bytes).toArray(byte[][]::new);
    }

    private static String packedString(byte[] packed) {
        return HexFormat.of().toHexDigits((byte) packed.length) + HexFormat.of().formatHex(packed);
    }

    /// Lengths around those at which the encoded length needs one byte more.
    @ParameterizedTest
    @ValueSource(ints = {63, 125, 126, 127, 4_095, 16_378, 16_383, 2_097_146, 2_097_151})
    void elementsOfAnyLengthGoThereAndBack(int length, @TempDir Path folder) throws IOException {
        String longest = "" + (4 << 20);
        String[] options = {
            "--enable-debug-command", "yes", "--hash-max-listpack-value", longest, "--zset-max-listpack-value", longest
        };
        try (RedisServer redis = RedisServer.start(folder, options)) {
            for (int size = length - 1; size <= length + 1; size++) {
                String element = "x".repeat(size);
                redis.run("DEL", "list", "hash", "zset");
                redis.run("RPUSH", "list", "first", element, "last");
                redis.run("HSET", "hash", "first", element, "field", "1");
                redis.run("ZADD", "zset", "1", element, "2", "last");
                for (String key : List.of("list", "hash", "zset")) {
                    var ours = new CommandRunner(CommandRunner.Where.STORE, 4 << 20);
                    assertThat(restore(ours, payload(redis.run("DUMP", key))))
                            .as("%s with an element of %d bytes", key, size)
                            .isEqualTo(Reply.OK);
                    take(redis, "back", payload(ours.run(bytes("DUMP"), bytes("k"))));
                    assertThat(digest(redis, "back")).isEqualTo(digest(redis, key));
                }
            }
        }
    }

    /// Redis 7.4 and 8, Valkey 9 and 10, and a future version: the encodings of existing types do not change.
    @ParameterizedTest
    @ValueSource(ints = {1, 6, 12, 13, 80, 81, 82, 200})
    void knownFormsAreReadInAnyVersion(int version) {
        var runner = new CommandRunner(CommandRunner.Where.STORE, VALUE_BYTES_MAX);
        byte[] string = HexFormat.of().parseHex("000161");
        assertThat(restore(runner, Payloads.of(string, version))).isEqualTo(Reply.OK);
        assertThat(Transcript.print(runner.run(bytes("GET"), bytes("k")))).isEqualTo("\"a\"");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1c | 14 | an array, which cannot be kept here",
                "16 | 12 | a hash with fields that expire, which cannot be kept here",
                "18 | 82 | a set with members that expire, which cannot be kept here",
                "1a | 82 | written in RDB version 82, in a format that is not known here",
                "63 | 14 | written in RDB version 14, in a format that is not known here",
            })
    void unknownFormsAreNamedWithTheirVersion(String form, int version, String why) {
        var runner = new CommandRunner(CommandRunner.Where.STORE, VALUE_BYTES_MAX);
        assertThat(restore(runner, Payloads.of(HexFormat.of().parseHex(form + "0000"), version)))
                .isEqualTo(Reply.error("ERR Bad data format: " + why));
    }

    /// The two forms of Redis 7.4 for a hash of which a field expires at the first and another 3 s behind it.
    @Test
    void deadlinesOfFieldsAreRestoredAndDumped() {
        String first = "a0eee6cf8b010000";
        byte[] plain = Payloads.of(
                HexFormat.of().parseHex("18" + first + "03" + "0101610131" + "0001620132" + "4bb901630133"), 12);
        byte[] listpack = Payloads.listpack(
                "816102",
                "0101",
                "f4" + first + "09",
                "816202",
                "0201",
                "0001",
                "816302",
                "0301",
                "f458fae6cf8b01000009");
        byte[] packed = Payloads.of(HexFormat.of().parseHex("19" + first + packedString(listpack)), 12);
        for (byte[] payload : List.of(plain, packed)) {
            var runner = new CommandRunner(CommandRunner.Where.STORE, VALUE_BYTES_MAX);
            assertThat(restore(runner, payload)).isEqualTo(Reply.OK);
            Reply deadlines = runner.run(bytes(List.of("HPEXPIRETIME", "k", "FIELDS", "3", "a", "b", "c")));
            assertThat(deadlines)
                    .isEqualTo(Reply.array(List.of(
                            Reply.integer(1_700_000_100_000L), Reply.integer(-1), Reply.integer(1_700_000_103_000L))));
            assertThat(payload(runner.run(bytes("DUMP"), bytes("k")))).isEqualTo(plain);
        }
    }

    @Test
    void aHashWithoutDeadlinesIsDumpedAsBefore() {
        Transcript.play("""
            > HSET h a 1
            (integer) 1
            > HSET timed a 1
            (integer) 1
            > HEXPIRE timed 100 FIELDS 1 a
            1) (integer) 1
            > HPERSIST timed FIELDS 1 a
            1) (integer) 1
            > DUMP h
            "\\x04\\x01\\x01a\\x011\\x0a\\x00\\xae6]h:x\\xdd\\x10"
            > DUMP timed
            "\\x04\\x01\\x01a\\x011\\x0a\\x00\\xae6]h:x\\xdd\\x10"
            """);
    }

    /// Redis stores small sets in this form since 7.2.
    @Test
    void aSetInAListpackIsRead() {
        var runner = new CommandRunner(CommandRunner.Where.STORE, VALUE_BYTES_MAX);
        assertThat(restore(runner, Payloads.packed(20, Payloads.listpack("816102", "0501", "dfff02"))))
                .isEqualTo(Reply.OK);
        Reply found = runner.run(bytes("SMISMEMBER"), bytes("k"), bytes("a"), bytes("5"), bytes("-1"));
        assertThat(found).isEqualTo(Reply.array(List.of(Reply.ONE, Reply.ONE, Reply.ONE)));
    }

    @Test
    void restoreIsRefusedAsRedisRefusesIt() {
        // Redis 7.0.15 gives the same replies, including the payload.
        Transcript.play("""
            > SET a a
            OK
            > DUMP a
            "\\x00\\x01a\\x0a\\x00\\xbf\\xfe\\xef\\x9b\\x8f6}\\xb4"
            > DUMP b
            (nil)
            > RESTORE a 0 x
            (error) BUSYKEY Target key name already exists.
            > RESTORE b 0 x
            (error) ERR DUMP payload version or checksum are wrong
            > RESTORE b -1 x
            (error) ERR Invalid TTL value, must be >= 0
            > RESTORE b x x
            (error) ERR value is not an integer or out of range
            > RESTORE b 0 x IDLETIME
            (error) ERR syntax error
            > RESTORE b 0 x IDLETIME -1
            (error) ERR Invalid IDLETIME value, must be >= 0
            > RESTORE b 0 x FREQ 256
            (error) ERR Invalid FREQ value, must be >= 0 and <= 255
            > RESTORE b 0 x FREQ 2 IDLETIME 1
            (error) ERR syntax error
            > RESTORE b 0 "\\x00\\x01a\\x0a\\x00\\xbf\\xfe\\xef\\x9b\\x8f6}\\xb4" FREQ 2
            OK
            > RESTORE b 1000 "\\x00\\x01a\\x0a\\x00\\xbf\\xfe\\xef\\x9b\\x8f6}\\xb4" REPLACE IDLETIME 5
            OK
            > PTTL b
            (integer) 1000
            > RESTORE b 1000 "\\x00\\x01a\\x0a\\x00\\xbf\\xfe\\xef\\x9b\\x8f6}\\xb4" REPLACE ABSTTL
            OK
            > EXISTS b
            (integer) 0
            > RESTORE b 4000000000000 "\\x00\\x01a\\x0a\\x00\\xbf\\xfe\\xef\\x9b\\x8f6}\\xb4" ABSTTL
            OK
            > PEXPIRETIME b
            (integer) 4000000000000
            > GET b
            "a"
            """);
    }

    /// A module's value, and hashes with fields that expire, as previews of Redis 7.4 wrote them.
    @ParameterizedTest
    @ValueSource(strings = {"07", "16", "17"})
    void unsupportedTypesAreNamed(String form) {
        var runner = new CommandRunner(CommandRunner.Where.STORE, VALUE_BYTES_MAX);
        Reply refused = restore(runner, Payloads.of(HexFormat.of().parseHex(form + "0000")));
        assertThat(Transcript.print(refused))
                .startsWith("(error) ERR Bad data format: a")
                .endsWith("cannot be kept here");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "00", // no value
                "0080ffffffff61", // a string of 4 GiB
                "00817fffffffffffffff61", // of 8 EiB
                "0081ffffffffffffffff61", // of a negative length
                "00c303817fffffffffffffff000061", // compressed, of 8 EiB
                "00c30380ffffffff000061", // compressed, of 4 GiB
                "00c30302e00061", // a copy from before the beginning of the output
                "00c4", // a string of unknown encoding
                "0180ffffffff0161", // a list of 4 Gi elements
                "01817fffffffffffffff0161",
                "0100", // an empty list
                "04010161", // a field without a value
                "05010161000000000000f87f", // a score that is not a number
                "12817fffffffffffffff", // nodes without end
                "0b080200000000000080", // numbers without end
                "0b080300000000000000", // of three bytes each
                "10080800000000000081", // a listpack without an end
                "ff00"
            })
    void unreadableDumpsAreRefusedWithoutAWrite(String value) {
        var runner = new CommandRunner(CommandRunner.Where.STORE, VALUE_BYTES_MAX);
        assertThat(restore(runner, Payloads.of(HexFormat.of().parseHex(value))))
                .isEqualTo(Reply.error("ERR Bad data format"));
        assertThat(runner.lastWrite()).isEmpty();
    }

    @Test
    void theFuzzTargetReachesTheEntriesOfAStream() {
        // One entry, none removed, one name, "a", and no more; then its flags, id, value "b", and number of elements.
        byte[] elements = HexFormat.of()
                .parseHex("0101" + "0001" + "0101" + "816102" + "0001" + "0201" + "0001" + "0001" + "816202" + "0401");
        byte[] input = new byte[1 + elements.length];
        input[0] = RestoreFuzz.STREAM;
        System.arraycopy(elements, 0, input, 1, elements.length);
        RestoreFuzz.fuzzerTestOneInput(input);
        assertThat(Transcript.print(RestoreFuzz.left("XRANGE", "k", "-", "+"))).contains("1-1", "a", "b");
    }

    @Test
    void theFuzzTargetReachesTheGroupsOfAStream() {
        String id = "0000000000000001" + "0000000000000001";
        String time = "1122334455660000";
        // One group, "g", which has delivered up to 1-1: one pending entry, and the consumer "c1", which holds it.
        String groups = "01" + "0167" + "0101" + "01" + id + time + "01" + "01" + "026331" + time + "01" + id;
        byte[] input = HexFormat.of().parseHex("00" + groups);
        input[0] = RestoreFuzz.GROUPS;
        RestoreFuzz.fuzzerTestOneInput(input);
        assertThat(Transcript.print(RestoreFuzz.left("XPENDING", "k", "g"))).contains("1-1", "c1");
    }

    /// A damaged payload with a valid checksum is refused, or read as a value that can be dumped.
    @Test
    void damagedPayloadsHarmNobody() {
        var random = new SplittableRandom(1);
        var source = new CommandRunner(CommandRunner.Where.STORE, VALUE_BYTES_MAX);
        byte[] listpack = Payloads.listpack("816102", "0501", "dfff02", "f1010203", "f201020304", "e0016102");
        byte[][] payloads = {
            Payloads.packed(16, listpack),
            Payloads.packed(17, listpack),
            Payloads.packed(13, Payloads.ziplist(ZIPLIST)),
            Payloads.packed(10, Payloads.ziplist(ZIPLIST)),
            Payloads.of(HexFormat.of().parseHex("0102c30504026162e000c07b")),
            new byte[0], // a stream: see below
        };
        source.run(bytes(List.of("XADD", "s", "1-1", "a", "1")));
        source.run(bytes(List.of("XADD", "s", "5-0", "b", "2")));
        source.run(bytes(List.of("XGROUP", "CREATE", "s", "g", "0")));
        source.run(bytes(List.of("XREADGROUP", "GROUP", "g", "c", "STREAMS", "s", ">")));
        payloads[payloads.length - 1] = payload(source.run(bytes(List.of("DUMP", "s"))));
        for (int i = 0; i < DAMAGED_PAYLOADS; i++) {
            byte[] damaged = payloads[i % payloads.length].clone();
            for (int count = 1 + random.nextInt(3); count > 0; count--) {
                damaged[random.nextInt(damaged.length - 10)] = (byte) random.nextInt();
            }
            byte[] payload = Payloads.mended(damaged);
            Reply reply = restore(source, payload);
            if (reply.equals(Reply.OK)) {
                assertThat(source.run(bytes("DUMP"), bytes("k"))).isInstanceOf(Reply.Bulk.class);
            } else {
                assertThat(Transcript.print(reply)).startsWith("(error) ERR Bad data format");
            }
        }
    }

    private static Reply restore(CommandRunner runner, byte[] payload) {
        return runner.run(bytes("RESTORE"), bytes("k"), bytes("0"), payload, bytes("REPLACE"));
    }

    private static byte[] payload(Reply reply) {
        var bulk = (Reply.Bulk) reply;
        return Arrays.copyOfRange(bulk.bytes(), bulk.offset(), bulk.offset() + bulk.length());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
