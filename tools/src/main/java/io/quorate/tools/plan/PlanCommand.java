package io.quorate.tools.plan;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/// `quorate plan`.
@Command(
        name = "plan",
        description = "Forecasts growth, losses, availability and size of a cluster.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {GrowCommand.class, LoseCommand.class, YearCommand.class, SizeCommand.class})
public final class PlanCommand implements Runnable {
    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec;

    @Override
    public void run() {
        throw new CommandLine.ParameterException(spec.commandLine(), "name grow, lose, year or size");
    }
}
