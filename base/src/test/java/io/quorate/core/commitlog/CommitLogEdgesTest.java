package io.quorate.core.commitlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rules;
import org.junit.jupiter.api.Test;

/// Bounds of the log and of recovery, to the byte and to the record, and the order of events.
class CommitLogEdgesTest {
    private static final String FIRST = SegmentName.of(1);
    /// Four of these texts almost fill a segment.
    private static final String LARGE = "x".repeat(900);

    private final Appender appender = Appender.on(new HandDisk());
    private final CommitLog log = appender.log;
    private final HandDisk disk = appender.disk;

    @Test
    void recordsAreCountedFromOne() {
        assertThat(appender.append("a", true)).isEqualTo(1);
        assertThat(appender.append("b", true)).isEqualTo(2);
        assertThat(log.appendedLsn()).isEqualTo(2);
    }

    @Test
    void aBatchIsFullToTheByte() {
        appender.append("a", true);
        int recordBytes = Integer.BYTES + 3 + 1;
        int rest = Appender.SMALL.batchBytesMax() - BatchHeader.BYTES - recordBytes - BatchHeader.RECORD_OVERHEAD_MAX;
        assertThat(log.room(rest)).isEqualTo(Room.READY);
        assertThat(log.room(rest + 1)).isEqualTo(Room.COMING);
    }

    @Test
    void theListenerIsToldOfWritesAndOfSyncs() {
        appender.writeUnsynced("a");
        assertThat(appender.progresses).isEqualTo(1);
        log.sync();
        disk.settle();
        assertThat(appender.progresses).isEqualTo(2);
    }

    @Test
    void roomIsToldOnceTheBatchIsHandedOver() {
        appender.write("a");
        appender.append(LARGE, true);
        log.endTurn();
        appender.append(LARGE, true);
        assertThat(log.room(900)).isEqualTo(Room.COMING);
        int before = appender.roomChanges;
        disk.step();
        assertThat(disk.done).last().asString().startsWith("write");
        assertThat(appender.roomChanges).isEqualTo(before + 1);
        assertThat(log.room(900)).isEqualTo(Room.READY);
    }

    @Test
    void aSegmentThatWasFlushedBeforeItWasSyncedIsRecycledAfterTheSync() {
        appender.writeUnsynced(LARGE, LARGE, LARGE, LARGE);
        appender.append(LARGE, true);
        log.endTurn();
        log.flushedThrough(4);
        disk.stepTo("sync " + FIRST);
        assertThat(disk.waiting()).noneMatch(what -> what.startsWith("rename"));
        disk.settle();
        assertThat(appender.recycled).hasSize(1).first().asString().startsWith(FIRST);
    }

    @Test
    void aSpareThatCannotBeMadeIsTheEnd() {
        disk.failWhen(what -> what.startsWith("create"));
        appender.write("a");
        assertThat(appender.failures).containsExactly("input/output error");
        assertThat(log.room(1)).isEqualTo(Room.FULL);
    }

    // ---- Recovery ----

    @Test
    void recordsOfOneBatchAreReplayedFromTheFirstThatTheDataLacks() {
        for (String text : new String[] {"a", "b", "c"}) appender.append(text, true);
        log.endTurn();
        disk.settle();
        assertThat(Appender.replay(disk, 1, Rules.ALL)).containsExactly("b", "c");
        assertThat(Appender.replay(disk, 2, Rules.ALL)).containsExactly("c");
        assertThat(Appender.replay(disk, 3, Rules.ALL)).isEmpty();
    }

    @Test
    void theLogAndTheDataBothTellWhatWasDurable() {
        appender.write("a", "b", "c");
        assertThat(Appender.recover(disk, 0, Rules.ALL).syncedLsn())
                .as("the last batch says so of those before it")
                .isEqualTo(2);
        assertThat(Appender.recover(disk, 3, Rules.ALL).syncedLsn()).isEqualTo(3);

        HandDisk unsynced =
                Appender.on(new HandDisk()).writeUnsynced("a", "b").disk.afterKill();
        assertThat(Appender.recover(unsynced, 0, Rules.ALL).syncedLsn()).isZero();
        assertThat(Appender.recover(unsynced, 1, Rules.ALL).syncedLsn()).isEqualTo(1);
    }

    @Test
    void segmentsAreCountedAndTheNextNumberFollowsTheLast() {
        assertThat(Appender.recover(new HandDisk(), 0, Rules.ALL).nextSequence).isEqualTo(1);
        appender.write(LARGE, LARGE, LARGE, LARGE, LARGE);
        Recovered recovered = Appender.recover(disk, 0, Rules.ALL);
        assertThat(recovered.segmentCount()).isEqualTo(2);
        assertThat(recovered.nextSequence)
                .isEqualTo(SegmentName.sequence(disk.list().lastKey()) + 1);
    }
}
