package io.quorate.core.log;

import java.util.List;

/// Messages between the shards of two nodes, about all their partitions at once. Each may be lost, repeated, late and
/// out of order.
public sealed interface ShardMessage extends Framed {
    /// Number of changes to a shard's promises in one run of its process.
    ///
    /// @param start start number of that process; counts of different runs cannot be compared
    record Count(long start, long value) {
        /// No count is known.
        static final Count NONE = new Count(0, 0);
    }

    /// The newest epoch that a replica has promised.
    ///
    /// @param isYours whether the sender knows that the receiver leads in that epoch, so that a lease covers the
    ///     partition
    record Held(int partition, long epoch, boolean isYours) {}

    /// Asks which promises have changed since a count.
    ///
    /// @param start start number of the asking process
    /// @param number counts the questions of that process
    /// @param since newest count that the sender knows of the receiver
    /// @param partitions partitions whose promises the sender does not know, in ascending order
    /// @param leaseNanos length of a requested lease, in which the receiver is to promise nothing newer in
    ///     partitions that the sender leads; 0 if none is wanted
    record Confirm(long start, long number, Count since, List<Integer> partitions, long leaseNanos)
            implements ShardMessage {
        public Confirm {
            partitions = List.copyOf(partitions);
        }
    }

    /// Answers a [Confirm]: only these promises have changed, as of a time after the question arrived.
    ///
    /// @param start start number of the process that asked
    /// @param number number of the question
    /// @param count current count of the answering shard
    /// @param promises those of the partitions in the question, and all that have changed since its count, if that
    ///     belongs to this run
    /// @param leaseNanos length of the granted lease, from now on: nothing newer is promised in partitions that
    ///     were promised to the asking node; 0 if none was requested
    record Confirmed(long start, long number, Count count, List<Held> promises, long leaseNanos)
            implements ShardMessage {
        public Confirmed {
            promises = List.copyOf(promises);
        }
    }
}
