package io.quorate.core.rdb;

import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;

/// The fields of a hash with deadlines, as separate strings: since Redis 7.4.
///
/// `| first deadline u64 | count | fields |`, the first in little-endian order. A field is `| time | name | value |`.
/// A field's time is 0 if it never expires, else 1 more than the difference to the first deadline.
final class TimedFields implements Elements {
    /// Latest deadline that Redis reads.
    static final long LATEST_MILLIS = (1L << 48) - 1;

    private final ByteSource source;
    private final long firstMillis;
    private long left;
    private boolean isValueNext;
    private long deadlineMillis = NEVER;

    TimedFields(ByteSource source) {
        this.source = source;
        firstMillis = Long.reverseBytes(source.getLong());
        if (firstMillis < 0 || firstMillis > LATEST_MILLIS + 1) throw new MalformedException("a deadline out of range");
        left = PackedStrings.length(source);
        if (left > source.remaining()) {
            throw new MalformedException(left + " fields, payload bytes: " + source.remaining());
        }
    }

    @Override
    public boolean hasNext() {
        return left > 0 || isValueNext;
    }

    @Override
    public byte[] next() {
        if (isValueNext) {
            isValueNext = false;
            return PackedStrings.string(source);
        }
        if (left == 0) throw new MalformedException("no more elements");
        left--;
        isValueNext = true;
        long time = PackedStrings.length(source);
        if (time > LATEST_MILLIS) throw new MalformedException("a deadline out of range");
        deadlineMillis = time == 0 ? NEVER : checked(firstMillis + time - 1);
        return PackedStrings.string(source);
    }

    @Override
    public long deadlineMillis() {
        return deadlineMillis;
    }

    static long checked(long millis) {
        if (millis < 0 || millis > LATEST_MILLIS) throw new MalformedException("a deadline out of range");
        return millis;
    }
}
