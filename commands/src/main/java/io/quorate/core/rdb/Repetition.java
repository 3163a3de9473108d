package io.quorate.core.rdb;

import io.quorate.core.partition.KeyHash;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;

/// Detects duplicates among many names, with eight bytes of memory for each.
final class Repetition {
    private final LongStream.Builder hashes = LongStream.builder();

    void add(byte[] name) {
        hashes.add(KeyHash.of(name));
    }

    /// Hashes that occur more than once: because of a duplicate or, hardly ever, because two names have the same hash.
    Set<Long> suspects() {
        long[] sorted = hashes.build().sorted().toArray();
        Set<Long> suspects = new TreeSet<>();
        for (int i = 1; i < sorted.length; i++) if (sorted[i] == sorted[i - 1]) suspects.add(sorted[i]);
        return suspects;
    }

    /// Searches the names that have suspected hashes for real duplicates.
    static final class Lineup {
        private final Set<Long> suspects;
        private final Set<byte[]> seen = new TreeSet<>(Arrays::compareUnsigned);

        Lineup(Set<Long> suspects) {
            this.suspects = suspects;
        }

        /// @return whether the name is a duplicate
        boolean hasSeen(byte[] name) {
            return suspects.contains(KeyHash.of(name)) && !seen.add(name);
        }
    }
}
