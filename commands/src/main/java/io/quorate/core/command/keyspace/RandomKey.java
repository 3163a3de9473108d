package io.quorate.core.command.keyspace;

import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Continuation;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.store.Key;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import java.util.ArrayList;
import java.util.List;

/// `RANDOMKEY`: picks a random place, then a random one of the next few keys, so that a key after a wide gap is not
/// much likelier than others.
///
/// If all of these few keys are deleted or expired, the search continues from there in pieces, one per turn, until it
/// has covered all keys once.
final class RandomKey implements Continuation {
    /// Rows that are read first.
    private static final int FEW_ROWS = 16;

    private final RowKey firstKey;
    private final RowKey behindAllKeys;
    private final RowKey start;
    private final long choice;
    private final CommandLimits limits;
    /// First row of the next piece.
    private RowKey next;
    /// True if the search has passed the last key and continued at the first.
    private boolean isAround;
    /// True if a key was written since the search last passed its start: there may now be a key in the part already
    /// covered.
    private boolean isKeyWritten;

    private RandomKey(int database, long place, long choice, CommandLimits limits) {
        firstKey = Key.headsFrom(database, 0);
        behindAllKeys = Key.headsFrom(database, Key.PLACES);
        this.start = Key.headsFrom(database, place);
        this.choice = choice;
        this.limits = limits;
        this.next = start;
    }

    static Reply pick(Execution execution, CommandLimits limits) {
        Transaction transaction = execution.transaction();
        if (transaction.keyCount(execution.database()) == 0) return Reply.NULL;
        long place = Long.remainderUnsigned(execution.random(), Key.PLACES);
        long choice = execution.random();
        var rest = new RandomKey(execution.database(), place, choice, limits);
        List<Page.Row> living = LivingKeys.of(transaction, rest.few(transaction));
        if (!living.isEmpty()) return oneOf(living, choice);
        return execution.mayContinue() ? new Reply.Continued(rest) : rest.runWhole(execution);
    }

    /// The next rows from the start on; after the last row it continues at the first.
    private List<Page.Row> few(Transaction transaction) {
        Page page = page(transaction, start, behindAllKeys, FEW_ROWS);
        List<Page.Row> rows = page.rows();
        if (page.next().isPresent() || rows.size() == FEW_ROWS) return rows;
        rows = new ArrayList<>(rows);
        rows.addAll(page(transaction, firstKey, start, FEW_ROWS - rows.size()).rows());
        return rows;
    }

    /// Searches all keys at once, inside `MULTI`.
    private Reply runWhole(Execution execution) {
        Transaction transaction = execution.transaction();
        Page all = page(transaction, firstKey, behindAllKeys, KeyListing.ROWS_IN_TRANSACTION_MAX);
        List<Page.Row> living = LivingKeys.of(transaction, all.rows());
        if (!living.isEmpty()) return oneOf(living, choice);
        if (all.next().isEmpty()) return Reply.NULL;
        throw new Refusal("ERR RANDOMKEY inside MULTI reads at most " + KeyListing.ROWS_IN_TRANSACTION_MAX
                + " keys, and all of these are deleted or expired: use it outside MULTI");
    }

    @Override
    public Reply run(Execution execution) {
        Transaction transaction = execution.transaction();
        if (transaction.keyCount(execution.database()) == 0) return Reply.NULL;
        Page page = page(transaction, next, isAround ? start : behindAllKeys, limits.rowsPerTurnMax());
        List<Page.Row> living = LivingKeys.of(transaction, page.rows());
        if (!living.isEmpty()) return oneOf(living, choice);
        boolean isOnceAround = isAround && page.next().isEmpty();
        if (isOnceAround && !isKeyWritten) return Reply.NULL;
        execution.effect(() -> goOn(page));
        return new Reply.Continued(this);
    }

    private void goOn(Page page) {
        if (page.next().isPresent()) {
            next = page.next().get();
        } else if (isAround) {
            next = start;
            isAround = false;
            isKeyWritten = false;
        } else {
            next = firstKey;
            isAround = true;
        }
    }

    @Override
    public void wrote(WriteSet writeSet) {
        for (WriteSet.Change change : writeSet.changes()) {
            if (change instanceof WriteSet.Change.Put put && put.key().kind() == RowKey.HEAD_SPACE) {
                isKeyWritten = true;
                return;
            }
        }
    }

    private static Page page(Transaction transaction, RowKey from, RowKey to, int rowCountMax) {
        return transaction.scan(new Scan(from, to, rowCountMax, HeadFilter.ALL));
    }

    private static Reply oneOf(List<Page.Row> living, long choice) {
        int index = (int) Long.remainderUnsigned(choice, living.size());
        return LivingKeys.key(living.get(index).key());
    }
}
