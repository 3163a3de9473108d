package io.quorate.server.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The first handler of a connection to a TLS port, until its handshake has succeeded.
///
///     socket --> Handshake --> SslHandler --> Decrypted --> the client's handler
///
/// The two in the middle are added when a client's hello has arrived, and the last after the handshake. So a connection
/// that says nothing, or nonsense, has no engine.
@SuppressWarnings("FutureReturnValueIgnored") // channelInactive reports how a write or a close ended
final class Handshake extends ChannelDuplexHandler {
    // The first record:  | 22 | 3 | minor u8 | length u16 | 1 | length u24 | 3 | ...     (RFC 8446, sections 4 and 5.1)
    private static final int HEADER_BYTES = 5;
    private static final int LENGTH_AT = 3;
    private static final int RECORD_BYTES_MAX = 1 << 14;
    private static final int CLIENT_HELLO = 1;
    // An alert that is not encrypted:  | 21 | version u16 | 2 u16 | level u8 | number u8 |
    private static final int ALERT = 21;
    private static final int ALERT_BYTES = 7;

    /// Input of a usual handshake. A connection that sends more counts towards the memory of all handshakes.
    private static final int USUAL_BYTES = 4 << 10;
    /// More than any handshake has. Further input is requests, which wait in the socket until the handshake is over.
    private static final int PASSED_BYTES_MAX = 64 << 10;

    /// Time for a refused peer to read the reason. A socket that is closed with unread input resets the connection.
    private static final long LINGER_MILLIS = 1_000;

    private static final String USE_TLS =
            "-ERR this port speaks TLS only: connect with TLS, as redis-cli --tls does\r\n";

    private static final String USE_HTTPS =
            "HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain\r\nConnection: close\r\n\r\nthis port speaks TLS only\n";

    private enum State {
        AWAITING_HELLO,
        RUNNING,
        FAILED,
        SUCCEEDED
    }

    private final Handshakes all;
    private final Channel channel;
    private final SocketAddress peer;
    private final String port;
    private final Runnable then;

    private State state = State.AWAITING_HELLO;
    /// The part of the first record that has arrived.
    private @Nullable ByteBuf part;

    /// Size of the input that the engine was given.
    private int passedBytes;
    /// The share of this connection in the memory of all handshakes.
    private int heldBytes;

    private @Nullable Future<?> timer;
    private @Nullable ChannelHandlerContext context;
    private boolean isInputOver;
    /// The number of the peer's alert; -1 if it has sent none in clear.
    private int alert = -1;

    Handshake(Handshakes all, Channel channel, String port, Runnable then) {
        this.all = all;
        this.channel = channel;
        this.peer = channel.remoteAddress();
        this.port = port;
        this.then = then;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
        after(ctx, Credentials.HANDSHAKE_TIME_MAX.toMillis(), () -> abort(TlsFailure.TOO_SLOW));
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        if (timer != null) timer.cancel(false);
        dropPart();
        all.ended(this);
    }

    private void after(ChannelHandlerContext ctx, long millis, Runnable task) {
        if (timer != null) timer.cancel(false);
        timer = ctx.executor().schedule(task, millis, TimeUnit.MILLISECONDS);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        switch (state) {
            case AWAITING_HELLO -> onFirstBytes(ctx, bytes);
            case RUNNING, SUCCEEDED -> {
                noteAlert(bytes);
                pass(ctx, bytes);
            }
            case FAILED -> bytes.release();
        }
    }

    private void onFirstBytes(ChannelHandlerContext ctx, ByteBuf bytes) {
        ByteBuf first = part == null ? Unpooled.buffer(bytes.readableBytes()) : part;
        first.writeBytes(bytes);
        bytes.release();
        part = first;
        if (!mayBeHello(first)) {
            boolean isText = !TlsFailure.beginsHandshake(first);
            boolean isHttp = first.toString(StandardCharsets.ISO_8859_1).contains(" HTTP/1.");
            fail(isText ? TlsFailure.PLAIN_TEXT : "no hello: the first record is not the hello of a client");
            ctx.writeAndFlush(Unpooled.copiedBuffer(isHttp ? USE_HTTPS : USE_TLS, StandardCharsets.US_ASCII));
            linger(ctx);
        } else if (first.readableBytes() > HEADER_BYTES
                && first.readableBytes() >= HEADER_BYTES + first.getUnsignedShort(LENGTH_AT)) {
            first.retain();
            dropPart();
            state = State.RUNNING;
            ctx.pipeline().addLast(all.newHandler(channel), new Decrypted(this));
            pass(ctx, first);
        } else {
            hold(first.capacity());
        }
    }

