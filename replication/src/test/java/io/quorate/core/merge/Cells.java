package io.quorate.core.merge;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.time.HybridTime;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;

/// Shorthands for stamps and cells, and a check of the laws of merging.
final class Cells {
    static final ProcessId A = writer(1, 1);
    static final ProcessId B = writer(2, 1);
    static final ProcessId C = writer(3, 1);

    private Cells() {}

    static ProcessId writer(long node, long start) {
        return new ProcessId(new NodeId(node), start);
    }

    /// @param second of the stamp's time
    static Stamp at(int second, ProcessId writer) {
        return new Stamp(time(second), writer);
    }

    static long time(int second) {
        return HybridTime.of(second * 1_000L, 0);
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    static List<String> texts(Dotted cell) {
        return cell.values().stream().map(Cells::text).toList();
    }

    static byte[] encoded(Cell cell) {
        var sink = new ByteSink(16);
        cell.encode(sink);
        return sink.toByteArray();
    }

    static Cell decoded(byte[] bytes) {
        var source = new ByteSource(bytes);
        Cell cell = Cell.decode(source);
        if (source.remaining() > 0) throw new AssertionError(source.remaining() + " bytes left");
        return cell;
    }

    private static String hex(Cell cell) {
        return HexFormat.of().formatHex(encoded(cell));
    }

    /// The law that a merge breaks for one of these cells, if any: equal cells must have equal bytes.
    static <T extends Cell> Optional<String> brokenLaw(BinaryOperator<T> merge, T a, T b, T c) {
        T both = merge.apply(a, b);
        if (!hex(both).equals(hex(merge.apply(b, a)))) return Optional.of("commutative: " + a + " and " + b);
        String grouped = hex(merge.apply(a, merge.apply(b, c)));
        if (!hex(merge.apply(both, c)).equals(grouped)) {
            return Optional.of("associative: " + a + " and " + b + " and " + c);
        }
        if (!hex(merge.apply(a, a)).equals(hex(a))) return Optional.of("idempotent: " + a);
        if (!hex(merge.apply(both, b)).equals(hex(both))) return Optional.of("monotone: " + a + " and " + b);
        return Optional.empty();
    }
}
