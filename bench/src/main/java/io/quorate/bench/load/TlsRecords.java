package io.quorate.bench.load;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;

/// The client's side of TLS on one socket. Owned by one thread.
final class TlsRecords {
    private final SocketChannel channel;
    private final SSLEngine engine;

    // The buffers are ready for filling between calls. They are on the heap, where the JDK's ciphers are fastest.
    private final ByteBuffer sealed;
    private final ByteBuffer arrived;
    private final ByteBuffer opened;

    /// Carries out the handshake.
    ///
    /// @param channel in blocking mode
    TlsRecords(SocketChannel channel, InetSocketAddress server, SSLContext context) throws IOException {
        this.channel = channel;
        // Without the server's name, each connection has a session of its own.
        engine = context.createSSLEngine();
        engine.setUseClientMode(true);
        int recordBytes = engine.getSession().getPacketBufferSize();
        sealed = ByteBuffer.allocate(recordBytes);
        arrived = ByteBuffer.allocate(recordBytes);
        opened = ByteBuffer.allocate(2 * recordBytes);
        try {
            shakeHands();
        } catch (IOException failure) {
            throw new IOException("no TLS with " + server + ": " + failure.getMessage(), failure);
        }
    }

    private void shakeHands() throws IOException {
        engine.beginHandshake();
        ByteBuffer nothing = ByteBuffer.allocate(0);
        while (true) {
            switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> engine.getDelegatedTask().run();
                case NEED_WRAP -> {
                    check(engine.wrap(nothing, sealed));
                    while (sealed.position() > 0) send();
                }
                case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
                    if (!open()) receive();
                }
                case FINISHED, NOT_HANDSHAKING -> {
                    return;
                }
            }
        }
    }

    /// Sends as much as the socket accepts now.
    ///
    /// @return whether everything was sent
    boolean write(ByteBuffer plain) throws IOException {
        do {
            if (sealed.position() == 0 && plain.hasRemaining()) check(engine.wrap(plain, sealed));
            send();
        } while (sealed.position() == 0 && plain.hasRemaining());
        return sealed.position() == 0;
    }

    /// Adds the content of the records that have arrived whole.
    ///
    /// @param plain has room for two records
    void read(ByteBuffer plain) throws IOException {
        receive();
        while (arrived.position() > 0 && open()) {
            plain.put(opened.flip());
            opened.clear();
        }
    }

    /// Decrypts one record; false if none is whole.
    private boolean open() throws IOException {
        SSLEngineResult result = engine.unwrap(arrived.flip(), opened);
        arrived.compact();
        if (result.getStatus() == SSLEngineResult.Status.BUFFER_UNDERFLOW) return false;
        check(result);
        return true;
    }

    private void send() throws IOException {
        channel.write(sealed.flip());
        sealed.compact();
    }

    private void receive() throws IOException {
        if (channel.read(arrived) < 0) throw new EOFException("the server closed the connection");
    }

    private static void check(SSLEngineResult result) throws IOException {
        switch (result.getStatus()) {
            case OK -> {}
            case CLOSED -> throw new EOFException("the server closed the connection");
            case BUFFER_OVERFLOW, BUFFER_UNDERFLOW -> throw new SSLException("a record does not fit: " + result);
        }
    }
}
