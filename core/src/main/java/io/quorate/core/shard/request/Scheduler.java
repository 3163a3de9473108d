package io.quorate.core.shard.request;

import io.quorate.core.command.Reply;
import io.quorate.core.shard.env.InternalErrors;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.store.NotResidentException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Begins the requests of each connection in order, and parks and wakes those that wait.
///
/// A connection waits for one thing at a time. A request that wakes runs again from the start, or does its next piece.
public final class Scheduler {
    /// The pipeline, as the scheduler calls it.
    public interface Stages {
        /// False while a connection's next request must stay behind earlier ones that are under way without a wait.
        boolean mayBegin(Connection connection, byte[][] words);

        /// Takes a new request through the stages.
        ///
        /// @return false if the request has not begun, because an earlier one of its connection waits again
        boolean begin(Connection connection, byte[][] words, Address address);

        /// Learns that a request was queued behind one that waits for rows.
        void queuedBehind(Request waiting);

        /// Takes a parsed request through the stages.
        void dispatch(Request request);

        /// Tries a request again after a wait.
        ///
        /// @param answer the reply if the request need not run again; else null
        /// @return the next wait; null if the request has ended
        Verdict.@Nullable Wait resume(Request request, @Nullable Reply answer);

        /// Ends a routed request that will not run here again.
        void finish(Request request, PendingReply reply);

        /// Learns that a request waits for a reason; null if it has run or ended.
        void waits(Request request, @Nullable WaitReason reason);
    }

    private final ShardEnv env;
    private final InternalErrors errors;
    private final Supplier<Stages> stages;
    /// Number of connections that wait for each reason; none if missing.
    private final Map<WaitReason, Integer> counts = new EnumMap<>(WaitReason.class);

    public Scheduler(ShardEnv env, InternalErrors errors, Supplier<Stages> stages) {
        this.env = env;
        this.errors = errors;
        this.stages = stages;
    }

    // ---- The order of a connection ----

    /// Takes a request, which runs after the earlier requests of its connection.
    public void receive(Connection connection, byte[][] words, Address address) {
        if (connection.isClosed()) return;
        if (connection.isBehind() || !connection.held.isEmpty()) connection.overlapCount++;
        if (connection.isBehind() || !stages.get().mayBegin(connection, words)) {
            connection.incoming.add(new Connection.Incoming(words, address));
            Request parked = connection.parked;
            if (parked != null && connection.waitsFor == WaitReason.ROWS)
                errors.passOn(() -> stages.get().queuedBehind(parked));
        } else {
            begin(connection, words, address);
        }
    }

    /// Starts the next requests of a connection, until one of them has to wait.
    public void goOn(Connection connection) {
        while (connection.waitsFor == null && !connection.isClosed()) {
            Connection.Incoming next = connection.incoming.peek();
            if (next == null || !stages.get().mayBegin(connection, next.words())) return;
            connection.incoming.remove();
            connection.dequeuedCount++;
            begin(connection, next.words(), next.address());
        }
    }

    private void begin(Connection connection, byte[][] words, Address address) {
        // As InternalErrors#passOn, but every request comes by here: no object, and fewer calls for the JIT to inline.
        try {
            if (stages.get().begin(connection, words, address)) return;
            connection.incoming.addFirst(new Connection.Incoming(words, address));
        } catch (RuntimeException | StackOverflowError broken) {
            errors.pass(broken);
            throw broken;
        }
    }

    /// Has a request that has done nothing begin again, before all others of its connection.
    public void putBack(Connection connection, Connection.Incoming request) {
        if (!connection.isClosed()) connection.incoming.addFirst(request);
    }

    /// Removes the next requests of a connection, which another request has carried out.
    public void skip(Connection connection, int count) {
        for (int i = 0; i < count; i++) connection.incoming.poll();
        connection.dequeuedCount += count;
    }

    // ---- Waits ----

