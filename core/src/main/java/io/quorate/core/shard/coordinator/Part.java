package io.quorate.core.shard.coordinator;

import io.quorate.core.identity.NodeId;
import io.quorate.core.txn.Grant;
import io.quorate.core.txn.TxnMessage;
import io.quorate.core.txn.TxnNetwork;
import org.jspecify.annotations.Nullable;

/// The coordinator's knowledge of an attempt in one partition.
final class Part {
    final int number;
    /// The leader that was asked first. Only it has the hold.
    final TxnNetwork.Leader leader;
    Grant grant = Grant.NONE;

    /// Bytes that the attempt has counted for the next answer.
    long announcedBytes;

    /// The question of the present round, until it is answered.
    TxnMessage.@Nullable ToLeader asked;
    /// The bytes that the question carries or may fetch, and whether it still waits to be sent.
    long weight;

    boolean isUnsent;

    /// When the last message was sent, and for which epoch.
    long sentNanos;
    long sentEpoch;
    /// True once the hold is given up, or its end is asked for.
    boolean isReleased;

    /// The last step that is done, and the node that has said so; null before.
    TxnMessage.@Nullable Done done;
    NodeId answeredBy;

    Part(int number, TxnNetwork.Leader leader) {
        this.number = number;
        this.leader = leader;
        answeredBy = leader.shard().node();
    }
}
