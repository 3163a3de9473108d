package io.quorate.core.command.stream;

import io.quorate.core.collection.StreamId;
import io.quorate.core.command.Refusal;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The id that `XADD` asks for: an id, `*` for any, or `<milliseconds>-*` for any of a millisecond.
///
/// @param id null for any; without its sequence number if `isOpen`
/// @param isOpen true if the sequence number is to be chosen
record NewId(@Nullable StreamId id, boolean isOpen) {
    /// @throws Refusal if the text is none
    static NewId of(byte[] text) {
        if (StreamIds.isCharacter(text, '*')) return new NewId(null, true);
        boolean isOpen = text.length > 2 && text[text.length - 2] == '-' && text[text.length - 1] == '*';
        return new NewId(StreamIds.parse(isOpen ? Arrays.copyOf(text, text.length - 2) : text), isOpen);
    }

    /// True for the id 0-0, which no entry can have.
    boolean isTooLow() {
        return !isOpen && StreamId.MIN.equals(id);
    }

    /// The id of the next entry.
    ///
    /// @param last the id that it must exceed, not the highest of all
    /// @throws Refusal if it does not
    StreamId after(StreamId last, long nowMillis) {
        if (id == null)
            return Long.compareUnsigned(nowMillis, last.millis()) > 0 ? new StreamId(nowMillis, 0) : last.next();
        boolean continues = isOpen && id.millis() == last.millis();
        StreamId next = continues ? last.next() : id;
        if (last.isBelow(next) && (!continues || next.millis() == last.millis())) return next;
        throw new Refusal("ERR The ID specified in XADD is equal or smaller than the target stream top item");
    }
}
