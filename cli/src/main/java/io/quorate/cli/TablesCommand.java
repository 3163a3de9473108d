package io.quorate.cli;

import io.quorate.cli.status.TableReport;
import io.quorate.cli.terminal.BaseCommand;
import java.io.IOException;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// `quorate tables`: lists the tables of a node or its cluster.
@Command(
        name = "tables",
        description = "Lists the tables of a node or its cluster, with their guarantees. TABLE EXPLAIN describes one in"
                + " detail.")
final class TablesCommand extends BaseCommand {
    @CommandLine.Mixin
    private AskedNode node;

    @Override
    public Integer call() throws IOException {
        out().println(new TableReport(node.ask(port -> port.askForAll("TABLE", "LIST"))));
        return 0;
    }
}
