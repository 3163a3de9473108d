package io.quorate.bench.single;

import io.quorate.bench.figures.Aim;
import io.quorate.bench.figures.Estimate;
import io.quorate.bench.figures.Figures;
import io.quorate.bench.figures.Plan;
import io.quorate.bench.figures.Reading;
import io.quorate.bench.figures.Rounds;
import io.quorate.bench.figures.Runner;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.load.Access;
import io.quorate.bench.load.KeySpace;
import io.quorate.bench.load.LoadPlan;
import io.quorate.bench.load.Request;
import io.quorate.bench.load.Share;
import io.quorate.bench.load.Turns;
import io.quorate.bench.peer.Ports;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.peer.ServerProcess;
import io.quorate.server.authority.Authority;
import io.quorate.server.authority.Issued;
import io.quorate.server.authority.Subject;
import io.quorate.server.client.RespClient;
import io.quorate.server.process.WorkFolder;
import io.quorate.server.tls.ClientTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Stream;

/// Measures the throughput that a load loses to TLS, or to the rules of a user. One server gets the load with
/// and without the feature, in short turns: two processes of the same program differ by more than the cost of
/// the rules.
final class CostBenchmark {
    /// A user as an application has one. The pattern of the load's keys is the last of three.
    private static final List<String> RULES = List.of(
            "~session:*", "%R~catalog:*", "~" + KeySpace.of(1).prefix() + "*", "+@read", "+@write", "-@dangerous");

    private static final List<String> LOGIN = List.of("bench", "bench-password");
    private static final Duration ROUND_WARM_UP = Duration.ofSeconds(1);

    /// Starts a server with buffered writes.
    interface Starter {
        ServerProcess start(ServerCommand command) throws IOException;
    }

    /// @param percentMax the target; empty for none
    private record Row(String name, boolean isWrite, int pipeline, OptionalDouble percentMax) {
        /// The row with pipelines has no target. It shows the cost where system calls hide least of it.
        static List<Row> of(String feature, double percentMax) {
            return List.of(
                    new Row(feature + " GET 64", false, 1, OptionalDouble.of(percentMax)),
                    new Row(feature + " SET buffered 64", true, 1, OptionalDouble.of(percentMax)),
                    new Row(feature + " GET 64 pipeline 16", false, 16, OptionalDouble.empty()));
        }
    }

    private static final List<Row> TLS = Row.of("TLS", 35);
    private static final List<Row> ACL = Row.of("ACL", 1);

    private final Runner runner;
    private final SingleNodeRows loads;
    private final List<String> chosen;
    private final Starter starter;

    /// @param chosen the names of the rows to measure
    CostBenchmark(Runner runner, SingleNodeRows loads, List<String> chosen, Starter starter) {
        this.runner = runner;
        this.loads = loads;
        this.chosen = chosen;
        this.starter = starter;
    }

    static List<String> names() {
        return Stream.concat(TLS.stream(), ACL.stream()).map(Row::name).toList();
    }

    /// Measures each feature on a new server.
    void measure(ServerCommand command) throws IOException {
        if (TLS.stream().map(Row::name).anyMatch(chosen::contains)) measureTls(command);
        if (ACL.stream().map(Row::name).anyMatch(chosen::contains)) measureAcl(command);
    }

    private void measureAcl(ServerCommand command) throws IOException {
        runner.note("ACL compares the default user with one that has: " + String.join(" ", RULES));
        try (ServerProcess server = starter.start(command);
                var admin = new RespClient(server.address().getPort())) {
            Stream<String> start = Stream.of("ACL", "SETUSER", LOGIN.getFirst(), "on", ">" + LOGIN.getLast());
            admin.call(Stream.concat(start, RULES.stream()).toArray(String[]::new));
            measure(server, Share.all(server.address(), loads.keys()).by(new Access(Optional.empty(), LOGIN)), ACL);
        }
    }

    private void measureTls(ServerCommand command) throws IOException {
        try (var folder = new WorkFolder(runner.folder(), "quorate-bench-")) {
            var authority = Authority.create("bench");
            Path trusted = authority.own().write(folder.path(), "ca").certificate();
            Issued.Written own = authority
                    .issue(Subject.node("server", "localhost", "127.0.0.1"))
                    .write(folder.path(), "server");
            int port = Ports.free(1).getFirst();
            ServerProcess server;
            try {
                server = starter.start(command.with(List.of(
                        "--tls-port", Integer.toString(port),
                        "--tls-cert-file", own.certificate().toString(),
                        "--tls-key-file", own.key().toString(),
                        "--tls-auth-clients", "no")));
            } catch (IOException failure) {
                // Only a Redis that was built with TLS knows the option.
                if (command.name().equals(Reading.QUORATE)
                        || !String.valueOf(failure.getMessage()).contains("Bad directive")) throw failure;
                runner.note(command.name() + " has no TLS, and is left out of those rows.");
                return;
            }
            try (server) {
                var access = new Access(Optional.of(ClientTls.context(trusted, null, null, "")), List.of());
                var address = new InetSocketAddress(server.address().getAddress(), port);
                measure(server, Share.all(address, loads.keys()).by(access), TLS);
            }
        }
    }

