package io.quorate.core.txn;

import io.quorate.core.codec.Fields;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.List;

/// The home's record that a transaction is committed. The value of a row of [TransactionRows]. An abort has none.
///
/// @param participants the partitions with intents
public record Decision(TxnId id, List<Integer> participants) {
    private static final int USUAL_BYTES = 32;

    public byte[] encoded() {
        var sink = new ByteSink(USUAL_BYTES);
        id.encode(sink);
        Fields.put(sink, participants, (each, to) -> to.putVarint(each));
        return sink.toByteArray();
    }

    public static Decision decode(byte[] value) {
        var source = new ByteSource(value);
        return new Decision(TxnId.decode(source), Fields.list(source, 1, Fields::smallNumber));
    }
}
