package io.quorate.core.command;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import io.quorate.core.store.KeyEvents;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs short random sequences of commands on Quorate and on a real Redis, which must cause the same events of keys, in
/// the same order.
///
/// Left out are `keymiss`, which Redis also has for missing keys among several, as those of `SINTER`, and with Redis
/// 7.0 the consumers of a group that come and go: since 7.2 they exist even if they got nothing.
@Tag("slow")
class KeyEventsComparisonTest {
    private static final int SEQUENCES = Integer.getInteger("sequences", 1_000);
    private static final int LENGTH = 30;
    /// Commands for which a failure prints one sequence each.
    private static final int SHOWN = Integer.getInteger("shown", 10);
    private static final long VALUE_BYTES_MAX = 1 << 20;
    private static final String PREFIX = "__keyevent@0__:";
    private static final Pattern CONSUMER = Pattern.compile("xgroup-(create|del)consumer .*", Pattern.DOTALL);
    private static final String MARK = PREFIX + "mark";

    @Test
    void commandsCauseTheEventsOfRedis(@TempDir Path folder) throws IOException {
        long first = ComparisonSeed.FIRST;
        try (RedisServer redis = RedisServer.start(
                        folder, "--proto-max-bulk-len", "" + VALUE_BYTES_MAX, "--notify-keyspace-events", "EAn");
                var subscriber = new RespConnection(redis.port())) {
            subscriber.run("PSUBSCRIBE", PREFIX + "*");
            SortedMap<String, String> found = new TreeMap<>();
            for (long seed = first; seed < first + SEQUENCES && found.size() < SHOWN; seed++) {
                List<byte[][]> commands = new RandomSequence(seed, redis.version()).next(LENGTH);
                compare(redis, subscriber, commands, seed, found);
            }
            if (!found.isEmpty()) fail(String.join("\n\n", found.values()));
        }
    }

    private static void compare(
            RedisServer redis,
            RespConnection subscriber,
            List<byte[][]> commands,
            long seed,
            SortedMap<String, String> found)
            throws IOException {
        redis.run("FLUSHALL");
        List<byte[][]> marked = new ArrayList<>();
        for (byte[][] command : commands) {
            marked.add(command);
            marked.add(new byte[][] {ascii("PUBLISH"), ascii(MARK), ascii("")});
        }
        redis.runAll(marked);
        var ours = new CommandRunner(CommandRunner.Where.STORE, VALUE_BYTES_MAX);
        List<String> here = new ArrayList<>();
        ours.keyEvents().want(EnumSet.complementOf(EnumSet.of(KeyEvents.Type.MISSED)));
        ours.keyEvents().listen((event, key) -> here.add(event + " " + key));
        boolean isSame = true;
        for (int i = 0; i < commands.size(); i++) {
            List<String> there = eventsUntilMark(subscriber);
            here.clear();
            ours.run(commands.get(i));
            if (!redis.version().isFollowed()) {
                there.removeIf(event -> CONSUMER.matcher(event).matches());
                here.removeIf(event -> CONSUMER.matcher(event).matches());
            }
            if (!isSame || here.equals(there)) continue;
            isSame = false;
            String name = new String(commands.get(i)[0], StandardCharsets.ISO_8859_1);
            found.putIfAbsent(
                    name,
                    "seed " + seed + ":\n" + ComparableReply.lines(commands.subList(Math.max(0, i - 5), i + 1))
                            + "Redis: " + there + "\nQuorate: " + here);
        }
    }

    private static List<String> eventsUntilMark(RespConnection subscriber) throws IOException {
        List<String> events = new ArrayList<>();
        while (true) {
            List<Reply> message = ((Reply.Array) subscriber.receive()).elements();
            String channel = text(message.get(2));
            if (channel.equals(MARK)) return events;
            events.add(channel.substring(PREFIX.length()) + " " + text(message.get(3)));
        }
    }

    private static String text(Reply reply) {
        return new String(((Reply.Bulk) reply).bytes(), StandardCharsets.ISO_8859_1);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /// Redis's sweep deletes the fields; here the next command does.
    @Test
    void fieldsThatExpireCauseTheEventsOfRedis(@TempDir Path folder) throws IOException {
        try (RedisServer redis = RedisServer.start(folder, "--notify-keyspace-events", "EAn");
                var subscriber = new RespConnection(redis.port())) {
            redis.requireFollowedVersion();
            subscriber.run("PSUBSCRIBE", PREFIX + "*");
            var ours = new CommandRunner(CommandRunner.Where.STORE, VALUE_BYTES_MAX);
            List<String> here = new ArrayList<>();
            ours.keyEvents().want(EnumSet.complementOf(EnumSet.of(KeyEvents.Type.MISSED)));
            ours.keyEvents().listen((event, key) -> here.add(event + " " + key));
            List<String> there = new ArrayList<>();
            for (String line : List.of("HSET h a 1 b 2 c 3", "HPEXPIRE h 1 FIELDS 2 a b", "HPEXPIRE h 1 FIELDS 1 c")) {
                redis.run(Transcript.arguments(line));
                ours.run(Transcript.arguments(line));
                ours.advance(2);
                Reply count = ours.run(Transcript.arguments("HLEN h"));
                await().until(() -> redis.run("HLEN", "h").equals(count));
                redis.run("PUBLISH", MARK, "");
                there.addAll(eventsUntilMark(subscriber));
            }
            assertThat(here).isEqualTo(there).endsWith("hexpired h", "del h");
        }
    }

    /// From Redis's own test of keyspace events.
    @Test
    void consumersAreAnnouncedWhenTheyComeAndGo() {
        var runner = new CommandRunner(CommandRunner.Where.STORE, VALUE_BYTES_MAX);
        List<String> events = new ArrayList<>();
        runner.keyEvents().want(EnumSet.of(KeyEvents.Type.STREAM));
        runner.keyEvents().listen((event, _) -> events.add(event));
        for (String request : List.of(
                "XGROUP CREATE s g $ MKSTREAM",
                "XGROUP CREATECONSUMER s g Bob",
                "XADD s 1 field A",
                "XREADGROUP GROUP g Alice STREAMS s >",
                "XCLAIM s g Mike 0 1 FORCE",
                "XGROUP DELCONSUMER s g Lee",
                "XAUTOCLAIM s g Bob 0 1",
                "XGROUP DELCONSUMER s g Bob",
                "XGROUP DELCONSUMER s g Alice")) {
            runner.run(Pattern.compile(" ")
                    .splitAsStream(request)
                    .map(KeyEventsComparisonTest::ascii)
                    .toArray(byte[][]::new));
        }
        assertThat(events)
                .containsExactly(
                        "xgroup-create",
                        "xgroup-createconsumer",
                        "xadd",
                        "xgroup-createconsumer",
                        "xgroup-createconsumer",
                        "xgroup-delconsumer",
                        "xgroup-delconsumer");
    }
}
