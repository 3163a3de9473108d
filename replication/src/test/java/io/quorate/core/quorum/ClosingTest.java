package io.quorate.core.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.merge.Cell;
import io.quorate.core.quorum.QuorumMessage.Ask;
import io.quorate.core.quorum.QuorumMessage.Question;
import io.quorate.core.quorum.QuorumMessage.Reason;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.RowKey;
import io.quorate.core.time.HybridTime;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Times that replicas without a leader close together.
class ClosingTest {
    private static final byte[] KEY = "login".getBytes(StandardCharsets.UTF_8);
    private static final RowKey ROW = CellRow.of(KEY, 0, new byte[0]);

    private final Replicas replicas = new Replicas(3, 1, QuorumConfig.DEFAULT);

    private static ClosedTime close(Replicas of, int member) {
        List<ClosedTime> answers = new ArrayList<>();
        of.member(member).replica.close(answers::add);
        of.pass(2_500);
        assertThat(answers).hasSize(1);
        return answers.getFirst();
    }

    @Test
    void laterStampsAreAboveAClosedTimeAlsoIfTheClockIsSetBack() {
        long began = replicas.member(1).wallMillis();
        ClosedTime closed = close(replicas, 1);
        assertThat(closed.whyStill()).isEmpty();
        assertThat(HybridTime.millis(closed.time())).isEqualTo(began);
        replicas.member(3).aheadMillis = -60_000;
        assertThat(replicas.member(3).stamps.next().time()).isGreaterThan(closed.time());
    }

    @Test
    void theSlowestClockDecides() {
        replicas.member(2).aheadMillis = -60_000;
        long slowest = replicas.member(2).wallMillis();
        assertThat(HybridTime.millis(close(replicas, 1).time())).isEqualTo(slowest);
    }

    @Test
    void aSilentReplicaIsNamedAndAllOthersKnowWhereTheTimeStands() {
        long before = close(replicas, 1).time();
        replicas.cutOff(3);
        ClosedTime still = close(replicas, 2);
        assertThat(still.time()).isEqualTo(before);
        assertThat(still.node()).contains(new NodeId(3));
        replicas.heal();
        assertThat(close(replicas, 2).time()).isGreaterThan(before);
    }

    @Test
    void aReplicaThatIsCutOffStampsAboveEveryClosedTime() {
        assertThat(stampsAboveTheClosedTime(Rules.ALL)).isTrue();
        assertThat(stampsAboveTheClosedTime(Rules.without(Rule.WATERMARK_BINDS_ALL_REPLICAS)))
                .isFalse();
    }

    private static boolean stampsAboveTheClosedTime(Rules rules) {
        var all = new Replicas(3, 1, QuorumConfig.DEFAULT, rules);
        all.cutOff(3);
        all.member(3).aheadMillis = -60_000;
        all.pass(1_000);
        long closed = close(all, 1).time();
        return all.member(3).stamps.next().time() > closed;
    }

    @Test
    void aReplicaWhoseTableLeavesLetsNoLaterTimeBeClosed() {
        close(replicas, 1);
        replicas.member(3).whyNoTime = Optional.of("the table leaves");
        long takenAlong = replicas.member(3).replica.nowMillis();
        replicas.pass(1_000);
        ClosedTime still = close(replicas, 1);
        assertThat(HybridTime.millis(still.time())).isPositive().isLessThanOrEqualTo(takenAlong);
        assertThat(still.whyStill().orElseThrow()).contains("the table leaves");
    }

    @Test
    void aReplicaStampsAboveTheTimeThatItsTableHasBroughtAlong() {
        long brought = HybridTime.of(replicas.member(1).wallMillis() + 600_000, 0);
        replicas.member(1).replica.stampAbove(brought);
        assertThat(replicas.member(1).stamps.next().time()).isGreaterThan(brought);
    }

    @Test
    void aCallerDoesNotWaitForASlowReplica() {
        replicas.delays = (_, to) -> to.value() == 3 ? 60_000_000_000L : Replicas.DELAY_NANOS;
        ClosedTime still = close(replicas, 1);
        assertThat(still.time()).isZero();
        assertThat(still.node()).contains(new NodeId(3));
    }

    @Test
    void onceATimeWasAskedForLaterOnesAreClosedUnasked() {
        long before = close(replicas, 2).time();
        replicas.pass(QuorumConfig.DEFAULT.forgetTime().toMillis());
        replicas.cutOff(3);
        assertThat(close(replicas, 2).time()).isGreaterThan(before);
    }

    @Test
    void aSlowWriteIsNotRefusedBecauseOfARound() {
        List<String> outcomes = new ArrayList<>();
        Replicas.Member writer = replicas.member(2);
        replicas.delays = (from, to) -> from.value() == 2 && to.value() == 3 ? 900_000_000 : Replicas.DELAY_NANOS;
        writer.replica.write(
                cells -> {
                    writer.edits.set(cells, ROW, KEY, 0);
                    return "done";
                },
                3,
                new Answer<String>() {
                    @Override
                    public void done(String result, SortedSet<NodeId> holders) {
                        outcomes.add(result);
                    }

                    @Override
                    public void uncertain(String why) {
                        outcomes.add(why);
                    }

                    @Override
                    public void refused(String why) {
                        outcomes.add(why);
                    }
                });
        replicas.member(2)
                .replica
                .close(closed -> outcomes.add(closed.whyStill().orElse("closed")));
        replicas.delays = (_, _) -> Replicas.DELAY_NANOS;
        replicas.pass(4_000);
        assertThat(outcomes).containsExactly("done", "closed");
    }

    @Test
    void aRowThatArrivesDuringTheRoundReachesAllReplicas() {
        assertThat(holdersOfALateRow(Rules.ALL, 100)).isEqualTo(3);
    }

    @Test
    void aRowThatArrivesAfterTheRoundIsRefused() {
        assertThat(holdersOfALateRow(Rules.ALL, 300)).isZero();
    }

    @Test
    void withoutTheRuleOneReplicaAloneHasALateRow() {
        assertThat(holdersOfALateRow(Rules.without(Rule.WATERMARK_INCLUDES_LATE_ROWS), 100))
                .isEqualTo(1);
    }

    /// Another process of node 3 has sent a write to node 2 and lost it. The frame arrives after a round has begun.
    private static long holdersOfALateRow(Rules rules, long delayMillis) {
        var all = new Replicas(3, 1, QuorumConfig.DEFAULT, rules);
        var lost = new MemoryCopy();
        var former = new Stamps(new ProcessId(new NodeId(3), 2), all.member(3)::wallMillis, 0);
        new Edits(former, rules).set(lost, ROW, KEY, 0);
        SortedMap<RowKey, Cell> rows = lost.rows;
        all.pass(10);
        var late = new Question(1, 1, new Ask.Store(Reason.WRITE, new Rowset(rows, 0)));
        all.after(delayMillis * 1_000_000, () -> all.member(2).replica.receive(new NodeId(3), late));
        assertThat(close(all, 1).time())
                .isGreaterThan(rows.firstEntry().getValue().newest().time());
        return IntStream.rangeClosed(1, 3)
                .filter(number -> all.member(number).copy.rows.containsKey(ROW))
                .count();
    }
}
