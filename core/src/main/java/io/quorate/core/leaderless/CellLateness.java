package io.quorate.core.leaderless;

import io.quorate.core.command.table.LatenessPiece;
import io.quorate.core.lateness.Digest;
import io.quorate.core.lateness.EventTime;
import io.quorate.core.lateness.Tally;
import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Dotted;
import io.quorate.core.merge.Latest;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.quorum.Found;
import io.quorate.core.store.Head;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.Conflict;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reads a [LatenessPiece] of a partition without a leader, from `r` replicas. The arrival of a key is the newest stamp
/// of its values.
///
/// A piece has the keys that end within one page of rows, or one key that fills several pages. The cursor is the row at
/// which the next piece begins.
final class CellLateness {
    private static final int ROWS_MAX = 500;
    private static final RowKey END = RowKey.startOf(CellRow.SPACE + 1);

    private final Request request;
    private final Optional<byte[]> field;
    private final Tally tally = new Tally();
    /// The key whose rows are being read; null before the first row.
    private @Nullable Current current;
    /// True once a key has been read to its end.
    private boolean hasAdvanced;

    private CellLateness(Request request, Optional<byte[]> field) {
        this.request = request;
        this.field = field;
    }

    /// Answers another node's request for a piece.
    static void read(Request request) {
        LatenessPiece piece = LatenessPiece.of(request.arguments);
        RowKey from = piece.cursor().length == 0 ? CellRow.at(0) : new RowKey(piece.cursor());
        new CellLateness(request, piece.field()).readPage(from);
    }

    private void readPage(RowKey from) {
        request.read(new Range(from, END, ROWS_MAX), this::take);
    }

    private void take(Found page) {
        for (Map.Entry<RowKey, Cell> row : page.rows().entrySet())
            keyOf(row.getKey()).take(row.getKey(), row.getValue());
        RowKey next = page.end().orElse(null);
        Current last = current;
        if (next == null || last == null || !last.rows.has(next)) {
            endKey();
            answer(next);
        } else if (last.type != 0 && (last.type != Head.HASH || field.isEmpty())) {
            endKey(); // its other rows tell nothing more
            answer(last.rows.end());
        } else if (hasAdvanced) {
            answer(last.rows.deadline()); // the next piece begins with this key
        } else {
            request.at.later(() -> readPage(next));
        }
    }

    private Current keyOf(RowKey row) {
        Current key = current;
        if (key != null && key.rows.has(row)) return key;
        endKey();
        key = new Current(new KeyRows(CellRow.keyOf(row)));
        current = key;
        return key;
    }

    private void endKey() {
        Current key = current;
        if (key == null) return;
        if (key.type != 0) tally.count(key.eventMillis, key.arrival, Digest.of(key.digest, key.rows.key));
        current = null;
        hasAdvanced = true;
    }

    private void answer(@Nullable RowKey next) {
        request.answer(new LatenessPiece.Result(
                        tally.encoded(), Optional.ofNullable(next).map(RowKey::bytes))
                .reply());
    }

    /// A key, as far as its rows have been read.
    private final class Current {
        final KeyRows rows;
        /// Type of the first value that is there, such as [Head#HASH]; 0 before one is found.
        int type;

        long eventMillis = EventTime.NONE;
        long arrival;
        long digest;
        private Deadline deadline = Deadline.NONE;

        Current(KeyRows rows) {
            this.rows = rows;
        }

        void take(RowKey row, Cell cell) {
            if (cell instanceof Latest latest) takeLastWrite(latest);
            else if (request.terms.conflict() == Conflict.SIBLINGS) takeSiblings((Dotted) cell);
            else takeMerged(row, (Dotted) cell);
        }

        private void takeLastWrite(Latest cell) {
            if (cell.isRemoved() || isPast(cell.deadlineMillis())) return;
            takeString(cell.value().orElseThrow(), cell.origin().time());
        }

        /// The newest sibling names the event.
        private void takeSiblings(Dotted cell) {
            for (Dotted.Value live : cell.live()) {
                if (!isPast(live.deadlineMillis()))
                    takeString(live.value(), live.stamp().time());
            }
        }

        private boolean isPast(long deadlineMillis) {
            return deadlineMillis != 0 && deadlineMillis < request.nowMillis();
        }

        private void takeMerged(RowKey row, Dotted cell) {
            int its = rows.typeOf(row);
            if (its == 0) deadline = Deadline.of(cell);
            boolean isOfAnother = its == 0 || type != 0 && type != its;
            if (isOfAnother || !KeyState.isThere(rows, row, cell, deadline, request.at.now())) return;
            List<Dotted.Value> live = cell.live();
            // Increments have no stamps of their own.
            long time =
                    (cell.amount().isPresent() ? cell.newest() : live.getFirst().stamp()).time();
            if (its == Head.STRING) takeString(Shown.text(cell), time);
            else if (its == Head.HASH) takeField(rows.nameOf(row), Shown.text(cell), time);
            type = its;
        }

        private void takeString(byte[] value, long time) {
            if (type == 0 && field.isPresent()) eventMillis = EventTime.ofJson(value, field.get());
            type = Head.STRING;
            takeValue(value, time);
        }

        private void takeField(byte[] name, byte[] value, long time) {
            if (field.isPresent() && Arrays.equals(name, field.get())) eventMillis = EventTime.of(value);
            digest = Digest.of(digest, name);
            takeValue(value, time);
        }

        private void takeValue(byte[] value, long time) {
            arrival = Math.max(arrival, time);
            digest = Digest.of(digest, value);
        }
    }
}
