package io.quorate.core.shard.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.partition.GatheredKeys;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.store.KeptRows;
import io.quorate.core.wire.ByteSink;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class MovedRowsTest {
    private static final MovedRows UPPER = new MovedRows(
            new KeySpan(0, KeySpan.ALL.endSlot(), "t:m", ""),
            "",
            new TreeSet<>(),
            GatheredKeys.Side.ALL,
            new TreeSet<>(),
            0);

    private static boolean moves(MovedRows rows, String home) {
        return moves(rows, "~~7~unique", home);
    }

    private static boolean moves(MovedRows rows, String token, String home) {
        var value = new ByteSink(32);
        value.putLong(Long.MAX_VALUE);
        value.putShort(7);
        value.putText(home);
        return rows.hasState(KeptRows.once(KeySpan.bytes(token)), value.toByteArray());
    }

    @Test
    void aTokenFollowsItsKey() {
        assertThat(moves(UPPER, "t:t:z")).isTrue();
        assertThat(moves(UPPER, "t:t:a")).isFalse();
        var adopted = new MovedRows(KeySpan.ALL, "t", new TreeSet<>(), GatheredKeys.Side.ALL, new TreeSet<>(), 0);
        assertThat(moves(adopted, "default:t:a")).isTrue();
        assertThat(moves(adopted, "default:other")).isFalse();
    }

    @Test
    void aTokenThatMayBeReusedAlsoFollowsItsOwnKey() {
        var usual = new MovedRows(
                KeySpan.ALL, "default", new TreeSet<>(List.of("t")), GatheredKeys.Side.ALL, new TreeSet<>(), 0);
        assertThat(moves(usual, "order-1", "t:t:a")).isTrue();
        assertThat(moves(usual, "~~unmarked", "t:t:a")).isTrue();
        assertThat(moves(usual, "~~7~unique", "t:t:a")).isFalse();
    }

    @Test
    void aTokenWithoutAKeyGoesWithEverySpanOfItsSlot() {
        assertThat(moves(UPPER, "t")).isTrue();
    }
}
