package io.quorate.core.shard.blocking;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;

import io.quorate.core.command.Caller;
import io.quorate.core.command.Command;
import io.quorate.core.command.Reply;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.forwarding.Forwarding;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.partition.PartitionObserver;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.Scheduler;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Ticket;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.request.WaitReason;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Commands that wait for data in their keys, such as `BLPOP`: serves them in order, and ends them in time.
///
/// [KeyWaits] has the lines. If another node leads the keys, a request waits on both nodes: in [ForwardedWaits] on that
/// of its client, and in [RemoteWaiters] on the leader. A pop over several partitions takes [Turns].
public final class BlockingRequests implements PartitionObserver {
    private static final Reply UNBLOCKED = Reply.error("UNBLOCKED client unblocked via CLIENT UNBLOCK");

    private static final long POLL_NANOS = 1_000_000_000;
    /// Keeps polls below a thousand a second.
    private static final long POLL_NANOS_A_ROW = 1_000_000;

    private final ShardContext shard;
    private final ShardEnv env;
    private final Scheduler scheduler;
    private final KeyWaits keyWaits;
    private final PresenceChecks checks = new PresenceChecks();
    private final RemoteWaiters remote;
    private final ForwardedWaits forwarded;
    private final Turns turns;
    /// Waiting requests that have to run again although no write has woken them.
    private final Set<KeyWaits.Wait> outdated = new LinkedHashSet<>();
    /// Time when the timer for the first timeout is due; [Long#MAX_VALUE] if there is none.
    private long timerDueNanos = Long.MAX_VALUE;
    /// Numbers the timers: only the newest runs.
    private long timerNumber;
    /// When the next [#poll] is due.
    private long pollNanos;

    public BlockingRequests(ShardContext shard, Forwarding forwarding) {
        this.shard = shard;
        env = shard.env();
        pollNanos = env.monotonicNanos();
        scheduler = shard.scheduler();
        keyWaits = new KeyWaits(
                partition -> partition < 0 ? 0 : forwarding.leaders().epochOf(partition),
                (request, row) -> turns().isAtLeader(request, row));
        turns = new Turns(shard, this, keyWaits);
        remote = new RemoteWaiters(shard, this, keyWaits, checks);
        forwarded = new ForwardedWaits(shard, this, forwarding);
    }

    public KeyWaits keyWaits() {
        return keyWaits;
    }

    public Turns turns() {
        return turns;
    }

    public RemoteWaiters remote() {
        return remote;
    }

    public ForwardedWaits forwarded() {
        return forwarded;
    }

    /// True if a connection waits for data in keys, or there may be some and its request runs again.
    public static boolean isBlocked(Connection connection) {
        return connection.awaitsWrites() || BlockingState.waitOf(connection.parked()) != null;
    }

    /// True if a run of a request has lacked data.
    public static boolean hasWaited(Request request) {
        BlockingState state = request.find(BlockingState.TAG);
        return state != null && state.blocked != null;
    }

    /// As [#hasWaited], or the request may have waited on another leader.
    public static boolean mayHaveWaited(Request request) {
        return request.ticket() == null ? hasWaited(request) : !RemoteWaiters.isEndOfWait(request);
    }

    /// True if a request has waited in vain, and runs once more. Its nil is then a reply like any other: the earlier
    /// runs may have been those of a deposed leader, or have seen writes that are lost.
    public static boolean isLastRun(Request request) {
        Ticket ticket = request.ticket();
        return BlockingState.of(request).isLastRun || ticket != null && ticket.isLastRun();
    }

    /// True for the blocking commands that take data, which are lost unless a client gets them. A lock is not lost: it
    /// is free again after its lease.
    public static boolean isPop(Command command) {
        return command.is(Command.Flag.BLOCKING)
                && command.mayWrite()
                && !command.name().equals("lock");
    }

    // ---- The beginning of a wait ----

    /// Takes a request that has found no data.
    public Verdict block(Request request, Reply.Blocked blocked) {
        lacks(request, blocked);
        return request.connection().isNode() ? remote.promise(request, blocked) : awaitData(request);
    }

