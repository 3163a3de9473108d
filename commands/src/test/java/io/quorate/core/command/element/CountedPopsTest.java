package io.quorate.core.command.element;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.CommandRunner;
import io.quorate.core.command.CommandRunner.Where;
import io.quorate.core.command.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Pops with a count take each element of a large collection once, whether they look elements up or scan for them.
class CountedPopsTest {
    private static final List<String> ELEMENTS =
            IntStream.range(0, 1_500).mapToObj(i -> "e" + i).toList();
    private static final int[] COUNTS = {0, 1, 4, 16, 17, 200};

    @ParameterizedTest
    @EnumSource
    void aListIsPoppedInOrder(Where where) {
        assertThat(popped(where, "RPUSH", "LPOP")).isEqualTo(ELEMENTS);
        assertThat(popped(where, "RPUSH", "RPOP")).isEqualTo(ELEMENTS.reversed());
    }

    @ParameterizedTest
    @EnumSource
    void aSetLosesEachMemberOnce(Where where) {
        assertThat(popped(where, "SADD", "SPOP")).containsExactlyInAnyOrderElementsOf(ELEMENTS);
    }

    private static List<String> popped(Where where, String add, String pop) {
        var runner = new CommandRunner(where, 1 << 20);
        run(runner, Stream.concat(Stream.of(add, "key"), ELEMENTS.stream()));
        List<String> popped = new ArrayList<>();
        for (int step = 0; popped.size() < ELEMENTS.size(); step++) {
            int count = COUNTS[step % COUNTS.length];
            Reply reply = run(runner, Stream.of(pop, "key", Integer.toString(count)));
            List<Reply> some =
                    reply instanceof Reply.Members members ? members.elements() : ((Reply.Array) reply).elements();
            assertThat(some).hasSize(Math.min(count, ELEMENTS.size() - popped.size()));
            for (Reply each : some) {
                var bulk = (Reply.Bulk) each;
                popped.add(new String(bulk.bytes(), bulk.offset(), bulk.length(), US_ASCII));
            }
        }
        assertThat(run(runner, Stream.of("EXISTS", "key"))).isEqualTo(Reply.ZERO);
        return popped;
    }

    private static Reply run(CommandRunner runner, Stream<String> words) {
        return runner.run(words.map(word -> word.getBytes(US_ASCII)).toArray(byte[][]::new));
    }
}
