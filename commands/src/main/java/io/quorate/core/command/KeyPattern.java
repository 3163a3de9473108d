package io.quorate.core.command;

import io.quorate.core.partition.HashSlot;
import io.quorate.core.store.Key;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A pattern from which `SORT` forms keys: in `weight_*` an element replaces the first `*`, and `user:*->age` reads a
/// field of a hash. `#` is the element itself.
public final class KeyPattern {
    /// The matching keys may lie in several slots.
    public static final int ANY_SLOT = -1;

    private final byte[] pattern;
    private final int star;
    private final int arrow;

    KeyPattern(byte[] pattern) {
        this.pattern = pattern;
        star = indexOf('*', 0);
        arrow = star < 0 ? -1 : arrow(star + 1);
    }

    private int indexOf(char wanted, int from) {
        for (int i = from; i < pattern.length; i++) if (pattern[i] == wanted) return i;
        return -1;
    }

    private int arrow(int from) {
        int at = indexOf('-', from);
        while (at >= 0 && (at + 1 == pattern.length || pattern[at + 1] != '>')) at = indexOf('-', at + 1);
        return at + 2 < pattern.length ? at : -1; // without a field after it, `->` is part of the key
    }

    /// True if the pattern stands for the element itself.
    public boolean isElement() {
        return pattern.length == 1 && pattern[0] == '#';
    }

    /// True if the pattern has no `*`, so that no key is formed from it.
    public boolean isConstant() {
        return star < 0;
    }

    /// The key for an element; only if the pattern is neither [#isElement()] nor [#isConstant()].
    public Key keyOf(int database, byte[] element) {
        int end = arrow < 0 ? pattern.length : arrow;
        byte[] key = new byte[end - 1 + element.length];
        System.arraycopy(pattern, 0, key, 0, star);
        System.arraycopy(element, 0, key, star, element.length);
        System.arraycopy(pattern, star + 1, key, star + element.length, end - star - 1);
        return Key.of(database, key);
    }

    /// The field of the hash at the key; null if the key is to hold a string.
    public byte @Nullable [] field() {
        return arrow < 0 ? null : Arrays.copyOfRange(pattern, arrow + 2, pattern.length);
    }

    /// The slot of all matching keys, as Redis Cluster sees it: the pattern must have a hash tag before its first
    /// wildcard.
    ///
    /// @return [#ANY_SLOT] if it has none
    public static int slotOf(byte[] pattern) {
        int tag = -1;
        boolean isTagEmpty = false;
        for (int i = 0; i < pattern.length; i++) {
            switch (pattern[i]) {
                case '*', '?', '[', '\\' -> {
                    return ANY_SLOT;
                }
                case '{' -> {
                    if (tag < 0) tag = i;
                }
                case '}' -> {
                    if (tag >= 0 && i == tag + 1) isTagEmpty = true;
                    else if (tag >= 0 && !isTagEmpty) return HashSlot.of(pattern);
                }
                default -> {}
            }
        }
        return HashSlot.of(pattern);
    }
}