    /// Gives input to the engine, which keeps it while a message is incomplete or a signature is checked.
    private void pass(ChannelHandlerContext ctx, ByteBuf bytes) {
        passedBytes += bytes.readableBytes();
        ctx.fireChannelRead(bytes);
        if (state != State.RUNNING || passedBytes <= USUAL_BYTES) return;
        if (passedBytes > PASSED_BYTES_MAX) channel.config().setAutoRead(false);
        hold(passedBytes);
    }

    /// The engine asks for input by itself while the socket is not read.
    @Override
    public void read(ChannelHandlerContext ctx) {
        if (channel.config().isAutoRead()) ctx.read();
    }

    private void hold(int bytes) {
        int more = bytes - heldBytes;
        heldBytes = bytes;
        all.holds(this, more);
    }

    private static boolean mayBeHello(ByteBuf first) {
        if (!TlsFailure.beginsHandshake(first)) return false;
        if (first.readableBytes() <= HEADER_BYTES) return true;
        int length = first.getUnsignedShort(LENGTH_AT);
        return 0 < length && length <= RECORD_BYTES_MAX && first.getByte(HEADER_BYTES) == CLIENT_HELLO;
    }

    private void dropPart() {
        if (part != null) part.release();
        part = null;
        int held = heldBytes;
        heldBytes = 0;
        if (held > 0) all.holds(this, -held);
    }

    /// OpenSSL refuses a certificate in clear, where the JDK expects an encrypted alert and reports a damaged record.
    private void noteAlert(ByteBuf bytes) {
        int at = bytes.writerIndex() - ALERT_BYTES;
        if (at >= bytes.readerIndex() && bytes.getByte(at) == ALERT && bytes.getInt(at + 1) == 0x0303_0002) {
            alert = bytes.getUnsignedByte(at + ALERT_BYTES - 1);
        }
    }

    // ---- The end ----

    /// Hands the connection to its client's handler.
    ///
    /// @return false if the handshake is over already
    boolean succeed() {
        if (state != State.RUNNING) return false;
        state = State.SUCCEEDED;
        channel.pipeline().remove(this);
        channel.config().setAutoRead(true);
        then.run();
        return true;
    }

    /// True if the peer has closed its sending side during the handshake.
    boolean isInputOver() {
        return isInputOver;
    }

    /// Logs why the engine has failed, once.
    void fail(Throwable cause) {
        boolean isLost = cause instanceof IOException && !TlsFailure.isTls(cause);
        String why = alert >= 0 ? TlsFailure.ofAlert(alert) : isLost ? TlsFailure.CLOSED : TlsFailure.of(cause);
        fail(all.credentials().withOwnFault(why));
    }

    private void fail(String why) {
        if (state == State.FAILED || state == State.SUCCEEDED) return;
        state = State.FAILED;
        dropPart();
        all.log().failed(port, peer, why);
    }

    /// Closes the connection at once.
    void abort(String why) {
        fail(why);
        if (context != null) context.close();
    }

    /// The engine closes the connection, after it has written its alert.
    @Override
    public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
        channel.closeFuture().addListener(_ -> promise.trySuccess());
        linger(ctx);
    }

    private void linger(ChannelHandlerContext ctx) {
        if (isInputOver || !channel.isActive() || !(channel instanceof DuplexChannel duplex)) {
            ctx.close();
        } else if (!duplex.isOutputShutdown()) {
            ctx.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> duplex.shutdownOutput());
            channel.config().setAutoRead(true);
            after(ctx, LINGER_MILLIS, ctx::close);
        }
    }

    /// A peer may close its sending side right behind its last message and its requests, while the engine still works.
    /// So a handshake that runs gets a moment to finish.
    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (!(event instanceof ChannelInputShutdownEvent)) return;
        isInputOver = true;
        // A connection that has sent nothing is a probe of the port, and not worth a line.
        if (state != State.RUNNING) ctx.close();
        else after(ctx, LINGER_MILLIS, () -> abort(all.credentials().withOwnFault(TlsFailure.CLOSED)));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (state == State.RUNNING || !(cause instanceof IOException)) fail(cause);
        ctx.close();
    }
}
