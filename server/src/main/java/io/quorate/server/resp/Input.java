package io.quorate.server.resp;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/// A piece of a connection's input on the heap, where reading byte by byte costs least.
///
/// All connections of a thread share one instance: a decoder keeps the unfinished request itself before it asks for
/// more input.
public final class Input {
    /// Size of one read from a socket.
    public static final int CAPACITY = 64 * 1024;

    final byte[] bytes = new byte[CAPACITY];
    int position;
    int limit;

    @Nullable
    ParsedAhead ahead;

    /// Copies the buffer's next bytes, as many as fit, without moving the buffer's reader index.
    public void load(ByteBuf buffer) {
        position = 0;
        ahead = null;
        limit = Math.min(buffer.readableBytes(), CAPACITY);
        buffer.getBytes(buffer.readerIndex(), bytes, 0, limit);
    }

    /// As [#load(ByteBuf)], with the requests that were parsed from the same bytes.
    public void load(ByteBuf buffer, @Nullable ParsedAhead parsed) {
        load(buffer);
        ahead = parsed;
    }

    /// True if some of the bytes are not read yet.
    public boolean hasMore() {
        return position < limit;
    }

    /// Receives words that stay in the input.
    @FunctionalInterface
    public interface Words {
        /// @param to exclusive
        void show(byte[] bytes, int from, int to);
    }

    /// Shows the first arguments of the next small requests, without reading them. To be called between two requests.
    public void peek(int requestsMax, Words words) {
        WholeRequest.peek(this, requestsMax, words);
    }

    /// Number of bytes read since [#load].
    public int consumed() {
        return position;
    }
}
