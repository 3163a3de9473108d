package io.quorate.core.control.metadata;

import static io.quorate.core.control.metadata.Samples.apply;
import static io.quorate.core.control.metadata.Samples.node;
import static io.quorate.core.control.metadata.Samples.refusal;
import static io.quorate.core.control.metadata.Samples.replicas;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.table.Preset;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShardsTest {
    private static final int PARTITIONS = 16;

    private static Newcomer running(int number, long start, int level, int shardCount) {
        var process = new ProcessId(node(number), start);
        return new Newcomer(process, Samples.newcomer(number).description().at(level)).running(shardCount);
    }

    private static Metadata cluster(int level, int shardCount) {
        List<Newcomer> founders = IntStream.rangeClosed(1, 3)
                .mapToObj(number -> running(number, 1, level, shardCount))
                .toList();
        return Founding.metadata(
                Founding.formed(77, new Partitioning(PARTITIONS), founders, Preset.STRONG.table("default")));
    }

    private static Metadata cluster(int shardCount) {
        return cluster(FormerLevels.SHARDS, shardCount);
    }

    private static Metadata restarted(Metadata cluster, int number, int shardCount) {
        return apply(cluster, new Change.Started(running(number, 2, FormerLevels.SHARDS, shardCount)));
    }

    private static Metadata raised(Metadata cluster, int shardCount) {
        Metadata now = cluster;
        for (int number = 1; number <= 3; number++) now = restarted(now, number, shardCount);
        return apply(now, new Change.ShardsRaised(shardCount));
    }

    private static Metadata withLeaderless(Metadata cluster, String table) {
        Metadata created = apply(cluster, new Change.TableCreated(Preset.AVAILABLE.table(table), cluster.index(), 0));
        return apply(created, new Change.LeaderlessPlaced(table, Collections.nCopies(PARTITIONS, replicas(1, 2, 3))));
    }

    private static Map<PartitionId, Integer> homes(Metadata cluster) {
        Map<PartitionId, Integer> homes = new TreeMap<>();
        cluster.placements().forEach((id, _) -> homes.put(id, cluster.shardOf(id)));
        cluster.leaderless().forEach((id, _) -> homes.put(id, cluster.shardOf(id)));
        return homes;
    }

    private static byte[] encoded(Metadata metadata) {
        var sink = new ByteSink(256);
        metadata.encode(sink);
        return sink.toByteArray();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 16})
    void partitionsAreSpreadEvenlyAndSystemIsOnTheFirstShard(int count) {
        Metadata cluster = cluster(count);
        assertThat(cluster.shards().count()).isEqualTo(count);
        for (int shard = 0; shard < count; shard++) {
            int share = Collections.frequency(homes(cluster).values(), shard);
            assertThat(share).isBetween(PARTITIONS / count, Math.ceilDiv(PARTITIONS, count));
        }
        assertThat(cluster.shardOf(PartitionId.SYSTEM, node(2))).isEqualTo(ShardId.first(node(2)));
    }

    @Test
    void aPartitionKeepsTheShardThatItWasBornOn() {
        Metadata before = withLeaderless(cluster(2), "early");
        Metadata after = raised(before, 3);
        assertThat(after.shards().count()).isEqualTo(3);
        assertThat(homes(after)).hasSize(2 * PARTITIONS).isEqualTo(homes(before));
        after.placements()
                .forEach((_, state) -> assertThat(after.shards().isEarly(state)).isTrue());
    }

    @Test
    void laterPartitionsWithLeadersAreDealtToAllShards() {
        Metadata cluster = raised(cluster(1), 3);
        int placement = cluster.placements().byId().firstKey();
        List<PartitionId> later = IntStream.range(PARTITIONS, PARTITIONS + 3)
                .mapToObj(number -> new PartitionId(placement, number))
                .toList();
        for (PartitionId id : later) {
            cluster = apply(cluster, new Change.PartitionAdded(id, replicas(1, 2, 3), List.of()));
            PartitionState state = cluster.placements().find(id).orElseThrow();
            assertThat(cluster.shards().isEarly(state)).isFalse();
        }
        assertThat(later.stream().map(cluster::shardOf)).containsExactlyInAnyOrder(0, 1, 2);
    }

    @Test
    void laterLeaderlessPartitionsAreDealtToAllShards() {
        Metadata before = raised(withLeaderless(cluster(1), "early"), 3);
        Map<PartitionId, Integer> later = homes(withLeaderless(before, "late"));
        later.keySet().removeAll(homes(before).keySet());
        assertThat(later.values()).containsOnly(0, 1, 2);
    }

    @Test
    void theCountOnlyRisesAndOnlyToWhatAllNodesRun() {
        Metadata cluster = restarted(restarted(cluster(2), 1, 4), 2, 4);
        assertThat(refusal(cluster, new Change.ShardsRaised(2))).isEqualTo("the cluster has 2 shards already");
        assertThat(refusal(cluster, new Change.ShardsRaised(4))).isEqualTo("a node runs only 2 shards");
    }

    @Test
    void foundersOfAnOlderLevelFormAClusterWithOneShard() {
        assertThat(cluster(FormerLevels.REPAIR, 4).shards()).isEqualTo(Shards.ONE);
    }

    @Test
    void shardsSurviveEncoding() {
        for (Metadata cluster : List.of(cluster(1), cluster(2), raised(withLeaderless(cluster(2), "early"), 3)))
            assertThat(Metadata.decode(new ByteSource(encoded(cluster)))).isEqualTo(cluster);
    }
}
