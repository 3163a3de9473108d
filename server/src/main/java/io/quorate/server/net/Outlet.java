package io.quorate.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.WriteBufferWaterMark;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.env.ReplyMemory;
import io.quorate.server.log.NodeLog;
import io.quorate.server.resp.ReplyEncoder;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A client's replies on their way to its socket: first those in its file, then those in memory.
///
/// The file is for stuck clients. A client is stuck if its socket is not read because it uses too much memory, while
/// it does not read its replies because it has not sent everything yet. It counts as stuck after [#STUCK_MILLIS]
/// without reading a byte, and until it reads one. While the replies of others wait for memory, the file is also for a
/// client that has not read all its replies within that time.
@SuppressWarnings("FutureReturnValueIgnored") // channelInactive reports how a write ended
final class Outlet {
    /// Size of one write to a socket: enough for its buffer, and small enough to serve others in between.
    static final int WRITE_BYTES = 64 * 1024;
    /// Least size of such a write, when there are very many clients.
    private static final int WRITE_BYTES_MIN = 4 * 1024;
    /// Room behind the end of a write for the header that has begun.
    private static final int HEADER_BYTES = 64;
    /// Long for a client that reads its replies, and short for one that waits.
    static final long STUCK_MILLIS = 100;

    private final Clients clients;
    private final ReplyEncoder encoder = new ReplyEncoder();
    private final ReplySwitch replySwitch = new ReplySwitch();
    private final Overflow.File file;
    /// Runs after a piece was moved.
    private final Runnable moved;

    private final Consumer<RuntimeException> failed;

    /// A piece that was encoded early, or that the disk had no room for. It is sent between the file and the encoder.
    private @Nullable ByteBuf encoded;
    /// True if a piece is queued for the file, or is being written to or read from it.
    private boolean isMoving;

    /// False if a handler, such as that of TLS, must see all replies.
    private boolean maySendDirectly = true;

    private boolean isStuck;
    /// True if the client has had unread replies for a while, and still has.
    private boolean isSlow;
    /// True if a check of the client's reading is scheduled.
    private boolean isWatched;
    private boolean isGone;
    /// Number of writes that the socket took.
    private long takenCount;
    /// When the socket last took a write, or nothing was to be written.
    private long takenSecond;

    /// @param moved runs after a piece was written to the file or read from it
    /// @param failed receives the exception of a reply that cannot be written
    Outlet(Clients clients, Runnable moved, Consumer<RuntimeException> failed) {
        this.clients = clients;
        this.file = clients.overflow().file();
        this.moved = moved;
        this.failed = failed;
    }

    // ---- What is to be written ----

    /// Adds a reply, unless the client has switched replies off.
    ///
    /// @return its size in memory
    long add(Reply reply) {
        if (!replySwitch.lets(reply)) return 0;
        long before = encoder.waitingBytes();
        if (before == 0 && isBehindFile()) takenSecond = clients.second();
        try {
            encoder.add(reply);
        } catch (RuntimeException bug) {
            failed.accept(bug);
        }
        return encoder.waitingBytes() - before;
    }

    /// Sets the version of the protocol, before the first reply.
    void beginWith(int protocol) {
        encoder.beginWith(protocol);
    }

    /// Adds the reply that ends the connection.
    void addLast(Reply farewell) {
        encoder.add(farewell);
    }

    /// Sends replies again, regardless of `CLIENT REPLY`.
    void sendReplies() {
        replySwitch.reset();
    }

    /// Estimated size of the unread replies in memory.
    long waitingBytes() {
        return encoder.waitingBytes();
    }

    /// As [#waitingBytes()], but messages that are shared with other clients count whole.
    long unreadBytes() {
        return encoder.unreadBytes();
    }

    /// Size of the replies in the file.
    long overflowBytes() {
        return file.waitingBytes();
    }

    /// True if replies in memory can still go to the file.
    boolean mayOverflow() {
        return encoded == null && file.hasRoom();
    }

    /// True if everything is written to the socket.
    boolean isIdle() {
        return encoder.isIdle() && isBehindFile();
    }

    /// True if the reply that ends the connection is written.
    boolean isClosing() {
        return encoder.isClosing() && isBehindFile();
    }

    /// True if the replies in memory are next.
    private boolean isBehindFile() {
        return !isMoving && encoded == null && file.waitingBytes() == 0;
    }

    /// True if a piece is moving to or from the file, so that nothing else may be written before it.
    boolean isMoving() {
        return isMoving;
    }

    /// When the client last took replies, or had none to take: seconds since the start.
    long takenSecond() {
        return takenSecond;
    }

    // ---- To the socket ----

    /// Sends no reply around the channel's handlers.
    void writeThroughPipeline() {
        maySendDirectly = false;
    }

    /// Writes the next piece, if the socket takes one.
    void writeOn(ChannelHandlerContext ctx) {
        if (!isIdle() && ctx.channel().isWritable()) {
            takenSecond = clients.second();
            write(ctx);
        }
        if (!isIdle()) return;
        takenSecond = clients.second();
        isSlow = false;
    }

