package io.quorate.core.overload;

import io.quorate.core.command.Command;
import io.quorate.core.command.Reply;
import io.quorate.core.rpc.Timers;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides which connection may begin requests, and whose are refused.
///
/// Requests begin at once while the thread has time and the [RequestBudget] has room. Otherwise their connections
/// wait: the users take turns, and so do the connections of each user. Input that has waited too long in a crowd is
/// refused. The refusal comes only then, so clients that retry at once cannot spin. A few pipelines are no crowd: they
/// are slowed down, however long they are.
///
/// All methods are called on the shard's thread.
public final class AdmissionQueue {
    /// The sizes of a queue.
    ///
    /// @param budgetMin least and, with `budgetMax`, most requests under way
    /// @param crowd number of waiting connections above which requests are refused
    /// @param backlogBytes waiting input from which requests are refused: less only means a slow machine
    public record Limits(int budgetMin, int budgetMax, int crowd, int backlogBytes) {
        /// The least budget is one connection's pipeline.
        public static final Limits DEFAULT = new Limits(1_024, 65_536, 8, 512 << 10);
    }

    private static final Reply OVERLOADED =
            Reply.error("OVERLOADED too many requests: nothing was done, try again later");

    /// Time for requests after which the thread does its other work.
    private static final long WORK_NANOS_MAX = 5_000_000;

    /// A connection's turn ends after so many requests, or so much time.
    private static final int TURN_REQUESTS = 32;
    private static final long TURN_NANOS = 1_000_000;

    /// A longer time between two rounds is a pause or a failover, and counts as this much waiting.
    private static final long GAP_NANOS_MAX = 100_000_000;

    /// Waiting time between two searches for late input.
    private static final long SEARCH_NANOS = 20_000_000;

    /// An overload is over if nothing was refused for this long. Outside of one, a burst may wait twice the limit.
    private static final long CALM_NANOS = 2_000_000_000L;

    /// A burst whose queue shrinks may wait so many times the limit.
    private static final int DRAINING_TIMES = 10;

    /// A waiting connection counts as this much input at least.
    private static final int CONNECTION_BYTES = 2 << 10;

    /// This part of the budget is each user's own, whatever the others have under way.
    private static final int OWN_PARTS = 8;

    /// The connections of one user.
    private static final class Share {
        /// Connections that were idle when their input came. They go first, up to twice the budget:
        /// pipelines that wait for a lost leader must not hold them up.
        final SequencedSet<Place> fresh = new LinkedHashSet<>();
        final SequencedSet<Place> busy = new LinkedHashSet<>();
        int placeCount;
        int underWayCount;
        boolean isBusyTurn;

        /// Every other turn goes to a pipeline with nothing under way, which the fresh ones would starve.
        Place besideFresh() {
            isBusyTurn = !isBusyTurn;
            if (!isBusyTurn || busy.isEmpty()) return fresh.getFirst();
            Place first = busy.getFirst();
            busy.addLast(first);
            return first.ownCount == 0 ? first : fresh.getFirst();
        }
    }

    private final Timers timers;
    private final Limits limits;
    private final Rules rules;
    private final RequestBudget budget;
    private final Map<String, Share> shares = new TreeMap<>();

    /// The users with waiting connections, in the order of their turns.
    private final SequencedSet<Share> rotation = new LinkedHashSet<>();

    /// The connections whose input is to be refused, and that have nothing under way.
    private final SequencedSet<Place> late = new LinkedHashSet<>();

    private final Set<Place> places = new LinkedHashSet<>();

    private long waitNanosMax;
    private int waitingCount;

    /// The most connections that have waited since the queue was empty.
    private int peakCount;

    private int underWayCount;
    private long spentNanos;
    private boolean isRoundDue;
    private boolean isLookDue;

    /// The connection whose turn it is, and what that turn has taken.
    private @Nullable Place running;
    private int turnCount;
    private long turnNanos;

    /// The clock of waiting, which runs only while the queue moves.
    private long clockNanos;
    private long movedNanos;
    private long searchedNanos;
    private long refusedNanos;

    /// @param farthestNanos the longest round trip to another node
    public AdmissionQueue(Timers timers, Limits limits, LongSupplier farthestNanos, Rules rules) {
        this.timers = timers;
        this.limits = limits;
        this.rules = rules;
        budget = new RequestBudget(limits.budgetMin(), limits.budgetMax(), farthestNanos);
        refusedNanos = timers.monotonicNanos() - CALM_NANOS;
    }

