package io.quorate.core.commitlog;

import io.quorate.core.wire.ByteSource;

/// A record of the commit log, as recovery reads it.
///
/// @param lsn its log sequence number, counted from 1 without gaps
/// @param partition the partition that it belongs to, at least 0
/// @param epoch the epoch in which it was appended
/// @param offset its offset in the partition's log
/// @param payload the appender's bytes; the receiver may keep the array
public record LogRecord(long lsn, int partition, long epoch, long offset, byte[] payload) {
    /// Reads what [BatchBuilder#add] wrote.
    ///
    /// @throws MalformedException if the bytes are not a record, which is impossible in an intact batch
    static LogRecord read(ByteSource source, long lsn) {
        int length = source.getInt();
        ByteSource rest = source.slice(length);
        return new LogRecord(
                lsn, (int) rest.getVarint(), rest.getVarint(), rest.getVarint(), rest.getBytes(rest.remaining()));
    }
}
