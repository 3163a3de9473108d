package io.quorate.core.command.string;

import static io.quorate.core.command.Command.Flag.READONLY;
import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.RO;

import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.store.Head;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;

/// `LCS`: the longest common subsequence of two values.
///
/// @see <a href="https://doi.org/10.1016/S0020-0190(01)00182-X">Crochemore and others 2001, the table as bits</a>
public final class CommonSubsequence {
    private final byte[] first;
    private final byte[] second;
    /// For the first `i + 1` bytes of the first value, a bit for each byte of the second: 0 if the subsequence grows
    /// with that byte. The word for the bytes from `64 * word` on is at `word * first.length + i`.
    private final long[] steps;

    private final int length;

    private CommonSubsequence(byte[] first, byte[] second) {
        this.first = first;
        this.second = second;
        steps = new long[first.length * Math.ceilDiv(second.length, Long.SIZE)];
        long[] matches = new long[1 << Byte.SIZE];
        byte[] carries = new byte[first.length];
        int grown = 0;
        for (int from = 0, at = 0; from < second.length; from += Long.SIZE) {
            int to = Math.min(second.length, from + Long.SIZE);
            for (int j = from; j < to; j++) matches[second[j] & 0xff] |= 1L << j;
            long word = -1;
            for (int i = 0; i < first.length; i++) {
                long matched = word & matches[first[i] & 0xff];
                long sum = word + matched + carries[i];
                carries[i] = (byte) ((matched | word & ~sum) >>> Long.SIZE - 1);
                word = sum | word & ~matched;
                steps[at++] = word;
            }
            grown += Long.bitCount(~word);
            for (int j = from; j < to; j++) matches[second[j] & 0xff] = 0;
        }
        length = grown;
    }

    /// True if the first `i` and the first `j` bytes have a longer subsequence than with `j - 1`.
    private boolean growsWith(int i, int j) {
        return (steps[(j - 1) / Long.SIZE * first.length + i - 1] & 1L << j - 1) == 0;
    }

    /// @param valueBytesMax largest size that the table would have in Redis, bytes
    public static Command command(long valueBytesMax) {
        return Command.named("lcs")
                .group("string")
                .categories(Command.Category.STRING)
                .arity(-3)
                .flags(READONLY)
                .keys(new KeyRange(1, 2, 1, EnumSet.of(RO, ACCESS), ""))
                .since("7.0.0")
                .complexity("O(N*M) where N and M are the lengths of the two values")
                .summary("Returns the longest common subsequence of two values.")
                .syntax("key1 key2 [LEN] [IDX] [MINMATCHLEN min-match-len] [WITHMATCHLEN]")
                .examples("%string %string", "%string %string IDX WITHMATCHLEN")
                .leaderless(Way.READ)
                .does(run -> answer(run, valueBytesMax));
    }

    private static Reply answer(Execution execution, long valueBytesMax) {
        byte[] first = value(execution, 1);
        byte[] second = value(execution, 2);
        boolean wantsLength = false;
        boolean wantsPlaces = false;
        boolean withLengths = false;
        long lengthMin = 0;
        for (int place = 3; place < execution.count(); place++) {
            if (execution.says(place, "IDX")) wantsPlaces = true;
            else if (execution.says(place, "LEN")) wantsLength = true;
            else if (execution.says(place, "WITHMATCHLEN")) withLengths = true;
            else if (execution.says(place, "MINMATCHLEN") && place + 1 < execution.count()) {
                lengthMin = Math.max(0, execution.integer(++place));
            } else throw new Refusal(Errors.SYNTAX);
        }
        if (wantsLength && wantsPlaces) {
            throw new Refusal("ERR If you want both the length and indexes, please just use IDX.");
        }
        long bytes = Integer.BYTES * (first.length + 1L) * (second.length + 1L);
        if (bytes > valueBytesMax) {
            throw new Refusal("ERR Insufficient memory, transient memory for LCS exceeds proto-max-bulk-len");
        }
        var table = new CommonSubsequence(first, second);
        if (wantsLength) return Reply.integer(table.length);
        return wantsPlaces ? table.places(lengthMin, withLengths) : Reply.bulk(table.bytes());
    }

    private static byte[] value(Execution execution, int place) {
        Head head = execution.read(execution.key(place));
        if (head != null && head.type() != Head.STRING) {
            throw new Refusal("ERR The specified keys must contain string values");
        }
        return Bits.valueOf(head);
    }

    /// The subsequence, built from its end.
    private byte[] bytes() {
        byte[] found = new byte[length];
        int left = length;
        for (int i = first.length, j = second.length; i > 0 && j > 0; ) {
            if (first[i - 1] == second[j - 1]) {
                found[--left] = first[i - 1];
                i--;
                j--;
            } else if (growsWith(i, j)) {
                i--;
            } else {
                j--;
            }
        }
        return found;
    }

    /// Contiguous matches of both values, the last one first.
    private Reply places(long lengthMin, boolean withLengths) {
        List<Reply> matches = new ArrayList<>();
        int i = first.length;
        int j = second.length;
        while (i > 0 && j > 0) {
            int matched = 0;
            while (i > matched && j > matched && first[i - 1 - matched] == second[j - 1 - matched]) matched++;
            if (matched > 0) {
                if (matched >= lengthMin) matches.add(match(i - matched, j - matched, matched, withLengths));
                i -= matched;
                j -= matched;
            } else if (growsWith(i, j)) {
                i--;
            } else {
                j--;
            }
        }
        return new Reply.Pairs(
                List.of(Reply.bulk("matches"), Reply.array(matches), Reply.bulk("len"), Reply.integer(length)));
    }

    private static Reply match(int inFirst, int inSecond, int length, boolean withLengths) {
        List<Reply> parts = new ArrayList<>();
        parts.add(Reply.array(List.of(Reply.integer(inFirst), Reply.integer(inFirst + length - 1L))));
        parts.add(Reply.array(List.of(Reply.integer(inSecond), Reply.integer(inSecond + length - 1L))));
        if (withLengths) parts.add(Reply.integer(length));
        return Reply.array(parts);
    }
}
