package io.quorate.core.bulk;

import io.quorate.core.partition.HashSlot;
import io.quorate.core.wire.ByteSink;
import java.nio.charset.StandardCharsets;

/// The keys of a bulk read: those of a table that match a pattern.
///
/// @param table empty for all tables
public record Selection(String table, byte[] pattern) {
    static final byte[] ANY = {'*'};

    /// The bytes with which every matching key begins.
    byte[] prefix() {
        var prefix = new ByteSink(pattern.length);
        for (int i = 0; i < pattern.length && pattern[i] != '*' && pattern[i] != '?' && pattern[i] != '['; i++) {
            if (pattern[i] == '\\' && i + 1 < pattern.length) i++;
            prefix.putByte(pattern[i]);
        }
        return prefix.toByteArray();
    }

    /// The slot of all matching keys, if the pattern begins with a whole hash tag; else -1.
    int onlySlot() {
        byte[] prefix = prefix();
        String text = new String(prefix, StandardCharsets.ISO_8859_1);
        int open = text.indexOf('{');
        return open >= 0 && text.indexOf('}', open) > open + 1 ? HashSlot.of(prefix) : -1;
    }
}
