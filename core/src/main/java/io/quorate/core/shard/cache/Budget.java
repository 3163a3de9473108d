package io.quorate.core.shard.cache;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.table.Table;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// The size of a table with a bound, as one shard knows it, and the part of the bound that the shard may use.
///
/// Other shards report with a delay. So between two ticks a shard takes only its part of the free room. In a full table
/// the shards that have the coldest keys make room. A shard that grows faster than they do may evict for itself, but
/// only keys that are as cold; else its writers wait.
final class Budget {
    /// The decision on a write that may add data.
    enum Answer {
        GO,
        WAIT,
        /// Wait until keys are counted.
        COUNT,
        REFUSE
    }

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

    /// The part of a table's keys that count as its coldest.
    private static final double COLD = 1.0 / 16;

    /// The longest time for which a table's summary stays the same.
    private static final int SUMMARY_MILLIS = 1_000;

    /// The pause of the eviction after it has found no key that is cold enough.
    private static final int REST_MILLIS = 5;

    /// The time for which writes to a quota of unknown size wait for its count.
    private static final int COUNT_MILLIS = 2_000;

    /// The part of the bound by which such a quota may grow if the count takes longer.
    private static final double BLIND = 0.01;

    private static final int NEW_MILLIS = 1_000;

    final Ranks.Clock clock;
    final Summaries others;

    /// By partition.
    final SortedMap<Integer, Share> shares = new TreeMap<>();

    private final Reports reports;
    private final int bornMillis;

    /// The shard's sizes in bytes at the last ticks, the oldest first.
    private final Deque<Long> ownSizes = new ArrayDeque<>();

    private final ShardEnv env;
    private final Rules rules;
    private Table table;
    private Reports.Sum sum = Reports.Sum.NONE;
    private long othersBytes;

    /// True if a write has met the table since its size is unknown, and the time of the first.
    private boolean hasWaited;

    private int waitMillis;

    /// This shard's part of the table's partitions, or of its growth if that is more; 0 to 1.
    private double part = 1;

    /// The most that this shard's partitions should hold until the next tick.
    private double goal = Double.MAX_VALUE;

    /// The same where nothing can be evicted.
    private double quota = Double.MAX_VALUE;

    /// The size from which this shard's writers wait for the eviction.
    private double limit = Double.MAX_VALUE;

    /// The bytes that this shard has yet to free for the table, whatever its own size.
    private double duty;

    private long coldness = Long.MIN_VALUE;
    private Summary summary = Summary.NONE;
    private int summaryMillis;
    private int restMillis;
    private long evictedBytes;
    private long lastBytes;
    private long peakBytes;

    /// The values of [Summary#growth] at the last ticks, the oldest first.
    private final Deque<Long> growths = new ArrayDeque<>(Collections.nCopies(UNHEARD_TICKS, 0L));

    /// The ticks for which the eviction has not got on, as when the coldest keys are watched, or have no leader.
    private int stalledTicks;

    Budget(Table table, ShardEnv env, Rules rules) {
        this.rules = rules;
        this.env = env;
        this.table = table;
        clock = new Ranks.Clock(env);
        others = new Summaries(clock);
        reports = new Reports(clock);
        bornMillis = clock.millis();
        summaryMillis = clock.millis() - SUMMARY_MILLIS;
        restMillis = clock.millis() - REST_MILLIS;
    }

    Table table() {
        return table;
    }

    int partitionCount() {
        return reports.partitions().size();
    }

    boolean liesIn(int partition) {
        return reports.partitions().contains(partition);
    }

    /// True while other shards may not have had this budget yet, and so have dropped its reports.
    boolean isNew() {
        return Integer.toUnsignedLong(clock.millis() - bornMillis) < NEW_MILLIS;
    }

    /// @param spansIndex the highest span version in the metadata that name these partitions
    void follow(Table now, Set<Integer> its, long spansIndex) {
        boolean hasOtherPolicy = now.capacity().eviction() != table.capacity().eviction();
        if (hasOtherPolicy) others.clear();
        for (int partition : List.copyOf(shares.keySet()))
            if (hasOtherPolicy || !its.contains(partition)) leave(partition);
        table = now;
        reports.follow(its, spansIndex);
        sumUp();
    }

    void hear(int partition, Report report) {
        if (rules.hold(Rule.SIZE_COUNTS_ALL_LEADERS)) reports.hear(partition, report);
        else reports.hear(partition, Report.of(0, Report.NO_VERSION, 0, false));
    }

    /// Gives up the share of a partition, and keeps its size until the next leader reports.
    void leave(int partition) {
        Share share = shares.remove(partition);
        if (share != null && !share.meter.isFlushed())
            reports.hear(partition, share.report().ended());
    }

    void lead(int partition, Share share) {
        shares.put(partition, share);
        share.count(reports.take(partition));
    }

    /// The reports on the partitions that this shard leads.
    SortedMap<Integer, Report> ownReports() {
        SortedMap<Integer, Report> own = new TreeMap<>();
        shares.forEach((partition, share) -> own.put(partition, share.report()));
        return own;
    }

    /// Takes in the reports, and the changes of the shares.
    void sumUp() {
        sum = reports.sum(ownReports());
        othersBytes = table.capacity().evicts() ? sum.foundBytes() : sum.bytes();
        if (sum.basis() == Report.Basis.NONE) return;
        hasWaited = false;
        shares.values().forEach(Share::settle);
    }

