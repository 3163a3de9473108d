package io.quorate.core.command.string;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.CommandRunner;
import io.quorate.core.command.Reply;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Commands that work on words or pieces of their strings agree with the plain loops over bytes.
class LongOperandsTest {
    private final SplittableRandom random = new SplittableRandom(1);
    private CommandRunner runner = new CommandRunner(CommandRunner.Where.STORE, 1 << 20);

    private Reply run(Object... words) {
        return runner.run(Stream.of(words)
                .map(word ->
                        word instanceof byte[] bytes ? bytes : word.toString().getBytes(ISO_8859_1))
                .toArray(byte[][]::new));
    }

    private byte[] bytes(Object... words) {
        var bulk = (Reply.Bulk) run(words);
        return Arrays.copyOfRange(bulk.bytes(), bulk.offset(), bulk.offset() + bulk.length());
    }

    private byte[] drawn(int length, int kinds) {
        byte[] value = new byte[length];
        for (int i = 0; i < length; i++) value[i] = (byte) -random.nextInt(kinds);
        return value;
    }

    @Test
    void lcs() {
        for (int round = 0; round < 300; round++) {
            int kinds = 1 << random.nextInt(9);
            byte[] first = drawn(random.nextInt(200), kinds);
            byte[] second = drawn(round % 3 == 0 ? 64 * random.nextInt(4) : random.nextInt(300), kinds);
            run("MSET", "a", first, "b", second);
            byte[] expected = commonOf(first, second);
            assertThat(bytes("LCS", "a", "b")).isEqualTo(expected);
            assertThat(run("LCS", "a", "b", "LEN")).isEqualTo(Reply.integer(expected.length));
        }
    }

    private static byte[] commonOf(byte[] first, byte[] second) {
        int[][] lengths = new int[first.length + 1][second.length + 1];
        for (int i = 0; i < first.length; i++) {
            for (int j = 0; j < second.length; j++)
                lengths[i + 1][j + 1] =
                        first[i] == second[j] ? lengths[i][j] + 1 : Math.max(lengths[i][j + 1], lengths[i + 1][j]);
        }
        byte[] found = new byte[lengths[first.length][second.length]];
        for (int i = first.length, j = second.length; lengths[i][j] > 0; ) {
            if (first[i - 1] == second[j - 1]) found[lengths[--i][--j]] = first[i];
            else if (lengths[i - 1][j] > lengths[i][j - 1]) i--;
            else j--;
        }
        return found;
    }

    /// Operands of three kinds: a value in its head, a value in blocks with a hole, and a short value.
    @ParameterizedTest
    @EnumSource(CommandRunner.Where.class)
    void bitop(CommandRunner.Where where) {
        runner = new CommandRunner(where, 1 << 20);
        run("SET", "whole", drawn(20_000, 256));
        run("SETRANGE", "blocks", 1, drawn(9_000, 256));
        run("SETRANGE", "blocks", 30_000, drawn(777, 256));
        run("SET", "short", drawn(10, 256));
        byte[] a = Arrays.copyOf(bytes("GET", "whole"), 30_777);
        byte[] b = bytes("GET", "blocks");
        byte[] c = Arrays.copyOf(bytes("GET", "short"), 30_777);
        for (BitOperation operation : BitOperation.values()) {
            if (operation == BitOperation.NOT) run("BITOP", operation, "to", "blocks");
            else run("BITOP", operation, "to", "whole", "blocks", "short");
            byte[] expected = new byte[b.length];
            for (int i = 0; i < b.length; i++) expected[i] = (byte) combined(operation, a[i], b[i], c[i]);
            assertThat(bytes("GET", "to")).as(operation.name()).isEqualTo(expected);
        }
    }

    private static int combined(BitOperation operation, int a, int b, int c) {
        return switch (operation) {
            case NOT -> ~b;
            case AND -> a & b & c;
            case OR -> a | b | c;
            case XOR -> a ^ b ^ c;
            case ONE -> (a ^ b ^ c) & ~(a & b & c);
            case DIFF -> a & ~(b | c);
            case DIFF1 -> ~a & (b | c);
            case ANDOR -> a & (b | c);
        };
    }

    @Test
    void digest() {
        for (int length : new int[] {240, 241, 1_024, 1_025, 5_000}) {
            byte[] value = drawn(length, 256);
            run("SET", "k", value, "EX", 100);
            assertThat(bytes("DIGEST", "k"))
                    .asString(ISO_8859_1)
                    .isEqualTo(HexFormat.of().toHexDigits(Xxh3.of(value)));
        }
    }
}
