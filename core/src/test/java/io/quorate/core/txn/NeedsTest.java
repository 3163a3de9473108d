package io.quorate.core.txn;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.store.Key;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// The rows that a read holds, and the memory that it and its answer count as.
class NeedsTest {
    private static final RowKey FIRST = Key.of(new byte[] {'a'}).head();
    private static final RowKey SECOND = Key.of(new byte[] {'b'}).head();
    private static final RowKey ELEMENT = Key.of(new byte[] {'b'}).element(7, new byte[] {'e'});

    private final Needs needs = new Needs(
            List.of(FIRST),
            List.of(SECOND, ELEMENT),
            List.of(new Scan(FIRST, SECOND, 1, Scan.ALL), new Scan(FIRST, SECOND, 2, Scan.ALL)),
            List.of(),
            List.of(),
            Optional.empty());

    @Test
    void headsAreHeldAndElementsAreNot() {
        assertThat(needs.held()).containsExactly(FIRST, SECOND);
    }

    @Test
    void eachRowAndEachScanHasAWeight() {
        int keyBytes = FIRST.bytes().length + SECOND.bytes().length + ELEMENT.bytes().length;
        assertThat(needs.weight()).isEqualTo(5L * TxnLimits.ROW_BYTES + keyBytes);
    }

    @Test
    void anAnswerCountsTheKeysAndValuesOfItsRowsAndPages() {
        List<Page.@Nullable Row> rows = new ArrayList<>();
        rows.add(null);
        rows.add(new Page.Row(FIRST, new byte[100], 5_000));
        var page = new Page(List.of(new Page.Row(ELEMENT, new byte[20], 20)), Optional.empty());
        var header = TxnMessage.Header.of(new TxnId(new NodeId(1), 1, 1), 0);
        var shown = new TxnMessage.Shown(header, Grant.NONE, 0, rows, List.of(page), false);
        assertThat(shown.bytes()).isEqualTo(120L + FIRST.bytes().length + ELEMENT.bytes().length);
    }
}