    static void lacks(Request request, Reply.Blocked blocked) {
        BlockingState.of(request).blocked = blocked;
        if (blocked.arguments().length > 0) request.goOnWith(blocked.arguments());
    }

    /// Has a request wait for the data that its last run has lacked.
    public Verdict.Wait awaitData(Request request) {
        return new Verdict.Wait(WaitReason.DATA, () -> {
            BlockingState state = BlockingState.of(request);
            KeyWaits.Wait wait = keyWaits.await(request, Objects.requireNonNull(state.blocked), env.monotonicNanos());
            if (state.isForwarded) keyWaits.stepAside(wait); // its place is in the leader's line
            else if (shard.rules().hold(Rule.WAITER_FOLLOWS_KEYS)) keyWaits.stepBack(wait);
            if (wait.rows().stream().anyMatch(row -> turns.isAtLeader(request, row))) turns.waits.waits(wait);
            Reply answer = wait.answer();
            if (answer != null) env.schedule(0, () -> end(wait, answer));
            else setTimer();
        });
    }

    /// Holds any request up while a waiter is about to take the data of one of its keys: the waiter reads rows first,
    /// or its client's node is asked.
    public Verdict holdUp(Request request) {
        if (!isAnyTaking()) return CONTINUE;
        BlockingState state = BlockingState.of(request);
        List<Key> keys = request.isExec()
                ? MultiState.writtenKeys(request)
                : request.invocation().keys();
        boolean isHeld = checks.holdsUp(request, keys) || turns.guests.holdsUp(request);
        if (!isHeld && !state.hasAwaitedRead) {
            isHeld = keyWaits.holdsUp(request.connection(), keys);
            state.hasAwaitedRead = isHeld;
        }
        state.hasGivenWay |= isHeld;
        return isHeld ? new Verdict.Wait(WaitReason.KEYS) : CONTINUE;
    }

    /// True while a waiter is about to take data, which other requests must not see meanwhile.
    public boolean isAnyTaking() {
        return !checks.isEmpty() || keyWaits.isAnyReading() || turns.guests.isAnyTaking();
    }

    /// Learns that any request waits for a reason; null if it has run or ended.
    public void waits(Request request, @Nullable WaitReason reason) {
        KeyWaits.Wait wait = BlockingState.waitOf(request);
        if (wait != null && reason == null) {
            remote.endCheck(wait);
            keyWaits.leave(request);
            turns.waits.leave(wait);
        } else if (wait != null) {
            keyWaits.reads(wait, reason == WaitReason.ROWS);
        }
        scheduler.wakeSoon(keyWaits.released());
    }

    // ---- Data ----

    @Override
    public void wrote(WriteSet writeSet, @Nullable Caller writer) {
        if (shard.rules().hold(Rule.WRITE_WAKES_WAITS)) keyWaits.wrote(writeSet);
    }

    /// Runs the requests whose keys have data now. Called after each request that may have written, and before the
    /// next one, so that no later request of any client takes the data first.
    public void serveKeys() {
        if (keyWaits.isAnyReady()) keyWaits.serve(this::runReady);
    }

    void serveKeysSoon() {
        if (keyWaits.isAnyReady()) env.schedule(0, this::serveKeys);
    }

    void runReady() {
        for (KeyWaits.Wait next; (next = keyWaits.next()) != null; ) runAgain(next);
        scheduler.wakeSoon(checks.released());
        for (Runnable step : checks.due()) env.schedule(0, step);
    }

    /// Runs a request again. Those behind it on its connection follow when all waiting requests are served.
    void runAgain(KeyWaits.Wait wait) {
        if (!wait.isCurrent()) return; // ended by the reply to another one
        wait.runs();
        Connection connection = wait.connection();
        if (connection.lacksData() && ForwardedWaits.isPopOfLeaver(connection)) {
            keyWaits.passOver(wait);
            return;
        }
        if (RemoteWaiters.isPromised(wait) && !remote.beginUnasked(wait)) return;
        scheduler.rerun(wait.request(), null);
        if (!connection.incoming().isEmpty()) env.schedule(0, () -> scheduler.goOn(connection));
    }

