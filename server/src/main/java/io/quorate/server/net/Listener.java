package io.quorate.server.net;

import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.request.Connection;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Keys;
import io.quorate.server.guard.Origin;
import io.quorate.server.resp.Input;
import io.quorate.server.tls.Handshakes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// A port for clients.
@SuppressWarnings("FutureReturnValueIgnored") // the outcome of a write or a close does not matter here
public final class Listener {
    /// Unsent bytes above which a socket counts as full, and below which it counts as writable again.
    private static final WriteBufferWaterMark FULL = new WriteBufferWaterMark(16 * 1024, 32 * 1024);

    private static final int READ_BYTES_AT_FIRST = 4 * 1024;
    private static final int READ_BYTES_AT_LEAST = 512;
    /// Unanswered keepalive probes before the connection counts as lost.
    private static final int KEEPALIVE_PROBES = 3;

    /// What a port is for.
    ///
    /// @param key its configuration key, for the log
    /// @param number 0 for any free port
    /// @param kind how requests for partitions of other nodes are handled
    public record Port(String key, int number, Connection.Kind kind, boolean isTls) {}

    private final Port port;
    private final Handshakes handshakes;
    private final Channel channel;
    private final Configuration configuration;
    private final ChannelGroup earlyClients;
    private final Input earlyInput = new Input();
    private long earlyCount;
    /// True if the node stops. A handshake may end later than that.
    private boolean isClosed;
    private EarlyClient.@Nullable Service early;
    private @Nullable Clients clients;
    private @Nullable Shard shard;

    private Listener(EventLoop loop, Transport transport, Configuration configuration, Port port, Handshakes handshakes)
            throws IOException {
        this.port = port;
        this.handshakes = handshakes;
        this.configuration = configuration;
        earlyClients = new DefaultChannelGroup(loop);
        var bootstrap = transport
                .newPort(loop)
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.SO_BACKLOG, configuration.count(Keys.TCP_BACKLOG))
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .childOption(
                        ChannelOption.RECVBUF_ALLOCATOR,
                        new AdaptiveRecvByteBufAllocator(READ_BYTES_AT_LEAST, READ_BYTES_AT_FIRST, Input.CAPACITY))
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, FULL)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel child) {
                        keepAlive(child, transport.isEpoll());
                        begin(child);
                    }
                });
        var address = new InetSocketAddress(configuration.get(Keys.HOST), port.number());
        ChannelFuture bound = bootstrap.bind(address).awaitUninterruptibly();
        if (!bound.isSuccess()) throw new IOException(bound.cause().getMessage(), bound.cause());
        channel = bound.channel();
    }

    /// Opens the port and waits until it is open. Clients that connect wait until [#accept].
    ///
    /// @param handshakes shared by the ports of the event loop
    /// @throws IOException if the address cannot be opened
    public static Listener open(
            EventLoop loop, Transport transport, Configuration configuration, Port port, Handshakes handshakes)
            throws IOException {
        return new Listener(loop, transport, configuration, port, handshakes);
    }

    /// Answers early clients, until [#accept]. On the shard's thread.
    public void greet(EarlyClient.Service service) {
        early = service;
        channel.config().setAutoRead(true);
    }

    /// Begins to serve clients. On the shard's thread.
    public void accept(Clients newClients, Shard itsShard) {
        clients = newClients;
        shard = itsShard;
        early = null;
        earlyClients.close();
        channel.config().setAutoRead(true);
    }

    /// Sets keepalive on a new connection, from the current value of `tcp-keepalive`.
    private void keepAlive(Channel child, boolean isEpoll) {
        Configuration newest = clients == null ? configuration : clients.configuration();
        int seconds = (int) newest.get(Keys.TCP_KEEPALIVE).toSeconds();
        child.config().setOption(ChannelOption.SO_KEEPALIVE, seconds > 0);
        if (!isEpoll || seconds == 0) return;
        child.config().setOption(EpollChannelOption.TCP_KEEPIDLE, seconds);
        child.config().setOption(EpollChannelOption.TCP_KEEPINTVL, Math.max(1, seconds / KEEPALIVE_PROBES));
        child.config().setOption(EpollChannelOption.TCP_KEEPCNT, KEEPALIVE_PROBES);
    }

    /// A connection with TLS becomes a client only after its handshake.
    private void begin(Channel child) {
        if (port.isTls()) {
            beginHandshake(child);
        } else {
            handshakes.refuseTls(child, port.key());
            welcome(child);
        }
        handshakes.limitTo(
                clients == null
                        ? configuration.get(Keys.MAXCLIENTS) - earlyClients.size()
                        : clients.configuration().get(Keys.MAXCLIENTS) - clients.count());
    }

    /// A handshake counts for its address, until the client does. Early clients have no limit of an address.
    private void beginHandshake(Channel child) {
        String network = Origin.of(child.remoteAddress()).network();
        if (clients == null) {
            handshakes.begin(child, port.key(), () -> welcome(child));
        } else if (clients.allowances().hasRoomForAddress(network)) {
            Allowances.Reservation reservation = clients.allowances().reserve(network);
            child.closeFuture().addListener(_ -> reservation.release());
            handshakes.begin(child, port.key(), () -> {
                reservation.release();
                welcome(child);
            });
        } else {
            handshakes.beginAboveLimit(child, port.key(), () -> welcome(child));
        }
    }

    private void welcome(Channel child) {
        if (isClosed) {
            child.close();
            return;
        }
        EarlyClient.Service service = early;
        if (service != null) {
            if (earlyClients.size() < configuration.get(Keys.MAXCLIENTS)) {
                earlyClients.add(child);
                child.pipeline()
                        .addLast(new EarlyClient(
                                service, configuration, earlyInput, Origin.of(child.remoteAddress()), ++earlyCount));
            } else {
                refuse(child, Entrance.TOO_MANY);
            }
            return;
        }
        if (clients == null || shard == null)
            throw new IllegalStateException("a client connected before the node serves");
        String refusal = clients.entrance().admit(Origin.of(child.remoteAddress()));
        if (refusal == null) {
            child.pipeline().addLast(new ClientConnection(clients, shard, port.kind()));
        } else {
            clients.traffic().rejected();
            refuse(child, refusal);
        }
    }

    private static void refuse(Channel child, String error) {
        child.writeAndFlush(Unpooled.copiedBuffer("-" + error + "\r\n", StandardCharsets.US_ASCII))
                .addListener(ChannelFutureListener.CLOSE);
    }

    /// The port, also if any free port was requested.
    public int port() {
        return ((InetSocketAddress) channel.localAddress()).getPort();
    }

    /// Accepts no more connections.
    public void close() {
        isClosed = true;
        earlyClients.close();
        channel.close();
    }
}
