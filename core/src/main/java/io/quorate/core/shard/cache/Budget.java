package io.quorate.core.shard.cache;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.table.Table;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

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

    /// The part of a table's keys that count as its coldest.
    private static final double COLD = 1.0 / 16;

    /// The longest time for which a table's summary stays the same.
    private static final int SUMMARY_MILLIS = 1_000;

    /// The pause of the eviction after it has found no key that is cold enough.
    private static final int REST_MILLIS = 5;

    final Ranks.Clock clock;
    final Summaries others;

    /// By partition.
    final SortedMap<Integer, Share> shares = new TreeMap<>();

    private final SortedMap<Integer, Report> reports = new TreeMap<>();

    /// The shard's sizes in bytes at the last ticks, the oldest first.
    private final Deque<Long> ownSizes = new ArrayDeque<>();

    private final ShardEnv env;
    private final Rules rules;
    private Table table;
    private Set<Integer> partitions = new TreeSet<>();
    private long othersBytes;
    private boolean mayOthersEvict;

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
        summaryMillis = clock.millis() - SUMMARY_MILLIS;
        restMillis = clock.millis() - REST_MILLIS;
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
        if (now.capacity().eviction() != table.capacity().eviction()) {
            shares.clear();
            others.clear();
        }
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
    ///
    /// @param comparesKeys false while older programs may take part, which shrink in proportion to their sizes
    void tick(boolean comparesKeys) {
        reports.keySet().removeAll(shares.keySet());
        othersBytes = reports.values().stream().mapToLong(Report::bytes).sum();
        mayOthersEvict = reports.values().stream().anyMatch(Report::mayEvict);
        others.tick(shares.values().stream().mapToLong(Share::evictableCount).sum());
        part = (double) Math.max(1, shares.size()) / Math.max(1, partitions.size());
        duty = 0;
        measure();
        if (shares.size() >= partitions.size()) {
            coldness = Long.MIN_VALUE;
            summary = Summary.NONE;
            quota = bound();
            goal = bound();
            limit = (1 + SLACK) * bound();
        } else {
            divide(comparesKeys);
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

    private void divide(boolean comparesKeys) {
        double own = (double) ownBytes();
        double total = (double) bytes();
        double growth = (double) Math.min(growths.getFirst(), growths.getLast()); // as late as that of the others
        if (comparesKeys && growth > 0) part = Math.max(part, growth / (growth + (double) others.sum(Summary::growth)));
        double unheard =
                Math.max(0, own - (double) ownSizes.getFirst()) * (1 / part - 1); // as if they grew as this one does
        quota = own + Math.max((bound() - total - unheard) / 4, STEP * bound()) * part;
        goal = own + Math.max(0, bound() - total) * part / 2;
        if (comparesKeys) {
            compareKeys(total - FULL * bound());
            goal -= duty;
            limit = own + ((1 + 2 * SLACK) * bound() - total) * part / 2;
        } else {
            if (total >= FULL * bound()) goal = own * FULL * bound() / total + (1 - FULL) * bound() * part;
            limit = goal + SLACK * bound() * part;
        }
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

    Answer admit() {
        long own = ownBytes();
        long total = own + othersBytes;
        if (!mayOthersEvict && shares.values().stream().noneMatch(Share::mayEvict)) {
            if (total >= bound() && rules.hold(Rule.FULL_TABLE_REFUSES)) return Answer.REFUSE;
            return own > quota ? Answer.WAIT : Answer.GO;
        }
        return own > limit || total > (1 + 2 * SLACK) * bound() ? Answer.WAIT : Answer.GO;
    }
}
