package io.quorate.cli;

import io.quorate.cli.terminal.BaseCommand;
import io.quorate.cli.terminal.StandardOutput;
import io.quorate.server.Node;
import io.quorate.server.StartException;
import io.quorate.server.config.BackupKeys;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Key;
import io.quorate.server.config.Keys;
import io.quorate.server.config.Ports;
import io.quorate.server.config.Sources;
import io.quorate.server.config.TlsKeys;
import io.quorate.server.log.LogLines;
import io.quorate.server.tls.Hangup;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/// `quorate start`: runs a node in the foreground until it is stopped.
@Command(
        name = "start",
        description = {
            "Starts a node and stays in the foreground. SIGTERM, Ctrl-C or SHUTDOWN stop it cleanly, with status 0.",
            "Later settings override earlier ones: the defaults, --config, --set, then the other options."
        })
final class StartCommand extends BaseCommand {
    /// An option that gives the setting of the same name.
    private record Shortcut(Key<?> key, String label, String description) {
        String option() {
            return "--" + key.name();
        }
    }

    /// Below picocli's default of -1, so that the help lists the shortcuts first.
    private static final int SHORTCUT_ORDER = -2;

    /// The options for TLS have the names that redis-server gives them.
    private static final List<Shortcut> SHORTCUTS = List.of(
            new Shortcut(Keys.HOST, "H", "Address for clients (default: 127.0.0.1)."),
            new Shortcut(Keys.PORT, "P", "Port for clients (default: 6379; 0: any free port; -1: none)."),
            new Shortcut(
                    Keys.ADMIN_PORT,
                    "P",
                    "HTTP port for the console, /metrics, /healthz, /readyz and /cluster (default: the port + 2000; -1: none)."),
            new Shortcut(Keys.NAME, "NAME", "Name of the node. Required in a cluster."),
            new Shortcut(
                    Keys.JOIN,
                    "ADDRESS,...",
                    "The nodes of the cluster, this one included: addresses, with :PORT if the peer port differs."),
            new Shortcut(
                    Keys.EXPECT,
                    "N",
                    "Number of nodes that form the cluster, if --join is one DNS name with all their addresses."),
            new Shortcut(
                    Keys.PARTITION,
                    "auto|hash|one",
                    "When the nodes form a cluster: hash begins with 64 partitions, and one keeps a single partition"
                            + " for ever (default: auto, one partition that splits when that pays)."),
            new Shortcut(
                    Keys.ADVERTISE,
                    "ADDRESS",
                    "Address at which others reach this node (default: its address in --join)."),
            new Shortcut(Keys.REGION, "R", "Region that the zone is in, such as eu (default: none)."),
            new Shortcut(Keys.ZONE, "Z", "Failure domain of the node, such as a rack (default: 'default')."),
            new Shortcut(Keys.PEER_PORT, "P", "Port for the other nodes (default: the port + 10000)."),
            new Shortcut(Keys.DIRECT_PORT, "P", "Port for cluster clients (default: the port + 1000; -1: none)."),
            new Shortcut(TlsKeys.PORT, "P", "Port for clients with TLS (default: none; 0: any free port)."),
            new Shortcut(
                    TlsKeys.DIRECT_PORT,
                    "P",
                    "Port for cluster clients with TLS (default: the TLS port + 1000; -1: none)."),
            new Shortcut(TlsKeys.ADMIN_PORT, "P", "Admin port with HTTPS (default: none; 0: the TLS port + 2000)."),
            new Shortcut(
                    TlsKeys.CERT_FILE, "FILE", "The node's certificate (PEM). SIGHUP reads the files of TLS again."),
            new Shortcut(TlsKeys.KEY_FILE, "FILE", "The key of that certificate (PEM)."),
            new Shortcut(TlsKeys.CA_CERT_FILE, "FILE", "Authorities of clients and other nodes (PEM)."),
            new Shortcut(
                    TlsKeys.AUTH_CLIENTS, "yes|no|optional", "Whether clients must show a certificate (default: yes)."),
            new Shortcut(TlsKeys.PROTOCOLS, "VERSIONS", "TLSv1.2, TLSv1.3, or both (default: both)."),
            new Shortcut(Keys.DATA, "DIR", "Folder for the data (default: ./data)."),
            new Shortcut(
                    BackupKeys.RESTORE,
                    "S3",
                    "When the nodes form a cluster: begin with the backup at s3://bucket/path. Each node fetches its share."));

    @Option(names = "--config", paramLabel = "FILE", description = "Settings file (HOCON).")
    private @Nullable Path file;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "A setting; may be repeated. docs/reference/configuration.md lists all of them.")
    private List<String> settings = List.of();

    @Option(
            names = "--no-protected-mode",
            description = "Serve other machines without a password: anybody who reaches the port may read and write.")
    private boolean unprotected;

    @Option(names = "--until-input-ends", hidden = true, description = "Stop when the standard input ends.")
    private boolean isUntilInputEnds;

    /// The command with all its options.
    static CommandSpec withShortcuts() {
        CommandSpec start = CommandSpec.forAnnotatedObject(new StartCommand());
        for (Shortcut each : SHORTCUTS) {
            start.addOption(OptionSpec.builder(each.option())
                    .type(String.class)
                    .paramLabel(each.label())
                    .description(each.description())
                    .order(SHORTCUT_ORDER)
                    .build());
        }
        return start;
    }

    @Override
    public Integer call() throws StartException {
        if (isUntilInputEnds) Lifeline.hold();
        Configuration configuration = configuration();
        Key<Long> mainPort = configuration.get(Keys.PORT) == Ports.NONE ? TlsKeys.PORT : Keys.PORT;
        LogLines.install(configuration.get(Keys.HOST) + ":" + configuration.print(mainPort));
        var started = new CompletableFuture<AtomicReference<Node>>();
        if (!configuration.get(TlsKeys.CERT_FILE).isEmpty())
            Hangup.onEach(() ->
                    Objects.requireNonNull(started.join().get()).credentials().reload());
        var running = new AtomicReference<Node>();
        Node node = start(configuration, running);
        started.complete(running);
        while (node.awaitEnd() != 0 && node.wantsRestart()) node = start(configuration, running);
        return node.awaitEnd();
    }

    /// A single node is ready before its start returns, and a node of a cluster may be ready long after that.
    private Node start(Configuration configuration, AtomicReference<Node> running) throws StartException {
        Node node = Node.start(configuration, ready -> stopAtExit(ready, running));
        stopAtExit(node, running);
        return node;
    }

    /// A JVM that is ended by a signal exits with 128 plus the signal's number, but a node that was stopped properly
    /// must exit with 0. So a shutdown hook ends the process.
    private synchronized void stopAtExit(Node node, AtomicReference<Node> running) {
        if (running.getAndSet(node) != null) return;
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(Objects.requireNonNull(running.get())), "stop"));
        } catch (IllegalStateException _) {
            // A signal has come during the start, and the process is ending.
        }
    }

    private void stop(Node node) {
        node.stop();
        Runtime.getRuntime().halt(StandardOutput.statusAfter(node.awaitEnd(), out(), err()));
    }

    private Configuration configuration() {
        var configuration = Configuration.defaults();
        if (file != null) configuration = Sources.file(configuration, file);
        for (String setting : settings) configuration = Sources.set(configuration, setting);
        for (Shortcut each : SHORTCUTS) {
            String value = spec().findOption(each.option()).getValue();
            if (value != null) configuration = configuration.with(each.key(), value);
        }
        if (unprotected) configuration = configuration.with(Keys.PROTECTED_MODE, false);
        return configuration.checked();
    }
}
