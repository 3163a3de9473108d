package io.quorate.cli;

import io.quorate.cli.migration.Export;
import io.quorate.cli.migration.Server;
import io.quorate.cli.progress.Progress;
import io.quorate.cli.rdb.RdbWriter;
import io.quorate.cli.terminal.BaseCommand;
import io.quorate.cli.terminal.Consent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `quorate export`: writes one moment of a node or a cluster as a file that Redis loads.
@Command(
        name = "export",
        description = {
            "Writes the keys of all databases, as they are at one moment, and the libraries of functions to an RDB file, while clients are served. Locks, users and the options of tables are not part of it.",
            "The file appears only when it is whole. Status 1 if a key is left out."
        })
final class ExportCommand extends BaseCommand {
    @Option(
            names = "--from",
            paramLabel = "URL",
            description =
                    "Any node, at its port for clients (default: redis://127.0.0.1:6379). A database named here is the only one that is written.")
    private String address = "redis://127.0.0.1:6379";

    @Option(
            names = "--to",
            required = true,
            paramLabel = "FILE",
            description = "The file, as in dump.rdb. It asks before it replaces one.")
    private Path to = Path.of("");

    @Option(
            names = "--format",
            paramLabel = "redis|valkey",
            description = "The server that is to load the file if fields of hashes expire (default: redis).")
    private RdbWriter.Format format = RdbWriter.Format.REDIS;

    @CommandLine.Mixin
    private LoginOptions login;

    @CommandLine.Mixin
    private TlsOptions tls;

    @CommandLine.Mixin
    private Consent consent;

    @Override
    public Integer call() throws IOException {
        Server from = parsed("Invalid value for option '--from': ", () -> Server.of(address));
        Path folder = to.toAbsolutePath().getParent();
        if (folder == null || !Files.isDirectory(folder) || Files.exists(to) && !Files.isRegularFile(to)) {
            throw wrong("--to: " + to + " (must be a file in a folder that exists)");
        }
        Server source =
                from.password().isEmpty() || login.isGiven() ? from.withLogin(login.user(), login.password()) : from;
        if (tls.isOn() || from.tls().isPresent()) source = source.with(tls.read());
        else if (tls.hasFiles()) throw wrong("--cacert, --cert and --key need --tls, or an address with rediss://");
        consent.requireToReplace(to);
        var out = out();
        boolean isWhole = new Export(source, out).run(to, format, Progress.isTerminal());
        out.flush();
        return isWhole ? 0 : 1;
    }
}
