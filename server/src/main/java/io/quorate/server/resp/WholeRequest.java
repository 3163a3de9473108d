package io.quorate.server.resp;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The fast path of [RequestDecoder] for the usual request: a small array of bulk strings that has arrived whole.
///
/// Other input stays unread: the decoder takes it, and reports its errors.
final class WholeRequest {
    private static final int ARGUMENTS_MAX = 64;
    private static final int DIGITS_MAX = 4;
    private static final int UNUSUAL = -1;

    /// Bytes of a line beside its digits: the mark, CR and LF.
    private static final int FRAME_BYTES = 3;

    private WholeRequest() {}

    /// Reads the request that begins at the input's position; null if it is unusual or incomplete.
    static byte @Nullable [][] read(Input in, RequestLimits limits) {
        int count = number(in, in.position, '*');
        if (count == UNUSUAL || count > Math.min(ARGUMENTS_MAX, limits.argumentsMax())) return null;
        int at = in.position + lineBytes(count);
        byte[][] arguments = new byte[count][];
        for (int i = 0; i < count; i++) {
            int length = number(in, at, '$');
            if (length == UNUSUAL || length > limits.bulkBytesMax()) return null;
            int from = at + lineBytes(length);
            at = from + length + 2;
            if (at > in.limit) return null;
            arguments[i] = Arrays.copyOfRange(in.bytes, from, from + length);
        }
        long bytes = at - in.position + (long) count * RequestLimits.ARGUMENT_OVERHEAD_BYTES;
        if (bytes > limits.requestBytesMax() || limits.inlineBytesMax() < DIGITS_MAX) return null;
        in.position = at;
        return arguments;
    }

    /// Shows the first arguments of the usual requests from the input's position on, and leaves them unread.
    static void peek(Input in, int requestsMax, Input.Words words) {
        int at = in.position;
        for (int seen = 0; seen < requestsMax; seen++) {
            int count = number(in, at, '*');
            if (count == UNUSUAL || count > ARGUMENTS_MAX) return;
            at += lineBytes(count);
            for (int i = 0; i < count; i++) {
                int length = number(in, at, '$');
                if (length == UNUSUAL) return;
                int from = at + lineBytes(length);
                at = from + length + 2;
                if (at > in.limit) return;
                if (i == 1) words.show(in.bytes, from, from + length);
            }
        }
    }

    /// The positive number of a whole line with a mark.
    private static int number(Input in, int start, char mark) {
        byte[] bytes = in.bytes;
        int end = Math.min(in.limit - 1, start + DIGITS_MAX + 2);
        if (start + 2 >= end || bytes[start] != mark || bytes[start + 1] < '1') return UNUSUAL;
        int number = 0;
        for (int at = start + 1; at < end; at++) {
            int digit = bytes[at] - '0';
            if (digit < 0 || digit > 9) return bytes[at] == '\r' ? number : UNUSUAL;
            number = 10 * number + digit;
        }
        return UNUSUAL;
    }

    private static int lineBytes(int number) {
        return FRAME_BYTES + (number < 10 ? 1 : number < 100 ? 2 : number < 1_000 ? 3 : DIGITS_MAX);
    }
}
