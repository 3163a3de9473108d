package io.quorate.core.shard.script;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;

import io.quorate.core.command.Command;
import io.quorate.core.command.CutShort;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Reply;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.blocking.BlockingRequests;
import io.quorate.core.shard.env.ScriptExecutor;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.partition.PartitionObserver;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Holder;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.Run;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.request.WaitReason;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.Transaction;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The one request whose script takes longer than a turn, and the requests that it holds up.
///
/// Its run goes on beside the shard's thread ([ScriptExecutor]), and has no effect before its end. Until then the
/// request keeps its partition for itself, so that the script finds one state, and that state is still the newest when
/// the script's writes are appended. Other requests for the partition wait. After a time they are refused with `BUSY`,
/// as in Redis.
///
/// The run starts again if its state is not the newest any more, or if rows are missing that it cannot [wait
/// for][#awaitRows].
public final class LongScript implements PartitionObserver, Holder {
    /// A script that runs.
    ///
    /// @param isFunction whether it is a function of a library
    /// @param name the function's name, or the script's hash
    /// @param request the request that runs it, not to be changed
    public record Running(boolean isFunction, String name, byte[][] request, Duration duration) {}

    private static final Reply NOT_BUSY = Reply.error("NOTBUSY No scripts in execution right now.");
    private static final String BUSY = "BUSY Redis is busy running a script. You can only call ";
    /// Also for functions, as in Redis.
    private static final String KILLED = "ERR Script killed by user with SCRIPT KILL...";
    private static final String DISCARDED = "EXECABORT Transaction discarded because of: ";

    private final ShardEnv env;
    private final ShardContext shard;
    private long patienceNanos = Duration.ofSeconds(5).toNanos();

    /// Null if no script runs for long.
    private @Nullable Request request;
    private long sinceNanos;
    /// The run under way, or the one that has ended; null if the next is not prepared yet.
    private @Nullable Attempt attempt;

    private boolean isFunction;
    private String name = "";
    /// The script that has begun last in a turn. It may turn out to be a long one.
    private boolean isLatestFunction;

    private String latestName = "";
    private boolean isKilled;
    /// Where the script was when a run was last cut short: see [CutShort#place].
    private String place = "";

    /// The requests that are held up, in order.
    private final Set<Request> heldUp = new LinkedHashSet<>();

    public LongScript(ShardContext shard) {
        this.shard = shard;
        env = shard.env();
    }

    // ---- The script ----

    /// One run of the request.
    private static final class Attempt implements Run.Ended {
        private final Execution execution;
        private final long beganNanos;
        private final Supplier<Reply> body;
        private final long epoch;
        private final long version;
        private final Fetched fetched;
        private ScriptExecutor.@Nullable Work work;
        private boolean hasEnded;
        /// True while rows are fetched for the run.
        private boolean isFetching;
        /// Ends a run that was cut short during a fetch. A request must not have two fetches at a time.
        private @Nullable Runnable afterFetch;

        private @Nullable Reply reply;
        private @Nullable Throwable thrown;

        private Attempt(
                Execution execution, Supplier<Reply> body, long beganNanos, long epoch, long version, Fetched fetched) {
            this.execution = execution;
            this.body = body;
            this.beganNanos = beganNanos;
            this.epoch = epoch;
            this.version = version;
            this.fetched = fetched;
        }

        private void run() {
            try {
                reply = body.get();
            } catch (RuntimeException | Error any) { // thrown again on the shard's thread
                thrown = any;
            }
        }

        @Override
        public Execution execution() {
            return execution;
        }

        @Override
        public long beganNanos() {
            return beganNanos;
        }

        @Override
        public Reply outcome() {
            if (thrown instanceof RuntimeException exception) throw exception;
            if (thrown instanceof Error error) throw error;
            if (reply == null) throw new IllegalStateException("a run without an outcome");
            return reply;
        }
    }

    /// Makes a request the one that runs beside the shard's thread, or holds it up if there is one already.
    ///
    /// @param cut ended the request's last run
    public boolean take(Request its, CutShort cut) {
        its.heldBy(this);
        if (request == null) {
            request = its;
            sinceNanos = env.monotonicNanos();
            runs(isLatestFunction, latestName);
            place = cut.place();
        }
        if (isOf(its.connection())) return true;
        heldUp.add(its);
        return false;
    }

