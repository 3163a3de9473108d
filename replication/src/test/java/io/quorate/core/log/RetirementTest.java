package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class RetirementTest {
    private final HandJournal journal = new HandJournal();
    private final List<Runnable> drops = new ArrayList<>();
    private final Retirement retirement = new Retirement(journal, new Dropping());
    private int ends;

    private void progress() {
        retirement.progressed(() -> ends++);
    }

    @Test
    void theStateGoesOnceTheEndOfTheLogIsSynced() {
        progress();
        assertThat(drops).as("nothing retires").isEmpty();

        retirement.begin(journal.record(new JournalRecord.Cut(0), true));
        journal.write();
        progress();
        assertThat(drops).isEmpty();
        assertThat(retirement.isUnderWay()).isTrue();

        journal.sync();
        progress();
        progress();
        assertThat(drops).as("once").hasSize(1);
        assertThat(retirement.isUnderWay()).isTrue();

        drops.removeFirst().run();
        assertThat(retirement.isUnderWay()).isFalse();
        assertThat(ends).isEqualTo(1);
    }

    @Test
    void aReplicaThatCameBackRetiresAgain() {
        for (int time = 1; time <= 2; time++) {
            retirement.begin(journal.record(new JournalRecord.Cut(0), true));
            journal.sync();
            progress();
            drops.removeFirst().run();
            assertThat(ends).isEqualTo(time);
        }
    }

    private final class Dropping implements Snapshots {
        @Override
        public void drop(Runnable then) {
            drops.add(then);
        }

        @Override
        public void open(Consumer<View> then) {
            NONE.open(then);
        }

        @Override
        public Optional<Unfinished> unfinished() {
            return Optional.empty();
        }

        @Override
        public void begin(Snapshot snapshot) {
            NONE.begin(snapshot);
        }

        @Override
        public void receive(SnapshotChunk chunk, Runnable then) {
            NONE.receive(chunk, then);
        }

        @Override
        public void install(Runnable then) {
            NONE.install(then);
        }

        @Override
        public void discard() {}
    }
}
