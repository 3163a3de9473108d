package io.quorate.core.log;

import org.jspecify.annotations.Nullable;

/// A reply that a leader holds back, with the conditions that it waits for. A subclass adds the reply and its
/// destination.
///
/// [HeldReplies] alone reads and changes the conditions: the reply is itself an element of its queues, so that a held
/// reply is one object.
public abstract class HeldReply {
    /// Order in which replies were held, from 1.
    long number;
    /// Entry that the command has written; 0 if it has written nothing.
    long done;
    /// The condition that is waited for now: `awaited` reaches `until`.
    HeldReplies.Awaited awaited = HeldReplies.Awaited.LEADER_WRITTEN;

    long until;
    /// The condition after that one; null if there is none.
    HeldReplies.@Nullable Awaited next;

    long nextUntil;

    /// Entry that the command has written; 0 if it has written nothing. A write may yet take effect under another
    /// leader after its reply was dropped.
    public final long done() {
        return done;
    }

    /// Adds a condition behind those that there are, at most two. Of two of the same kind the later one suffices.
    final void await(HeldReplies.Awaited what, long offset) {
        if (until == 0) {
            awaited = what;
            until = offset;
        } else if (awaited == what) {
            until = Math.max(until, offset);
        } else if (next == null) {
            next = what;
            nextUntil = offset;
        } else {
            throw new IllegalStateException("a third condition for one reply");
        }
    }

    /// Goes on to the next condition.
    ///
    /// @return whether there is one
    final boolean advance() {
        if (next == null) return false;
        awaited = next;
        until = nextUntil;
        next = null;
        return true;
    }
}
