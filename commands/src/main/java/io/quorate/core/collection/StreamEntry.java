package io.quorate.core.collection;

import io.quorate.core.store.Head;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.List;

/// An entry of a stream.
///
/// @param fields names and values in turn
/// @param arrival hybrid time at which the entry was added, or [Head#NO_ARRIVAL]
public record StreamEntry(StreamId id, List<byte[]> fields, long arrival) {
    /// An entry without an arrival.
    public StreamEntry(StreamId id, List<byte[]> fields) {
        this(id, fields, Head.NO_ARRIVAL);
    }

    /// Size of the fields in the entry's row. The arrival does not count, so that a stream has the same nodes in each
    /// table.
    public int bytes() {
        int bytes = 0;
        for (byte[] field : fields) bytes += (int) ByteSink.sizedBytes(field.length);
        return bytes;
    }

    /// The value of the entry's row.
    byte[] encoded() {
        boolean hasArrival = arrival != Head.NO_ARRIVAL;
        var sink = new ByteSink(bytes() + (hasArrival ? 1 + Long.BYTES : 0));
        for (byte[] field : fields) sink.putSized(field);
        if (hasArrival) {
            sink.putVarint(Long.BYTES);
            sink.putLong(arrival);
        }
        return sink.toByteArray();
    }

    public static StreamEntry of(StreamId id, byte[] encoded) {
        var source = new ByteSource(encoded);
        List<byte[]> fields = new ArrayList<>();
        while (source.remaining() > 0) fields.add(source.getSized());
        // Fields are pairs, so an odd part is the arrival.
        long arrival = fields.size() % 2 == 0 ? Head.NO_ARRIVAL : new ByteSource(fields.removeLast()).getLong();
        return new StreamEntry(id, fields, arrival);
    }
}
