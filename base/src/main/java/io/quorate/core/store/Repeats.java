package io.quorate.core.store;

/// Tells things that come again and again from those that come rarely, in constant memory.
///
/// Each hash has one place, where another hash replaces it. So nothing counts as repeated among far more things than
/// there are places, where a cache would only keep replacing its contents.
final class Repeats {
    private final int[] hashes;
    private final int[] counts;

    /// @param places a power of two
    Repeats(int places) {
        hashes = new int[places];
        counts = new int[places];
    }

    /// Counts a hash, and returns how often it has come without another one at its place.
    int count(int hash) {
        return count(hash, 1);
    }

    /// As above, for a hash that counts so many times.
    int count(int hash, int times) {
        int place = placeOf(hash);
        if (hashes[place] != hash || counts[place] > Integer.MAX_VALUE - times) counts[place] = 0;
        hashes[place] = hash;
        counts[place] += times;
        return counts[place];
    }

    /// Lowers the count of a hash that was just counted.
    void setBack(int hash, int count) {
        counts[placeOf(hash)] = -count;
    }

    int placeOf(int hash) {
        return hash & hashes.length - 1;
    }
}
