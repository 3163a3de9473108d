package io.quorate.core.shard.cache;

import io.quorate.core.store.Head;
import io.quorate.core.table.Eviction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntSupplier;

/// How cold the keys are that a table may evict. Without room for all of them it remembers the warmer ones.
final class Ranks {
    /// The coldness of a key that is not remembered.
    private static final long COLDEST = Long.MAX_VALUE;

    /// Keys that are compared when one has to be forgotten.
    private static final int COMPARED = 4;

    /// The age of a key that a new leader finds, in uses of other keys.
    private static final int FOUND_AGE = 1 << 30;

    private static final int USES_MAX = Short.MAX_VALUE;

    /// The time of a table on one shard, so that the ranks of its partitions can be compared.
    static final class Clock {
        /// Uses for each key after which all frequencies are halved.
        private static final int USES_OF_EPOCH = 32;

        private int useCount;
        private int epoch;
        private long usesInEpoch;

        /// Begins a new epoch if that is due.
        void tick(long keyCount) {
            if (usesInEpoch <= USES_OF_EPOCH * keyCount) return;
            usesInEpoch = 0;
            epoch++;
        }
    }

    /// A key that may be evicted.
    record Candidate(long spot, long coldness) {}

    private final Eviction eviction;
    private final Clock clock;
    private final IntSupplier countMax;

    /// By the policy: the time of the last use, `| uses u16 | epoch u16 |`, or the deadline in seconds.
    private final Spots ranks = new Spots();

    private boolean hasForgotten;

    Ranks(Eviction eviction, Clock clock, IntSupplier countMax) {
        this.eviction = eviction;
        this.clock = clock;
        this.countMax = countMax;
    }

    int count() {
        return ranks.count();
    }

    boolean hasForgotten() {
        return hasForgotten;
    }

    /// Takes note of a key that was written, or found.
    void put(long spot, Head head, boolean isWritten) {
        long former = ranks.get(spot);
        boolean isKept = former != Spots.NONE && (!isWritten || isByFrequency()); // the request has counted as a use
        if (eviction == Eviction.TTL) set(spot, (int) Math.min(head.deadlineMillis() / 1_000, 0xffff_ffffL));
        else if (!isKept && isWritten) set(spot, used(Spots.NONE));
        else if (!isKept) set(spot, isByFrequency() ? clock.epoch & 0xffff : clock.useCount - FOUND_AGE);
    }

    /// Takes note of a request for a key, which need not exist.
    ///
    /// @param knowsAll true if each key that exists has a rank
    void use(long spot, boolean knowsAll) {
        long former = ranks.get(spot);
        if (eviction != Eviction.TTL && (former != Spots.NONE || !knowsAll)) set(spot, used(former));
    }

    void remove(long spot) {
        ranks.remove(spot);
    }

    private boolean isByFrequency() {
        return eviction == Eviction.LFU || eviction == Eviction.VOLATILE_LFU;
    }

    private int used(long former) {
        clock.usesInEpoch++;
        if (!isByFrequency()) return ++clock.useCount;
        int uses = former == Spots.NONE ? 0 : usesOf((int) former);
        return Math.min(USES_MAX, uses + 1) << 16 | clock.epoch & 0xffff;
    }

    private int usesOf(int rank) {
        return rank >>> 16 >>> Math.min(16, clock.epoch - rank & 0xffff);
    }

    private void set(long spot, int rank) {
        ranks.put(spot, rank);
        if (ranks.count() <= countMax.getAsInt()) return;
        hasForgotten = true;
        ranks.remove(Collections.max(sample(COMPARED), Comparator.comparingLong(Candidate::coldness))
                .spot());
    }

    /// The higher it is, the sooner a key is evicted.
    long coldness(long spot) {
        long rank = ranks.get(spot);
        return rank == Spots.NONE ? COLDEST : coldnessOf(spot, (int) rank);
    }

    private long coldnessOf(long spot, int rank) {
        return switch (eviction) {
            case LRU, VOLATILE_LRU -> Integer.toUnsignedLong(clock.useCount - rank);
            case LFU, VOLATILE_LFU -> -usesOf(rank);
            case TTL -> -Integer.toUnsignedLong(rank);
            case RANDOM, VOLATILE_RANDOM, NONE -> Long.rotateLeft(spot * (2L * clock.useCount + 1), 32) >> 1;
        };
    }

    /// The next keys in turn.
    List<Candidate> sample(int count) {
        List<Candidate> sample = new ArrayList<>();
        ranks.visit(count, (spot, rank) -> sample.add(new Candidate(spot, coldnessOf(spot, rank))));
        return sample;
    }
}
