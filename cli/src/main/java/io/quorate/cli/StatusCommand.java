package io.quorate.cli;

import io.quorate.cli.status.AdminPort;
import io.quorate.cli.status.ClientPort;
import io.quorate.cli.status.ClusterReport;
import io.quorate.cli.status.MoveReport;
import io.quorate.cli.status.StatusReport;
import io.quorate.cli.terminal.BaseCommand;
import java.io.IOException;
import java.net.ConnectException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `quorate status`: shows a node's view of its cluster.
@Command(
        name = "status",
        description =
                "Shows a node's view of its cluster: members, leaders, epochs, lag of followers, suspected nodes.")
final class StatusCommand extends BaseCommand {
    private static final int ADMIN_PORT_DISTANCE = 2_000;

    @CommandLine.Mixin
    private AskedNode node;

    @Option(
            names = "--admin-port",
            order = AskedNode.ADMIN_PORT_ORDER,
            paramLabel = "P",
            description = "Its port for operators (default: the port + 2000; with TLS, none). If that port is closed"
                    + " or refuses the login, the port for clients is used.")
    private @Nullable Integer adminPort;

    @Option(names = "--partitions", description = "Also show each partition.")
    private boolean isOfPartitions;

    @Override
    public Integer call() throws IOException {
        var report = new StatusReport(ask());
        var out = out();
        out.println(report.members());
        List<String> moves = MoveReport.ask(node.port());
        if (!moves.isEmpty()) out.println("\nmoves:\n" + String.join("\n", moves));
        if (isOfPartitions) out.println("\n" + report.partitions());
        return 0;
    }

    /// Asks at the port for operators, or at the port for clients if the first one is closed or refuses the login.
    private ClusterReport ask() throws IOException {
        ClientPort clients = node.port();
        // The usual port for operators speaks plain text, also on a node whose clients use TLS.
        if (adminPort == null && clients.access().tls().isPresent()) return ask(clients, clients.toString());
        var operators = new AdminPort(
                clients.host(), adminPort == null ? clients.port() + ADMIN_PORT_DISTANCE : adminPort, clients.access());
        try {
            return ClusterReport.ask(operators);
        } catch (ConnectException closed) {
            return ask(clients, operators + " and " + clients);
        } catch (AdminPort.ForbiddenException forbidden) {
            try {
                return ClusterReport.ask(clients);
            } catch (ConnectException _) {
                throw forbidden;
            } catch (IOException refused) {
                throw new IOException(forbidden.getMessage() + "; " + clients + ": " + refused.getMessage(), refused);
            }
        }
    }

    /// @param asked all addresses that were tried
    private static ClusterReport ask(ClientPort clients, String asked) throws IOException {
        try {
            return ClusterReport.ask(clients);
        } catch (ConnectException nobody) {
            throw AskedNode.unreachable(asked, nobody);
        }
    }
}
