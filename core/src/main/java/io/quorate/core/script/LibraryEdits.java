package io.quorate.core.script;

import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The commands of one request that change the libraries: one command in a cluster, or those of a transaction. They
/// become one change, so no node sees a part of them. Later commands of the transaction that read them go along.
///
/// Calls of functions within the transaction cannot wait for the commit, and use a [preview][#preview]. A transaction
/// with keys is refused: keys and libraries are in different logs, so it could not be atomic. A single node has its
/// libraries in a file, and refuses only a transaction that writes keys.
final class LibraryEdits implements Execution.Held {
    private static final String WITH_KEYS = "a cluster cannot change functions and use keys in one transaction:"
            + " send the FUNCTION commands before MULTI";

    private static final String WITH_WRITES =
            "functions and keys cannot change in one transaction: send the FUNCTION commands before MULTI";

    private record Step(Function<LibrarySet, Reply> command, Reply.Later reply) {}

    private final Libraries libraries;
    /// Null on a single node.
    private final @Nullable ClusterLibraries cluster;

    private final Execution execution;
    private final List<Step> steps = new ArrayList<>();

    /// This node's libraries after the steps that are [#previewed]; null until a function is called.
    private @Nullable LibrarySet preview;

    /// The replies of the first steps.
    private final List<Reply> previewed = new ArrayList<>();
    /// The set whose loaded libraries the preview shares.
    private @Nullable LibrarySet origin;

    private LibraryEdits(Libraries libraries, @Nullable ClusterLibraries cluster, Execution execution) {
        this.libraries = libraries;
        this.cluster = cluster;
        this.execution = execution;
    }

    /// The edits of a run, which are made once the run counts.
    static LibraryEdits of(Execution execution, Libraries libraries, @Nullable ClusterLibraries cluster) {
        if (execution.held() instanceof LibraryEdits begun) return begun;
        var edits = new LibraryEdits(libraries, cluster, execution);
        execution.hold(edits);
        execution.effect(edits::commit);
        return edits;
    }

    /// Adds a command, which may throw a [Refusal].
    ///
    /// @return its reply
    Reply add(Function<LibrarySet, Reply> command) {
        var reply = new Reply.Later();
        steps.add(new Step(command, reply));
        return reply;
    }

    @Override
    public @Nullable String refusal() {
        if (cluster == null) return execution.transaction().hasWrittenBesideExpiry() ? WITH_WRITES : null;
        boolean hasKeys = execution.partition() >= 0 || execution.transaction().spansPartitions();
        return !execution.isAlone() && hasKeys ? WITH_KEYS : null;
    }

    // ---- Calls within the transaction ----

    /// This node's libraries as the commands so far would leave them. Only this run sees them.
    @SuppressWarnings("ReferenceEquality") // each change makes another set
    LibrarySet preview() {
        if (origin != libraries.present()) discard(); // the libraries have changed during a long script
        origin = libraries.present();
        if (preview == null) preview = libraries.draft(origin.sources());
        while (previewed.size() < steps.size()) previewed.add(run(steps.get(previewed.size()), preview));
        return preview;
    }

    /// On a single node the preview outlives the run, because it becomes the node's libraries if the run counts. So a
    /// library that the transaction has loaded and called keeps its variables.
    @Override
    public void release() {
        if (cluster == null && preview != null) libraries.discardLater(this::discard);
        else discard();
    }

    private void discard() {
        if (preview != null) preview.discard();
        preview = null;
        previewed.clear();
    }

    // ---- The change ----

    private void commit() {
        if (cluster == null) {
            LibrarySet draft = preview();
            Reply replies = Reply.array(List.copyOf(previewed));
            preview = null; // the change ends the draft
            answer(libraries.change(draft, _ -> replies, execution.nowMillis()));
            return;
        }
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
            steps.get(i).reply().complete(outcome instanceof Reply.Array(List<Reply> each) ? each.get(i) : outcome);
        }
    }
}
