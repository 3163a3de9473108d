package io.quorate.core.shard;

import io.quorate.core.command.Reply;
import io.quorate.core.command.ReplyCodec;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Transaction;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import org.jspecify.annotations.Nullable;

/// The replies to requests that have waited for data on behalf of another node's clients, as rows of the partition.
///
/// The leader carries such a request out as soon as there is data. Its reply can be lost with the leader, or with the
/// connection between the two nodes. So the write set that takes the data also contains the reply. The client's node
/// then sends the request again, with the same [Ticket], and the leader of that time gives the same reply.
///
/// - Key: `| 3 u8 | 1 u8 | client |`. So the next such reply to the client takes the place of the last one.
/// - Value: `| time, ms since 1970, varint | number varint | reply |`. [OutcomePlan] deletes old rows.
final class Outcomes {
    /// The first possible row.
    static final RowKey FROM = new RowKey(new byte[] {RowKey.STATE_SPACE, 1});
    private final Rules rules;

    Outcomes(Rules rules) {
        this.rules = rules;
    }

    private static RowKey row(Ticket ticket) {
        var sink = new ByteSink(32);
        sink.putBytes(FROM.bytes());
        sink.putBytes(ticket.client());
        return new RowKey(sink.toByteArray());
    }

    /// Adds the reply to the writes of its request.
    void keep(Transaction transaction, Ticket ticket, Reply reply) {
        if (!rules.hold(Rule.WAITER_REPLY_IS_STORED)) return;
        var sink = new ByteSink(64);
        sink.putVarint(transaction.nowMillis());
        sink.putVarint(ticket.number());
        ReplyCodec.encode(reply, sink);
        transaction.putRow(row(ticket), sink.toByteArray());
    }

    /// The reply to a request that was carried out already; null if it was not.
    @Nullable
    Reply find(Transaction transaction, Ticket ticket) {
        byte[] value = transaction.row(row(ticket)).orElse(null);
        if (value == null) return null;
        var source = new ByteSource(value);
        source.getVarint();
        if (source.getVarint() != ticket.number()) return null;
        return ReplyCodec.decode(source);
    }

    /// When the reply in a row was given, milliseconds since 1970.
    static long millisOf(byte[] value) {
        return new ByteSource(value).getVarint();
    }
}
