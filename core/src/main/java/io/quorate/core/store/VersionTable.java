package io.quorate.core.store;

import org.jspecify.annotations.Nullable;

/// Versions by their keys, in a hash table without an object for each entry. Nothing is ever removed.
final class VersionTable {
    /// A power of two.
    private static final int FIRST_SLOTS = 16;

    /// The hash of the key in each used slot: a search reads no other objects than the one that it finds.
    private int[] hashes = new int[FIRST_SLOTS];

    private @Nullable Version[] versions = new Version[FIRST_SLOTS];
    private int count;

    /// The version of a row; null if there is none.
    @Nullable
    Version get(RowKey key) {
        return versions[slotOf(key)];
    }

    /// @return true if it replaces a version
    boolean put(Version version) {
        int slot = slotOf(version.key);
        boolean isThere = versions[slot] != null;
        versions[slot] = version;
        hashes[slot] = version.key.hashCode();
        if (!isThere && ++count > versions.length / 2) grow();
        return isThere;
    }

    /// The slot of a row, or the free one that it would get.
    private int slotOf(RowKey key) {
        int hash = key.hashCode();
        int mask = versions.length - 1;
        int slot = hash & mask;
        for (Version each; (each = versions[slot]) != null; slot = slot + 1 & mask) {
            if (hashes[slot] == hash && each.key.equals(key)) break;
        }
        return slot;
    }

    private void grow() {
        int[] formerHashes = hashes;
        @Nullable Version[] former = versions;
        hashes = new int[2 * former.length];
        versions = new Version[2 * former.length];
        int mask = versions.length - 1;
        for (int i = 0; i < former.length; i++) {
            if (former[i] == null) continue;
            int slot = formerHashes[i] & mask;
            while (versions[slot] != null) slot = slot + 1 & mask;
            versions[slot] = former[i];
            hashes[slot] = formerHashes[i];
        }
    }
}
