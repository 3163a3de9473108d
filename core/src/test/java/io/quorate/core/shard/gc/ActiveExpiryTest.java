package io.quorate.core.shard.gc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.partition.HashSlot;
import io.quorate.core.shard.slots.SlotRange;
import io.quorate.core.store.Key;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.WriteSet;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// The order in which a partition's index of deadlines is searched.
class ActiveExpiryTest {
    private static final byte[] NO_BYTES = new byte[0];
    private static final Page EMPTY = new Page(List.of(), Optional.empty());
    private static final Key KEY = Key.of("key".getBytes(StandardCharsets.UTF_8));
    private static final int GROUP = Key.groupOfDeadline(KEY.deadline(1));
    private static final int SLOTS_IN_GROUP = HashSlot.COUNT / Key.SLOT_GROUPS;

    private final ActiveExpiry plan = new ActiveExpiry(() -> SlotRange.ALL, new KnownCounts());

    /// Searches all groups, and finds no deadlines.
    private static int searchAll(ActiveExpiry of, long nowMillis) {
        int count = 0;
        @Nullable Scan step = of.next(nowMillis);
        while (step != null) {
            count++;
            step = of.next(EMPTY, nowMillis);
        }
        return count;
    }

    private static WriteSet put(RowKey row) {
        return new WriteSet(1, 0, 0, List.of(new WriteSet.Change.Put(row, NO_BYTES)));
    }

    private static Page page(Optional<RowKey> next, RowKey... rows) {
        return new Page(
                List.of(rows).stream()
                        .map(row -> new Page.Row(row, NO_BYTES, 0))
                        .toList(),
                next);
    }

    @Test
    void eachSlotGroupIsSearchedOnceAfterTheStart() {
        assertThat(searchAll(plan, 100)).isEqualTo(Key.SLOT_GROUPS);
        assertThat(plan.next(1_000_000)).isNull();
    }

    @Test
    void groupsWithoutSlotsOfThePartitionAreNotSearched() {
        var part = new SlotRange(SLOTS_IN_GROUP, SLOTS_IN_GROUP + 1);
        assertThat(searchAll(new ActiveExpiry(() -> part, new KnownCounts()), 100))
                .isEqualTo(2);
    }

    @Test
    void aDeadlineIsDueWhenItIsPast() {
        searchAll(plan, 100);
        plan.wrote(put(KEY.deadline(900)));
        plan.wrote(put(KEY.deadline(500)));
        plan.wrote(put(KEY.deadline(700)));
        plan.wrote(put(KEY.head()));
        assertThat(plan.next(500)).isNull();
        Scan step = Objects.requireNonNull(plan.next(501));
        assertThat(step.from())
                .as("behind the tombstones of earlier sweeps")
                .isEqualTo(Key.deadlinesFrom(0, GROUP, 500));
        assertThat(step.to()).isEqualTo(Key.deadlinesFrom(0, GROUP + 1, 0));
    }

    @Test
    void aSearchEndsAtTheFirstDeadlineToCome() {
        searchAll(plan, 100);
        plan.wrote(put(KEY.deadline(500)));
        plan.next(600);
        assertThat(plan.next(page(Optional.of(KEY.deadline(901)), KEY.deadline(500), KEY.deadline(900)), 600))
                .isNull();
        assertThat(plan.next(900)).isNull();
        assertThat(plan.next(901)).isNotNull();
    }

    @Test
    void aGroupWithManyPastDeadlinesIsSearchedInSteps() {
        searchAll(plan, 100);
        plan.wrote(put(KEY.deadline(500)));
        plan.next(600);
        Scan rest = Objects.requireNonNull(plan.next(page(Optional.of(KEY.deadline(501)), KEY.deadline(500)), 600));
        assertThat(rest.from()).isEqualTo(KEY.deadline(501));
        assertThat(rest.to()).isEqualTo(Key.deadlinesFrom(0, GROUP + 1, 0));
        assertThat(plan.next(EMPTY, 600)).isNull();
    }

    @Test
    void aFailedStepStaysDue() {
        searchAll(plan, 100);
        plan.wrote(put(KEY.deadline(500)));
        Scan step = plan.next(600);
        assertThat(plan.next(600)).isNull();
        plan.abandon();
        assertThat(plan.next(600)).isEqualTo(step);
    }

    @Test
    void replacedRowsAreSearchedAnew() {
        searchAll(plan, 100);
        plan.lookAnew();
        assertThat(searchAll(plan, 100)).isEqualTo(Key.SLOT_GROUPS);
    }
}
