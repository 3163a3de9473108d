package io.quorate.sim.cluster.quorum;

import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Latest;
import io.quorate.core.merge.Stamp;
import io.quorate.core.quorum.Copy;
import io.quorate.core.quorum.Discard;
import io.quorate.core.quorum.Found;
import io.quorate.core.quorum.QuorumReplica;
import io.quorate.core.store.RowKey;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Checks that replicas note what last write wins has thrown away, and no more.
///
/// A value is either the last one, or was replaced by a write that knew of it, or is noted.
final class QuorumDiscards {
    private static final class Written {
        final RowKey row;
        final String value;
        boolean isAcknowledged;
        /// Whether a later write has replaced it knowingly.
        boolean isReplaced;

        Written(RowKey row, String value) {
            this.row = row;
            this.value = value;
        }
    }

    private final QuorumTable table;
    /// The values that were written, by the first stamp of each write.
    private final SortedMap<Stamp, Written> written = new TreeMap<>();
    /// Number of acknowledged writes of which is not known yet what they had seen.
    private int unreadCount;

    QuorumDiscards(QuorumTable table) {
        this.table = table;
    }

    /// A write is about to replace what its coordinator has.
    void replaces(Copy.Cells cells, RowKey row) {
        if (!(cells.get(row) instanceof Latest known)) return;
        Written old = written.get(known.origin());
        if (old != null) old.isReplaced = true;
    }

    /// A coordinator has written a value.
    void wrote(Stamp origin, RowKey row, String value) {
        written.put(origin, new Written(row, value));
    }

    /// A write was acknowledged. It may have met others on its way.
    void acknowledged(Stamp origin, RowKey row, QuorumReplica at) {
        Written write = written.get(origin);
        if (write != null) write.isAcknowledged = true;
        unreadCount++;
        byte[] end = row.bytes().clone();
        end[end.length - 1]++;
        Consumer<Found> then = found -> {
            unreadCount--;
            if (!(found.rows().get(row) instanceof Latest last)) return;
            written.forEach((other, its) -> its.isReplaced |= its.row.equals(row) && last.hasSeen(other));
        };
        // If the read fails, it is not known what was replaced, and that is not checked.
        at.read(row, new RowKey(end), 1, 1, new LocalRead(then, () -> {}));
    }

    /// @param rows the rows in the end
    /// @param noted what all replicas have noted
    /// @param isWhole whether no replica has left, and taken its notes along
    void check(SortedMap<RowKey, Cell> rows, List<Discard> noted, boolean isWhole) {
        if (table.mayHaveLost()) return;
        List<Discard> listed = Discard.merged(noted);
        SortedMap<Stamp, Discard> byOrigin = new TreeMap<>();
        for (Discard each : listed) {
            Stamp origin = each.lost().origin();
            byOrigin.put(origin, each);
            Written write = written.get(origin);
            if (write == null || !write.row.equals(each.row())) {
                table.run().violate("a value is listed as thrown away that was never written");
            } else if (isLast(rows, write, origin)) {
                table.run().violate("the value " + write.value + " is listed as thrown away, and is there");
            }
        }
        if (!isWhole || unreadCount > 0) return;
        written.forEach((origin, write) -> {
            boolean isExplained = !write.isAcknowledged
                    || write.isReplaced
                    || isLast(rows, write, origin)
                    || isReplacedByItsWriter(rows, write, origin)
                    || byOrigin.containsKey(origin);
            if (!isExplained) {
                table.run().violate("the value " + write.value + " was thrown away, and is not listed");
            }
        });
    }

    /// A process knows its own earlier writes, even if the last one is never acknowledged, and so never read.
    private static boolean isReplacedByItsWriter(SortedMap<RowKey, Cell> rows, Written write, Stamp origin) {
        return rows.get(write.row) instanceof Latest last
                && last.origin().writer().equals(origin.writer())
                && last.origin().compareTo(origin) > 0;
    }

    private static boolean isLast(SortedMap<RowKey, Cell> rows, Written write, Stamp origin) {
        return rows.get(write.row) instanceof Latest last && last.origin().equals(origin);
    }
}
