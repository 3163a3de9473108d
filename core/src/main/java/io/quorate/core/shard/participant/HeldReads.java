package io.quorate.core.shard.participant;

import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import io.quorate.core.txn.Needs;
import io.quorate.core.txn.TxnMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads what a coordinator asks for, as it is stored. The run decides what has expired.
final class HeldReads {
    /// Longest value that is sent whole although its prefix suffices: it may spare another round trip.
    private static final int SHORT_BYTES = 512;

    private HeldReads() {}

    /// The prefixes and then the rows; null for a row that does not exist.
    ///
    /// @throws NotResidentException once for all rows that are not in memory
    static List<Page.@Nullable Row> rows(Transaction transaction, Needs needs) {
        List<Page.@Nullable Row> found =
                new ArrayList<>(needs.prefixes().size() + needs.rows().size());
        transaction.requireRows(needs.rows());
        List<Scan> missing = new ArrayList<>(0);
        for (RowKey head : needs.prefixes()) {
            try {
                found.add(shortened(transaction.storedRow(head, false)));
            } catch (NotResidentException cold) {
                missing.addAll(cold.scans());
            }
        }
        if (!missing.isEmpty()) throw new NotResidentException(List.of(), missing);
        for (RowKey row : needs.rows()) found.add(transaction.storedRow(row, true));
        return found;
    }

    private static Page.@Nullable Row shortened(Page.@Nullable Row row) {
        if (row == null || row.value().length <= SHORT_BYTES) return row;
        return new Page.Row(row.key(), Arrays.copyOf(row.value(), Scan.PREFIX_BYTES), row.length());
    }

    /// The page of each scan.
    ///
    /// @throws NotResidentException once for all scans that miss rows
    static List<Page> pages(Transaction transaction, List<Scan> scans) {
        List<Page> pages = new ArrayList<>(scans.size());
        List<Scan> missing = new ArrayList<>(0);
        for (Scan scan : scans) {
            try {
                pages.add(page(transaction, scan));
            } catch (NotResidentException cold) {
                missing.addAll(cold.scans());
            }
        }
        if (!missing.isEmpty()) throw new NotResidentException(List.of(), missing);
        return pages;
    }

    /// A page that ends only at one of the scan's bounds.
    static Page page(Transaction transaction, Scan scan) {
        List<Page.Row> rows = new ArrayList<>();
        RowKey from = scan.from();
        long bytes = 0;
        for (int count = scan.rowCountMax(); ; ) {
            Page page = transaction.read(
                    new Scan(from, scan.to(), count, Scan.ALL), new Scan(from, scan.to(), Scan.wider(count), Scan.ALL));
            rows.addAll(page.rows());
            bytes += TxnMessage.Shown.bytesOf(page.rows());
            if (page.next().isEmpty() || rows.size() >= scan.rowCountMax() || scan.isFull(bytes))
                return new Page(rows, page.next());
            from = page.next().get();
            // Deleted rows count towards the bound, and many may lie in front of the next one.
            count = Math.max((int) Math.min(8L * count, Scan.LOOKED_ROWS_MAX), scan.rowCountMax() - rows.size());
        }
    }
}
