package io.quorate.core.table;

import io.quorate.core.partition.KeySpan;
import io.quorate.core.partition.PrefixSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.UnaryOperator;

/// Shows where the data and the load of tables are, and splits their partitions. Called on the shard's thread only; no
/// receiver runs inside a call.
public interface Distribution {
    /// A partition of a table.
    ///
    /// @param leader empty if it has none, or none is known
    /// @param figures empty if its leader has not replied
    /// @param isCommon whether it has the gathered keys
    record Part(
            String name,
            KeySpan span,
            Optional<String> leader,
            List<String> replicas,
            Optional<LoadReport.Led> figures,
            boolean isCommon) {
        /// Below the first slot for a common partition, which owns none.
        public int lastSlot() {
            return isCommon ? -1 : span.endSlot() - 1;
        }
    }

    /// A move that is under way.
    ///
    /// @param partition the name of its source
    /// @param node the name of the node that sends
    record Moving(String partition, String node, LoadReport.Transfer transfer) {}

    /// The measurements of all nodes.
    ///
    /// @param parts in the order of their spans; none if no table was named
    /// @param moves those of all tables
    /// @param unheard nodes that have not replied
    record View(List<Part> parts, LoadReport.Hot hot, List<Moving> moves, List<String> unheard) {
        /// The number of parts without a common one.
        public long slotOwnerCount() {
            return parts.stream().filter(part -> !part.isCommon()).count();
        }
    }

    /// Gathers the measurements.
    ///
    /// @param table empty for all
    void survey(String table, Consumer<View> then);

    /// Passes on the sampled bytes of the partitions that this shard leads, inside the call. Each figure is of the keys
    /// with one prefix, the part before their first colon.
    void weigh(ObjLongConsumer<String> sizes);

    /// Splits a table in front of a key, or in front of its slot if the table is divided by hash.
    void split(Table table, byte[] key, Consumer<TableCatalog.Outcome> then);

    /// The arrangement of a table's placement; empty unless that is by hash, has leaders, and lies in a cluster.
    default Optional<Arrangement> arrangementOf(Table table) {
        return Optional.empty();
    }

    /// Changes the gathered prefixes of a table that has an arrangement, and waits until the keys have moved.
    ///
    /// @param edit adds or removes some, and changes nothing if it is applied again
    default void gather(Table table, UnaryOperator<PrefixSet> edit, Consumer<TableCatalog.Outcome> then) {
        throw new IllegalStateException("table " + table.name() + " has no arrangement");
    }
}
