package io.quorate.core.txn;

import io.quorate.core.store.RowKey;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The encoding of lists and their common elements.
final class Lists {
    private Lists() {}

    static <T> void put(ByteSink sink, List<T> list, Consumer<T> element) {
        sink.putVarint(list.size());
        list.forEach(element);
    }

    static <T> List<T> get(ByteSource source, Supplier<T> element) {
        int count = source.getCount(1);
        List<T> list = new ArrayList<>(count);
        for (int i = 0; i < count; i++) list.add(element.get());
        return list;
    }

    static void putRows(ByteSink sink, List<RowKey> rows) {
        put(sink, rows, row -> sink.putSized(row.bytes()));
    }

    static List<RowKey> getRows(ByteSource source) {
        return get(source, () -> row(source));
    }

    static RowKey row(ByteSource source) {
        byte[] bytes = source.getSized();
        if (bytes.length == 0) throw new MalformedException("an empty row key");
        return new RowKey(bytes);
    }

    /// A varint that fits an `int`, and is not negative.
    static int number(ByteSource source) {
        long number = source.getVarint();
        if (number < 0 || number > Integer.MAX_VALUE) throw new MalformedException("the number " + number);
        return (int) number;
    }
}
