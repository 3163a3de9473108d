package io.quorate.core.collection;

/// The entries that a stream loses at its old end.
///
/// @param countMax most entries that are left; [Long#MAX_VALUE] for any number
/// @param from lowest id that is left
/// @param isOfNodes true if only whole nodes are removed, which costs less
/// @param removedMax most entries that are removed; 0 for any number
public record Trimming(long countMax, StreamId from, boolean isOfNodes, long removedMax) {
    /// True if a node is removed as a whole.
    ///
    /// @param count of the stream with the node
    boolean takes(StreamNode node, long count) {
        return count - node.count() >= countMax || node.last().isBelow(from);
    }

    /// True if there is nothing to remove.
    boolean isDone(long count) {
        return count <= countMax && from.equals(StreamId.MIN);
    }
}
