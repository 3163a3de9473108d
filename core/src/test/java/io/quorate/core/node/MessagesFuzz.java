package io.quorate.core.node;

import io.quorate.core.log.MessageCodec;
import io.quorate.core.membership.MembershipCodec;
import io.quorate.core.node.transport.ControlCodec;
import io.quorate.core.shard.move.MoveMessage;
import io.quorate.core.table.LoadReport;
import io.quorate.core.txn.TxnCodec;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;

/// Decodes random bytes as messages of another node. Every input must be either a message or malformed.
public final class MessagesFuzz {
    private static final int CODECS = 6;

    private MessagesFuzz() {}

    /// @param data the first byte selects the decoder
    public static void fuzzerTestOneInput(byte[] data) {
        if (data.length == 0) return;
        var source = new ByteSource(data, 1, data.length - 1);
        try {
            switch ((data[0] & 0xff) % CODECS) {
                case 0 -> MembershipCodec.decode(source);
                case 1 -> ControlCodec.decode(source);
                case 3 -> TxnCodec.decode(source);
                case 4 -> MoveMessage.decode(source);
                case 5 -> LoadReport.decode(source);
                default -> {
                    while (source.remaining() > 0) MessageCodec.decode(source);
                }
            }
        } catch (MalformedException _) {
            // Expected: in production, the connection is closed.
        }
    }
}
