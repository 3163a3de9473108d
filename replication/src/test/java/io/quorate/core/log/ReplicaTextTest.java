package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A replica's text contains all state that determines its behaviour. The exploration takes two replicas with equal
/// texts for the same.
class ReplicaTextTest {
    /// Fields that never change, or that belong to another object which has its own text.
    private static final List<String> PORTS = List.of(
            "ports",
            "journal",
            "peers",
            "listener",
            "rules",
            "ledger",
            "log",
            "limits",
            "lossesMax",
            "digestBytesMax",
            "valueBytesMax",
            "byLength",
            "confirmations",
            "reads",
            "snapshots",
            "owner",
            // Digests of lost entries only serve those who ask for them.
            "digester",
            "digests",
            "digestBytes",
            "withoutValues",
            // The count of drops only matters to the owner of the state, after a flush.
            "dropCount",
            // The count of messages only matters to the caller that retires the replica.
            "heardCount",
            // Only distant links use these, and the explorer has none.
            "windows",
            "tickCount",
            "graceTicks",
            "isAskedAgain",
            "early",
            "delegatedOffset",
            "dueOffset",
            "nextDueOffset",
            "periodTicks",
            // Only rolling snapshots and their alarm use these, and the explorer has none.
            "rolling",
            "backlogs",
            "awaitedOffset",
            "attemptCount",
            // Only an overrun journal uses these, and the explorer has none.
            "answeredOffset",
            "isHoldingBack",
            // Checkpoints only determine how much of the journal is kept.
            "checkpoints");

    @Test
    void noFieldIsLeftOut() {
        assertThat(fields(Replica.class))
                .containsExactlyInAnyOrder(
                        "self",
                        "electorate",
                        "promise",
                        "orders",
                        "following",
                        "retirement",
                        "leadership",
                        "source",
                        "receipt");
        assertThat(fields(Leadership.class))
                .containsExactlyInAnyOrder("source", "electorate", "leader", "takeover", "reign");
        assertThat(fields(Promise.class)).containsExactlyInAnyOrder("partition", "epoch", "to", "lsn", "asker");
        assertThat(fields(Orders.class)).containsExactlyInAnyOrder("self", "epoch", "leader", "postponed");
        assertThat(fields(Following.class)).containsExactlyInAnyOrder("life", "matched", "recoveredEnd", "isAnswerDue");
        assertThat(fields(Retirement.class)).containsExactlyInAnyOrder("recordLsn", "isDropping");
        assertThat(fields(SnapshotSource.class))
                .containsExactlyInAnyOrder("self", "viewCount", "view", "isOpening", "asked", "idleTicks", "reading");
        assertThat(fields(SnapshotReceipt.class))
                .containsExactlyInAnyOrder(
                        "snapshot", "onDisk", "after", "sender", "epoch", "isWriting", "isInstalling", "wasHeard");
        assertThat(fields(ReplicaLog.class))
                .containsExactlyInAnyOrder(
                        "kept", "base", "flushed", "history", "sets", "written", "synced", "committed", "isAdrift");
        assertThat(fields(Electorate.class)).containsExactlyInAnyOrder("founders", "following");
        assertThat(fields(LossLedger.class))
                .containsExactlyInAnyOrder("lost", "open", "forgottenCount", "acknowledged");
        assertThat(fields(Takeover.class))
                .containsExactlyInAnyOrder("assignment", "self", "promises", "pullCount", "pulledFor");
        assertThat(fields(Reign.class))
                .containsExactlyInAnyOrder(
                        "assignment", "self", "followers", "returnOffsets", "openingOffset", "isServing");
        assertThat(fields(Follower.class))
                .containsExactlyInAnyOrder(
                        "node",
                        "life",
                        "next",
                        "written",
                        "synced",
                        "committed",
                        "sentCommitted",
                        "unacknowledgedBytes",
                        "silentTicks",
                        "patienceTicks",
                        "isProbed",
                        "isOffered");
    }

    private static List<String> fields(Class<?> part) {
        return Arrays.stream(part.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .map(Field::getName)
                .filter(name -> !PORTS.contains(name))
                .toList();
    }
}
