package io.quorate.server.command;

import static io.quorate.core.command.Command.Flag.ADMIN;
import static io.quorate.core.command.Command.Flag.LOADING;
import static io.quorate.core.command.Command.Flag.NOSCRIPT;
import static io.quorate.core.command.Command.Flag.STALE;

import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.HelpText;
import io.quorate.core.command.NamedValues;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.time.LatencyBuckets;
import io.quorate.server.stats.CommandStats;
import io.quorate.server.stats.LatencyMonitor;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/// `LATENCY`: long events of the node, and the run times of commands.
record LatencyCommands(Host host) {
    private static final String HELP = """
        DOCTOR
            Return figures of all events, and advice.
        GRAPH <event>
            Return a picture of the event's samples.
        HISTORY <event>
            Return time-latency samples for the <event> class.
        LATEST
            Return the latest latency samples for all events.
        RESET [<event> ...]
            Reset latency data of one or more <event> classes.
            (default: reset all data for all event classes)
        HISTOGRAM [COMMAND ...]
            Return a cumulative distribution of latencies in the format of a histogram for the specified command names.
            If no commands are specified then all histograms are replied.\
        """;

    Command command() {
        return Command.named("latency")
                .arity(-2)
                .group("server")
                .since("2.8.13")
                .complexity("Depends on subcommand.")
                .summary("A container for latency diagnostics commands.")
                .subcommand(asking("doctor", 2, "2.8.13", "Returns figures of all long events, and advice.")
                        .does(_ -> text(LatencyDoctor.report(host.latency()))))
                .subcommand(asking("graph", 3, "2.8.13", "Returns a picture of an event's samples.")
                        .syntax("event")
                        .examples("command")
                        .does(this::graph))
                .subcommand(asking("latest", 2, "2.8.13", "Returns the latest sample of each event.")
                        .does(_ -> latest()))
                .subcommand(asking("history", 3, "2.8.13", "Returns the samples of an event.")
                        .syntax("event")
                        .examples("command")
                        .does(this::history))
                .subcommand(named("reset", -2, "2.8.13", "Forgets the samples of events.")
                        .tips("request_policy:all_nodes", "response_policy:agg_sum")
                        .syntax("[event [event ...]]")
                        .examples("", "command")
                        .does(this::reset))
                .subcommand(asking("histogram", -2, "7.0.0", "Returns the distribution of commands' latencies.")
                        .complexity("O(N) where N is the number of commands with latency information being retrieved.")
                        .syntax("[command [command ...]]")
                        .examples("get")
                        .does(this::histogram))
                .subcommand(HelpText.of("LATENCY", "server", HELP))
                .does(execution -> Reply.error(Errors.unknownSubcommand("latency", execution.argument(1))));
    }

    private static Command.Declaration asking(String name, int arity, String since, String summary) {
        return named(name, arity, since, summary)
                .tips("nondeterministic_output", "request_policy:all_nodes", "response_policy:special");
    }

    private static Command.Declaration named(String name, int arity, String since, String summary) {
        return Command.named("latency|" + name)
                .arity(arity)
                .flags(ADMIN, NOSCRIPT, LOADING, STALE)
                .group("server")
                .since(since)
                .summary(summary);
    }

    private static Reply text(String text) {
        return new Reply.Verbatim("txt", text);
    }

    private Reply graph(Execution execution) {
        LatencyMonitor.Series series = host.latency().find(Arguments.text(execution, 2));
        if (series == null) {
            throw new Refusal("ERR No samples available for event '" + Errors.quoted(execution.argument(2)) + "'");
        }
        return text(LatencyGraph.of(series, TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis())));
    }

    private Reply latest() {
        return Reply.array(host.latency().all().stream()
                .map(series -> Reply.array(List.of(
                        Reply.bulk(series.event().text()),
                        Reply.integer(series.latest().unixSeconds()),
                        Reply.integer(series.latest().millis()),
                        Reply.integer(series.worstMillis()))))
                .toList());
    }

    private Reply history(Execution execution) {
        LatencyMonitor.Series series = host.latency().find(Arguments.text(execution, 2));
        if (series == null) return Reply.EMPTY_ARRAY;
        return Reply.array(series.samples().stream()
                .map(sample ->
                        Reply.array(List.of(Reply.integer(sample.unixSeconds()), Reply.integer(sample.millis()))))
                .toList());
    }

    private Reply reset(Execution execution) {
        Set<String> named = new TreeSet<>();
        for (int i = 2; i < execution.count(); i++) named.add(Arguments.text(execution, i));
        List<String> found = host.latency().all().stream()
                .map(series -> series.event().text())
                .filter(event -> named.isEmpty() || named.contains(event))
                .toList();
        execution.effect(() -> found.forEach(host.latency()::reset));
        return Reply.integer(found.size());
    }

    private Reply histogram(Execution execution) {
        List<String> wanted = new ArrayList<>();
        for (int i = 2; i < execution.count(); i++) {
            wanted.add(Arguments.text(execution, i).toLowerCase(Locale.ROOT));
        }
        List<Reply> all = new ArrayList<>();
        for (CommandStats.Runs runs : host.inHalt(Totals::commands).all()) {
            String name = runs.command().name();
            boolean isWanted = wanted.isEmpty()
                    || wanted.contains(name)
                    || name.indexOf('|') > 0 && wanted.contains(name.substring(0, name.indexOf('|')));
            if (!isWanted) continue;
            all.add(Reply.bulk(name));
            all.add(describe(runs.latency()));
        }
        return new Reply.Pairs(all);
    }

    private static Reply describe(LatencyBuckets latency) {
        List<Reply> buckets = new ArrayList<>();
        long seen = 0;
        for (int bucket = 0; bucket < LatencyBuckets.bucketCount(); bucket++) {
            if (latency.countIn(bucket) == 0) continue;
            seen += latency.countIn(bucket);
            buckets.add(Reply.integer(LatencyBuckets.upperMicros(bucket)));
            buckets.add(Reply.integer(seen));
        }
        return new NamedValues()
                .with("calls", latency.count())
                .with("histogram_usec", new Reply.Pairs(buckets))
                .reply();
    }
}
