package io.quorate.core.shard.pieces;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;

import io.quorate.core.command.Continuation;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.partition.PartitionObserver;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Holder;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.request.WaitReason;
import io.quorate.core.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Requests within one partition with more work than fits into one turn. Each does one piece a turn.
///
/// Those that need much memory, or keys that stand still, run one at a time: see [LongRun].
public final class Pieces implements Holder {
    private static final Tag<Progress> STATE = new Tag<>();
    /// Interval at which other nodes hear that their requests are still under way. They give one up after a minute.
    private static final long STILL_RUNS_NANOS = 10_000_000_000L;

    /// The state of a request that runs in pieces beside others.
    private static final class Progress {
        private @Nullable Continuation rest;
    }

    private final ShardContext shard;
    private final LongRun longRun;
    private final Reservations reservations;

    /// When other nodes last heard that their requests are under way, and whether the [LongRun] has done a piece since.
    private long toldNanos;

    private boolean hasProgressed;

    public Pieces(ShardContext shard) {
        this.shard = shard;
        longRun = new LongRun(shard.rules());
        reservations = new Reservations(shard);
    }

    public PartitionObserver observer() {
        return longRun;
    }

    public Reservations reservations() {
        return reservations;
    }

    /// Holds any request up if it may write to a key that the request under way protects.
    public Verdict holdUp(Request request) {
        if (!longRun.isUnderWay()) return CONTINUE;
        boolean isHeld = longRun.holdsUp(request.connection(), () -> MultiState.writtenKeys(request));
        if (!isHeld) return CONTINUE;
        request.heldBy(this);
        return new Verdict.Wait(WaitReason.KEYS);
    }

    /// The rest of a request; null if its first piece is still to be done.
    @Nullable
    public Continuation restOf(Request request) {
        Progress progress = request.find(STATE);
        return progress != null
                ? progress.rest
                : longRun.restOf(request.connection(), request.log().epoch());
    }

    /// Drops a run that would change a key that is reserved, or that the request under way protects. Reads that delete
    /// expired keys pass, and so do flushes.
    public Verdict awaitBuilds(Request request, Transaction run, Reply reply) {
        boolean mayDisturb =
                longRun.isUnderWay() && !run.isReadOnly() && request.target().mayWrite();
        if (mayDisturb && longRun.holdsUpRun(request.connection(), run)) {
            request.heldBy(this);
            return new Verdict.Wait(WaitReason.KEYS);
        }
        if (!reservations.holdsUp(request, run, reply)) return CONTINUE;
        free(request);
        return new Verdict.Wait(WaitReason.KEYS);
    }

    /// Drops the first piece of a request that must run alone, unless the place is free.
    public Verdict takePlace(Request request, Reply reply) {
        boolean isExclusive = reply instanceof Reply.Continued(Continuation rest) && rest.isExclusive();
        if (!isExclusive) return CONTINUE;
        request.heldBy(this);
        return longRun.take(request.connection()) ? CONTINUE : new Verdict.Wait(WaitReason.PLACE);
    }

    /// Keeps the rest of a request for the next turn.
    public Verdict goOn(Request request, Continuation rest) {
        request.heldBy(this);
        hasProgressed |= rest.isExclusive();
        if (rest.isExclusive()) longRun.goOn(rest, request.log().epoch());
        else request.state(STATE, Progress::new).rest = rest;
        request.reader().forgetOvertaking(); // the next piece reads something else
        return shard.scheduler().delay(request, WaitReason.TURN, 0);
    }

    /// Forgets the pieces that a request has done, frees its place, and wakes the requests that it has held up.
    @Override
    public void free(Request request) {
        Progress progress = request.find(STATE);
        if (progress != null) progress.rest = null;
        wake(longRun.forget(request.connection()));
    }

    /// To be called several times a second.
    public void tick() {
        long now = shard.env().monotonicNanos();
        if (Math.abs(now - toldNanos) < STILL_RUNS_NANOS) return;
        toldNanos = now;
        List<Connection> slow = new ArrayList<>(reservations.heldUp());
        if (hasProgressed) slow.addAll(longRun.connections());
        hasProgressed = false;
        for (Connection each : slow) each.client().stillRuns();
    }

    private void wake(List<Connection> next) {
        shard.scheduler().wakeSoon(next);
        if (!next.isEmpty() && longRun.isInRecess()) shard.env().schedule(0, () -> wake(longRun.resume()));
    }
}
