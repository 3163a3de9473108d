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

    /// The numbers of keys in all partitions with leaders, before the run.
    ///
    /// @throws NotResidentException unless all these partitions are held whole
    SpanRow.Counts counts();

    /// The number of keys in leaderless tables, which are not held.
    ///
    /// @throws NotResidentException if it is not read yet
    long leaderlessKeyCount();

    /// Has a run wait for rows that it has missed, which only one beside the shard's thread can.
    ///
    /// @return true if the transaction now finds the rows; false if the run must be dropped
    boolean await(Transaction transaction, NotResidentException missing);

    /// True if so many runs were dropped for missing rows that the next should be one that can [#await] them.
    boolean shouldWaitInPlace(Transaction transaction);
}
