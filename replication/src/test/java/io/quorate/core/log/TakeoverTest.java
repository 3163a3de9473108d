package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TakeoverTest {
    private static final ProcessId SELF = new ProcessId(new NodeId(1), 1);

    private record Sent(long to, Message message) {}

    private final HandJournal journal = new HandJournal();
    private final ReplicaLog log = new ReplicaLog(journal, new LossLedger(journal, Rules.ALL), Rules.ALL);
    private final List<Sent> sent = new ArrayList<>();

    private static Assignment over(long... nodes) {
        return new Assignment(
                5, SELF, LongStream.of(nodes).mapToObj(NodeId::new).toList(), List.of());
    }

    private Takeover begin(long... nodes) {
        for (long offset = 1; offset <= 2; offset++) {
            log.append(new Entry(new Position(2, offset), false, new byte[0]), true);
        }
        Takeover takeover = new Takeover(
                over(nodes), SELF.node(), log, (to, message) -> sent.add(new Sent(to.value(), message)), Rules.ALL);
        takeover.begin();
        return takeover;
    }

    private static void promise(Takeover takeover, long node, long epoch, long offset) {
        takeover.promised(new NodeId(node), new Message.Promised(5, SELF, new Position(epoch, offset)));
    }

    private List<Long> asked(Class<? extends Message> kind) {
        List<Long> asked = sent.stream()
                .filter(one -> kind.isInstance(one.message()))
                .map(Sent::to)
                .toList();
        sent.clear();
        return asked;
    }

    @Test
    void theOwnPromiseCountsOnceItIsSynced() {
        Takeover takeover = begin(1, 2, 3);
        assertThat(asked(Message.Fence.class)).containsExactly(2L, 3L);
        assertThat(takeover.isWon(true)).isFalse();
        promise(takeover, 2, 2, 2);
        assertThat(takeover.isWon(false)).isFalse();
        assertThat(takeover.isWon(true)).isTrue();
        promise(takeover, 3, 1, 9);
        assertThat(takeover.isWon(false)).as("a majority without itself").isTrue();
    }

    @Test
    void aLongerLogOfItsMajorityIsAskedForOnce() {
        Takeover takeover = begin(1, 2, 3);
        sent.clear();
        promise(takeover, 2, 2, 3);
        assertThat(takeover.isWon(true)).isFalse();
        assertThat(takeover.isWon(true)).isFalse();
        assertThat(sent).containsExactly(new Sent(2, new Message.Pull(5, new Position(2, 2), log.history())));
        sent.clear();
        log.append(new Entry(new Position(2, 3), false, new byte[0]), true);
        assertThat(takeover.isWon(true)).isTrue();
        assertThat(sent).isEmpty();
    }

    @Test
    void holdersOfLongerLogsAreAskedInTurnTheLongestFirst() {
        Takeover takeover = begin(1, 2, 3, 4, 5);
        promise(takeover, 2, 2, 3);
        assertThat(takeover.isWon(true)).isFalse();
        assertThat(asked(Message.Pull.class)).as("no majority has promised").isEmpty();
        promise(takeover, 3, 3, 1);
        promise(takeover, 4, 2, 4);
        assertThat(takeover.isWon(true)).isFalse();
        assertThat(asked(Message.Pull.class)).containsExactly(3L);
        takeover.tick(true);
        assertThat(asked(Message.Pull.class)).containsExactly(4L);
        takeover.tick(true);
        assertThat(asked(Message.Pull.class)).containsExactly(2L);
    }

    @Test
    void onlyWhoHasNotPromisedIsAskedAgain() {
        Takeover takeover = begin(1, 2, 3);
        sent.clear();
        promise(takeover, 2, 9, 9);
        takeover.tick(false);
        assertThat(asked(Message.Fence.class)).containsExactly(3L);
    }

    @Test
    void whatWasPromisedToAFormerProcessDoesNotCount() {
        Takeover takeover = begin(1, 2, 3);
        takeover.promised(new NodeId(2), new Message.Promised(5, new ProcessId(SELF.node(), 2), new Position(2, 2)));
        assertThat(takeover.isWon(true)).isFalse();
    }

    @Test
    void theMajorityIsThatOfTheReplicaSetInForce() {
        Takeover takeover = begin(1, 2, 3);
        promise(takeover, 2, 2, 2);
        sent.clear();
        takeover.over(over(1, 2, 3));
        assertThat(sent).as("nothing has changed").isEmpty();
        takeover.over(over(1, 3, 4));
        assertThat(asked(Message.Fence.class)).containsExactly(3L, 4L);
        assertThat(takeover.isWon(true)).isFalse();
        promise(takeover, 4, 2, 2);
        assertThat(takeover.isWon(true)).isTrue();
        takeover.over(over(2, 3, 4));
        assertThat(takeover.isWon(false)).as("2 and 4").isTrue();
        takeover.over(over(2, 3, 5));
        assertThat(takeover.isWon(true)).as("its own does not count").isFalse();
    }

    @Test
    void whoHasNoLongerLogIsNotAskedForIt() {
        Takeover takeover = begin(1, 2, 3);
        promise(takeover, 2, 2, 2);
        promise(takeover, 3, 2, 3);
        for (int i = 0; i < 2; i++) {
            sent.clear();
            takeover.tick(false);
            assertThat(asked(Message.Pull.class)).containsExactly(3L);
        }
    }
}
