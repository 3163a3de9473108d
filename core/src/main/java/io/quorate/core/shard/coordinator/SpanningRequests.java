package io.quorate.core.shard.coordinator;

import io.quorate.core.command.Continuation;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Reply;
import io.quorate.core.command.keyspace.Keyspace;
import io.quorate.core.lock.LockCommands;
import io.quorate.core.log.Position;
import io.quorate.core.shard.blocking.BlockingRequests;
import io.quorate.core.shard.forwarding.Forwarding;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.once.TokenPlace;
import io.quorate.core.shard.order.Order;
import io.quorate.core.shard.partition.Backpressure;
import io.quorate.core.shard.partition.PartitionContext;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Holder;
import io.quorate.core.shard.request.Invocation;
import io.quorate.core.shard.request.PendingReply;
import io.quorate.core.shard.request.Receipt;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.script.LongScript;
import io.quorate.core.shard.session.CausalRequests;
import io.quorate.core.shard.session.Receipts;
import io.quorate.core.shard.session.SessionState;
import io.quorate.core.shard.stamp.CommitWait;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyEvents;
import io.quorate.core.store.RowMemory;
import io.quorate.core.store.Rows;
import io.quorate.core.store.Transaction;
import io.quorate.core.table.Ack;
import io.quorate.core.txn.TxnLimits;
import io.quorate.core.txn.TxnMessage.Why;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Attaches transactions over several partitions to the request path. Such a request runs like any other, on rows that
/// its [SpanningRequest] has read under holds; only its commit differs.
public final class SpanningRequests implements Holder {
    private static final String LOCKS = TxnLimits.APART
            + "such a request cannot contain LOCK, RENEW or UNLOCK: nothing was done (send them alone, and put FENCED before EXEC)";

    private final ShardContext shard;
    private final Attempts attempts;
    private final BlockingRequests blocking;
    private final CommitWait commitWait;
    private final LongScript longScript;
    private final Forwarding forwarding;
    private final KeyEvents keyEvents;
    private final BooleanSupplier isUpgraded;
    private final Backpressure backpressure;
    private final Rows rows;
    private final Predicate<Key> stamped;
    private final TransactionCounts counts;
    /// The request of each connection that has one under way.
    private final Map<Connection, SpanningRequest> open = new LinkedHashMap<>();

    public SpanningRequests(
            ShardContext shard,
            PartitionContext storage,
            Attempts attempts,
            BlockingRequests blocking,
            CommitWait commitWait,
            LongScript longScript,
            Forwarding forwarding) {
        this.shard = shard;
        this.attempts = attempts;
        this.blocking = blocking;
        this.commitWait = commitWait;
        this.longScript = longScript;
        this.forwarding = forwarding;
        backpressure = storage.backpressure();
        keyEvents = storage.keyEvents();
        isUpgraded = storage.isUpgraded();
        RowMemory memory = storage.memory();
        rows = Rows.remote(memory.readBytesMax(), memory.writeBytesMax(), shard.rules());
        stamped = key -> shard.partitions().keepsArrivals(key.bytes());
        counts = new TransactionCounts(shard.partitions());
    }

    Attempts attempts() {
        return attempts;
    }

    /// True if the disks of all these partitions take more data.
    boolean haveRoom(Set<Integer> partitions, Ack ack) {
        return partitions.stream().allMatch(partition -> backpressure.disks().haveRoom(partition, ack));
    }

    LongScript longScript() {
        return longScript;
    }

    /// The keys of the cluster; for a flush on the direct port, those of the partitions that this node leads.
    AllKeys allKeys(Request request) {
        Connection connection = request.connection();
        boolean isOfNode =
                connection.kind() == Connection.Kind.DIRECT && request.command().isAboutAllKeys();
        return new AllKeys(
                shard.partitions().layout(isOfNode).orElseThrow().areas(),
                shard.partitions().map().orElseThrow().layoutDigest(),
                new LeaderlessKeys(forwarding.leaders(), connection));
    }

    CommitWait commitWait() {
        return commitWait;
    }

    public TransactionCounts counts() {
        return counts;
    }

    Transaction begin(Fetched fetched, long time) {
        return new Transaction(rows, fetched, time, shard.rules())
                .noting(keyEvents)
                .upgraded(isUpgraded)
                .stamping(stamped);
    }

    private SpanningRequest of(Request request) {
        return Objects.requireNonNull(open.get(request.connection()));
    }

    // ---- The stage execute ----

    /// Lets a request run once its keys are held.
    public Verdict hold(Request request) {
        if (request.source() == null) {
            Reply refusal = refusal(request, shard.partitions());
            if (refusal != null) return new Verdict.Refuse(refusal);
            var its = new SpanningRequest(this, shard, request);
            open.put(request.connection(), its);
            request.readFrom(its);
            request.heldBy(this);
        }
        return of(request).proceed();
    }

