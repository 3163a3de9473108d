package io.quorate.core.shard.forwarding;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.User;
import io.quorate.core.shard.request.Receipt;
import io.quorate.core.shard.request.ScriptSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// The route of one connection's requests to partitions that another node leads.
///
/// Requests for one partition are carried out in the order in which they were asked. No reply comes from inside
/// a call.
public interface Route {
    /// The answer if nothing was done, and keys have moved from or to the partition since the request was routed.
    Reply MOVED = Reply.error("TRYAGAIN the keys have moved to another partition: nothing was done");

    /// The answer to a transaction that was not carried out, because its watches are not with the session that began
    /// them any more.
    Answered WATCH_LOST = new Answered(Reply.NULL_ARRAY);

    /// Stands for the span version of a request that does not depend on one.
    long ANY_SPAN = -1;

    /// True for [#MOVED] itself. A script may answer the same text.
    @SuppressWarnings("ReferenceEquality")
    static boolean isMoved(Reply reply) {
        return reply == MOVED;
    }

    /// True for [#WATCH_LOST] itself. A leader that has seen a change answers nil, too.
    @SuppressWarnings("ReferenceEquality")
    static boolean isWatchLost(Answered answered) {
        return answered == WATCH_LOST;
    }

    /// A request for the leader of its partition, whichever node that is.
    ///
    /// @param user the client's user when the request began
    /// @param partition the partition's number in the commit log, the same on all nodes
    /// @param requests requests to carry out together; the reply is that of the last one
    /// @param mayWrite whether they could write, so that they must not be sent again if no answer comes
    /// @param watch their relation to watched keys
    /// @param refusal the reason why this node does not carry them out; answered if no other node does, either
    /// @param then receives the answer
    /// @param spanVersion that of the partition by which the requests were routed, or [#ANY_SPAN]
    /// @param mayBeStale whether a nearer copy may answer in the leader's place
    /// @param scripts the sources of the scripts that the requests name by their hashes
    record Asked(
            User user,
            int partition,
            List<byte[][]> requests,
            boolean mayWrite,
            Watch watch,
            Reply refusal,
            Consumer<Answered> then,
            long spanVersion,
            boolean mayBeStale,
            List<ScriptSource> scripts) {
        /// Requests for the leader alone.
        public Asked(
                User user,
                int partition,
                List<byte[][]> requests,
                boolean mayWrite,
                Watch watch,
                Reply refusal,
                Consumer<Answered> then,
                long spanVersion) {
            this(user, partition, requests, mayWrite, watch, refusal, then, spanVersion, false, List.of());
        }

        /// Requests that do not depend on the partition's span.
        public Asked(
                User user,
                int partition,
                List<byte[][]> requests,
                boolean mayWrite,
                Watch watch,
                Reply refusal,
                Consumer<Answered> then) {
            this(user, partition, requests, mayWrite, watch, refusal, then, ANY_SPAN);
        }

        /// The same requests, for one version of the partition's span.
        public Asked inSpan(long version) {
            return new Asked(user, partition, requests, mayWrite, watch, refusal, then, version, mayBeStale, scripts);
        }

        /// The same requests, for the nearest copy if that may answer.
        public Asked ofAnyCopy(boolean may) {
            return new Asked(user, partition, requests, mayWrite, watch, refusal, then, spanVersion, may, scripts);
        }

        /// One request that has no relation to watched keys.
        public static Asked of(
                User user, int partition, byte[][] request, boolean mayWrite, Reply refusal, Consumer<Answered> then) {
            return new Asked(user, partition, List.<byte[][]>of(request), mayWrite, Watch.NONE, refusal, then);
        }
    }

    /// A reply, with a receipt if the request was carried out.
    record Answered(Reply reply, Optional<Receipt> receipt) {
        public Answered(Reply reply) {
            this(reply, Optional.empty());
        }
    }

    /// The relation of a request to watched keys.
    enum Watch {
        NONE,
        /// The request begins to watch keys.
        BEGINS,
        /// The request is a transaction. Only a node that has watched the keys all the time may carry it out.
        REQUIRED
    }

    /// Has the leader of its partition carry a request out.
    void ask(Asked asked);

    /// Learns what becomes of a request that was told to wait ([Reply.Blocked]).
    interface Waiter {
        /// Asks again, because the leader that knew the request has gone, or cannot tell its outcome.
        void askAgain();

        /// Takes the reply: the leader has carried the request out.
        ///
        /// @param ticket names the request
        void carriedOut(byte[] ticket, Answered answered);
    }

    /// Sets who learns what becomes of a request that was told to wait.
    void onWait(Waiter waiter);

    /// Runs a task each time before this node tells a leader that the route's client is still there. The task may
    /// close the route.
    void beforePresence(Runnable task);

    /// A name that no other route of the cluster has, now or later.
    byte[] name();

    /// True if a request for a partition is under way: later ones must take the same route.
    boolean isUnderWay(int partition);

    /// Stops watching all keys.
    void unwatch();

    /// Closes the route, because the client has disconnected. Requests that were not sent yet are dropped.
    void close();

    /// Has the requests count as uses of their keys only while a condition holds.
    void touchKeysIf(BooleanSupplier condition);
}
