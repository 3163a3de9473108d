package io.quorate.core.shard.move;

import static io.quorate.core.shard.request.Verdict.Signal.TAKEN;

import io.quorate.core.codec.Fields;
import io.quorate.core.control.metadata.Move;
import io.quorate.core.identity.NodeId;
import io.quorate.core.rpc.RequestId;
import io.quorate.core.shard.multi.CarriedWatch;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.SpanRow;
import io.quorate.core.store.WriteSet;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.List;

/// A message about moves. Each may be lost, repeated, late and out of order.
public sealed interface MoveMessage {
    /// The change of a row of the source.
    ///
    /// @param change its generation, if it has one, is a number that counts the collections of the move from 1
    /// @param isNew true for a head that the target cannot have yet
    record Row(WriteSet.Change.OfRow change, boolean isNew) {
        /// A row costs the replicas about as much work as so many bytes of a value.
        private static final int COST_BYTES = 192;

        long bytes() {
            return change.key().bytes().length + (long) change.newValue().length;
        }

        /// The bytes that count towards the size of a piece.
        long weight() {
            return bytes() + COST_BYTES;
        }
    }

    /// The next rows of a move. The first piece has none: it asks whether the target is free. Answered by [Taken].
    ///
    /// @param bytes the size of the whole span, roughly
    /// @param lastTime in the last piece the highest hybrid time of the source; else 0
    /// @param watches in the last piece those of the keys that move; else none
    record Piece(
            RequestId request,
            Move move,
            long sequence,
            long bytes,
            long lastTime,
            List<Row> rows,
            List<CarriedWatch> watches)
            implements MoveMessage {
        boolean isLast() {
            return lastTime != 0;
        }
    }

    /// @param counts the numbers of keys in all pieces so far
    /// @param holders the replicas that have synced the last piece; empty before that
    record Taken(RequestId request, Status status, SpanRow.Counts counts, List<NodeId> holders)
            implements MoveMessage {}

    /// The names of the values are part of the encoding.
    enum Status {
        /// The piece is committed.
        COMMITTED,

        /// The target is not ready yet, or takes part in another move.
        BUSY,

        /// The target will take no more of this move.
        REFUSED
    }

    /// Says that the source has given a move up, and has never proposed it.
    record Cancel(Move move) implements MoveMessage {}

    /// Asks the leader of a partition for a split.
    ///
    /// @param key the first one of the upper part; for a partition by hash, any key of its first slot
    record Split(int partition, byte[] key) implements MoveMessage {}

    int PIECE = 1;
    int TAKEN = 2;
    int CANCEL = 3;
    int SPLIT = 4;

    /// The bits in front of a row.
    int IS_PUT = 1;

    int IS_NEW = 2;

    default void encode(ByteSink sink) {
        switch (this) {
            case Piece piece -> {
                sink.putByte(PIECE);
                piece.request().encode(sink);
                piece.move().encode(sink);
                sink.putVarint(piece.sequence());
                sink.putVarint(piece.bytes());
                sink.putLong(piece.lastTime());
                sink.putVarint(piece.rows().size());
                for (Row row : piece.rows()) {
                    sink.putByte(
                            (row.change() instanceof WriteSet.Change.Put ? IS_PUT : 0) | (row.isNew() ? IS_NEW : 0));
                    sink.putSized(row.change().key().bytes());
                    sink.putSized(row.change().newValue());
                }
                if (!piece.watches().isEmpty()) CarriedWatch.encode(piece.watches(), sink);
            }
            case Taken taken -> {
                sink.putByte(TAKEN);
                taken.request().encode(sink);
                sink.putText(taken.status().name());
                taken.counts().encode(sink);
                Fields.put(sink, taken.holders(), NodeId::encode);
            }
            case Cancel cancel -> {
                sink.putByte(CANCEL);
                cancel.move().encode(sink);
            }
            case Split split -> {
                sink.putByte(SPLIT);
                sink.putInt(split.partition());
                sink.putSized(split.key());
            }
        }
    }

    /// @throws MalformedException if the bytes are no message
    static MoveMessage decode(ByteSource source) {
        int kind = source.getByte();
        return switch (kind) {
            case PIECE ->
                new Piece(
                        RequestId.decode(source),
                        Move.decode(source),
                        source.getVarint(),
                        source.getVarint(),
                        source.getLong(),
                        Fields.list(source, 3, MoveMessage::row),
                        source.remaining() == 0 ? List.of() : CarriedWatch.decode(source));
            case TAKEN ->
                new Taken(
                        RequestId.decode(source),
                        source.getOneOf(Status.values()),
                        SpanRow.Counts.decode(source),
                        Fields.list(source, NodeId.BYTES, NodeId::decode));
            case CANCEL -> new Cancel(Move.decode(source));
            case SPLIT -> new Split(source.getInt(), source.getSized());
            default -> throw new MalformedException("a message of moves of the unknown kind " + kind);
        };
    }

    private static Row row(ByteSource source) {
        int bits = source.getByte();
        RowKey key = Fields.row(source);
        byte[] value = source.getSized();
        return new Row(
                (bits & IS_PUT) == 0 ? new WriteSet.Change.Delete(key) : new WriteSet.Change.Put(key, value),
                (bits & IS_NEW) != 0);
    }
}
