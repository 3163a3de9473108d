package io.quorate.core.shard;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;

import io.quorate.core.command.Command;
import io.quorate.core.command.Reply;
import io.quorate.core.command.ReplyCodec;
import io.quorate.core.command.ReplySize;
import io.quorate.core.shard.env.ReplyMemory;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.request.WaitReason;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Has requests wait until the shard's [ReplyMemory] has room for their replies.
///
/// The size of a reply is known only after the run. A run has no effect before it is committed, so a run whose reply
/// does not fit is dropped, and made again in its turn. The same holds for the rows that are fetched for a run.
///
/// A command about the node or the connection may have its effect in the run, which therefore cannot be dropped. If the
/// last reply of such a command was large, it waits for as much room before it runs.
final class ReplyRoom {
    private static final Tag<Claim> CLAIM = new Tag<>();

    /// Interval at which other nodes hear that their requests still wait. They give one up after a minute.
    private static final long STILL_RUNS_NANOS = 10_000_000_000L;

    /// The bound on a reply is never below this, however little a command may read.
    private static final long REPLY_BYTES_MAX_LEAST = 16 << 20;

    private final ShardContext shard;
    private final ReplyMemory memory;

    /// Most bytes of a reply: what a command may read, and a quarter more for lengths and names.
    private final long replyBytesMax;

    /// The claims that are in line or have had their turn, until their requests have run.
    private final Set<Claim> open = new LinkedHashSet<>();

    /// The size of the last reply of each command that is not about data, by the command's name, if it was large.
    private final Map<String, Long> largeBytes = new TreeMap<>();

    private long toldNanos;

    private final class Claim extends ReplyMemory.Claim {
        private final Request request;

        Claim(Request request) {
            memory.super();
            this.request = request;
        }

        private boolean waits() {
            return request.isParked() && request.connection().waitsFor() == WaitReason.MEMORY;
        }

        @Override
        protected void goOn() {
            if (waits()) shard.scheduler().wake(request, null);
            else close();
        }

        @Override
        protected void giveUp() {
            if (!waits()) close();
            else if (request.mayBeDone()) await(); // only a run finds out whether another leader has carried it out
            else shard.scheduler().wake(request, Reply.error(ReplyMemory.stalled()));
        }

        void close() {
            open.remove(this);
            end();
        }
    }

    ReplyRoom(ShardContext shard, long readBytesMax) {
        this.shard = shard;
        memory = shard.gate().memory();
        replyBytesMax = Math.max(REPLY_BYTES_MAX_LEAST, readBytesMax + readBytesMax / 4);
    }

    /// The size of a run's reply as far as the run may be dropped for it.
    long sizeOf(Request request, Reply reply) {
        long bytes = reply instanceof Reply.Continued ? ReplyMemory.SMALL_BYTES + 1 : ReplySize.of(reply);
        if (isAboutData(request)) return bytes <= ReplyMemory.TINY_BYTES ? 0 : bytes;
        boolean isLarge = bytes > ReplyMemory.SMALL_BYTES && !(reply instanceof Reply.Continued);
        if (isLarge) largeBytes.put(request.command().name(), bytes);
        else largeBytes.remove(request.command().name());
        return 0;
    }

    private static boolean isAboutData(Request request) {
        Command command = request.command();
        return !command.keys().isEmpty()
                || command.is(Command.Flag.READONLY)
                || request.isExec()
                || request.sharing() != null;
    }

    /// Lets a request run unless its run could not be dropped, and its reply may find no room.
    Verdict admitAhead(Request request) {
        if (largeBytes.isEmpty() || isAboutData(request)) return CONTINUE;
        Long bytes = largeBytes.get(request.command().name());
        return bytes == null ? CONTINUE : admit(request, bytes);
    }

    /// The bound that a reply exceeds, as in "may answer at most 5 bytes"; null if there is none. A reply may be far
    /// larger than what was read, if it repeats a value.
    @Nullable
    String exceededBy(Reply reply, long bytes) {
        boolean fits = bytes <= replyBytesMax || ReplyCodec.bytesOf(reply) <= replyBytesMax;
        return fits ? null : "may answer at most " + replyBytesMax + " bytes at a time";
    }

    /// Lets a run be committed if its reply has room.
    Verdict admit(Request request, long bytes) {
        if (request.find(CLAIM) == null && memory.hasRoomFor(bytes)) return CONTINUE;
        Claim claim = claimOf(request);
        return claim.admits(bytes) ? CONTINUE : new Verdict.Wait(WaitReason.MEMORY, claim::await);
    }

    /// Has the rows count that are about to be fetched for a request. If earlier ones were dropped for lack of room,
    /// the request waits instead.
    Verdict admitRows(Request request) {
        Claim claim = claimOf(request);
        request.reader().countWith(claim::keeps);
        return claim.isRefused() ? new Verdict.Wait(WaitReason.MEMORY, claim::await) : CONTINUE;
    }

    private Claim claimOf(Request request) {
        Claim claim = request.state(CLAIM, () -> new Claim(request));
        open.add(claim);
        return claim;
    }

    /// Learns that a request waits for a reason; null if it has run or ended. It keeps its turn only while it reads.
    void waits(Request request, @Nullable WaitReason reason) {
        if (open.isEmpty()) return;
        Claim claim = request.find(CLAIM);
        if (claim != null && (reason == null || reason != WaitReason.MEMORY && !reason.keepsRows)) claim.close();
    }

    /// To be called several times a second.
    void tick() {
        memory.tick();
        long now = shard.env().monotonicNanos();
        if (memory.waitingCount() == 0 || Math.abs(now - toldNanos) < STILL_RUNS_NANOS) return;
        toldNanos = now;
        for (Claim claim : List.copyOf(open))
            if (claim.waits()) claim.request.connection().client().stillRuns();
    }

    /// Wakes the waiting requests, because the shard has stopped.
    void stopped() {
        for (Claim claim : List.copyOf(open)) if (claim.waits()) claim.goOn();
    }
}
