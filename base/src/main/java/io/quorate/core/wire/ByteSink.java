package io.quorate.core.wire;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// A growing byte buffer that encoders write to.
///
/// Not thread-safe. The array is reused after [#clear(int)], so readers must copy the bytes that they keep.
public final class ByteSink {
    /// Most bytes that a sink can hold: the size limit of Java arrays.
    public static final int BYTES_MAX = Integer.MAX_VALUE - 8;

    /// Most bytes of a varint, for which [#putVarint] needs room.
    public static final int VARINT_BYTES_MAX = 10;

    /// Least spare room that a large array gets when it grows.
    static final int SLACK_BYTES = 1 << 20;

    /// Room for the fields that follow a large value in its message.
    private static final int TRAILER_BYTES = 4 << 10;

    private static final VarHandle SHORT = MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private byte[] array;
    private int size;

    /// @param capacity initial size in bytes, at least 1
    public ByteSink(int capacity) {
        array = new byte[capacity];
    }

    /// The underlying array. Its first [#size()] bytes are those written so far, until the next write.
    public byte[] array() {
        return array;
    }

    public int size() {
        return size;
    }

    /// A copy of the bytes written.
    public byte[] toByteArray() {
        return Arrays.copyOf(array, size);
    }

    /// Empties the sink. Its memory is kept for reuse, up to `keepBytesMax`.
    public void clear(int keepBytesMax) {
        size = 0;
        if (array.length > keepBytesMax) array = new byte[keepBytesMax];
    }

    /// Removes all bytes after the first `newSize`.
    public void truncate(int newSize) {
        if (newSize > size) throw new IllegalArgumentException("size " + newSize + " is beyond " + size);
        size = newSize;
    }

    public void putByte(int value) {
        ensure(1);
        array[size++] = (byte) value;
    }

    public void putShort(int value) {
        ensure(Short.BYTES);
        SHORT.set(array, size, (short) value);
        size += Short.BYTES;
    }

    public void putInt(int value) {
        ensure(Integer.BYTES);
        INT.set(array, size, value);
        size += Integer.BYTES;
    }

    public void putLong(long value) {
        ensure(Long.BYTES);
        LONG.set(array, size, value);
        size += Long.BYTES;
    }

    /// Overwrites four earlier bytes.
    public void setInt(int at, int value) {
        if (at + Integer.BYTES > size) throw new IndexOutOfBoundsException("offset " + at + " of " + size);
        INT.set(array, at, value);
    }

    /// Overwrites eight earlier bytes.
    public void setLong(int at, long value) {
        if (at + Long.BYTES > size) throw new IndexOutOfBoundsException("offset " + at + " of " + size);
        LONG.set(array, at, value);
    }

    /// Appends an unsigned number in one to ten bytes.
    public void putVarint(long value) {
        ensure(VARINT_BYTES_MAX);
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            array[size++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        array[size++] = (byte) rest;
    }

    /// Appends a signed number in one to ten bytes; numbers close to 0 are short.
    public void putSignedVarint(long value) {
        putVarint(value << 1 ^ value >> 63);
    }

    /// Size of a number as a varint.
    public static int varintBytes(long value) {
        return (70 - Long.numberOfLeadingZeros(value | 1)) / 7;
    }

    /// Size of what [#putSized(byte\[\])] writes for an array of this length.
    public static long sizedBytes(int length) {
        return varintBytes(length) + (long) length;
    }

    public void putBytes(byte[] bytes) {
        putBytes(bytes, 0, bytes.length);
    }

    public void putBytes(byte[] bytes, int offset, int length) {
        ensure(length);
        System.arraycopy(bytes, offset, array, size, length);
        size += length;
    }

    /// Appends the length as a varint, then the bytes.
    public void putSized(byte[] bytes) {
        putVarint(bytes.length);
        putBytes(bytes);
    }

    /// Appends a text in UTF-8, as [#putSized(byte\[\])] does.
    public void putText(String text) {
        putSized(text.getBytes(StandardCharsets.UTF_8));
    }

    private void ensure(int more) {
        if (array.length - size >= more) return;
        long needed = (long) size + more;
        if (needed > BYTES_MAX) throw new IllegalStateException(needed + " bytes do not fit into one buffer");
        array = Arrays.copyOf(array, (int) Math.min(BYTES_MAX, Math.max(needed, grown(needed))));
    }

    /// A small array doubles. A large one grows by little more than needed, since twice the largest value would
    /// fill most of the heap. At least an eighth of its size is added, which keeps the cost of copying in
    /// proportion for many small appends. A large value gets spare room, so that the fields behind it cause
    /// no copy.
    private long grown(long needed) {
        long doubled = Math.max(2L * array.length, needed > SLACK_BYTES ? needed + TRAILER_BYTES : 0);
        return Math.min(doubled, needed + Math.max(SLACK_BYTES, array.length / 8));
    }
}
