package io.quorate.core.txn;

import io.quorate.core.codec.Fields;
import io.quorate.core.command.Glob;
import io.quorate.core.command.keyspace.HeadFilter;
import io.quorate.core.store.Scan;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Optional;

/// The needs of a transaction that holds a whole partition, the keys that do not exist included.
///
/// @param layout names the partitions that the coordinator holds, and their spans
/// @param listing a scan of heads with a [HeadFilter]; empty in the first question, which gets the numbers of keys
public record Whole(long layout, Optional<Scan> listing) {
    void encode(ByteSink sink) {
        sink.putLong(layout);
        Fields.put(sink, listing.stream().toList(), (scan, _) -> {
            var filter = (HeadFilter) scan.filter();
            sink.putSized(scan.from().bytes());
            sink.putSized(scan.to().bytes());
            sink.putVarint(scan.rowCountMax());
            sink.putSized(filter.glob().pattern());
            sink.putSignedVarint(filter.type());
            sink.putVarint(filter.keptCountMax());
        });
    }

    static Whole decode(ByteSource source) {
        return new Whole(
                source.getLong(),
                Fields.list(source, 1, Whole::listing).stream().findFirst());
    }

    private static Scan listing(ByteSource source) {
        return new Scan(
                Fields.row(source),
                Fields.row(source),
                Fields.smallNumber(source),
                new HeadFilter(
                        new Glob(source.getSized()), (int) source.getSignedVarint(), Fields.smallNumber(source)));
    }
}