    /// Wakes requests that no write would wake: because another node leads, or has led meanwhile, or because tables
    /// have changed.
    public void tick() {
        checks.overdue().forEach(remote::overdue);
        outdated.addAll(keyWaits.outdated(shard.partitions().version()));
        outdated.addAll(remote.backInReach());
        runOutdated();
        poll();
        turns.waits.tick(env.monotonicNanos());
        turns.guests.tick(env.monotonicNanos());
        serveKeys();
    }

    /// Runs the outdated requests outside their lines. A request behind a presence check waits for a later tick.
    private void runOutdated() {
        if (outdated.isEmpty()) return;
        List<KeyWaits.Wait> due =
                outdated.stream().filter(wait -> !checks.isAnyBefore(wait)).toList();
        due.forEach(outdated::remove);
        for (KeyWaits.Wait wait : keyWaits.mayHaveData(due)) if (!wait.isRunning()) runAgain(wait);
    }

    /// Learns that a row has changed on another node, for which requests over several partitions may wait.
    public void changed(RowKey row) {
        keyWaits.mayHaveData(row);
        serveKeys();
    }

    /// Looks for the data of requests over several partitions that take no turns: the news of a change may be lost with
    /// a leader.
    private void poll() {
        long now = env.monotonicNanos();
        if (now - pollNanos < 0) return;
        keyWaits.passStalled(Target.SEVERAL);
        List<RowKey> rows = keyWaits.rowsIn(Target.SEVERAL);
        pollNanos = now + POLL_NANOS + rows.size() * POLL_NANOS_A_ROW;
        rows.forEach(keyWaits::mayHaveData);
    }

    // ---- The end of a wait ----

    /// Ends the wait of a connection for data in keys, if it waits.
    public void unblock(Connection connection, boolean asError) {
        KeyWaits.Wait wait = BlockingState.waitOf(connection.parked());
        if (wait != null) end(wait, asError ? UNBLOCKED : wait.nothing());
    }

    private void end(KeyWaits.Wait wait, Reply reply) {
        if (!wait.isCurrent() || !keyWaits.end(wait, reply)) return;
        Request request = wait.request();
        BlockingState state = BlockingState.of(request);
        if (!(reply instanceof Reply.Error) && !state.isLastRun && shard.rules().hold(Rule.WAIT_ENDS_AT_LEADER)) {
            state.isLastRun = true;
            wait.runs();
            keyWaits.end(wait, reply); // ends the wait if the last run is told to wait on
            scheduler.wake(request, null);
        } else if (forwarded.stopWaiting(request, reply)) {
            keyWaits.leave(request);
            scheduler.park(request, new Verdict.Wait(WaitReason.ELSEWHERE));
            serveKeysSoon();
        } else {
            scheduler.wake(request, reply);
        }
    }

    void setTimer() {
        long due = keyWaits.firstDeadlineNanos();
        if (due >= timerDueNanos) return;
        timerDueNanos = due;
        long number = ++timerNumber;
        env.schedule(Math.max(0, due - env.monotonicNanos()), () -> {
            if (number != timerNumber) return;
            timerDueNanos = Long.MAX_VALUE;
            for (KeyWaits.Wait wait : keyWaits.due(env.monotonicNanos())) {
                if (!wait.connection().isNode()) end(wait, wait.nothing());
                else if (RemoteWaiters.isPromised(wait)) remote.forget(wait.connection());
            }
            setTimer();
        });
    }

    /// Wakes all waiting requests, because the shard has stopped.
    public void stopped() {
        for (KeyWaits.Wait wait : keyWaits.all()) if (wait.request().isParked()) scheduler.wake(wait.request(), null);
    }

    /// Forgets a disconnected client, and serves the requests that it has held up.
    public void forget(Connection connection) {
        keyWaits.forget(connection);
        serveKeysSoon();
    }
}
