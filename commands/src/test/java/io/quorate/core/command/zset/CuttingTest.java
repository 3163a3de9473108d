package io.quorate.core.command.zset;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.CommandRunner;
import io.quorate.core.command.Reply;
import io.quorate.core.command.Transcript;
import io.quorate.core.store.WriteSet;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The removal of many members leaves their rows by name behind. No sweep deletes these here.
class CuttingTest {

    private static final int MEMBERS = 700;
    private static final int SCORES = 200;

    private static String run(CommandRunner runner, String line) {
        Reply reply = runner.run(Stream.of(line.split(" ", -1))
                .map(word -> word.getBytes(ISO_8859_1))
                .toArray(byte[][]::new));
        assertThat(reply).as(line).isNotInstanceOf(Reply.Error.class);
        return Transcript.print(reply);
    }

    private static String many(int count, IntFunction<String> words) {
        return IntStream.range(0, count).mapToObj(words).collect(Collectors.joining());
    }

    @Test
    void membersThatLieInTheHeadAreRemovedThere() {
        var runner = new CommandRunner(CommandRunner.Where.STORE, new CommandLimits(1 << 20, 2, 1 << 20));
        run(runner, "ZADD z" + many(100, i -> " " + i + " m" + i));
        String rest = run(runner, "ZRANGE z 33 -1");

        run(runner, "ZREMRANGEBYRANK z 0 32");

        assertThat(run(runner, "ZRANGE z 0 -1")).isEqualTo(rest);
    }

    @ParameterizedTest
    @EnumSource(CommandRunner.Where.class)
    void theSetIsTheSameAsIfEachMemberWereRemoved(CommandRunner.Where where) {
        var cutting = new CommandRunner(where, new CommandLimits(1 << 20, 2, 1 << 20));
        var plain = new CommandRunner(CommandRunner.Where.STORE, 1 << 20);
        var random = new Random(where.name().hashCode());
        IntFunction<String> member = _ -> " m" + random.nextInt(MEMBERS);
        IntFunction<String> scored = i -> " " + random.nextInt(SCORES) + member.apply(i);
        int cutCount = 0;
        for (int step = 0; step < 400; step++) {
            int from = random.nextInt(SCORES);
            String line = switch (step % 20 == 0 ? 0 : 1 + random.nextInt(13)) {
                case 0 -> "ZADD z" + many(MEMBERS, scored);
                case 1 -> "ZREMRANGEBYSCORE z " + from + " " + (from + 30);
                case 2 -> "ZREMRANGEBYRANK z " + from + " " + (from + 50);
                case 3 -> "ZADD z" + (random.nextBoolean() ? " NX" : " XX CH") + many(1 + from % 2 * 40, scored);
                case 4 -> "ZINCRBY z 1" + member.apply(0);
                case 5 -> "ZREM z" + many(1 + from % 2 * 40, member);
                case 6 -> "ZMSCORE z" + many(50, member);
                case 7 -> "ZRANK z" + member.apply(0);
                case 8 -> "ZPOPMIN z 3";
                case 9 -> "COPY z copy REPLACE";
                case 10 -> random.nextBoolean() ? "ZDIFF 2 copy z" : "ZUNION 2 z copy WITHSCORES";
                case 11 -> "ZSCAN z 0 COUNT 10000";
                case 12 -> "ZCOUNT z " + from + " +inf";
                default -> "ZRANGE z 0 -1 WITHSCORES";
            };
            assertThat(run(cutting, line)).as("%d: %s", step, line).isEqualTo(run(plain, line));
            if (cutting.lastWrite().filter(CuttingTest::cuts).isPresent()) cutCount++;
        }
        assertThat(cutCount).isGreaterThan(20);
    }

    private static boolean cuts(WriteSet writes) {
        return writes.changes().getFirst() instanceof WriteSet.Change.DeleteRange;
    }
}
