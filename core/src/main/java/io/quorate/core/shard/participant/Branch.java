package io.quorate.core.shard.participant;

import io.quorate.core.shard.hold.Hold;
import io.quorate.core.store.RowKey;
import io.quorate.core.txn.Grant;
import io.quorate.core.txn.Intent;
import io.quorate.core.txn.TxnId;
import org.jspecify.annotations.Nullable;

/// The part of one attempt in one partition, as its leader knows it in one reign.
final class Branch {
    final TxnId id;
    final Grant grant;
    final Hold hold;
    final long beganNanos;

    /// When the coordinator was last heard, and how long it may be silent.
    long heardNanos;
    long patienceNanos;
    /// Newest offset that the attempt has read.
    long seen;
    /// Offset of the attempt's last record: its intent, decision or marker; 0 if this reign has appended none.
    long offset;

    /// The intent and its row; null unless the branch is prepared.
    @Nullable
    Intent intent;

    @Nullable
    RowKey row;
    /// Null unless the branch has given up its hold, and builds a value in pieces.
    @Nullable
    BuildSteps build;

    /// When the home was last asked for the outcome.
    long askedNanos;
    /// True if the decision may be lost, so that only an operator can end the intent.
    boolean isInDoubt;

    Branch(TxnId id, Grant grant, Hold hold, long nowNanos) {
        this.id = id;
        this.grant = grant;
        this.hold = hold;
        beganNanos = nowNanos;
        heardNanos = nowNanos;
    }

    /// True once the decision or the marker is appended. The branch is kept a little longer, for repeated messages.
    boolean isOver() {
        return offset > 0 && intent == null;
    }

    /// True while the attempt holds or waits, and has no record here.
    boolean isOpen() {
        return offset == 0 && intent == null;
    }
}
