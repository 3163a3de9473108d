package io.quorate.server.console;

import java.io.EOFException;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/// The way to the lab, which runs in `quorate dev`: only that process can kill nodes and start them again.
public final class LabLink {
    private static final int ANSWER_BYTES_MAX = 1 << 20;

    private LabLink() {}

    /// Sends `lab` and an action to the socket at which `dev` takes commands, and returns the lab's state as JSON.
    /// Blocks.
    ///
    /// @param action such as `kill n1`; empty for none
    /// @throws IllegalArgumentException with the reason, if the action is refused
    public static String ask(Path socket, String action) throws IOException {
        try (var channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            Channels.newOutputStream(channel)
                    .write(("lab\0" + action.replace('\0', ' ')).getBytes(StandardCharsets.UTF_8));
            channel.shutdownOutput();
            String answer =
                    new String(Channels.newInputStream(channel).readNBytes(ANSWER_BYTES_MAX), StandardCharsets.UTF_8);
            if (answer.isEmpty()) throw new EOFException("dev has ended");
            if (answer.startsWith("+")) return answer.substring(1);
            throw new IllegalArgumentException(answer.substring(1));
        }
    }
}
