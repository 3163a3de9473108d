package io.quorate.core.quorum;

import io.quorate.core.quorum.QuorumMessage.Ask;
import io.quorate.core.store.RowKey;
import java.util.List;

/// The rows that a read is about.
sealed interface Scope {
    /// The end of the rows, not one of them.
    RowKey to();

    /// Reads the rows of this node.
    Found read(Copy.Cells cells);

    /// Asks another replica for its rows.
    ///
    /// @param end end of this node's rows
    /// @param digest of this node's rows
    Ask ask(RowKey end, long digest);

    /// All rows of a range.
    record Range(RowKey from, RowKey to, int rowsMax) implements Scope {
        @Override
        public Found read(Copy.Cells cells) {
            return cells.part(from, to, rowsMax);
        }

        @Override
        public Ask ask(RowKey end, long digest) {
            return new Ask.Read(from, end, 2 * rowsMax, digest);
        }
    }

    /// Some rows: cheaper than a range, which must be searched.
    ///
    /// @param rows ascending, each once, at least one
    record Rows(List<RowKey> rows) implements Scope {
        @Override
        public RowKey to() {
            return OwnRows.after(rows.getLast());
        }

        @Override
        public Found read(Copy.Cells cells) {
            return Rowset.read(cells, rows).found(rows);
        }

        @Override
        public Ask ask(RowKey end, long digest) {
            int count = rows.size();
            while (rows.get(count - 1).compareTo(end) >= 0) count--;
            return new Ask.Few(rows.subList(0, count), digest);
        }
    }
}
