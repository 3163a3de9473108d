package io.quorate.server.peer;

import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.quorate.server.net.Transport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The port for other nodes.
@SuppressWarnings("FutureReturnValueIgnored") // the outcome of a close does not matter here
final class Acceptor {
    private static final int READ_BYTES_AT_LEAST = 512;
    private static final int READ_BYTES_AT_FIRST = 16 * 1024;
    private static final int READ_BYTES_MAX = 256 * 1024;

    private final Channel channel;
    private @Nullable Supplier<PeerConnection> connections;

    /// Opens the port and waits until it is open. Nodes that connect wait until [#accept].
    ///
    /// @throws IOException if the address cannot be opened
    Acceptor(EventLoop loop, Transport transport, InetSocketAddress address) throws IOException {
        var port = transport
                .newPort(loop)
                .option(ChannelOption.AUTO_READ, false)
                .childOption(
                        ChannelOption.RECVBUF_ALLOCATOR,
                        new AdaptiveRecvByteBufAllocator(READ_BYTES_AT_LEAST, READ_BYTES_AT_FIRST, READ_BYTES_MAX))
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, Dialler.FULL)
                .childOption(ChannelOption.TCP_NODELAY, true);
        channel = Transport.bind(port, address, child -> {
            if (connections == null) throw new IllegalStateException("a connection arrived before the start");
            child.pipeline().addLast(connections.get());
        });
    }

    /// Begins to accept connections. On the loop.
    ///
    /// @param made creates the handler of each connection
    void accept(Supplier<PeerConnection> made) {
        connections = made;
        channel.config().setAutoRead(true);
    }

    /// The port, also if any free port was requested.
    int port() {
        return ((InetSocketAddress) channel.localAddress()).getPort();
    }

    void close() {
        channel.close();
    }
}
