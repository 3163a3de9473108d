package io.quorate.server.net;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.bootstrap.ServerBootstrapConfig;
import io.netty.buffer.Unpooled;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.AttributeKey;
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
import java.util.List;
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

    /// The way into one shard.
    ///
    /// @param loop the thread of the sockets: the shard's, or one of the [IoThreads]
    /// @param handshakes those on that thread
    public record Door(EventLoop loop, Handshakes handshakes, Clients clients, Shard shard) {}

    private static final AttributeKey<Door> DOOR = AttributeKey.valueOf(Listener.class, "door");

    private final Port port;
    private final Handshakes handshakes;
    private final Channel channel;
    private final Configuration configuration;
    private final ChannelGroup earlyClients;
    private final Input earlyInput = new Input();
    private long earlyCount;
    /// True if the node stops. A handshake may end later than that.
    private volatile boolean isClosed;
    private EarlyClient.@Nullable Service early;

    /// The shards that take clients; none while the node starts. Changed on the first shard's thread.
    private volatile List<Door> doors = List.of();

    private int turn;

    private Listener(EventLoop loop, Transport transport, Configuration configuration, Port port, Handshakes handshakes)
            throws IOException {
        this.port = port;
        this.handshakes = handshakes;
        this.configuration = configuration;
        earlyClients = new DefaultChannelGroup(loop);
        ServerBootstrap bootstrap = transport
                .newPort(loop)
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.SO_BACKLOG, configuration.count(Keys.TCP_BACKLOG))
                .childOption(
                        ChannelOption.RECVBUF_ALLOCATOR,
                        new AdaptiveRecvByteBufAllocator(READ_BYTES_AT_LEAST, READ_BYTES_AT_FIRST, Input.CAPACITY))
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, FULL)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        bootstrap.handler(new Dealer(bootstrap.config()));
        var address = new InetSocketAddress(configuration.get(Keys.HOST), port.number());
        channel = Transport.bind(bootstrap, address, child -> {
            Door door = child.attr(DOOR).get();
            keepAlive(child, door, transport.isEpoll());
            begin(child, door);
        });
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

    /// Gives new clients to some shards in turn. On the first shard's thread.
    ///
    /// @param open the first shard first
    public void accept(List<Door> open) {
        doors = List.copyOf(open);
        early = null;
        for (Channel child : List.copyOf(earlyClients)) {
            EarlyClient client = child.pipeline().get(EarlyClient.class);
            if (client == null) continue; // it has just closed
            client.handOver(child, () -> {
                earlyClients.remove(child);
                return admit(child, open.getFirst(), null);
            });
        }
        channel.config().setAutoRead(true);
    }

    /// Chooses the shard of each new connection. Those of the first thread go the usual way.
    private final class Dealer extends ChannelInboundHandlerAdapter {
        private final ServerBootstrapConfig usual;

        Dealer(ServerBootstrapConfig usual) {
            this.usual = usual;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object accepted) {
            Channel child = (Channel) accepted;
            Door door = doors.isEmpty() ? null : doors.get(Math.floorMod(turn++, doors.size()));
            child.attr(DOOR).set(door);
            if (door == null || door.loop().inEventLoop()) {
                context.fireChannelRead(child);
                return;
            }
            child.config().setOptions(usual.childOptions());
            child.pipeline().addLast(usual.childHandler());
            door.loop().register(child).addListener(registered -> {
                if (!registered.isSuccess()) child.unsafe().closeForcibly();
            });
        }
    }

    /// Sets keepalive on a new connection, from the current value of `tcp-keepalive`.
    private void keepAlive(Channel child, @Nullable Door door, boolean isEpoll) {
        Configuration newest = door == null ? configuration : door.clients().configuration();
        int seconds = (int) newest.get(Keys.TCP_KEEPALIVE).toSeconds();
        child.config().setOption(ChannelOption.SO_KEEPALIVE, seconds > 0);
        if (!isEpoll || seconds == 0) return;
        child.config().setOption(EpollChannelOption.TCP_KEEPIDLE, seconds);
        child.config().setOption(EpollChannelOption.TCP_KEEPINTVL, Math.max(1, seconds / KEEPALIVE_PROBES));
        child.config().setOption(EpollChannelOption.TCP_KEEPCNT, KEEPALIVE_PROBES);
    }

    /// A connection with TLS becomes a client only after its handshake.
    ///
    /// @param door null while the node starts
    private void begin(Channel child, @Nullable Door door) {
        Handshakes its = door == null ? handshakes : door.handshakes();
        if (port.isTls()) {
            beginHandshake(child, door);
        } else {
            its.refuseTls(child, port.key());
            welcome(child, door);
        }
        its.limitTo(
                door == null
                        ? configuration.get(Keys.MAXCLIENTS) - earlyClients.size()
                        : (door.clients().configuration().get(Keys.MAXCLIENTS)
                                        - door.clients().node().count())
                                / doors.size());
    }

    /// A handshake counts for its address, until the client does. Early clients have no limit of an address.
    private void beginHandshake(Channel child, @Nullable Door door) {
        String network = Origin.of(child.remoteAddress()).network();
        if (door == null) {
            handshakes.begin(child, port.key(), () -> welcome(child, doors.isEmpty() ? null : doors.getFirst()));
        } else if (door.clients().allowances().hasRoomForAddress(network)) {
            Allowances.Reservation reservation = door.clients().allowances().reserve(network);
            child.closeFuture().addListener(_ -> reservation.release());
            door.handshakes().begin(child, port.key(), () -> {
                reservation.release();
                welcome(child, door);
            });
        } else {
            door.handshakes().beginAboveLimit(child, port.key(), () -> welcome(child, door));
        }
    }

    private void welcome(Channel child, @Nullable Door door) {
        if (isClosed) {
            child.close();
            return;
        }
        EarlyClient.Service service = door == null ? early : null;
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
        if (door == null) throw new IllegalStateException("a client connected before the node serves");
        if (door.clients().isOwnThread()) {
            ClientConnection client = admit(child, door, null);
            if (client != null) child.pipeline().addLast(client);
        } else {
            Relay.begin(child, door.clients(), relay -> admit(child, door, relay));
        }
    }

    /// On the shard's thread.
    ///
    /// @return null if the client is refused
    private @Nullable ClientConnection admit(Channel child, Door door, @Nullable Relay relay) {
        Clients clients = door.clients();
        String refusal = clients.entrance().admit(Origin.of(child.remoteAddress()));
        if (refusal == null) return new ClientConnection(clients, door.shard(), port.kind(), relay);
        clients.traffic().rejected();
        refuse(child, refusal);
        return null;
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
