package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rules;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class LossLedgerTest {
    private static final int PAYLOAD_BYTES_MAX = 512 << 10;

    private final HandJournal journal = new HandJournal();
    private final LossLedger ledger = new LossLedger(journal, Rules.ALL);
    private final ReplicaLog log = new ReplicaLog(journal, new LossLedger(journal, Rules.ALL), Rules.ALL);

    private static Position at(long offset) {
        return new Position(1, offset);
    }

    private void lose(long offset, int bytes) {
        ledger.lose(at(offset), new byte[bytes]);
    }

    /// Fills the log with the entries 1 to `end` of epoch 1.
    private void commit(long end, long committed) {
        for (long offset = log.end().offset() + 1; offset <= end; offset++) {
            log.append(new Entry(at(offset), true, new byte[0]), false);
        }
        log.commit(committed);
        ledger.committed(log);
    }

    @Test
    void anAcknowledgementCountsUntilItsEntryIsCommitted() {
        for (long offset = 1; offset <= 3; offset++) ledger.acknowledged(at(offset));
        commit(3, 2);
        for (long offset = 1; offset <= 3; offset++) lose(offset, 1);
        assertThat(ledger.lost()).isEqualTo(Map.of(at(1), false, at(2), false, at(3), true));
        lose(3, 1);
        assertThat(ledger.lost()).as("known once, known for good").containsEntry(at(3), true);
    }

    @Test
    void whatComesBackIsNotLostOnceItIsCommitted() {
        lose(2, 1);
        lose(3, 1);
        ledger.lose(new Position(7, 2), new byte[1]);
        commit(3, 2);
        assertThat(ledger.lost()).containsOnlyKeys(at(3), new Position(7, 2));
        assertThat(ledger.open()).as("another entry is committed in its place").containsExactly(at(3));
        assertThat(ledger.payload(at(2))).isEmpty();
        assertThat(ledger.payload(new Position(7, 2))).isPresent();
    }

    @Test
    void theNewestPayloadsAreKeptAsFarAsThereIsRoom() {
        lose(1, PAYLOAD_BYTES_MAX + 1);
        assertThat(ledger.payload(at(1))).isEmpty();
        lose(2, PAYLOAD_BYTES_MAX);
        assertThat(ledger.payload(at(2))).isPresent();
        lose(3, 1);
        assertThat(ledger.payload(at(2))).as("made room").isEmpty();
        lose(4, PAYLOAD_BYTES_MAX - 1);
        assertThat(ledger.payload(at(3))).as("exactly full").isPresent();
        lose(4, PAYLOAD_BYTES_MAX - 1);
        assertThat(ledger.payload(at(3))).as("the same entry counts once").isPresent();
        assertThat(ledger.lost()).hasSize(4);
    }

    @Test
    void thePayloadOfWhatCameBackMakesRoom() {
        lose(1, PAYLOAD_BYTES_MAX);
        commit(1, 1);
        lose(2, PAYLOAD_BYTES_MAX - 1);
        lose(3, 1);
        assertThat(ledger.payload(at(2))).isPresent();
        assertThat(ledger.payload(at(3))).isPresent();
    }

    @Test
    void theOldestLossesMakeRoomAndAreCounted() {
        for (long offset = 1; offset <= LossLedger.LOSSES_MAX; offset++) lose(offset, 1);
        assertThat(ledger.forgottenCount()).isZero();
        lose(LossLedger.LOSSES_MAX + 1, 1);
        assertThat(ledger.forgottenCount()).isEqualTo(1);
        assertThat(ledger.lost()).hasSize(LossLedger.LOSSES_MAX).doesNotContainKey(at(1));
        assertThat(ledger.open()).hasSize(LossLedger.LOSSES_MAX).doesNotContain(at(1));
        assertThat(ledger.payload(at(1))).isEmpty();
    }

    @Test
    void aLossIsInTheJournalBeforeTheCut() {
        ledger.acknowledged(at(2));
        lose(1, 1);
        lose(2, 1);
        assertThat(journal.records())
                .isEqualTo(List.of(new JournalRecord.Lost(at(1), false), new JournalRecord.Lost(at(2), true)));
        for (JournalRecord written : journal.records()) {
            ByteSink sink = new ByteSink(64);
            written.encode(sink);
            assertThat(JournalRecord.decode(new ByteSource(sink.toByteArray()))).isEqualTo(written);
        }
    }

    @Test
    void aCheckpointSaysAllThatWasListed() {
        lose(1, 1);
        TreeMap<Position, Boolean> lost = new TreeMap<>(Map.of(at(5), true, at(6), false, at(7), true, at(8), false));
        Losses losses = new Losses(lost, new TreeSet<>(List.of(at(7), at(8))), 3);
        ByteSink sink = new ByteSink(64);
        losses.encode(sink);
        ledger.recover(Losses.decode(new ByteSource(sink.toByteArray())));
        assertThat(ledger.losses()).isEqualTo(losses);
        assertThat(ledger.forgottenCount()).isEqualTo(3);
    }

    @Test
    void theOldestPayloadsAreShortenedBeforeAnyIsForgotten() {
        var shortening =
                new LossLedger(journal, (payload, bytesMax) -> bytesMax == 0 ? new byte[1] : payload, Rules.ALL);
        int half = PAYLOAD_BYTES_MAX / 2 - 1;
        for (long offset = 1; offset <= 3; offset++) shortening.lose(at(offset), new byte[half]);
        assertThat(List.of(1L, 2L, 3L))
                .map(offset -> shortening.payload(at(offset)).orElseThrow().length)
                .containsExactly(1, half, half);
    }

    @Test
    void ofALongTailThatIsCutAllIsRecordedAndTheNewestIsKept() {
        LossLedger own = new LossLedger(journal, Rules.ALL);
        ReplicaLog cut = new ReplicaLog(journal, own, Rules.ALL);
        for (long offset = 1; offset <= LossLedger.LOSSES_MAX + 1; offset++) {
            cut.append(new Entry(at(offset), true, new byte[1]), false);
        }
        assertThat(cut.dropCount()).isZero();
        cut.drop();
        assertThat(cut.dropCount()).isEqualTo(1);
        assertThat(own.forgottenCount()).isEqualTo(1);
        assertThat(own.lost()).hasSize(LossLedger.LOSSES_MAX);
        assertThat(own.payload(at(2))).isPresent();
    }
}
