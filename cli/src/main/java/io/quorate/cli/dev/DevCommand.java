package io.quorate.cli.dev;

import io.quorate.cli.terminal.BaseCommand;
import io.quorate.cli.terminal.CommandName;
import io.quorate.cli.terminal.Consent;
import io.quorate.cli.terminal.StandardOutput;
import io.quorate.core.table.Division;
import io.quorate.core.table.TableOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/// `quorate dev`: runs a test cluster, and controls it from a second terminal.
@Command(
        name = "dev",
        description = {
            "Starts a cluster on this machine and stays in the foreground; Ctrl-C stops all nodes.",
            "Use the commands in a second terminal, while the cluster runs."
        })
public final class DevCommand extends BaseCommand {
    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Number of nodes, 1 to 9 (default: 3, and one for each further region).")
    private @Nullable Integer nodes;

    @Option(
            names = "--regions",
            paramLabel = "R",
            split = ",",
            description =
                    "Such as eu,us,ap: n1 to n3 in the first region, and one node in each other. Includes --chaos. The commands partition, kill, pause, resume and restart take regions, too.")
    private List<String> regions = List.of();

    @Option(
            names = "--distance",
            paramLabel = "TIME",
            description = "Round trip between any two regions, such as 80ms (default: 0ms).")
    private String distance = "0ms";

    @Option(
            names = "--partition",
            paramLabel = "hash|one",
            description =
                    "hash: 64 partitions from the start; one: a single partition for ever (default: one partition, which splits when that pays).")
    private @Nullable String partition;

    @Option(
            names = "--chaos",
            description = "Allow faults between the nodes: see partition, slow, drop, clock and heal.")
    private boolean mayHaveFaults;

    @Option(
            names = "--tls",
            description =
                    "Use TLS for clients and between the nodes, with certificates that are made for this cluster.")
    private boolean isTls;

    @Option(
            names = "--sentinel",
            description = "Also open a port that calls itself a Sentinel on each node: its port + 20000.")
    private boolean hasSentinels;

    @Option(
            names = "--restore",
            paramLabel = "S3",
            description = "Have a new cluster begin with the backup at s3://bucket/path.")
    private @Nullable String restore;

