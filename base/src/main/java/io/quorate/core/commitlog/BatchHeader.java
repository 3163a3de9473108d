package io.quorate.core.commitlog;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.Digests;
import org.jspecify.annotations.Nullable;

/// The header of a batch.
///
/// ```
/// batch:  | magic u32 | crc32c u32 | length u32 | segment u64 | first lsn u64 | record count u32
///         | crc32c of the batch before u32 | synced lsn u64 | record... |
/// record: | length u32 | partition varint | epoch varint | offset varint | payload |
/// ```
///
/// The checksum covers everything behind it. The batch's `length` counts from the magic number on, a record's `length`
/// from behind itself. A batch from an earlier use of the file has another segment number, and a batch behind a cut
/// follows another checksum; neither continues the log.
///
/// @param crc checksum of the batch, which the next batch repeats
/// @param length size of the whole batch in bytes
/// @param segment sequence number of the segment that the batch was written to
/// @param firstLsn LSN of the first record; without records, that of the next one
/// @param recordCount 0 for a batch that only notes how far the log is synced
/// @param previousCrc checksum of the previous batch; 0 at the beginning of the log
/// @param syncedLsn all records up to this LSN were durable when the batch was handed to the disk
record BatchHeader(int crc, int length, long segment, long firstLsn, int recordCount, int previousCrc, long syncedLsn) {
    static final int BYTES = 44;
    /// Most bytes that a record needs besides its payload.
    static final int RECORD_OVERHEAD_MAX = 4 + 5 + 10 + 10;

    /// "QLB1": a Quorate log batch, format 1.
    static final int MAGIC = 0x514c4231;

    private static final int CRC_AT = 4;
    private static final int LENGTH_AT = 8;
    private static final int SEGMENT_AT = 12;
    private static final int FIRST_LSN_AT = 20;
    private static final int RECORD_COUNT_AT = 28;
    private static final int PREVIOUS_CRC_AT = 32;
    private static final int SYNCED_LSN_AT = 36;

    /// Reads a header from a position with at least [#BYTES] bytes; null if the bytes cannot be a header.
    static @Nullable BatchHeader read(byte[] array, int at) {
        ByteSource source = new ByteSource(array, at, BYTES);
        if (source.getInt() != MAGIC) return null;
        int crc = source.getInt();
        int length = source.getInt();
        long segment = source.getLong();
        long firstLsn = source.getLong();
        int recordCount = source.getInt();
        int previousCrc = source.getInt();
        long syncedLsn = source.getLong();
        boolean possible = length >= BYTES
                && segment >= 0
                && recordCount >= 0
                && firstLsn >= 1
                && syncedLsn >= 0
                && syncedLsn < firstLsn;
        return possible ? new BatchHeader(crc, length, segment, firstLsn, recordCount, previousCrc, syncedLsn) : null;
    }

    /// Reserves space for a header at the end of an empty sink.
    static void reserve(ByteSink sink) {
        sink.putInt(MAGIC);
        for (int at = Integer.BYTES; at < BYTES; at += Integer.BYTES) sink.putInt(0);
    }

    /// Fills in the reserved header, once all records follow it.
    ///
    /// @return checksum of the batch
    static int fill(ByteSink sink, long segment, long firstLsn, int recordCount, int previousCrc, long syncedLsn) {
        sink.setInt(LENGTH_AT, sink.size());
        sink.setLong(SEGMENT_AT, segment);
        sink.setLong(FIRST_LSN_AT, firstLsn);
        sink.setInt(RECORD_COUNT_AT, recordCount);
        sink.setInt(PREVIOUS_CRC_AT, previousCrc);
        sink.setLong(SYNCED_LSN_AT, syncedLsn);
        int crc = checksum(sink.array(), 0, sink.size());
        sink.setInt(CRC_AT, crc);
        return crc;
    }

    /// The correct checksum for a batch with this length.
    static int checksum(byte[] array, int at, int length) {
        return Digests.crc32c(array, at + LENGTH_AT, length - LENGTH_AT);
    }
}
