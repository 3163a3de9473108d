package io.quorate.cli;

import io.quorate.cli.migration.Databases;
import io.quorate.cli.migration.Migration;
import io.quorate.cli.migration.Server;
import io.quorate.cli.progress.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `quorate import`: copies all keys of a running Redis into a running Quorate.
@Command(
        name = "import",
        description = {
            "Copies all keys of a running Redis, with their times to live, into a running node or cluster; then checks"
                    + " that every key exists, and compares samples. Existing keys of the same names are overwritten,"
                    + " others stay. Libraries of functions are copied in the same way.",
            "To continue after an interruption, run the same command again. Status 1 if not everything could be copied."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class ImportCommand implements Callable<Integer> {
    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec;

    @Option(
            names = "--from",
            required = true,
            paramLabel = "redis://[:PW@]H:P[/DB]",
            converter = ServerConverter.class,
            description = "The Redis or Valkey to copy from.")
    private @Nullable Server from;

    @Option(
            names = "--db",
            paramLabel = "N|all",
            converter = ChoiceConverter.class,
            description = "The database to copy (default: all), each to the database of the same number.")
    private Databases.@Nullable Choice database;

    @Option(
            names = "--to",
            paramLabel = "redis://[:PW@]H:P[/DB]",
            converter = ServerConverter.class,
            description = "Any node, at its port for clients (default: redis://127.0.0.1:6379). A database named here"
                    + " takes the keys of the one that is copied.")
    private Server to = Server.of("redis://127.0.0.1:6379");

    @Option(
            names = "--state",
            paramLabel = "FILE",
            description =
                    "File that records the progress, until all is copied (default: a file in ~/.local/state/quorate).")
    private @Nullable Path state;

    private static final class ServerConverter implements CommandLine.ITypeConverter<Server> {
        @Override
        public Server convert(String address) {
            try {
                return Server.of(address);
            } catch (IllegalArgumentException wrong) {
                throw new CommandLine.TypeConversionException(wrong.getMessage());
            }
        }
    }

    private static final class ChoiceConverter implements CommandLine.ITypeConverter<Databases.Choice> {
        @Override
        public Databases.Choice convert(String choice) {
            try {
                return Databases.Choice.of(choice);
            } catch (IllegalArgumentException wrong) {
                throw new CommandLine.TypeConversionException(wrong.getMessage());
            }
        }
    }

    @Override
    public Integer call() throws IOException {
        var out = spec.commandLine().getOut();
        Server source = Objects.requireNonNull(from); // required
        Databases.Choice choice = database == null ? new Databases.Choice(source.database()) : database;
        if (source.database().isPresent() && !choice.number().equals(source.database())) {
            throw new CommandLine.ParameterException(
                    spec.commandLine(),
                    "--from names database " + source.database().getAsInt() + ", but --db names another");
        }
        Path file = state == null ? usualState(source) : state;
        boolean isDone = new Migration(source, to, choice, file, Progress.isTerminal(), out).run();
        out.flush();
        return isDone ? 0 : 1;
    }

    /// A file for each source and target, so that several imports may run at a time.
    private Path usualState(Server source) {
        String folder = Objects.requireNonNullElse(
                System.getenv("XDG_STATE_HOME"), System.getProperty("user.home") + "/.local/state");
        String way = (source + "-" + to).replaceAll("redis://", "").replaceAll("[^A-Za-z0-9.-]", "_");
        return Path.of(folder, "quorate", "import-" + way);
    }
}
