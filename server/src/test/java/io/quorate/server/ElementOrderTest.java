package io.quorate.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Small hashes and sets list their elements in the order of Redis.
@Tag("slow")
class ElementOrderTest extends BesideRedis {
    private static void assertSameReplies(String... requests) throws IOException {
        String all = "FLUSHALL\r\n" + String.join("\r\n", requests) + "\r\nQUIT\r\n";
        assertThat(node.talk(all)).isEqualTo(RunningNode.talk(redis.port(), all));
    }

    private static String words(int count, IntFunction<String> word) {
        return IntStream.range(0, count).mapToObj(word).collect(Collectors.joining(" "));
    }

    private static String name(int number, int length) {
        return ("f%0" + (length - 1) + "d").formatted(number * 37 % 1_000);
    }

    @ParameterizedTest
    @CsvSource({"40, 4, 60", "40, 60, 60", "128, 64, 64"})
    void aHashKeepsTheOrderOfArrival(int count, int nameLength, int valueLength) throws IOException {
        assertSameReplies(
                "HSET h " + words(count, i -> name(i, nameLength) + " " + name(i, valueLength)),
                "HGETALL h",
                "HSET h " + name(3, nameLength) + " changed",
                "HDEL h " + name(5, nameLength),
                "HSET h " + name(5, nameLength) + " again",
                "HKEYS h",
                "HVALS h",
                "HSCAN h 0 COUNT 3",
                "HRANDFIELD h 1000",
                "COPY h copy",
                "RENAME copy other",
                "HGETALL other");
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 128, 129, 512})
    void integersAreListedByValue(int count) throws IOException {
        var random = new Random(count);
        String numbers = words(count, _ -> String.valueOf(random.nextLong() >> random.nextInt(64)));
        assertSameReplies(
                "SADD s " + numbers,
                "SADD few 100 -1 0 20 -30",
                "SMEMBERS s",
                "SSCAN s 0 COUNT 3",
                "SRANDMEMBER s 1000",
                "SORT s BY nosort",
                "SINTER s s",
                "SDIFF s few",
                "SDIFFSTORE rest s few",
                "SMEMBERS rest",
                "SINTERSTORE common s few",
                "SUNION rest common",
                "COPY s copy",
                "SPOP copy 1000");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 120})
    void aSetWithTextKeepsTheOrderOfArrival(int count) throws IOException {
        redis.requireFollowedVersion(); // Redis 7.0 keeps no order in a set with text
        assertSameReplies(
                "SADD s 30 4", "SADD s -2 a 1", "SADD s " + words(count, i -> name(i, 64)), "SMEMBERS s", "SSCAN s 0");
    }
}
