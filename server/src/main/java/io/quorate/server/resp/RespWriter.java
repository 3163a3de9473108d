package io.quorate.server.resp;

import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;

/// Writes the lines and strings of the protocol into a buffer.
///
/// Short parts are gathered in an array of the thread, because each call of a buffer costs more than such a part does.
/// So a writer must be [flushed][#flush] before its thread uses another one.
final class RespWriter {
    /// Digits of the largest `long`.
    private static final int DIGITS_MAX = 19;

    private static final int ARRAY_BYTES = 8 * 1024;

    /// Strings below this length, which are most, are written in one step.
    private static final int SHORT_BYTES = 100;

    /// Longer parts go straight into the buffer.
    private static final int GATHERED_BYTES_MAX = 1024;

    private static final ThreadLocal<byte[]> ARRAY = ThreadLocal.withInitial(() -> new byte[ARRAY_BYTES]);

    private final byte[] array = ARRAY.get();
    private final ByteBuf out;
    private int size;

    /// The room that is left without the bytes in the array.
    private int flushedRoom;

    /// @param bytesMax the first value of [#room]
    RespWriter(ByteBuf out, int bytesMax) {
        this.out = out;
        flushedRoom = bytesMax;
    }

    /// Bytes that are still wanted. The writer takes more, and then the room is negative.
    int room() {
        return flushedRoom - size;
    }

    void flush() {
        out.writeBytes(array, 0, size);
        flushedRoom -= size;
        size = 0;
    }

    private void ensure(int bytes) {
        if (size > ARRAY_BYTES - bytes) flush();
    }

    /// A line with a number, such as `*3`.
    void header(char type, long number) {
        type(type);
        digits(number, length(number));
    }

    /// A number as a bulk string.
    void bulk(long number) {
        int length = length(number);
        header('$', length);
        digits(number, length);
    }

    void bulk(byte[] bytes, int offset, int length) {
        if (length >= SHORT_BYTES) {
            header('$', length);
            bytes(bytes, offset, length);
            lineEnd();
            return;
        }
        ensure(length + "$99\r\n\r\n".length());
        int at = size;
        array[at++] = '$';
        if (length >= 10) array[at++] = (byte) ('0' + length / 10);
        array[at++] = (byte) ('0' + length % 10);
        array[at++] = '\r';
        array[at++] = '\n';
        System.arraycopy(bytes, offset, array, at, length);
        array[at + length] = '\r';
        array[at + length + 1] = '\n';
        size = at + length + 2;
    }

    /// @param text without line breaks
    void line(char type, String text) {
        type(type);
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        bytes(bytes, 0, bytes.length);
        lineEnd();
    }

    void type(char type) {
        ensure(1);
        array[size++] = (byte) type;
    }

    void bytes(byte[] bytes, int offset, int length) {
        if (length > GATHERED_BYTES_MAX) {
            flush();
            out.writeBytes(bytes, offset, length);
            flushedRoom -= length;
            return;
        }
        ensure(length);
        System.arraycopy(bytes, offset, array, size, length);
        size += length;
    }

    void lineEnd() {
        ensure(2);
        array[size] = '\r';
        array[size + 1] = '\n';
        size += 2;
    }

    /// Writes a number and a line end.
    private void digits(long number, int length) {
        ensure(length);
        int at = size + length;
        // Counts below zero, because the smallest long has no positive counterpart.
        long rest = number < 0 ? number : -number;
        for (; rest <= -100; rest /= 100) {
            int two = (int) -(rest % 100);
            array[--at] = (byte) ('0' + two % 10);
            array[--at] = (byte) ('0' + two / 10);
        }
        array[--at] = (byte) ('0' - rest % 10);
        if (rest <= -10) array[at - 1] = (byte) ('0' - rest / 10);
        if (number < 0) array[size] = '-';
        size += length;
        lineEnd();
    }

    /// Number of characters of a number, with its sign.
    private static int length(long number) {
        if (0 <= number && number < 100) return number < 10 ? 1 : 2;
        long rest = number < 0 ? number : -number;
        int digits = 1;
        for (long bound = -10; digits < DIGITS_MAX && rest <= bound; bound *= 10) digits++;
        return number < 0 ? digits + 1 : digits;
    }
}
