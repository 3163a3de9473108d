package io.quorate.server.client;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// A blocking connection to a server that speaks the Redis protocol.
///
/// Requests and replies are bytes, each in one `char` of a string (ISO 8859-1), so that any value survives.
public final class RespClient implements AutoCloseable {
    /// An error reply.
    public record Refused(String message) {}

    /// An error reply to a request that was expected to succeed.
    public static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1;

        RefusedException(String message) {
            super(message);
        }
    }

    /// Far longer than any reply takes; a node that is silent for this long hangs.
    private static final int ANSWER_MILLIS = 60_000;
    /// Number of characters that are written at a time.
    private static final int PIECE_LENGTH = 64 << 10;
    /// Far longer than any line of RESP; a server that sends more without a line end speaks another protocol.
    private static final int LINE_LENGTH_MAX = 64 << 10;

    private final String server;
    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;

    /// Connects to a port of this machine.
    public RespClient(int port) throws IOException {
        this(port, ANSWER_MILLIS);
    }

    /// Connects to a port of this machine.
    ///
    /// @param answerMillis longest wait for the connection and for a reply
    public RespClient(int port, int answerMillis) throws IOException {
        this(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), answerMillis);
    }

    /// Connects without TLS.
    ///
    /// @param answerMillis longest wait for the connection and for a reply
    /// @throws IOException if the server cannot be reached
    public RespClient(InetSocketAddress server, int answerMillis) throws IOException {
        this(server, answerMillis, null);
    }

    /// @param server if unresolved, each address of its name is tried
    /// @param answerMillis longest wait for the connection and for a reply
    /// @param tls null for a connection without TLS; else the server's certificate must name the host of `server`
    /// @throws IOException if the server cannot be reached, or the handshake fails
    public RespClient(InetSocketAddress server, int answerMillis, @Nullable SSLContext tls) throws IOException {
        this.server = server.getHostString() + ":" + server.getPort();
        socket = Sockets.open(server, answerMillis);
        try {
            Socket used = tls == null ? socket : Sockets.secure(socket, server, tls);
            in = new BufferedInputStream(used.getInputStream());
            out = new BufferedOutputStream(used.getOutputStream(), PIECE_LENGTH);
        } catch (IOException failure) {
            socket.close();
            throw failure;
        }
    }

    /// The bytes from the server, for what is not a reply.
    public InputStream input() {
        return in;
    }

    /// Sets the longest wait for each further reply.
    void waitAtMost(int millis) throws IOException {
        socket.setSoTimeout(millis);
    }

    /// Sends a request and waits for its reply: a text, a number, a list, null, or [Refused].
    public @Nullable Object ask(String... request) throws IOException {
        send(List.<String[]>of(request));
        return receive();
    }

    /// As [#ask], for a request that should succeed.
    ///
    /// @throws RefusedException if the server returns an error
    public @Nullable Object call(String... request) throws IOException {
        Object reply = ask(request);
        if (reply instanceof Refused(String message)) throw new RefusedException(message);
        return reply;
    }

    /// As [#call], for a request that returns text; empty if the reply is not text.
    public String text(String... request) throws IOException {
        return call(request) instanceof String text ? text : "";
    }

    /// Sends requests in one batch; the reply to each must be received.
    public void send(List<String[]> requests) throws IOException {
        for (String[] request : requests) {
            write("*" + request.length + "\r\n");
            for (String argument : request) {
                write("$" + argument.length() + "\r\n");
                write(argument);
                write("\r\n");
            }
        }
        out.flush();
    }

    /// Waits for the next reply, in the form of [#ask].
    public @Nullable Object receive() throws IOException {
        String line = line();
        String rest = line.substring(Math.min(1, line.length()));
        return switch (line.isEmpty() ? ' ' : line.charAt(0)) {
            case '+' -> rest;
            case '-' -> new Refused(rest);
            case ':' -> Long.valueOf(rest);
            case '$' -> bulk(Integer.parseInt(rest));
            case '*' -> list(Integer.parseInt(rest));
            default -> throw notResp();
        };
    }

    private @Nullable String bulk(int length) throws IOException {
        if (length < 0) return null;
        byte[] bytes = new byte[length];
        int end = in.readNBytes(bytes, 0, length) < length ? -1 : in.read();
        if (end < 0 || in.read() < 0) throw closed();
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private @Nullable List<@Nullable Object> list(int length) throws IOException {
        if (length < 0) return null;
        var list = new ArrayList<@Nullable Object>();
        for (int i = 0; i < length; i++) list.add(receive());
        return list;
    }

    private String line() throws IOException {
        var line = new StringBuilder();
        for (int next = in.read(); next != '\r'; next = in.read()) {
            if (next < 0) throw closed();
            if (next == '\n' || line.length() == LINE_LENGTH_MAX) throw notResp();
            line.append((char) next);
        }
        if (in.read() != '\n') throw notResp();
        return line.toString();
    }

    private EOFException closed() {
        return new EOFException(server + " closed the connection");
    }

    private IOException notResp() {
        return new IOException(server + " does not speak the Redis protocol: is this the port for clients?");
    }

    /// Writes in pieces: a value may be so long that memory has no room for a second copy.
    private void write(String text) throws IOException {
        for (int from = 0; from < text.length(); from += PIECE_LENGTH) {
            String piece = text.substring(from, Math.min(text.length(), from + PIECE_LENGTH));
            out.write(piece.getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
