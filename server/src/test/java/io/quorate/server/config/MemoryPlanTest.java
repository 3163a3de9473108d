package io.quorate.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MemoryPlanTest {
    private static final long MIB = 1L << 20;

    /// The plan with the heap that the start script chooses.
    private static MemoryPlan of(long memoryMib) {
        return new MemoryPlan(memoryMib * MIB, Math.clamp(memoryMib * 2 / 5, 128, 4096) * MIB);
    }

    @ParameterizedTest
    @ValueSource(longs = {320, 512, 1024, 2048, 8192, 262_144})
    void allSharesFitIntoTheMemoryTogether(long memoryMib) {
        MemoryPlan plan = of(memoryMib);
        Configuration fitted = plan.fit(Configuration.defaults());
        long largest = fitted.get(Keys.PROTO_MAX_BULK_LEN);
        assertThat(plan.wantedHeapBytes(fitted)).isLessThan(plan.heapBytes());
        assertThat(plan.spare(fitted).residentBytesMax()).isLessThanOrEqualTo(plan.memoryBytes() - 3 * largest);
        assertThat(plan.spare(fitted).cacheBytesMin()
                        + fitted.get(Keys.STORE_BLOCK_CACHE_BYTES)
                        + 2 * fitted.get(Keys.STORE_WRITE_BUFFER_BYTES))
                .isLessThan(plan.memoryBytes() - plan.heapBytes());
        assertThat(plan.clusterReadBytesMax()).isBetween(largest, 128 * MIB).isLessThan(plan.heapBytes() / 9);
        assertThat(plan.writeBytesMax()).isGreaterThanOrEqualTo(largest);
    }

    @ParameterizedTest
    @CsvSource({"320, 25", "512, 40", "1024, 83", "2048, 219", "262144, 256"})
    void theRowCacheLeavesRoomForAScript(long memoryMib, long scriptMib) {
        MemoryPlan plan = of(memoryMib);
        Configuration fitted = plan.fit(Configuration.defaults());
        assertThat(fitted.get(Keys.SCRIPTS_MEMORY_BYTES)).isEqualTo(scriptMib * MIB);
        assertThat(plan.spare(fitted).residentBytesMax()).isLessThanOrEqualTo((memoryMib - scriptMib) * MIB);
    }

    @ParameterizedTest
    @CsvSource({"320, 4", "1280, 16", "2560, 80", "262144, 464"})
    void theCachesOfRangesAndOfLongValuesCountTowardsTheHeap(long memoryMib, long rangeMib) {
        Configuration given = Configuration.defaults()
                .with(Keys.ROWS_BACKLOG_BYTES, 10 * MIB)
                .with(Keys.CLIENTS_BYTES_MAX, 60 * MIB)
                .with(Keys.PROTO_MAX_BULK_LEN, 10 * MIB);

        assertThat(of(memoryMib).wantedHeapBytes(given)).isEqualTo((100 + rangeMib + rangeMib / 4) * MIB);
    }

    @Test
    void theLargestValuesFitIntoTwoGigabytes() {
        Configuration fitted = of(2048).fit(Configuration.defaults());
        assertThat(fitted.get(Keys.PROTO_MAX_BULK_LEN)).isEqualTo(64 * MIB);
        assertThat(fitted.get(Keys.REQUEST_BYTES_MAX)).isEqualTo(96 * MIB);
    }

    @ParameterizedTest
    @CsvSource({"512, 7", "1024, 15", "2048, 31", "4096, 64"})
    void aNodeThatJoinsOthersTakesShorterValues(long memoryMib, long largestMib) {
        Configuration fitted = of(memoryMib).fit(Sources.set(Configuration.defaults(), "join=127.0.0.1"));
        assertThat(fitted.get(Keys.PROTO_MAX_BULK_LEN)).isEqualTo(largestMib * MIB);
    }

    @ParameterizedTest
    @ValueSource(longs = {512, 768, 1024, 2048, 4096})
    void twentyCopiesOfTheLargestWriteFitBesideWhatAMemberNeedsAnyway(long memoryMib) {
        MemoryPlan plan = of(memoryMib);
        long largest = plan.fit(Sources.set(Configuration.defaults(), "join=127.0.0.1"))
                .get(Keys.PROTO_MAX_BULK_LEN);
        assertThat(20 * plan.clusterWriteBytesMax(largest) + 30 * MIB).isLessThan(plan.heapBytes());
    }

    @ParameterizedTest
    @ValueSource(longs = {512, 1024, 4096})
    void theMostArgumentsFitIntoARequestIfTheyAreShort(long memoryMib) {
        Configuration fitted = of(memoryMib).fit(Sources.set(Configuration.defaults(), "join=127.0.0.1"));
        assertThat(fitted.get(Keys.REQUEST_BYTES_MAX))
                .isGreaterThanOrEqualTo((32 + 16) * fitted.get(Keys.ARGUMENTS_MAX));
    }

    @Test
    void aMemberWithoutJoinTakesShorterValuesToo(@TempDir Path data) throws IOException {
        Configuration given = Sources.set(Configuration.defaults(), "data=" + data);
        assertThat(of(512).fit(given).get(Keys.PROTO_MAX_BULK_LEN)).isEqualTo(15 * MIB);
        assertThat(of(512).fit(Sources.set(given, "shards=2")).get(Keys.PROTO_MAX_BULK_LEN))
                .isLessThan(11 * MIB);
        Files.createFile(data.resolve("NODE"));
        assertThat(of(512).fit(given).get(Keys.PROTO_MAX_BULK_LEN)).isLessThan(11 * MIB);
    }

    @Test
    void whatIsGivenStaysInForce() {
        Configuration given = Configuration.defaults()
                .with(Keys.STORE_BLOCK_CACHE_BYTES, 9 * MIB)
                .with(Keys.ROWS_CACHE_BYTES, 100 * MIB)
                .with(Keys.PROTO_MAX_BULK_LEN, 40 * MIB);
        Configuration fitted = of(512).fit(given);
        assertThat(fitted.get(Keys.STORE_BLOCK_CACHE_BYTES)).isEqualTo(9 * MIB);
        assertThat(of(512).spare(fitted).bytes(100 * MIB, 0)).isPositive();
        assertThat(fitted.get(Keys.PROTO_MAX_BULK_LEN)).isEqualTo(40 * MIB);
        assertThat(fitted.get(Keys.REQUEST_BYTES_MAX)).isEqualTo(60 * MIB);
    }
}
