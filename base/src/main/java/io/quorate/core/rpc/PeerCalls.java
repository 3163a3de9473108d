package io.quorate.core.rpc;

import io.quorate.core.identity.ShardId;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The open requests of one kind to other nodes, each of which is addressed by one of its shards.
///
/// A call goes to any number of nodes, and ends once: when all have answered, at its time-out, or by [Call#end]. Only
/// the first answer of each asked node counts. Answers to ended calls and to earlier processes are dropped.
///
/// @param <A> the answer of one node
public final class PeerCalls<A> {
    private final long start;
    private final Timers timers;
    private final long timeoutNanos;
    private final long resendNanos;
    private final SortedMap<Long, Call> open = new TreeMap<>();
    private long lastNumber;
    private boolean isExpiryScheduled;
    private boolean isResendScheduled;

    /// Calls whose requests are sent once.
    ///
    /// @param start start number of this process
    public PeerCalls(long start, Timers timers, long timeoutNanos) {
        this(start, timers, timeoutNanos, 0);
    }

    /// Calls whose requests are idempotent, and are sent again to silent nodes, the oldest request first.
    ///
    /// @param resendNanos interval of the resending; 0 for none
    public PeerCalls(long start, Timers timers, long timeoutNanos, long resendNanos) {
        this.start = start;
        this.timers = timers;
        this.timeoutNanos = timeoutNanos;
        this.resendNanos = resendNanos;
    }

    /// Sends a request to some nodes. No listener runs inside this method, even if there are no nodes.
    ///
    /// @param sender sends the request to one node, and never delivers an answer from inside the call
    public Call call(Collection<ShardId> nodes, BiConsumer<ShardId, RequestId> sender) {
        var call = new Call(new RequestId(start, ++lastNumber), nodes, sender);
        open.put(lastNumber, call);
        call.send();
        if (nodes.isEmpty()) timers.schedule(0, call::end);
        scheduleTimers();
        return call;
    }

    /// Takes a node's answer.
    public void answered(ShardId from, RequestId id, A answer) {
        Call call = id.start() == start ? open.get(id.number()) : null;
        if (call == null || !call.silent.remove(from)) return;
        call.onAnswer.accept(from, answer);
        if (call.silent.isEmpty()) call.end();
    }

    /// True if an open call lacks the answer of a node.
    public boolean awaits(ShardId node) {
        return open.values().stream().anyMatch(call -> call.silent.contains(node));
    }

    /// Ends some of the open calls.
    public void endIf(Predicate<Call> isOver) {
        for (Call call : List.copyOf(open.values())) if (isOver.test(call)) call.end();
    }

    /// All calls share two timers, so that an idle node seldom wakes up.
    private void scheduleTimers() {
        if (open.isEmpty()) return;
        if (!isExpiryScheduled) {
            isExpiryScheduled = true;
            long waitedNanos =
                    open.values().stream().mapToLong(Call::waitedNanos).max().orElseThrow();
            timers.schedule(Math.max(0, timeoutNanos - waitedNanos), this::expire);
        }
        if (resendNanos > 0 && !isResendScheduled) {
            isResendScheduled = true;
            timers.schedule(resendNanos, this::resend);
        }
    }

    private void expire() {
        isExpiryScheduled = false;
        endIf(call -> call.waitedNanos() >= timeoutNanos);
        scheduleTimers();
    }

    private void resend() {
        isResendScheduled = false;
        open.values().forEach(Call::send);
        scheduleTimers();
    }

    /// One request, and the nodes that have not answered it.
    public final class Call {
        private final RequestId id;
        private final SortedSet<ShardId> silent;
        private final BiConsumer<ShardId, RequestId> sender;
        private BiConsumer<ShardId, A> onAnswer = (_, _) -> {};
        private Consumer<SortedSet<ShardId>> onEnd = _ -> {};
        private long sinceNanos = timers.monotonicNanos();

        private Call(RequestId id, Collection<ShardId> nodes, BiConsumer<ShardId, RequestId> sender) {
            this.id = id;
            this.sender = sender;
            silent = new TreeSet<>(nodes);
        }

        /// Sets the listener for each answer that counts.
        public Call onAnswer(BiConsumer<ShardId, A> listener) {
            onAnswer = listener;
            return this;
        }

        /// Sets the listener for the end of the call, which receives the silent nodes.
        public Call onEnd(Consumer<SortedSet<ShardId>> listener) {
            onEnd = listener;
            return this;
        }

        /// The nodes that have not answered so far.
        public SortedSet<ShardId> silent() {
            return Collections.unmodifiableSortedSet(silent);
        }

        /// The part of the time-out that has passed.
        public long waitedNanos() {
            return timers.monotonicNanos() - sinceNanos;
        }

        /// Restarts the time-out.
        public void prolong() {
            sinceNanos = timers.monotonicNanos();
        }

        /// Ends the call now, unless it has ended.
        public void end() {
            if (open.remove(id.number()) != null) onEnd.accept(silent());
        }

        private void send() {
            for (ShardId node : silent) sender.accept(node, id);
        }
    }
}
