package io.quorate.core.rdb;

import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.nio.charset.StandardCharsets;

/// The fields of a small hash with deadlines, packed into one string: since Redis 7.4.
///
/// `| first deadline u64 | string |`. In the string, each field and its value are followed by the deadline in
/// milliseconds since 1970, or 0.
final class TimedListpack implements Elements {
    private final Listpack packed;

    TimedListpack(ByteSource source) {
        source.getLong();
        packed = new Listpack(PackedStrings.string(source));
    }

    @Override
    public boolean hasNext() {
        return packed.hasNext();
    }

    @Override
    public byte[] next() {
        return packed.next();
    }

    @Override
    public long deadlineMillis() {
        try {
            long millis = Long.parseLong(new String(packed.next(), StandardCharsets.ISO_8859_1));
            return millis == 0 ? NEVER : TimedFields.checked(millis);
        } catch (NumberFormatException _) {
            throw new MalformedException("a deadline that is not a number");
        }
    }
}
