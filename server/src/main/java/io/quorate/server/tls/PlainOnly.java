package io.quorate.server.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.nio.charset.StandardCharsets;

/// Looks at the first bytes of a connection to a plain port, and refuses TLS. The client would else wait for ever,
/// since its hello is no whole request.
@SuppressWarnings("FutureReturnValueIgnored") // channelInactive reports how a write or a close ended
final class PlainOnly extends ChannelInboundHandlerAdapter {
    private static final String NO_TLS = "-ERR this port does not speak TLS: see tls-port\r\n";

    private final HandshakeLog log;
    private final String port;
    private boolean isRefused;

    PlainOnly(HandshakeLog log, String port) {
        this.log = log;
        this.port = port;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (!isRefused && !TlsFailure.beginsHandshake(bytes)) {
            ctx.fireChannelRead(bytes);
            ctx.pipeline().remove(this);
            return;
        }
        bytes.release();
        if (isRefused) return;
        isRefused = true;
        log.failed(port, ctx.channel().remoteAddress(), "TLS on a plain port: the peer must connect to a TLS port");
        // Not at once: a socket that is closed with unread input resets the connection.
        ctx.executor()
                .execute(() -> ctx.writeAndFlush(Unpooled.copiedBuffer(NO_TLS, StandardCharsets.US_ASCII))
                        .addListener(ChannelFutureListener.CLOSE));
    }
}
