package io.quorate.cli.migration;

/// A key as it was copied.
///
/// @param digest of value and deadline: that of [Digest#of(String, long)], or of [LargeCollection#digest]
/// @param bytes approximate size of the value; negated for a collection that is read in pieces
record Copied(String key, long digest, int bytes) {
    static Copied inPieces(String key, long digest, long bytes) {
        return new Copied(key, digest, -Math.clamp(bytes, 1, Integer.MAX_VALUE));
    }

    boolean isInPieces() {
        return bytes < 0;
    }
}