    /// Divides the bound anew.
    void tick() {
        sumUp();
        others.tick(shares.values().stream().mapToLong(Share::evictableCount).sum());
        part = (double) Math.max(1, shares.size()) / Math.max(1, partitionCount());
        duty = 0;
        measure();
        if (shares.size() >= partitionCount()) {
            coldness = Long.MIN_VALUE;
            summary = Summary.NONE;
            quota = bound();
            goal = bound();
            limit = (1 + SLACK) * bound();
        } else {
            divide();
        }
        lastBytes = bytes();
    }

    private void measure() {
        long added = ownSizes.isEmpty() ? 0 : Math.max(0, ownBytes() + evictedBytes - ownSizes.getLast());
        evictedBytes = 0;
        growths.add(growths.getLast() * 3 / 4 + added);
        growths.removeFirst();
        ownSizes.add(ownBytes());
        if (ownSizes.size() > UNHEARD_TICKS) ownSizes.removeFirst();
        peakBytes = peakBytes();
    }

    private void divide() {
        double own = (double) ownBytes();
        double total = (double) bytes();
        double growth = (double) Math.min(growths.getFirst(), growths.getLast()); // as late as that of the others
        if (growth > 0) part = Math.max(part, growth / (growth + (double) others.sum(Summary::growth)));
        double unheard =
                Math.max(0, own - (double) ownSizes.getFirst()) * (1 / part - 1); // as if they grew as this one does
        quota = own + Math.max((bound() - total - unheard) / 4, STEP * bound()) * part;
        goal = own + Math.max(0, bound() - total) * part / 2;
        compareKeys(total - FULL * bound());
        goal -= duty;
        limit = own + ((1 + 2 * SLACK) * bound() - total) * part / 2;
    }

    /// Finds the table's coldest keys, and this shard's part in freeing some bytes.
    private void compareKeys(double excess) {
        boolean isDue = excess > 0 && table.capacity().evicts();
        boolean isStalled = bytes() == lastBytes || bytes() > lastBytes && bytes() > (1 + 1.5 * SLACK) * bound();
        stalledTicks = isDue && isStalled ? stalledTicks + 1 : stalledTicks / 2;
        boolean isOld = Integer.toUnsignedLong(clock.millis() - summaryMillis) >= SUMMARY_MILLIS;
        if (!isDue && !isOld && bytes() == lastBytes) return;
        summary = Summary.of(shares.values(), clock, growths.getLast());
        summaryMillis = clock.millis();
        double cold = Math.max(COLD, excess / (double) Math.max(1, bytes()))
                + COLD / 2 * Math.max(0, stalledTicks - 2 * UNHEARD_TICKS);
        Summaries.Coldest coldest =
                others.coldest(summary, cold, table.capacity().eviction());
        coldness = coldest.coldness();
        if (!isDue || summary.keyCount() == 0) return;

        // Half of the excess is left to the next tick, because other shards may have freed it already.
        double keyBytes = (double) ownBytes() / (double) summary.keyCount();
        duty = coldest.ownPart() * Math.max(excess, keyBytes) / 2;
        // A part of a key is drawn by lot, or each shard would evict a whole one.
        if (duty < keyBytes) duty = (double) (env.random() >>> 11) / (1L << 53) * keyBytes < duty ? keyBytes : 0;
        duty = Math.min(duty, excess);
    }

    /// This shard's newest summary; [Summary#NONE] if no other shard needs one.
    Summary summary() {
        return summary;
    }

    /// The least coldness of the keys that may be evicted now.
    long coldness() {
        return coldness;
    }

    void evicted(long bytes) {
        evictedBytes += bytes;
        duty -= (double) bytes;
    }

    /// Has the eviction pause.
    void rest() {
        restMillis = clock.millis();
    }

    long peakBytes() {
        return Math.max(peakBytes, bytes());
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

    /// As [#bytes], but with the best estimate for the partitions that are being counted.
    long estimatedBytes() {
        return shares.values().stream().mapToLong(Share::estimatedBytes).sum() + sum.bytes();
    }

    /// True if this shard should evict keys.
    boolean isOver() {
        long own = ownBytes();
        return table.capacity().evicts()
                && (own > goal || duty > 0)
                && own + othersBytes > FULL * bound()
                && Integer.toUnsignedLong(clock.millis() - restMillis) >= REST_MILLIS;
    }

    /// The bytes that an eviction under way has yet to free.
    long excess() {
        return (long) Math.ceil(Math.max(duty, (double) ownBytes() - goal + BATCH * bound() * part));
    }

    private boolean mayEvict() {
        return sum.mayEvict() || shares.values().stream().anyMatch(Share::mayEvict);
    }

    boolean isFull() {
        return bytes() >= bound() && !mayEvict();
    }

    /// True if a quota whose keys are being counted may be full.
    private boolean needsCount(long total) {
        long blind = sum.blindBytes()
                + shares.values().stream().mapToLong(Share::blindBytes).sum();
        if (total + blind >= bound()) return true;
        if (sum.basis() != Report.Basis.NONE) return false;
        if (!hasWaited) waitMillis = clock.millis();
        hasWaited = true;
        return Integer.toUnsignedLong(clock.millis() - waitMillis) < COUNT_MILLIS || blind > BLIND * bound();
    }

    Answer admit() {
        long own = ownBytes();
        long total = own + othersBytes;
        if (sum.basis() != Report.Basis.COUNT && !table.capacity().evicts() && needsCount(total)) return Answer.COUNT;
        if (!mayEvict()) {
            if (total >= bound() && rules.hold(Rule.FULL_TABLE_REFUSES)) return Answer.REFUSE;
            return own > quota ? Answer.WAIT : Answer.GO;
        }
        return own > limit || total > (1 + 2 * SLACK) * bound() ? Answer.WAIT : Answer.GO;
    }
}