    /// Has a routed request wait.
    public void park(Request request, Verdict.Wait wait) {
        become(request.connection(), wait.reason());
        request.connection().parked = request;
        if (!wait.reason().keepsRows) request.releaseRows();
        stages.get().waits(request, wait.reason());
        wait.waker().run();
    }

    /// A wait that a timer ends.
    public Verdict.Wait delay(Request request, WaitReason reason, long nanos) {
        return new Verdict.Wait(reason, () -> env.schedule(nanos, () -> wake(request, null)));
    }

    /// Fetches the rows that a parked request has missed, and then wakes it.
    public void fetch(Request request, NotResidentException missing) {
        request.fetch(missing, error -> wake(request, error == null ? null : Reply.error(error)));
    }

    /// Has the later requests of a connection wait for a reply.
    ///
    /// @param answer runs when the reply is complete
    public void awaitReply(Connection connection, WaitReason reason, Reply.Later reply, Runnable answer) {
        become(connection, reason);
        reply.whenComplete(() -> {
            become(connection, null);
            answer.run();
            goOn(connection);
        });
    }

    /// Holds back a request that has not begun, and those behind it, until all earlier ones are answered. The request
    /// is then admitted anew. Its connection must have a held reply.
    public void awaitEarlier(Request request) {
        Runnable resume = pause(request.anew(), WaitReason.ORDER);
        request.connection().whenAnswered(() -> env.schedule(0, resume));
    }

    /// Holds back a request that is not routed yet, and those behind it.
    ///
    /// @return ends the pause: the request is admitted anew
    public Runnable pause(Request request) {
        return pause(request, WaitReason.REPLY);
    }

    private Runnable pause(Request request, WaitReason reason) {
        var over = new Reply.Later();
        awaitReply(request.connection(), reason, over, () -> {
            if (!request.connection().isClosed())
                errors.passOn(() -> stages.get().dispatch(request));
        });
        return () -> over.complete(Reply.OK);
    }

    /// Runs a waiting request again, and then the requests behind it. Has no effect on a request that is answered.
    ///
    /// @param answer the reply if the request need not run again; else null
    public void wake(Request request, @Nullable Reply answer) {
        if (!request.isParked() && !request.connection().isClosed()) return;
        rerun(request, answer);
        goOn(request.connection());
    }

    /// Wakes the waiting requests of some connections at the end of the turn.
    public void wakeSoon(List<Connection> connections) {
        for (int i = 0; i < connections.size(); i++) {
            Request request = connections.get(i).parked;
            if (request != null) env.schedule(0, () -> wake(request, null));
        }
    }

    /// As [#wake], but the caller starts the requests behind it.
    public void rerun(Request request, @Nullable Reply answer) {
        errors.passOn(() -> {
            Verdict.Wait wait = stages.get().resume(request, answer);
            if (wait != null) park(request, wait);
        });
    }

    /// Ends a waiting request with the reply of another node, and starts the requests behind it.
    public void finish(Request request, PendingReply reply) {
        stages.get().finish(request, reply);
        goOn(request.connection());
    }

    /// Learns that a request has run or ended: it gives up its fetched rows and its wait, if it has any.
    public void release(Request request) {
        request.releaseRows();
        unpark(request.connection());
        stages.get().waits(request, null);
    }

    /// Ends a request: it gives up its wait, and all that it holds.
    public void end(Request request) {
        release(request);
        request.endAttempt();
    }

    /// Ends the wait of a connection. Its next requests are not started.
    public void unpark(Connection connection) {
        connection.parked = null;
        become(connection, null);
    }

    /// Number of connections that wait for a reason.
    public int count(WaitReason reason) {
        return counts.getOrDefault(reason, 0);
    }

    private void become(Connection connection, @Nullable WaitReason reason) {
        if (connection.waitsFor == reason) return;
        if (connection.waitsFor != null) counts.merge(connection.waitsFor, -1, Integer::sum);
        if (reason != null) counts.merge(reason, 1, Integer::sum);
        connection.waitsFor = reason;
    }
}
