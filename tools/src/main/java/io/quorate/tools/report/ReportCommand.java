package io.quorate.tools.report;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// A command with the option `--json`. An [IllegalArgumentException] stands for invalid arguments.
@Command(mixinStandardHelpOptions = true, sortOptions = false, usageHelpWidth = 110)
public abstract class ReportCommand implements Callable<Integer> {
    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec;

    @Option(names = "--json", order = 1, description = "Print one JSON object.")
    private boolean isJson;

    /// @return the status of the process
    protected abstract int run() throws IOException, InterruptedException;

    @Override
    public final Integer call() throws IOException, InterruptedException {
        try {
            return run();
        } catch (IllegalArgumentException wrong) {
            throw new CommandLine.ParameterException(spec.commandLine(), wrong.getMessage(), wrong);
        }
    }

    protected final boolean isJson() {
        return isJson;
    }

    protected final PrintWriter out() {
        return spec.commandLine().getOut();
    }

    protected final PrintWriter err() {
        return spec.commandLine().getErr();
    }

    protected final void print(Report report) {
        report.print(out(), isJson);
    }
}
