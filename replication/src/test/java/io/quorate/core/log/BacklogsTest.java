package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each entry has 100 bytes, and the log keeps 16 of them for a snapshot.
class BacklogsTest {
    private static final NodeId TWO = new NodeId(2);
    private static final NodeId THREE = new NodeId(3);
    private static final long NONE = Long.MAX_VALUE;

    private final HandJournal journal = new HandJournal();
    private final ReplicaLog log = new ReplicaLog(journal, new LossLedger(journal, Rules.ALL), Rules.ALL);
    private final Backlogs backlogs = new Backlogs(log, LogLimits.DEFAULT.keeping(1_600));

    private void commit(int count) {
        for (int i = 0; i < count; i++) {
            log.append(new Entry(new Position(1, log.end().offset() + 1), false, new byte[100]), true);
        }
        log.commit(log.end().offset());
    }

    private void tick(int count, boolean isLeading) {
        for (int i = 0; i < count; i++) backlogs.tick(isLeading);
    }

    /// The number of the next eight ticks in which writes wait.
    private int brakedTicks(boolean isLeading) {
        int count = 0;
        for (int i = 0; i < 8; i++) {
            backlogs.tick(isLeading);
            if (backlogs.isBraking()) count++;
        }
        return count;
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true", "5, true", "6, false"})
    void aBacklogBeginsOnlyBetweenTheBaseAndTheCommitOffset(long offset, boolean isKept) {
        commit(5);
        log.release(new Position(1, 2), Long.MAX_VALUE, Long.MAX_VALUE, 0);
        backlogs.awaits(TWO, offset);
        assertThat(backlogs.neededOffset()).isEqualTo(isKept ? offset : NONE);
    }

    @Test
    void aBacklogGrowsWithTheLogAndShrinksAsItsReceiverAdvances() {
        commit(5);
        backlogs.awaits(TWO, 1);
        assertThat(backlogs.bytes()).isEqualTo(400);
        commit(3);
        backlogs.tick(true);
        assertThat(backlogs.bytes()).isEqualTo(700);
        backlogs.awaits(TWO, 6);
        assertThat(backlogs.bytes()).isEqualTo(200);
        backlogs.awaits(TWO, 2);
        assertThat(backlogs.bytes()).as("the snapshot has begun again").isEqualTo(600);
    }

    @Test
    void aBacklogEndsOnceItsReceiverFollowsClosely() {
        commit(5);
        backlogs.awaits(TWO, 2);
        backlogs.accepted(TWO, 1);
        assertThat(backlogs.neededOffset()).as("the log before the snapshot").isEqualTo(2);
        backlogs.accepted(TWO, 3);
        assertThat(backlogs.neededOffset()).isEqualTo(3);
        backlogs.awaits(TWO, 4);
        backlogs.accepted(TWO, 4);
        assertThat(backlogs.neededOffset()).isEqualTo(NONE);
        assertThat(backlogs.isAtRest()).isTrue();
    }

    @Test
    void aLimitGivesUpOnlyTheLargerBacklogs() {
        commit(5);
        backlogs.awaits(TWO, 1);
        backlogs.awaits(THREE, 2);
        assertThat(backlogs.neededOffset()).isEqualTo(1);
        backlogs.limit(300);
        assertThat(backlogs.neededOffset()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"true, 600", "false, 100"})
    void theBacklogOfASilentReceiverIsGivenUp(boolean isLeading, int silentTicks) {
        commit(5);
        backlogs.awaits(TWO, 1);
        tick(silentTicks, isLeading);
        assertThat(backlogs.neededOffset()).isEqualTo(1);
        tick(2, isLeading);
        assertThat(backlogs.neededOffset()).isEqualTo(NONE);
    }

    @ParameterizedTest
    @CsvSource({"7, 0", "8, 4", "16, 6", "24, 7", "100, 7"})
    void aLeadersWritesWaitLongerAsABacklogGrowsButNeverStop(int entryCount, int braked) {
        commit(entryCount);
        backlogs.awaits(TWO, 0);
        assertThat(brakedTicks(true)).isEqualTo(braked);
        assertThat(brakedTicks(false)).as("as a follower").isZero();
    }

    @Test
    void writesDoNotWaitForAReceiverThatIsSilentForASecond() {
        commit(24);
        backlogs.awaits(TWO, 0);
        tick(20, true);
        assertThat(backlogs.isBraking()).isTrue();
        assertThat(brakedTicks(true)).isZero();
    }

    @Test
    void writesDoNotWaitForAReceiverThatStandsStillForTenSeconds() {
        commit(30);
        for (int tick = 0; tick < 200; tick++) {
            backlogs.awaits(TWO, 1);
            backlogs.tick(true);
        }
        assertThat(brakedTicks(true)).isZero();
        backlogs.awaits(TWO, 2);
        assertThat(brakedTicks(true)).as("it has advanced").isPositive();
    }

    @Test
    void afterFourFailuresWritesWaitForEveryFourthAttemptOnly() {
        commit(24);
        List<Integer> awaited = new ArrayList<>();
        for (int failures = 0; failures <= 9; failures++) {
            backlogs.awaits(TWO, 0);
            if (brakedTicks(true) > 0) awaited.add(failures);
            backlogs.limit(0);
        }
        assertThat(awaited).containsExactly(0, 1, 2, 3, 4, 8);

        backlogs.awaits(TWO, 0);
        backlogs.accepted(TWO, 24);
        backlogs.awaits(TWO, 0);
        assertThat(brakedTicks(true)).as("it has caught up once").isPositive();
    }
}
