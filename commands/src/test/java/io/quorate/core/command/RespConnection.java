package io.quorate.core.command;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// A connection to a server on this machine, a Redis or a Quorate, with replies in the types of our commands.
///
/// It speaks RESP2 until `HELLO 3`.
public final class RespConnection implements AutoCloseable {
    private final Socket socket;
    private final InputStream in;

    public RespConnection(int port) throws IOException {
        this(port, 0);
    }

    /// @param silentMillisMax time without a reply after which [#receive()] fails; 0 for never
    public RespConnection(int port, int silentMillisMax) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(silentMillisMax);
        in = new BufferedInputStream(socket.getInputStream());
    }

    /// The port of the server.
    int port() {
        return socket.getPort();
    }

    /// Sends several commands at once; the caller must receive a reply to each.
    public void send(List<byte[][]> commands) throws IOException {
        var requests = new ByteArrayOutputStream();
        for (byte[][] arguments : commands) {
            requests.writeBytes(ascii("*" + arguments.length + "\r\n"));
            for (byte[] argument : arguments) {
                requests.writeBytes(ascii("$" + argument.length + "\r\n"));
                requests.writeBytes(argument);
                requests.writeBytes(ascii("\r\n"));
            }
        }
        socket.getOutputStream().write(requests.toByteArray());
    }

    /// Sends several commands at once and waits for the replies.
    public List<Reply> runAll(List<byte[][]> commands) throws IOException {
        send(commands);
        List<Reply> replies = new ArrayList<>(commands.size());
        for (int i = 0; i < commands.size(); i++) replies.add(receive());
        return replies;
    }

    /// Sends a command and waits for the reply.
    public Reply run(String... arguments) throws IOException {
        byte[][] bytes = new byte[arguments.length][];
        for (int i = 0; i < arguments.length; i++) bytes[i] = arguments[i].getBytes(StandardCharsets.ISO_8859_1);
        return runAll(List.<byte[][]>of(bytes)).getFirst();
    }

    /// Waits for the next reply.
    public Reply receive() throws IOException {
        String line = readLine();
        String rest = line.substring(1);
        return switch (line.charAt(0)) {
            case '+' -> new Reply.Simple(rest);
            case '-' -> Reply.error(rest);
            case ':' -> Reply.integer(Long.parseLong(rest));
            case '$' -> readBulk(Integer.parseInt(rest));
            case '*' -> rest.equals("-1") ? Reply.NULL_ARRAY : Reply.array(receive(Integer.parseInt(rest)));
            case '%' -> new Reply.Pairs(receive(2 * Integer.parseInt(rest)));
            case '~' -> new Reply.Members(receive(Integer.parseInt(rest)));
            case ',' -> new Reply.Decimal(rest);
            case '#' -> new Reply.Bool(rest.equals("t"));
            case '_' -> Reply.NULL;
            default -> throw new IOException("unexpected reply " + line);
        };
    }

    private List<Reply> receive(int count) throws IOException {
        List<Reply> elements = new ArrayList<>();
        for (int i = 0; i < count; i++) elements.add(receive());
        return elements;
    }

    private Reply readBulk(int length) throws IOException {
        if (length < 0) return Reply.NULL;
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) throw new EOFException("the server closed the connection");
        in.skipNBytes(2);
        return Reply.bulk(bytes);
    }

    private String readLine() throws IOException {
        var line = new ByteArrayOutputStream();
        for (int b; (b = in.read()) != '\r'; line.write(b)) {
            if (b < 0) throw new EOFException("the server closed the connection");
        }
        in.skipNBytes(1);
        return line.toString(StandardCharsets.UTF_8);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
