package io.quorate.bench.load;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A non-blocking connection to a RESP server. Requests are written to [#out()] and sent by [#flush()]; [#replies()]
/// finds replies in the bytes that [#read] returns.
///
/// Owned by the thread of its selector.
final class RespConnection implements AutoCloseable {
    /// Room for two records of TLS.
    private static final int LOGIN_REPLY_BYTES = 40 << 10;

    private final SocketChannel channel;
    private final SelectionKey key;
    private final ReplySkipper replies = new ReplySkipper();
    private final ByteBuffer out;

    /// Null for plain text.
    private final @Nullable TlsRecords tls;

    /// Connects and logs in (blocking), and registers for reading.
    ///
    /// @param outBytes size of the buffer for requests that are sent together
    static RespConnection open(InetSocketAddress server, Access access, Selector selector, int outBytes)
            throws IOException {
        SocketChannel channel = SocketChannel.open(server);
        try {
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            TlsRecords tls = access.tls().isPresent()
                    ? new TlsRecords(channel, server, access.tls().get())
                    : null;
            if (!access.login().isEmpty()) logIn(channel, tls, access.login());
            channel.configureBlocking(false);
            return new RespConnection(channel, tls, channel.register(selector, SelectionKey.OP_READ), outBytes);
        } catch (IOException | RuntimeException failure) {
            channel.close();
            throw failure;
        }
    }

    private static void logIn(SocketChannel channel, @Nullable TlsRecords tls, List<String> login) throws IOException {
        ByteBuffer request = StandardCharsets.UTF_8.encode("AUTH " + String.join(" ", login) + "\r\n");
        while (request.hasRemaining()) write(channel, tls, request);
        ByteBuffer reply = ByteBuffer.allocate(LOGIN_REPLY_BYTES);
        while (reply.position() == 0 || reply.get(reply.position() - 1) != '\n') read(channel, tls, reply);
        String line = StandardCharsets.UTF_8.decode(reply.flip()).toString().strip();
        if (!line.equals("+OK")) throw new IOException("the login is refused: " + line);
    }

    private RespConnection(SocketChannel channel, @Nullable TlsRecords tls, SelectionKey key, int outBytes) {
        this.channel = channel;
        this.tls = tls;
        this.key = key;
        this.out = tls == null ? ByteBuffer.allocateDirect(outBytes) : ByteBuffer.allocate(outBytes);
    }

    /// Sets the attachment of the selector's key.
    void attach(Object owner) {
        key.attach(owner);
    }

    /// The buffer for requests before [#flush()]; empty if the last flush sent everything.
    ByteBuffer out() {
        return out;
    }

    ReplySkipper replies() {
        return replies;
    }

    /// Sends as much of [#out()] as the socket accepts now. If anything is left, flush again when the selector reports
    /// the socket as writable.
    void flush() throws IOException {
        out.flip();
        boolean sent = write(channel, tls, out);
        out.compact();
        int interest = sent ? SelectionKey.OP_READ : SelectionKey.OP_READ | SelectionKey.OP_WRITE;
        if (key.interestOps() != interest) key.interestOps(interest);
    }

    /// Reads the bytes that have arrived.
    ///
    /// @param in cleared first, then filled and flipped; may be shared by all connections of the thread
    /// @throws EOFException if the server has closed the connection
    void read(ByteBuffer in) throws IOException {
        in.clear();
        read(channel, tls, in);
        in.flip();
    }

    private static boolean write(SocketChannel channel, @Nullable TlsRecords tls, ByteBuffer bytes) throws IOException {
        if (tls != null) return tls.write(bytes);
        channel.write(bytes);
        return !bytes.hasRemaining();
    }

    private static void read(SocketChannel channel, @Nullable TlsRecords tls, ByteBuffer bytes) throws IOException {
        if (tls != null) tls.read(bytes);
        else if (channel.read(bytes) < 0) throw new EOFException("the server closed the connection");
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
