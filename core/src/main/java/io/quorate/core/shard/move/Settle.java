package io.quorate.core.shard.move;

import io.quorate.core.control.metadata.Spans;
import io.quorate.core.store.DatabaseCounts;
import io.quorate.core.store.SpanRow;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Has a partition's log follow the map: after a move, one record changes the numbers of keys and the [SpanRow].
final class Settle {
    private Settle() {}

    /// The record; null if the log has followed already.
    static @Nullable WriteSet record(Lead lead, Transaction transaction) {
        Spans.Share share = lead.metadata().placements().shareOf(lead.id).orElse(null);
        SpanRow row = lead.row();
        if (share == null || share.version() == row.version()) return null;
        if (share.move() == 0 || share.move() != row.move()) {
            // The move was given up. Or this copy is the survivor of a lost majority, and knows more or less of it.
            var next = new SpanRow(
                    share.version(),
                    row.hasStrays() || share.move() != 0 || share.version() < row.version(),
                    0,
                    SpanRow.Counts.NONE);
            return Lead.with(transaction.writeSet(), next);
        }
        SpanRow.Counts pending = row.pending();
        List<WriteSet.Change> changes = new ArrayList<>();
        if (!pending.others().equals(DatabaseCounts.NONE)) {
            DatabaseCounts now = transaction
                    .row(DatabaseCounts.ROW)
                    .map(DatabaseCounts::decode)
                    .orElse(DatabaseCounts.NONE);
            changes.add(now.plus(pending.others()).row());
        }
        // The strays of the target have become its keys, and those keys have become strays of the source.
        var next = new SpanRow(share.version(), !row.hasStrays(), 0, SpanRow.Counts.NONE);
        return Lead.with(new WriteSet(transaction.time(), pending.keys(), pending.expiring(), changes), next);
    }
}
