package io.quorate.core.txn;

import io.quorate.core.codec.Fields;
import io.quorate.core.log.Position;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The data that a transaction asks of one partition. Heads and [KeptRows] among them are held first.
///
/// @param prefixes heads of which the prefix suffices
/// @param rows rows that are needed whole
/// @param scans ranges of elements, with the filter [Scan#ALL]
/// @param watches watches that must be unbroken
/// @param session positions that the log must not have lost
/// @param whole empty unless the whole partition is held
public record Needs(
        List<RowKey> prefixes,
        List<RowKey> rows,
        List<Scan> scans,
        List<Watch> watches,
        List<Seen> session,
        Optional<Whole> whole) {
    /// @param token names the `WATCH` that has begun it
    public record Watch(RowKey head, long token) {}

    /// @param isCommitted false if a failover may have cut the position off
    public record Seen(Position position, boolean isCommitted) {}

    /// Needs to which more can be added.
    public static Needs none() {
        return of(Optional.empty());
    }

    /// As [#none], for a hold on the whole partition.
    public static Needs of(Whole whole) {
        return of(Optional.of(whole));
    }

    private static Needs of(Optional<Whole> whole) {
        return new Needs(
                new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), whole);
    }

    /// The rows to hold.
    public List<RowKey> held() {
        List<RowKey> held = new ArrayList<>(prefixes);
        for (RowKey row : rows) if (!Generations.isInKey(row)) held.add(row);
        return held;
    }

    /// The bytes that these needs count as, without the values that they fetch.
    public long weight() {
        long weight = (long) TxnLimits.ROW_BYTES * scans.size();
        for (RowKey row : prefixes) weight += TxnLimits.weightOf(row);
        for (RowKey row : rows) weight += TxnLimits.weightOf(row);
        return weight;
    }

    void encode(ByteSink sink) {
        Fields.put(sink, prefixes, Fields::putRow);
        Fields.put(sink, rows, Fields::putRow);
        Fields.put(sink, scans, (scan, _) -> {
            sink.putSized(scan.from().bytes());
            sink.putSized(scan.to().bytes());
            sink.putVarint(scan.rowCountMax());
        });
        Fields.put(sink, watches, (watch, _) -> {
            sink.putSized(watch.head().bytes());
            sink.putLong(watch.token());
        });
        Fields.put(sink, session, (seen, _) -> {
            seen.position().encode(sink);
            sink.putByte(seen.isCommitted() ? 1 : 0);
        });
        whole.ifPresent(its -> its.encode(sink));
    }

    static Needs decode(ByteSource source, boolean isWhole) {
        return new Needs(
                Fields.list(source, 1, Fields::row),
                Fields.list(source, 1, Fields::row),
                Fields.list(
                        source,
                        1,
                        from -> new Scan(Fields.row(from), Fields.row(from), Fields.smallNumber(from), Scan.ALL)),
                Fields.list(source, 1, from -> new Watch(Fields.row(from), from.getLong())),
                Fields.list(
                        source,
                        1,
                        from -> new Seen(new Position(from.getVarint(), from.getVarint()), from.getByte() == 1)),
                isWhole ? Optional.of(Whole.decode(source)) : Optional.empty());
    }
}
