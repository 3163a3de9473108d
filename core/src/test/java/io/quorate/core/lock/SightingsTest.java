package io.quorate.core.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.store.KeptRows;
import io.quorate.core.store.RowKey;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class SightingsTest {
    private static final long MILLI = Leases.NANOS_PER_MILLI;
    private static final RowKey ROW = KeptRows.lock(0, new byte[] {'a'});

    /// Of three seconds, given at the time 10 s.
    private static final LockRow.Lease LEASE = new LockRow.Lease(3_000, 13_000, 1, 0);

    /// The end of the lease for a follower that was up to date, and whose wall clock leaves one second of it.
    private static long endNanos(long stampMillis) {
        var sightings = new Sightings();
        sightings.applied(ROW, new LockRow(1, LEASE), stampMillis, 0, OptionalLong.of(MILLI));
        return sightings.endNanos(ROW, LEASE, 1_000 * MILLI);
    }

    @Test
    void aWallClockDoesNotShortenALeaseThatWasJustGiven() {
        assertThat(endNanos(10_000)).isEqualTo(3_000 * MILLI);
    }

    @Test
    void aMoveDoesNotLengthenALease() {
        assertThat(endNanos(12_000)).isEqualTo(1_000 * MILLI);
    }
}
