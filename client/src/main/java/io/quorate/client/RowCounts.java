package io.quorate.client;

/// The number of rows of each kind in a split.
///
/// @param entries entries of streams
/// @param others keys of any other type
public record RowCounts(long hashes, long texts, long entries, long others) {
    public long total() {
        return hashes + texts + entries + others;
    }
}
