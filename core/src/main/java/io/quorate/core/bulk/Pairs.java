package io.quorate.core.bulk;

import io.quorate.core.collection.Members;
import io.quorate.core.store.Head;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// The fields of a small hash, read in place.
///
/// @param bytes has `(name sized | value sized) ...` from `from` on
/// @param count number of fields
public record Pairs(byte[] bytes, int from, int count) {
    /// The fields in the head row of a hash that has no other rows.
    static Pairs of(Head head) {
        ByteSource source = Members.inHead(head);
        int count = (int) source.getVarint();
        source.getVarint(); // the bytes of all fields
        return new Pairs(head.row(), source.position(), count);
    }

    /// Index behind the last field.
    int end() {
        int at = from;
        for (int i = 0; i < 2 * count; i++) at = behind(at);
        return at;
    }

    /// Index of the sized value of a field; -1 if there is no such field.
    int find(byte[] name) {
        int at = from;
        for (int i = 0; i < count; i++) {
            int value = behind(at);
            if (is(at, name)) return value;
            at = behind(value);
        }
        return -1;
    }

    /// True if the sized bytes at an index equal others.
    boolean is(int at, byte[] other) {
        if (lengthAt(at) != other.length) return false;
        int start = at + ByteSink.varintBytes(other.length);
        return Arrays.equals(bytes, start, start + other.length, other, 0, other.length);
    }

    /// True if a field has a name in any case, and a value.
    boolean hasInAnyCase(byte[] name, byte[] value) {
        int at = from;
        for (int i = 0; i < count; i++) {
            int its = behind(at);
            if (isInAnyCase(at, name) && is(its, value)) return true;
            at = behind(its);
        }
        return false;
    }

    /// As [#is], for UTF-8 in any case. Only text beyond ASCII is decoded.
    boolean isInAnyCase(int at, byte[] other) {
        int length = lengthAt(at);
        int start = at + ByteSink.varintBytes(length);
        for (int i = 0; i < Math.min(length, other.length); i++) {
            if ((bytes[start + i] | other[i]) < 0) {
                return new String(bytes, start, length, StandardCharsets.UTF_8)
                        .equalsIgnoreCase(new String(other, StandardCharsets.UTF_8));
            }
            if (Character.toLowerCase(bytes[start + i]) != Character.toLowerCase(other[i])) return false;
        }
        return length == other.length;
    }

    /// The length of the sized bytes at an index.
    int lengthAt(int at) {
        return bytes[at] >= 0 ? bytes[at] : (int) new ByteSource(bytes, at, bytes.length - at).getVarint();
    }

    /// Index behind the sized bytes at an index.
    int behind(int at) {
        if (bytes[at] >= 0) return at + 1 + bytes[at];
        int length = lengthAt(at);
        return at + ByteSink.varintBytes(length) + length;
    }
}
