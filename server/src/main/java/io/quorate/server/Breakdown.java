package io.quorate.server;

import io.quorate.core.log.ReplicaDamage;
import io.quorate.server.log.NodeLog;
/// An exception that ends the node.

final class Breakdown {
    private Breakdown() {}

    /// Logs the exception, and returns the reason for the operator.
    static String report(Throwable thrown) {
        if (!(thrown instanceof ReplicaDamage damage) || !damage.isContradiction()) {
            NodeLog.bug("bug", thrown);
            return "bug: " + thrown;
        }
        NodeLog.bug("log.contradicted", thrown);
        return "the other nodes have lost writes that this node has committed (" + thrown.getMessage()
                + "). Most likely one of their folders was put back to an older snapshot, or a disk has lost synced"
                + " writes. Copy this node's folder first. To keep its writes, stop all nodes and run `quorate recover`"
                + " on it. To keep what the others have now, start this node with an empty folder";
    }
}
