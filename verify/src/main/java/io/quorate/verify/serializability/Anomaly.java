package io.quorate.verify.serializability;

/// The proof that a history is not strictly serializable.
///
/// @param explanation names the transactions concerned, one on each line
public record Anomaly(Kind kind, String explanation) {
    /// The anomalies, with Adya's names where he has one.
    public enum Kind {
        /// G1a: a read shows an element whose transaction was refused, or was never sent.
        ABORTED_READ,
        /// G1b: a read shows a part of another transaction's appends to a key, or shows them out of order.
        INTERMEDIATE_READ,
        /// An append took effect twice.
        DUPLICATE,
        /// A read contradicts what its own transaction has read or appended.
        INTERNAL,
        /// Two reads of a key disagree on the order of its elements.
        INCOMPATIBLE_ORDER,
        /// G0: a cycle of appends.
        WRITE_CYCLE,
        /// G1c: a cycle of appends and of reads that show them.
        CIRCULAR_FLOW,
        /// G-single: a cycle with one read that misses an append.
        READ_SKEW,
        /// G2: a cycle with several reads that miss an append.
        WRITE_SKEW,
        /// The history is serializable, but only against the order of real time, as with a stale read.
        REAL_TIME
    }

    @Override
    public String toString() {
        return kind + ": " + explanation;
    }
}
