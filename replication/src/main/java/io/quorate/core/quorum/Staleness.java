package io.quorate.core.quorum;

import io.quorate.core.identity.NodeId;
import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Stamp;
import io.quorate.core.partition.KeyHash;
import io.quorate.core.quorum.QuorumMessage.Ask;
import io.quorate.core.quorum.QuorumMessage.Reply;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.LeaderlessFigures;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// Measures how late other replicas get this node's writes, on a small sample of them.
///
/// Right behind a sampled write, each other replica is asked for it. The question travels as long as the write, but is
/// answered before the write is durable. It cannot miss the write, because frames between two nodes keep their order; a
/// client's read comes by another way and can. So [StaleReads] decides by the delays.
final class Staleness {
    /// Least time between two sampled writes to the partition.
    private static final int PAUSE_MILLIS = 5_000;
    /// Number of writes that are kept: under load those of the last minutes.
    private static final int WRITES_MAX = 32;
    /// Simulated reads for each write that is kept.
    private static final int READS_EACH = 8;

    private final Site site;
    /// Another one for each partition, or the reads of a node's partitions would all draw the same replicas.
    private final long seed;

    private final SplittableRandom random;
    private final long pauseNanos;
    private final List<TimedWrite> newest = new ArrayList<>();
    /// For each of the newest writes, whether a read would have missed it.
    private final List<Boolean> missed = new ArrayList<>();

    private List<NodeId> replicas = List.of();
    private int readers;
    private int writers;
    private long dueNanos;

    Staleness(Site site) {
        this.site = site;
        seed = KeyHash.of(site.rows.leaves().from(0).bytes());
        random = new SplittableRandom(seed + site.self.node().value() + site.self.start());
        pauseNanos = site.rules.limit(PAUSE_MILLIS, 50) * 1_000_000L;
        dueNanos = site.env.monotonicNanos();
    }

    /// Sets how many replicas the table's reads and writes need.
    void terms(int readersNow, int writersNow) {
        if (readersNow == readers && writersNow == writers) return;
        readers = readersNow;
        writers = writersNow;
        forget();
    }

    /// True if a read may miss a write that was acknowledged before.
    ///
    /// @param holders number of replicas that had it then
    boolean isPossible(int holders) {
        return readers + holders <= site.seats().current().size();
    }

    private void forget() {
        newest.clear();
        missed.clear();
    }

    /// Decides whether a write is measured.
    ///
    /// @param wanted number of replicas that must have the write
    /// @return null for most writes
    @Nullable
    Probe sample(Rowset rows, int wanted) {
        List<NodeId> current = site.seats().current();
        if (wanted != writers || !isPossible(wanted)) return null;
        long now = site.env.monotonicNanos();
        if (now < dueNanos) return null;
        dueNanos = now + pauseNanos;
        if (!current.equals(replicas)) {
            replicas = current;
            forget();
        }
        Map.Entry<RowKey, Cell> first = rows.cells().entrySet().iterator().next();
        return new Probe(first.getKey(), first.getValue().newest(), now);
    }

    /// Adds what was measured, and a prediction from it.
    void measured(LeaderlessFigures into) {
        if (newest.isEmpty()) return;
        missed.forEach(into::measured);
        new StaleReads(newest, readers, new SplittableRandom(seed)).predict(READS_EACH * newest.size(), into);
    }

    private void add(TimedWrite write) {
        if (newest.size() == WRITES_MAX) {
            newest.removeFirst();
            missed.removeFirst();
        }
        newest.add(write);
        missed.add(new StaleReads(newest, readers, random).isMissed(write));
    }

    /// A write that is measured.
    final class Probe {
        private static final long ACK_MISSING = -1;

        private final List<NodeId> asked = replicas;
        private final RowKey row;
        private final Stamp stamp;
        private final long sentNanos;
        private final long[] tripNanos;
        private final boolean[] isHolder;
        private long ackNanos = ACK_MISSING;
        private int openCount;

        private Probe(RowKey row, Stamp stamp, long sentNanos) {
            this.row = row;
            this.stamp = stamp;
            this.sentNanos = sentNanos;
            int others = asked.size() - (asked.contains(site.node()) ? 1 : 0);
            tripNanos = new long[others];
            isHolder = new boolean[others];
            Arrays.fill(tripNanos, TimedWrite.NOT_ASKED);
        }

        /// Asks the other replicas, right behind the write.
        void begin() {
            int index = 0;
            for (NodeId node : asked) {
                if (node.equals(site.node())) continue;
                if (site.env.isReachable(node)) {
                    openCount++;
                    ask(node, index);
                }
                index++;
            }
        }

        private void ask(NodeId node, int index) {
            site.ask(node, new Ask.Has(row, stamp), reply -> answered(node, index, reply));
        }

        private void answered(NodeId node, int index, Optional<Reply> reply) {
            long passed = site.env.monotonicNanos() - sentNanos;
            boolean isOver = passed >= site.config.answerTime().toNanos();
            if (!isOver && reply.isPresent() && reply.get() instanceof Reply.Has(boolean isThere) && !isThere) {
                site.env.schedule(passed, () -> ask(node, index)); // the write was lost, and is sent again
                return;
            }
            if (reply.isPresent() || site.env.isReachable(node)) tripNanos[index] = passed;
            openCount--;
            endIfComplete();
        }

        /// The client is told that the write is done.
        void acknowledged(SortedSet<NodeId> holders) {
            ackNanos = site.env.monotonicNanos() - sentNanos;
            int index = 0;
            for (NodeId node : asked) if (!node.equals(site.node())) isHolder[index++] = holders.contains(node);
            endIfComplete();
        }

        private void endIfComplete() {
            if (openCount > 0 || ackNanos == ACK_MISSING || !asked.equals(replicas)) return;
            var write = new TimedWrite(ackNanos, tripNanos, isHolder);
            if (write.nearestNanos() != Long.MAX_VALUE) add(write);
        }
    }
}
