package io.quorate.cli.dev;

import java.io.IOException;
import java.io.InputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/// Receives the commands that other terminals send to a running `dev`: a socket in a folder that only its user can
/// enter.
///
/// ```
/// request:  word 0 word 0 ... word, until the end of the input
/// answer:   '+' or '-', then the result or the reason of the refusal, until the end of the input
/// ```
record Control(ServerSocketChannel server, Requests requests) implements AutoCloseable {
    private static final int REQUEST_BYTES_MAX = 64 << 10;
    private static final int ANSWER_BYTES_MAX = 16 << 20;
    private static final String SEPARATOR = "\0";

    /// Executes the commands.
    interface Requests {
        /// Executes one command.
        ///
        /// @return the text to print
        /// @throws IOException with the reason in one line, if the command is refused
        String answer(List<String> words) throws IOException, InterruptedException;
    }

    static Control open(Path socket, Requests requests) throws IOException {
        var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        server.bind(UnixDomainSocketAddress.of(socket));
        var control = new Control(server, requests);
        Thread.ofPlatform().daemon().name("control").start(control::accept);
        return control;
    }

    private void accept() {
        try {
            while (true) {
                SocketChannel client = server.accept();
                Thread.ofVirtual().name("control").start(() -> serve(client));
            }
        } catch (AsynchronousCloseException closed) {
            // The socket was closed on purpose.
        } catch (IOException failure) {
            System.err.println(
                    "quorate dev: no longer receives commands from other terminals: " + failure.getMessage());
        }
    }

    private void serve(SocketChannel client) {
        try (client) {
            String answer;
            try {
                String request = text(Channels.newInputStream(client), REQUEST_BYTES_MAX);
                answer = "+" + requests.answer(Arrays.asList(request.split(SEPARATOR, -1)));
            } catch (IOException refused) {
                answer = "-" + refused.getMessage();
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                return;
            }
            Channels.newOutputStream(client).write(answer.getBytes(StandardCharsets.UTF_8));
        } catch (IOException gone) {
            // The asking process no longer waits for the answer.
        }
    }

    /// Sends a command to the `dev` that listens at a socket.
    ///
    /// @throws DevException with the reason, if it refuses the command
    /// @throws IOException if no `dev` listens there
    static String ask(Path socket, List<String> words) throws IOException {
        try (var client = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            Channels.newOutputStream(client).write(String.join(SEPARATOR, words).getBytes(StandardCharsets.UTF_8));
            client.shutdownOutput();
            String answer = text(Channels.newInputStream(client), ANSWER_BYTES_MAX);
            if (answer.startsWith("+")) return answer.substring(1);
            throw new DevException(answer.isEmpty() ? "dev ended before it answered" : answer.substring(1));
        } catch (ClosedChannelException closed) {
            throw new IOException("dev ended before it answered", closed);
        }
    }

    private static String text(InputStream from, int bytesMax) throws IOException {
        byte[] bytes = from.readNBytes(bytesMax + 1);
        if (bytes.length > bytesMax) throw new IOException("received more than " + bytesMax + " bytes");
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
