package io.quorate.core.merge;

import static io.quorate.core.merge.Cells.A;
import static io.quorate.core.merge.Cells.B;
import static io.quorate.core.merge.Cells.at;
import static io.quorate.core.merge.Cells.bytes;
import static io.quorate.core.merge.Cells.encoded;
import static io.quorate.core.merge.Cells.writer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// Cells as bytes, and cells of two kinds.
class CellTest {
    private static final Latest LATEST = Latest.value(
                    at(5, A), Optional.of(Latest.tombstone(at(4, B), Optional.empty())), bytes("value"), 9_000)
            .restamped(at(6, A), at(4, B))
            .withDeadline(at(7, B), 10_000);

    private static final Dotted DOTTED = Dotted.EMPTY
            .put(at(1, A), bytes("old"), 0)
            .merge(Dotted.EMPTY.put(at(2, B), bytes("other"), 5_000))
            .add(at(3, A), new BigDecimal("123456789012345678901234567890.5"))
            .remove(at(4, B))
            .add(at(5, A), 7);

    @Test
    void cellsComeBackFromTheirBytes() {
        for (Cell cell : List.of(LATEST, DOTTED, Latest.tombstone(at(1, A), Optional.empty()))) {
            assertThat(Cells.decoded(encoded(cell))).isEqualTo(cell);
        }
    }

    @Test
    void aCellThatIsCutIsMalformed() {
        for (Cell cell : List.of(LATEST, DOTTED)) {
            byte[] whole = encoded(cell);
            for (int length = 0; length < whole.length; length++) {
                var source = new ByteSource(whole, 0, length);
                assertThatThrownBy(() -> Cell.decode(source)).isInstanceOf(MalformedException.class);
            }
        }
    }

    @Test
    void damagedBytesAreMalformedOrAnotherCell() {
        var random = new SplittableRandom(1);
        for (int i = 0; i < 20_000; i++) {
            byte[] bytes = encoded(i % 2 == 0 ? LATEST : DOTTED);
            for (int flips = random.nextInt(1, 4); flips > 0; flips--) {
                bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
            }
            CellFuzz.fuzzerTestOneInput(bytes);
        }
    }

    @Test
    void aSetMembersCellIsSmall() {
        Dotted member = Dotted.EMPTY.put(new Stamp(Cells.time(1_800_000_000), writer(-1, 100)), bytes(""), 0);
        assertThat(encoded(member)).hasSize(20);
    }

    @Test
    void cellsOfTwoKindsDoNotMerge() {
        assertThatThrownBy(() -> LATEST.merge(DOTTED)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> DOTTED.merge(LATEST)).isInstanceOf(IllegalArgumentException.class);
    }
}