    private void note(CutShort cut) {
        if (!cut.place().isEmpty()) place = cut.place(); // else the run has ended before its script began
    }

    /// True if a connection's request is the one that runs beside the shard's thread.
    @SuppressWarnings("ReferenceEquality") // a connection is itself
    public boolean isOf(Connection connection) {
        return request != null && request.connection() == connection;
    }

    /// Prepares a run, which starts once its request waits for it.
    public Verdict prepare(Request its, Execution execution, Supplier<Reply> body) {
        long version = shard.partitions().version();
        var next = new Attempt(execution, body, env.monotonicNanos(), its.stateVersion(), version, its.fetched());
        attempt = next;
        return new Verdict.Wait(WaitReason.ASIDE, () -> start(its, next));
    }

    private void start(Request its, Attempt next) {
        Runnable end = () -> {
            next.hasEnded = true;
            next.execution.release();
            if (next.equals(attempt)) shard.scheduler().wake(its, null);
        };
        next.work = env.aside().start(next::run, () -> isValid(next), () -> {
            if (next.isFetching) next.afterFetch = end;
            else end.run();
        });
    }

    /// Has the run wait for rows that it has missed, instead of starting again. Nothing writes to its partition
    /// meanwhile.
    ///
    /// @param transaction that of the run which calls
    /// @return true if the transaction now finds the rows; false if the run must be dropped
    public boolean awaitRows(Transaction transaction, NotResidentException missing) {
        Attempt now = attempt;
        Request its = request;
        if (now == null || its == null || now.work == null || !isRunning(transaction) || !isValid(now)) return false;
        if (now.fetched.equals(Fetched.NOTHING)) return false; // no place for rows before the first fetch
        boolean hasWaited = now.work.await(done -> {
            now.isFetching = true;
            its.fetch(missing, _ -> {
                now.isFetching = false;
                done.run();
                if (now.afterFetch != null) now.afterFetch.run();
            });
        });
        return hasWaited && !its.reader().hasFailed() && isValid(now);
    }

    /// True while a run is under way, and may go on.
    public boolean isUnderWay() {
        return attempt != null && !attempt.hasEnded;
    }

    /// True for the transaction of the present run, until the run is settled or dropped.
    @SuppressWarnings("ReferenceEquality") // a transaction is itself
    public boolean isRunning(Transaction transaction) {
        return attempt != null && attempt.execution.transaction() == transaction;
    }

    /// The run that has ended; null if there is none, or if its state is not the newest any more.
    public Run.@Nullable Ended ended() {
        return attempt != null && attempt.hasEnded && isOfThisState(attempt) ? attempt : null;
    }

    /// Forgets the run that has ended: the next one starts from the beginning.
    public void startAnew() {
        attempt = null;
    }

    /// True if all rows that a run has found are still the newest.
    private boolean isOfThisState(Attempt its) {
        if (request == null || shard.lifecycle().hasStopped()) return false;
        return its.epoch == request.stateVersion()
                && its.version == shard.partitions().version();
    }

    @SuppressWarnings("ReferenceEquality") // the same rows, not equal ones
    private boolean isValid(Attempt its) {
        return its == attempt
                && !isKilled
                && isOfThisState(its)
                && request != null
                && its.fetched == request.fetched(); // else the fetched rows were given up, and may be too old
    }

    /// Frees the place if a request has it, and wakes those that it has held up.
    @Override
    public void free(Request its) {
        heldUp.remove(its);
        if (!isOf(its.connection())) return;
        Attempt last = attempt;

        request = null;
        attempt = null;
        isKilled = false;
        if (last != null && last.work != null && !last.hasEnded) last.work.cutShort();
        for (Request next : heldUp) env.schedule(0, () -> wake(next, null));
        heldUp.clear();
    }

    private void wake(Request held, @Nullable Reply answer) {
        if (held.connection().waitsFor() == WaitReason.SCRIPT) shard.scheduler().wake(held, answer);
    }

