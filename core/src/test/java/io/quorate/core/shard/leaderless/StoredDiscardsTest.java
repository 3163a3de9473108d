package io.quorate.core.shard.leaderless;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.MemoryStore;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.merge.Latest;
import io.quorate.core.merge.Stamp;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.quorum.Discard;
import io.quorate.core.quorum.DiscardPart;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.RowMemory;
import io.quorate.core.store.Rows;
import io.quorate.core.store.Transaction;
import io.quorate.core.time.HybridTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StoredDiscardsTest {
    private static final RowKey ROW = CellRow.of(new byte[] {'k'}, 0, new byte[0]);
    private static final ProcessId ONE = new ProcessId(new NodeId(1), 1);
    private static final ProcessId TWO = new ProcessId(new NodeId(2), 1);

    private final StoredDiscards discards = new StoredDiscards(new Transaction(
            new Rows(new MemoryStore(true), 0, new RowMemory(0), Rules.ALL), Fetched.NOTHING, 1, Rules.ALL));

    private static Discard discard(int second, int bytes) {
        Stamp lost = new Stamp(HybridTime.of(second * 1_000L, 0), ONE);
        Stamp kept = new Stamp(HybridTime.of(second * 1_000L + 1, 0), TWO);
        return new Discard(
                ROW,
                Latest.value(lost, Optional.empty(), new byte[bytes], 0),
                Latest.tombstone(kept, Optional.empty()));
    }

    private List<Long> seconds() {
        List<Long> seconds = new ArrayList<>();
        Optional<RowKey> next = Optional.empty();
        do {
            DiscardPart part = discards.part(next);
            for (Discard each : part.discards()) {
                seconds.add(HybridTime.millis(each.lost().origin().time()) / 1_000);
            }
            next = part.next();
        } while (next.isPresent());
        return seconds;
    }

    @Test
    void theOldestMakeRoomForNewOnes() {
        for (int i = 1; i <= StoredDiscards.COUNT_MAX + 3; i++) discards.add(discard(i, 1));
        assertThat(seconds()).hasSize(StoredDiscards.COUNT_MAX).startsWith(4L, 5L);
        assertThat(discards.part(Optional.empty()).droppedCount()).isEqualTo(3);
    }

    @Test
    void largeValuesAreShortenedAndMakeRoomSooner() {
        for (int i = 1; i <= 100; i++) discards.add(discard(i, 1 << 20));
        assertThat(seconds()).hasSizeBetween(25, 35).endsWith(99L, 100L);
    }

    @Test
    void aWriteThatWinsAfterAllIsTakenOut() {
        for (int i = 1; i <= 3; i++) discards.add(discard(i, 1));
        discards.drop(ROW, discard(2, 1).lost().origin());
        discards.drop(ROW, discard(9, 1).lost().origin());
        assertThat(seconds()).containsExactly(1L, 3L);
    }

    @Test
    void aWeekIsLongEnough() {
        int week = 7 * 24 * 3_600;
        for (int i = 1; i <= 3; i++) discards.add(discard(i * 1_000, 1));
        assertThat(discards.expire((week + 2_500) * 1_000L)).isTrue();
        assertThat(seconds()).containsExactly(3_000L);
    }
}
