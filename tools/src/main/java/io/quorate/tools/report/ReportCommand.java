package io.quorate.tools.report;

import io.quorate.cli.terminal.BaseCommand;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// A command with the option `--json`. An [IllegalArgumentException] stands for invalid arguments.
@Command(usageHelpWidth = 110)
public abstract class ReportCommand extends BaseCommand {
    @Option(names = "--json", order = 1, description = "Print one JSON object.")
    private boolean isJson;

    /// @return the status of the process
    protected abstract int run() throws IOException, InterruptedException;

    @Override
    public final Integer call() throws IOException, InterruptedException {
        try {
            return run();
        } catch (IllegalArgumentException invalid) {
            throw wrong(String.valueOf(invalid.getMessage()), invalid);
        }
    }

    protected final boolean isJson() {
        return isJson;
    }

    protected final void print(Report report) {
        report.print(out(), isJson);
    }
}
