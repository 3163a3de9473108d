package io.quorate.core.shard.coordinator;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;

import io.quorate.core.command.Continuation;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Prebuilt;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.keyspace.HeadFilter;
import io.quorate.core.command.keyspace.Keyspace;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.hold.Hold;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.once.TokenPlace;
import io.quorate.core.shard.order.Outbox;
import io.quorate.core.shard.partition.Backpressure;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Invocation;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.RowSource;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Sharing;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.request.WaitReason;
import io.quorate.core.shard.session.CausalRequests;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.Key;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowGate;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import io.quorate.core.time.HybridTime;
import io.quorate.core.txn.Generations;
import io.quorate.core.txn.Needs;
import io.quorate.core.txn.Share;
import io.quorate.core.txn.TxnLimits;
import io.quorate.core.txn.TxnMessage;
import io.quorate.core.txn.TxnMessage.Why;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A request over several partitions, through all its attempts. Its runs read the rows of the present attempt.
final class SpanningRequest implements RowSource {
    /// Arguments, and bytes of rows, for which a hold lasts a millisecond longer: enough for a busy node.
    private static final int ARGUMENTS_A_MILLI = 10;

    private static final int BYTES_A_MILLI = 16 << 10;

    /// Pieces, or attempts at a reserved key, after which the node of a forwarded script hears that it still runs.
    private static final int STEPS_PER_NOTICE = 100;

    private final SpanningRequests owner;
    private final ShardContext shard;
    private final Request request;
    /// The rows that each attempt holds from its start, each with whether it is needed whole.
    private final Map<RowKey, Boolean> known = new LinkedHashMap<>();
    private long knownBytes;
    private long argumentCount;

    private final Retries retries;
    private @Nullable Attempt attempt;
    private @Nullable RemoteRows rows;
    /// The terms of the last attempt whose rows were dropped.
    private Target formerTerms;

    private Collection<Part> parts = List.of();

    private final Builds builds;

    /// True if the present attempt checks reservations, and has found one of them or a watch broken.
    private boolean isStale;
    /// Takes the end of the step that is under way; null if none is.
    private @Nullable Runnable next;
    /// Changes whenever a run that has begun must not go on.
    private long version;

    /// The wait of the last run; null unless the request has waited for data.
    private Reply.@Nullable Blocked blocked;

    /// True once an attempt has found no room. Later ones wait for it here, because they make the leaders read much.
    private boolean isLarge;

    /// True if the request is about all keys, so that each attempt holds whole partitions.
    private boolean isAboutAll;

    private boolean mayWrite;
    private int stepCount;

    /// The end of the request, once it is known.
    private @Nullable Supplier<Verdict> ending;

    SpanningRequest(SpanningRequests owner, ShardContext shard, Request request) {
        this.owner = owner;
        this.shard = shard;
        this.request = request;
        formerTerms = request.target();
        builds = new Builds(owner, shard, known.keySet());
        mayWrite = MultiState.mayWrite(request);
        retries = new Retries(shard);
        for (Invocation part : MultiState.partsOf(request)) {
            for (Key key : part.keys()) know(key.head(), part.command().readsValues());
            for (RowKey row : part.options().rows()) know(row, true);
            argumentCount += part.arguments().length;
            isAboutAll |= Keyspace.maySpan(part.command());
        }
        if (!request.isExec()) return;
        for (RowKey row : request.options().rows()) know(row, true);
        for (RowKey head : MultiState.of(request.connection()).tokens().keySet()) know(head, false);
    }

    private void know(RowKey row, boolean isWhole) {
        if (isTooLarge()) return;
        int before = known.size();
        known.merge(row, isWhole, Boolean::logicalOr);
        if (known.size() > before) knownBytes += TxnLimits.weightOf(row);
    }

    private boolean isTooLarge() {
        return knownBytes > owner.attempts().bytesMax;
    }

    Request request() {
        return request;
    }

    /// The last attempt; null if there is none, or it has failed.
    @Nullable
    Attempt attempt() {
        return attempt;
    }

    /// The partitions of the attempt that has committed.
    Collection<Part> parts() {
        return parts;
    }

    Target terms() {
        return rows == null ? formerTerms : rows.terms();
    }

