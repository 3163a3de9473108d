package io.quorate.cli.dev;

import io.quorate.cli.status.Access;
import io.quorate.cli.status.AdminPort;
import io.quorate.server.authority.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/// The password by which `dev` watches its nodes, whatever users they get later.
record AdminToken(Path file, Access access) {

    /// The token of a folder, which is drawn at the first call.
    static AdminToken in(Path folder) throws IOException {
        Path file = folder.resolve("token").toAbsolutePath();
        if (!Files.exists(file)) WholeFile.writeSecret(file, UUID.randomUUID() + "\n");
        return new AdminToken(file, new Access("", Files.readString(file).strip(), Optional.empty()));
    }

    /// The option of `quorate start` with which a node accepts the token.
    String option() {
        return "--set=dev-token-file=" + file;
    }

    /// The admin port of such a node on loopback.
    AdminPort at(int port) {
        return new AdminPort("127.0.0.1", port, access);
    }
}
