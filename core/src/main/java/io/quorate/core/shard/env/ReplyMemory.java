package io.quorate.core.shard.env;

import io.quorate.core.rpc.Timers;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/// The memory that the replies of a shard's clients take together, and the line of those that wait for room in it.
///
/// A reply counts from the fetch of its first row until it is written to a socket or to a file. A reply that does not
/// fit waits before it has any effect. Waiting replies are made one after the other, in order, whenever the memory is
/// below its limit. So the replies take at most the limit plus one reply, and only the shard with the node's [Permit]
/// has that one reply. Small replies pass the line, up to half the limit more.
public final class ReplyMemory {
    /// The right to exceed a shard's limit, which one shard of a node has at a time.
    public interface Permit {
        /// For a shard that shares its memory with no other.
        Permit ALWAYS = new Permit() {
            @Override
            public boolean take() {
                return true;
            }

            @Override
            public void giveBack() {}

            @Override
            public boolean isWanted() {
                return false;
            }
        };

        /// Takes the permit, or gets in line for it. The shard is told when its turn has come, and then calls again.
        boolean take();

        /// Gives the permit back, or leaves the line for it.
        void giveBack();

        /// True if this shard has the permit, and another one waits for it.
        boolean isWanted();
    }

    /// A reply of this size never waits: its connection's buffers take more.
    public static final long TINY_BYTES = 1_024;

    /// A reply of this size passes the line: about one write to a socket.
    public static final long SMALL_BYTES = 64 * 1_024;

    /// Time without any progress after which the line gives up. Clients that do not read are disconnected earlier.
    public static final long STALL_NANOS = 30_000_000_000L;

    /// Time after which the line goes on without the end of the reply that is being made, which may wait for held keys.
    private static final long TURN_NANOS = 1_000_000_000;

    private static final long UNLIMITED = Long.MAX_VALUE / 4;

    private final Timers timers;
    private final SequencedSet<Claim> line = new LinkedHashSet<>();

    private long bytesMax = UNLIMITED;
    private Excess made = new Excess(Permit.ALWAYS);
    private Excess received = new Excess(Permit.ALWAYS);
    private Permit toGather = Permit.ALWAYS;
    private Runnable whenCrowded = () -> {};
    private Runnable whenReceiving = () -> {};

    /// Replies that wait for a log, an earlier reply or another node, and rows that were fetched for replies.
    private long heldBytes;
    /// Replies that wait only for their clients.
    private long unreadBytes;

    /// The claim that has left the line last, until it ends.
    private @Nullable Claim admitted;
    /// When a claim last left the line, or the line began.
    private long movedNanos;

    /// True if an answer of another node waits for room.
    private boolean isAnswerWaiting;
    /// True if a release of memory may let something go on.
    private boolean isWatched;

    private boolean isToSettle;

    /// A shard's use of a permit.
    private static final class Excess {
        final Permit permit;
        boolean isAsked;
        /// Size of the reply for which the permit is used; 0 if there is none.
        long bytes;

        Excess(Permit permit) {
            this.permit = permit;
        }

        boolean begin(long replyBytes) {
            isAsked = true;
            if (bytes > 0 || !permit.take()) return false;
            bytes = replyBytes;
            return true;
        }

        void end() {
            if (isAsked) permit.giveBack();
            isAsked = false;
            bytes = 0;
        }
    }

    /// Memory without a limit.
    public ReplyMemory(Timers timers) {
        this.timers = timers;
    }

    /// Changes the limit, in bytes.
    public void limit(long max) {
        bytesMax = max;
        settleSoon();
    }

    /// Shares the node's memory with other shards. The turn of a permit is told by [#settleSoon].
    ///
    /// @param toMake for replies that this shard makes
    /// @param toReceive for answers of other shards. It is a permit of its own, because their senders keep theirs
    ///     until the answers are taken.
    /// @param toGather see [#toGather]; nobody waits for its turn
    public void share(Permit toMake, Permit toReceive, Permit toGather) {
        this.toGather = toGather;
        made = new Excess(toMake);
        received = new Excess(toReceive);
    }

    /// The permit for the rows that a transaction reads from other partitions, if they exceed the limit.
    public Permit toGather() {
        return toGather;
    }

    /// Sets a task that runs several times a second while the memory [is crowded][#isCrowded].
    public void whenCrowded(Runnable task) {
        whenCrowded = task;
    }

    /// Sets a task that runs when an answer that [#receives] has refused may have room.
    public void whenReceiving(Runnable task) {
        whenReceiving = task;
    }

    // ---- Counts ----

    /// Size of all replies.
    public long bytes() {
        return heldBytes + unreadBytes;
    }

    /// Size of the replies that have not reached their connections yet.
    public long heldBytes() {
        return heldBytes;
    }

    /// The part of [#bytes] that is within the limits.
    public long allowedBytes() {
        return Math.min(bytes(), bytesMax + made.bytes + received.bytes);
    }

    /// Notes a change in the size of the replies that wait for a log, an earlier reply or another node.
    public void hold(long changeBytes) {
        heldBytes += changeBytes;
        if (isWatched && changeBytes < 0) settleSoon();
    }

    /// Notes a change in the size of the replies that wait only for their clients.
    public void unread(long changeBytes) {
        unreadBytes += changeBytes;
        if (isWatched && changeBytes < 0) settleSoon();
    }

    /// True if a reply waits for this shard's memory, here or on another shard.
    public boolean isCrowded() {
        return !line.isEmpty() || isAnswerWaiting || made.permit.isWanted() || received.permit.isWanted();
    }

    /// Number of replies in line.
    public int waitingCount() {
        return line.size();
    }

