package io.quorate.tools;

import io.quorate.cli.Extension;
import io.quorate.tools.chaos.ChaosCommand;
import io.quorate.tools.plan.PlanCommand;
import io.quorate.tools.scenario.ScenarioCommand;
import io.quorate.tools.verify.VerifyCommand;
import java.util.List;

/// Adds `chaos`, `plan`, `scenario` and `verify` to the command line.
public final class Tools implements Extension {
    @Override
    public List<Object> commands() {
        return List.of(new ChaosCommand(), new PlanCommand(), ScenarioCommand.withKnobs(), new VerifyCommand());
    }
}
