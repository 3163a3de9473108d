package io.quorate.cli.terminal;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/// A command of `quorate`: it has `--help`, prints to the writers of its command line, and returns its status.
@Command(mixinStandardHelpOptions = true, sortOptions = false)
public abstract class BaseCommand implements Callable<Integer> {
    @CommandLine.Spec
    private CommandSpec spec;

    protected final CommandSpec spec() {
        return spec;
    }

    protected final PrintWriter out() {
        return spec.commandLine().getOut();
    }

    protected final PrintWriter err() {
        return spec.commandLine().getErr();
    }

    /// The refusal of invalid arguments, which ends the command with status 2.
    protected final ParameterException wrong(String why) {
        return new ParameterException(spec.commandLine(), why);
    }

    protected final ParameterException wrong(String why, Exception cause) {
        return new ParameterException(spec.commandLine(), why, cause);
    }

    /// Makes a value from arguments, which are refused if that throws an [IllegalArgumentException].
    ///
    /// @param prefix stands before the exception's message
    protected final <T> T parsed(String prefix, Supplier<T> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException invalid) {
            throw wrong(prefix + invalid.getMessage(), invalid);
        }
    }

    protected final void refuseIf(boolean isWrong, String why) {
        if (isWrong) throw wrong(why);
    }
}
