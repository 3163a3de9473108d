package io.quorate.core.node.admin;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.LibraryList;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.node.transport.NodeEnv;
import io.quorate.core.rule.Rules;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Clients' changes of the cluster's libraries of functions: see [EditQueue].
///
/// First a majority confirms that this node's metadata is current. So a node in a minority refuses, having proposed
/// nothing, and an error such as "Library not found" is never outdated.
public final class LibraryRequests {
    /// Longest wait for a majority to confirm the metadata: enough for an election of a leader of `system`.
    private static final long CONFIRMATION_NANOS = 3_000_000_000L;

    /// A change of libraries, as a function of the present ones. It may be computed several times.
    @FunctionalInterface
    public interface Edit {
        /// @return null if nothing is to change
        @Nullable
        Plan plan(LibraryList libraries);
    }

    /// All libraries after a change.
    ///
    /// @param version their version, above the present one
    /// @param sources by name. A library that stays has the very array that the present list has
    public record Plan(long version, SortedMap<String, byte[]> sources) {}

    /// Outcome of a request.
    public sealed interface Outcome {
        /// The last plan is committed, or has asked for no change.
        record Done() implements Outcome {}

        /// Nothing was changed.
        record Refused(String reason) implements Outcome {}

        /// The change may be in effect, now or later.
        record Uncertain(String reason) implements Outcome {}
    }

    /// Callbacks to the control plane.
    public interface Cluster {
        /// The newest metadata that this node knows.
        Metadata metadata();

        /// True if the metadata has every decision made before a moment. If not, a majority is asked.
        boolean confirms(long nanos);

        void propose(Change change);
    }

    private final Cluster cluster;
    private final RandomGenerator random;
    private final NodeEnv env;
    private final int entryBytesMax;
    private final EditQueue<Outcome> queue;

    private Consumer<LibraryList> follower = _ -> {};

    public LibraryRequests(Cluster cluster, MetadataReach reach, RandomGenerator random, NodeEnv env, Rules rules) {
        this.cluster = cluster;
        this.random = random;
        this.env = env;
        queue = new EditQueue<>(cluster::metadata, Metadata::libraries, reach, env, rules);
        entryBytesMax = rules.limit(LibraryUpload.ENTRY_BYTES_MAX, 16);
    }

    /// Passes on the libraries of each new metadata, before other nodes learn that this node has it. Called once,
    /// before the node starts.
    public void onChange(Consumer<LibraryList> listener) {
        follower = listener;
    }

    /// The metadata has changed.
    public void changed() {
        if (cluster.metadata().index() > 0) follower.accept(cluster.metadata().libraries());
        queue.advance();
    }

    /// Asks for a change of the libraries.
    ///
    /// @param then receives the outcome later, never from inside the call
    public void ask(Edit edit, Consumer<Outcome> then) {
        queue.add(
                new Steps(edit),
                new Outcome.Refused(EditQueue.WAITING_MAX + " changes of functions are waiting"),
                then);
    }

    public EditQueue<Outcome> queue() {
        return queue;
    }

    private final class Steps implements EditQueue.Steps<Outcome> {
        private final Edit edit;
        /// The upload of the last plan; null before the first.
        private @Nullable LibraryUpload upload;

        Steps(Edit edit) {
            this.edit = edit;
        }

        @Override
        public @Nullable Outcome pursue(EditQueue.Progress it, Metadata now) {
            long waitedNanos = env.monotonicNanos() - it.askedNanos;
            if (!cluster.confirms(it.askedNanos)) {
                return waitedNanos > CONFIRMATION_NANOS
                        ? new Outcome.Refused("no majority of the nodes answers")
                        : null;
            }
            long patienceNanos = EditQueue.PATIENCE_NANOS + (upload == null ? 0 : upload.extraNanos());
            if (waitedNanos > patienceNanos) {
                String why = "the cluster has not changed the functions within " + patienceNanos / 1_000_000_000 + " s";
                return it.proposal == null
                        ? new Outcome.Refused(why)
                        : new Outcome.Uncertain(why + ", and may still do so");
            }
            if (it.proposal == null) return begin(it, now);
            propose(now);
            return null;
        }

        private @Nullable Outcome begin(EditQueue.Progress it, Metadata now) {
            Plan plan = edit.plan(now.libraries());
            if (plan == null) return new Outcome.Done();
            Change.LibrariesChanged change = difference(now.libraries(), plan);
            if (now.apply(change, Rules.ALL) instanceof Metadata.Outcome.Refused(String reason)) {
                return new Outcome.Refused(reason);
            }
            it.proposal = new EditQueue.Proposal(change, change.version(), change.wish());
            boolean isCut = LibraryList.bytesOf(change.written().values()) > entryBytesMax;
            upload = new LibraryUpload(change, isCut, entryBytesMax, env.monotonicNanos());
            propose(now);
            return null;
        }

        private void propose(Metadata now) {
            if (upload != null) upload.advance(now.libraries().upload(), env.monotonicNanos(), cluster::propose);
        }

        @Override
        public Outcome made(long index) {
            return new Outcome.Done();
        }

        @Override
        public Outcome unknown() {
            return new Outcome.Uncertain("this node has missed many changes of functions");
        }
    }

    /// A library that is loaded again with the same source is written too: its variables begin anew on every node.
    @SuppressWarnings("ReferenceEquality")
    private Change.LibrariesChanged difference(LibraryList present, Plan plan) {
        SortedMap<String, LibraryList.Code> written = new TreeMap<>();
        plan.sources().forEach((name, source) -> {
            LibraryList.Code former = present.byName().get(name);
            if (former == null || former.bytes() != source) written.put(name, new LibraryList.Code(source));
        });
        List<String> removed = present.byName().keySet().stream()
                .filter(name -> !plan.sources().containsKey(name))
                .toList();
        return new Change.LibrariesChanged(present.version(), plan.version(), written, removed, random.nextLong());
    }
}
