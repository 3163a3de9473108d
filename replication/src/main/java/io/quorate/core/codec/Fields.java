package io.quorate.core.codec;

import io.quorate.core.store.RowKey;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// Encodes and decodes the fields of messages and records. Decoders throw [MalformedException].
public final class Fields {
    private Fields() {}

    /// Runs a decoder. A value that a record refuses, such as a partition beyond the last placement, is malformed.
    public static <T> T decoded(Supplier<T> decoder) {
        try {
            return decoder.get();
        } catch (IllegalArgumentException impossible) {
            throw new MalformedException(String.valueOf(impossible.getMessage()));
        }
    }

    /// A varint that is not negative.
    public static long natural(ByteSource source) {
        long number = source.getVarint();
        if (number < 0) throw new MalformedException("a negative number: " + number);
        return number;
    }

    /// A varint that fits an `int`, and is not negative.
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

    public static <K, V> void put(
            ByteSink sink, Map<K, V> map, BiConsumer<K, ByteSink> keys, BiConsumer<V, ByteSink> values) {
        sink.putVarint(map.size());
        map.forEach((key, value) -> {
            keys.accept(key, sink);
            values.accept(value, sink);
        });
    }

    /// @param bytesEach smallest encoding of a key with its value
    public static <K extends Comparable<K>, V> SortedMap<K, V> map(
            ByteSource source, int bytesEach, Function<ByteSource, K> keys, Function<ByteSource, V> values) {
        SortedMap<K, V> map = new TreeMap<>();
        for (int left = source.getCount(bytesEach); left > 0; left--) map.put(keys.apply(source), values.apply(source));
        return map;
    }

    public static <T> void put(ByteSink sink, Optional<T> value, BiConsumer<T, ByteSink> encoder) {
        sink.putByte(value.isPresent() ? 1 : 0);
        value.ifPresent(present -> encoder.accept(present, sink));
    }

    public static <T> Optional<T> optional(ByteSource source, Function<ByteSource, T> decoder) {
        return flag(source) ? Optional.of(decoder.apply(source)) : Optional.empty();
    }

    public static void putText(String text, ByteSink sink) {
        sink.putText(text);
    }

    public static void putRow(RowKey row, ByteSink sink) {
        sink.putSized(row.bytes());
    }

    /// The key of a row, which is never empty.
    public static RowKey row(ByteSource source) {
        byte[] bytes = source.getSized();
        if (bytes.length == 0) throw new MalformedException("an empty row key");
        return new RowKey(bytes);
    }

    public static boolean flag(ByteSource source) {
        int flag = source.getByte();
        if (flag > 1) throw new MalformedException(flag + " is no flag (must be 0 or 1)");
        return flag == 1;
    }
}
