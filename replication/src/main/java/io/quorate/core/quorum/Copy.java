package io.quorate.core.quorum;

import io.quorate.core.identity.NodeId;
import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Latest;
import io.quorate.core.store.RowKey;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// A node's own copy of a partition without a leader: the port to its rows, its commit log and its disk.
public interface Copy {
    /// A note that a node may lack a row.
    ///
    /// @param time time of the row's newest write then
    record Hint(NodeId node, RowKey row, long time) {}

    /// The newest rows, during a step.
    interface Cells {
        /// The cell of a row; null if there is none.
        @Nullable
        Cell get(RowKey row);

        /// Announces rows that the step is about to read, so that they are fetched together.
        default void require(Collection<RowKey> rows) {}

        /// Announces that a read waits for the rows that the step writes. They may use the reserve of a full disk.
        default void repairForRead() {}

        void put(RowKey row, Cell cell);

        void remove(RowKey row);

        /// The first rows of a range, in order.
        ///
        /// @param to end of the range, not part of it
        SortedMap<RowKey, Cell> page(RowKey from, RowKey to, int rowsMax);

        /// As [#page], but large rows end a part early. For ranges of any size.
        default Found part(RowKey from, RowKey to, int rowsMax) {
            SortedMap<RowKey, Cell> rows = page(from, to, rowsMax);
            boolean isWhole = rows.size() < rowsMax;
            return new Found(rows, isWhole ? Optional.empty() : Optional.of(OwnRows.after(rows.lastKey())));
        }

        /// Notes a value that was thrown away.
        void note(Discard discard);

        /// Drops the note about a write that wins after all.
        void dropNote(RowKey row, Latest write);

        Marks marks();

        void put(Marks marks);

        /// The hints from a node's row on, in the order of the nodes and their rows.
        List<Hint> hints(NodeId node, RowKey row, int countMax);

        /// Notes that a node may lack a row.
        void hint(NodeId node, RowKey row, long time);

        /// Drops a hint, unless the row has been written after the given time.
        void dropHint(NodeId node, RowKey row, long time);
    }

    /// Reads and changes rows. A step may begin several times, for example because a row must be read from disk; only
    /// the last attempt takes effect, as a whole. So it must change nothing but the cells.
    @FunctionalInterface
    interface Step<T> {
        T on(Cells cells);
    }

    /// Takes the outcome of a step.
    interface Outcome<T> {
        /// The step has taken effect, in the same turn: later steps find what it has written.
        default void applied(T result) {}

        /// The rows that the step has written and read are as durable as the table asks.
        void durable(T result);

        /// The step had no effect.
        ///
        /// @param why for the client, such as a full disk
        void refused(String why);
    }

    <T> void run(Step<T> step, Outcome<T> outcome);

    /// Syncs everything that has taken effect, whatever the table's durability.
    void sync(Runnable then);
}
