package io.quorate.core.control.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import org.junit.jupiter.api.Test;

/// The times that tables take along when they move.
class TableTimesTest {
    private static TableTimes left(TableTimes times, long version, long millis, boolean isLast) {
        return times.left(new Change.TableClosed("t", version, 0, millis), isLast);
    }

    @Test
    void theLeastTimeOfTheOldPartitionsHoldsOnceAllHaveClosed() {
        TableTimes half = left(TableTimes.NONE, 7, 100, false);
        assertThat(half.floorMillis("t")).isZero();
        assertThat(left(half, 7, 900, true).floorMillis("t")).isEqualTo(100);
    }

    @Test
    void aMoveThatWasGivenUpDoesNotLowerTheNextOne() {
        TableTimes givenUp = left(TableTimes.NONE, 7, 100, false);
        assertThat(left(givenUp, 9, 900, true).floorMillis("t")).isEqualTo(900);
    }

    @Test
    void aLaterMoveWithSlowerClocksKeepsTheTime() {
        TableTimes moved = left(TableTimes.NONE, 7, 900, true);
        assertThat(left(moved, 9, 100, true).floorMillis("t")).isEqualTo(900);
    }

    @Test
    void theTimesArePartOfTheEncodedMetadata() {
        Metadata plain = Samples.cluster(3, 2);
        var timed = new Metadata(
                plain.index(),
                plain.clusterId(),
                plain.partitioning(),
                plain.members(),
                plain.tables().with(left(TableTimes.NONE, 7, 900, true)),
                plain.placements(),
                plain.leaderless(),
                FeatureLevel.CURRENT,
                plain.users(),
                plain.libraries(),
                plain.shards());
        var sink = new ByteSink(256);
        timed.encode(sink);
        assertThat(Metadata.decode(new ByteSource(sink.toByteArray()))).isEqualTo(timed);
    }
}