    /// Lets the request run if its keys are held; else ends it, or has it wait.
    Verdict proceed() {
        if (next != null) return new Verdict.Wait(WaitReason.TRANSACTION);
        Supplier<Verdict> end = ending;
        ending = null;
        if (end != null) return end.get();
        if (isStale) {
            isStale = false;
            retries.doublePatience();
            boolean isHopeless = !builds.restart();
            release();
            if (isHopeless) return new Verdict.Refuse(Builds.RESTARTED);
        }
        if (attempt != null) return CONTINUE;
        dropRows();
        return await(() -> {
            Connection connection = request.connection();
            if (connection.heldCount() > 0 && shard.rules().hold(Rule.TRANSACTION_KEEPS_ORDER)) {
                connection.whenAnswered(() -> shard.env().schedule(0, this::goOn));
                return;
            }
            long pauseNanos = retries.pauseNanos();
            if (pauseNanos > 0) shard.env().schedule(pauseNanos, this::beginAttempt);
            else beginAttempt();
        });
    }

    private Verdict await(Runnable step) {
        return new Verdict.Wait(WaitReason.TRANSACTION, () -> {
            next = () -> shard.scheduler().wake(request, null);
            step.run();
        });
    }

    private void goOn() {
        Runnable due = next;
        next = null;
        if (due != null) due.run();
    }

    // ---- Holds ----

    private void beginAttempt() {
        if (next == null) return; // the client has left
        if (isTooLarge()) {
            var failure = Attempt.tooLarge(-1, owner.attempts().bytesMax);
            shard.env().schedule(0, () -> failed(failure));
            return;
        }
        if (isLarge && !owner.attempts().hasRoom()) {
            failed(Attempt.CROWDED);
            return;
        }
        Attempt begun = owner.attempts().begin(mayWrite ? Hold.Kind.WRITE : Hold.Kind.READ, patience(), this::failed);
        var its = new RemoteRows(
                shard.partitions(), owner.longScript(), begun.id(), request.target(), owner.attempts().bytesMax);
        if (isLarge) owner.attempts().expectLarge(begun.id());
        if (request.sharing() != null) begun.share();
        attempt = begun;
        rows = its;
        read(this::goOn, wanted -> {
            if (isAboutAll) its.needAll(owner.allKeys(request), request.command(), wanted);
            List<byte[]> keys = request.options().prefixes().isEmpty()
                    ? List.of()
                    : request.options().withKeys(MultiState.keysOf(request));
            if (!keys.isEmpty()) its.keepTokenWith(keys.getFirst());
            byte[] ownKey = TokenPlace.ownKey(request, shard.partitions());
            if (ownKey != null) its.keepTokenAlsoWith(ownKey, wanted);
            known.forEach((row, isWhole) -> its.need(row, isWhole, wanted));
            builds.watchIn(its, wanted);
            if (!request.isExec()) return;
            MultiState.of(request.connection())
                    .tokens()
                    .forEach((head, token) -> Objects.requireNonNull(wanted.get(its.partitionOf(head)))
                            .watches()
                            .add(new Needs.Watch(head, token)));
        });
    }

    /// The time for which this node may be silent, milliseconds. It is silent while it runs the request.
    private int patience() {
        long forArguments = Math.max(argumentCount, known.size()) / ARGUMENTS_A_MILLI;
        long bytes = Math.min(knownBytes + argumentCount * TxnLimits.ROW_BYTES, owner.attempts().bytesMax);
        return (int) (Math.min(retries.patienceMillis() + forArguments, Retries.PATIENCE_MILLIS_MAX)
                + bytes / BYTES_A_MILLI);
    }

    @Override
    public void fetch(NotResidentException missed, Consumer<@Nullable String> then) {
        RemoteRows its = Objects.requireNonNull(rows);
        next = () -> then.accept(null);
        if (its.all() == null && missed.rows().contains(RowGate.ALL_KEYS)) {
            isAboutAll = true; // a hold cannot grow to the whole partition
            builds.drop();
            release();
            shard.env().schedule(0, this::goOn);
            return;
        }
        fetchRows(its, missed, () -> fetchOfAll(its, missed));
    }

