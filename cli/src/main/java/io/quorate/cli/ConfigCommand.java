package io.quorate.cli;

import io.quorate.cli.terminal.BaseCommand;
import io.quorate.server.config.Manual;
import io.quorate.server.config.RedisConf;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `quorate config`: prints a configuration file to start from.
@Command(
        name = "config",
        description = "Prints a configuration file for --config: every key with its bounds and its default.")
final class ConfigCommand extends BaseCommand {
    @Option(
            names = "--from",
            paramLabel = "FILE",
            description = "Translate a redis.conf instead. Its lines without a meaning here are listed as comments.")
    private @Nullable Path from;

    @Override
    public Integer call() {
        out().print(from == null ? Manual.file() : RedisConf.translate(from));
        out().flush();
        return 0;
    }
}
