package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rules;
import io.quorate.core.shard.forwarding.ReplicaWait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Clients that ask how many replicas have their writes.
class ReplicaWaitTest {
    private final ShardCluster cluster = new ShardCluster(Rules.ALL).lead(1, 1);
    private final List<Long> counts = new ArrayList<>();

    private ReplicaWait await(long node, ClusterNode.Session client, long wanted) {
        return cluster.node(node).shard.awaitReplicas(client.connection, wanted, counts::add);
    }

    @Test
    void whatAMajorityHasIsOnOneOtherReplicaAndThenOnBoth() {
        cluster.isolate(3);
        var client = cluster.node(1).connect().say("SET k v");
        cluster.settle();
        await(1, client, 1);
        cluster.settle();
        assertThat(counts).containsExactly(1L);
        await(1, client, 2);
        cluster.rest(Duration.ofSeconds(1));
        assertThat(counts).hasSize(1);
        cluster.heal();
        cluster.rest();
        assertThat(counts).containsExactly(1L, 2L);
    }

    @Test
    void aWriteThatWasForwardedIsCountedWhereItIsLed() {
        cluster.isolate(3);
        var client = cluster.node(2).connectPlain().say("SET k v");
        cluster.settle();
        await(2, client, 1);
        cluster.settle();
        assertThat(counts).containsExactly(1L);
    }

    @Test
    void theLeastOfSeveralPartitionsCounts() {
        cluster.lead(2, 2, 2);
        var client =
                cluster.node(1).connectPlain().say("SET a v", "SET b v", "SET c v", "SET fast:a v", "SET fast:b v");
        cluster.settle();
        cluster.isolate(2);
        client.say("SET fast:a w", "SET fast:b w", "SET fast:c w");
        cluster.work(1);
        var waiting = await(1, client, 2);
        cluster.rest(Duration.ofSeconds(1));
        assertThat(counts).isEmpty();
        waiting.end();
        cluster.rest(Duration.ofSeconds(6));
        assertThat(counts).hasSize(1).allMatch(count -> count < 2);
    }

    @Test
    void aWriteThatOnlyItsLeaderHasIsOnNoOtherReplica() {
        cluster.isolate(1);
        var client = cluster.node(1).connect().say("SET fast:k v");
        cluster.work(1);
        assertThat(client.heard()).containsExactly("OK");
        var waiting = await(1, client, 1);
        cluster.work(1);
        waiting.end();
        cluster.work(1);
        assertThat(counts).containsExactly(0L);
    }

    @Test
    void itBeginsWhenWhatWasAskedBeforeIsAnswered() {
        cluster.isolate(2);
        cluster.isolate(3);
        var client = cluster.node(1).connect().say("SET k v");
        await(1, client, 1).end();
        cluster.rest(Duration.ofSeconds(1));
        assertThat(counts).isEmpty();
        cluster.heal();
        cluster.rest();
        assertThat(client.heard()).containsExactly("OK");
        assertThat(counts).hasSize(1).allMatch(count -> count >= 1);
    }

    @Test
    void whatAFailoverHasCutOffIsOnNoReplicaAndNobodyWaitsForIt() {
        cluster.isolate(1);
        var client = cluster.node(1).connect().say("SET fast:k v");
        cluster.work(1);
        cluster.lead(2, 2);
        cluster.heal();
        cluster.node(1).hear(2, cluster.node(2).self);
        cluster.rest();
        await(1, client, 1);
        cluster.rest();
        assertThat(counts).containsExactly(0L);
    }

    @Test
    void whoeverHasWrittenNothingWaitsForNobody() {
        await(2, cluster.node(2).connectPlain().say("GET k"), 2);
        cluster.rest();
        assertThat(counts).containsExactly(2L);
    }

    @Test
    void onlyNodesAskForIt() {
        var client = cluster.node(1).connect().say("COPIESOF x");
        assertThat(client.lastHeard()).startsWith("ERR unknown command");
    }
}
