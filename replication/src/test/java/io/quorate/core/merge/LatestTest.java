package io.quorate.core.merge;

import static io.quorate.core.merge.Cells.A;
import static io.quorate.core.merge.Cells.B;
import static io.quorate.core.merge.Cells.C;
import static io.quorate.core.merge.Cells.at;
import static io.quorate.core.merge.Cells.bytes;
import static io.quorate.core.merge.Cells.time;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.rule.Invariant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class LatestTest {
    private static Latest set(Stamp stamp, String value) {
        return Latest.value(stamp, Optional.empty(), bytes(value), 0);
    }

    /// A value whose coordinator had seen another cell.
    private static Latest over(Latest seen, Stamp stamp, String value) {
        return Latest.value(stamp, Optional.of(seen), bytes(value), 0);
    }

    private static Latest delete(Latest seen, Stamp stamp) {
        return Latest.tombstone(stamp, Optional.of(seen));
    }

    @Test
    void mergingKeepsItsLaws() {
        var random = new SplittableRandom(1);
        for (int round = 0; round < 2_000; round++) {
            var cells = new ArrayList<>(List.of(set(at(1, A), "v"), set(at(1, A), "w")));
            for (int i = 0; i < 12; i++) cells.add(next(cells, random));
            for (int i = 0; i < 20; i++) {
                assertThat(Cells.brokenLaw(
                                (cell, other) -> cell.merge(other),
                                any(cells, random),
                                any(cells, random),
                                any(cells, random)))
                        .isEmpty();
            }
        }
    }

    /// Few different stamps and values, so that many are equal.
    private static Latest next(List<Latest> cells, SplittableRandom random) {
        Latest cell = any(cells, random);
        Stamp stamp = at(random.nextInt(1, 6), List.of(A, B, C).get(random.nextInt(3)));
        int later = (int) (cell.newest().time() / time(1)) + 1;
        return switch (random.nextInt(5)) {
            case 0 -> cell.restamped(at(later, cell.stamp().writer()), stamp);
            case 1 -> cell.withDeadline(at(later, stamp.writer()), random.nextInt(3) * 100_000L);
            case 2 -> delete(cell, stamp);
            case 3 -> Latest.value(stamp, Optional.empty(), bytes("v"), random.nextInt(2) * 100_000L);
            default -> over(cell, stamp, "v" + random.nextInt(2));
        };
    }

    private static Latest any(List<Latest> cells, SplittableRandom random) {
        return cells.get(random.nextInt(cells.size()));
    }

    @Test
    void theHigherStampWins() {
        Latest older = set(at(1, B), "older");
        Latest newer = set(at(2, A), "newer");
        assertThat(older.merge(newer)).isSameAs(newer);
        assertThat(newer.merge(older)).isSameAs(newer);
        assertThat(newer.includes(older)).isTrue();
        assertThat(older.includes(newer)).isFalse();
        assertThat(set(at(2, B), "same time, higher writer").merge(newer).stamp())
                .isEqualTo(at(2, B));
    }

    @Test
    void aDeadlineDoesNotUndoAConcurrentValue() {
        Latest value = set(at(1, A), "old");
        Latest expiring = value.withDeadline(at(3, A), 60_000);
        Latest concurrent = over(value, at(2, B), "new");
        assertThat(expiring.merge(concurrent)).isEqualTo(concurrent);
        assertThat(concurrent.merge(expiring).deadlineMillis()).isZero();
    }

    @Test
    void theLatestDeadlineOfAValueWins() {
        Latest value = Latest.value(at(1, A), Optional.empty(), bytes("v"), 50_000);
        Latest sooner = value.withDeadline(at(2, A), 20_000);
        Latest never = value.withDeadline(at(3, B), 0);
        assertThat(sooner.merge(never).deadlineMillis()).isZero();
        assertThat(never.merge(sooner).deadlineMillis()).isZero();
        assertThat(value.merge(sooner).deadlineMillis()).isEqualTo(20_000);
        assertThat(never.merge(sooner).newest()).isEqualTo(at(3, B));
    }

    @Test
    void anExpiredValueGetsNoNewDeadline() {
        Latest value = Latest.value(at(1, A), Optional.empty(), bytes("v"), 5_000);
        assertThat(value.withDeadline(at(6, A), 60_000)).isSameAs(value);
        assertThat(value.withDeadline(at(5, A), 60_000).deadlineMillis()).isEqualTo(60_000);
    }

    @Test
    void anUnseenValueThatLosesIsDiscarded() {
        Latest first = set(at(1, A), "first");
        Latest second = over(first, at(2, B), "second");
        Latest concurrent = over(first, at(3, C), "concurrent");
        assertThat(second.isDiscardedBy(concurrent)).isTrue();
        assertThat(concurrent.isDiscardedBy(second)).isFalse();
        assertThat(first.isDiscardedBy(concurrent)).isFalse();
        assertThat(second.isDiscardedBy(second)).isFalse();
        assertThat(second.isDiscardedBy(delete(first, at(3, C)))).isTrue();
    }

    @Test
    void aWriteHasSeenWhatItsPredecessorHadSeen() {
        Latest first = set(at(1, A), "first");
        Latest third = over(over(first, at(2, B), "second"), at(3, C), "third");
        assertThat(first.isDiscardedBy(third)).isFalse();
        // The other side of a cut goes on as well: its newest value is lost, though older than one that was replaced.
        Latest there = over(first, at(2, A), "there");
        assertThat(there.isDiscardedBy(third)).isTrue();
        assertThat(there.merge(third).hasSeen(there.origin())).isFalse();
    }

    @Test
    void aLostTombstoneIsNotDiscarded() {
        Latest first = set(at(1, A), "first");
        assertThat(delete(first, at(2, B)).isDiscardedBy(set(at(3, C), "v"))).isFalse();
        assertThat(delete(first, at(2, B)).isDiscardedBy(delete(first, at(3, C))))
                .isFalse();
    }

    @Test
    void aWriteThatIsStampedAgainIsOneWrite() {
        Latest held = set(at(5, B), "held");
        Latest written = set(at(2, A), "written");
        Latest again = written.restamped(at(6, A), held.stamp());
        assertThat(again.origin()).isEqualTo(written.stamp());
        assertThat(again.isStampedAgain()).isTrue();
        assertThat(written.isStampedAgain()).isFalse();
        assertThat(written.merge(again)).isSameAs(again);
        assertThat(written.isDiscardedBy(again)).isFalse();
        assertThat(held.isDiscardedBy(again)).isFalse();
        assertThat(set(at(4, B), "unmet").isDiscardedBy(again)).isFalse();
        assertThat(set(at(4, C), "unmet").isDiscardedBy(again)).isTrue();
        // A later coordinator has seen the first copy only.
        assertThat(again.isDiscardedBy(over(written, at(7, C), "later"))).isFalse();
        assertThatThrownBy(() -> again.restamped(at(6, A), held.stamp())).isInstanceOf(Invariant.Broken.class);
    }

    @Test
    void tombstonesAndExpiredValuesArePruned() {
        Latest value = Latest.value(at(1, A), Optional.empty(), bytes("v"), 5_000);
        Latest tombstone = delete(value, at(3, B));
        assertThat(tombstone.isPrunable()).isTrue();
        assertThat(tombstone.prune(time(2))).contains(tombstone);
        assertThat(tombstone.prune(time(3))).isEmpty();
        assertThat(value.isPrunable()).isTrue();
        assertThat(value.prune(time(5))).contains(value);
        assertThat(value.prune(time(6))).isEmpty();
        Latest persistent = value.withDeadline(at(4, A), 0);
        assertThat(persistent.isPrunable()).isFalse();
        assertThat(persistent.prune(time(6))).contains(persistent);
    }
}
