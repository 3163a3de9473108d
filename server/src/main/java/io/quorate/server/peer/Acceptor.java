package io.quorate.server.peer;

import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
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

    private Acceptor(EventLoop loop, Transport transport, InetSocketAddress address) throws IOException {
        ChannelFuture bound = transport
                .newPort(loop)
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .childOption(
                        ChannelOption.RECVBUF_ALLOCATOR,
                        new AdaptiveRecvByteBufAllocator(READ_BYTES_AT_LEAST, READ_BYTES_AT_FIRST, READ_BYTES_MAX))
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, Dialler.FULL)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel child) {
                        if (connections == null)
                            throw new IllegalStateException("a connection arrived before the start");
                        child.pipeline().addLast(connections.get());
                    }
                })
                .bind(address)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) throw new IOException(bound.cause().getMessage(), bound.cause());
        channel = bound.channel();
    }

    /// Opens the port and waits until it is open. Nodes that connect wait until [#accept].
    ///
    /// @throws IOException if the address cannot be opened
    static Acceptor open(EventLoop loop, Transport transport, String host, int port) throws IOException {
        return new Acceptor(loop, transport, new InetSocketAddress(host, port));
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
