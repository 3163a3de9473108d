package io.quorate.server.peer;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.server.net.Transport;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.function.Consumer;

/// Opens connections to other nodes.
@SuppressWarnings("FutureReturnValueIgnored") // listeners receive the outcome
final class Dialler {
    /// Three times round the world. After a longer delay the node is dialled again.
    private static final int CONNECT_MILLIS_MAX = 1_000;
    /// Unsent bytes above which a socket counts as full, and below which it counts as writable again: at most one
    /// write waits besides what the socket has taken.
    static final WriteBufferWaterMark FULL = new WriteBufferWaterMark(64 * 1024, PeerConnection.WRITE_BYTES);

    /// The reason if nothing listens at an address. An operating system that speaks another language words it
    /// otherwise: the end of a process is then noticed by its silence.
    static final String REFUSED = "Connection refused";

    /// The reason if a name has no address.
    static final String UNKNOWN = "unknown host";

    private final EventLoop loop;
    private final Bootstrap bootstrap;

    Dialler(EventLoop loop, Transport transport) {
        this.loop = loop;
        bootstrap = new Bootstrap()
                .group(loop)
                .channel(transport.channel())
                .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, FULL)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS_MAX)
                .option(ChannelOption.TCP_NODELAY, true);
    }

    /// Opens a connection. Once it is open, the connection itself reports what happens to it.
    ///
    /// @param host chooses among the addresses of a name
    /// @param failed receives, on the loop, the reason why it could not be opened
    void dial(Endpoint address, HostAddresses host, PeerConnection connection, Consumer<String> failed) {
        InetAddress literal;
        try {
            literal = InetAddress.ofLiteral(address.host());
        } catch (IllegalArgumentException _) {
            resolve(address, host, connection, failed);
            return;
        }
        connect(new InetSocketAddress(literal, address.port()), connection, failed);
    }

    /// Resolves a host name on a separate thread, because that may take half a minute.
    private void resolve(Endpoint address, HostAddresses host, PeerConnection connection, Consumer<String> failed) {
        Thread.ofPlatform().daemon().name("resolve").start(() -> {
            try {
                List<InetAddress> found = List.of(InetAddress.getAllByName(address.host()));
                onLoop(() -> connect(new InetSocketAddress(host.choose(found), address.port()), connection, failed));
            } catch (UnknownHostException _) {
                onLoop(() -> failed.accept(UNKNOWN));
            }
        });
    }

    private void onLoop(Runnable task) {
        if (!loop.isShuttingDown()) loop.execute(task);
    }

    private void connect(InetSocketAddress address, PeerConnection connection, Consumer<String> failed) {
        ChannelFuture opened = bootstrap.clone().handler(connection).connect(address);
        opened.addListener(done -> {
            if (!done.isSuccess()) failed.accept(why(done.cause()));
        });
    }

    /// The operating system's message, without the call and the address that Netty adds.
    private static String why(Throwable cause) {
        if (cause instanceof ConnectTimeoutException) return "no answer in " + CONNECT_MILLIS_MAX + " ms";
        Throwable root = cause.getCause() == null ? cause : cause.getCause();
        String message = String.valueOf(root.getMessage());
        return message.substring(message.lastIndexOf(": ") + 1).strip();
    }
}
