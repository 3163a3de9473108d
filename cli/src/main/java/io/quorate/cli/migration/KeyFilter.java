package io.quorate.cli.migration;

import java.util.BitSet;

/// A Bloom filter of names, in 16 MiB. Among a million names, it takes one of 90,000 others for one of them.
final class KeyFilter {
    private static final int INDEX_BITS = 27;
    private static final int PROBES = 3;
    private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

    private final BitSet bits = new BitSet();

    void add(String key) {
        long hash = hash(key);
        for (int probe = 0; probe < PROBES; probe++) bits.set(index(hash, probe));
    }

    boolean mayHave(String key) {
        long hash = hash(key);
        for (int probe = 0; probe < PROBES; probe++) if (!bits.get(index(hash, probe))) return false;
        return true;
    }

    private static long hash(String key) {
        long hash = key.length();
        for (int i = 0; i < key.length(); i++) hash = Long.rotateLeft((hash ^ key.charAt(i)) * MULTIPLIER, 29);
        return hash;
    }

    private static int index(long hash, int probe) {
        return (int) (Long.rotateLeft(hash, 21 * probe) * MULTIPLIER >>> Long.SIZE - INDEX_BITS);
    }
}
