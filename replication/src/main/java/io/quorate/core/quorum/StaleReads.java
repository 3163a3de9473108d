package io.quorate.core.quorum;

import io.quorate.core.table.LeaderlessFigures;
import java.util.List;
import java.util.random.RandomGenerator;

/// Simulates reads that clients begin when a write is acknowledged: probabilistically bounded staleness.
///
/// A read misses the write if it reaches each of its replicas before the write does. A random part of a round trip is
/// the way there. The client is as far from a replica as the nearest other replica is.
///
/// @see <a href="https://arxiv.org/abs/1204.6082">Bailis et al. 2012, model "WARS"</a>
///
/// @param writes the newest writes, at least one
/// @param readers number of replicas that a read asks, drawn out of all that can be reached
record StaleReads(List<TimedWrite> writes, int readers, RandomGenerator random) {
    /// Predicts the outcome of many reads. Each draws its delays from all writes.
    void predict(int readCount, LeaderlessFigures into) {
        for (int i = 0; i < readCount; i++) into.predicted(lateNanos(any(), true));
    }

    /// True if a read misses one write, by the delays of this write.
    boolean isMissed(TimedWrite write) {
        return lateNanos(write, false) > 0;
    }

    private TimedWrite any() {
        return writes.get(random.nextInt(writes.size()));
    }

    /// The time by which a read is too early to find a write; 0 if it finds it.
    private long lateNanos(TimedWrite write, boolean isDrawn) {
        long late = Long.MAX_VALUE;
        int left = 1; // this node
        for (long trip : write.tripNanos()) if (trip != TimedWrite.NOT_ASKED) left++;
        int wanted = Math.min(readers, left);
        if (random.nextInt(left--) < wanted) return 0;
        for (int i = 0; i < write.tripNanos().length && wanted > 0; i++) {
            long trip = write.tripNanos()[i];
            if (trip == TimedWrite.NOT_ASKED || random.nextInt(left--) >= wanted) continue;
            wanted--;
            if (write.isHolder()[i]) return 0;
            long drawn = isDrawn ? any().tripNanos()[i] : trip;
            long arrival = part(drawn == TimedWrite.NOT_ASKED ? trip : drawn);
            late = Math.min(late, arrival - write.ackNanos() - part(any().nearestNanos()));
        }
        return Math.max(0, late);
    }

    private long part(long tripNanos) {
        return (long) (random.nextDouble() * tripNanos);
    }
}
