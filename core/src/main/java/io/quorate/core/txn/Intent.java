package io.quorate.core.txn;

import io.quorate.core.codec.Fields;
import io.quorate.core.identity.Lineage;
import io.quorate.core.store.RowKey;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.List;

/// A participant's promise to write its share if the home decides so. The value of a row of [TransactionRows].
///
/// @param home the partition that has the decision
/// @param homeEpoch the epoch of the attempt's grant there
/// @param epoch the epoch in which this row was written; 0 if that was in another cluster
/// @param time see `Hold#time`
/// @param rows the rows that are held
/// @param share has no stand-ins for generations
public record Intent(TxnId id, int home, long homeEpoch, long epoch, long time, List<RowKey> rows, Share share) {
    private static final int USUAL_BYTES = 192;

    /// The same intent in a cluster that is recovered from one survivor, which may lack the decision.
    public Intent orphaned() {
        return new Intent(id, home, homeEpoch, 0, time, rows, share);
    }

    /// True if records that were committed in the intent's epoch may be lost in a later one.
    public boolean isBeforeLoss(long later) {
        return epoch == 0 || Lineage.endsBetween(epoch, later);
    }

    public byte[] encoded() {
        var sink = new ByteSink(USUAL_BYTES);
        id.encode(sink);
        sink.putVarint(home);
        sink.putVarint(homeEpoch);
        sink.putVarint(epoch);
        sink.putLong(time);
        Fields.put(sink, rows, Fields::putRow);
        share.encode(sink);
        return sink.toByteArray();
    }

    public static Intent decode(byte[] value) {
        var source = new ByteSource(value);
        return new Intent(
                TxnId.decode(source),
                Fields.smallNumber(source),
                source.getVarint(),
                source.getVarint(),
                source.getLong(),
                Fields.list(source, 1, Fields::row),
                Share.decode(source));
    }
}
