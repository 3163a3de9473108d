package io.quorate.core.command.keyspace;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Numbers;
import io.quorate.core.store.Key;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ScanCursorTest {
    private static final int PLACES = 100_000;

    private final SplittableRandom random = new SplittableRandom(1);

    private static long placeOf(long cursor) {
        return ScanCursor.placeOf(Numbers.bytes(cursor));
    }

    @Test
    void everyCursorIsExactAsAFloatingPointNumberAndNamesItsPlace() {
        for (int i = 0; i < PLACES; i++) {
            long place = ScanCursor.floor(random.nextLong(ScanCursor.STEP, Key.PLACES));
            long cursor = ScanCursor.of(place);
            assertThat((long) (double) cursor).isEqualTo(cursor).isBetween(1L, (1L << 53) - 1);
            assertThat(placeOf(cursor)).isEqualTo(place);
        }
        assertThat(ScanCursor.of(Key.PLACES)).isZero();
        assertThat(placeOf(0)).isZero();
    }

    /// During an upgrade a client may continue at a node of an earlier version, which takes the number for an exact
    /// place.
    @Test
    void anEarlierVersionReadsACursorAsAPlaceAtOrBeforeIt() {
        for (int i = 0; i < PLACES; i++) {
            long place = ScanCursor.floor(random.nextLong(ScanCursor.STEP, Key.PLACES) >>> random.nextInt(38));
            assertThat(ScanCursor.of(place)).isLessThanOrEqualTo(place);
        }
    }

    /// Earlier versions sent the place of the next key.
    @Test
    void aCursorOfAnEarlierVersionNamesThePlaceThatItIs() {
        for (int i = 0; i < PLACES; i++) {
            long place = random.nextLong(1L << 53, Key.PLACES);
            assertThat(placeOf(place)).isEqualTo(place);
        }
        for (int slot = 0; slot < 64; slot++)
            assertThat(placeOf((long) slot << 48)).isEqualTo((long) slot << 48);
    }
}
