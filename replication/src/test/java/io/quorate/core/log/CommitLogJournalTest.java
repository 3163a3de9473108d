package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.CommitLogConfig;
import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.commitlog.HandDisk;
import io.quorate.core.commitlog.LogRecord;
import io.quorate.core.commitlog.Recovery;
import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommitLogJournalTest {
    private static final JournalRecord SET =
            new JournalRecord.Appended(Entry.replicaSet(new Position(3, 8), List.of(new NodeId(1))), 7);
    private static final JournalRecord CUT = new JournalRecord.Cut(5);

    @Test
    void whatAReplicaRecordsIsInTheCommitLogUnderItsPartition() throws DamagedLogException {
        HandDisk disk = new HandDisk();
        CommitLog log =
                new CommitLog(disk, CommitLogConfig.DEFAULT, Recovery.run(disk, 0, Rules.ALL), Rules.ALL, new Silent());
        disk.settle();
        CommitLogJournal journal = new CommitLogJournal(log, 6);
        assertThat(journal.record(SET, false)).isEqualTo(1);
        assertThat(journal.record(CUT, false)).isEqualTo(2);
        log.endTurn();
        disk.settle();
        assertThat(journal.writtenLsn()).isEqualTo(2);
        assertThat(journal.syncedLsn()).isZero();
        log.sync();
        disk.settle();
        assertThat(journal.syncedLsn()).isEqualTo(2);

        List<LogRecord> records = new ArrayList<>();
        Recovery.run(disk.afterPowerCut(), 0, Rules.ALL).records().forEachRemaining(records::add);
        assertThat(records).extracting(LogRecord::partition).containsExactly(6, 6);
        assertThat(records).extracting(LogRecord::epoch).containsExactly(3L, 0L);
        assertThat(records).extracting(LogRecord::offset).containsExactly(8L, 0L);
        assertThat(CommitLogJournal.read(records.getFirst()).toString()).isEqualTo(SET.toString());
        assertThat(CommitLogJournal.read(records.getLast())).isEqualTo(CUT);
    }

    private static final class Silent implements CommitLog.Listener {
        @Override
        public void progressed() {}

        @Override
        public void roomChanged() {}

        @Override
        public void failed(String why) {
            throw new AssertionError(why);
        }
    }
}
