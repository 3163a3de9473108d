package io.quorate.core.rdb;

import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;

/// Elements that are separate strings, preceded by their number.
final class PlainElements implements Elements {
    private final ByteSource source;
    private final Form form;
    private long left;

    /// @param form form of the value
    PlainElements(ByteSource source, Form form) {
        this.source = source;
        this.form = form;
        boolean isInPairs = form.kind() == Form.Kind.HASH || form.kind() == Form.Kind.SORTED_SET;
        long count = PackedStrings.length(source);
        if (count > source.remaining())
            throw new MalformedException(count + " elements, payload bytes: " + source.remaining());
        left = isInPairs ? 2 * count : count;
    }

    @Override
    public boolean hasNext() {
        return left > 0;
    }

    @Override
    public byte[] next() {
        left--;
        return PackedStrings.string(source);
    }

    @Override
    public long deadlineMillis() {
        if (form != Form.HASH_OF_VALKEY) return NEVER;
        long millis = Long.reverseBytes(source.getLong());
        return millis == -1 ? NEVER : TimedFields.checked(millis);
    }

    @Override
    public double nextScore() {
        left--;
        if (form == Form.SORTED_SET) return Double.longBitsToDouble(Long.reverseBytes(source.getLong()));
        int length = source.getByte();
        return switch (length) {
            case 253 -> Double.NaN;
            case 254 -> Double.POSITIVE_INFINITY;
            case 255 -> Double.NEGATIVE_INFINITY;
            default -> Elements.score(source.getBytes(length));
        };
    }
}