    /// @param other the server with the feature
    private void measure(ServerProcess server, Share other, List<Row> rows) throws IOException {
        runner.note("cost: the median of all pairs of turns of about 20 ms, with its 95 % interval");
        try {
            Generated.fill(server, loads.keys(), loads.set());
            for (Row row : rows) if (chosen.contains(row.name)) measure(server, other, row);
        } catch (IOException failure) {
            throw SingleNodeBenchmark.died(server, failure);
        }
    }

    private void measure(ServerProcess server, Share other, Row row) throws IOException {
        Plan plan = loads.plan();
        Generated load = loads.load(row.isWrite ? loads.set() : Request.get(), 64, row.pipeline);
        String name = row.name + ", " + server.name();
        List<Turns.Result> rounds = new ArrayList<>();
        Rounds.Round<IOException> next = round -> {
            Duration warmUp = round == 0 ? plan.warmUp() : Collections.min(List.of(plan.warmUp(), ROUND_WARM_UP));
            // The loads draw different keys: otherwise the later one would find them in the processor's cache.
            LoadPlan without = load.on(load.share(server), 2L * round);
            rounds.add(Turns.run(without, load.on(other, 2L * round + 1), warmUp, plan.window(), server::cpuTime));
            runner.progress(name
                    + Figures.figure(
                            ": %.1f %% so far", Estimate.median(losses(rounds)).value()));
        };
        plan.rounds().repeat(next, () -> row.percentMax.stream().allMatch(max -> isNarrow(rounds, max)));
        runner.add(new Reading(name, "with", Reading.RATE, samples(rounds, Turns.Pair::other)));
        runner.add(new Reading(name, "without", Reading.RATE, samples(rounds, Turns.Pair::base)));
        Reading cost = cost(name + ": cost", server.name(), rounds);
        if (row.percentMax.isEmpty() || !server.name().equals(Reading.QUORATE)) runner.add(cost);
        else runner.add(cost, Aim.of(Aim.Figure.VALUE, Aim.Relation.NOT_CLEARLY_ABOVE, row.percentMax.getAsDouble()));
    }

    /// True if the interval is within a tenth of the target. A tenth of the rate would hide a cost of 1 %.
    private static boolean isNarrow(List<Turns.Result> rounds, double percentMax) {
        Estimate cost = Estimate.median(losses(rounds));
        return (cost.high() - cost.low()) / 2 <= percentMax * Estimate.TOLERANCE;
    }

    /// The throughput lost in each pair of turns, in percent. A pause of the machine, or of a collector, hits
    /// few pairs and so does not move their median.
    static List<Double> losses(List<Turns.Result> rounds) {
        return rounds.stream()
                .flatMap(round -> round.pairs().stream())
                .map(pair -> 100
                        * (1
                                - Sample.seconds(pair.base().elapsed())
                                        / Sample.seconds(pair.other().elapsed())))
                .toList();
    }

    /// The losses, with the errors of all rounds.
    static Reading cost(String row, String store, List<Turns.Result> rounds) {
        List<Sample> samples = new ArrayList<>();
        for (Turns.Result round : rounds) {
            List<Double> losses = losses(List.of(round));
            samples.add(Sample.of(losses.getFirst(), Double.NaN, round.errors()));
            losses.stream().skip(1).map(Sample::of).forEach(samples::add);
        }
        return new Reading(row, store, Reading.LOSS, samples);
    }

    /// A sample for each round, from all turns of one side, pauses included.
    private static List<Sample> samples(List<Turns.Result> rounds, Function<Turns.Pair, Turns.Turn> side) {
        List<Sample> samples = new ArrayList<>();
        for (Turns.Result round : rounds) {
            List<Turns.Turn> turns = round.pairs().stream().map(side).toList();
            long requests = turns.stream().mapToLong(Turns.Turn::requests).sum();
            double seconds = turns.stream()
                    .mapToDouble(turn -> Sample.seconds(turn.elapsed()))
                    .sum();
            double cpu = turns.stream()
                    .mapToDouble(turn -> Sample.seconds(turn.serverCpu()))
                    .sum();
            samples.add(Sample.of(requests / seconds, cpu * 1e6 / requests, Map.of()));
        }
        return samples;
    }
}