    private void fetchRows(RemoteRows its, NotResidentException missed, Runnable then) {
        boolean isPiece = isInPieces() || rest() != null;
        NotResidentException missing = its.lookups().plan(missed, isPiece);
        read(then, wanted -> {
            if (!isPiece) its.missed(missing, wanted);
            for (RowKey row : new LinkedHashSet<>(missing.rows()))
                if (!row.equals(RowGate.ALL_KEYS)) need(its, row, true, wanted);
            for (Scan scan : new LinkedHashSet<>(missing.scans())) {
                if (scan.isPrefixOfOneRow()) need(its, scan.from(), false, wanted);
                else if (!isListing(scan)) its.need(scan, wanted);
            }
        });
    }

    private static boolean isListing(Scan scan) {
        return scan.filter() instanceof HeadFilter;
    }

    /// Fetches the first listing that a run has missed, or else the number of leaderless keys, and goes on.
    private void fetchOfAll(RemoteRows its, NotResidentException missing) {
        AllKeys all = its.all();
        Scan listing = missing.scans().stream()
                .filter(SpanningRequest::isListing)
                .findFirst()
                .orElse(null);
        if (all == null || attempt == null) goOn();
        else if (listing != null)
            all.list(listing, new RoundsOf(attempt), page -> {
                its.take(listing, page);
                goOn();
            });
        else if (missing.rows().contains(RowGate.ALL_KEYS)) all.countLeaderless(new RoundsOf(attempt), this::goOn);
        else goOn();
    }

    private final class RoundsOf implements AllKeys.Rounds {
        private final Attempt its;

        RoundsOf(Attempt its) {
            this.its = its;
        }

        @Override
        public void list(SortedMap<Integer, Needs> wanted, BiConsumer<Integer, Page> pages, Runnable then) {
            its.read(
                    wanted,
                    _ -> false,
                    (_, shown) -> pages.accept(
                            shown.header().partition(), shown.pages().getLast()),
                    then);
        }

        @Override
        public boolean isOver() {
            return !its.equals(attempt);
        }

        @Override
        public void fail(String error) {
            if (isOver()) return;
            its.abort();
            failed(new Failure(Why.FINAL, -1, error));
        }
    }

    private void need(RemoteRows its, RowKey row, boolean isWhole, SortedMap<Integer, Needs> wanted) {
        if (!Generations.isInKey(row)) know(row, isWhole);
        its.need(row, isWhole, wanted);
    }

    /// Reads what a plan asks for, and goes on afterwards.
    private void read(Runnable then, Consumer<SortedMap<Integer, Needs>> plan) {
        Attempt now = Objects.requireNonNull(attempt);
        RemoteRows its = Objects.requireNonNull(rows);
        SortedMap<Integer, Needs> wanted = new TreeMap<>();
        try {
            plan.accept(wanted);
        } catch (Refusal refused) {
            now.abort();
            var failure = new Failure(
                    Errors.isNothingDone(refused.reply()) ? Why.LATER : Why.FINAL,
                    -1,
                    String.valueOf(refused.getMessage()));
            shard.env().schedule(0, () -> failed(failure));
            return;
        }
        if (wanted.isEmpty()) {
            shard.env().schedule(0, then);
            return;
        }
        if (request.target().isCausal() || its.terms().isCausal()) {
            wanted.forEach((partition, needs) -> CausalRequests.forEachPosition(
                    request,
                    partition,
                    (position, isCommitted) -> needs.session().add(new Needs.Seen(position, isCommitted))));
        }
        now.read(wanted, retries::isContended, this::take, then);
    }

    private void take(Needs needs, TxnMessage.Shown shown) {
        RemoteRows its = Objects.requireNonNull(rows);
        long time = its.time();
        its.take(needs, shown);
        if (its.time() != time) version++;
        if (shown.isWatchBroken() && builds.isUnderWay()) isStale = true;
        else if (shown.isWatchBroken() && shard.rules().hold(Rule.WATCH_IS_CHECKED_UNDER_HOLD))
            MultiState.of(request.connection()).breakWatch();
    }

    @Override
    public Transaction begin() {
        RemoteRows its = Objects.requireNonNull(rows);
        long time = its.time() != 0
                ? its.time()
                : HybridTime.inEra(shard.partitions().era(), shard.env().wallMillis());
        builds.beginRun();
        return owner.begin(its.fetched(), time).over(its);
    }

    @Override
    public Fetched fetched() {
        return rows == null ? Fetched.NOTHING : rows.fetched();
    }

    @Override
    public long version() {
        return version;
    }

