package io.quorate.core.node.admin;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.EditHistory;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.rpc.Timers;
import io.quorate.core.rule.Fault;
import io.quorate.core.rule.Rules;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Clients' edits of one versioned part of the metadata, one after another.
///
/// A change is computed from the present version, and proposed until there is another one. If that version is another
/// node's, the change is computed again. The client gets its reply once every node that is heard has the change,
/// because it may turn to any of them next.
///
/// @param <O> the outcome of an edit
public final class EditQueue<O> {
    /// Most edits that wait at the same time: far more than people and starting applications make.
    static final int WAITING_MAX = 1_024;

    /// Longest wait for a change to be made: enough for several elections of a leader of `system`.
    static final long PATIENCE_NANOS = 10_000_000_000L;

    /// Longest wait for the other nodes after a change is made. A node that stops is not heard well before.
    private static final long REACH_NANOS = 5_000_000_000L;

    /// The steps that differ between kinds of edits.
    interface Steps<O> {
        /// Computes and proposes the change, repeats it, or gives up. Called until the change is made.
        ///
        /// @return null while the edit goes on
        @Nullable
        O pursue(Progress progress, Metadata now);

        /// True if a node has to confirm the metadata of an index although it is not heard.
        default boolean awaitsUnheard(long index) {
            return false;
        }

        /// The outcome of a change that the metadata of an index shows.
        O made(long index);

        /// The outcome when this node has missed too many versions to tell whether the change was made.
        O unknown();
    }

    /// A change that may still be made.
    ///
    /// @param version the version that it replaces
    /// @param wish the random number that identifies it in the [EditHistory]
    record Proposal(Change change, long version, long wish) {}

    /// The state of one edit.
    static final class Progress {
        final long askedNanos;

        @Nullable
        Proposal proposal;
        /// Index of metadata that shows the change; 0 before it is made.
        private long madeIndex;
        private long madeNanos;

        Progress(long askedNanos) {
            this.askedNanos = askedNanos;
        }
    }

    private record Waiting<O>(Steps<O> steps, Progress progress, Consumer<O> then) {}

    private final Supplier<Metadata> metadata;
    private final Function<Metadata, EditHistory> part;
    private final MetadataReach reach;
    private final Timers timers;
    private final Rules rules;
    /// Only the first is under way.
    private final Deque<Waiting<O>> waiting = new ArrayDeque<>();

    EditQueue(
            Supplier<Metadata> metadata,
            Function<Metadata, EditHistory> part,
            MetadataReach reach,
            Timers timers,
            Rules rules) {
        this.metadata = metadata;
        this.part = part;
        this.reach = reach;
        this.timers = timers;
        this.rules = rules;
    }

    /// @param full the outcome if too many edits wait
    /// @param then receives the outcome later, never from inside the call
    void add(Steps<O> steps, O full, Consumer<O> then) {
        if (waiting.size() >= WAITING_MAX) {
            tell(then, full);
            return;
        }
        waiting.add(new Waiting<>(steps, new Progress(timers.monotonicNanos()), then));
        if (waiting.size() == 1) advance();
    }

    /// Takes the next step. Called at each tick, and when the metadata has changed or may be confirmed.
    public void advance() {
        for (Waiting<O> first; (first = waiting.peek()) != null; waiting.remove()) {
            O outcome = step(first.steps(), first.progress());
            if (outcome == null) return;
            tell(first.then(), outcome);
        }
    }

    /// Learns that another node has reached some metadata.
    public void reached() {
        Waiting<O> first = waiting.peek();
        if (first != null && isSpread(first.steps(), first.progress().madeIndex)) advance();
    }

    private @Nullable O step(Steps<O> steps, Progress it) {
        Metadata now = metadata.get();
        Proposal proposal = it.proposal;
        if (proposal != null && proposal.version() < part.apply(now).version()) {
            it.proposal = null;
            OptionalLong wish = part.apply(now).wishAfter(proposal.version());
            if (rules.strikes(Fault.FORGOTTEN_WISH)) wish = OptionalLong.empty();
            if (wish.isEmpty()) return steps.unknown();
            if (wish.getAsLong() == proposal.wish()) {
                it.madeIndex = now.index();
                it.madeNanos = timers.monotonicNanos();
            }
        }
        if (it.madeIndex == 0) return steps.pursue(it, now);
        boolean isLate = timers.monotonicNanos() - it.madeNanos > REACH_NANOS;
        if (isLate || isSpread(steps, it.madeIndex)) return steps.made(it.madeIndex);
        reach.ask(it.madeIndex);
        return null;
    }

    private boolean isSpread(Steps<O> steps, long index) {
        return index > 0 && reach.missing(index).isEmpty() && !steps.awaitsUnheard(index);
    }

    private void tell(Consumer<O> then, O outcome) {
        timers.schedule(0, () -> then.accept(outcome));
    }
}
