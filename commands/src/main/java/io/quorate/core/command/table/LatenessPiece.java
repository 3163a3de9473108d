package io.quorate.core.command.table;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.scatter.ScanPart;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// A bounded piece of the work of [Lateness] in one partition. Nodes ask each other for it with
/// `LATENESS table FROM cursor [field]`, which clients cannot send.
///
/// @param field holds the time of the event; empty if the ids of streams' entries do
/// @param cursor where the piece begins, in a form that only the partition's reader knows; no bytes at the beginning
public record LatenessPiece(String table, Optional<byte[]> field, byte[] cursor) {
    private static final byte[] NAME = Lateness.NAME.getBytes(StandardCharsets.US_ASCII);
    private static final byte[] FROM = "FROM".getBytes(StandardCharsets.US_ASCII);

    /// The rows of a piece.
    ///
    /// @param tally an encoded [io.quorate.core.lateness.Tally]
    /// @param next the cursor of the next piece; empty at the end of the partition
    public record Result(byte[] tally, Optional<byte[]> next) {
        /// The reply to the node that has asked.
        public Reply reply() {
            return Reply.array(List.of(Reply.bulk(tally), next.map(Reply::bulk).orElse(Reply.NULL)));
        }

        /// Reads what [#reply()] made.
        public static Result of(Reply reply) {
            List<Reply> both = ((Reply.Array) reply).elements();
            return new Result(
                    ScanPart.bytes(both.getFirst()),
                    both.getLast() instanceof Reply.Bulk next ? Optional.of(ScanPart.bytes(next)) : Optional.empty());
        }
    }

    /// The first piece of a partition.
    public static LatenessPiece first(String table, Optional<byte[]> field) {
        return new LatenessPiece(table, field, new byte[0]);
    }

    /// Reads what [#request()] made.
    ///
    /// @throws Refusal if the request has another form
    public static LatenessPiece of(byte[][] request) {
        if (request.length < 4 || request.length > 5) throw new Refusal(Errors.wrongArity(Lateness.NAME));
        Optional<byte[]> field = request.length == 5 ? Optional.of(request[4]) : Optional.empty();
        return new LatenessPiece(Errors.quoted(request[1]), field, request[3]);
    }

    /// The piece at another cursor.
    public LatenessPiece from(byte[] next) {
        return new LatenessPiece(table, field, next);
    }

    /// The request to the partition, the name first.
    public byte[][] request() {
        byte[] name = table.getBytes(StandardCharsets.ISO_8859_1);
        return field.isPresent()
                ? new byte[][] {NAME, name, FROM, cursor, field.get()}
                : new byte[][] {NAME, name, FROM, cursor};
    }
}