    /// Gives up the holds. The next run has another attempt.
    void release() {
        if (isInPieces()) return; // nothing is held
        if (attempt != null) attempt.abort();
        attempt = null;
        version++;
    }

    /// Frees the rows of an attempt that is over, between two runs. They count nowhere while the request waits.
    void dropRows() {
        if (attempt != null) return;
        formerTerms = terms();
        rows = null;
    }

    /// Ends the request without a reply. A commit that may have begun goes on.
    void leave() {
        builds.drop();
        if (attempt != null && attempt.mayCommit()) return;
        release();
        next = null;
    }

    // ---- Pieces ----

    @Override
    public @Nullable Continuation rest() {
        return builds.rest();
    }

    /// True while the present attempt has reservations in place of holds.
    private boolean isInPieces() {
        return builds.isReservedBy(attempt);
    }

    /// Goes on after a run that has built only a part of a value. Under holds the run is dropped, and a [Build] begins.
    Verdict build(Execution execution, Continuation rest) {
        RemoteRows its = Objects.requireNonNull(rows);
        if (!mayWrite) { // a key has one reservation at most
            mayWrite = true;
            release();
            return proceed();
        }
        version++;
        if (!isInPieces()) return await(builds.begin(Objects.requireNonNull(attempt), its, rest, this::goOn));
        if (!builds.hasRoom(execution.transaction(), its)) return new Verdict.Refuse(Backpressure.DISK_FULL);
        startAfresh();
        return await(() -> builds.append(execution, rest, this::goOn));
    }

    @Override
    public @Nullable Prebuilt prebuilt() {
        return isAboutAll ? null : builds.prebuilt();
    }

    /// Builds the value that the last run of a `MULTI` or a script has ordered. Then another attempt runs it again.
    ///
    /// @return null if the run has left no order
    @Nullable
    Verdict prebuild() {
        Prebuilt values = builds.prebuilt();
        Prebuilt.Order order = values == null ? null : values.takeOrder();
        if (values == null || order == null) return null;
        if (!mayWrite || !values.makesProgress()) {
            buildWhole();
            return proceed();
        }
        version++;
        RemoteRows its = Objects.requireNonNull(rows);
        Runnable onPiece = () -> {
            startAfresh();
            stillRuns();
        };
        var steps = new Builds.Steps(onPiece, (missing, then) -> fetchRows(its, missing, then), this::endOrder);
        return await(builds.prebuild(Objects.requireNonNull(attempt), its, order, steps));
    }

    private void endOrder(Builds.Outcome outcome) {
        switch (outcome) {
            case BUILT -> attempt = null;
            case DISK_FULL -> ending = () -> new Verdict.Refuse(Backpressure.DISK_FULL);
            case REFUSED -> buildWhole();
        }
        goOn();
    }

    private void buildWhole() {
        builds.stopPrebuilding();
        release();
    }

    private void stillRuns() {
        if (++stepCount % STEPS_PER_NOTICE == 0) request.connection().client().stillRuns();
    }

    // ---- The end of a run ----

    /// Frees the keys of a run that has found no data, and has their leaders tell this node of the next change.
    ///
    /// @param empty takes each key that does not exist
    /// @param hasTurn true for the keys whose leaders have the request run by themselves
    void block(Reply.Blocked wait, Consumer<RowKey> empty, Predicate<RowKey> hasTurn) {
        blocked = wait;
        RemoteRows its = Objects.requireNonNull(rows);
        Map<Integer, List<RowKey>> awaited = new TreeMap<>();
        for (byte[] bytes : wait.rows()) {
            var row = new RowKey(bytes);
            if (!hasTurn.test(row))
                awaited.computeIfAbsent(its.partitionOf(row), _ -> new ArrayList<>())
                        .add(row);
            if (its.isAbsent(row)) empty.accept(row);
        }
        Objects.requireNonNull(attempt).releaseFor(awaited, its.terms().demand());
        release();
        startAfresh();
    }

    /// The reply of a run, or the former wait if only a key of another type has appeared. Redis wakes nobody for that.
    Reply unlessWokenInVain(Reply reply) {
        Reply.Blocked wait = blocked;
        if (wait == null || wait.type() == Reply.Blocked.ANY_CHANGE || !reply.equals(Reply.error(Errors.WRONG_TYPE)))
            return reply;
        RemoteRows its = Objects.requireNonNull(rows);
        return wait.rows().stream().anyMatch(row -> its.hasType(new RowKey(row), wait.type())) ? reply : wait;
    }

