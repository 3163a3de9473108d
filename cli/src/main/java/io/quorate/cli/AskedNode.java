package io.quorate.cli;

import io.quorate.cli.status.Access;
import io.quorate.cli.status.ClientPort;
import java.io.IOException;
import java.net.ConnectException;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/// The options of commands that ask a running node: its address, the login, and TLS.
///
/// The `order` of each option is below the default of -1. It puts them first in the help, with room for
/// `--admin-port` before the login.
public final class AskedNode {
    static final int ADMIN_PORT_ORDER = -3;

    @Option(names = "--host", order = -5, paramLabel = "H", description = "Address of any node (default: 127.0.0.1).")
    private String host = "127.0.0.1";

    @Option(names = "--port", order = -4, paramLabel = "P", description = "Its port for clients (default: 6379).")
    private int port = 6379;

    @CommandLine.Mixin
    private LoginOptions login;

    @CommandLine.Mixin
    private TlsOptions tls;

    public ClientPort port() {
        return new ClientPort(host, port, new Access(login.user(), login.password(), tls.contextOfNode()));
    }

    /// A request to a node.
    interface Question<T> {
        T putTo(ClientPort node) throws IOException;
    }

    /// Asks the node. If no node listens, the failure says so.
    <T> T ask(Question<T> question) throws IOException {
        ClientPort asked = port();
        try {
            return question.putTo(asked);
        } catch (ConnectException nobody) {
            throw unreachable(asked.toString(), nobody);
        }
    }

    /// The failure to report when no node listens.
    ///
    /// @param asked the addresses that were tried
    public static IOException unreachable(String asked, ConnectException cause) {
        return new IOException("no node answers at " + asked + " (--port is a node's port for clients)", cause);
    }
}
