package io.quorate.core.shard.replicated;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.HeldReplies;
import io.quorate.core.log.HeldReply;
import io.quorate.core.log.Position;
import io.quorate.core.log.Reign;
import io.quorate.core.log.Replica;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.partition.PartitionContext;
import io.quorate.core.shard.partition.PartitionLog.Acknowledged;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.PendingReply;
import io.quorate.core.shard.request.Receipt;
import io.quorate.core.shard.request.ReplyGate;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.session.CausalRequests;
import io.quorate.core.shard.session.ClientSession;
import io.quorate.core.shard.session.Receipts;
import io.quorate.core.shard.session.SessionState;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import io.quorate.core.table.ReadLevel;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Replies of a replicated partition, with their receipts. A leader's replies wait until the other replicas have
/// confirmed what they are based on.
final class PartitionReplies {
    /// Most replies held in one partition. Connections come and go while a leader waits for a majority that it
    /// does not hear. The bound is about an hour's worth for a client that asks twenty times a second.
    static final int HELD_MAX = 65_536;

    private static final Reply UNCERTAIN = Reply.error(
            "UNCERTAIN the write may or may not be applied: this node was deposed before a majority had it");
    private static final Reply UNCONFIRMED =
            Reply.error("TRYAGAIN nothing was written: this node was deposed before what it read was confirmed");

    /// Longest time that a reply waits for a majority. A failover takes a fraction of it, and few clients wait
    /// longer.
    private static final long PATIENCE_NANOS = 5_000_000_000L;

    private static final long GIVE_UP_INTERVAL_NANOS = 250_000_000;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private static final Reply UNHEARD = Reply.error("UNCERTAIN the write may or may not be applied: no majority of the"
            + " replicas has confirmed it within 5 s");
    private static final Reply NO_QUORUM =
            Reply.error("NOQUORUM no majority of the replicas of these slots has answered"
                    + " within 5 s: nothing was written, try again later");

    private final int partition;
    private final ShardEnv env;
    private final ReplyGate gate;
    private final Replica replica;
    private final AppliedState state;
    private final LeaderStats figures;
    private final HeldReplies<HeldReply> held;
    private int heldCount;
    /// Time of the last check for replies that have waited too long.
    private long gaveUpNanos;
    /// The time of this turn's first held reply, which stands for the others; valid while `isTurnTimed`.
    private long heldNanos;

    private boolean isTurnTimed;

    /// The connection of the last delivery in `ready`, and when that was added; null if it is of another kind.
    private @Nullable Connection lastReady;

    private long readyNanos;

    /// Deliveries of released replies that are still to be made.
    private final ArrayDeque<Runnable> ready = new ArrayDeque<>();

    /// Work without a request that waits as a reply does: see [PartitionLog#acknowledge].
    private static final class HeldWork extends HeldReply {
        final long version;
        final long sinceNanos;
        final Consumer<@Nullable Acknowledged> then;

        HeldWork(long version, long sinceNanos, Consumer<@Nullable Acknowledged> then) {
            this.version = version;
            this.sinceNanos = sinceNanos;
            this.then = then;
        }
    }

    /// @param partition the partition's number
    PartitionReplies(
            int partition,
            PartitionContext parts,
            ReplyGate gate,
            Replica replica,
            AppliedState state,
            LeaderStats figures) {
        this.partition = partition;
        env = parts.env();
        this.gate = gate;
        this.replica = replica;
        this.state = state;
        this.figures = figures;
        held = new HeldReplies<>(replica, parts.rules(), this::release);
    }

    /// The replies that wait for other replicas.
    HeldReplies<HeldReply> held() {
        return held;
    }

    /// True if so many replies wait that the next request must be refused.
    boolean isFull() {
        return heldCount >= HELD_MAX;
    }

    /// True if a reply waits.
    boolean isAnyHeld() {
        return heldCount > 0;
    }

    // ---- Answers ----

    /// Answers a request that was run on this leader's newest state, once that is confirmed.
    ///
    /// @param seen newest offset that the request has seen; 0 if none
    /// @param done offset of what the request has written; 0 if nothing
    /// @return false if the reply had nothing to wait for
    boolean hold(Request request, Reply reply, long seen, long done) {
        Target target = request.target();
        long version = done > 0 ? done : Math.max(seen, replica.log().committed());
        PendingReply pending = PendingReply.waiting(reply, done > 0).at(request.connection(), version);
        if (done == 0 && !(reply instanceof Reply.Later) && held.isFree(target.demand(), seen, target.mayWrite())) {
            acknowledged(request, pending);
            figures.answered(target, false, 0);
            pending.release();
            gate.answer(request.connection(), pending);
            return false;
        }
        if (!isTurnTimed) heldNanos = env.monotonicNanos();
        isTurnTimed = true;
        gate.answer(request.connection(), pending.of(request, heldNanos));
        held.hold(pending, target.demand(), seen, done, target.mayWrite());
        heldCount++;
        return true;
    }

    /// Releases the replies whose conditions are met; to be called after each turn in which one was held.
    void endTurn() {
        isTurnTimed = false;
        held.release();
    }

    /// See [PartitionLog#acknowledge].
    void hold(Demand demand, long seen, long done, Consumer<@Nullable Acknowledged> then) {
        long version = done > 0 ? done : Math.max(seen, replica.log().committed());
        held.hold(new HeldWork(version, env.monotonicNanos(), then), demand, seen, done, false);
        heldCount++;
    }

    /// Answers a request that was run on the committed state, at once.
    void answerShown(Request request, Reply reply) {
        long shown = request.shownOffset() == Long.MAX_VALUE ? state.offset() : request.shownOffset();
        Request.Confirmed confirmed = request.confirmed();
        if (confirmed != null) figures.answered(request.target(), false, env.monotonicNanos() - confirmed.askedNanos());
        gate.answer(request.connection(), got(request, PendingReply.released(reply), shown, List.of()));
    }

