package io.quorate.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.FastThreadLocal;
import io.quorate.server.resp.Input;
import io.quorate.server.resp.ParsedAhead;
import io.quorate.server.resp.RequestLimits;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Passes the events of a socket on one of the [IoThreads] to its [ClientConnection], as mail for the shard. Replies
/// need no relay: any thread may write to a channel.
final class Relay extends ChannelInboundHandlerAdapter {
    /// Size of the buffers on their way to the shard, above which the socket is not read.
    private static final int UNDERWAY_BYTES_MAX = 32 * 1024;

    private static final FastThreadLocal<Input> INPUT = new FastThreadLocal<>() {
        @Override
        protected Input initialValue() {
            return new Input();
        }
    };

    private final Channel channel;
    private final Clients clients;
    private final RequestLimits limits;
    private final AtomicInteger underwayBytes = new AtomicInteger();
    private volatile boolean isInputWanted = true;
    /// On the shard's thread. Null if the client was refused.
    private @Nullable ClientConnection client;

    private Relay(Channel channel, Clients clients) {
        this.channel = channel;
        this.clients = clients;
        limits = clients.limits().requests();
    }

    /// Begins with a new socket. On its thread.
    ///
    /// @param admission runs on the shard's thread; gives null if it has refused the client
    static void begin(Channel channel, Clients clients, Function<Relay, @Nullable ClientConnection> admission) {
        var relay = new Relay(channel, clients);
        clients.post(() -> relay.client = admission.apply(relay));
        channel.pipeline().addLast(relay);
    }

    /// Starts or stops reading the socket. On the shard's thread.
    void read(boolean isWanted) {
        isInputWanted = isWanted;
        ShardThreads.hand(channel.eventLoop(), this::steer);
    }

    private void steer() {
        channel.config().setAutoRead(isInputWanted && underwayBytes.get() <= UNDERWAY_BYTES_MAX);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        ParsedAhead parsed = ParsedAhead.of(bytes, INPUT.get(), limits);
        int size = bytes.capacity();
        if (underwayBytes.addAndGet(size) > UNDERWAY_BYTES_MAX) steer();
        clients.post(() -> {
            if (client == null) bytes.release();
            else tell(context, its -> its.read(bytes, parsed));
            int before = underwayBytes.getAndAdd(-size);
            if (before > UNDERWAY_BYTES_MAX && before - size <= UNDERWAY_BYTES_MAX) read(isInputWanted);
        });
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        post(context, its -> its.channelActive(context));
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        post(context, its -> its.channelInactive(context));
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        post(context, its -> its.channelWritabilityChanged(context));
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        post(context, its -> its.userEventTriggered(context, event));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        post(context, its -> its.exceptionCaught(context, cause));
    }

    private void post(ChannelHandlerContext context, Consumer<ClientConnection> event) {
        clients.post(() -> tell(context, event));
    }

    private void tell(ChannelHandlerContext context, Consumer<ClientConnection> event) {
        if (client == null) return;
        try {
            event.accept(client);
        } catch (RuntimeException bug) {
            client.exceptionCaught(context, bug);
        }
    }
}
