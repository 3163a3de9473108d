package io.quorate.bench.single;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.quorate.bench.load.KeySpace;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("batch")
class LargeDataTest {

    @Test
    void quorateGetsTheMemoryOfRedisOrTwoGigabytes() {
        assertThat(new LargeData(5_000_000).fitsRedis()).isTrue();
        assertThat(new LargeData(5_000_000).memoryBytes(1_030_000_000)).isEqualTo(1_030_000_000);
        assertThat(new LargeData(50_000_000).fitsRedis()).isFalse();
        assertThat(new LargeData(50_000_000).memoryBytes(0)).isEqualTo(2_000_000_000);
    }

    /// Reads that find nothing would be far too fast.
    @Test
    void filesWithoutTheKeysGiveNoFigure(@TempDir Path folder) {
        assertThatIOException()
                .isThrownBy(() -> StoreAlone.readsPerSecond(folder, KeySpace.of(10), Duration.ofMillis(1)))
                .withMessageStartingWith("RocksDB does not find the key key:00000000000");
    }
}
