package io.quorate.core.shard.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Position;
import io.quorate.core.shard.request.Receipt;
import io.quorate.core.table.ReadLevel;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/// The writes of a connection, for `WAIT`.
class OwnWritesTest {
    private static final NodeId LEADER = new NodeId(1);
    private static final NodeId TWO = new NodeId(2);
    private static final NodeId THREE = new NodeId(3);

    private final OwnWrites writes = new OwnWrites();

    private void wrote(int partition, long offset, NodeId... acknowledgedBy) {
        var receipt = new Receipt(
                "t",
                ReadLevel.LINEARIZABLE,
                new Position(1, offset),
                OptionalLong.empty(),
                LEADER,
                List.of(acknowledgedBy));
        writes.note(partition, receipt, true);
    }

    private OwnWrites.Newest newest(int partition) {
        return writes.byPartition().getOrDefault(partition, OwnWrites.NOTHING);
    }

    @Test
    void theLeaderIsNoCopyOfItsOwnWrite() {
        assertThat(writes.copyCount()).isZero();
        wrote(1, 5, LEADER, TWO, THREE);
        assertThat(writes.copyCount()).isEqualTo(2);
        wrote(2, 8, TWO);
        assertThat(writes.copyCount())
                .as("the partition with fewest copies counts")
                .isEqualTo(1);
        assertThat(newest(2)).isEqualTo(new OwnWrites.Newest(new Position(1, 8), true, 1));
    }

    @Test
    void aReadIsNotNoted() {
        wrote(1, 5);
        assertThat(writes.byPartition()).isEmpty();
    }

    @Test
    void aCountOnlyGrowsAndIsAboutTheNewestWrite() {
        wrote(1, 5, LEADER, TWO);
        OwnWrites.Newest first = newest(1);
        writes.counted(1, first, 2);
        writes.counted(1, first, 1);
        assertThat(writes.copyCount()).isEqualTo(2);
        wrote(1, 6, LEADER);
        writes.counted(1, first, 2);
        assertThat(writes.copyCount()).isZero();
        writes.counted(9, first, 2);
        assertThat(writes.byPartition()).containsOnlyKeys(1);
    }

    @Test
    void aLostWriteIsForgottenUnlessThereIsANewerOne() {
        wrote(1, 5, LEADER);
        OwnWrites.Newest first = newest(1);
        wrote(1, 6, LEADER);
        writes.lost(1, first);
        assertThat(newest(1).position()).isEqualTo(new Position(1, 6));
        writes.lost(1, newest(1));
        assertThat(writes.byPartition()).isEmpty();
    }
}
