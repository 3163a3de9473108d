package io.quorate.core.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.quorate.core.rule.Rules;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Each kind of answer from a cache is refused once the rows have changed without the cache's knowledge.
class CacheAuditTest {
    private static final Scan ALL = new Scan(key(0), key(10), 100, Scan.ALL);

    private final HandStore store = new HandStore();
    private final Rows rows = new Rows(store, 0, new RowMemory(1 << 20), Rules.ALL);

    private static RowKey key(int number) {
        return Key.of(new byte[0]).element(1, new byte[] {(byte) number});
    }

    @BeforeEach
    void cacheThreeRowsOfWhichOneIsInTheOverlay() {
        store.showsRows = true;
        for (int i = 1; i <= 3; i++) store.rows(0).put(key(i), new byte[] {1});
        rows.cacheRange(ALL, Objects.requireNonNull(rows.look(ALL)));
        var put = new WriteSet.Change.Put(key(4), new byte[] {1});
        rows.write(1, new WriteSet(1, 0, 0, List.of(new WriteSet.Change.Delete(key(2)), put)));
    }

    @Test
    void aCount() {
        assertThat(rows.countCached(ALL.from(), ALL.to())).isEqualTo(3);
        store.rows(0).remove(key(1));
        assertThatIllegalStateException()
                .isThrownBy(() -> rows.countCached(ALL.from(), ALL.to()))
                .withMessageContaining("3 rows instead of 2");
    }

    @Test
    void rowsByRank() {
        assertThat(rows.readCached(ALL.from(), ALL.to(), 1, 1, row -> row.key(Key.ELEMENT_PREFIX)[0], _ -> {}))
                .containsExactly((byte) 3);
        store.rows(0).remove(key(1));
        assertThatIllegalStateException()
                .isThrownBy(() -> rows.readCached(ALL.from(), ALL.to(), 1, 1, RowReader.Row::value, _ -> {}))
                .withMessageContaining("outdated row");
    }

    @Test
    void aPage() {
        assertThat(Objects.requireNonNull(rows.cachedRows(ALL)).rows()).hasSize(3);
        store.rows(0).put(key(3), new byte[] {2});
        assertThatIllegalStateException().isThrownBy(() -> rows.cachedRows(ALL)).withMessageContaining("outdated row");
    }

    @Test
    void aSingleRowThatTheRangeLacks() {
        store.rows(0).put(key(5), new byte[] {1});
        assertThatIllegalStateException().isThrownBy(() -> rows.find(key(5))).withMessageContaining("0 rows instead");
    }

    @Test
    void aSuccessor() {
        rows.memory().successors().add(0, 7, key(1), key(3));
        assertThat(rows.successor(7, key(1), key(0))).isEqualTo(key(3));
        rows.memory().successors().add(0, 7, key(1), key(4));
        assertThat(rows.successor(7, key(1), key(4)))
                .as("behind rows that are left over")
                .isEqualTo(key(4));
        assertThatIllegalStateException()
                .isThrownBy(() -> rows.successor(7, key(1), key(0)))
                .withMessageContaining("0 rows instead of 1");
    }

    @Test
    void aLongValue() {
        store.rows(0).put(key(20), new byte[HotRows.VALUE_BYTES_MIN]);
        for (int i = 0; i <= HotRows.READS_MIN; i++)
            assertThat(rows.find(key(20))).isNotNull();
        store.rows(0).put(key(20), new byte[] {2});
        assertThatIllegalStateException().isThrownBy(() -> rows.find(key(20))).withMessageContaining("outdated row");
    }

    @Test
    void aDerivedNumber() {
        for (int i = 0; i < 2; i++) assertThat(rows.derived(key(1), () -> 7)).isEqualTo(7);
        assertThatIllegalStateException()
                .isThrownBy(() -> rows.derived(key(1), () -> 8))
                .withMessageContaining("7 instead of 8");
    }
}