    private PendingReply got(Request request, PendingReply reply, long seen, List<NodeId> acknowledgedBy) {
        Target target = request.target();
        boolean isShown = !request.readsNewest() && request.confirmed() == null;
        boolean isLinearizable = !isShown
                && target.demand().ack() != Ack.LEADER
                && (target.mayWrite() || target.demand().isLinearizable());
        ReadLevel weaker = target.isCausal() ? ReadLevel.CAUSAL : ReadLevel.EVENTUAL;
        var receipt = new Receipt(
                target.tables(),
                isLinearizable ? ReadLevel.LINEARIZABLE : weaker,
                new Position(replica.log().history().epochAt(seen), seen),
                isLinearizable ? OptionalLong.of(0) : ageMillis(),
                replica.node(),
                acknowledgedBy,
                request.stamp(),
                Collections.emptyMap());
        ClientSession session = SessionState.of(request.connection()).session();
        if (session != null) {
            boolean isCommitted = seen <= replica.log().committed();
            session.saw(partition, receipt, isCommitted, target.mayWrite() ? null : CausalRequests.needed(request));
        }
        return reply.got(receipt, Receipts.isWanted(request));
    }

    private OptionalLong ageMillis() {
        OptionalLong nanos = state.ageNanos(env.monotonicNanos());
        return nanos.isEmpty() ? nanos : OptionalLong.of(nanos.getAsLong() / NANOS_PER_MILLI + 1);
    }

    // ---- The end of the wait ----

    private void release(HeldReply any) {
        heldCount--;
        if (any instanceof HeldWork work) release(work);
        else release((PendingReply) any);
    }

    private void release(HeldWork work) {
        Reign reign = replica.reign();
        List<NodeId> holders = work.done() == 0 || reign == null ? List.of() : reign.holders(work.done(), true);
        var position = new Position(replica.log().history().epochAt(work.version), work.version);
        soon(() -> work.then.accept(new Acknowledged(position, holders)));
    }

    private void release(PendingReply reply) {
        acknowledged(reply.request(), reply);
        long nowNanos;
        if (reply.reply() instanceof Reply.Later later) {
            releaseAfter(later, reply);
            nowNanos = env.monotonicNanos();
        } else {
            reply.release();
            deliverSoon(reply.connection());
            nowNanos = readyNanos;
        }
        figures.answered(reply.request().target(), reply.done() > 0, Math.max(0, nowNanos - reply.sinceNanos()));
    }

    /// Gives its receipt to a reply whose conditions are met.
    private void acknowledged(Request request, PendingReply reply) {
        Reign reign = replica.reign();
        Target target = request.target();
        boolean isSynced = target.demand().isSynced();
        List<NodeId> holders = reply.done() == 0 || reign == null ? List.of() : reign.holders(reply.done(), isSynced);
        got(request, reply, reply.seen(), holders);
        SessionState.of(request.connection()).wrote(partition, reply.receipt(), isSynced, target.mayWrite());
    }

    /// Begins the deferred work of an acknowledged request, and releases the reply at its end.
    private void releaseAfter(Reply.Later later, PendingReply reply) {
        later.whenComplete(() -> {
            reply.replaceWith(later.reply());
            deliverSoon(reply.connection());
        });
        env.schedule(0, later::begin);
    }

    /// Gives up replies that have waited too long: this node believes that it leads, but hears no majority.
    /// Otherwise a client would wait for ever, and could not tell that from a slow network.
    void giveUpWaiting() {
        long now = env.monotonicNanos();
        if (heldCount == 0 || now - gaveUpNanos < GIVE_UP_INTERVAL_NANOS) return;
        gaveUpNanos = now;
        for (HeldReply reply : held.drop(each -> now - sinceNanos(each) >= PATIENCE_NANOS)) {
            heldCount--;
            giveUp(reply, UNHEARD, NO_QUORUM);
        }
    }

    private static long sinceNanos(HeldReply any) {
        return any instanceof HeldWork work ? work.sinceNanos : ((PendingReply) any).sinceNanos();
    }

    /// Gives up all replies, because the reign is over.
    void deposed() {
        for (HeldReply reply : held.drop()) giveUp(reply, UNCERTAIN, UNCONFIRMED);
        heldCount = 0;
    }

    /// Answers a write with its uncertain outcome, or refuses a request that has written nothing.
    private void giveUp(HeldReply any, Reply uncertain, Reply refusal) {
        if (any instanceof HeldWork work) {
            soon(() -> work.then.accept(null));
            return;
        }
        var reply = (PendingReply) any;
        if (reply.reply() instanceof Reply.Later later) {
            env.schedule(0, () -> later.complete(refusal)); // the connection's next requests wait for it
        }
        if (reply.done() > 0) reply.replaceWith(uncertain);
        else reply.refuse(refusal);
        deliverSoon(reply.connection());
    }

    /// Delivers replies after the current step of the replica, because a client may send its next request from
    /// inside the delivery.
    private void deliverSoon(Connection connection) {
        if (connection.equals(lastReady)) return;
        soon(() -> gate.deliver(connection));
        lastReady = connection;
        readyNanos = env.monotonicNanos();
    }

    private void soon(Runnable delivery) {
        if (ready.isEmpty()) env.schedule(0, this::deliver);
        ready.add(delivery);
        lastReady = null;
    }

    private void deliver() {
        for (int count = ready.size(); count > 0; count--) {
            lastReady = null;
            ready.remove().run();
        }
        if (!ready.isEmpty()) env.schedule(0, this::deliver);
    }
}
