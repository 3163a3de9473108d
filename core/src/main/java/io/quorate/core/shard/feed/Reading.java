package io.quorate.core.shard.feed;

import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.slots.FeedMap.Site;
import io.quorate.core.store.FeedRows.Place;
import io.quorate.core.time.HybridTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One read of a feed: asks all its partitions, in rounds, and merges their events up to the slowest.
///
/// It reads up to the newest event that a partition tells of in the first round. So it finds every write that was
/// acknowledged before it began, unless it is full or a clock is behind.
final class Reading {
    /// What to read.
    ///
    /// @param skipsGap whether to begin at the oldest event that is kept
    /// @param countMax 0 to find only a place: that in front of the oldest event, or else the present one
    /// @param wanted a stamp to read up to, at least
    /// @param isForTail whether to end as soon as there are events, and to ask for news
    record Order(
            Place from,
            Place to,
            boolean skipsGap,
            Selection selection,
            int countMax,
            long wanted,
            int ageMillisMax,
            boolean isForTail) {}

    /// Receives the end of a reading, never inside a call of its owner.
    interface Listener {
        void found(Batch batch);

        /// The feed has ended, or the events behind the reader's place are trimmed.
        void lost();

        void stalled(String error);
    }

    /// Time after which events are returned without those that a slow partition keeps back.
    private static final long PATIENCE_NANOS = 250_000_000;

    /// Time after which a search through events that are not selected returns how far it has come.
    private static final long SEARCH_NANOS = 1_000_000_000;

    /// Time after which the slowest partition is named in an error: more than a failover takes.
    private static final long STALL_NANOS = 5_000_000_000L;

    private static final long RESEND_NANOS = 300_000_000;

    /// The pause before a partition is asked again that could not go on. It doubles.
    private static final long PAUSE_NANOS_MIN = 2_000_000;

    private static final long PAUSE_NANOS_MAX = 100_000_000;
    private static final int COUNT_MIN = 8;
    private static final int BYTES_MIN = 16 << 10;
    private static final String SILENT = "its leader is silent, or none is known";

    /// One partition.
    private static final class Source {
        final int partition;

        /// The events from here that lie behind the frontier.
        final ArrayDeque<Event> ahead = new ArrayDeque<>();

        Place reached;
        int countMax;

        /// The open question, and the shard that it was last sent to.
        FeedMessage.@Nullable Ask asked;

        @Nullable
        ShardId askedShard;

        long askedNanos;
        long pauseNanos = PAUSE_NANOS_MIN;

        /// True if the partition has closed more than it has sent.
        boolean hasMore;

        /// True if its last answer had no room for the next event.
        boolean hasLarge;

        boolean hasAnswered;
        String why = SILENT;

        Source(int partition, Place reached, int countMax) {
            this.partition = partition;
            this.reached = reached;
            this.countMax = countMax;
        }
    }

    private final ShardContext shard;
    private final FeedNetwork network;
    private final Map<Long, Reading> questions;
    private final Order order;
    private final Listener listener;
    private final long beganNanos;
    private final SortedMap<Integer, Source> sources = new TreeMap<>();

    /// The events in front of the frontier, in order.
    private final List<Event> merged = new ArrayList<>();

    private Site site;
    private Place from;

    /// All partitions have sent their events up to here.
    private Place frontier;

    private long mergedBytes;
    private long newest;

    /// The highest time that a partition has closed.
    private long closed;

    /// The stamp to read up to; -1 in the first round.
    private long target;

    private int openCount;
    private boolean isOver;

    /// @param questions the readings of the shard by the ids of their open questions
    Reading(
            ShardContext shard,
            FeedNetwork network,
            Map<Long, Reading> questions,
            Site site,
            Order order,
            Listener listener) {
        this.shard = shard;
        this.network = network;
        this.questions = questions;
        this.site = site;
        this.order = order;
        this.listener = listener;
        beganNanos = shard.env().monotonicNanos();
        from = order.from();
        frontier = from;
        begin();
    }

    private boolean findsPlace() {
        return order.countMax() == 0;
    }

    private Place floor() {
        return Place.before(HybridTime.of(site.feed().floorMillis(), 0));
    }

    /// Starts from the beginning, with the partitions that the feed has now.
    private void begin() {
        forgetQuestions();
        sources.clear();
        merged.clear();
        mergedBytes = 0;
        target = -1;
        if (order.skipsGap()) from = from.later(floor());
        frontier = from;
        if (!findsPlace() && from.isBefore(floor()) && shard.rules().hold(Rule.GAP_IS_REPORTED)) {
            end(Listener::lost);
            return;
        }
        int count = Math.min(
                order.countMax(),
                COUNT_MIN
                        + 3
                                * order.countMax()
                                / (2 * Math.max(1, site.partitions().size())));
        for (int partition : site.partitions()) sources.put(partition, new Source(partition, frontier, count));
        for (Source source : sources.values()) ask(source, sources.size() == 1, 0);
    }

