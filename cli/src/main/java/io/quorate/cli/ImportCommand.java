package io.quorate.cli;

import io.quorate.cli.migration.Databases;
import io.quorate.cli.migration.FileImport;
import io.quorate.cli.migration.Following;
import io.quorate.cli.migration.Job;
import io.quorate.cli.migration.Migration;
import io.quorate.cli.migration.Outcome;
import io.quorate.cli.migration.Server;
import io.quorate.cli.progress.Progress;
import io.quorate.cli.terminal.BaseCommand;
import io.quorate.cli.terminal.StandardOutput;
import io.quorate.server.config.SecretFiles;
import io.quorate.server.tls.ClientTls;
import io.quorate.server.tls.Hangup;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `quorate import`: copies all keys of a running Redis, or of its files, into a running Quorate.
@Command(
        name = "import",
        description = {
            "Copies all keys of a running Redis or of its files, with their times to live and the libraries of"
                    + " functions, into a running node or cluster. Then it compares all of them. Keys that clients have"
                    + " written or deleted here are kept, unless you add --overwrite.",
            "With --follow it stays a replica of the source. Stop the writers, then press Ctrl-C or send SIGTERM: it catches up, and compares all keys.",
            "Keys that an earlier run copied from this source, that were dropped there and that are unchanged here are"
                    + " listed, with status 1. --prune deletes them.",
            "--user, the password and --tls are for --to. --cacert, --cert and --key are for each server with TLS,"
                    + " unless --from has files of its own.",
            "After an interruption, run the same command again. Status 0: all keys are equal, and the source took no"
                    + " write meanwhile. Status 3: the source is still changing. Status 1: any other failure."
        })
final class ImportCommand extends BaseCommand {
    /// The status for a source that still takes writes. 2 is that of a wrong option.
    private static final int STATUS_CHANGING = 3;

    /// See [Job#quiet].
    private static final Duration QUIET = Duration.ofSeconds(1);

    @Option(
            names = "--from",
            required = true,
            paramLabel = "URL|FILE",
            description =
                    "The Redis or Valkey to copy from: redis://[[USER]:PW@]HOST:PORT[/DB], or rediss://... with TLS. Or its dump.rdb, its append-only file or folder, or - for the standard input.")
    private String from = "";

    @Option(names = "--follow", description = "Attach as a replica, and show the lag until the switch.")
    private boolean isFollowing;

    @Option(
            names = "--overwrite",
            description =
                    "Make the keys as the source has them now: also those that clients have written or deleted here,"
                            + " after a switch, and from a source that has restarted with other data.")
    private boolean isOverwriting;

    @Option(
            names = "--skip-refused",
            description = "End with status 0 if only keys are missing that cannot be kept here, such as those of"
                    + " modules. They are still named.")
    private boolean skipsRefused;

    @Option(
            names = "--db",
            paramLabel = "N|all",
            description = "The database to copy (default: all), each to the database of the same number.")
    private @Nullable String database;

    @Option(
            names = "--to",
            paramLabel = "URL",
            description = "Any node, at its port for clients (default: redis://127.0.0.1:6379). A database named here"
                    + " takes the keys of the one that is copied.")
    private String to = "redis://127.0.0.1:6379";

    @Option(
            names = "--state",
            paramLabel = "FILE",
            description = "A name for the import's own files (default: one in ~/.local/state/quorate). The folder"
                    + " imported-keys beside it remembers the copied keys for later runs."
                    + " With --follow, the progress is in the folder FILE.follow.")
    private @Nullable Path state;

    @Option(
            names = "--prune",
            description = "Delete the keys that were copied from this source, dropped there, and are unchanged here.")
    private boolean isPruning;

    @CommandLine.Mixin
    private LoginOptions login;

    @CommandLine.Mixin
    private TlsOptions tls;

    @Option(names = "--from-user", paramLabel = "NAME", description = "As --user, for --from.")
    private String fromUser = "";

    @Option(names = "--from-password-file", paramLabel = "FILE", description = "As --password-file, for --from.")
    private @Nullable String fromPasswordFile;

    @Option(names = "--from-cacert", paramLabel = "FILE", description = "As --cacert, for --from.")
    private @Nullable Path fromAuthorities;

    @Option(names = "--from-cert", paramLabel = "FILE", description = "As --cert, for --from.")
    private @Nullable Path fromCertificate;

    @Option(names = "--from-key", paramLabel = "FILE", description = "As --key, for --from.")
    private @Nullable Path fromKey;

    @Override
    public Integer call() throws IOException {
        if (isFile()) return importFile();
        Server source = source();
        Server target = target();
        boolean areFilesUsed = target.tls().isPresent() || source.tls().isPresent() && !hasFilesOfSource();
        if (tls.hasFiles() && !areFilesUsed) {
            throw wrong("--cacert, --cert and --key need --tls, or an address with rediss://");
        }
        Databases.Choice choice = choice(source.database());
        if (source.database().isPresent() && !choice.number().equals(source.database())) {
            throw wrong("--from names database " + source.database().getAsInt() + ", but --db names another");
        }
        Job job = job(target, choice, source.toString());
        refuseIf(isFollowing && isPruning, "--prune is not for --follow, which deletes what the source deletes");
        return isFollowing ? follow(new Following(source, job)) : statusOf(new Migration(source, job, isPruning).run());
    }

