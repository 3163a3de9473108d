package io.quorate.tools.plan;

import io.quorate.cli.terminal.BaseCommand;
import picocli.CommandLine.Command;

/// `quorate plan`.
@Command(
        name = "plan",
        description = "Forecasts growth, losses, availability and size of a cluster.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {GrowCommand.class, LoseCommand.class, YearCommand.class, SizeCommand.class})
public final class PlanCommand extends BaseCommand {
    @Override
    public Integer call() {
        throw wrong("name grow, lose, year or size");
    }
}
