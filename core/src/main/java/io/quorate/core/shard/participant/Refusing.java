package io.quorate.core.shard.participant;

import io.quorate.core.txn.TxnMessage.Why;

/// Ends the handling of a message with a refusal, from any call depth.
final class Refusing extends RuntimeException {
    private static final long serialVersionUID = 1;

    final Why why;

    /// @param error for the client, if the transaction is given up
    Refusing(Why why, String error) {
        super(error, null, false, false);
        this.why = why;
    }

    /// @param what the obstacle, in words
    static Refusing later(String what) {
        return new Refusing(Why.LATER, "TRYAGAIN " + what + ": nothing was done");
    }

    static Refusing broken() {
        return new Refusing(Why.BROKEN, "TRYAGAIN a leader has changed, or has not heard this node: nothing was done");
    }

    String error() {
        return String.valueOf(getMessage());
    }
}
