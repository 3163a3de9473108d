package io.quorate.server.admin;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.CodecException;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.ReferenceCountUtil;
import io.quorate.server.guard.Origin;
import io.quorate.server.log.NodeLog;
import io.quorate.server.net.Transport;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A connection to the admin port: one request, one answer. It has no thread until its request has arrived whole.
@SuppressWarnings("FutureReturnValueIgnored") // the outcome of a write or a close does not matter here
final class AdminConnection extends SimpleChannelInboundHandler<FullHttpRequest> {
    /// Time from the connection to the end of its answer, however slowly the client sends and reads.
    private static final long SECONDS_MAX = 20;
    /// Enough for the cookies of a browser.
    private static final int HEADER_BYTES_MAX = 16 << 10;
    /// Enough for some lines to `/faults` for each node of a cluster.
    private static final int BODY_BYTES_MAX = 64 << 10;

    /// A page loads only the node's own files, runs no text as code, and stands in no frame.
    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'";

    private final Channel channel;
    private final AdminAccess access;
    private final AdminPages pages;
    private final Executor threads;
    private boolean hasAsked;
    private volatile boolean isAdmitted;

    AdminConnection(Channel channel, AdminAccess access, AdminPages pages, Executor threads) {
        this.channel = channel;
        this.access = access;
        this.pages = pages;
        this.threads = threads;
    }

    void begin() {
        var deadline = channel.eventLoop().schedule(this::close, SECONDS_MAX, TimeUnit.SECONDS);
        channel.closeFuture().addListener(_ -> deadline.cancel(false));
        channel.pipeline()
                .addLast(new Rest())
                .addLast(new HttpServerCodec(new HttpDecoderConfig().setMaxHeaderSize(HEADER_BYTES_MAX)))
                .addLast(new HttpObjectAggregator(BODY_BYTES_MAX, true), this);
    }

    /// Drops the input behind the request.
    private final class Rest extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (hasAsked) ReferenceCountUtil.release(message);
            else context.fireChannelRead(message);
        }
    }

    /// True once the client is known to have the right to its request.
    boolean isAdmitted() {
        return isAdmitted;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest message) {
        if (hasAsked) return;
        hasAsked = true;
        String path = message.decoderResult().isSuccess() ? pathOf(message.uri()) : null;
        if (path == null) {
            send(Answer.text(HttpResponseStatus.BAD_REQUEST, "not a request of HTTP, or too long"));
            return;
        }
        var request = new AdminRequest(
                Origin.of(channel.remoteAddress()),
                message.method().name(),
                path,
                message.headers(),
                ByteBufUtil.getBytes(message.content()));
        threads.execute(() -> answer(request));
    }

    private static @Nullable String pathOf(String target) {
        try {
            return new URI(target).getPath();
        } catch (URISyntaxException _) {
            return null;
        }
    }

    /// Runs on a virtual thread: a login may have to wait, and so may an answer for the shard.
    private void answer(AdminRequest request) {
        try {
            switch (access.decide(request, channel::isActive)) {
                case AdminAccess.Refused refused -> send(refused.answer());
                case AdminAccess.Admitted admitted -> {
                    isAdmitted = true;
                    send(pages.answer(request, admitted));
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // the server closes, and with it the connection
        } catch (RuntimeException bug) {
            NodeLog.bug("admin.failed", bug);
            close();
        }
    }

    private void send(Answer answer) {
        if (!channel.isActive()) return;
        var response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, answer.status(), Unpooled.wrappedBuffer(answer.body()));
        response.headers()
                .set("Content-Type", answer.type())
                .setInt("Content-Length", answer.body().length)
                .set("Connection", "close")
                .set("Cache-Control", "no-store")
                .set("Content-Security-Policy", POLICY)
                .set("Cross-Origin-Resource-Policy", "same-origin")
                .set("Referrer-Policy", "same-origin")
                .set("X-Content-Type-Options", "nosniff");
        if (answer.status().equals(HttpResponseStatus.UNAUTHORIZED)) {
            response.headers().set("WWW-Authenticate", "Basic realm=\"Quorate\", charset=\"UTF-8\"");
        }
        channel.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent && !hasAsked) close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        boolean isOfClient = Transport.isLost(cause) || cause instanceof CodecException;
        if (!isOfClient) NodeLog.bug("admin.failed", cause);
        close();
    }

    void close() {
        channel.close();
    }
}
