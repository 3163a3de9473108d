package io.quorate.cli.backup;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Stands in front of an S3 server, and answers some requests with errors. Each connection carries one request.
final class FaultyStore implements AutoCloseable {
    private static final Pattern LENGTH = Pattern.compile("(?im)^content-length: (\\d+)");

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final int storePort;
    private volatile ToIntFunction<String> statuses = _ -> 0;

    FaultyStore(int storePort) throws IOException {
        this.storePort = storePort;
        Thread.startVirtualThread(this::accept);
    }

    String endpoint() {
        return "http://127.0.0.1:" + listener.getLocalPort();
    }

    /// @param ofHead gives the status for the head of a request; 0 to pass it on
    void answer(ToIntFunction<String> ofHead) {
        statuses = ofHead;
    }

    private void accept() {
        try (Socket client = listener.accept()) {
            Thread.startVirtualThread(this::accept);
            serve(new BufferedInputStream(client.getInputStream()), client.getOutputStream());
        } catch (IOException _) {
            // The test is over, or the node has left.
        }
    }

    private void serve(InputStream in, OutputStream out) throws IOException {
        var lines = new StringBuilder();
        while (lines.indexOf("\r\n\r\n", Math.max(0, lines.length() - 4)) < 0) {
            int next = in.read();
            if (next < 0) return;
            lines.append((char) next);
        }
        String head = lines.toString();
        if (head.contains("100-continue")) out.write(bytes("HTTP/1.1 100 Continue\r\n\r\n"));
        Matcher length = LENGTH.matcher(head);
        byte[] body = in.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0);
        int status = statuses.applyAsInt(head);
        if (status != 0) {
            out.write(bytes("HTTP/1.1 " + status + " Fault\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"));
            return;
        }
        try (var store = new Socket(InetAddress.getLoopbackAddress(), storePort)) {
            String plain = head.replaceAll("(?im)^(connection|expect): .*\r\n", "");
            store.getOutputStream().write(bytes(plain.strip() + "\r\nConnection: close\r\n\r\n"));
            store.getOutputStream().write(body);
            store.getInputStream().transferTo(out);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
