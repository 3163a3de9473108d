package io.quorate.core.command;

import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import org.jspecify.annotations.Nullable;

/// The rest of a command that works in pieces, one per turn, so that other commands need not wait for all of it.
///
/// Between two pieces other commands run. The continuation receives all that they write, and so can reply with a
/// snapshot of one moment: that of its last piece.
public interface Continuation {
    /// Does the next piece, which is bounded. Like a command's body it may be dropped and repeated, and so acts only
    /// through the transaction and [Execution#effect(Runnable)].
    ///
    /// @return the reply; [Reply.Continued] if there is more to do
    /// @throws Refusal to reply with an error
    Reply run(Execution execution);

    /// Receives a write that has just become part of the newest state.
    void wrote(WriteSet writeSet);

    /// True if only one such command may be under way at a time. Otherwise the command takes little memory, holds no
    /// keys and receives no writes.
    default boolean isExclusive() {
        return true;
    }

    /// True if other commands must not write to some keys until this one is done.
    default boolean holdsKeys() {
        return false;
    }

    /// True if other commands must not write to this key.
    default boolean holds(Key key) {
        return false;
    }

    /// True for the head or an element of a key that is [held][#holds(Key)].
    default boolean holdsRow(RowKey row) {
        return false;
    }

    /// The key whose value is being built; null if there is none.
    default @Nullable Key destination() {
        return null;
    }

    /// The memory that a command over several partitions has filled so far, in bytes.
    default long keptBytes() {
        return 0;
    }

    /// True if the elements of a buried generation are being built here, and so must not be swept.
    default boolean isMaking(RowKey buried) {
        return false;
    }
}
