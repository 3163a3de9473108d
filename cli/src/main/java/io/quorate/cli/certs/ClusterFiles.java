package io.quorate.cli.certs;

import com.typesafe.config.ConfigUtil;
import io.quorate.core.wire.Digests;
import io.quorate.server.authority.WholeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;

/// The files beside the certificates that a cluster with users starts from. Existing ones stay as they are.
record ClusterFiles(CertsFolder folder) {
    Path users() {
        return folder.path().resolve("users.acl");
    }

    Path password(String user) {
        return folder.path().resolve(user + ".password");
    }

    Path settings(String node) {
        return folder.path().resolve(node + ".conf");
    }

    /// Writes the users `admin` and `app` with random passwords, unless one of their files exists.
    ///
    /// @return whether the files are new
    boolean addUsers() throws IOException {
        if (Stream.of(users(), password("admin"), password("app")).anyMatch(CertsFolder::exists)) return false;
        // Client libraries send INFO when they connect.
        WholeFile.writeSecret(
                users(),
                "user default off\n" + user("admin", "+@all") + user("app", "+@all -@admin -@dangerous +info"));
        return true;
    }

    private String user(String name, String commands) throws IOException {
        String password = CertsFolder.newSecret();
        WholeFile.writeSecret(password(name), password + "\n");
        String hash = Digests.sha256Hex(password.getBytes(StandardCharsets.UTF_8));
        return "user " + name + " on #" + hash + " ~* &* " + commands + "\n";
    }

    /// Writes the settings file of a node, unless it exists.
    ///
    /// @return whether the file is new
    boolean addSettings(String node) throws IOException {
        if (CertsFolder.exists(settings(node))) return false;
        WholeFile.write(
                settings(node),
                String.join(
                        "\n",
                        "# A relative path begins at the folder in which the node is started.",
                        "name = " + ConfigUtil.quoteString(node),
                        "port = -1",
                        "tls-port = 6379",
                        "tls-admin-port = 0",
                        "tls-peers = require",
                        line("tls-cert-file", folder.certificate(node)),
                        line("tls-key-file", folder.key(node)),
                        line("tls-ca-cert-file", folder.certificate(CertsFolder.AUTHORITY)),
                        line("cluster-secret-file", folder.clusterSecret()),
                        line("aclfile", users()),
                        ""));
        return true;
    }

    private static String line(String key, Path file) {
        return key + " = " + ConfigUtil.quoteString(file.toString());
    }
}
