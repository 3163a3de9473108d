package io.quorate.cli;

import io.quorate.cli.terminal.BaseCommand;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.server.config.Build;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;

/// `quorate version`: prints the versions, for bug reports.
@Command(name = "version", description = "Prints Quorate's version, commit and feature level, and the Java runtime.")
final class VersionCommand extends BaseCommand {
    @Override
    public Integer call() {
        for (String line : new Version().getVersion()) out().println(line);
        return 0;
    }

    /// The version in the jar's manifest, that of the Java runtime, and the program's commit and feature level.
    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            String built = Main.class.getPackage().getImplementationVersion();
            return new String[] {
                "quorate " + Objects.requireNonNullElse(built, "(not packaged)"),
                "java " + Runtime.version() + ", " + System.getProperty("os.name") + " "
                        + System.getProperty("os.arch"),
                "commit " + Build.commit() + ", feature level " + FeatureLevel.CURRENT
            };
        }
    }
}