    /// Sets the wait after which input is refused; zero for never.
    public void refuseAfter(Duration wait) {
        waitNanosMax = wait.toNanos();
    }

    /// The place of a new connection.
    ///
    /// @param resume has the connection go on with its input
    /// @param unreadBytes the size of that input
    public Place join(String user, Runnable resume, LongSupplier unreadBytes) {
        var place = new Place(resume, unreadBytes);
        place.become(user);
        return place;
    }

    private boolean hasRoom(Share share, boolean isFresh) {
        return underWayCount < budget.size() * (isFresh ? 2 : 1) || share.underWayCount * OWN_PARTS < budget.size();
    }

    private void roundSoon() {
        if (isRoundDue) return;
        isRoundDue = true;
        timers.schedule(1, this::round); // not 0: the sockets and the other timers come first
    }

    private void lookSoon() {
        if (isLookDue) return;
        isLookDue = true;
        timers.schedule(budget.stallNanos() / 4, this::look);
    }

    /// Stops counting stalled requests, which would keep those for healthy partitions out.
    private void look() {
        isLookDue = false;
        long stalledNanos = timers.monotonicNanos() - budget.stallNanos();
        for (Place place : places) {
            if (place.isWaiting) lookSoon();
            if (place.ownCount == 0
                    || place.beganNanos - stalledNanos > 0
                    || !rules.hold(Rule.STALLED_REQUESTS_MAKE_ROOM)) continue;
            place.stalledCount += place.ownCount;
            place.count(0);
        }
    }

    private void round() {
        isRoundDue = false;
        long now = timers.monotonicNanos();
        budget.adapt(now);
        spentNanos = 0;
        while (!late.isEmpty() && spentNanos < WORK_NANOS_MAX / 2)
            late.removeFirst().takeTurn();
        boolean hasMoved = false;
        spentNanos = Math.min(spentNanos, WORK_NANOS_MAX / 2);
        for (Place next; spentNanos < WORK_NANOS_MAX && (next = poll()) != null; hasMoved = true) next.takeTurn();
        if (hasMoved) moved(now);
        if (!late.isEmpty() || spentNanos >= WORK_NANOS_MAX) roundSoon();
    }

    /// The next connection that may begin requests; null if there is none.
    private @Nullable Place poll() {
        for (Share share : rotation) {
            boolean isFresh = !share.fresh.isEmpty();
            if (!hasRoom(share, isFresh)) continue;
            rotation.addLast(share);
            return isFresh ? share.besideFresh() : share.busy.getFirst();
        }
        return null;
    }

    private void moved(long nowNanos) {
        long gap = nowNanos - movedNanos;
        clockNanos += rules.hold(Rule.STANDSTILL_SHEDS_NOTHING) ? Math.min(gap, GAP_NANOS_MAX) : gap;
        movedNanos = nowNanos;
        boolean maySearch = waitNanosMax > 0 && waitingCount > limits.crowd() && rules.hold(Rule.CROWDED_QUEUE_SHEDS);
        if (!maySearch || clockNanos - searchedNanos < SEARCH_NANOS) return;
        searchedNanos = clockNanos;
        boolean isDraining = 10L * waitingCount < 9L * peakCount;
        long bound = waitNanosMax * (nowNanos - refusedNanos < CALM_NANOS ? 1 : isDraining ? DRAINING_TIMES : 2);
        List<Place> waiting = rotation.stream()
                .flatMap(share -> Stream.concat(share.fresh.stream(), share.busy.stream()))
                .toList();
        long backlogBytes = waiting.stream()
                .mapToLong(place -> Math.max(CONNECTION_BYTES, place.unreadBytes.getAsLong()))
                .sum();
        if (backlogBytes < limits.backlogBytes()) return;
        for (Place place : waiting) {
            if (place.waitedNanos + clockNanos - place.sinceNanos <= bound) continue;
            refusedNanos = nowNanos;
            place.dequeue();
            place.isLate = true;
            place.await();
        }
    }

    /// One connection's part in the queue.
    public final class Place {
        private final Runnable resume;
        private final LongSupplier unreadBytes;
        private String user = "";
        private Share share = new Share();

        /// The requests under way that count, and those that have stalled.
        private int ownCount;
        private int stalledCount;

        private boolean isWaiting;

