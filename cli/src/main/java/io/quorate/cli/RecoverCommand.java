package io.quorate.cli;

import io.quorate.cli.terminal.BaseCommand;
import io.quorate.cli.terminal.CommandName;
import io.quorate.cli.terminal.Consent;
import io.quorate.storage.Survivor;
import io.quorate.storage.UnusableStoreException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.OptionalLong;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate recover`: makes a stopped survivor the start of a new cluster.
@Command(
        name = "recover",
        description = {
            "Makes a stopped node the start of a new cluster, after most nodes of its cluster were lost for good.",
            "Prints what may be lost, voids all locks and raises their fencing tokens. It cannot be undone. After an"
                    + " interruption, run it again. The steps are in docs/operate/recovery.md."
        })
final class RecoverCommand extends BaseCommand {
    @Option(names = "--dry-run", description = "Only print what would happen, and what may be lost.")
    private boolean isDryRun;

    @CommandLine.Mixin
    private Consent consent;

    @Parameters(paramLabel = "FOLDER", description = "The data folder of the survivor.")
    private Path data;

    @Override
    public Integer call() throws UnusableStoreException {
        PrintWriter out = out();
        OptionalLong cluster = Survivor.recover(data, lines -> {
            lines.forEach(out::println);
            out.flush();
            if (!isDryRun) consent.require("A recovery cannot be undone", "Recover " + data);
            return !isDryRun;
        });
        if (cluster.isEmpty()) {
            out.println("nothing was changed");
            return 0;
        }
        String quorate = CommandName.typed();
        out.println("recovered as cluster " + Long.toHexString(cluster.getAsLong()) + ", with one replica of the data");
        out.println("next: start the node on " + data + " as before; start new nodes with empty folders and --join;"
                + " run `" + quorate + " node add NAME` for each");
        return 0;
    }
}
