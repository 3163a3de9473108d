package io.quorate.core.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LogProgressTest {
    private final LogProgress progress = new LogProgress();

    @Test
    void aWriteConcernsOnlyPartitionsWithUnwrittenRecords() {
        progress.recorded(9, 1);
        progress.recorded(4, 2);
        assertThat(progress.advance(1, 0)).containsExactly(4, 9);
        assertThat(progress.advance(2, 0)).containsExactly(4);
        progress.recorded(7, 3);
        assertThat(progress.advance(3, 0)).containsExactly(7);
    }

    @Test
    void aSyncConcernsEachPartitionUntilItsLastRecordIsSynced() {
        progress.recorded(9, 1);
        progress.recorded(4, 2);
        progress.recorded(9, 3);
        assertThat(progress.advance(3, 0)).containsExactly(4, 9);
        assertThat(progress.advance(3, 2)).containsExactly(4, 9);
        assertThat(progress.advance(3, 3)).containsExactly(9);
        progress.recorded(1, 4);
        assertThat(progress.advance(4, 4)).containsExactly(1);
    }

    @Test
    void aPartitionThatHasEndedIsLeftOut() {
        for (int partition = 100; partition > 0; partition--) progress.recorded(partition, 101 - partition);
        progress.forget(50);
        progress.forget(200);
        assertThat(progress.advance(100, 100))
                .containsExactly(
                        IntStream.rangeClosed(1, 100).filter(each -> each != 50).toArray());
    }
}
