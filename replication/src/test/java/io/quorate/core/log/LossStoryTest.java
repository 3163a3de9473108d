package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rules;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// A leader that alone acknowledged some writes is deposed. Once it is back, its loss ledger is complete, without
/// another write, and stays so.
class LossStoryTest {
    private static final int WRITES = 5;

    private final StoryCluster cluster = new StoryCluster(3, Rules.ALL);
    private final StoryNode one = cluster.node(1);
    private final StoryNode two = cluster.node(2);
    private final StoryNode three = cluster.node(3);

    @Test
    void allAreLostForGoodOnceTheDeposedLeaderIsBack() {
        loseByOne();
        cluster.heal();
        cluster.tickAndSettle();
        assertAllAreLost(one, 1);
    }

    @Test
    void aDeposedLeaderThatIsRestartedBeforeItHearsOfItsSuccessorTellsTheSame() {
        loseByOne();
        one.crash();
        cluster.heal();
        cluster.tickAndSettle();
        assertAllAreLost(one, 1);
    }

    @Test
    void aSnapshotInThePlaceOfEntriesTellsTheSame() {
        loseByOne();
        two.write("b");
        cluster.settle();
        two.truncate();
        cluster.heal();
        for (int i = 0; i < 4; i++) cluster.tickAndSettle();
        assertThat(one.replica().log().base().offset()).isPositive();
        assertAllAreLost(one, 1);
    }

    @Test
    void whatWasLostOutlivesTheRecordsThatTellOfIt() {
        loseByOne();
        cluster.heal();
        cluster.tickAndSettle();
        for (int i = 0; i < 3; i++) {
            two.write("more " + i);
            cluster.settle();
            one.truncate();
        }
        one.crash();
        cluster.tickAndSettle();
        assertAllAreLost(one, 1);
    }

    @Test
    void eachOfSeveralDeposedLeadersTellsOfItsOwn() {
        loseByOne();
        cluster.isolate(2);
        for (int i = 0; i < WRITES; i++) two.write("lost " + i, true);
        two.sync();
        cluster.heal();
        cluster.isolate(2);
        cluster.lead(3, 3);
        cluster.heal();
        for (int i = 0; i < 3; i++) cluster.tickAndSettle();
        assertAllAreLost(one, 1);
        assertAllAreLost(two, 2);
    }

    /// Meanwhile the partition has moved away from the deposed leader, so no leader sends it a commit offset.
    @Test
    void aRemovedReplicaLearnsTheFateOfItsEntriesFromOthers() {
        loseByOne();
        one.retire(4);
        one.sync();
        one.work();
        LossLedger ledger = one.replica().ledger();
        assertThat(ledger.open()).hasSize(WRITES);
        var first = ledger.lost().firstKey();
        ledger.judged(new TreeSet<>(List.of(first)), new TreeSet<>(ledger.open().tailSet(first)));
        assertThat(ledger.open()).isEmpty();
        assertThat(ledger.lost()).hasSize(WRITES - 1).doesNotContainKey(first);
    }

    /// The leader of epoch 1 acknowledges writes that no other node has; then node 2 leads.
    private void loseByOne() {
        cluster.lead(1, 1);
        cluster.isolate(1);
        for (int i = 0; i < WRITES; i++) one.write("lost " + i, true);
        one.sync();
        cluster.lead(2, 2);
        assertThat(two.isServing()).isTrue();
        assertThat(three.replica().leader()).contains(new NodeId(2));
    }

    private static void assertAllAreLost(StoryNode node, long epoch) {
        LossLedger ledger = node.replica().ledger();
        assertThat(ledger.open()).isEmpty();
        List<String> told = ledger.lost().keySet().stream()
                .filter(entry -> entry.epoch() == epoch)
                .map(entry -> new String(ledger.payload(entry).orElseThrow(), StandardCharsets.UTF_8))
                .toList();
        assertThat(told).containsExactly("lost 0", "lost 1", "lost 2", "lost 3", "lost 4");
    }
}
