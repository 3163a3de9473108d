package io.quorate.core.merge;

import static io.quorate.core.merge.Cells.A;
import static io.quorate.core.merge.Cells.B;
import static io.quorate.core.merge.Cells.C;
import static io.quorate.core.merge.Cells.at;
import static io.quorate.core.merge.Cells.bytes;
import static io.quorate.core.merge.Cells.encoded;
import static io.quorate.core.merge.Cells.texts;
import static io.quorate.core.merge.Cells.time;
import static io.quorate.core.merge.Cells.writer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.rule.Invariant;
import io.quorate.core.wire.MalformedException;
import java.math.BigDecimal;
import org.junit.jupiter.api.Test;

class DottedTest {
    private static final Dotted FIRST = Dotted.EMPTY.put(at(1, A), bytes("first"), 0);

    private static BigDecimal amount(Dotted cell) {
        return cell.amount().orElseThrow();
    }

    @Test
    void aWriteReplacesWhatItHasSeen() {
        Dotted second = FIRST.put(at(2, B), bytes("second"), 0);
        assertThat(texts(second)).containsExactly("second");
        assertThat(second.merge(FIRST)).isSameAs(second);
        assertThat(FIRST.merge(second)).isEqualTo(second);
    }

    @Test
    void concurrentWritesAreSiblings() {
        Dotted merged = FIRST.put(at(2, A), bytes("a"), 0).merge(FIRST.put(at(3, B), bytes("b"), 0));
        assertThat(texts(merged)).containsExactly("b", "a");
        assertThat(merged.value().map(Cells::text)).contains("b");
        assertThat(merged.newest()).isEqualTo(at(3, B));
    }

    @Test
    void aWriteSurvivesAConcurrentRemoval() {
        Dotted removed = FIRST.remove(at(2, A));
        assertThat(removed.isRemoved()).isTrue();
        assertThat(texts(removed.merge(FIRST.put(at(3, B), bytes("b"), 0)))).containsExactly("b");
        assertThat(removed.merge(FIRST)).isSameAs(removed);
        assertThat(removed.remove(at(4, C))).isSameAs(removed);
    }

    @Test
    void aContextReplacesExactlyWhatItNames() {
        Dotted siblings = FIRST.merge(Dotted.EMPTY.put(at(2, B), bytes("b"), 0));
        Context shown = Context.decode(siblings.context().encode());
        Dotted more = siblings.merge(Dotted.EMPTY.put(at(3, C), bytes("c"), 0));
        assertThat(texts(more.put(at(4, A), bytes("resolved"), 0, shown))).containsExactly("resolved", "c");
        // The coordinator's copy is behind what the client was shown elsewhere.
        Dotted behind = FIRST.put(at(4, A), bytes("resolved"), 0, shown);
        assertThat(texts(behind.merge(more))).containsExactly("resolved", "c");
    }

    @Test
    void aContextThatWasChangedIsRefused() {
        byte[] text = FIRST.context().encode();
        assertThat(Cells.text(text)).matches("[A-Za-z0-9_-]{28}");
        for (int i = 0; i < text.length; i++) {
            byte[] changed = text.clone();
            changed[i] = (byte) (changed[i] == 'x' ? 'y' : 'x');
            assertThatThrownBy(() -> Context.decode(changed)).isInstanceOf(MalformedException.class);
        }
        assertThatThrownBy(() -> Context.decode(bytes("no context!"))).isInstanceOf(MalformedException.class);
    }

    @Test
    void incrementsCountOnce() {
        Dotted one = Dotted.EMPTY.add(at(1, A), 5);
        Dotted left = one.add(at(2, A), 10);
        Dotted right = one.add(at(2, B), new BigDecimal("0.25"));
        assertThat(amount(left.merge(right).merge(one).merge(left))).isEqualByComparingTo("15.25");
    }

    @Test
    void anIncrementSurvivesAConcurrentRemoval() {
        Dotted one = Dotted.EMPTY.add(at(1, A), 5);
        Dotted removed = one.remove(at(2, B));
        assertThat(removed.amount()).isEmpty();
        Dotted merged = one.add(at(3, A), 2).merge(removed);
        assertThat(amount(merged)).isEqualByComparingTo("2");
        assertThat(amount(removed.add(at(4, A), 1).merge(one))).isEqualByComparingTo("1");
    }

    @Test
    void aSumOfZeroIsNotARemovedOne() {
        Dotted zero = Dotted.EMPTY.add(at(1, A), 5).add(at(2, A), -5);
        assertThat(zero.isRemoved()).isFalse();
        assertThat(amount(zero)).isZero();
    }

