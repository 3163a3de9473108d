package io.quorate.core.node;

import io.quorate.core.control.Change;
import io.quorate.core.control.LibraryList;
import io.quorate.core.control.Metadata;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.rule.Rules;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Clients' changes of the cluster's libraries of functions, one after another.
///
/// 1. A majority confirms that this node's metadata is current. So a node in a minority refuses, having proposed
///    nothing, and an error such as "Library not found" is never outdated.
/// 2. The change is computed, and proposed until the libraries have another version. If that version is another
///    node's, the change is computed again.
/// 3. The client gets its reply once every node that is heard has the new libraries: any of them may run the next call.
public final class LibraryRequests {
    /// Most changes that wait at the same time: far more than applications make when they start.
    private static final int WAITING_MAX = 1_024;

    /// Longest wait for a majority to confirm the metadata: enough for an election of a leader of `system`.
    private static final long CONFIRMATION_NANOS = 3_000_000_000L;

    /// Longest wait for a change to be made: enough for several elections.
    private static final long PATIENCE_NANOS = 10_000_000_000L;

    /// Longest wait for the other nodes after a change is made.
    private static final long REACH_NANOS = 5_000_000_000L;

    /// A proposal is repeated at this pace, 8 MB a second, so that copies of a large one do not fill the connection.
    private static final long NANOS_PER_BYTE = 125;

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

        /// Nothing was changed, because the log cannot take libraries yet: a node runs an older release, or is away
        /// and may return with one. This node is in reach of a majority.
        record NotRaised() implements Outcome {}

        /// Nothing was changed.
        record Refused(String reason) implements Outcome {}

        /// The change may be in effect, now or later.
        record Uncertain(String reason) implements Outcome {}
    }

    /// Callbacks to the control plane.
    interface Cluster {
        /// The newest metadata that this node knows.
        Metadata metadata();

        /// True if the metadata has every decision made before a moment. If not, a majority is asked.
        boolean confirms(long nanos);

        /// True if the heartbeats of all members arrive here.
        boolean hearsAll();

        void propose(Change change);
    }

    private static final class Waiting {
        final Edit edit;
        final Consumer<Outcome> then;
        final long askedNanos;
        /// The change that is proposed; null if none may still be made.
        Change.@Nullable LibrariesChanged proposed;
        /// Earliest time for the next proposal.
        long repeatNanos;
        /// Index of metadata that shows the change; 0 before it is made.
        long madeIndex;
        long madeNanos;

        Waiting(Edit edit, Consumer<Outcome> then, long askedNanos) {
            this.edit = edit;
            this.then = then;
            this.askedNanos = askedNanos;
        }
    }

    private final Cluster cluster;
    private final MetadataReach reach;
    private final RandomGenerator random;
    private final NodeEnv env;
    /// Only the first is under way.
    private final Deque<Waiting> waiting = new ArrayDeque<>();

    private Consumer<LibraryList> follower = _ -> {};

    LibraryRequests(Cluster cluster, MetadataReach reach, RandomGenerator random, NodeEnv env) {
        this.cluster = cluster;
        this.reach = reach;
        this.random = random;
        this.env = env;
    }

    /// Passes on the libraries of each new metadata, before other nodes learn that this node has it. Called once,
    /// before the node starts.
    public void onChange(Consumer<LibraryList> listener) {
        follower = listener;
    }

    /// The metadata has changed.
    void changed() {
        follower.accept(cluster.metadata().libraries());
        advance();
    }

    /// Asks for a change of the libraries.
    ///
    /// @param then receives the outcome later, never from inside the call
    public void ask(Edit edit, Consumer<Outcome> then) {
        if (waiting.size() >= WAITING_MAX) {
            tell(then, new Outcome.Refused(WAITING_MAX + " changes of functions are waiting"));
            return;
        }
        waiting.add(new Waiting(edit, then, env.monotonicNanos()));
        if (waiting.size() == 1) advance();
    }

    /// Takes the next step. Called at each tick, and when the metadata may be confirmed.
    void advance() {
        for (Waiting first; (first = waiting.peek()) != null; waiting.remove()) {
            Outcome outcome = step(first);
            if (outcome == null) return;
            tell(first.then, outcome);
        }
    }

    /// Learns that another node has reached some metadata.
    void reached() {
        Waiting first = waiting.peek();
        if (first != null
                && first.madeIndex > 0
                && reach.missing(first.madeIndex).isEmpty()) advance();
    }

    /// @return null while the request goes on
    private @Nullable Outcome step(Waiting it) {
        Metadata now = cluster.metadata();
        Change.LibrariesChanged proposed = it.proposed;
        if (proposed != null && proposed.version() < now.libraries().version()) {
            it.proposed = null;
            Long wish = now.libraries().wishes().get(proposed.version());
            if (wish == null) return new Outcome.Uncertain("this node has missed many changes of functions");
            if (wish == proposed.wish()) {
                it.madeIndex = now.index();
                it.madeNanos = env.monotonicNanos();
            }
        }
        if (it.madeIndex > 0) return spread(it);
        long waitedNanos = env.monotonicNanos() - it.askedNanos;
        if (!cluster.confirms(it.askedNanos)) {
            return waitedNanos > CONFIRMATION_NANOS ? new Outcome.Refused("no majority of the nodes answers") : null;
        }
        if (waitedNanos > PATIENCE_NANOS) {
            String why = "the cluster has not changed the functions within " + PATIENCE_NANOS / 1_000_000_000 + " s";
            return it.proposed == null
                    ? new Outcome.Refused(why)
                    : new Outcome.Uncertain(why + ", and may still do so");
        }
        if (it.proposed == null) return begin(it, now);
        if (env.monotonicNanos() - it.repeatNanos >= 0) propose(it, it.proposed);
        return null;
    }

    private @Nullable Outcome begin(Waiting it, Metadata now) {
        boolean isRaised = now.level() >= FeatureLevel.LIBRARIES;
        if (!isRaised && (now.members().level() < FeatureLevel.LIBRARIES || !cluster.hearsAll())) {
            return new Outcome.NotRaised();
        }
        Plan plan = it.edit.plan(now.libraries());
        if (plan == null) return new Outcome.Done();
        if (!isRaised) {
            cluster.propose(new Change.Raised(FeatureLevel.LIBRARIES));
            return null;
        }
        Change.LibrariesChanged change = difference(now.libraries(), plan);
        if (now.apply(change, Rules.ALL) instanceof Metadata.Outcome.Refused(String reason)) {
            return new Outcome.Refused(reason);
        }
        propose(it, change);
        return null;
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

    private void propose(Waiting it, Change.LibrariesChanged change) {
        long bytes = change.written().values().stream()
                .mapToLong(code -> code.bytes().length)
                .sum();
        it.proposed = change;
        it.repeatNanos = env.monotonicNanos() + bytes * NANOS_PER_BYTE;
        cluster.propose(change);
    }

    private @Nullable Outcome spread(Waiting it) {
        boolean isLate = env.monotonicNanos() - it.madeNanos > REACH_NANOS;
        if (isLate || reach.missing(it.madeIndex).isEmpty()) return new Outcome.Done();
        reach.ask(it.madeIndex);
        return null;
    }

    private void tell(Consumer<Outcome> then, Outcome outcome) {
        env.schedule(0, () -> then.accept(outcome));
    }
}