    /// Cuts the run short if it must not go on, for example because this node does not lead the partition any more.
    public void look() {
        Attempt now = attempt;
        if (now != null && now.work != null && !now.hasEnded && !isValid(now)) now.work.cutShort();
    }

    // ---- The others ----

    /// True if a partition is kept for the script. Nothing else may write there.
    @Override
    public boolean keeps(int partition) {
        return request != null
                && partition >= 0
                && request.target().number() == partition
                && shard.rules().hold(Rule.SCRIPT_KEEPS_ITS_PARTITION);
    }

    /// Holds a request up if it needs the newest state of the partition that the script keeps.
    public Verdict holdUp(Request its) {
        if (!isInTheWayOf(its) || !its.readsNewest()) return CONTINUE;
        its.heldBy(this);
        heldUp.add(its);
        return new Verdict.Wait(WaitReason.SCRIPT);
    }

    private boolean isInTheWayOf(Request its) {
        return keeps(its.target().number()) && !its.command().is(Command.Flag.ALLOW_BUSY);
    }

    /// Refuses a request that would wait for a script which has run for long.
    public Verdict refuseIfBusy(Request its) {
        return Verdict.refuseIf(isInTheWayOf(its) && isLate() && !its.target().mayBeStale() ? refusal(its) : null);
    }

    private boolean isLate() {
        return env.monotonicNanos() - sinceNanos >= patienceNanos;
    }

    private Reply refusal(Request its) {
        return Reply.error((its.isExec() ? DISCARDED : "") + busy());
    }

    private String busy() {
        return BUSY + (isFunction ? "FUNCTION KILL" : "SCRIPT KILL") + " or SHUTDOWN NOSAVE.";
    }

    /// Refuses the requests that have waited for too long. Those that have waited for data in their keys wait on.
    public void tick() {
        look();
        if (heldUp.isEmpty() || !isLate()) return;
        List<Request> late =
                heldUp.stream().filter(its -> !BlockingRequests.hasWaited(its)).toList();
        late.forEach(heldUp::remove);
        for (Request its : late) wake(its, refusal(its));
    }

    // ---- What users ask for ----

    /// Sets the time after which other requests are refused.
    public void refuseOthersAfter(Duration patience) {
        patienceNanos = patience.toNanos();
    }

    /// Learns that a script begins in a turn.
    ///
    /// @param its the function's name, or the script's hash
    public void begins(boolean isOfLibrary, String its) {
        isLatestFunction = isOfLibrary;
        latestName = its;
    }

    /// Learns which script the long request runs now. Parameters as of [#begins].
    public void runs(boolean isOfLibrary, String its) {
        isFunction = isOfLibrary;
        name = its;
    }

    /// The script that runs; empty if none has run for longer than a turn.
    public Optional<Running> running() {
        if (request == null) return Optional.empty();
        var duration = Duration.ofNanos(env.monotonicNanos() - sinceNanos);
        return Optional.of(new Running(isFunction, name, request.arguments(), duration));
    }

    /// The answer to a command that is not for the kind of script that runs; null if it is, or if none runs.
    ///
    /// @param isForFunctions whether the command is for functions
    public @Nullable Reply wrongKind(boolean isForFunctions) {
        return request == null || isFunction == isForFunctions ? null : Reply.error(busy());
    }

    /// Ends the script that runs. Nothing of it remains.
    ///
    /// @param isForFunctions whether only a function may be ended, and not a script
    public Reply kill(boolean isForFunctions) {
        if (request == null) return NOT_BUSY;
        Reply wrong = wrongKind(isForFunctions);
        if (wrong != null) return wrong;
        isKilled = true;
        look();
        return Reply.OK;
    }

    /// True for the answer of [#kill] if no script runs.
    public static boolean isNotBusy(Reply answer) {
        return answer.equals(NOT_BUSY);
    }

    /// The answer to a request whose script was killed; null if it was not.
    @Nullable
    public Reply killed(Request its) {
        if (!isKilled || !isOf(its.connection())) return null;
        if (attempt != null && attempt.thrown instanceof CutShort cut) note(cut);
        return Reply.error(KILLED + (place.isEmpty() ? " script: " + name : place));
    }
}
