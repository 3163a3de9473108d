package io.quorate.core.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Dotted;
import io.quorate.core.merge.Latest;
import io.quorate.core.merge.Stamp;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.RowKey;
import io.quorate.core.time.HybridTime;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class QuorumReplicaTest {
    private static final RowKey CART = row("cart");

    private final List<String> answers = new ArrayList<>();

    private static RowKey row(String key) {
        return CellRow.of(key.getBytes(StandardCharsets.UTF_8), 0, new byte[0]);
    }

    private <T> Answer<T> answer() {
        return new Answer<>() {
            @Override
            public void done(T result, SortedSet<NodeId> replicas) {
                answers.add("done");
            }

            @Override
            public void uncertain(String why) {
                answers.add("uncertain: " + why);
            }

            @Override
            public void refused(String why) {
                answers.add("refused: " + why);
            }
        };
    }

    private void set(Replicas.Member at, RowKey row, String value, int wanted) {
        at.replica.write(
                cells -> {
                    at.edits.set(cells, row, value.getBytes(StandardCharsets.UTF_8), 0);
                    return true;
                },
                wanted,
                answer());
    }

    private static Optional<String> value(Replicas.Member at, RowKey row) {
        Cell cell = at.copy.rows.get(row);
        return cell == null
                ? Optional.empty()
                : ((Latest) cell).value().map(value -> new String(value, StandardCharsets.UTF_8));
    }

    private String read(Replicas replicas, Replicas.Member at, int wanted) {
        List<String> read = new ArrayList<>();
        at.replica.read(CART, OwnRows.after(CART), 10, wanted, new Answer<>() {
            @Override
            public void done(Found found, SortedSet<NodeId> nodes) {
                Cell cell = found.rows().get(CART);
                read.add(
                        cell == null
                                ? "nothing"
                                : new String(((Latest) cell).value().orElseThrow(), StandardCharsets.UTF_8));
            }

            @Override
            public void uncertain(String why) {
                read.add(why);
            }

            @Override
            public void refused(String why) {
                read.add(why);
            }
        });
        replicas.pass(4_000);
        return read.getFirst();
    }

    @Test
    void aWriteReachesAllReplicas() {
        var replicas = new Replicas(3, 2, QuorumConfig.DEFAULT);
        set(replicas.member(1), CART, "milk", 2);
        replicas.pass(10);
        assertThat(answers).containsExactly("done");
        for (int i = 1; i <= 3; i++) assertThat(value(replicas.member(i), CART)).contains("milk");
    }

    @Test
    void aWriteThatTooFewReplicasCanTakeIsRefusedAtOnce() {
        var replicas = new Replicas(3, 2, QuorumConfig.DEFAULT);
        replicas.cutOff(1);
        set(replicas.member(1), CART, "milk", 2);
        assertThat(answers).containsExactly("refused: 2 replicas must take a write, and only 1 can be reached");
        assertThat(replicas.member(1).copy.rows).isEmpty();
    }

    @Test
    void bothSidesOfACutGoOnAndMeetAgain() {
        var replicas = new Replicas(3, 1, QuorumConfig.DEFAULT);
        replicas.cutOff(1);
        set(replicas.member(1), row("a"), "here", 1);
        set(replicas.member(2), row("b"), "there", 1);
        replicas.pass(10);
        assertThat(answers).containsExactly("done", "done");
        replicas.heal();
        replicas.pass(1_000);
        for (int i = 1; i <= 3; i++) {
            assertThat(value(replicas.member(i), row("a"))).contains("here");
            assertThat(value(replicas.member(i), row("b"))).contains("there");
        }
    }

    @Test
    void theLaterWriteWinsOverAClockThatIsAhead() {
        assertWinner(Rules.ALL, "late");
        assertWinner(Rules.without(Rule.BEATEN_WRITE_IS_RESTAMPED), "early");
    }

    private void assertWinner(Rules rules, String winner) {
        answers.clear();
        var replicas = new Replicas(3, 2, QuorumConfig.DEFAULT, rules);
        replicas.member(1).aheadMillis = 600_000;
        replicas.cutOff(3); // node 3 will not know of the first write
        set(replicas.member(1), CART, "early", 2);
        replicas.pass(10);
        replicas.heal();
        set(replicas.member(3), CART, "late", 2);
        replicas.pass(5_000);
        assertThat(answers).containsExactly("done", "done");
        for (int i = 1; i <= 3; i++) assertThat(value(replicas.member(i), CART)).contains(winner);
    }

    @Test
    void aNewDeadlineDoesNotBringAnOldValueBack() {
        var replicas = new Replicas(3, 2, QuorumConfig.DEFAULT);
        set(replicas.member(1), CART, "old", 2);
        replicas.pass(10);
        replicas.cutOff(3);
        replicas.member(1).aheadMillis = 100;
        set(replicas.member(1), CART, "new", 2);
        replicas.pass(10);
        replicas.heal();
        replicas.member(3)
                .replica
                .write(
                        cells -> {
                            replicas.member(3).edits.expire(cells, CART, 1_900_000_000_000L);
                            return true;
                        },
                        2,
                        answer());
        replicas.pass(5_000);
        assertThat(answers).containsExactly("done", "done", "done");
        for (int i = 1; i <= 3; i++) assertThat(value(replicas.member(i), CART)).contains("new");
    }

    @Test
    void aWriteIsAcknowledgedUnderItsLastStampOnly() {
        assertThat(answerIfTheSecondRoundIsLost(Rules.ALL)).startsWith("uncertain");
    }

    @Test
    void withoutTheRuleAWriteIsAcknowledgedThatNobodyElseHas() {
        assertThat(answerIfTheSecondRoundIsLost(Rules.without(Rule.ONLY_THE_LAST_STAMP_COUNTS)))
                .isEqualTo("done");
    }

    /// Writes against a higher stamp, and cuts the coordinator off before it can send the write again.
    private String answerIfTheSecondRoundIsLost(Rules rules) {
        var replicas = new Replicas(3, 2, QuorumConfig.DEFAULT, rules);
        replicas.member(1).aheadMillis = 600_000;
        replicas.cutOff(3);
        set(replicas.member(1), CART, "early", 2);
        replicas.pass(10);
        replicas.heal();
        set(replicas.member(3), CART, "late", 2);
        replicas.passNanos(Replicas.DELAY_NANOS * 3 / 2); // the answers are under way
        replicas.cutOff(3);
        replicas.pass(5_000);
        return answers.getLast();
    }

    @Test
    void theOwnCopyCountsOnceTheLastStampIsDurable() {
        var replicas = new Replicas(3, 1, QuorumConfig.DEFAULT);
        replicas.member(1).aheadMillis = 600_000;
        replicas.cutOff(3);
        set(replicas.member(1), CART, "early", 2);
        replicas.pass(10);
        replicas.heal();
        var disk = new ArrayDeque<Runnable>();
        replicas.member(3).copy.unsynced = disk;
        set(replicas.member(3), CART, "late", 1);
        Runnable firstStamp = disk.remove();
        replicas.passNanos(Replicas.DELAY_NANOS * 3 / 2);
        replicas.cutOff(3);
        replicas.pass(1);
        firstStamp.run();
        assertThat(answers).containsExactly("done");
        while (!disk.isEmpty()) disk.remove().run();
        assertThat(answers).containsExactly("done", "done");
    }

    @Test
    void aReadFindsWhatItsOwnNodeHasMissed() {
        var replicas = new Replicas(3, 2, QuorumConfig.DEFAULT);
        replicas.cutOff(3);
        set(replicas.member(1), CART, "milk", 2);
        replicas.pass(10);
        replicas.heal();
        assertThat(read(replicas, replicas.member(3), 2)).isEqualTo("milk");
        assertThat(value(replicas.member(3), CART)).contains("milk");
    }

    @Test
    void aReadWhoseOwnDiskIsSlowAsksOnPastASilentReplica() {
        var replicas = new Replicas(3, 2, QuorumConfig.DEFAULT);
        replicas.delays = (_, to) -> to.value() == 2 ? 10_000_000_000L : Replicas.DELAY_NANOS;
        Deque<Runnable> slow = new ArrayDeque<>();
        replicas.member(1).copy.unsynced = slow;
        replicas.member(1).replica.read(List.of(CART), 2, answer());
        replicas.pass(100); // longer than the time after which a read asks all
        while (!slow.isEmpty()) slow.remove().run();
        replicas.pass(100);
        assertThat(answers).containsExactly("done");
    }

    @Test
    void aHintIsStoredAndDropped() {
        var replicas = new Replicas(3, 2, QuorumConfig.DEFAULT);
        replicas.cutOff(3);
        set(replicas.member(1), CART, "milk", 2);
        replicas.pass(500);
        assertThat(replicas.member(1).copy.hints.get(new NodeId(3))).containsOnlyKeys(CART);
        replicas.heal();
        replicas.pass(500);
        assertThat(value(replicas.member(3), CART)).contains("milk");
        assertThat(replicas.member(1).copy.hints.get(new NodeId(3))).isEmpty();
    }

    @Test
    void aRemovalIsForgottenOnceAllHaveIt() {
        var replicas = new Replicas(3, 2, QuorumConfig.DEFAULT);
        set(replicas.member(1), CART, "milk", 2);
        replicas.pass(10);
        Replicas.Member second = replicas.member(2);
        second.replica.write(
                cells -> {
                    second.edits.delete(cells, CART);
                    return true;
                },
                2,
                answer());
        replicas.pass(10);
        for (int i = 1; i <= 3; i++) assertThat(replicas.member(i).copy.rows).containsKey(CART);
        replicas.pass(70_000);
        for (int i = 1; i <= 3; i++) assertThat(replicas.member(i).copy.rows).isEmpty();
    }

    @Test
    void aSilentReplicaHoldsUpForgetting() {
        var replicas = new Replicas(3, 2, QuorumConfig.DEFAULT);
        Replicas.Member first = replicas.member(1);
        first.replica.write(
                cells -> {
                    first.edits.delete(cells, CART);
                    return true;
                },
                2,
                answer());
        replicas.pass(10);
        replicas.cutOff(3);
        replicas.pass(200_000);
        assertThat(first.copy.rows).containsKey(CART);
        replicas.heal();
        replicas.pass(200_000);
        assertThat(first.copy.rows).isEmpty();
    }

    /// Ten different rows among a million move about ten rows.
    @Test
    @Tag("slow")
    void aComparisonMovesAboutWhatDiffers() {
        int rowCount = 1_000_000;
        var stamp = new Stamp(HybridTime.of(1_700_000_000_000L, 0), new ProcessId(new NodeId(1), 1));
        Cell cell =
                Latest.value(stamp, Optional.empty(), "a value of a usual length".getBytes(StandardCharsets.UTF_8), 0);
        SortedMap<RowKey, Cell> rows = new TreeMap<>();
        for (int i = 0; i < rowCount; i++) rows.put(row("k" + i), cell);
        var replicas = new Replicas(2, 1, QuorumConfig.DEFAULT, rows);
        Replicas.Member first = replicas.member(1);
        replicas.pass(20_000);
        replicas.cutOff(2);
        for (int i = 0; i < 10; i++) {
            RowKey row = row("k" + i * 99_991);
            first.replica.write(
                    cells -> {
                        first.edits.set(cells, row, "changed".getBytes(StandardCharsets.UTF_8), 0);
                        return true;
                    },
                    1,
                    answer());
        }
        first.copy.hints.clear();
        replicas.heal();
        long bytesBefore = replicas.byteCount;
        replicas.pass(30_000);
        assertThat(replicas.member(2).copy.rows).isEqualTo(first.copy.rows);
        assertThat(replicas.byteCount - bytesBefore).isLessThan(60_000);
        long messagesBefore = replicas.messageCount;
        replicas.pass(100_000);
        assertThat(replicas.messageCount - messagesBefore)
                .as("two nodes that compare every ten seconds")
                .isLessThan(45);
    }

    /// A replica that has confirmed a write under the old version may have been copied before it had the write.
    @Test
    void aWriteUnderWayIsConfirmedAgainWhenTheReplicaSetsChange() {
        var replicas = new Replicas(3, 3, QuorumConfig.DEFAULT);
        replicas.delays = (from, _) -> from.value() == 3 ? 5_000_000 : Replicas.DELAY_NANOS;
        set(replicas.member(1), CART, "milk", 3);
        replicas.pass(1); // node 2 has confirmed, node 3 not yet
        replicas.cutOff(2);
        List<NodeId> all = List.of(new NodeId(1), new NodeId(2), new NodeId(3));
        for (int i = 1; i <= 3; i++) replicas.member(i).replica.seats(new Seats(2, all, all.reversed()));
        replicas.pass(4_000);
        assertThat(answers).containsExactly("uncertain: 2 replicas have confirmed the write, and 3 must");
    }

    /// Its repair begins after one change of the replica sets, and is under way during the next.
    @Test
    void aRepairOfAnEarlierReadIsConfirmedAgainWhenTheReplicaSetsChange() {
        var replicas = new Replicas(3, 3, QuorumConfig.DEFAULT);
        List<NodeId> all = List.of(new NodeId(1), new NodeId(2), new NodeId(3));
        Replicas.Member reader = replicas.member(1);
        reader.edits.set(reader.copy, CART, new byte[] {1}, 0);
        replicas.delays = (from, _) -> from.value() == 3 ? 5_000_000 : Replicas.DELAY_NANOS;
        reader.replica.read(List.of(CART), 2, answer());
        reader.replica.seats(new Seats(2, all, all.reversed()));
        replicas.pass(1); // node 2 has confirmed the repair, node 3 not yet
        replicas.cutOff(2);
        for (int i = 1; i <= 3; i++) replicas.member(i).replica.seats(new Seats(3, all, List.of()));
        replicas.pass(4_000);
        assertThat(answers).containsExactly("refused: replicas differ, and only 2 could be brought up to date");
    }

    /// With `w=1` a write may be on the leaving replica alone.
    @Test
    void aSetLosesASilentReplicaOnceThatIsGivenUp() {
        var replicas = new Replicas(3, 1, QuorumConfig.DEFAULT);
        replicas.cutOff(3);
        List<NodeId> all = List.of(new NodeId(1), new NodeId(2), new NodeId(3));
        for (int i = 1; i <= 2; i++) replicas.member(i).replica.seats(new Seats(2, all, all.subList(0, 2)));
        replicas.pass(60_000);
        assertThat(replicas.member(1).replica.isFilled(2)).isFalse();
        replicas.gone.add(new NodeId(3));
        replicas.pass(60_000);
        for (int i = 1; i <= 2; i++) {
            assertThat(replicas.member(i).replica.isFilled(2)).isTrue();
        }
    }

    /// The table's numbers may be those of the next set already: nodes that do not know of it still write to two.
    @Test
    void aReplicaIsFilledByAMajorityOfTheOldSetWhateverTheTableNowNeeds() {
        var replicas = new Replicas(3, 3, QuorumConfig.DEFAULT);
        replicas.cutOff(1);
        List<NodeId> all = List.of(new NodeId(1), new NodeId(2), new NodeId(3));
        for (int i = 1; i <= 3; i++) replicas.member(i).replica.seats(new Seats(2, all, all.subList(0, 2)));
        replicas.pass(60_000);
        assertThat(replicas.member(1).replica.isFilled(2)).isFalse();
        replicas.heal();
        replicas.pass(60_000);
        assertThat(replicas.member(1).replica.isFilled(2)).isTrue();
    }

    @Test
    void allReplicasOfASmallerSetTakeTheRowsOfTheFormerOne() {
        List<NodeId> all = List.of(new NodeId(1), new NodeId(2), new NodeId(3));
        var smaller = new Seats(2, all, List.of(new NodeId(1), new NodeId(4)));
        assertThat(smaller.mustFill(new NodeId(1))).isTrue();
        assertThat(smaller.mustFill(new NodeId(4))).isTrue();
        var equal = new Seats(2, all, List.of(new NodeId(1), new NodeId(2), new NodeId(4)));
        assertThat(equal.mustFill(new NodeId(1))).isFalse();
    }

    @Test
    void whileASetChangesEnoughOfBothSetsMustAnswer() {
        List<NodeId> nodes = LongStream.rangeClosed(1, 4).mapToObj(NodeId::new).toList();
        var seats = new Seats(2, nodes.subList(0, 3), nodes.subList(1, 4));
        assertThat(seats.isMet(new TreeSet<>(nodes.subList(0, 2)), 2)).isFalse();
        assertThat(seats.isMet(new TreeSet<>(nodes.subList(1, 3)), 2)).isTrue();
        assertThat(seats.isMet(new TreeSet<>(nodes.subList(2, 4)), 2)).isFalse();
    }

    @Test
    void aReplicaServesOnceItsDiskCanBeReadAgain() {
        Replicas.Member member = new Replicas(1, 1, QuorumConfig.DEFAULT).member(1);
        member.copy.isBroken = true;
        var seats = new Seats(1, List.of(member.id), List.of());
        var replica = new QuorumReplica(
                new ProcessId(member.id, 2),
                seats,
                0,
                HashSlot.COUNT,
                1,
                1,
                member.copy,
                member.stamps,
                member,
                QuorumConfig.DEFAULT,
                Rules.ALL);
        replica.start();
        assertThat(replica.isReady()).isFalse();
        member.copy.isBroken = false;
        replica.tick();
        assertThat(replica.isReady()).isTrue();
    }

    /// A node leaves the replica set and returns, without a restart.
    @Test
    void aLateAnswerToAFormerCopyAcknowledgesNoWriteOfTheNext() {
        Replicas.Member member = new Replicas(2, 2, QuorumConfig.DEFAULT).member(1);
        set(member, CART, "old", 2);
        long formerId = member.lastQuestionId;
        var self = new ProcessId(member.id, 1);
        var other = new NodeId(2);
        var stamps = new Stamps(Stamps.writer(self, 1), member::wallMillis, 500);
        var seats = new Seats(5, List.of(member.id, other), List.of());
        var next = new QuorumReplica(
                self,
                seats,
                0,
                HashSlot.COUNT,
                1,
                2,
                new MemoryCopy(),
                stamps,
                member,
                QuorumConfig.DEFAULT,
                Rules.ALL);
        next.start();
        next.write(
                cells -> {
                    new Edits(stamps, Rules.ALL).set(cells, CART, new byte[] {1}, 0);
                    return true;
                },
                2,
                answer());
        var done = new QuorumMessage.Reply.Done(Optional.empty());

        next.receive(other, new QuorumMessage.Answer(formerId, done));
        assertThat(answers).isEmpty();

        next.receive(other, new QuorumMessage.Answer(member.lastQuestionId, done));
        assertThat(answers).containsExactly("done");
    }

    /// A node that has left may still stamp writes below the time, and this replica would take them.
    @Test
    void aReplicaPromisesNothingUnderReplicaSetsThatItDoesNotKnow() {
        Replicas.Member member = new Replicas(2, 2, QuorumConfig.DEFAULT).member(1);
        long time = HybridTime.of(member.wallMillis(), 0);
        member.replica.receive(new NodeId(2), new QuorumMessage.Question(1, 2, new QuorumMessage.Ask.Floor(time)));
        assertThat(member.copy.marks().floor()).isZero();
        member.replica.seats(new Seats(2, List.of(member.id, new NodeId(2)), List.of()));
        member.replica.receive(new NodeId(2), new QuorumMessage.Question(2, 2, new QuorumMessage.Ask.Floor(time)));
        assertThat(member.copy.marks().floor()).isEqualTo(time);
    }

    @Test
    void aKeyThatSeveralNodesOverwriteNeedsNoRepair() {
        var replicas = new Replicas(3, 2, QuorumConfig.DEFAULT);
        for (int i = 0; i < 6; i++) {
            set(replicas.member(i % 2 + 1), CART, "v" + i, 2);
            replicas.pass(2);
        }
        assertThat(replicas.member(1).copy.rows).isEqualTo(replicas.member(2).copy.rows);
        assertThat(replicas.member(3).copy.rows).isEqualTo(replicas.member(2).copy.rows);
    }

    @Test
    void countersAreExactOnBothSidesOfACut() {
        var replicas = new Replicas(2, 1, QuorumConfig.DEFAULT);
        replicas.cutOff(1);
        for (int i = 0; i < 10; i++) {
            for (int node = 1; node <= 2; node++) {
                Replicas.Member at = replicas.member(node);
                at.replica.write(
                        cells -> {
                            at.edits.add(cells, CART, BigDecimal.ONE);
                            return true;
                        },
                        1,
                        answer());
            }
        }
        replicas.heal();
        replicas.pass(20_000);
        for (int node = 1; node <= 2; node++) {
            assertThat(replicas.member(node).copy.rows.get(CART))
                    .isInstanceOfSatisfying(
                            Dotted.class,
                            counter -> assertThat(counter.amount()).contains(BigDecimal.valueOf(20)));
        }
    }
}
