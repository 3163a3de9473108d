package io.quorate.core.lua;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A string of bytes. Equal strings may be different objects.
public final class LuaString extends HeapObject implements Comparable<LuaString> {
    /// The memory of a string beside its bytes.
    static final int HEAD_BYTES = 40;

    /// Most characters of a string that a message quotes.
    private static final int QUOTED_MAX = 1 << 16;

    public static final LuaString EMPTY = constant("");

    private static final LuaString[] SINGLE = new LuaString[256];

    static {
        for (int c = 0; c < SINGLE.length; c++) SINGLE[c] = constant(String.valueOf((char) c));
    }

    final byte[] bytes;

    /// Zero until it is needed. Threads may compute it at the same time.
    private int hash;

    LuaString(byte[] bytes) {
        this.bytes = bytes;
    }

    /// A string that belongs to no heap.
    ///
    /// @param text a character for each byte
    public static LuaString constant(String text) {
        var string = new LuaString(text.getBytes(ISO_8859_1));
        string.mark = FROZEN;
        return string;
    }

    static LuaString single(byte c) {
        return SINGLE[c & 0xFF];
    }

    /// The bytes themselves, not to be changed.
    public byte[] array() {
        return bytes;
    }

    public int length() {
        return bytes.length;
    }

    /// The number of bytes before the first zero, where a string ends for the functions of C.
    public int lengthInC() {
        return lengthInC(bytes.length);
    }

    private int lengthInC(int max) {
        int end = 0;
        while (end < max && bytes[end] != 0) end++;
        return end;
    }

    /// The string for a message or a name: a character for each byte before the first zero, and at most 65,536.
    public String text() {
        return text(QUOTED_MAX);
    }

    String text(int lengthMax) {
        return new String(bytes, 0, lengthInC(Math.min(bytes.length, lengthMax)), ISO_8859_1);
    }

    /// Lua's hash, over all bytes. It decides the order of a table's keys, on which programs have come to depend.
    @Override
    public int hashCode() {
        int known = hash;
        return known != 0 ? known : computeHash();
    }

    private int computeHash() {
        int sum = bytes.length;
        for (int i = bytes.length - 1; i >= 0; i--) sum ^= (sum << 5) + (sum >>> 2) + (bytes[i] & 0xFF);
        hash = sum;
        return sum;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LuaString string && Arrays.equals(bytes, string.bytes);
    }

    @Override
    public int compareTo(LuaString other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public String toString() {
        return text();
    }

    @Override
    long bytes() {
        return HEAD_BYTES + (long) bytes.length;
    }
}