    private void write(ChannelHandlerContext ctx) {
        takenCount++;
        isStuck = false;
        if (isMoving) return;
        ByteBuf left = encoded;
        if (file.waitingBytes() > 0) {
            move(() -> read(ctx));
        } else if (left != null) {
            encoded = null;
            write(ctx, left);
        } else if (maySendDirectly && encoder.unreadBytes() <= DirectSend.BYTES_MAX) {
            writeDirectly(ctx);
        } else {
            ByteBuf out = nextPiece(ctx);
            if (out != null) write(ctx, out);
        }
    }

    /// Encodes long replies before the end of the turn, by which they would have left the processor's cache. They are
    /// sent with those of all other clients, so that a client's thread is woken once for many sockets.
    void encodeEarly(ChannelHandlerContext ctx) {
        if (encoder.unreadBytes() > DirectSend.BYTES_MAX
                && isBehindFile()
                && ctx.channel().isWritable()) encoded = nextPiece(ctx);
    }

    /// @return null after a bug
    private @Nullable ByteBuf nextPiece(ChannelHandlerContext ctx) {
        int bytes = writeBytes(ctx, WRITE_BYTES);
        ByteBuf out = ctx.alloc().directBuffer((int) Math.min(encoder.unreadBytes(), bytes));
        return encode(out, bytes - HEADER_BYTES) ? out : null;
    }

    /// Size of the next write. What a socket does not take stays in memory outside the heap, so the writes of all
    /// clients together are no larger than `limits.clients-bytes`.
    private int writeBytes(ChannelHandlerContext ctx, int bytesMax) {
        long share = clients.limits().clientsBytesMax() / Math.max(1, clients.count());
        int bytes = Integer.highestOneBit(Math.clamp(share, WRITE_BYTES_MIN, bytesMax));
        int highBytes = Math.min(bytes, WRITE_BYTES) / 2;
        if (highBytes < ctx.channel().config().getWriteBufferHighWaterMark())
            ctx.channel().config().setWriteBufferWaterMark(new WriteBufferWaterMark(highBytes / 2, highBytes));
        return bytes;
    }

    private void writeDirectly(ChannelHandlerContext ctx) {
        ByteBuf out = clients.directSend().buffer();
        if (!encode(out, WRITE_BYTES)) return;
        clients.directSend().send(ctx.channel());
        clients.traffic().wrote(out.readerIndex());
        if (out.isReadable())
            write(ctx, ctx.alloc().directBuffer(out.readableBytes()).writeBytes(out));
    }

    private void write(ChannelHandlerContext ctx, ByteBuf out) {
        clients.traffic().wrote(out.readableBytes());
        ctx.writeAndFlush(out, ctx.voidPromise());
    }

    /// @return false after a bug; the buffer is then released
    private boolean encode(ByteBuf out, int bytesMax) {
        try {
            encoder.write(out, bytesMax);
            return true;
        } catch (RuntimeException bug) {
            out.release();
            failed.accept(bug);
            return false;
        }
    }

    // ---- By way of the file ----

    /// Checks after a while whether the client reads its replies. If it does not, and its socket is not read either,
    /// it is stuck.
    void watch(ChannelHandlerContext ctx, BooleanSupplier isRead) {
        if (isWatched || isIdle()) return;
        isWatched = true;
        long before = takenCount;
        clients.afterMillis(STUCK_MILLIS, () -> {
            isWatched = false;
            if (isGone || isRead.getAsBoolean()) return;
            isSlow = !isIdle();
            isStuck |= takenCount == before;
            overflow(ctx);
            watch(ctx, isRead);
        });
    }

    /// Writes the next piece of a stuck client's replies from memory to its file.
    void overflow(ChannelHandlerContext ctx) {
        if (!isSlow) return;
        boolean isDue = isStuck && encoder.waitingBytes() > ClientMemory.SMALL_BYTES
                || encoder.waitingBytes() > ReplyMemory.TINY_BYTES
                        && !ctx.channel().isWritable()
                        && clients.memory().replies().isCrowded();
        if (isDue && !isMoving && mayOverflow()) move(() -> append(ctx));
    }

    private void move(Runnable piece) {
        isMoving = true;
        clients.overflow().inTurn(() -> {
            if (isGone) isMoving = false;
            else piece.run();
        });
    }

    private void append(ChannelHandlerContext ctx) {
        ByteBuf out = ctx.alloc().directBuffer(Overflow.PIECE_BYTES);
        if (!encode(out, Overflow.PIECE_BYTES)) {
            isMoving = false;
            return;
        }
        file.append(out, left -> {
            if (isGone && left != null) left.release();
            else encoded = left;
            moved();
        });
    }

    private void read(ChannelHandlerContext ctx) {
        int bytes = writeBytes(ctx, Overflow.PIECE_BYTES);
        ByteBuf out = ctx.alloc().directBuffer(bytes);
        file.read(out, bytes, failure -> {
            if (isGone || failure != null) out.release();
            else write(ctx, out);
            if (failure != null) {
                NodeLog.warn("client.overflow", "why", failure, "effect", "the client is disconnected");
                ctx.close();
            }
            moved();
        });
    }

    private void moved() {
        isMoving = false;
        if (!isGone) moved.run();
    }

    /// Releases everything, because the connection is closed.
    void close() {
        isGone = true;
        encoder.drop();
        file.close();
        if (encoded != null) encoded.release();
        encoded = null;
    }
}
