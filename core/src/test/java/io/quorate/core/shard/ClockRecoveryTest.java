package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.core.partition.HashSlot;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.slots.SlotRange;
import io.quorate.core.time.HybridTime;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Partitions of nodes whose clocks differ.
class ClockRecoveryTest {
    private static final int PARTITION = ShardCluster.partitionOf(HashSlot.of("k".getBytes(StandardCharsets.UTF_8)));

    /// Otherwise a later write of this node could seem older than one that it follows.
    @Test
    void aRestartedNodeContinuesFromTheTimeOfTheLastEntryInItsLog() {
        var cluster = new ShardCluster(Rules.ALL).lead(1, 1);
        cluster.node(1).env.advance(Duration.ofHours(1));
        cluster.node(1).connect().say("SET k v");
        cluster.settle();
        cluster.powerCycle(2);
        long latest = cluster.node(2).partition(PARTITION).partition().latestTime();
        assertThat(HybridTime.millis(latest)).isEqualTo(cluster.node(1).env.wallMillis());
    }

    @Test
    void aPartitionHasSlotsThatExist() {
        assertThat(new SlotRange(16_000, 384).contains(16_383)).isTrue();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new SlotRange(16_000, 385))
                .withMessage("slots 16000 to 16384");
        assertThatIllegalArgumentException().isThrownBy(() -> new SlotRange(-1, 1));
        assertThatIllegalArgumentException().isThrownBy(() -> new SlotRange(0, 0));
    }
}
