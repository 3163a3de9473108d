package io.quorate.core.shard.blocking;

import io.quorate.core.store.RowKey;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.List;

/// The messages about the place of a pop over several partitions in the lines of their leaders. Each may be lost,
/// repeated or reordered: that costs only time, or the place.
sealed interface TurnMessage {
    /// A waiting pop among those of its shard.
    ///
    /// @param start the number of the shard's process
    record Waiter(long start, long number) {}

    Waiter waiter();

    /// Takes a place in the lines of a partition, or keeps it.
    ///
    /// @param type as in `Reply.Blocked`
    /// @param keysHash the same for pops that wait for the same keys, in all partitions
    record Join(Waiter waiter, int partition, int type, long keysHash, List<RowKey> rows) implements TurnMessage {}

    /// Has the pop run again.
    ///
    /// @param turn a number of the leader's; 0 if no line waits for the run
    record Offer(Waiter waiter, long turn) implements TurnMessage {}

    /// Says that an offer has arrived.
    record Accept(Waiter waiter, long turn) implements TurnMessage {}

    /// Says that a run after an offer has taken nothing.
    record Pass(Waiter waiter, long turn) implements TurnMessage {}

    /// Gives up all places on the receiver's shard.
    record Leave(Waiter waiter) implements TurnMessage {}

    int JOIN = 1;
    int OFFER = 2;
    int ACCEPT = 3;
    int PASS = 4;
    int LEAVE = 5;

    default void encode(ByteSink sink) {
        switch (this) {
            case Join join -> {
                begin(sink, JOIN).putVarint(join.partition());
                sink.putLong(join.type());
                sink.putLong(join.keysHash());
                sink.putVarint(join.rows().size());
                for (RowKey row : join.rows()) sink.putSized(row.bytes());
            }
            case Offer offer -> begin(sink, OFFER).putVarint(offer.turn());
            case Accept accept -> begin(sink, ACCEPT).putVarint(accept.turn());
            case Pass pass -> begin(sink, PASS).putVarint(pass.turn());
            case Leave _ -> begin(sink, LEAVE);
        }
    }

    private ByteSink begin(ByteSink sink, int code) {
        sink.putByte(code);
        sink.putVarint(waiter().start());
        sink.putVarint(waiter().number());
        return sink;
    }

    /// @throws MalformedException if the bytes are no message
    static TurnMessage decode(ByteSource source) {
        int code = source.getByte();
        var waiter = new Waiter(source.getVarint(), source.getVarint());
        return switch (code) {
            case JOIN -> {
                int partition = (int) source.getVarint();
                int type = (int) source.getLong();
                long keysHash = source.getLong();
                List<RowKey> rows = new ArrayList<>();
                for (int left = source.getCount(1); left > 0; left--) rows.add(new RowKey(source.getSized()));
                yield new Join(waiter, partition, type, keysHash, rows);
            }
            case OFFER -> new Offer(waiter, source.getVarint());
            case ACCEPT -> new Accept(waiter, source.getVarint());
            case PASS -> new Pass(waiter, source.getVarint());
            case LEAVE -> new Leave(waiter);
            default -> throw new MalformedException("a message about a turn of the unknown kind " + code);
        };
    }
}
