package io.quorate.core.membership;

import io.quorate.core.identity.NodeId;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;

/// Chooses the peers whose heartbeats carry rows. A row grows with the cluster, so rows in all heartbeats would cost
/// each node the square of its size. Rows change seldom, and are passed on only for the sake of broken links.
final class Audience {
    /// Up to so many peers, all heartbeats carry rows: that is cheap, and makes up for a loss at once.
    static final int SMALL_PEERS_MAX = 15;

    /// Rounds in which all peers get a changed row.
    private static final int REPEAT_ROUNDS = 3;

    /// Peers in each round that get rows in turn, in case they have lost all of those.
    private static final int IN_TURN = 2;

    private long version = -1;
    private int repeatCount;
    private int next;
    private boolean isSmall;
    private final Set<NodeId> inTurn = new TreeSet<>();

    /// Begins a round of heartbeats.
    void beginRound(Row own, Collection<NodeId> peers) {
        repeatCount = own.version() == version ? Math.max(0, repeatCount - 1) : REPEAT_ROUNDS;
        version = own.version();
        isSmall = peers.size() <= SMALL_PEERS_MAX;
        inTurn.clear();
        if (isSmall) return;
        next %= peers.size();
        peers.stream().skip(next).limit(IN_TURN).forEach(inTurn::add);
        next += inTurn.size();
    }

    /// True if a peer gets this node's row and those of others, whatever its links.
    boolean getsAll(NodeId peer) {
        return isSmall || inTurn.contains(peer);
    }

    /// True if all peers get this node's row.
    boolean isOwnRowNew() {
        return repeatCount > 0;
    }
}
