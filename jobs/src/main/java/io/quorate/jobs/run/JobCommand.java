package io.quorate.jobs.run;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// The command of a job, with the options for Spark.
@Command(sortOptions = false, abbreviateSynopsis = true)
public abstract class JobCommand implements Callable<Integer> {
    /// The most rows of a table on the terminal: they are all held in memory, to find the widths of the columns.
    protected static final int SHOWN_ROWS_MAX = 100_000;

    @Spec
    private CommandSpec spec;

    @Mixin
    private SparkOptions spark;

    protected final Run start() throws IOException {
        return Run.start(spark, spec.commandLine());
    }

    /// True if the tasks run in this process.
    protected final boolean isLocal() {
        return spark.isLocal();
    }

    /// Refuses invalid arguments, with status 2.
    protected final void refuseIf(boolean isWrong, String why) {
        if (isWrong) throw new ParameterException(spec.commandLine(), why);
    }

    /// Refuses a value that is not between 1 and `max`.
    protected final void checkBounds(String option, long value, long max) {
        refuseIf(value < 1 || value > max, option + ": " + value + " (must be 1 to " + max + ")");
    }
}