    @Option(
            names = "--port",
            paramLabel = "BASE",
            description = "Port of the first node; each further node uses the next port (default: the first free"
                    + " ports from 7001).")
    private @Nullable Integer base;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            scope = ScopeType.INHERIT,
            description =
                    "Keep data and logs in this folder, and start the cluster that it may hold already. By default they"
                            + " are deleted at the end. In a second terminal: selects a cluster, if several run.")
    private @Nullable Path data;

    @Override
    public Integer call() throws IOException, InterruptedException {
        refuseWrongNumbers();
        refuseIf(
                nodes != null && nodes < regions.size(),
                "--nodes: " + nodes + " (must be at least one for each region)");
        Spacing spacing = parsed("", () -> new Spacing(regions, Spacing.millisOf(distance)));
        Optional<Division> division =
                parsed("--", () -> Optional.ofNullable(partition).map(TableOptions::division));
        var out = out();
        RunFolder run = RunFolder.create();
        var ending = new Ending(run);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> ending.byHook(out, err()), "stop"));
        try {
            refuseRunning(run);
            Plan plan = Plan.of(folder(run), optional(nodes), optional(base), division, spacing);
            Optional<DevTls> tls = isTls ? Optional.of(DevTls.prepare(plan)) : Optional.empty();
            mayHaveFaults |= !plan.spacing().regions().isEmpty();
            List<String> options = new ArrayList<>();
            if (mayHaveFaults) options.add("--set=lab-socket=" + run.control());
            if (hasSentinels) options.add(isTls ? "--set=tls-sentinel-port=0" : "--set=sentinel-port=0");
            if (restore != null) options.add("--restore=" + restore);
            var cluster = new DevCluster(plan, tls, mayHaveFaults, options, AdminToken.in(run.path()), out);
            ending.cluster = cluster;
            ending.control = Control.open(run.control(), cluster);
            cluster.start();
            ConsolePort console = ConsolePort.open(
                    plan.places().getFirst().admin() - 1,
                    () -> cluster.best().stream().map(Place::admin).toList());
            greet(
                    out,
                    plan,
                    cluster,
                    console,
                    tls.map(its -> " " + its.folder().clientOptions()).orElse(""));
        } catch (IOException failure) {
            ending.now();
            throw failure;
        }
        new CountDownLatch(1).await(); // until a signal comes
        return 0;
    }

    private void refuseWrongNumbers() {
        refuseBeyond("--nodes", nodes, Place.NODES_MAX);
        refuseBeyond("--port", base, Place.baseMax(Objects.requireNonNullElse(nodes, Place.NODES_MAX)));
    }

    private void refuseBeyond(String option, @Nullable Integer given, int max) {
        if (given == null || given >= 1 && given <= max) return;
        throw wrong(option + ": " + given + " (must be 1 to " + max + ")");
    }

    private static OptionalInt optional(@Nullable Integer given) {
        return given == null ? OptionalInt.empty() : OptionalInt.of(given);
    }

    private Path folder(RunFolder run) {
        return data == null ? run.data() : data.toAbsolutePath().normalize();
    }

    private void refuseRunning(RunFolder own) throws IOException {
        if (data == null) return;
        for (RunFolder other : RunFolder.all()) {
            if (!other.equals(own) && isOf(other, folder(own))) {
                throw new DevException("--data " + data + ": the cluster in this folder is already running");
            }
        }
    }

    private static boolean isOf(RunFolder run, Path folder) {
        try {
            return Control.ask(run.control(), List.of("folder")).equals(folder.toString());
        } catch (IOException silent) {
            return false;
        }
    }

    /// @param tls the options of a client, each behind a space
    private void greet(PrintWriter out, Plan plan, DevCluster cluster, ConsolePort console, String tls) {
        Place first = plan.places().getFirst();
        Place last = plan.places().getLast();
        out.println(cluster.table());
        out.println();
        out.println("Console: " + console.address()
                + (mayHaveFaults ? "   with a lab of faults" : "   with --chaos it has a lab of faults"));
        out.println();
        out.println("Every node answers for every key. Try:");
        out.println("  redis-cli -p " + first.port() + tls + " set greeting hello");
        out.println("  redis-cli -p " + last.port() + tls + " get greeting");
        out.println("and in a second terminal, while this one watches:");
        String quorate = CommandName.typed();
        out.println("  " + quorate + " dev kill " + first.name() + "       kill -9; restart " + first.name()
                + " starts it again, pause and resume also work");
        out.println("  " + quorate + " dev status        running nodes and leaders");
        if (mayHaveFaults && plan.places().size() > 1) {
            out.println("  " + quorate + " dev partition " + first.name() + "  cuts " + first.name()
                    + " off from the others; slow, drop and heal also work");
        }
        out.println("  " + quorate + " status --port " + last.port() + "     what " + last.name()
                + " knows about the cluster");

        out.println("Ctrl-C stops all nodes.");
        out.flush();
    }

    // ---- In a second terminal ----

    @Command(
            name = "kill",
            description = "Kills nodes (kill -9). On a terminal it asks first, unless --data selects the cluster.",
            mixinStandardHelpOptions = true)
    int kill(
            @Parameters(paramLabel = "NODE", arity = "1..*", description = "Such as n1.") List<String> names,
            @CommandLine.Mixin Consent consent)
            throws IOException {
        RunFolder run = running();
        if (data == null) {
            String cluster = "the cluster in " + Control.ask(run.control(), List.of("folder"));
            // A killed node keeps its data, so a script needs no consent.
            if (Consent.canAsk()) consent.require("This is " + cluster, "Kill " + String.join(", ", names));
            else err().println("of " + cluster + ":");
        }
        return say("kill", names);
    }

    @Command(
            name = "pause",
            description = "Pauses nodes in the middle of their work (SIGSTOP).",
            mixinStandardHelpOptions = true)
    int pause(@Parameters(paramLabel = "NODE", arity = "1..*", description = "Such as n1.") List<String> names)
            throws IOException {
        return say("pause", names);
    }

    @Command(name = "resume", description = "Resumes paused nodes (SIGCONT).", mixinStandardHelpOptions = true)
    int resume(@Parameters(paramLabel = "NODE", arity = "1..*", description = "Such as n1.") List<String> names)
            throws IOException {
        return say("resume", names);
    }

    @Command(
            name = "restart",
            description = "Starts nodes again, after stopping those that run (SIGTERM).",
            mixinStandardHelpOptions = true)
    int restart(@Parameters(paramLabel = "NODE", arity = "1..*", description = "Such as n1.") List<String> names)
            throws IOException {
        return say("restart", names);
    }

    @Command(
            name = "partition",
            description = {
                "Cuts the connections between groups of nodes, until heal: `partition n1 / n2 n3`, or `partition n1`"
                        + " for one node against the rest, or `partition eu` for a region.",
                "Replaces the previous partition. A node that is not named still reaches all others."
            },
            mixinStandardHelpOptions = true)
    int partition(
            @Parameters(paramLabel = "NODE", arity = "1..*", description = "Such as n1 / n2 n3.") List<String> words)
            throws IOException {
        return say("partition", words);
    }

    @Command(
            name = "slow",
            description = {
                "Delays all messages between a node and the others, until heal: `slow n2 50ms`.",
                "In one direction only: `slow n1 to n2 50ms`. 0ms ends the delay."
            },
            mixinStandardHelpOptions = true)
    int slow(
            @Parameters(
                            paramLabel = "NODE [to NODE] TIME",
                            hideParamSyntax = true,
                            arity = "1..*",
                            description = "Such as n2 50ms.")
                    List<String> words)
            throws IOException {
        return say("slow", words);
    }

    @Command(
            name = "drop",
            description = {
                "Loses a share of the messages between a node and the others, at random, until heal: `drop n1 20%%`.",
                "In one direction only: `drop n1 to n2 100%%`. 0%% ends the loss."
            },
            mixinStandardHelpOptions = true)
    int drop(
            @Parameters(
                            paramLabel = "NODE [to NODE] SHARE",
                            hideParamSyntax = true,
                            arity = "1..*",
                            description = "Such as n1 20%%.")
                    List<String> words)
            throws IOException {
        return say("drop", words);
    }

    @Command(
            name = "clock",
            description = {
                "Sets the clock of a node ahead, until heal: `clock n1 10m`, or `clock n1 10m behind`.",
                "0s sets it right."
            },
            mixinStandardHelpOptions = true)
    int clock(
            @Parameters(
                            paramLabel = "NODE TIME [behind]",
                            hideParamSyntax = true,
                            arity = "1..*",
                            description = "Such as n1 10m.")
                    List<String> words)
            throws IOException {
        return say("clock", words);
    }

    @Command(name = "heal", description = "Ends all faults, those of clocks too.", mixinStandardHelpOptions = true)
    int heal() throws IOException {
        return say("heal", List.of());
    }

    @Command(
            name = "where",
            description = "Shows the leader and the followers of a key.",
            mixinStandardHelpOptions = true)
    int where(@Parameters(paramLabel = "KEY", description = "Any key, even one that does not exist.") String key)
            throws IOException {
        return say("where", List.of(key));
    }

    @Command(
            name = "roll",
            description = "Restarts all nodes, one after the other, while clients write and read, and reports what the"
                    + " clients noticed.",
            mixinStandardHelpOptions = true)
    int roll() throws IOException, InterruptedException {
        return new RollingRestart(running().control(), out()).run() ? 0 : 1;
    }

    @Command(
            name = "status",
            description = "Shows which nodes run, and how many partitions each leads.",
            mixinStandardHelpOptions = true)
    int status() throws IOException {
        return say("status", List.of());
    }

    private int say(String word, List<String> names) throws IOException {
        List<String> words = new ArrayList<>(List.of(word));
        words.addAll(names);
        out().println(Control.ask(running().control(), words));
        return 0;
    }

    /// The running `dev` that the command is for.
    private RunFolder running() throws IOException {
        List<RunFolder> alive =
                RunFolder.all().stream().filter(RunFolder::isAlive).toList();
        if (data != null) {
            Path wanted = data.toAbsolutePath().normalize();
            return alive.stream()
                    .filter(run -> isOf(run, wanted))
                    .findFirst()
                    .orElseThrow(() -> new DevException("no cluster runs in " + wanted + ": " + CommandName.typed()
                            + " dev --data " + data + " starts one"));
        }
        if (alive.isEmpty()) throw new DevException("no cluster runs: " + CommandName.typed() + " dev starts one");
        if (alive.size() > 1) {
            List<String> folders = new ArrayList<>();
            for (RunFolder run : alive) folders.add(Control.ask(run.control(), List.of("folder")));
            throw new DevException(
                    "several clusters are running: select one with --data, " + String.join(" or ", folders));
        }
        return alive.getFirst();
    }

    /// Stops the cluster once, however the process ends.
    private static final class Ending {
        private final RunFolder run;
        private volatile @Nullable DevCluster cluster;
        private volatile @Nullable Control control;
        private boolean isOver;

        Ending(RunFolder run) {
            this.run = run;
        }

        /// A JVM that is ended by a signal exits with 128 plus the signal's number; a regular end must exit with 0.
        void byHook(PrintWriter out, PrintWriter err) {
            if (now()) Runtime.getRuntime().halt(StandardOutput.statusAfter(0, out, err));
        }

        /// @return false if the cluster was stopped before
        synchronized boolean now() {
            if (isOver) return false;
            isOver = true;
            try {
                Control listening = control;
                if (listening != null) listening.close();
                DevCluster all = cluster;
                if (all != null) all.close();
                run.remove();
            } catch (IOException left) {
                System.err.println("quorate dev: " + left.getMessage());
            }
            return true;
        }
    }
}
