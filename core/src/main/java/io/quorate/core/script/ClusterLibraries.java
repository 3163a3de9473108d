package io.quorate.core.script;

import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.LibraryList;
import io.quorate.core.node.admin.LibraryRequests;
import io.quorate.core.node.admin.LibraryRequests.Outcome;
import io.quorate.core.shard.env.ShardEnv;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Changes a cluster's libraries of functions through the log of `system`.
///
/// The log imports the libraries of a file `FUNCTIONS` that is ahead of it: that of a single node or a backup which has
/// founded the cluster, or that of an older release. The first change starts from the newest file of a majority. A node
/// that was away then, and has a newer file, adds the libraries that the log lacks when it returns.
final class ClusterLibraries {
    /// Pause before a node tries again to add or to save its libraries.
    private static final long RETRY_NANOS = 1_000_000_000;

    private static final String CHECK = "check that a majority of the nodes is up and in reach of this one";

    private final Libraries libraries;
    private final ScriptSpread spread;
    private final LibraryRequests requests;
    private final ShardEnv env;
    private LibraryList known = LibraryList.NONE;
    private boolean isAdding;
    private boolean isSaving;

    ClusterLibraries(Libraries libraries, ScriptSpread spread, LibraryRequests requests, ShardEnv env) {
        this.libraries = libraries;
        this.spread = spread;
        this.requests = requests;
        this.env = env;
    }

    /// Takes the libraries of each new metadata.
    void follow(LibraryList list) {
        known = list;
        libraries.follow(list);
        look();
    }

    /// Saves the libraries of this node, and adds them to the log if they are ahead of it.
    void look() {
        saveSoon();
        if (isAdding || !isAhead(known)) return;
        isAdding = true;
        // After a restart the log is only behind: the plan, which is made from current metadata, then changes nothing.
        env.schedule(
                0,
                () -> change(
                        _ -> Reply.OK,
                        _ -> env.schedule(RETRY_NANOS, () -> {
                            isAdding = false;
                            look();
                        })));
    }

    /// Writes the libraries until the disk takes them: it may be full.
    private void saveSoon() {
        if (isSaving || libraries.save()) return;
        isSaving = true;
        env.schedule(RETRY_NANOS, () -> {
            isSaving = false;
            saveSoon();
        });
    }

    private boolean isAhead(LibraryList list) {
        return libraries.version() > list.version();
    }

    /// Changes the libraries.
    ///
    /// @param edit changes a draft, and returns the client's reply. It may run several times, and throws no refusal
    /// @param then receives the reply of the run that counts, or the reason why none does
    void change(Function<LibrarySet, Reply> edit, Consumer<Reply> then) {
        if (libraries.areInLog()) {
            ask(edit, then);
            return;
        }
        spread.catchUpWithMajority(isMajority -> {
            if (isMajority) ask(edit, then);
            else then.accept(refusal("no majority of the nodes answers"));
        });
    }

    private void ask(Function<LibrarySet, Reply> edit, Consumer<Reply> then) {
        var attempts = new Attempts(edit);
        requests.ask(attempts, outcome -> {
            switch (outcome) {
                case Outcome.Done _ -> then.accept(attempts.reply);
                case Outcome.Refused(String reason) -> then.accept(refusal(reason));
                case Outcome.Uncertain(String reason) -> then.accept(uncertainty(reason));
            }
        });
    }

    private static Reply refusal(String reason) {
        return Reply.error("TRYAGAIN " + reason + ", so nothing was done: " + CHECK);
    }

    private static Reply uncertainty(String reason) {
        return Reply.error("UNCERTAIN " + reason + ": " + CHECK + ", then look at FUNCTION LIST");
    }

    /// The plans for one edit, of which the last one counts.
    private final class Attempts implements LibraryRequests.Edit {
        private final Function<LibrarySet, Reply> edit;
        private Reply reply = Reply.OK;

        Attempts(Function<LibrarySet, Reply> edit) {
            this.edit = edit;
        }

        @Override
        public LibraryRequests.@Nullable Plan plan(LibraryList list) {
            SortedMap<String, byte[]> before = Libraries.sourcesOf(list);
            libraries.present().sources().forEach((name, source) -> before.putIfAbsent(name, source));
            LibrarySet draft = libraries.draft(before);
            try {
                reply = edit.apply(draft);
            } finally {
                draft.discard();
            }
            long bytes = bytesOf(draft.sources());
            if (bytes > libraries.clusterBytesMax() && bytes > bytesOf(before)) {
                reply = Reply.error("ERR the libraries would have " + bytes + " bytes of code (must be at most "
                        + libraries.clusterBytesMax()
                        + " in a cluster): delete one, keep large data in keys, or give the nodes more memory");
                return null;
            }

            if (!draft.isChanged() && !isAhead(list)) return null;
            return new LibraryRequests.Plan(libraries.version() + 1, draft.sources());
        }
    }

    private static long bytesOf(SortedMap<String, byte[]> sources) {
        return sources.values().stream().mapToLong(source -> source.length).sum();
    }
}
