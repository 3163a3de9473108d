package io.quorate.core.clients;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import java.util.Collection;

/// The ids of clients in a cluster: below 2^53, which every client library keeps exactly, and growing on each node.
///
/// ```
/// id:  | serial number, 37 bits | tag of the node, 16 bits |
/// ```
///
/// A node's identity has four quarters of 16 bits. Its tag is the first of them that no other node has among its own.
/// So a node that joins never uses a tag that an earlier one may have used, and the nodes need not agree on anything.
/// Each of the four is already in use with a chance of 1 in 160 if the cluster has ever had 100 nodes.
public final class ClientIds {
    private static final int TAG_BITS = 16;
    private static final int TAG_MASK = (1 << TAG_BITS) - 1;
    private static final int QUARTERS = Long.SIZE / TAG_BITS;
    /// Each process of a node begins so many serial numbers after its predecessor, so that an id from before a restart
    /// names no other client.
    private static final long SERIALS_PER_START = 1L << 26;
    /// Number of starts after which the serial numbers begin again. Half of the numbers are left for the last process.
    private static final int STARTS_MAX = 1 << 10;

    private ClientIds() {}

    /// The id of a connection.
    ///
    /// @param count number of the connection among those of the process, from 1
    /// @param members all nodes that ever belonged to the cluster
    public static long of(ProcessId process, long count, Collection<NodeId> members) {
        long serial = ((process.start() - 1) % STARTS_MAX) * SERIALS_PER_START + count;
        return (serial << TAG_BITS) | tagOf(process.node(), members);
    }

    /// True if a node may have given out an id. As a rule this is true of one node of a cluster at most.
    public static boolean mayBeOf(NodeId node, long id) {
        return id > TAG_MASK && has(node, id & TAG_MASK);
    }

    private static long tagOf(NodeId self, Collection<NodeId> members) {
        for (int place = 0; place < QUARTERS - 1; place++) {
            long tag = quarter(self, place);
            if (members.stream().noneMatch(other -> !other.equals(self) && has(other, tag))) return tag;
        }
        return quarter(self, QUARTERS - 1);
    }

    private static boolean has(NodeId node, long tag) {
        for (int place = 0; place < QUARTERS; place++) if (quarter(node, place) == tag) return true;
        return false;
    }

    private static long quarter(NodeId node, int place) {
        return (node.value() >>> (place * TAG_BITS)) & TAG_MASK;
    }
}
