package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class EpochHistoryTest {
    /// Entries 1 to 3 in epoch 1, entries 4 and 5 in epoch 4, entries from 6 on in epoch 6.
    private static final EpochHistory HISTORY = of(1, 1, 4, 4, 6, 6);

    /// @param firsts epoch and offset of the first entry of each epoch
    private static EpochHistory of(long... firsts) {
        EpochHistory history = EpochHistory.EMPTY;
        for (int i = 0; i < firsts.length; i += 2) history = history.with(new Position(firsts[i], firsts[i + 1]));
        return history;
    }

    @Test
    void anEntryIsOfTheNewestEpochThatHasBegun() {
        assertThat(HISTORY.epochAt(0)).isZero();
        assertThat(HISTORY.epochAt(1)).isEqualTo(1);
        assertThat(HISTORY.epochAt(3)).isEqualTo(1);
        assertThat(HISTORY.epochAt(4)).isEqualTo(4);
        assertThat(HISTORY.epochAt(5)).isEqualTo(4);
        assertThat(HISTORY.epochAt(600)).isEqualTo(6);
    }

    @Test
    void epochsAndOffsetsOnlyGrow() {
        assertThat(HISTORY.with(new Position(6, 9))).isEqualTo(HISTORY);
        assertThat(HISTORY.with(new Position(7, 7))).isEqualTo(of(1, 1, 4, 4, 6, 6, 7, 7));
        assertThatThrownBy(() -> HISTORY.with(new Position(5, 9))).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> HISTORY.with(new Position(7, 6))).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aCutTakesTheEpochsThatBeginAboveIt() {
        assertThat(HISTORY.cutAfter(6)).isEqualTo(HISTORY);
        assertThat(HISTORY.cutAfter(5)).isEqualTo(of(1, 1, 4, 4));
        assertThat(HISTORY.cutAfter(4)).isEqualTo(of(1, 1, 4, 4));
        assertThat(HISTORY.cutAfter(3)).isEqualTo(of(1, 1));
        assertThat(HISTORY.cutAfter(0)).isEqualTo(EpochHistory.EMPTY);
    }

    @Test
    void theOldestEpochsMakeRoomButNeverThatOfTheBase() {
        EpochHistory history = EpochHistory.EMPTY;
        int count = EpochHistory.EPOCHS_MAX + 3;
        for (int epoch = 1; epoch <= count; epoch++) history = history.with(new Position(epoch, 10L * epoch));

        assertThat(history.truncated(19)).as("entry 19 is of epoch 1").isEqualTo(history);
        assertThat(history.truncated(20).epochAt(19)).as("forgotten").isZero();
        assertThat(history.truncated(20).epochAt(20)).isEqualTo(2);
        assertThat(history.truncated(10L * count).epochAt(39)).isZero();
        assertThat(history.truncated(10L * count).epochAt(40)).isEqualTo(4);
        EpochHistory enough = history.truncated(10L * count);
        assertThat(enough.truncated(10L * count)).isSameAs(enough);
    }

    @Test
    void logsAgreeUpToTheLastOffsetOfTheirLastCommonEpoch() {
        assertThat(common(HISTORY, 9, HISTORY, 7)).isEqualTo(new Position(6, 7));
        assertThat(common(HISTORY, 7, HISTORY, 9)).isEqualTo(new Position(6, 7));
        assertThat(common(HISTORY, 9, of(1, 1, 5, 3), 8)).isEqualTo(new Position(1, 2));
        assertThat(common(HISTORY, 9, of(1, 1, 4, 4, 5, 5), 8)).isEqualTo(new Position(4, 4));
        assertThat(common(HISTORY, 9, of(1, 1, 4, 4), 4)).isEqualTo(new Position(4, 4));
        assertThat(common(HISTORY, 9, of(2, 1), 8)).isEqualTo(Position.START);
        assertThat(common(HISTORY, 9, EpochHistory.EMPTY, 0)).isEqualTo(Position.START);
    }

    private static Position common(EpochHistory one, long end, EpochHistory other, long otherEnd) {
        return one.commonWith(
                new Position(one.epochAt(end), end), other, new Position(other.epochAt(otherEnd), otherEnd));
    }
}
