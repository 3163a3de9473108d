package io.quorate.jobs.run;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/// The bounds of numeric options.
public final class Bounds {
    /// The most rows of a table on the terminal: they are all held in memory, to find the widths of the columns.
    public static final int SHOWN_ROWS_MAX = 100_000;

    private Bounds() {}

    /// Refuses a value that is not between 1 and `max`.
    public static void check(CommandSpec command, String option, long value, long max) {
        if (1 <= value && value <= max) return;
        throw new ParameterException(command.commandLine(), option + ": " + value + " (must be 1 to " + max + ")");
    }
}
