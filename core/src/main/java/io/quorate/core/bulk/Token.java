package io.quorate.core.bulk;

import io.quorate.core.command.Refusal;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.Base64;

/// The part of a plan that a client sends with each request for a page. Clients treat it as opaque.
///
/// @param origin see [KnownTables#origin]
/// @param index [KnownTables#index] when the plan was made
/// @param tableCount number of the partition's tables that the selection depended on then
/// @param position offset that a copy must have applied
/// @param isEventual true if any copy may answer, however old, and no leader is asked
public record Token(
        long origin,
        long index,
        int partition,
        long tableCount,
        long position,
        boolean isEventual,
        Selection selection) {
    private static final int VERSION = 1;
    private static final int USUAL_BYTES = 64;

    Token at(long offset) {
        return new Token(origin, index, partition, tableCount, offset, isEventual, selection);
    }

    byte[] encoded() {
        var sink = new ByteSink(USUAL_BYTES);
        sink.putByte(VERSION);
        sink.putLong(origin);
        sink.putVarint(index);
        sink.putInt(partition);
        sink.putVarint(tableCount);
        sink.putVarint(position);
        sink.putByte(isEventual ? 1 : 0);
        sink.putText(selection.table());
        sink.putSized(selection.pattern());
        return Base64.getUrlEncoder().withoutPadding().encode(sink.toByteArray());
    }

    /// @throws Refusal if the bytes are no token
    public static Token decode(byte[] text) {
        try {
            var source = new ByteSource(Base64.getUrlDecoder().decode(text));
            if (source.getByte() != VERSION) throw malformed();
            return new Token(
                    source.getLong(),
                    source.getVarint(),
                    source.getInt(),
                    source.getVarint(),
                    source.getVarint(),
                    source.getByte() == 1,
                    new Selection(source.getText(), source.getSized()));
        } catch (IllegalArgumentException | MalformedException _) {
            throw malformed();
        }
    }

    private static Refusal malformed() {
        return new Refusal("ERR invalid token: use one from BULK PLAN");
    }
}
