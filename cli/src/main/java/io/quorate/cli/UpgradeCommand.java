package io.quorate.cli;

import io.quorate.cli.terminal.Consent;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `quorate upgrade`: the last step of a rolling upgrade.
@Command(name = "upgrade", description = "Ends a rolling upgrade, after all nodes run this release.")
final class UpgradeCommand extends CommandGroup {
    @Command(
            name = "finish",
            description = {
                "Turns on what the last release cannot take part in.",
                "It ends the way back: no node can run an older release afterwards. All nodes must be up."
            },
            mixinStandardHelpOptions = true,
            sortOptions = false)
    void finish(@Mixin AskedNode node, @Mixin Consent consent) throws IOException {
        consent.require("No node can go back to an older release afterwards", "Finish the upgrade");
        String answer = node.ask(port -> port.ask("NODE", "UPGRADE", "FINISH"));
        out().println(answer);
    }
}
