package io.quorate.cli;

import io.quorate.bench.aging.AgingBenchmark;
import io.quorate.bench.aging.AgingOptions;
import io.quorate.bench.applications.ApplicationsBenchmark;
import io.quorate.bench.applications.ApplicationsOptions;
import io.quorate.bench.cluster.ClusterBenchmark;
import io.quorate.bench.costs.CommandCosts;
import io.quorate.bench.figures.Benchmark;
import io.quorate.bench.figures.Options;
import io.quorate.bench.figures.Runner;
import io.quorate.bench.parts.Parts;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.single.SingleNodeBenchmark;
import io.quorate.cli.terminal.BaseCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate bench`: compares Quorate with its peers on this machine, in one run.
@Command(
        name = "bench",
        description = "Compares Quorate with its peers on this machine.",
        subcommands = {
            HeadlineCommand.class,
            BenchCommand.Single.class,
            CommandsCommand.class,
            BenchCommand.Cluster.class,
            BenchCommand.Applications.class,
            CoresCommand.class,
            ScaleCommand.class,
            LargeCommand.class,
            ElasticCommand.class,
            OverloadCommand.class,
            RegionsCommand.class,
            BenchCommand.Batch.class,
            BenchCommand.Costs.class,
            BenchCommand.Aging.class,
            BenchCommand.PartsOfARequest.class
        })
final class BenchCommand extends CommandGroup {
    /// `quorate bench batch`. The script `quorate` of a checkout starts it on Spark's class path, and not here.
    @Command(name = "batch", description = "Compares Spark on Quorate with Spark on Redis and on Parquet.")
    static final class Batch implements Runnable {
        @CommandLine.Unmatched
        @SuppressWarnings("UnusedVariable") // takes any arguments, so that the refusal names the real cause
        private String[] arguments = {};

        @Override
        public void run() {
            throw new UnsupportedOperationException("needs Apache Spark, which this installation does not contain:"
                    + " run ./quorate bench batch in a checkout of Quorate");
        }
    }

    /// `quorate bench parts`: the costs of the parts of a request.
    @Command(
            name = "parts",
            description = "Measures decoding, encoding, a point read and a write set with JMH, in nanoseconds.")
    static final class PartsOfARequest extends BaseCommand {
        @Parameters(
                arity = "0..1",
                paramLabel = "PATTERN",
                description = "Regular expression for the names of the parts, such as decode (default: all).")
        private String pattern = "";

        @Override
        public Integer call() {
            Parts.run(pattern);
            return 0;
        }
    }

    /// `quorate bench costs`: the costs of commands on small and large collections.
    @Command(
            name = "costs",
            description = "Counts the rows that commands read and write on collections of 100 elements and more.")
    static final class Costs extends BaseCommand {
        @Option(
                names = "--elements",
                paramLabel = "N",
                defaultValue = "1000000",
                description = "Elements of the largest collections, at least 100 (default: ${DEFAULT-VALUE}).")
        private long elements;

        @CommandLine.Mixin
        private FolderOption folder;

        @Override
        @SuppressWarnings("SystemOut") // the table is what the command is for
        public Integer call() throws IOException, InterruptedException {
            Options.atLeast("--elements", (double) elements, 100);
            CommandCosts.run(elements, folder.create(), System.out);
            return 0;
        }
    }

    /// `quorate bench aging`: data of constant size after many changes, compared with the same data after few.
    @Command(
            name = "aging",
            description =
                    "Keeps lists, sets, hashes, streams and keys at one size while it changes them, and compares aged data"
                            + " with fresh data in alternating windows.")
    static final class Aging extends BenchmarkCommand {
        @Option(
                names = "--changes",
                paramLabel = "N",
                defaultValue = "1000000",
                description =
                        "Elements that each workload adds or removes to age its data (default: ${DEFAULT-VALUE}).")
        private long changes;

        @Option(
                names = "--window",
                paramLabel = "N",
                defaultValue = "120000",
                description = "Measured changes on each side, in windows of 1000 (default: ${DEFAULT-VALUE}).")
        private int measuredChanges;

        @Option(
                names = "--warm-up",
                paramLabel = "N",
                description = "Changes of each workload on other data before any window (default: a million, divided"
                        + " among the workloads).")
        private @Nullable Integer warmUpChanges;

        @Option(
                names = "--only",
                paramLabel = "TEXT",
                split = ",",
                description = "Only these workloads: whole names, or parts of names (default: all).")
        private List<String> only = List.of();

        @Option(
                names = "--nodes",
                paramLabel = "N",
                defaultValue = "1",
                description = "Nodes on each side; more than one form a cluster (default: ${DEFAULT-VALUE}).")
        private int nodes;

        @Option(
                names = "--port",
                paramLabel = "PORT",
                description = "First of the ports for the nodes, which take four each (default: free ports).")
        private @Nullable Integer port;

        @Override
        Benchmark benchmark(Runner runner) {
            var options = new AgingOptions(
                    nodes,
                    changes,
                    measuredChanges,
                    warmUpChanges == null ? OptionalInt.empty() : OptionalInt.of(warmUpChanges),
                    only,
                    port == null ? OptionalInt.empty() : OptionalInt.of(port));
            return new AgingBenchmark(runner, options);
        }
    }

    /// The option that names another build.
    static final class Baseline {
        @Option(
                names = "--baseline",
                paramLabel = "SCRIPT",
                description = "The script quorate of another build, to compare with.")
        private @Nullable Path script;

        /// The script's absolute path; a bare name stays if only the search path has it.
        Optional<String> launcher() {
            return Optional.ofNullable(script).map(its -> (Files.exists(its) ? its.toAbsolutePath() : its).toString());
        }
    }

    /// `quorate bench single`: one node compared with Redis.
    @Command(
            name = "single",
            description = {
                "Starts Redis and Quorate in turn, puts the same load on both and prints throughput, latency,"
                        + " processor time, memory and their ratios.",
                "From 2,000,000 keys on it measures the rows `large ...`, and gives Quorate as much memory as Redis"
                        + " takes. Above 20,000,000 keys it leaves Redis out, and compares with RocksDB alone."
                        + " Without Redis, Quorate gets 2 GB. --only chooses other rows.",
                "The rows `peers` put the loads of redis-benchmark on millions of keys, also in Valkey and Apache Kvrocks if"
                        + " they are on the path.",
                "With --baseline, another build takes the place of Redis, and the target of every load is no loss.",
                "With --only TLS,ACL it measures the throughput that TLS and the rules of a user cost."
            })
    static final class Single extends BenchmarkCommand {
        @CommandLine.Mixin
        private PlanOptions options;

        @Option(
                names = "--resident-keys",
                paramLabel = "N",
                defaultValue = "1000000",
                description = "Number of keys that are loaded before the memory is read (default: ${DEFAULT-VALUE}).")
        private long residentKeys;

        @Option(
                names = "--peer-keys",
                paramLabel = "N",
                defaultValue = "3000000",
                description = "Number of keys and members that the rows `peers` draw from (default: ${DEFAULT-VALUE}).")
        private long peerKeys;

        @Option(names = "--no-redis", description = "Measure only Quorate.")
        private boolean withoutRedis;

        @Option(
                names = "--redis",
                paramLabel = "COMMAND",
                description = "Command line that starts Redis, with {port}, {data} and {appendfsync} in it.")
        private @Nullable String redis;

        @CommandLine.Mixin
        private Baseline baseline;

        @Option(
                names = "--quorate",
                paramLabel = "COMMAND",
                description = "Command line that starts Quorate, with {port}, {data} and {durability} in it.")
        private @Nullable String quorate;

        @Option(names = "--pinned", description = "Reserve the last core for the load generator.")
        private boolean pinned;

        @Override
        Benchmark benchmark(Runner runner) {
            ServerCommand own = quorate == null
                    ? ServerCommand.quorate(runner.launcher())
                    : ServerCommand.parse("quorate", quorate);
            var setup = new SingleNodeBenchmark.Setup(own, compared(), residentKeys, peerKeys, pinned);
            return new SingleNodeBenchmark(runner, options.plan(), setup);
        }

        private Optional<ServerCommand> compared() {
            Optional<String> script = baseline.launcher();
            if (script.isPresent() && (withoutRedis || redis != null))
                throw new IllegalArgumentException(
                        "--baseline takes the place of Redis: leave out --redis and --no-redis");
            if (script.isPresent())
                return Optional.of(new ServerCommand(
                        SingleNodeBenchmark.BASELINE,
                        ServerCommand.quorate(script.get()).words()));
            if (withoutRedis) return Optional.empty();
            return Optional.of(redis == null ? ServerCommand.REDIS : ServerCommand.parse("redis", redis));
        }
    }

    /// `quorate bench applications`: unchanged applications on three nodes and on Redis.
    @Command(
            name = "applications",
            description = {
                "Runs BullMQ, Sidekiq, Celery, ioredis and redis-cli on three nodes and on Redis, in turn.",
                "The rows are bullmq, sidekiq, celery, index, multi, multi-32, mset, mget, set, pipe and start. A loss beside a baseline is shown, and does not change the status."
            })
    static final class Applications extends BenchmarkCommand {
        @CommandLine.Mixin
        private PlanOptions options;

        @Option(
                names = "--stores",
                paramLabel = "STORE",
                split = ",",
                description = "Some of default, spread (64 partitions), one, baseline-spread, baseline-one and redis"
                        + " (default: default, redis, and with a baseline baseline-one).")
        private List<String> stores = List.of();

        @CommandLine.Mixin
        private Baseline baseline;

        @Option(
                names = "--redis",
                paramLabel = "PROGRAM",
                defaultValue = "${env:QUORATE_NEWEST_REDIS:-redis-server}",
                description = "The server of Redis (default: QUORATE_NEWEST_REDIS, or redis-server).")
        private String redis = "";

        @Option(
                names = "--settle",
                paramLabel = "SECONDS",
                defaultValue = "60",
                description = "Warm-up of the queues and the index on the store spread, and load of the row start"
                        + " (default: ${DEFAULT-VALUE} s).")
        private double settleSeconds;

        @Option(
                names = "--fill",
                paramLabel = "N",
                description = "At the end, write N other keys to the default cluster while the first row runs.")
        private long fillKeys;

        @Override
        Benchmark benchmark(Runner runner) {
            Path scripts = Path.of(runner.launcher()).toAbsolutePath().resolveSibling("bench/applications");
            var setup = new ApplicationsOptions(
                    scripts, baseline.launcher(), redis, stores, options.plan(), seconds(settleSeconds), fillKeys);
            return new ApplicationsBenchmark(runner, setup);
        }
    }

    /// `quorate bench cluster`: three nodes compared with clusters of other stores.
    @Command(
            name = "cluster",
            description =
                    "Starts three nodes of Quorate and clusters of its peers, puts load on each in turn and prints"
                            + " throughput, latency, processor time and their ratios.")
    static final class Cluster extends BenchmarkCommand {
        @CommandLine.Mixin
        private PlanOptions options;

        @Option(names = "--no-peers", description = "Measure only Quorate.")
        private boolean withoutPeers;

        @CommandLine.Mixin
        private Baseline baseline;

        @Option(
                names = "--nodes",
                paramLabel = "N",
                defaultValue = "3",
                description = "Number of Quorate nodes (default: ${DEFAULT-VALUE}).")
        private int nodes;

        @Option(
                names = "--idle-tables",
                paramLabel = "N",
                defaultValue = "0",
                description = "Number of additional, unused tables in Quorate, each with 64 partitions of its own.")
        private int idleTables;

        @Option(
                names = "--kills",
                paramLabel = "N",
                defaultValue = "20",
                description = "Number of leaders killed for the row failover (default: ${DEFAULT-VALUE}).")
        private int kills;

        @Override
        Benchmark benchmark(Runner runner) {
            var setup = new ClusterBenchmark.Setup(baseline.launcher(), nodes, idleTables, !withoutPeers, kills);
            return new ClusterBenchmark(runner, options.plan(), setup);
        }
    }

    static String launcher() {
        return Optional.ofNullable(System.getProperty("quorate.launcher"))
                .orElseThrow(() -> new IllegalArgumentException(
                        "the launcher is unknown: run this command with the script quorate"));
    }
}