    /// True once a limit is set.
    public boolean isLimited() {
        return bytesMax < UNLIMITED;
    }

    /// The limit, in bytes.
    public long bytesMax() {
        return bytesMax;
    }

    // ---- Replies ----

    /// True if a reply may be made now without a [Claim].
    public boolean hasRoomFor(long replyBytes) {
        return replyBytes <= TINY_BYTES || hasRoom(bytes(), replyBytes);
    }

    private boolean hasRoom(long usedBytes, long replyBytes) {
        if (replyBytes <= SMALL_BYTES) return hasSmallRoom(usedBytes);
        return line.isEmpty() && usedBytes + replyBytes <= bytesMax;
    }

    private boolean hasSmallRoom(long usedBytes) {
        return usedBytes <= bytesMax + bytesMax / 2 + made.bytes + received.bytes;
    }

    /// True if an answer of another shard may be taken now. Only unread replies count, because held ones may wait for
    /// this very answer.
    public boolean receives(long answerBytes) {
        if (answerBytes <= SMALL_BYTES ? hasSmallRoom(unreadBytes) : unreadBytes + answerBytes <= bytesMax) return true;
        isWatched = true;
        if (unreadBytes <= bytesMax && received.begin(answerBytes)) return true;
        isAnswerWaiting = true;
        return false;
    }

    /// The memory for one reply at a time.
    public abstract class Claim {
        /// Bytes that are counted for the reply already.
        private long keptBytes;
        /// Size of the reply that has found no room; 0 if there is none.
        private long wantedBytes;

        private boolean isAdmitted;

        /// Makes the reply after a wait, and calls [#end] then.
        protected abstract void goOn();

        /// Refuses the request, because the line has not moved for [#STALL_NANOS].
        protected abstract void giveUp();

        /// True if a reply may take so many bytes now. If not, the caller drops what it has, and calls [#await].
        public final boolean admits(long replyBytes) {
            long usedBytes = bytes() - keptBytes;
            if (isAdmitted) {
                if (made.bytes > 0) made.bytes = Math.max(made.bytes, replyBytes);
                return true;
            }
            if (replyBytes <= Math.max(keptBytes, TINY_BYTES) || hasRoom(usedBytes, replyBytes)) return true;
            isWatched = true;
            if (line.isEmpty() && admitted == null && usedBytes <= bytesMax && made.begin(replyBytes)) {
                admit();
                return true;
            }
            wantedBytes = replyBytes;
            return false;
        }

        /// Counts the rows that were fetched for the reply so far.
        ///
        /// @return false if there is no room for them, as [#admits]
        public final boolean keeps(long rowBytes) {
            if (!admits(rowBytes)) {
                wantedBytes = Math.max(rowBytes, bytesMax); // the rest of the rows may have any size
                return false;
            }
            hold(rowBytes - keptBytes);
            keptBytes = rowBytes;
            return true;
        }

        /// True if the reply has found no room, and has not had its turn since.
        public final boolean isRefused() {
            return wantedBytes > 0;
        }

        /// Gets in line.
        public final void await() {
            if (line.isEmpty()) movedNanos = timers.monotonicNanos();
            line.add(this);
            isWatched = true;
            settleSoon();
        }

        private void admit() {
            wantedBytes = 0;
            isAdmitted = true;
            admitted = this;
            movedNanos = timers.monotonicNanos();
        }

        /// Leaves the line, or lets it go on. The reply is counted elsewhere by now, or will not be made.
        public final void end() {
            if (!isAdmitted && wantedBytes == 0) return;
            wantedBytes = 0;
            isAdmitted = false;
            line.remove(this);
            if (equals(admitted)) admitted = null;
            settleSoon();
        }
    }

    // ---- The line ----

    /// Lets waiting replies go on as far as there is room; never inside the call, which may be part of another request.
    public void settleSoon() {
        if (isToSettle || !isWatched) return;
        isToSettle = true;
        timers.schedule(0, this::settle);
    }

    private void settle() {
        isToSettle = false;
        if (received.bytes > 0 && unreadBytes <= bytesMax) received.end();
        if (isAnswerWaiting) {
            isAnswerWaiting = false;
            whenReceiving.run();
        }
        if (received.bytes == 0 && (!isAnswerWaiting || unreadBytes > bytesMax)) received.end();
        advance();
        isWatched = !line.isEmpty() || admitted != null || isAnswerWaiting || made.isAsked || received.isAsked;
    }

    private void advance() {
        while (admitted == null && bytes() <= bytesMax) {
            if (made.bytes > 0) made.end(); // the other shards come first
            if (line.isEmpty()) break;
            Claim first = line.getFirst();
            if (bytes() + first.wantedBytes > bytesMax && !made.begin(first.wantedBytes)) return;
            line.remove(first);
            first.admit();
            first.goOn();
        }
        if (made.bytes == 0) made.end();
    }

    /// To be called several times a second.
    public void tick() {
        if (!isWatched) return;
        long stillNanos = timers.monotonicNanos() - movedNanos;
        if (stillNanos > TURN_NANOS) admitted = null;
        if (stillNanos > STALL_NANOS) giveUp();
        if (isCrowded()) whenCrowded.run();
        settleSoon();
    }

    /// Refuses all that wait.
    public void giveUp() {
        for (Claim claim : List.copyOf(line)) {
            if (!line.contains(claim)) continue;
            claim.end();
            claim.giveUp();
        }
    }

    /// The error for a request that has been given up.
    public static String stalled() {
        return "OVERLOADED no memory for the reply has come free for " + STALL_NANOS / 1_000_000_000
                + " s (limits.clients-bytes): nothing was done, try again later";
    }
}
