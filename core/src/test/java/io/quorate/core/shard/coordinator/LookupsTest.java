package io.quorate.core.shard.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.store.Key;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.RowKey;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LookupsTest {
    private static final Key KEY = Key.of(new byte[] {'k'});

    private final Lookups lookups = new Lookups();

    private static RowKey member(int number) {
        return KEY.element(7, new byte[] {(byte) number});
    }

    private NotResidentException plan(int from, int to, boolean isPiece) {
        List<RowKey> rows =
                IntStream.range(from, to).mapToObj(LookupsTest::member).toList().reversed();
        return lookups.plan(new NotResidentException(rows, List.of()), isPiece);
    }

    @Test
    void eachPieceScansFromItsFirstMemberToBehindItsLast() {
        for (int from : List.of(0, 100, 0)) {
            NotResidentException plan = plan(from, from + 100, true);

            assertThat(plan.rows()).isEmpty();
            assertThat(plan.scans()).hasSize(1);
            assertThat(plan.scans().getFirst().from()).isEqualTo(member(from));
            assertThat(plan.scans().getFirst().to()).isStrictlyBetween(member(from + 99), member(from + 100));
        }
    }

    @Test
    void aSetInWhichAScanHasAnsweredLittleIsNotScannedAgain() {
        plan(0, 100, true);

        assertThat(plan(2, 100, true).rows()).hasSize(98);
        assertThat(plan(100, 200, true).scans()).isEmpty();
    }

    @Test
    void fewMembersAreLookedUp() {
        assertThat(plan(0, 10, true).scans()).isEmpty();
        assertThat(plan(0, 100, false).scans()).isEmpty();
    }
}
