package io.quorate.core.collection;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.CommandRunner;
import io.quorate.core.command.Reply;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.CacheBlocks;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.HandStore;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowMemory;
import io.quorate.core.store.Rows;
import io.quorate.core.store.Transaction;
import java.util.Arrays;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OverwritingTest {
    /// Ends within a block.
    private static final int LENGTH = 100_001;

    private static byte[] bytes(Object word) {
        return word instanceof byte[] given ? given : word.toString().getBytes(ISO_8859_1);
    }

    private static Reply run(CommandRunner runner, Object... words) {
        return runner.run(Arrays.stream(words).map(OverwritingTest::bytes).toArray(byte[][]::new));
    }

    /// Has `BITOP` copy a value, and returns the bytes that it has logged.
    private static long copy(CommandRunner runner, byte[] value) {
        run(runner, "SET", "source", value);
        assertThat(run(runner, "BITOP", "OR", "result", "source")).isEqualTo(Reply.integer(value.length));
        long logged = runner.lastWrite().orElseThrow().bytes();
        Reply.Bulk result = (Reply.Bulk) run(runner, "GET", "result");
        assertThat(Arrays.copyOfRange(result.bytes(), result.offset(), result.offset() + result.length()))
                .isEqualTo(value);
        assertThat(run(runner, "TTL", "result")).isEqualTo(Reply.integer(-1));
        return logged;
    }

    @Test
    void aComparisonDoesNotBringACommandAboveItsLimitForReads() {
        int length = 16 * Overwriting.PIECE_BYTES;
        int sourceCount = 7;
        var memory = new RowMemory(1 << 20, CacheBlocks.HEAP, 1 << 20, 12L * length, 1 << 30);
        var rows = new Rows(new HandStore(), 0, memory, Rules.ALL);
        var transaction = new Transaction(rows, Fetched.NOTHING, 1 << 16, Rules.ALL);
        Key key = Key.of(bytes("result"));
        transaction.put(key, Head.string(new byte[length]));

        Overwriting.Pieces differingAtTheEnd = from -> {
            transaction.countRead((long) sourceCount * Overwriting.PIECE_BYTES);
            byte[] piece = new byte[Overwriting.PIECE_BYTES];
            if (from >= length / 4 * 3) Arrays.fill(piece, (byte) 1);
            return piece;
        };
        Overwriting.set(transaction, key, length, differingAtTheEnd, (long) sourceCount * length);

        assertThat(Objects.requireNonNull(transaction.head(key)).value())
                .startsWith(0)
                .endsWith(1);
    }

    @ParameterizedTest
    @EnumSource(CommandRunner.Where.class)
    void aResultThatHasChangedLittleLogsOnlyItsChangedBlocks(CommandRunner.Where where) {
        var runner = new CommandRunner(where, 1 << 20);
        var random = new SplittableRandom(1);
        byte[] value = new byte[LENGTH];
        random.nextBytes(value);
        run(runner, "RPUSH", "result", "of another type");
        assertThat(copy(runner, value)).isGreaterThan(LENGTH);
        run(runner, "EXPIRE", "result", 100);
        copy(runner, value); // splits it into blocks

        for (int at : new int[] {0, 1_023, 8_192, LENGTH - 1}) {
            value[at]++;
            run(runner, "EXPIRE", "result", 100);
            assertThat(copy(runner, value)).isLessThan(1_300);
        }
        Arrays.fill(value, 2_000, 5_000, (byte) 0);
        assertThat(copy(runner, value)).isLessThan(5_000);
        assertThat(copy(runner, value)).isLessThan(100);

        assertThat(copy(runner, Arrays.copyOf(value, LENGTH - 1))).isGreaterThan(LENGTH - 1);
        copy(runner, Arrays.copyOf(value, LENGTH - 1));
        random.nextBytes(value);
        assertThat(copy(runner, Arrays.copyOf(value, LENGTH - 1))).isBetween(LENGTH - 1L, LENGTH + 100L);
    }
}
