package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.partition.HashSlot;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.partition.KeyCounts;
import io.quorate.core.shard.replicated.CopyCounts;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CopyCountsTest {
    private static final int PARTITION = ShardCluster.partitionOf(HashSlot.of("a".getBytes(StandardCharsets.UTF_8)));

    private final ShardCluster cluster = new ShardCluster(Rules.ALL).lead(1, 1);

    @BeforeEach
    void fill() {
        cluster.node(1).connectPlain().say("SET a 1", "SELECT 2", "SET a 1", "SET {a}b 1 EX 1000");
        cluster.rest(Duration.ofSeconds(3));
    }

    private static void assertAll(KeyCounts counts) {
        assertThat(counts.keysIn(0)).isEqualTo(1);
        assertThat(counts.expiringIn(0)).isZero();
        assertThat(counts.keysIn(2)).isEqualTo(2);
        assertThat(counts.expiringIn(2)).isEqualTo(1);
    }

    @Test
    void allCopiesCountButOnlyOneLeads() {
        assertAll(cluster.node(1).counts().led(PARTITION).orElseThrow().counts());
        assertThat(cluster.node(2).counts().led(PARTITION)).isEmpty();
        assertAll(cluster.node(2).counts().copy(PARTITION).orElseThrow());
    }

    @Test
    void aRestartedFollowerReadsItsCountsFromTheStore() {
        cluster.node(2).shard.checkpoint(_ -> {});
        cluster.rest();
        cluster.isolate(2);
        cluster.powerCycle(2);
        CopyCounts counts = cluster.node(2).counts();
        assertThat(counts.copy(PARTITION)).isEmpty();
        cluster.rest();
        assertAll(counts.copy(PARTITION).orElseThrow());
    }
}
