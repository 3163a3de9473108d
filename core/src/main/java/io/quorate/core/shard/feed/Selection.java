package io.quorate.core.shard.feed;

import io.quorate.core.command.Glob;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeyScope;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Arrays;
import java.util.Optional;

/// The events that a reader wants. Every flush passes, unless it lies outside the slots.
///
/// @param endSlot behind the last slot
record Selection(Glob pattern, int firstSlot, int endSlot) {
    static final Selection ALL = new Selection(Glob.ALL, 0, HashSlot.COUNT);

    /// @param event see [Event#value]
    boolean has(byte[] event) {
        ByteSource source = Event.atKey(event);
        int length = source.getCount(1);
        if (Event.kindOf(event) == Event.Kind.FLUSH) {
            source.skip(1);
            return narrowed(KeyScope.decode(source)).isPresent();
        }
        int slot = Event.slotOf(event);
        return firstSlot <= slot
                && slot < endSlot
                && (pattern.isAll() || pattern.matches(event, source.position(), source.position() + length));
    }

    Optional<KeyScope> narrowed(KeyScope flushed) {
        return flushed.inSlots(firstSlot, endSlot);
    }

    /// The bytes with which every selected key begins.
    byte[] prefix() {
        byte[] bytes = pattern.pattern();
        int length = 0;
        while (length < bytes.length && "*?[\\".indexOf(bytes[length]) < 0) length++;
        return Arrays.copyOf(bytes, length);
    }

    void encode(ByteSink sink) {
        sink.putSized(pattern.pattern());
        sink.putShort(firstSlot);
        sink.putShort(endSlot);
    }

    static Selection decode(ByteSource source) {
        return new Selection(new Glob(source.getSized()), source.getShort(), source.getShort());
    }
}
