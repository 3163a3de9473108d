package io.quorate.server.resp;

import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The small requests at the start of a buffer, parsed by another thread than the one with the connection's decoder.
///
/// That thread does not know whether the buffer starts inside a request. So the decoder takes one of these only where
/// it would have read the same from the same bytes.
public final class ParsedAhead {
    /// Bounds the memory of requests that are not counted as the client's yet.
    private static final int BYTES_MAX = 16 * 1024;

    private static final int REQUESTS_MAX = 256;

    private byte[][][] requests = new byte[1][][];
    /// The position behind each request.
    private int[] ends = new int[1];

    private int count;
    private int takenCount;

    private ParsedAhead() {}

    /// @param input the calling thread's
    /// @return null if the buffer is large, or does not start with a small request
    public static @Nullable ParsedAhead of(ByteBuf buffer, Input input, RequestLimits limits) {
        if (buffer.readableBytes() > BYTES_MAX) return null;
        input.load(buffer);
        var parsed = new ParsedAhead();
        while (input.hasMore() && parsed.count < REQUESTS_MAX) {
            byte[][] request = WholeRequest.read(input, limits);
            if (request == null) break;
            parsed.add(request, input.position);
        }
        return parsed.count == 0 ? null : parsed;
    }

    private void add(byte[][] request, int end) {
        if (count == requests.length) {
            requests = Arrays.copyOf(requests, 4 * count);
            ends = Arrays.copyOf(ends, 4 * count);
        }
        requests[count] = request;
        ends[count++] = end;
    }

    /// Takes the request that starts at the input's position; null if it is not here.
    byte @Nullable [][] take(Input in) {
        while (takenCount < count && start(takenCount) < in.position) takenCount++;
        if (takenCount == count || start(takenCount) != in.position) return null;
        in.position = ends[takenCount];
        return requests[takenCount++];
    }

    private int start(int request) {
        return request == 0 ? 0 : ends[request - 1];
    }
}
