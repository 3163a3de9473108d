package io.quorate.cli;

import io.quorate.cli.terminal.BaseCommand;
import picocli.CommandLine.Command;

/// A command that consists of subcommands. Without one, it prints its help.
@Command(synopsisSubcommandLabel = "COMMAND")
abstract class CommandGroup extends BaseCommand {
    @Override
    public Integer call() {
        spec().commandLine().usage(out());
        return 0;
    }
}