    private void forgetQuestions() {
        for (Source source : sources.values()) if (source.asked != null) questions.remove(source.asked.id());
        openCount = 0;
    }

    /// A place that some partition has reached, whatever the reader's cursor says.
    Place reached() {
        return Place.behind(closed);
    }

    /// Ends the reading without a word to its listener.
    void cancel() {
        isOver = true;
        forgetQuestions();
    }

    private void end(Consumer<Listener> outcome) {
        cancel();
        shard.env().schedule(0, () -> outcome.accept(listener));
    }

    /// Follows a change of the feeds.
    ///
    /// @return false if the answers so far do not count
    private boolean isPlanValid() {
        Site now = shard.partitions().feeds().find(site.number());
        if (now == null) {
            end(Listener::lost);
            return false;
        }
        boolean isSame = now.partitions().equals(site.partitions())
                && now.feed().floorMillis() == site.feed().floorMillis();
        if (isSame || !shard.rules().hold(Rule.FEED_FOLLOWS_SPANS) && !sources.isEmpty()) return true;
        site = now;
        begin();
        return false;
    }

    // ---- Questions ----

    private void ask(Source source, boolean takesLarge, long delayNanos) {
        var range = new FeedMessage.Range(
                findsPlace() ? Place.END : source.reached,
                order.to(),
                order.skipsGap(),
                order.selection(),
                source.countMax,
                Math.max(BYTES_MIN, Batch.BYTES_MAX / (takesLarge ? 2 : sources.size())),
                takesLarge);
        var ask = new FeedMessage.Ask(
                site.number(),
                source.partition,
                network.newId(),
                range,
                Math.max(target, order.wanted()),
                order.ageMillisMax(),
                order.isForTail());
        source.asked = ask;
        questions.put(ask.id(), this);
        openCount++;
        send(source, ask, delayNanos);
    }

    private void send(Source source, FeedMessage.Ask ask, long delayNanos) {
        source.askedNanos = shard.env().monotonicNanos() + delayNanos;
        if (delayNanos > 0) {
            shard.env().schedule(delayNanos, () -> {
                if (questions.containsKey(ask.id())) send(source, ask, 0);
            });
            return;
        }
        source.askedShard = network.leaderOf(source.partition);
        if (source.askedShard != null) network.send(source.askedShard, ask);
    }

    private static long nextPause(Source source) {
        source.pauseNanos = Math.min(2 * source.pauseNanos, PAUSE_NANOS_MAX);
        return source.pauseNanos / 2;
    }

    /// Takes the answer to an open question.
    void receive(FeedMessage.Answer answer) {
        Source source = sources.get(answer.partition());
        if (source == null || source.asked == null || !isPlanValid()) return;
        switch (answer) {
            case FeedMessage.Refused refused -> askAgain(source, source.asked, refused.why());
            case FeedMessage.Found found -> {
                // The keys of a move that this node does not know may have events in a partition that it does not know.
                boolean isAhead =
                        found.marks().spanVersion() > shard.partitions().spanVersion(source.partition);
                if (isAhead && shard.rules().hold(Rule.FEED_FOLLOWS_SPANS))
                    askAgain(source, source.asked, "this node has not learned of a move there yet");
                else take(source, found);
            }
        }
    }

    private void askAgain(Source source, FeedMessage.Ask ask, String why) {
        source.why = why;
        if (source.askedNanos - shard.env().monotonicNanos() <= 0) send(source, ask, nextPause(source));
    }

    private void take(Source source, FeedMessage.Found found) {
        FeedMessage.Marks marks = found.marks();
        questions.remove(found.id());
        source.asked = null;
        openCount--;
        if (source.reached.stamp() <= marks.trimmed() && marks.trimmed() > 0) {
            if (order.skipsGap()) {
                from = from.later(Place.behind(marks.trimmed()));
            } else if (!findsPlace()
                    && source.reached.isBefore(order.to())
                    && shard.rules().hold(Rule.GAP_IS_REPORTED)) {
                end(Listener::lost);
                return;
            }
        }
        source.ahead.addAll(found.events());
        source.hasMore = found.reached().isBefore(order.to().earlier(Place.behind(marks.closed())));
        source.hasLarge = source.hasMore && found.events().isEmpty() && !source.reached.isBefore(found.reached());
        source.reached = source.reached.later(found.reached());
        source.hasAnswered = true;
        source.why = marks.whyBehind();
        newest = Math.max(newest, marks.newest());
        closed = Math.max(closed, marks.closed());
        if (openCount == 0) endRound();
    }

    // ---- Rounds ----

