package io.quorate.cli;

import io.quorate.cli.status.ClientPort;
import io.quorate.cli.status.ClockReport;
import java.io.IOException;
import java.net.ConnectException;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// `quorate clocks`: compares the clocks of all nodes.
@Command(
        name = "clocks",
        description = "Shows the offset and the drift of each node's clock to each other one, and which clock is"
                + " probably wrong.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class ClocksCommand implements Callable<Integer> {
    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec;

    @CommandLine.Mixin
    private AskedNode node;

    @Override
    public Integer call() throws IOException {
        ClientPort clients = node.port();
        try {
            spec.commandLine().getOut().println(ClockReport.ask(clients));
            return 0;
        } catch (ConnectException nobody) {
            throw AskedNode.unreachable(clients.toString(), nobody);
        }
    }
}
