package io.quorate.cli;

import io.quorate.cli.status.ClockReport;
import io.quorate.cli.terminal.BaseCommand;
import java.io.IOException;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// `quorate clocks`: compares the clocks of all nodes.
@Command(
        name = "clocks",
        description = "Shows the offset and the drift of each node's clock to each other one, and which clock is"
                + " probably wrong.")
final class ClocksCommand extends BaseCommand {
    @CommandLine.Mixin
    private AskedNode node;

    @Override
    public Integer call() throws IOException {
        out().println(node.ask(ClockReport::ask));
        return 0;
    }
}