    /// The reason why a request cannot be a transaction over partitions; null if it can.
    public static @Nullable Reply refusal(Request request, Partitions partitions) {
        if (changesLock(request) && !TokenPlace.isClaiming(request)) return Reply.error(LOCKS);
        for (Invocation part : MultiState.partsOf(request)) {
            if (part.command().isAboutAllKeys() && !Keyspace.maySpan(part.command()))
                return Reply.error(
                        TxnLimits.refusal("cannot contain '" + part.command().name() + "'"));
        }
        return null;
    }

    /// True if a request changes a lock, which a transaction cannot.
    public static boolean changesLock(Request request) {
        return MultiState.partsOf(request).stream().anyMatch(part -> LockCommands.changesLock(part.command()));
    }

    /// Gives up the holds of a request that waits for something else.
    public void release(Request request) {
        of(request).release();
        of(request).dropRows();
    }

    /// Goes on after a run that was too large: builds the value that it has ordered, or ends the request.
    public Verdict dropRun(Request request, String bound) {
        Verdict building = of(request).prebuild();
        return building == null ? tooLarge(request, bound) : building;
    }

    /// Ends a request that reads or writes too much.
    ///
    /// @param bound as in "may read at most 5 bytes"
    private Verdict tooLarge(Request request, String bound) {
        of(request).release();
        return new Verdict.Refuse(Reply.error(TxnLimits.refusal(bound)));
    }

    // ---- The stage commit ----

    /// The reply that counts for a run.
    public Reply replyOf(Request request, Reply reply) {
        return of(request).unlessWokenInVain(reply);
    }

    /// Commits a run in its partitions, unless it waits for data.
    ///
    /// @param answer answers the request, or has it wait for data
    public Verdict commit(Request request, Execution execution, Reply reply, Supplier<Verdict> answer) {
        if (reply instanceof Reply.Continued(Continuation rest))
            return of(request).build(execution, rest);
        if (!(reply instanceof Reply.Blocked blocked)) return of(request).commit(execution, answer);
        of(request)
                .block(
                        blocked,
                        blocking.keyWaits()::foundEmpty,
                        row -> blocking.turns().isAtLeader(request, row));
        return answer.get();
    }

    Verdict giveUp(SpanningRequest its, Failure failure) {
        Request request = its.request();
        if (failure.mayPass() && BlockingRequests.hasWaited(request) && !BlockingRequests.isLastRun(request)) {
            its.startAfresh();
            return blocking.awaitData(request);
        }
        if (failure.why() == Why.TOO_LARGE) return tooLarge(request, failure.error());
        if (request.sharing() == null || failure.why() == Why.UNKNOWN) counts.givenUp(failure);
        return new Verdict.Refuse(
                failure.why() == Why.SESSION_LOST
                        ? CausalRequests.lost(request, failure.partition())
                        : Reply.error(failure.error()));
    }

    /// Learns that a request may be committed, although its run takes no effect here.
    void uncertain(Request request) {
        if (!keyEvents.isOff() || Order.mayPublish(request)) keyEvents.mayBeLost();
    }

    // ---- The stage reply ----

    /// The reply to a committed run with its receipt. The session learns the position in each partition.
    public PendingReply pending(Request request, Reply reply) {
        var its = (SpanningRequest) Objects.requireNonNull(request.source());
        Target terms = its.terms();
        boolean isSafe = !terms.demand().isEarly();
        SortedMap<Integer, Receipt> receipts = new TreeMap<>();
        for (Part part : its.parts()) part.receipt(terms.tables()).ifPresent(got -> receipts.put(part.number, got));
        SessionState state = SessionState.of(request.connection());
        receipts.forEach((partition, receipt) -> state.saw(
                partition,
                receipt,
                isSafe || !receipt.acknowledgedBy().isEmpty(),
                request.target().mayWrite()));
        // Another node takes the main receipt for that of the partition which it has asked.
        Receipt main = request.connection().isNode()
                ? receipts.get(request.partition())
                : receipts.values().stream()
                        .max(Comparator.comparingInt(
                                each -> each.acknowledgedBy().size()))
                        .orElse(null);
        if (main == null)
            main = Part.receipt(
                    terms.tables(), Position.START, attempts.network.self().node(), List.of());
        return PendingReply.released(reply).got(main.over(receipts).at(request.stamp()), Receipts.isWanted(request));
    }

    /// Forgets a request that has ended, or whose client has left.
    @Override
    public void free(Request request) {
        SpanningRequest its = open.remove(request.connection());
        if (its != null) its.leave();
    }

    /// Answers all requests, because the shard has stopped.
    public void stopped() {
        for (SpanningRequest its : List.copyOf(open.values())) {
            Attempt last = its.attempt();
            boolean mayCommit = last != null && last.mayCommit();
            String outcome = mayCommit
                    ? "UNCERTAIN the transaction may or may not be applied,"
                    : "CLUSTERDOWN nothing was written,";
            if (!its.request().isParked()) continue;
            shard.scheduler()
                    .finish(
                            its.request(),
                            PendingReply.released(Reply.error(outcome + " this node has stopped: "
                                    + shard.lifecycle().whyStopped())));
        }
    }
}
