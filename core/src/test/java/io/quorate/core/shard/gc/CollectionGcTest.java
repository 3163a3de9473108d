package io.quorate.core.shard.gc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.store.Key;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.WriteSet;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CollectionGcTest {
    private static final byte[] NO_BYTES = new byte[0];
    private static final Page NO_ROWS = new Page(List.of(), Optional.empty());
    private static final Key KEY = Key.of("list".getBytes(StandardCharsets.UTF_8));

    private final CollectionGc plan = new CollectionGc(_ -> false, new KnownCounts());

    private static Page page(RowKey row) {
        return new Page(List.of(new Page.Row(row, NO_BYTES, 0)), Optional.empty());
    }

    /// A search from the start would pass the rows of all generations that were deleted before.
    @Test
    void theSearchGoesOnAtTheLastGenerationOrAtAnEarlierOneThatIsNew() {
        plan.next(0);
        plan.next(page(KEY.buried(7)), 0);
        assertThat(from(plan.next(NO_ROWS, 0))).isEqualTo(KEY.buried(7));
        plan.wrote(new WriteSet(1, 0, 0, List.of(new WriteSet.Change.Put(KEY.buried(5), NO_BYTES))));
        plan.wrote(new WriteSet(2, 0, 0, List.of(new WriteSet.Change.Put(KEY.buried(9), NO_BYTES))));
        assertThat(from(plan.next(NO_ROWS, 0))).isEqualTo(KEY.buried(5));
        assertThat(plan.next(NO_ROWS, 0)).isNull();
        assertThat(plan.next(0)).isNull();
    }

    /// Steps fail while writes wait for room. Each new beginning would pass all elements that are deleted already.
    @Test
    void aStepThatHasFailedIsRepeatedUnlessTheRowsHaveBecomeOthers() {
        var first = plan.next(0);
        plan.next(page(KEY.buried(7)), 0);
        RowKey middle = KEY.element(7, new byte[8]);
        plan.next(new Page(List.of(), Optional.of(middle)), 0);
        plan.abandon();
        assertThat(from(plan.next(0))).isEqualTo(middle);
        plan.lookAnew();
        plan.abandon();
        assertThat(plan.next(0)).isEqualTo(first);
    }

    /// Living elements may lie in a gap between two ranges.
    @Test
    void onlyRangesThatAdjoinAreDeletedAsOne() {
        plan.next(0);
        plan.next(new Page(List.of(range(1, 3)), Optional.empty()), 0);
        Scan elements = plan.next(new Page(List.of(range(1, 3), range(3, 5), range(6, 8)), Optional.empty()), 0);
        assertThat(from(elements)).isEqualTo(KEY.element(7, new byte[] {1}));
        assertThat(Objects.requireNonNull(elements).to()).isEqualTo(KEY.element(7, new byte[] {5}));
    }

    private static Page.Row range(int from, int to) {
        return new Page.Row(KEY.buried(7, new byte[] {(byte) from}), new byte[] {(byte) to}, 1);
    }

    private static RowKey from(@Nullable Scan step) {
        return Objects.requireNonNull(step).from();
    }

    /// Regression test: element rows, requested before the store's rows were replaced, were taken for rows of
    /// buried generations. A living list lost its first elements.
    @Test
    void whatAStepFindsInRowsThatHaveBecomeOthersNamesNothingThatIsBuried() {
        var first = plan.next(0);
        var elements = plan.next(page(KEY.buried(7)), 0);
        assertThat(Objects.requireNonNull(elements).from().space()).isEqualTo(RowKey.ELEMENT_SPACE);
        plan.lookAnew();
        assertThat(plan.next(page(KEY.element(8, new byte[8])), 0)).isEqualTo(first);
    }
}
