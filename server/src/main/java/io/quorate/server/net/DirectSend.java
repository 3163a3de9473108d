package io.quorate.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.unix.Socket;
import io.netty.channel.unix.UnixChannel;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;

/// Sends small replies straight to a socket, if Netty has nothing queued for it. That saves a buffer from the pool and
/// an entry in the channel's queue for each write. Shared by the clients of a shard that have no TLS.
final class DirectSend {
    /// Most bytes that are sent at once. For more, the copy would cost as much as is saved.
    static final int BYTES_MAX = 8 * 1024;

    private final ByteBuffer outgoing = ByteBuffer.allocateDirect(BYTES_MAX);
    private final long address = MemorySegment.ofBuffer(outgoing).address();
    private ByteBuf buffer = Unpooled.buffer(BYTES_MAX);

    /// An empty buffer for the next call of [#send].
    ByteBuf buffer() {
        // The buffer grows with a long line, and is released after a bug in the encoder.
        if (buffer.refCnt() == 0 || buffer.capacity() > 2 * Outlet.WRITE_BYTES) buffer = Unpooled.buffer(BYTES_MAX);
        return buffer.clear();
    }

    /// Sends as much of the buffer as the socket takes now. The rest stays readable, and has to go through the channel.
    void send(Channel channel) {
        if (!(channel instanceof UnixChannel unix && unix.fd() instanceof Socket socket)) return;
        ChannelOutboundBuffer queued = channel.unsafe().outboundBuffer();
        int length = buffer.readableBytes();
        if (queued == null || queued.totalPendingWriteBytes() > 0 || length == 0 || length > BYTES_MAX) return;
        outgoing.put(0, buffer.array(), buffer.arrayOffset(), length);
        try {
            buffer.skipBytes(socket.sendAddress(address, 0, length));
        } catch (IOException lost) {
            // The write through the channel fails as well, and closes it.
        }
    }
}