    /// Forgets the failures so far: the request waits for data, and gets its full patience again.
    void startAfresh() {
        retries.startAfresh();
    }

    /// Commits a run.
    ///
    /// @param answer answers the request
    Verdict commit(Execution execution, Supplier<Verdict> answer) {
        Attempt now = Objects.requireNonNull(attempt);
        RemoteRows its = Objects.requireNonNull(rows);
        if (isInPieces()) { // the last piece runs again under holds
            attempt = null;
            version++;
            return proceed();
        }
        if (!mayWrite && !execution.transaction().isReadOnly()) { // a read has found expired keys
            mayWrite = true;
            release();
            return proceed();
        }
        SortedMap<Integer, Share> shares;
        try {
            shares = its.shares(execution.transaction());
        } catch (Refusal refused) {
            return new Verdict.Refuse(refused.reply());
        }
        String contradiction = shares.isEmpty() ? null : owner.commitWait().refusal(its.terms(), its.time());
        if (contradiction != null) return new Verdict.Refuse(Reply.error(contradiction));
        if (execution.transaction().mayGrow()
                && !owner.haveRoom(shares.keySet(), its.terms().demand().ack()))
            return new Verdict.Refuse(Backpressure.DISK_FULL);
        execution.beginCommit();
        return new Verdict.Wait(WaitReason.TRANSACTION, () -> {
            next = () -> {
                // Messages and events of a committed run are due, whatever becomes of the reply.
                boolean isUnanswered = request.connection().isClosed() || attempt == null;
                if (now.isCommitted() && isUnanswered) {
                    execution.takeEffect();
                    Outbox.send(request.connection());
                }
                shard.scheduler().wake(request, null);
            };
            Runnable commit = () -> now.commit(shares, its.terms().demand(), () -> {
                if (request.sharing() == null)
                    owner.counts().committed(its.terms(), known.keySet(), !shares.isEmpty(), retries.elapsedNanos());
                parts = now.parts();
                builds.drop();
                ending = answer;
                AllKeys all = its.all();
                if (all != null && execution.transaction().hasFlushed(Key.headsFrom(0, 0)))
                    all.flushLeaderless(this::goOn, this::halfFlushed);
                else goOn();
            });
            // Readers wait only for the times of their own partition, so nobody may see the writes before.
            if (shares.isEmpty()) commit.run();
            else
                owner.commitWait().whenPassed(its.terms(), its.time(), () -> {
                    if (now.equals(attempt)) commit.run();
                });
        });
    }

    // ---- Failures ----

    private void halfFlushed(String error) {
        attempt = null;
        ending = () -> new Verdict.Refuse(Reply.error("UNCERTAIN the transaction is applied, but leaderless tables may"
                + " have kept keys (send FLUSHDB again): " + error));
        goOn();
    }

    private void failed(Failure failure) {
        if (next == null) return;
        if (failure.why() == Why.UNKNOWN && attempt != null && !attempt.isCommitted()) owner.uncertain(request);
        boolean isHopeless = isInPieces() && failure.why() == Why.BROKEN && !builds.restart();
        if (isInPieces() || failure.why() == Why.RESERVED || !failure.mayPass()) builds.drop();
        if (failure.why() == Why.RESERVED) {
            retries.extend();
            stillRuns();
        }
        attempt = null;
        version++;
        boolean hasTime =
                retries.hasTime(failure, isAboutAll, request.connection().client()::stillRuns);
        if (isHopeless) ending = () -> new Verdict.Refuse(Builds.RESTARTED);
        else if (isRepeated(failure) && hasTime) retryAfter(failure);
        else ending = () -> owner.giveUp(this, failure);
        goOn();
    }

    /// Requests that share a transaction rather run singly: only those for one partition wait for it then.
    private boolean isRepeated(Failure failure) {
        Sharing sharing = request.sharing();
        return sharing == null ? failure.mayPass() : sharing.queues() && failure.why() == Why.CONFLICT;
    }

    private void retryAfter(Failure failure) {
        owner.counts().retried(failure);
        isLarge |= failure.why() == Why.CROWDED;
        retries.learn(failure);
    }
}
