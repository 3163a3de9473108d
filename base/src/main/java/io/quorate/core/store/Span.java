package io.quorate.core.store;

/// The partitions of a [Transaction] that has several.
public interface Span {
    /// The first generation for new collections. It stands for one that the collection's partition gives out later.
    long firstNewGeneration();

    /// The generation that the run's first new collection gets: [#firstNewGeneration], or one that is given out
    /// already.
    long offeredGeneration();

    /// True if a command may build a large value in pieces.
    boolean takesPieces();

    /// True if two keys lie in the same partition.
    boolean isTogether(Key one, Key other);

    /// A reading of the clock as the first run under the same holds had it.
    ///
    /// @param number of the reading within its run, from 0
    /// @param micros the reading now
    long reading(int number, long micros);
}
