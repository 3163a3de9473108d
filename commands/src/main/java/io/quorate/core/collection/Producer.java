package io.quorate.core.collection;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The latest entries that a named producer has added to a stream, so that `XADD IDMP` finds a repetition.
///
/// ```
/// producer: | 6 u8 | name | -> (token sized | id) ..., the oldest first
/// ```
public final class Producer {
    /// How many entries are remembered, and for how long: the defaults of Redis.
    private static final int COUNT_MAX = 100;

    private static final long MILLIS_MAX = 100_000;

    /// Other producers that a new one looks at, to delete those that have fallen silent.
    private static final int SWEPT = 4;

    private static final byte[] FIRST = {6};
    private static final byte[] END = {7};

    private record Added(byte[] token, StreamId id) {}

    private final ElementRows rows;
    private final byte[] element;
    private final long nowMillis;
    private final boolean isNew;
    private final List<Added> latest;

    Producer(ElementRows rows, byte[] name, long nowMillis) {
        this.rows = rows;
        this.nowMillis = nowMillis;
        element = ElementRows.join(FIRST, name);
        byte[] stored = rows.get(element);
        isNew = stored == null;
        latest = stored == null ? new ArrayList<>() : recent(stored);
    }

    private List<Added> recent(byte[] stored) {
        List<Added> recent = new ArrayList<>();
        for (var source = new ByteSource(stored); source.remaining() > 0; ) {
            var added = new Added(source.getSized(), StreamId.decode(source));
            if (Long.compareUnsigned(added.id().millis(), Math.max(0, nowMillis - MILLIS_MAX)) >= 0) recent.add(added);
        }
        return recent;
    }

    /// The id of the entry that was added with a token; null if there is none, or it is forgotten.
    public @Nullable StreamId find(byte[] token) {
        for (Added added : latest) if (Arrays.equals(added.token(), token)) return added.id();
        return null;
    }

    public void add(byte[] token, StreamId id) {
        if (isNew) {
            List<Element> others = new ArrayList<>(rows.range(element, END, SWEPT));
            others.addAll(rows.range(FIRST, element, SWEPT));
            for (Element other : others) if (recent(other.value()).isEmpty()) rows.remove(other.key());
        }
        if (latest.size() == COUNT_MAX) latest.removeFirst();
        latest.add(new Added(token, id));
        var sink = new ByteSink(latest.size() * 32);
        for (Added added : latest) {
            sink.putSized(added.token());
            added.id().encode(sink);
        }
        rows.put(element, sink.toByteArray());
    }
}
