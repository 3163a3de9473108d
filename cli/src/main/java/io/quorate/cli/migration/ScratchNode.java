package io.quorate.cli.migration;

import io.quorate.cli.cluster.NodeLauncher;
import io.quorate.server.config.FreePorts;
import io.quorate.server.process.WorkFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;

/// The temporary node on which an import replays a log. It ends with its folder, also when a signal ends the process.
final class ScratchNode {
    private ScratchNode() {}

    /// Starts an empty node that only this process can use, and waits until it serves.
    ///
    /// @param database for the node's address
    static Server start(WorkFolder folder, OptionalInt database) throws IOException {
        var server = new Server("127.0.0.1", FreePorts.next(), database, "", "" + UUID.randomUUID(), Optional.empty());
        ProcessBuilder node = NodeLauncher.withOwnHeap(List.of(
                "--data=" + folder.path().resolve("data"),
                "--host=" + server.host(),
                "--port=" + server.port(),
                "--admin-port=-1",
                "--set=durability=buffered",
                // Only the limits of the target count.
                "--set=proto-max-bulk-len=512MiB",
                "--set=limits.request-bytes=2GiB",
                "--set=limits.arguments=16777216",
                "--set=requirepass-file=" + Files.writeString(folder.path().resolve("password"), server.password())));
        folder.start("the temporary node for the log", node).awaitReady(() -> accepts(server));
        return server;
    }

    private static boolean accepts(Server server) throws IOException {
        try {
            server.connect(0).close();
            return true;
        } catch (IOException early) {
            if (early instanceof MigrationException && early.getCause() == null) throw early;
            return false;
        }
    }
}
