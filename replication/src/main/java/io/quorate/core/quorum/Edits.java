package io.quorate.core.quorum;

import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Context;
import io.quorate.core.merge.Dotted;
import io.quorate.core.merge.Latest;
import io.quorate.core.merge.Stamp;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.RowKey;
import java.math.BigDecimal;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The changes of cells from which commands are made, each with a new stamp of this process. Used inside a [Copy.Step].
public final class Edits {
    private final Stamps stamps;
    private final Rules rules;

    public Edits(Stamps stamps, Rules rules) {
        this.stamps = stamps;
        this.rules = rules;
    }

    private Stamp stampFor(@Nullable Cell known) {
        return stamps.above(known == null ? 0 : known.newest().time());
    }

    // ---- Last write wins ----

    /// Sets a value.
    ///
    /// @param deadlineMillis milliseconds since 1970; 0 for none
    public void set(Copy.Cells cells, RowKey row, byte[] value, long deadlineMillis) {
        Cell known = cells.get(row);
        Stamp stamp = stampFor(known);
        cells.put(row, Latest.value(stamp, Optional.ofNullable((Latest) known), value, deadlineMillis));
    }

    /// Deletes a value. The tombstone is written even if this copy has no value: another one may have it.
    public void delete(Copy.Cells cells, RowKey row) {
        Cell known = cells.get(row);
        Stamp stamp = stampFor(known);
        cells.put(row, Latest.tombstone(stamp, Optional.ofNullable((Latest) known)));
    }

    /// Changes the deadline of a value, if this copy has one.
    ///
    /// @param deadlineMillis milliseconds since 1970; 0 for none
    public void expire(Copy.Cells cells, RowKey row, long deadlineMillis) {
        if (cells.get(row) instanceof Latest known) {
            cells.put(row, known.withDeadline(stampFor(known), deadlineMillis));
        }
    }

    // ---- Merged by type ----

    /// Puts an element, in place of what this copy has.
    public void put(Copy.Cells cells, RowKey row, byte[] value, long deadlineMillis) {
        Dotted known = dotted(cells, row);
        cells.put(row, known.put(stampFor(cells.get(row)), value, deadlineMillis));
    }

    /// Adds to a counter.
    public void add(Copy.Cells cells, RowKey row, BigDecimal amount) {
        cells.put(row, dotted(cells, row).add(stampFor(cells.get(row)), amount));
    }

    /// Removes what this copy has: concurrent writes survive.
    ///
    /// @return false if there is nothing to remove
    public boolean remove(Copy.Cells cells, RowKey row) {
        Dotted known = dotted(cells, row);
        if (known.isRemoved()) return false;
        cells.put(row, known.remove(stampFor(known)));
        return true;
    }

    /// Removes the value that one write has put, if it is still there.
    public void takeBack(Copy.Cells cells, RowKey row, Stamp write) {
        if (!(cells.get(row) instanceof Dotted known)) return;
        Dotted rest = known.remove(stampFor(known), write);
        if (!rest.equals(known)) cells.put(row, rest);
    }

    // ---- Siblings ----

    /// Replaces exactly the values that a client was shown.
    public void replace(Copy.Cells cells, RowKey row, byte[] value, long deadlineMillis, Context seen) {
        Dotted known = dotted(cells, row);
        Cell old = cells.get(row);
        Stamp stamp = stamps.above(
                Math.max(seen.newest(), old == null ? 0 : old.newest().time()));
        cells.put(
                row,
                rules.hold(Rule.ONLY_SEEN_SIBLINGS_GO)
                        ? known.put(stamp, value, deadlineMillis, seen)
                        : known.put(stamp, value, deadlineMillis));
    }

    private static Dotted dotted(Copy.Cells cells, RowKey row) {
        return cells.get(row) instanceof Dotted known ? known : Dotted.EMPTY;
    }
}
