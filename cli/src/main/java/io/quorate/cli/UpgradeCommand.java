package io.quorate.cli;

import io.quorate.cli.status.ClientPort;
import io.quorate.cli.terminal.Consent;
import java.io.IOException;
import java.net.ConnectException;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// `quorate upgrade`: the last step of a rolling upgrade.
@Command(
        name = "upgrade",
        description = "Ends a rolling upgrade, after all nodes run this release.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = UpgradeCommand.Finish.class)
final class UpgradeCommand implements Runnable {
    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec;

    @Override
    public void run() {
        spec.commandLine().usage(spec.commandLine().getOut());
    }

    /// `quorate upgrade finish`.
    @Command(
            name = "finish",
            description = {
                "Turns on what the last release cannot take part in.",
                "It ends the way back: no node can run an older release afterwards. All nodes must be up."
            },
            mixinStandardHelpOptions = true,
            sortOptions = false)
    static final class Finish implements Callable<Integer> {
        @CommandLine.Spec
        private CommandLine.Model.CommandSpec spec;

        @CommandLine.Mixin
        private AskedNode node;

        @CommandLine.Mixin
        private Consent consent;

        @Override
        public Integer call() throws IOException {
            consent.require("No node can go back to an older release afterwards", "Finish the upgrade");
            ClientPort asked = node.port();
            try {
                spec.commandLine().getOut().println(asked.ask("NODE", "UPGRADE", "FINISH"));
            } catch (ConnectException nobody) {
                throw AskedNode.unreachable(asked.toString(), nobody);
            }
            return 0;
        }
    }
}
