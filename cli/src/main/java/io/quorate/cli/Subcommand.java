package io.quorate.cli;

import io.quorate.cli.certs.CertsCommand;
import io.quorate.cli.dev.DevCommand;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine;

/// The commands of `quorate`, in the order of the help.
enum Subcommand {
    DEV,
    START,
    CERTS,
    STATUS,
    TABLES,
    CHANGES,
    CLOCKS,
    NODE,
    UPGRADE,
    CONFIG,
    RESTORE,
    RECOVER,
    IMPORT,
    EXPORT,
    BATCH,
    SIM,
    BENCH,
    VERSION;

    static Optional<Subcommand> find(String word) {
        return Arrays.stream(values()).filter(each -> each.word().equals(word)).findFirst();
    }

    void addTo(CommandLine line) {
        line.addSubcommand(word(), newCommand());
    }

    /// The command's name on the command line.
    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    private Object newCommand() {
        return switch (this) {
            case DEV -> new DevCommand();
            case START -> StartCommand.withShortcuts();
            case CERTS -> new CertsCommand();
            case STATUS -> new StatusCommand();
            case TABLES -> new TablesCommand();
            case CHANGES -> new ChangesCommand();
            case CLOCKS -> new ClocksCommand();
            case NODE -> new NodeCommand();
            case UPGRADE -> new UpgradeCommand();
            case CONFIG -> new ConfigCommand();
            case RESTORE -> new RestoreCommand();
            case RECOVER -> new RecoverCommand();
            case IMPORT -> new ImportCommand();
            case EXPORT -> new ExportCommand();
            case BATCH -> BatchCommand.withJobs();
            case SIM -> new SimCommand();
            case BENCH -> new BenchCommand();
            case VERSION -> new VersionCommand();
        };
    }
}