    private void endRound() {
        boolean isFirst = target < 0;
        // Every partition has closed the stamp of a true cursor before.
        if (isFirst && order.to().isBefore(Place.END) && order.to().lastStamp() > closed) {
            end(its -> its.stalled("TRYAGAIN no partition of table " + site.table()
                    + " has reached the cursor of UNTIL: nothing was done"));
            return;
        }
        if (isFirst)
            target = Math.min(Math.max(newest, order.wanted()), order.to().lastStamp());
        merge();
        Place goal = order.to().earlier(Place.behind(target));
        boolean isFull = merged.size() >= order.countMax() || mergedBytes >= Batch.BYTES_MAX;
        if (!findsPlace() && isFull
                || !frontier.isBefore(goal)
                || order.isForTail() && hasWholeStamp()
                || isWorthReturning()) {
            finish();
            return;
        }
        Source slowest = slowest();
        for (Source source : sources.values()) {
            boolean isSlowest = source.equals(slowest);
            if (!source.ahead.isEmpty() || !source.reached.isBefore(goal) || source.hasLarge && !isSlowest) continue;
            if (source.hasMore) source.countMax = Math.min(2 * source.countMax, order.countMax() - merged.size());
            ask(source, isSlowest, source.hasMore || isFirst ? 0 : nextPause(source));
        }
    }

    private Source slowest() {
        return Collections.min(
                sources.values(),
                Comparator.comparing((Source source) -> source.hasAnswered).thenComparing(source -> source.reached));
    }

    /// Moves the frontier to the slowest partition.
    private void merge() {
        frontier = slowest().reached;
        if (!shard.rules().hold(Rule.FEED_AWAITS_ALL))
            for (Source source : sources.values()) frontier = frontier.later(source.reached);
        int known = merged.size();
        for (Source source : sources.values()) {
            while (!source.ahead.isEmpty() && source.ahead.getFirst().place().isBefore(frontier))
                merged.add(source.ahead.remove());
        }
        merged.subList(known, merged.size()).sort(Comparator.comparing(Event::place));
        dropSkipped();
        mergedBytes = merged.stream().mapToLong(Event::weight).sum();
    }

    /// An answer may have moved the oldest place behind events that are merged already.
    private void dropSkipped() {
        if (order.skipsGap()) merged.removeIf(event -> event.place().isBefore(from));
    }

    private boolean hasWholeStamp() {
        return !merged.isEmpty() && merged.getFirst().place().stamp() < frontier.stamp();
    }

    /// True if the reader has waited long enough, and gains something by an answer.
    private boolean isWorthReturning() {
        long waitedNanos = shard.env().monotonicNanos() - beganNanos;
        if (target < 0 || waitedNanos < PATIENCE_NANOS) return false;
        return findsPlace() && order.skipsGap()
                || hasWholeStamp()
                || waitedNanos >= SEARCH_NANOS && slowest().hasMore && from.isBefore(frontier);
    }

    private void finish() {
        dropSkipped();
        Place end = findsPlace() && order.skipsGap() ? from : frontier.later(from);
        Batch batch = Batch.of(merged, end, order.countMax(), newest);
        end(its -> its.found(batch));
    }

    /// Repeats questions, and ends a reading that takes too long.
    void tick() {
        if (isOver || !isPlanValid()) return;
        long now = shard.env().monotonicNanos();
        if (isWorthReturning()) {
            finish();
        } else if (now - beganNanos >= STALL_NANOS) {
            String error = stall();
            end(its -> its.stalled(error));
        } else {
            for (Source source : sources.values()) {
                if (source.asked == null || now - source.askedNanos < 0) continue;
                boolean isSilent = now - source.askedNanos >= RESEND_NANOS;
                if (isSilent) source.why = SILENT;
                if (isSilent || !Objects.equals(source.askedShard, network.leaderOf(source.partition)))
                    send(source, source.asked, 0);
            }
        }
    }

    private String stall() {
        String begin = "TRYAGAIN the change feed of table " + site.table() + " waits for ";
        if (sources.isEmpty()) return begin + "its partitions: nothing was done";
        Source source = sources.values().stream()
                .filter(each -> each.asked != null && each.why.equals(SILENT))
                .findFirst()
                .orElseGet(this::slowest);
        String nodes = String.join(", ", shard.partitions().replicaNames(source.partition));
        return begin + "partition " + PartitionId.of(source.partition).number()
                + (nodes.isEmpty() ? "" : " (on " + nodes + ")") + ": "
                + (source.why.isEmpty() ? whyBehind(source) : source.why)
                + "; the cursor stays valid";
    }

    /// Either the partition's clock is behind, or the time of another partition is ahead of all clocks.
    private String whyBehind(Source source) {
        long behindMillis = HybridTime.millis(target) - HybridTime.millis(source.reached.stamp());
        long aheadSeconds = (HybridTime.millis(target) - shard.env().wallMillis()) / 1_000;
        return "its time is " + behindMillis + " ms behind the newest change"
                + (aheadSeconds > 0
                        ? ", which lies " + aheadSeconds + " s in the future (see CLOCKS; if they are right, send NODE"
                                + " REWIND to a node that has logged time.ahead)"
                        : " (see CLOCKS)");
    }
}
