package io.quorate.core.commitlog;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SegmentTest {
    private final Segment segment = new Segment(SegmentName.of(3), 1_000, 11);

    private void fill(long position, long lastLsn) {
        segment.position = position;
        segment.lastLsn = lastLsn;
    }

    @Test
    void aBatchMayFillItToTheLastByte() {
        fill(400, 12);
        assertThat(segment.hasRoomFor(600)).isTrue();
        assertThat(segment.hasRoomFor(601)).isFalse();
    }

    @Test
    void recordsAreTakenToBeOfTheSameSize() {
        assertThat(segment.bytesAbove(0)).isZero();
        fill(100, 11);
        assertThat(segment.bytesAbove(10)).isEqualTo(100);
        fill(400, 14);
        assertThat(segment.bytesAbove(0)).isEqualTo(400);
        assertThat(segment.bytesAbove(10)).isEqualTo(400);
        assertThat(segment.bytesAbove(13)).isEqualTo(100);
        assertThat(segment.bytesAbove(14)).isZero();
    }

    @Test
    void whatIsWrittenIsDirtyUntilItIsSynced() {
        assertThat(segment.isDirty()).isFalse();
        assertThat(segment.isSynced()).isTrue();
        fill(200, 12);
        assertThat(segment.isDirty()).as("handed to the disk, not yet written").isFalse();
        assertThat(segment.isSynced()).isFalse();
        segment.wrote(200, 12);
        assertThat(segment.isDirty()).isTrue();
        segment.synced(200, 12);
        assertThat(segment.isDirty()).isFalse();
        assertThat(segment.isSynced()).isTrue();
        segment.synced(100, 11);
        assertThat(segment.isSynced()).as("a sync that ends late").isTrue();
        assertThat(segment.syncedLsn).isEqualTo(12);
    }
}
