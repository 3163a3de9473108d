package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Node 1 leads, and confirms one read after the other.
class SparedPeersTest implements Confirmations.Reader {
    private static final NodeId LEADER = new NodeId(1);

    private final SortedMap<Long, ShardMessage> questions = new TreeMap<>();
    private final Confirmations leader = new Confirmations(
            new ProcessId(LEADER, 1),
            (to, message) -> questions.put(to.value(), message),
            LeaseTerms.NONE,
            () -> 0,
            Rules.ALL);

    @Override
    public void confirmed() {}

    @Override
    public void refused(long promised) {
        throw new AssertionError("refused for epoch " + promised);
    }

    private Confirmations.Reads lead(int partition, long... nodes) {
        List<NodeId> replicas = LongStream.of(nodes).mapToObj(NodeId::new).toList();
        return leader.reignBegins(partition, new Assignment(5, new ProcessId(LEADER, 1), replicas, List.of()), this);
    }

    private void answer(long number) {
        var node = new NodeId(number);
        var follower = new Confirmations(
                new ProcessId(node, 1),
                (_, message) -> leader.receive(node, message),
                LeaseTerms.NONE,
                () -> 0,
                Rules.ALL);
        follower.receive(LEADER, Objects.requireNonNull(questions.remove(number)));
        leader.endTurn();
    }

    /// Confirms a read, and returns the nodes that were asked. The lowest answers first.
    private List<Long> read(Confirmations.Reads reads) {
        long round = reads.roundForRead();
        leader.endTurn();
        List<Long> asked = new ArrayList<>(questions.keySet());
        asked.forEach(this::answer);
        assertThat(reads.confirmedRound()).isGreaterThanOrEqualTo(round);
        return asked;
    }

    private Confirmations.Reads readOften(long... nodes) {
        Confirmations.Reads reads = lead(0, nodes);
        assertThat(read(reads)).hasSize(nodes.length - 1);
        for (int i = 0; i < 4; i++) read(reads);
        return reads;
    }

    @Test
    void onlyTheQuickestMajorityIsAskedUntilTheNextTick() {
        Confirmations.Reads reads = readOften(1, 2, 3, 4, 5);
        assertThat(read(reads)).containsExactly(2L, 3L);
        leader.tick();
        assertThat(read(reads)).containsExactly(2L, 3L, 4L, 5L);
    }

    @Test
    void theSparedNodeIsAskedWhenTheOtherIsSilentBetweenTwoLooks() {
        Confirmations.Reads reads = readOften(1, 2, 3);
        long round = reads.roundForRead();
        leader.endTurn();
        assertThat(questions).containsOnlyKeys(2L);
        assertThat(leader.isSparing()).isTrue();

        assertThat(leader.look()).isFalse();
        assertThat(leader.look()).isTrue();
        leader.endTurn();
        assertThat(reads.confirmedRound()).isLessThan(round);
        answer(3);
        assertThat(reads.confirmedRound()).isGreaterThanOrEqualTo(round);
    }

    @Test
    void aPartitionThatNeedsTheSparedNodeAsksIt() {
        readOften(1, 2, 3);
        assertThat(read(lead(1, 1, 3))).containsExactly(3L);
    }
}
