package io.quorate.server.tls;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;

/// Makes a connection with TLS look like a plain one to the handlers behind it. The connection becomes active after the
/// handshake, `close_notify` ends its input, and a damaged record loses it.
@SuppressWarnings("FutureReturnValueIgnored") // channelInactive reports how a close ended
final class Decrypted extends ChannelInboundHandlerAdapter {
    /// Null after the handshake has succeeded.
    private @Nullable Handshake handshake;

    private boolean isInputOver;

    Decrypted(Handshake handshake) {
        this.handshake = handshake;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        // The engine gives out no bytes before the handshake has succeeded.
        if (handshake != null) open(ctx, handshake);
        if (handshake == null) ctx.fireChannelRead(message);
        else ReferenceCountUtil.release(message);
    }

    private void open(ChannelHandlerContext ctx, Handshake finished) {
        if (!ctx.channel().isActive() || !finished.succeed()) return;
        handshake = null;
        ctx.fireChannelActive();
        // Later, because requests may lie behind the handshake in the same input.
        if (finished.isInputOver()) ctx.executor().execute(() -> endInput(ctx));
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        Handshake running = handshake;
        if (running != null) {
            if (!(event instanceof SslHandshakeCompletionEvent completion)) return;
            if (completion.isSuccess()) open(ctx, running);
            else running.fail(completion.cause());
        } else if (event instanceof ChannelInputShutdownEvent) {
            endInput(ctx);
        } else if (event instanceof SslCloseCompletionEvent closed && closed.isSuccess()) {
            ctx.executor().execute(() -> endInput(ctx));
        }
    }

    private void endInput(ChannelHandlerContext ctx) {
        if (isInputOver || !ctx.channel().isActive()) return;
        isInputOver = true;
        ctx.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (handshake != null) {
            handshake.fail(cause);
            ctx.close();
        } else if (cause instanceof DecoderException || TlsFailure.isTls(cause)) {
            ctx.close();
        } else {
            ctx.fireExceptionCaught(cause);
        }
    }
}
