package io.quorate.core.txn;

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
        Lists.put(sink, participants, each -> sink.putVarint(each));
        return sink.toByteArray();
    }

    public static Decision decode(byte[] value) {
        var source = new ByteSource(value);
        return new Decision(TxnId.decode(source), Lists.get(source, () -> Lists.number(source)));
    }
}
