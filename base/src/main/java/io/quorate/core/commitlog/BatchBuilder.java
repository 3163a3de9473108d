package io.quorate.core.commitlog;

import io.quorate.core.wire.ByteSink;

/// Encodes a batch while its records are being gathered.
final class BatchBuilder {
    private final ByteSink sink;
    private final int keepBytesMax;
    private long firstLsn;
    private int recordCount;
    private boolean isSyncWanted;
    /// Size of the header and all complete records. An encoder that failed may have left bytes behind them.
    private int completeBytes;

    /// @param keepBytesMax most memory that is kept from one batch to the next
    BatchBuilder(int keepBytesMax) {
        this.keepBytesMax = keepBytesMax;
        sink = new ByteSink(Math.min(keepBytesMax, 64 << 10));
        begin(1);
    }

    /// Starts a new batch.
    void begin(long firstLsn) {
        this.firstLsn = firstLsn;
        recordCount = 0;
        isSyncWanted = false;
        sink.clear(keepBytesMax);
        BatchHeader.reserve(sink);
        completeBytes = sink.size();
    }

    /// Frees the memory of an unusually large batch, without waiting for the next batch.
    void release() {
        sink.clear(keepBytesMax);
    }

    void add(int partition, long epoch, long offset, Payload payload, boolean sync) {
        sink.truncate(completeBytes);
        sink.putInt(0);
        sink.putVarint(partition);
        sink.putVarint(epoch);
        sink.putVarint(offset);
        payload.encode(sink);
        sink.setInt(completeBytes, sink.size() - completeBytes - Integer.BYTES);
        completeBytes = sink.size();
        recordCount++;
        isSyncWanted |= sync;
    }

    boolean isEmpty() {
        return recordCount == 0;
    }

    /// True if a record must be synced before its reply.
    boolean isSyncWanted() {
        return isSyncWanted;
    }

    long lastLsn() {
        return firstLsn + recordCount - 1;
    }

    int size() {
        return completeBytes;
    }

    byte[] array() {
        return sink.array();
    }

    /// Completes the header. No record can be added after that.
    ///
    /// @return checksum of the batch
    int finish(long segment, int previousCrc, long syncedLsn) {
        sink.truncate(completeBytes);
        return BatchHeader.fill(sink, segment, firstLsn, recordCount, previousCrc, syncedLsn);
    }
}
