package io.quorate.core.store;

/// Forms of rows that the first release cannot read. Data folder and cluster are prepared before the first is written.
public enum RowForm {
    /// The head of a stream.
    STREAM(1),
    /// The head of a hash whose fields have deadlines.
    FIELD_TIMES(2),
    /// A value with the time of its arrival.
    ARRIVAL(4),
    /// One of the [KeptRows].
    KEPT(8),
    /// The tables of a single node, if one has the option `commit-wait`.
    COMMIT_WAIT(16),

    /// The tables of a single node, if one has ranges, `split-bytes` or `salt`.
    SPREAD(32),
    /// Tables, if one has `max-bytes` or `evict`.
    CAPACITY(64),

    /// Tables, if one has `changes`, and the [FeedRows].
    FEEDS(128);

    private final int bit;

    RowForm(int bit) {
        this.bit = bit;
    }

    int bit() {
        return bit;
    }
}
