package io.quorate.core.log;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.function.Consumer;

/// Applies committed entries to the state, in order. Entries are never applied before they are committed, so a cut
/// never has to undo anything.
public final class Application {
    private final ReplicaLog log;
    private final Rules rules;
    private final Consumer<Entry> state;
    /// Offset of the last applied entry. At most `log.committed()`, except between the drop of the log and that of the
    /// state.
    private long applied;
    /// True while a snapshot replaces the state; nothing is applied then.
    private boolean isSuspended;

    /// @param state receives the entries in log order, each once
    /// @param applied offset of the last entry that the state already contains
    public Application(ReplicaLog log, Rules rules, Consumer<Entry> state, long applied) {
        this.log = log;
        this.rules = rules;
        this.state = state;
        this.applied = applied;
    }

    /// Offset of the last applied entry; 0 if there is none.
    public long applied() {
        return applied;
    }

    /// Rebuilds the state after a restart, up to the last entry known to be committed. The rest of the log waits
    /// until a leader commits or cuts it.
    public void recover() {
        applyUpTo(
                rules.hold(Rule.REPLAY_ENDS_AT_COMMIT)
                        ? log.committed()
                        : log.end().offset());
    }

    /// Applies the entries committed since the last call.
    public void advance() {
        applyUpTo(
                rules.hold(Rule.APPLY_AFTER_COMMIT)
                        ? log.committed()
                        : log.end().offset());
    }

    /// Stops applying until [#goOnAfter], while a snapshot replaces the state.
    public void suspend() {
        isSuspended = true;
    }

    /// Resumes after the state was replaced.
    ///
    /// @param offset last entry that the new state contains; 0 if it is empty
    public void goOnAfter(long offset) {
        isSuspended = false;
        applied = offset;
    }

    private void applyUpTo(long offset) {
        if (isSuspended) return;
        while (applied < offset) {
            applied++;
            state.accept(log.entry(applied));
        }
    }
}
