package io.quorate.core.shard.gc;

import io.quorate.core.command.Reply;
import io.quorate.core.command.ReplyCodec;
import io.quorate.core.store.KeptRows;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Transaction;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import org.jspecify.annotations.Nullable;

/// The replies to requests that have waited for data on behalf of another node's clients, as rows of the partition.
///
/// The leader carries such a request out as soon as there is data. Its reply can be lost with the leader, or with the
/// connection between the two nodes. So the write set that takes the data also contains the reply. The client's node
/// then sends the request again, with the same ticket, and the leader of that time gives the same reply.
///
/// - Key: `| 3 u8 | 1 u8 | client |`. So the next such reply to the client takes the place of the last one.
/// - Value: `| time, ms since 1970, varint | number varint | reply |`. [WaiterReplyGc] deletes old rows.
public final class WaiterReplies {
    /// The first possible row.
    public static final RowKey FROM = KeptRows.WAITER_REPLIES;

    private WaiterReplies() {}

    private static RowKey row(byte[] client) {
        var sink = new ByteSink(32);
        sink.putBytes(FROM.bytes());
        sink.putBytes(client);
        return new RowKey(sink.toByteArray());
    }

    /// Adds the reply to the writes of its request.
    public static void keep(Transaction transaction, byte[] client, long number, Reply reply) {

        var sink = new ByteSink(64);
        sink.putVarint(transaction.nowMillis());
        sink.putVarint(number);
        ReplyCodec.encode(reply, sink);
        transaction.putRow(row(client), sink.toByteArray());
    }

    /// The reply to a request that was carried out already; null if it was not.
    public static @Nullable Reply find(Transaction transaction, byte[] client, long number) {
        byte[] value = transaction.row(row(client)).orElse(null);
        if (value == null) return null;
        var source = new ByteSource(value);
        source.getVarint();
        if (source.getVarint() != number) return null;
        return ReplyCodec.decode(source);
    }

    /// The number of the request that the reply in a row is to.
    public static long numberOf(byte[] value) {
        var source = new ByteSource(value);
        source.getVarint();
        return source.getVarint();
    }

    /// When the reply in a row was given, milliseconds since 1970.
    static long millisOf(byte[] value) {
        return new ByteSource(value).getVarint();
    }
}
