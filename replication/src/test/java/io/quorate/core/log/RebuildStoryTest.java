package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.Lineage;
import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// A partition goes on from a minority of its copies. [LogMutationTest] repeats each story without the rule that it
/// names.
class RebuildStoryTest implements RuleStories {
    private static final long REBUILT = Lineage.after(1);

    private StoryCluster cluster = new StoryCluster(5, Rules.ALL);

    @Override
    public void keep(Rules kept) {
        cluster = new StoryCluster(5, kept);
    }

    /// All nodes have `a`; only the nodes 3 to 5 have `b`, which is committed.
    private void commitWithoutOneAndTwo() {
        cluster.lead(1, 5);
        cluster.node(5).write("a");
        cluster.settle();
        cluster.isolate(1, 2);
        cluster.node(5).write("b");
        cluster.tickAndSettle();
        assertThat(cluster.node(3).applied).containsExactly("epoch 1", "a", "b");
        cluster.heal();
        cluster.isolate(4, 5);
    }

    private void rebuildAtOne(long lastReplica, NodeId... learners) {
        List<NodeId> replicas =
                LongStream.rangeClosed(1, lastReplica).mapToObj(NodeId::new).toList();
        cluster.assign(1, new Assignment(REBUILT, cluster.node(1).self(), replicas, List.of(learners)));
        for (int round = 0; round < 6; round++) cluster.tickAndSettle();
    }

    @Test
    @Needs(Rule.REBUILD_HEARS_ALL_SURVIVORS)
    void theOnlySurvivorWithAWriteIsWaitedFor() {
        commitWithoutOneAndTwo();
        cluster.isolate(3);
        rebuildAtOne(3);
        assertThat(cluster.node(1).isServing()).isFalse();
        cluster.heal();
        cluster.isolate(4, 5);
        rebuildAtOne(3);
        assertThat(cluster.node(1).applied).containsExactly("epoch 1", "a", "b", "epoch " + REBUILT);
    }

    @Test
    @Needs(Rule.REBUILD_DROPS_OLD_COPY)
    void aCopyThatIsAheadOfTheRebuiltLogIsFilledAnew() {
        commitWithoutOneAndTwo();
        rebuildAtOne(1);
        rebuildAtOne(1, new NodeId(3));
        assertThat(cluster.node(3).applied).containsExactly("epoch 1", "a", "epoch " + REBUILT);
    }

    @Test
    @Needs(Rule.REBUILD_DROPS_OLD_COPY)
    void aCopyThatIsAheadOfTheRebuiltSnapshotIsFilledAnew() {
        commitWithoutOneAndTwo();
        rebuildAtOne(1);
        cluster.node(1).truncate();
        rebuildAtOne(1, new NodeId(3));
        assertThat(cluster.node(3).applied).containsExactly("epoch 1", "a", "epoch " + REBUILT);
    }

    @Test
    @Needs(Rule.REBUILD_DROPS_OLD_COPY)
    void aSnapshotWhoseLastChunkIsBeingWrittenDoesNotReplaceTheRebuiltLog() {
        rebuildWhileThreeTakesAnOldSnapshot(3);
    }

    @Test
    @Needs(Rule.REBUILD_DROPS_OLD_COPY)
    void aSnapshotThatIsBeingInstalledDoesNotReplaceTheRebuiltLog() {
        rebuildWhileThreeTakesAnOldSnapshot(4);
    }

    @Test
    @Needs(Rule.REBUILD_DROPS_OLD_COPY)
    void aSnapshotFromBeforeTheRebuildIsRefusedInAnyEpoch() {
        commitWithoutOneAndTwo();
        cluster.heal();
        cluster.isolate(1, 2);
        cluster.node(5).write("c");
        cluster.tickAndSettle();
        var old = new Snapshot(
                new SnapshotId(cluster.node(5).self(), 1), cluster.node(5).state.coverage());
        cluster.heal();
        cluster.isolate(3, 4, 5);
        rebuildAtOne(1, new NodeId(2));

        cluster.deliver(5, 2, new Message.Offer(REBUILT, old));
        cluster.heal();
        assertThat(cluster.under(2, 5, Message.Fetch.class)).isEmpty();
        assertThat(cluster.node(2).applied).containsExactly("epoch 1", "a", "epoch " + REBUILT);
    }

    /// @param writtenCount how many of the snapshot's four chunks are on disk at the rebuild
    private void rebuildWhileThreeTakesAnOldSnapshot(int writtenCount) {
        StoryNode three = cluster.node(3);
        cluster.lead(1, 5);
        cluster.isolate(3);
        cluster.node(5).write("a");
        cluster.settle();
        cluster.isolate(1);
        cluster.node(5).write("b").write("c");
        cluster.tickAndSettle();
        cluster.node(5).truncate();
        cluster.heal();
        cluster.isolate(1);
        three.state.beSlow();
        cluster.tickAndSettle();
        for (int i = 0; i < writtenCount; i++) {
            three.work();
            cluster.settle();
        }
        assertThat(three.state.receivedCount()).isEqualTo(writtenCount);
        assertThat(three.state.isBusy()).isTrue();

        cluster.heal();
        cluster.isolate(2, 4, 5);
        rebuildAtOne(1, new NodeId(3));
        while (three.state.isBusy()) {
            three.work();
            cluster.tickAndSettle();
        }
        cluster.tickAndSettle();
        assertThat(three.applied).containsExactly("epoch 1", "a", "epoch " + REBUILT);
    }
}
