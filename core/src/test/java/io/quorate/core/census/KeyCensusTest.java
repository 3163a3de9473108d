package io.quorate.core.census;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.node.HandNetwork;
import io.quorate.core.shard.partition.KeyCounts;
import io.quorate.core.shard.replicated.CopyCounts;
import io.quorate.core.store.DatabaseCounts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class KeyCensusTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final HandNetwork network = new HandNetwork();
    private final List<Integer> partitions = new ArrayList<>(List.of(1, 2));
    private final Member a = new Member(1);
    private final Member b = new Member(2);
    private final Member c = new Member(3);

    private final class Member implements KeyCensus.Cluster {
        final NodeId id;
        final Map<Integer, CopyCounts.Led> led = new TreeMap<>();
        final Map<Integer, KeyCounts> copies = new TreeMap<>();
        final KeyCensus census;

        Member(long number) {
            id = new NodeId(number);
            census = new KeyCensus(network, this, network.at(id));
        }

        void lead(int partition, long epoch, long keys) {
            led.put(partition, new CopyCounts.Led(epoch, keys(keys)));
        }

        long total() {
            return census.total().keyCount();
        }

        @Override
        public Collection<Integer> partitions() {
            return partitions;
        }

        @Override
        public Collection<ShardId> others() {
            return network.others(id);
        }

        @Override
        public Optional<CopyCounts.Led> led(int partition) {
            return Optional.ofNullable(led.get(partition));
        }

        @Override
        public Optional<KeyCounts> copy(int partition) {
            return Optional.ofNullable(copies.get(partition));
        }
    }

    private static KeyCounts keys(long count) {
        return new KeyCounts(count, 0, DatabaseCounts.NONE);
    }

    @Test
    void ownCountsAreExactAndThoseOfOthersFollow() {
        a.lead(1, 1, 10);
        b.lead(2, 1, 5);
        assertThat(a.total()).isEqualTo(10);
        network.run(Duration.ofMillis(300));
        assertThat(List.of(a.total(), b.total(), c.total())).containsOnly(15L);
    }

    @Test
    void aDeposedLeaderIsNotCounted() {
        a.lead(1, 1, 10);
        b.lead(1, 2, 12);
        network.run(SECOND.multipliedBy(2));
        assertThat(List.of(a.total(), b.total(), c.total())).containsOnly(12L);
    }

    @Test
    void aLateReportDoesNotReplaceANewerOne() {
        network.delay(Duration.ofMillis(400));
        a.lead(1, 1, 10);
        network.run(Duration.ofMillis(300));
        network.delay(Duration.ZERO);
        a.lead(1, 1, 11);
        network.run(Duration.ofMillis(400));
        assertThat(c.total()).isEqualTo(11);
    }

    @Test
    void aLostReportIsRepeated() {
        network.isolate(c.id);
        a.lead(1, 1, 10);
        network.run(SECOND);
        network.heal();
        network.run(SECOND);
        assertThat(c.total()).isEqualTo(10);
    }

    @Test
    void withoutLeadersANodeCountsItsCopiesAndTheLastReportsOfTheRest() {
        a.lead(1, 1, 10);
        a.lead(2, 1, 100);
        c.copies.put(1, keys(11));
        assertThat(c.total()).isEqualTo(11);
        network.run(SECOND);
        assertThat(c.total()).isEqualTo(110);
        network.isolate(c.id);
        network.run(SECOND.multipliedBy(4));
        assertThat(c.total()).isEqualTo(111);
    }

    @Test
    void aDroppedPartitionIsNotCounted() {
        a.lead(1, 1, 10);
        a.lead(2, 1, 100);
        network.run(SECOND);
        partitions.removeLast();
        assertThat(c.total()).isEqualTo(10);
    }
}
