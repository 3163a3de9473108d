package io.quorate.cli.rdb;

import io.quorate.core.rdb.Crc64;
import io.quorate.core.rdb.PackedStrings;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// The bytes of a file or of a replication stream, with their position and checksum.
public final class Input {
    /// Longest string: the default limit of Redis.
    static final long STRING_BYTES_MAX = 512 << 20;

    private static final int BUFFER_BYTES = 64 << 10;
    private static final int LINE_BYTES_MAX = 4 << 10;
    private static final int COMPRESSED = 0xc3;

    private final InputStream in;
    private final byte[] buffer;
    private int at;
    private int end;
    private long bufferPosition;
    private long checksum;

    /// The index up to which the buffer is part of the checksum; negative while none is wanted.
    private int summed = -1;

    /// Receives all bytes that are read; null if they are not wanted.
    private @Nullable ByteSink copy;

    public Input(InputStream in) {
        this(in, BUFFER_BYTES);
    }

    /// Most payloads are small, and a full buffer for each would cost more than reading it.
    Input(byte[] payload) {
        this(new ByteArrayInputStream(payload), Math.clamp(payload.length, 1, BUFFER_BYTES));
    }

    private Input(InputStream in, int bufferBytes) {
        this.in = in;
        buffer = new byte[bufferBytes];
    }

    /// Number of bytes that were read.
    public long position() {
        return bufferPosition + at;
    }

    /// True if a byte can be read without waiting.
    public boolean isReady() throws IOException {
        return at < end || in.available() > 0;
    }

    /// The next byte, which stays the next; -1 at the end.
    public int peek() throws IOException {
        if (at == end) {
            checksum();
            bufferPosition += end;
            summed = Math.min(summed, 0);
            at = 0;
            end = 0; // if the read fails
            end = Math.max(0, in.read(buffer));
        }
        return at == end ? -1 : buffer[at] & 0xff;
    }

    int next() throws IOException {
        int next = peek();
        if (next < 0) throw new EOFException("it ends too early");
        at++;
        if (copy != null) copy.putByte(next);
        return next;
    }

    /// Reads bytes that are of no interest, but for a copy.
    public void pass(long count) throws IOException {
        if (count < 0 || copy != null && count > STRING_BYTES_MAX)
            throw new MalformedException("a length of " + Long.toUnsignedString(count));
        for (long left = count; left > 0; ) {
            if (peek() < 0) throw new EOFException("it ends too early");
            int some = (int) Math.min(left, end - at);
            if (copy != null) copy.putBytes(buffer, at, some);
            at += some;
            left -= some;
        }
    }

    void copyTo(@Nullable ByteSink sink) {
        copy = sink;
    }

    /// Bytes, one in each character. Memory grows with those that are there, not with a damaged count.
    String text(long count) throws IOException {
        if (count >= 0 && count <= end - at) {
            at += (int) count;
            return new String(buffer, at - (int) count, (int) count, StandardCharsets.ISO_8859_1);
        }
        var sink = new ByteSink(Math.clamp(count, 1, BUFFER_BYTES));
        copy = sink;
        pass(count);
        copy = null;
        return new String(sink.array(), 0, sink.size(), StandardCharsets.ISO_8859_1);
    }

    /// A line without its end.
    public String line() throws IOException {
        var line = new StringBuilder();
        for (int next = next(); next != '\n'; next = next()) {
            if (line.length() == LINE_BYTES_MAX) throw new MalformedException("a line without an end");
            if (next != '\r') line.append((char) next);
        }
        return line.toString();
    }

    void beginChecksum() {
        checksum = 0;
        summed = at;
    }

    private void checksum() {
        if (summed < 0) return;
        checksum = Crc64.add(checksum, buffer, summed, at);
        summed = at;
    }

    /// The checksum of the bytes since [#beginChecksum].
    long endChecksum() {
        checksum();
        summed = -1;
        return checksum;
    }

    // ---- As in core.rdb.PackedStrings ----

    /// A number with its lowest byte first.
    long little(int byteCount) throws IOException {
        long number = 0;
        for (int i = 0; i < byteCount; i++) number |= (long) next() << 8 * i;
        return number;
    }

    long number() throws IOException {
        int first = next();
        if (first < 0x40) return first;
        if (first < 0x80) return (first & 0x3fL) << 8 | next();
        if (first > 0x81) throw new MalformedException("unknown encoding of a length: " + first);
        return first == 0x80 ? Long.reverseBytes(little(Integer.BYTES)) >>> 32 : Long.reverseBytes(little(Long.BYTES));
    }

    void passNumbers(int count) throws IOException {
        for (int i = 0; i < count; i++) number();
    }

    void passString() throws IOException {
        int first = peek();
        if (first < 0xc0 || first > COMPRESSED) {
            pass(number());
            return;
        }
        next();
        long length = first == COMPRESSED ? number() : 1L << first - 0xc0;
        if (first == COMPRESSED) number();
        pass(length);
    }

    /// A string, one byte in each character.
    String string() throws IOException {
        if (peek() < 0xc0) return text(number());
        var packed = new ByteSink(Long.BYTES);
        copy = packed;
        passString();
        copy = null;
        return new String(PackedStrings.string(new ByteSource(packed.toByteArray())), StandardCharsets.ISO_8859_1);
    }
}
