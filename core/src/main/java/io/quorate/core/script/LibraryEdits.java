package io.quorate.core.script;

import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The commands of one request that change a cluster's libraries: one command, or those of a transaction. They become
/// one change, so no node sees a part of them. Later commands of the transaction that read the libraries go along.
///
/// A transaction with keys has two commits: first in its partition, and once that is acknowledged, in `system`. Its
/// calls of functions cannot wait for the second commit, and use a [preview][#preview].
final class LibraryEdits implements Execution.Held {
    private static final String HALF_APPLIED = "UNCERTAIN the transaction is applied to its keys; for its functions,";
    private static final Reply REPEATED =
            Reply.error(HALF_APPLIED + " the token of ONCE does not keep the outcome: look at FUNCTION LIST");

    private record Step(Function<LibrarySet, Reply> command, Reply.Later reply) {}

    private final Libraries libraries;
    private final ClusterLibraries cluster;
    private final boolean hasKeys;
    private final List<Step> steps = new ArrayList<>();
    private boolean hasBegun;

    /// This node's libraries after the first [#previewedCount] steps; null until a function is called.
    private @Nullable LibrarySet preview;

    private int previewedCount;
    /// The set whose loaded libraries the preview shares.
    private @Nullable LibrarySet origin;

    private LibraryEdits(Libraries libraries, ClusterLibraries cluster, boolean hasKeys) {
        this.libraries = libraries;
        this.cluster = cluster;
        this.hasKeys = hasKeys;
    }

    /// The edits of a run, which go to the cluster once the run counts.
    static LibraryEdits of(Execution execution, Libraries libraries, ClusterLibraries cluster) {
        if (execution.held() instanceof LibraryEdits begun) return begun;
        boolean hasKeys = execution.partition() >= 0 || execution.transaction().spansPartitions();
        var edits = new LibraryEdits(libraries, cluster, !execution.isAlone() && hasKeys);
        execution.hold(edits);
        if (!edits.hasKeys) execution.effect(edits::commit);
        return edits;
    }

    /// Adds a command, which may throw a [Refusal].
    ///
    /// @return its reply
    Reply add(Function<LibrarySet, Reply> command) {
        Reply.Later reply = hasKeys ? Reply.Later.deferred(this::commit, REPEATED) : new Reply.Later();
        steps.add(new Step(command, reply));
        return reply;
    }

    // ---- Calls within the transaction ----

    /// This node's libraries as the commands so far would leave them. Only this run sees them.
    @SuppressWarnings("ReferenceEquality") // each change makes another set
    LibrarySet preview() {
        if (origin != libraries.present()) release(); // the libraries have changed during a long script
        origin = libraries.present();
        if (preview == null) preview = libraries.draft(origin.sources());
        while (previewedCount < steps.size()) run(steps.get(previewedCount++), preview);
        return preview;
    }

    @Override
    public void release() {
        if (preview != null) preview.discard();
        preview = null;
        previewedCount = 0;
    }

    // ---- The change ----

    private void commit() {
        if (hasBegun) return;
        hasBegun = true;
        cluster.change(
                draft ->
                        Reply.array(steps.stream().map(step -> run(step, draft)).toList()),
                this::answer);
    }

    private static Reply run(Step step, LibrarySet draft) {
        try {
            return step.command().apply(draft);
        } catch (Refusal refusal) {
            return refusal.reply();
        }
    }

    /// @param outcome the replies of the steps, or an error that holds for all of them
    private void answer(Reply outcome) {
        for (int i = 0; i < steps.size(); i++) {
            steps.get(i)
                    .reply()
                    .complete(outcome instanceof Reply.Array(List<Reply> each) ? each.get(i) : failure(outcome));
        }
    }

    /// A `TRYAGAIN` would invite the client to repeat the transaction, whose keys are written.
    private Reply failure(Reply error) {
        return hasKeys && error instanceof Reply.Error(String text) && !text.startsWith("ERR ")
                ? Reply.error(HALF_APPLIED + text.substring(text.indexOf(' ')))
                : error;
    }
}
