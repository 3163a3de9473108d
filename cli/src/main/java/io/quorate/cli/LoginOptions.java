package io.quorate.cli;

import io.quorate.server.config.SecretFiles;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/// The options that name a user and the password.
public final class LoginOptions {
    @CommandLine.Spec(CommandLine.Spec.Target.MIXEE)
    private CommandLine.Model.CommandSpec spec;

    @Option(names = "--user", paramLabel = "NAME", description = "User to log in as (default: default).")
    private String user = "";

    @Option(
            names = {"--password", "--pass"},
            paramLabel = "PW",
            description =
                    "The user's password, which others on this machine then see (default: that in REDISCLI_AUTH).")
    private @Nullable String password;

    @Option(names = "--password-file", paramLabel = "FILE", description = "File whose one line is the password.")
    private @Nullable String file;

    /// Empty for the default user.
    public String user() {
        return user;
    }

    /// True if one of the options is given.
    boolean isGiven() {
        return !user.isEmpty() || password != null || file != null;
    }

    /// Empty if there is none.
    public String password() {
        if (file != null && password != null) {
            throw new CommandLine.ParameterException(
                    spec.commandLine(), "--password and --password-file are both given (must be only one)");
        }
        if (file != null) return SecretFiles.read("--password-file", file);
        return password != null ? password : Objects.requireNonNullElse(System.getenv("REDISCLI_AUTH"), "");
    }
}
