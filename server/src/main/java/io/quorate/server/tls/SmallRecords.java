package io.quorate.server.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;

/// Netty's handler of TLS, with a short way for a request or a reply that is one small record.
///
/// Netty takes buffers from its pool, and queues and promises, for each record: a tenth of the time of a `GET`
/// (docs/internals/decisions/0011-tls-of-the-jdk.md). The short way gives the same engine two arrays that all
/// connections of a thread share. It is taken only while Netty's handler holds nothing, so records stay in order.
@SuppressWarnings("FutureReturnValueIgnored") // channelInactive reports how a write ended
final class SmallRecords extends SslHandler {
    /// Largest input or reply that takes the short way.
    private static final int BYTES_MAX = 4 << 10;

    // A record of data:  | 23 | version u16 | length u16 | ...
    private static final int DATA = 23;
    private static final int LENGTH_AT = 3;
    private static final int HEADER_BYTES = 5;

    /// The arrays of one thread. The engine asks for room for the largest record, whatever it writes.
    static final class Scratch {
        private final ByteBuffer in = ByteBuffer.allocate(BYTES_MAX);
        private final ByteBuffer out = ByteBuffer.allocate(17 << 10);

        private void load(ByteBuf bytes) {
            bytes.getBytes(bytes.readerIndex(), in.array(), 0, bytes.readableBytes());
            in.clear().limit(bytes.readableBytes());
            out.clear();
        }
    }

    private final Scratch scratch;
    /// True if Netty's handler has got input since the socket was last read to its end.
    private boolean hasRead;
    /// True if Netty's handler has got output since the last flush.
    private boolean hasWritten;
    /// True if output has taken the short way since the last flush.
    private boolean hasWrapped;
    /// False until the handshake has succeeded.
    private boolean isOpen;

    /// @param steps runs the long steps of the handshake
    SmallRecords(SSLEngine engine, Executor steps, Scratch scratch) {
        super(engine, steps);
        this.scratch = scratch;
    }

    private boolean isOpen() {
        if (!isOpen) isOpen = handshakeFuture().isSuccess();
        return isOpen;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) throws Exception {
        if (!(message instanceof ByteBuf bytes
                && isSmallRecord(bytes)
                && isOpen()
                && !internalBuffer().isReadable())) {
            hasRead = true;
            super.channelRead(ctx, message);
            return;
        }
        scratch.load(bytes);
        SSLEngineResult result;
        try {
            result = engine().unwrap(scratch.in, scratch.out);
        } catch (SSLException damaged) {
            bytes.release();
            throw damaged;
        }
        if (result.bytesConsumed() == 0) { // the engine has something else to do first, and Netty's handler knows what
            hasRead = true;
            super.channelRead(ctx, bytes);
            return;
        }
        bytes.release();
        if (result.bytesProduced() > 0) {
            ctx.fireChannelRead(Unpooled.wrappedBuffer(Arrays.copyOf(scratch.out.array(), result.bytesProduced())));
        }
        if (result.getStatus() == Status.CLOSED) ctx.fireUserEventTriggered(SslCloseCompletionEvent.SUCCESS);
        // The peer has asked for new keys, which the engine sends with the next flush.
        else if (result.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) super.flush(ctx);
    }

    private static boolean isSmallRecord(ByteBuf bytes) {
        int at = bytes.readerIndex();
        int length = bytes.readableBytes();
        return HEADER_BYTES < length
                && length <= BYTES_MAX
                && bytes.getByte(at) == DATA
                && bytes.getUnsignedShort(at + LENGTH_AT) == length - HEADER_BYTES;
    }

    /// Netty's handler would ask for more input, since it has not seen the request; also from a client that must wait.
    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) throws Exception {
        boolean isOfNetty = hasRead || !isOpen;
        hasRead = false;
        if (isOfNetty) super.channelReadComplete(ctx);
        else ctx.fireChannelReadComplete();
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) throws Exception {
        if (message instanceof ByteBuf bytes && promise.isVoid() && mayWrap(ctx, bytes)) {
            scratch.load(bytes);
            SSLEngineResult result;
            try {
                result = engine().wrap(scratch.in, scratch.out);
            } catch (SSLException failure) {
                bytes.release();
                throw failure;
            }
            int count = result.bytesProduced();
            if (count > 0)
                ctx.write(ctx.alloc().directBuffer(count).writeBytes(scratch.out.array(), 0, count), promise);
            // Bytes are left if the engine has sent a message of its own first, or is closed.
            if (!bytes.skipBytes(result.bytesConsumed()).isReadable()) {
                bytes.release();
                hasWrapped = true;
                return;
            }
        }
        hasWritten = true;
        super.write(ctx, message, promise);
    }

    /// The channel's count of unsent bytes includes those that wait in Netty's handler.
    private boolean mayWrap(ChannelHandlerContext ctx, ByteBuf bytes) {
        var queued = ctx.channel().unsafe().outboundBuffer();
        return bytes.isReadable()
                && bytes.readableBytes() <= BYTES_MAX
                && !hasWritten
                && isOpen()
                && queued != null
                && queued.totalPendingWriteBytes() == 0;
    }

    @Override
    public void flush(ChannelHandlerContext ctx) throws Exception {
        boolean isOfNetty = hasWritten || !hasWrapped;
        hasWritten = false;
        hasWrapped = false;
        if (isOfNetty) super.flush(ctx);
        else ctx.flush();
    }

    /// Netty's handler writes `close_notify` by a flush.
    @Override
    public void close(ChannelHandlerContext ctx, ChannelPromise promise) throws Exception {
        hasWritten = true;
        super.close(ctx, promise);
    }
}
