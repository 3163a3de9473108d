package io.quorate.server.net;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;

/// The mechanism that watches sockets: epoll on Linux, Java's NIO elsewhere.
///
/// @param name its name in logs and in `INFO`
/// @param serverChannel channel type of a listening port
/// @param channel channel type of an outgoing connection
public record Transport(
        String name,
        IoHandlerFactory handlers,
        Class<? extends ServerChannel> serverChannel,
        Class<? extends Channel> channel) {
    /// Scripts run on the shard's thread, and Lua may nest 200 calls of C, each with a buffer of 8 KiB. Only what is
    /// used takes memory.
    private static final long STACK_BYTES = 64L << 20;

    /// The best mechanism on this machine.
    public static Transport best() {
        if (Epoll.isAvailable()) {
            return new Transport(
                    "epoll", SteadyEpoll.newFactory(), EpollServerSocketChannel.class, EpollSocketChannel.class);
        }
        return new Transport("nio", NioIoHandler.newFactory(), NioServerSocketChannel.class, NioSocketChannel.class);
    }

    /// The beginning of a listening port.
    public ServerBootstrap newPort(EventLoopGroup loop) {
        ServerBootstrap port = new ServerBootstrap()
                .group(loop, loop)
                .channel(serverChannel)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT);
        return isEpoll() ? port.option(ChannelOption.RECVBUF_ALLOCATOR, new AcceptBatches()) : port;
    }

    /// Opens a port, and waits until it is open.
    ///
    /// @param begin adds the handlers of each accepted connection
    /// @throws IOException if the address cannot be opened
    public static Channel bind(ServerBootstrap port, InetSocketAddress address, Consumer<Channel> begin)
            throws IOException {
        port.childHandler(new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel child) {
                begin.accept(child);
            }
        });
        ChannelFuture bound = port.bind(address).awaitUninterruptibly();
        if (!bound.isSuccess()) throw new IOException(bound.cause().getMessage(), bound.cause());
        return bound.channel();
    }

    /// A group with one thread, for a shard.
    public EventLoopGroup newGroup(String threadName) {
        ThreadFactory threads = new DefaultThreadFactory(threadName) {
            @Override
            protected Thread newThread(Runnable task, String name) {
                return new FastThreadLocalThread(threadGroup, task, name, STACK_BYTES);
            }
        };
        return newGroup(threads);
    }

    /// A group with one thread.
    public EventLoopGroup newGroup(ThreadFactory threads) {
        return new ClosingLoops(threads, handlers);
    }

    /// True if an exception of a channel means a lost connection rather than a bug.
    ///
    /// Netty wraps the error of `epoll_ctl` for a socket that is closed during a write.
    public static boolean isLost(Throwable thrown) {
        return thrown instanceof IOException || thrown instanceof UncheckedIOException;
    }

    boolean isEpoll() {
        return name.equals("epoll");
    }
}
