package io.quorate.core.shard.cache;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Table;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// The size of a table with a bound, as one shard knows it, and the part of the bound that the shard may use.
///
/// Other shards report with a delay. So between two ticks a shard takes only its part of the free room, and in a full
/// table all shards shrink in proportion to their sizes.
final class Budget {
    /// The decision on a write that may add data.
    enum Answer {
        GO,
        WAIT,
        REFUSE
    }

    /// The state of a partition that another shard leads.
    record Report(long epoch, long bytes, boolean mayEvict) {}

    /// The part of the bound from which keys are evicted. The rest lets busy shards grow at the cost of others.
    private static final double FULL = 0.98;

    /// The part of the bound by which writes may run ahead of the eviction, and of the reports.
    private static final double SLACK = 0.03;

    /// The part of the bound that is freed beyond need, so that keys are evicted in batches.
    private static final double BATCH = 0.002;

    /// Where nothing can be evicted, the part of the bound by which all shards together may grow in a tick in any case.
    private static final double STEP = 0.005;

    /// Ticks for which the growth of other shards may be unknown here.
    private static final int UNHEARD_TICKS = 4;

    final Ranks.Clock clock = new Ranks.Clock();

    /// By partition.
    final SortedMap<Integer, Share> shares = new TreeMap<>();

    private final SortedMap<Integer, Report> reports = new TreeMap<>();

    /// The shard's sizes in bytes at the last ticks, the oldest first.
    private final Deque<Long> ownSizes = new ArrayDeque<>();

    private final Rules rules;
    private Table table;
    private Set<Integer> partitions = new TreeSet<>();
    private long othersBytes;
    private boolean mayOthersEvict;

    /// This shard's part of the table's partitions, 0 to 1.
    private double part = 1;

    /// The most that this shard's partitions should hold until the next tick.
    private double goal = Double.MAX_VALUE;

    /// The same where nothing can be evicted.
    private double quota = Double.MAX_VALUE;

    Budget(Table table, Rules rules) {
        this.rules = rules;
        this.table = table;
    }

    Table table() {
        return table;
    }

    int partitionCount() {
        return partitions.size();
    }

    boolean liesIn(int partition) {
        return partitions.contains(partition);
    }

    void follow(Table now, Set<Integer> its) {
        if (now.capacity().eviction() != table.capacity().eviction()) shares.clear();
        table = now;
        partitions = its;
        shares.keySet().retainAll(its);
        reports.keySet().retainAll(its);
    }

    void hear(int partition, Report report) {
        if (liesIn(partition) && rules.hold(Rule.SIZE_COUNTS_ALL_LEADERS))
            reports.merge(partition, report, (known, next) -> next.epoch() < known.epoch() ? known : next);
    }

    /// Gives up the share of a partition, and keeps its size until the next leader reports.
    void leave(int partition) {
        Share share = shares.remove(partition);
        if (share != null && !share.meter.isFlushed())
            reports.put(partition, new Report(share.meter.epoch, share.bytes(), false));
    }

    void lead(int partition, Share share) {
        Report former = reports.remove(partition);
        share.formerBytes = former == null ? 0 : former.bytes();
        shares.put(partition, share);
    }

    /// Divides the bound anew.
    void tick() {
        reports.keySet().removeAll(shares.keySet());
        othersBytes = reports.values().stream().mapToLong(Report::bytes).sum();
        mayOthersEvict = reports.values().stream().anyMatch(Report::mayEvict);
        part = (double) Math.max(1, shares.size()) / Math.max(1, partitions.size());
        clock.tick(
                shares.values().stream().mapToLong(share -> share.ranks.count()).sum());

        double own = (double) ownBytes();
        double total = own + (double) othersBytes;
        ownSizes.add(ownBytes());
        if (ownSizes.size() > UNHEARD_TICKS) ownSizes.removeFirst();
        double unheard =
                Math.max(0, own - (double) ownSizes.getFirst()) * (1 / part - 1); // as if they grew as this one does
        quota = part >= 1 ? bound() : own + Math.max((bound() - total - unheard) / 4, STEP * bound()) * part;
        if (part >= 1) goal = bound();
        else if (total < FULL * bound()) goal = own + (bound() - total) * part / 2;
        else goal = own * FULL * bound() / total + (1 - FULL) * bound() * part;
    }

    private double bound() {
        return (double) table.capacity().bytesMax();
    }

    long ownBytes() {
        long bytes = 0;
        for (Share share : shares.values()) bytes += share.bytes();
        return bytes;
    }

    /// The size of the whole table.
    long bytes() {
        return ownBytes() + othersBytes;
    }

    /// True if this shard should evict keys.
    boolean isOver() {
        long own = ownBytes();
        return table.capacity().evicts() && own > goal && own + othersBytes > FULL * bound();
    }

    /// The bytes that an eviction under way has yet to free.
    long excess() {
        return (long) ((double) ownBytes() - goal + BATCH * bound() * part);
    }

    Answer admit() {
        long own = ownBytes();
        long total = own + othersBytes;
        if (!mayOthersEvict && shares.values().stream().noneMatch(Share::mayEvict)) {
            if (total >= bound() && rules.hold(Rule.FULL_TABLE_REFUSES)) return Answer.REFUSE;
            return own > quota ? Answer.WAIT : Answer.GO;
        }
        boolean isAhead = own > goal + SLACK * bound() * part;
        return isAhead || total > (1 + 2 * SLACK) * bound() ? Answer.WAIT : Answer.GO;
    }
}
