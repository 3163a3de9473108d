package io.quorate.core.shard.replicated;

import io.quorate.core.log.Application;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Freshness;
import io.quorate.core.log.ReplicaLog;
import io.quorate.core.rule.Rules;
import java.util.OptionalLong;
import java.util.function.Consumer;

/// The committed state of a replicated partition on this node: how much of the log it contains, how old it can be at
/// most, and whether readers may see it.
final class AppliedState {
    private final Application application;
    private final Freshness freshness = new Freshness();
    /// True if there is a state here that readers may see, however old.
    private boolean isThere;
    /// True while another state replaces this one. Until that is done, readers could find rows of both.
    private boolean isChanging;

    /// @param state receives the committed entries in log order, each once
    /// @param offset last entry that the state contains already
    AppliedState(ReplicaLog log, Rules rules, Consumer<Entry> state, long offset) {
        application = new Application(log, rules, state, offset);
    }

    /// Rebuilds the state from the recovered log.
    void recover() {
        application.recover();
        isThere = application.applied() > 0;
    }

    /// Applies what was committed since the last call.
    void advance() {
        application.advance();
    }

    /// Offset of the last applied entry.
    long offset() {
        return application.applied();
    }

    /// True if readers may see the state.
    boolean isReadable() {
        return isThere && !isChanging;
    }

    // ---- Age ----

    /// Learns where the leader's log ended at some moment.
    void marked(long end, long asOfNanos) {
        freshness.marked(end, asOfNanos, application.applied());
        isThere |= freshness.isKnown();
    }

    /// Finds out which marks are reached: perhaps long after they arrived, when no other may come for long.
    void look() {
        freshness.applied(application.applied());
        isThere |= freshness.isKnown();
    }

    /// True if readers see every write that was acknowledged before a moment.
    boolean hasAllUntil(long nanos) {
        return !isChanging && freshness.isReached(nanos);
    }

    /// The greatest possible age of the state; empty if it is unknown.
    OptionalLong ageNanos(long nowNanos) {
        return freshness.ageNanos(nowNanos);
    }

    // ---- Replacement ----

    /// Applies nothing until [#became], because another state replaces this one.
    void suspend() {
        isChanging = true;
        application.suspend();
    }

    /// Continues from another state.
    ///
    /// @param offset last entry that it contains; 0 if it is empty
    void became(long offset) {
        application.goOnAfter(offset);
        if (offset == 0) {
            isThere = false;
            freshness.forget();
        }
        isChanging = false;
    }
}