    /// @param usual the database without `--db`
    private Databases.Choice choice(OptionalInt usual) {
        String given = database;
        if (given == null) return new Databases.Choice(usual);
        return parsed("Invalid value for option '--db': ", () -> Databases.Choice.of(given));
    }

    private Job job(Server target, Databases.Choice choice, String source) {
        Path file = state == null ? usualState(source, target) : state;
        return new Job(target, choice, file, isOverwriting, QUIET, Progress.isTerminal(), out());
    }

    private int statusOf(Outcome outcome) {
        var out = out();
        if (outcome == Outcome.WITHOUT_REFUSED && !skipsRefused) {
            out.println("everything else is here. Mend the cause and import again, or do without what is named above:"
                    + " with --skip-refused the status is 0");
        }
        if (outcome == Outcome.CHANGING) {
            out.println("the source is still changing, so this copy is not final. Stop its writers, then run the same"
                    + " command again");
        }
        out.flush();
        if (outcome == Outcome.CHANGING) return STATUS_CHANGING;
        return outcome == Outcome.WHOLE || outcome == Outcome.WITHOUT_REFUSED && skipsRefused ? 0 : 1;
    }

    /// True unless `--from` is an address. One without `redis://` is a host, unless a file has that name.
    private boolean isFile() {
        if (from.contains("@"))
            return !from.contains("://") && new File(from).exists(); // an error must not show a password
        return !from.contains("://")
                && (from.matches("(?i).*\\.(rdb|aof|gz|manifest)|[./~].*|[^@]*/\\D.*|appendonlydir/?|-")
                        || new File(from).exists());
    }

    private int importFile() throws IOException {
        refuseIf(
                isFollowing || isPruning || hasFilesOfSource() || fromPasswordFile != null || !fromUser.isEmpty(),
                "--follow, --prune and --from-... are for a running server, and " + from + " is a file");
        Server target = target();
        refuseIf(
                tls.hasFiles() && target.tls().isEmpty(),
                "--cacert, --cert and --key need --tls, or an address with rediss://");
        Path scratch = state == null
                ? Path.of(System.getProperty("java.io.tmpdir"))
                : Files.createDirectories(state.toAbsolutePath().resolveSibling(""));
        return statusOf(new FileImport(job(target, choice(OptionalInt.empty()), "file"), scratch).run(Path.of(from)));
    }

    /// A signal begins the switch, and the process then ends with its outcome.
    private int follow(Following following) {
        var status = new CompletableFuture<Integer>();
        var hook = new Thread(
                () -> {
                    following.switchOver();
                    Runtime.getRuntime().halt(StandardOutput.statusAfter(status.join(), out(), err()));
                },
                "switch");
        Runtime.getRuntime().addShutdownHook(hook);
        Hangup.onEach(() -> {}); // a closed terminal is no switch
        int outcome = 1;
        try {
            outcome = statusOf(following.run(skipsRefused));
        } catch (IOException failure) {
            err().println("quorate import: " + failure.getMessage());
        } finally {
            out().flush();
            err().flush();
            status.complete(outcome);
        }
        return outcome;
    }

    private Server source() {
        String password = fromPasswordFile == null ? "" : SecretFiles.read("--from-password-file", fromPasswordFile);
        Server source = parsed("Invalid value for option '--from': ", () -> Server.of(from))
                .withLogin(fromUser, password);
        if (hasFilesOfSource()) return source.with(ClientTls.context(fromAuthorities, fromCertificate, fromKey, ""));
        return source.tls().isPresent() ? source.with(tls.read()) : source;
    }

    private boolean hasFilesOfSource() {
        return fromAuthorities != null || fromCertificate != null || fromKey != null;
    }

    private Server target() {
        Server given = parsed("Invalid value for option '--to': ", () -> Server.of(to));
        // REDISCLI_AUTH alone may be meant for the source, and a node without a password would refuse it.
        boolean isNamed = !given.user().isEmpty() && given.password().isEmpty();
        Server target = login.isGiven() || isNamed ? given.withLogin(login.user(), login.password()) : given;
        return tls.isOn() || given.tls().isPresent() ? target.with(tls.read()) : target;
    }

    /// A file for each source and target, so that several imports may run at a time.
    private Path usualState(String source, Server target) {
        String folder = Objects.requireNonNullElse(
                System.getenv("XDG_STATE_HOME"), System.getProperty("user.home") + "/.local/state");
        String way = (source + "-" + target).replaceAll("rediss?://", "").replaceAll("[^A-Za-z0-9.-]", "_");
        return Path.of(folder, "quorate", "import-" + way);
    }
}
