package io.quorate.core.command;

/// The bounds by which Redis chooses the encoding of a value: see [ValueType#encoding]. Here a collection has
/// one form, whatever the bounds; only estimates ([HyperLogLog]) have two.
public final class Encodings {
    /// The sizes up to which Redis packs a value.
    ///
    /// @param hashEntries most fields of a packed hash
    /// @param hashBytes longest field or value of one
    /// @param numbers most members of a set of whole numbers that is packed as such
    /// @param setEntries most members of another packed set
    /// @param setBytes longest member of one
    /// @param sortedSetEntries most members of a packed sorted set
    /// @param sortedSetBytes longest member of one
    /// @param list size of a packed list: a number of elements, or from -1 to -5 one of five numbers of bytes; 0
    ///     means 1, and less than -5 means -5
    /// @param estimateBytes bytes of the sparse registers of an estimate: see [HyperLogLog]
    /// @param nodeEntries most entries in a node of a stream, 0 for any number: `~` removes whole nodes
    /// @param nodeBytes most bytes in one, 0 for any number
    public record Bounds(
            long hashEntries,
            long hashBytes,
            long numbers,
            long setEntries,
            long setBytes,
            long sortedSetEntries,
            long sortedSetBytes,
            long list,
            long estimateBytes,
            long nodeEntries,
            long nodeBytes) {
        /// The defaults of Redis.
        public static final Bounds USUAL = new Bounds(512, 64, 512, 128, 64, 128, 64, -2, 3_000, 100, 4_096);

        public boolean areUsual() {
            return equals(USUAL);
        }
    }

    private Bounds bounds = Bounds.USUAL;

    public void become(Bounds changed) {
        bounds = changed;
    }

    /// Bytes up to which the registers of an estimate are sparse.
    public int estimateBytes() {
        return (int) bounds.estimateBytes();
    }

    /// Most entries in a node of a stream.
    public long nodeEntries() {
        return bounds.nodeEntries() == 0 ? Long.MAX_VALUE : bounds.nodeEntries();
    }

    /// Most bytes in a node of a stream.
    public long nodeBytes() {
        return bounds.nodeBytes() == 0 ? Long.MAX_VALUE : bounds.nodeBytes();
    }

    public Bounds bounds() {
        return bounds;
    }
}