        /// True if the present input is refused.
        private boolean isLate;

        /// True until the present input has had a turn.
        private boolean isNew = true;

        /// The waits of the present input so far, and the beginning of the last one, by the clock of waiting.
        private long waitedNanos;
        private long sinceNanos;

        private long beganNanos;

        private Place(Runnable resume, LongSupplier unreadBytes) {
            this.unreadBytes = unreadBytes;
            this.resume = resume;
        }

        /// Learns of input after all earlier input was taken.
        public void received() {
            waitedNanos = 0;
            isLate = false;
            isNew = true;
        }

        /// True if the next request may begin now, and [#took] is to follow. If not, the connection is resumed later.
        public boolean lets() {
            boolean lets = letsNext();
            if (lets && (!equals(running) || turnCount == 0)) beganNanos = timers.monotonicNanos();
            return lets;
        }

        /// As [#lets], right after [#took], which has read the clock.
        public boolean letsNext() {
            if (isWaiting) return false;
            boolean lets;
            if (!equals(running))
                lets = waitingCount == 0 && !isLate && spentNanos < WORK_NANOS_MAX && hasRoom(share, ownCount == 0);
            else lets = turnNanos < TURN_NANOS && (isLate ? ownCount == 0 : turnCount < TURN_REQUESTS);
            if (!lets) await();
            return lets;
        }

        /// Learns that a request has begun.
        ///
        /// @param busyCount see [#holds]
        public void took(int busyCount) {
            long nanos = timers.monotonicNanos() - beganNanos;
            beganNanos += nanos;
            spentNanos += nanos;
            turnNanos += nanos;
            turnCount++;
            isNew = false;
            holds(busyCount);
        }

        /// Learns the number of the connection's requests that wait for disks or other nodes.
        public void holds(int busyCount) {
            stalledCount = Math.min(stalledCount, busyCount);
            budget.answered(Math.max(0, ownCount + stalledCount - busyCount));
            count(busyCount - stalledCount);
        }

        private void count(int count) {
            int more = count - ownCount;
            ownCount = count;
            share.underWayCount += more;
            underWayCount += more;
            if (more >= 0) return;

            if (isWaiting && isLate && count == 0) late.add(this);
            if (waitingCount > 0 || !late.isEmpty()) roundSoon();
        }

        /// The reply to a command of late input; null if the command is to run. Only commands on keys are refused, and
        /// not `WATCH`: the commands behind the others rely on them.
        public @Nullable Reply refusal(Command command) {
            boolean isRefused = isLate
                    && equals(running)
                    && !command.keys().isEmpty()
                    && !command.is(Command.Flag.PUBSUB)
                    && !command.name().equals("watch");
            return isRefused ? OVERLOADED : null;
        }

        public boolean isWaiting() {
            return isWaiting;
        }

        /// Sets the connection's user.
        public void become(String name) {
            boolean wasWaiting = isWaiting;
            int count = ownCount;
            leave();
            user = rules.hold(Rule.USERS_TAKE_TURNS) ? name : "";
            share = shares.computeIfAbsent(user, _ -> new Share());
            share.placeCount++;
            places.add(this);
            count(count);
            if (wasWaiting) await();
        }

        /// Gives the place up.
        public void leave() {
            dequeue();
            count(0);
            places.remove(this);
            if (--share.placeCount == 0) shares.remove(user);
            share = new Share();
        }

        private void await() {
            isWaiting = true;
            if (isLate) {
                if (ownCount == 0) late.add(this);
            } else {
                if (waitingCount++ == 0) movedNanos = timers.monotonicNanos();
                peakCount = waitingCount == 1 ? 1 : Math.max(peakCount, waitingCount);
                sinceNanos = clockNanos;
                (isNew && ownCount == 0 ? share.fresh : share.busy).add(this);
                rotation.add(share);
            }
            roundSoon();
            lookSoon();
        }

        private void dequeue() {
            isWaiting = false;
            late.remove(this);
            if (!share.fresh.remove(this) && !share.busy.remove(this)) return;
            waitingCount--;
            waitedNanos += clockNanos - sinceNanos;
            if (share.fresh.isEmpty() && share.busy.isEmpty()) rotation.remove(share);
        }

        private void takeTurn() {
            dequeue();
            running = this;
            turnCount = 0;
            turnNanos = 0;
            resume.run();
            running = null;
        }
    }
}
