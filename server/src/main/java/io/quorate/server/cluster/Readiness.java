package io.quorate.server.cluster;

import io.quorate.core.identity.NodeId;
import io.quorate.core.node.Node;
import io.quorate.server.log.NodeLog;
import io.quorate.server.peer.PeerLink;
import java.util.List;
import java.util.Optional;

/// The wait of a started node until another node may stop: see [Node#whyNotCaughtUp].
///
/// The wait ends for good. Otherwise probes would take all nodes out of service together when the cluster is in
/// trouble.
final class Readiness {
    private static final Optional<String> UNCHECKED = Optional.of("the clock is not compared with another node's yet");

    private volatile Optional<String> whyNotReady = Optional.of("the cluster's metadata is behind");

    /// Empty once the wait has ended. Any thread may call.
    Optional<String> whyNotReady() {
        return whyNotReady;
    }

    /// Checks whether the wait is over. For the shard's thread, a few times a second.
    ///
    /// @param isClockChecked false while the node would refuse requests as a leader
    void look(Node node, List<PeerLink> links, boolean isClockChecked) {
        if (whyNotReady.isEmpty()) return;
        whyNotReady = isClusterStopped(node.voters(), links)
                ? Optional.empty()
                : node.whyNotCaughtUp().or(() -> isClockChecked ? Optional.empty() : UNCHECKED);
        if (whyNotReady.isEmpty() && node.shard().isFirst()) NodeLog.info("node.caught-up");
    }

    /// True if so many voters are certainly stopped that the rest are no majority. Then there is nothing to catch up
    /// with, and whoever starts the nodes one after another waits for this one. A silent node proves nothing.
    private static boolean isClusterStopped(List<NodeId> voters, List<PeerLink> links) {
        long stoppedCount = links.stream()
                .filter(link -> link.isPortClosed()
                        && link.node().filter(voters::contains).isPresent())
                .count();
        return stoppedCount > 0 && voters.size() - stoppedCount <= voters.size() / 2;
    }
}
