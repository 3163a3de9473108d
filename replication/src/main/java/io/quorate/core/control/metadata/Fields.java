package io.quorate.core.control.metadata;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/// Encodes and decodes the fields of this package's records.
public final class Fields {
    private Fields() {}

    public static int smallNumber(ByteSource source) {
        long number = source.getVarint();
        if (number < 0 || number > Integer.MAX_VALUE) {
            throw new MalformedException(Long.toUnsignedString(number) + " is out of range");
        }
        return (int) number;
    }

    public static <T> void put(ByteSink sink, Collection<T> values, BiConsumer<T, ByteSink> encoder) {
        sink.putVarint(values.size());
        for (T value : values) encoder.accept(value, sink);
    }

    /// @param bytesEach smallest encoding of a value, which bounds the count that is accepted
    public static <T> List<T> list(ByteSource source, int bytesEach, Function<ByteSource, T> decoder) {
        int count = source.getCount(bytesEach);
        List<T> values = new ArrayList<>(count);
        for (int i = 0; i < count; i++) values.add(decoder.apply(source));
        return values;
    }

    public static <T> void put(ByteSink sink, Optional<T> value, BiConsumer<T, ByteSink> encoder) {
        sink.putByte(value.isPresent() ? 1 : 0);
        value.ifPresent(present -> encoder.accept(present, sink));
    }

    public static <T> Optional<T> optional(ByteSource source, Function<ByteSource, T> decoder) {
        return flag(source) ? Optional.of(decoder.apply(source)) : Optional.empty();
    }

    public static boolean flag(ByteSource source) {
        int flag = source.getByte();
        if (flag > 1) throw new MalformedException(flag + " is no flag (must be 0 or 1)");
        return flag == 1;
    }
}
