package io.quorate.core.membership;

import io.quorate.core.identity.NodeId;
import java.util.List;

/// A node's view of the other nodes: its row in the table of which nodes hear each other.
///
/// @param observer the node whose view this is
/// @param incarnation the observer's incarnation when it made the row
/// @param version counts the rows made by this process of the observer
/// @param opinions one for each node that the observer knows, without itself, in the order of nodes; at most
///     [Membership#MEMBERS_MAX]
public record Row(NodeId observer, Incarnation incarnation, long version, List<Opinion> opinions) {
    /// The observer's view of one node.
    ///
    /// @param incarnation the subject's newest incarnation known to the observer; a suspicion applies to this one
    ///     only
    public record Opinion(NodeId subject, Incarnation incarnation, Sight sight) {}

    public Row {
        if (version < 0) throw new IllegalArgumentException("version " + version + " (must not be negative)");
        if (opinions.size() > Membership.MEMBERS_MAX) {
            throw new IllegalArgumentException(
                    opinions.size() + " opinions (must be at most " + Membership.MEMBERS_MAX + ")");
        }
        opinions = List.copyOf(opinions);
    }

    /// The row without its opinions. It names the incarnation, and replaces no row of the same process.
    Row brief() {
        return new Row(observer, incarnation, 0, List.of());
    }

    /// True if the observer made this row after another one of its rows.
    boolean isAfter(Row other) {
        if (incarnation.start() != other.incarnation.start()) {
            return incarnation.start() > other.incarnation.start();
        }
        return version > other.version;
    }

    /// True if the observer itself hears a node.
    public boolean hears(NodeId subject) {
        int low = 0;
        for (int high = opinions.size(); low < high; ) {
            int middle = (low + high) >>> 1;
            int order = opinions.get(middle).subject().compareTo(subject);
            if (order == 0) return opinions.get(middle).sight() == Sight.HEARD;
            if (order < 0) low = middle + 1;
            else high = middle;
        }
        return false;
    }
}
