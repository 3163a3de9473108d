package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.commitlog.LogRecord;
import io.quorate.core.wire.ByteSink;
import org.junit.jupiter.api.Test;

class StoppedLogTest {
    private final StoppedLog log = new StoppedLog();

    private void recover(long first, long last) {
        for (long offset = first; offset <= last; offset++) {
            var sink = new ByteSink(64);
            new JournalRecord.Appended(new Entry(new Position(1, offset), false, new byte[1]), 0).encode(sink);
            log.recover(new LogRecord(offset, 0, 1, offset, sink.toByteArray()));
        }
    }

    private static Coverage state(long offset) {
        return new Coverage(new Position(1, offset), EpochHistory.EMPTY.with(new Position(1, 1)), 0);
    }

    @Test
    void aStateGetsTheEntriesBehindItThoughTheyAreNotKnownToBeCommitted() {
        recover(1, 4);
        assertThat(log.behind(state(2), 100)).extracting(Entry::offset).containsExactly(3L, 4L);
        assertThat(log.behind(state(4), 100)).isEmpty();
        assertThat(log.behind(state(5), 100)).isEmpty();
    }

    @Test
    void aGapBetweenTheStateAndTheLogIsDamage() {
        recover(4, 5);
        assertThatThrownBy(() -> log.behind(state(2), 100)).isInstanceOf(ReplicaDamage.class);
    }
}
