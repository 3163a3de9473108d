package io.quorate.core.script;

import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// The commands of one request that change a cluster's libraries: one command, or those of a transaction. They become
/// one change, so no node sees a part of them. Later commands of the transaction that read the libraries go along.
final class LibraryEdits {
    private record Step(Function<LibrarySet, Reply> command, Reply.Later reply) {}

    private final List<Step> steps = new ArrayList<>();

    private LibraryEdits() {}

    /// The edits of a run, which go to the cluster once the run counts.
    ///
    /// @throws Refusal in a transaction with keys
    static LibraryEdits of(Execution execution, ClusterLibraries cluster) {
        if (execution.drafted() instanceof LibraryEdits begun) return begun;
        if (!execution.isAlone() && execution.partition() >= 0) {
            throw new Refusal("ERR a cluster cannot change functions in a transaction with keys, because they are in"
                    + " another log: send this command alone, or in a transaction without keys");
        }
        var edits = new LibraryEdits();
        execution.draft(edits);
        execution.effect(() -> cluster.change(edits::run, edits::answer));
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

    private Reply run(LibrarySet draft) {
        List<Reply> replies = new ArrayList<>();
        for (Step step : steps) {
            try {
                replies.add(step.command().apply(draft));
            } catch (Refusal refusal) {
                replies.add(refusal.reply());
            }
        }
        return new Reply.Array(replies);
    }

    /// @param outcome the result of [#run], or an error that holds for all commands
    private void answer(Reply outcome) {
        for (int i = 0; i < steps.size(); i++) {
            steps.get(i).reply().complete(outcome instanceof Reply.Array(List<Reply> each) ? each.get(i) : outcome);
        }
    }
}
