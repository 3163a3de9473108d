package io.quorate.core.script;

import io.quorate.core.command.Execution;
import io.quorate.core.shard.script.LongScript;

/// The fate of the run that a script is part of: the run counts, or it is dropped.
///
/// An interpreter needs it for the variables of a library, which are outside the run's transaction. A run on the
/// shard's thread is decided before the next one begins. A long run stays [open][#isOpen] while others go on.
public final class Outcome {
    private final Execution execution;
    private final LongScript longScript;

    Outcome(Execution execution, LongScript longScript) {
        this.execution = execution;
        this.longScript = longScript;
    }

    /// True for the outcome of another script of the same run, as within one `EXEC`.
    @SuppressWarnings("ReferenceEquality") // each run has a transaction of its own
    public boolean isOfSameRun(Outcome other) {
        return execution.transaction() == other.execution.transaction();
    }

    /// True for the run of the long script, as long as it may still count.
    public boolean isOpen() {
        return longScript.isRunning(execution.transaction());
    }

    /// Runs a task on the shard's thread if the run counts. Called during the run.
    public void ifCounted(Runnable task) {
        execution.earlyEffect(task);
    }
}
