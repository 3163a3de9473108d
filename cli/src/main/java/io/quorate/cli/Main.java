package io.quorate.cli;

import io.quorate.cli.terminal.StandardOutput;
import java.security.Security;
import java.util.Optional;
import java.util.ServiceLoader;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/// The entrance of the command line: `quorate <command> [options]`.
///
/// Status 0: success. 1: failure, with the reason in one line on standard error. 2: invalid arguments.
@Command(
        name = "quorate",
        description = "A durable store that speaks the Redis protocol.",
        versionProvider = VersionCommand.Version.class,
        footer = {
            "",
            "From a checkout also:",
            "  ./quorate test     the fast tests; with --slow or --soak the others",
            "  ./quorate mvn ...  Maven on the right JDK",
            "  ./quorate install  client, connector and embedded node for Maven",
            "  ./quorate package  a tarball with its own runtime"
        })
public final class Main extends CommandGroup {
    private Main() {}

    public static void main(String[] args) {
        forgetNamesSoon();
        int status;
        try {
            status = commandLine(args).execute(args);
        } catch (Error failure) { // picocli catches exceptions only; other threads would keep the process alive
            System.err.println("quorate: " + Failure.describe(failure));
            status = 1;
        }
        System.exit(status);
    }

    /// Has the JVM remember a host name for a second, so that a node is soon found at a new address. Its defaults are
    /// 30 s,
    /// and 10 s for an unknown name. The JVM reads the settings at its first look-up.
    private static void forgetNamesSoon() {
        Security.setProperty("networkaddress.cache.ttl", System.getProperty("sun.net.inetaddr.ttl", "1"));
        Security.setProperty(
                "networkaddress.cache.negative.ttl", System.getProperty("sun.net.inetaddr.negative.ttl", "1"));
    }

    /// The command line with the requested command, or with all commands if the first word is not a command.
    ///
    /// Reading the annotations of every command, and loading the classes in them, would delay the start of a
    /// node by a tenth of a second.
    public static CommandLine commandLine(String... args) {
        var line = new CommandLine(new Main());
        Optional<Subcommand> asked = args.length == 0 ? Optional.empty() : Subcommand.find(args[0]);
        if (args.length > 0 && args[0].equals("train")) line.addSubcommand(new TrainCommand());
        else asked.ifPresentOrElse(subcommand -> subcommand.addTo(line), () -> addAll(line));
        line.setOverwrittenOptionsAllowed(true); // a script may pass its own settings first, then those of its caller
        line.setOut(StandardOutput.writer());
        line.setExecutionStrategy(parsed ->
                StandardOutput.statusAfter(new CommandLine.RunLast().execute(parsed), line.getOut(), line.getErr()));
        line.setParameterExceptionHandler(Main::refuse);
        line.setExecutionExceptionHandler(Main::fail);
        return line;
    }

    private static void addAll(CommandLine line) {
        for (Subcommand each : Subcommand.values()) each.addTo(line);
        for (Extension each : ServiceLoader.load(Extension.class))
            each.commands().forEach(line::addSubcommand);
    }

    private static int refuse(ParameterException wrong, String[] args) {
        CommandLine command = wrong.getCommandLine();
        String name = command.getCommandSpec().qualifiedName();
        command.getErr().println(name + ": " + Failure.describe(wrong) + " (see " + name + " --help)");
        return command.getCommandSpec().exitCodeOnInvalidInput();
    }

    private static int fail(Exception failure, CommandLine command, ParseResult parsed) {
        String name = command.getCommandSpec().qualifiedName();
        command.getErr().println(name + ": " + Failure.describe(failure));
        return command.getCommandSpec().exitCodeOnExecutionException();
    }
}