    @Test
    void aValueReplacesIncrementsAndIncrementsKeepTheValue() {
        Dotted cell = Dotted.EMPTY.add(at(1, B), 5).put(at(2, A), bytes("10"), 0);
        assertThat(cell.amount()).isEmpty();
        Dotted more = cell.add(at(3, B), 1);
        assertThat(texts(more)).containsExactly("10");
        assertThat(amount(more)).isEqualByComparingTo("1");
    }

    /// Documented in docs/guides/leaderless.md: a node is a new writer after each start.
    @Test
    void eachStartThatIncrementsACounterAddsAFewBytes() {
        int day = 86_400;
        int startCount = 1_000;
        Dotted cell = Dotted.EMPTY;
        for (int start = 1; start <= startCount; start++) {
            for (int i = 0; i < 100; i++) cell = cell.add(at(day * start + day / 100 * i, writer(1, start)), 7);
        }
        assertThat(encoded(cell).length / startCount).isBetween(20, 32);
        assertThat(encoded(cell.put(at(day * 2_000, A), bytes("700000"), 0)
                        .prune(time(day * 2_000))
                        .orElseThrow()))
                .hasSizeLessThan(50);
    }

    @Test
    void aSumHasABoundedNumberOfDigits() {
        Dotted large = Dotted.EMPTY.add(at(1, A), new BigDecimal("9e99"));
        assertThat(amount(large)).isEqualByComparingTo("9e99");
        assertThatThrownBy(() -> large.add(at(2, A), new BigDecimal("9e99")))
                .isInstanceOf(LimitException.class)
                .hasMessage("a sum has at most 100 digits, 40 of them after the point");
        assertThatThrownBy(() -> large.add(at(2, A), new BigDecimal("1e2000000000")))
                .isInstanceOf(LimitException.class);
        assertThatThrownBy(() -> large.add(at(2, A), new BigDecimal("1e-41"))).isInstanceOf(LimitException.class);
    }

    @Test
    void aWriteLeavesABoundedNumberOfSiblings() {
        Context nothing = Dotted.EMPTY.context();
        Dotted full = Dotted.EMPTY;
        for (int i = 1; i <= Dotted.SIBLINGS_MAX; i++) full = full.put(at(i, A), bytes("v" + i), 0, nothing);
        Dotted siblings = full;
        assertThatThrownBy(() -> siblings.put(at(1_000, A), bytes("v"), 0, nothing))
                .isInstanceOf(LimitException.class)
                .hasMessage("more than 100 concurrent values: replace them with one first");
        Dotted merged = siblings.merge(Dotted.EMPTY.put(at(1, B), bytes("v"), 0));
        assertThat(merged.values()).hasSize(Dotted.SIBLINGS_MAX + 1);
        assertThat(texts(merged.put(at(1_000, A), bytes("v"), 0, merged.context())))
                .containsExactly("v");
    }

    @Test
    void aWritersStampsGrow() {
        assertThatThrownBy(() -> FIRST.put(at(1, A), bytes("again"), 0)).isInstanceOf(Invariant.Broken.class);
    }

    @Test
    void aChangeIsAllThatOthersNeed() {
        Dotted cell = FIRST.merge(Dotted.EMPTY.put(at(2, B), bytes("b"), 0)).add(at(3, C), 1);
        Dotted more = cell.add(at(4, C), 1);
        Dotted change = more.since(cell);
        assertThat(texts(change)).isEmpty();
        assertThat(encoded(cell.merge(change))).isEqualTo(encoded(more));
    }

    @Test
    void removalsArePrunedAtTheStableTime() {
        Dotted replaced = FIRST.put(at(3, B), bytes("b"), 0);
        assertThat(replaced.prune(time(2))).contains(replaced);
        assertThat(replaced.prune(time(3))).contains(Dotted.EMPTY.put(at(3, B), bytes("b"), 0));
        assertThat(replaced.remove(at(4, C)).prune(time(3))).isPresent();
        assertThat(replaced.remove(at(4, C)).prune(time(4))).isEmpty();
        assertThat(replaced.isPrunable()).isTrue();
        assertThat(FIRST.isPrunable()).isFalse();
    }

    @Test
    void valuesPastTheirDeadlineArePrunedAtTheStableTime() {
        Dotted expiring = Dotted.EMPTY.put(at(1, A), bytes("v"), 5_000);
        assertThat(expiring.isPrunable()).isTrue();
        assertThat(expiring.prune(time(5))).contains(expiring);
        assertThat(expiring.prune(time(6))).isEmpty();
    }
}
