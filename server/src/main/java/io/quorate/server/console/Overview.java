package io.quorate.server.console;

import io.quorate.core.control.metadata.Addresses;
import io.quorate.core.control.metadata.Description;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.identity.NodeId;
import io.quorate.core.membership.Verdict;
import io.quorate.core.node.Node;
import io.quorate.server.cluster.ClusterFigures;
import io.quorate.server.cluster.ClusterNode;
import io.quorate.server.config.Build;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Keys;
import io.quorate.server.stats.RequestHistory;
import io.quorate.server.stats.TableUse;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// The answers about the whole cluster: its health, its nodes, and the history of its requests.
record Overview(ConsoleApi.Parts parts, Survey survey) {
    /// Age from which the alarms of a node no longer count.
    private static final long STALE_MILLIS = 8_000;

    /// The name of this node.
    String self() {
        String given = parts.host().configuration().get(Keys.NAME);
        return parts.cluster().isPresent() || !given.isEmpty() ? given : "node";
    }

    String nameOf(NodeId id) {
        return parts.cluster()
                .filter(_ -> !id.equals(survey.self()))
                .map(cluster -> cluster.nameOf(id))
                .orElseGet(this::self);
    }

    Json health() {
        var findings = new Findings();
        var answer = new Json()
                .put("node", self())
                .put("time-ms", System.currentTimeMillis())
                .put("lab", !parts.host().configuration().get(Keys.LAB_SOCKET).isEmpty());
        parts.cluster().ifPresentOrElse(cluster -> addCluster(cluster, answer, findings), () -> addAlone(answer));
        survey.all().forEach((id, heard) -> {
            boolean isThere = parts.cluster()
                    .map(cluster -> id.equals(cluster.self()) || cluster.node().isAlive(id))
                    .orElse(true);
            if (isThere && survey.ageMillis(heard) < STALE_MILLIS) findings.take(nameOf(id), heard.report());
        });
        findings.addTo(answer, self());
        return answer;
    }

    private void addAlone(Json answer) {
        Configuration configuration = parts.host().configuration();
        Json node = new Json()
                .put("name", self())
                .put("region", configuration.get(Keys.REGION))
                .put("zone", configuration.get(Keys.ZONE))
                .put("state", "member")
                .put("condition", "fit")
                .put("reach", "up")
                .put("since-ms", null)
                .put("leads", 1)
                .put("lag-entries", 0)
                .put("clock-offset-ms", 0)
                .put("commit", Build.commit())
                .put("report", report(Survey.ALONE, Optional.empty()));
        answer.put("cluster", null)
                .put("controller", null)
                .put("hears-majority", true)
                .put("partitions", 1)
                .put("nodes", List.of(node));
    }

    private void addCluster(ClusterNode cluster, Json answer, Findings findings) {
        Node node = cluster.node();
        ClusterFigures figures = ClusterFigures.of(cluster);
        findings.look(cluster, figures);
        Map<String, Integer> leads = figures.members().stream()
                .collect(Collectors.toMap(
                        ClusterFigures.MemberFigures::name, ClusterFigures.MemberFigures::leads, Integer::sum));
        Map<NodeId, Long> lags = new HashMap<>();
        for (NodeReport.Lag lag : lags()) lags.merge(lag.follower(), lag.entries(), Long::sum);
        List<Json> nodes = node.metadata().members().byId().values().stream()
                .filter(member -> !member.is(Member.State.REMOVED))
                .sorted(Comparator.comparing(member -> member.description().name()))
                .map(member -> member(cluster, member)
                        .put("leads", leads.get(member.description().name()))
                        .put("lag-entries", lags.getOrDefault(member.id(), 0L)))
                .toList();
        answer.put("cluster", Long.toHexString(node.metadata().clusterId()))
                .put("controller", node.controller().map(cluster::nameOf))
                .put("hears-majority", figures.hearsMajority())
                .put("partitions", figures.partitions())
                .put("nodes", nodes);
    }

    /// The sum of what the nodes have reported lately about a table; empty for one without leaders.
    Optional<Json> useOf(String table) {
        return survey.all().values().stream()
                .filter(heard -> survey.ageMillis(heard) < STALE_MILLIS)
                .flatMap(heard ->
                        heard.report().details().map(its -> its.tables().get(table)).stream())
                .reduce(TableUse::plus)
                .map(use -> new Json()
                        .put("bytes", use.bytes())
                        .put("max-bytes", use.bytesMax())
                        .put("evicted-keys", use.evictedCount())
                        .put("full", use.isFull())
                        .put(
                                "changes",
                                use.feed()
                                        .map(feed -> new Json()
                                                .put("bytes", feed.bytes())
                                                .put("delay-ms", feed.delayMillis()))
                                        .orElse(null)));
    }

    /// The lags that the leaders have reported lately.
    List<NodeReport.Lag> lags() {
        return survey.all().values().stream()
                .filter(heard -> survey.ageMillis(heard) < STALE_MILLIS)
                .flatMap(heard -> heard.report().lags().stream())
                .toList();
    }

    private Json member(ClusterNode cluster, Member member) {
        Description description = member.description();
        Optional<Verdict> verdict = cluster.node().membership().verdict(member.id());
        boolean isSelf = member.id().equals(cluster.self());
        return new Json()
                .put("name", description.name())
                .put("region", description.region())
                .put("zone", description.zone())
                .put("state", member.stateName())
                .put("condition", member.condition().name().toLowerCase(Locale.ROOT))
                .put("reach", verdict.filter(its -> !its.isAlive()).isPresent() ? "down" : "up")
                .put("since-ms", verdict.map(its -> (cluster.monotonicNanos() - its.sinceNanos()) / 1_000_000))
                .put(
                        "clock-offset-ms",
                        isSelf
                                ? Optional.of(0.0)
                                : cluster.clockOf(member.id()).map(clock -> (double) clock.offsetMicros() / 1_000))
                .put("commit", description.commit())
                .put(
                        "report",
                        report(
                                member.id(),
                                Addresses.of(description)
                                        .map(addresses -> addresses.peer().host())));
    }

    private Optional<Json> report(NodeId id, Optional<String> host) {
        return survey.of(id).map(heard -> {
            NodeReport report = heard.report();
            NodeReport.Usage usage = report.usage();
            return new Json()
                    .put("age-ms", survey.ageMillis(heard))
                    .put("version", report.version())
                    .put(
                            "console",
                            host.filter(_ -> report.adminPort() > 0)
                                    .map(its -> report.adminScheme() + "://"
                                            + new Addresses.Endpoint(its, report.adminPort()) + "/"))
                    .put("ready", report.whyNotReady().isEmpty())
                    .put("up-ms", usage.upMillis())
                    .put("disk-free-bytes", usage.diskFreeBytes())
                    .put("data-bytes", usage.dataBytes())
                    .put("memory-bytes", usage.memoryBytes())
                    .put("heap-bytes", report.details().map(Details::heapBytes))
                    .put("cpu-ms", report.details().map(Details::processorMillis))
                    .put("gc-pause-ms", report.details().map(Details::pauseMillis))
                    .put("errors", report.details().map(Details::errorsAsJson))
                    .put("clients", usage.clientCount())
                    .put("requests-per-second", heard.lastStep().rate());
        });
    }

    /// A list for each figure, with an entry for each step; null where no node has reported.
    Json history() {
        SortedMap<Long, RequestHistory.Step> known = survey.history();
        List<Optional<RequestHistory.Step>> steps = known.isEmpty()
                ? List.of()
                : LongStream.rangeClosed(known.firstKey(), known.lastKey())
                        .mapToObj(number -> Optional.ofNullable(known.get(number)))
                        .toList();
        double seconds = RequestHistory.STEP_MILLIS / 1_000.0;
        return new Json()
                .put("step-ms", RequestHistory.STEP_MILLIS)
                .put("first-ms", known.isEmpty() ? null : known.firstKey() * RequestHistory.STEP_MILLIS)
                .put(
                        "requests-per-second",
                        series(steps, step -> OptionalDouble.of((double) step.requestCount() / seconds)))
                .put(
                        "errors-per-second",
                        series(steps, step -> OptionalDouble.of((double) step.errorCount() / seconds)))
                .put("p50-ms", series(steps, step -> step.quantileMillis(0.5)))
                .put("p99-ms", series(steps, step -> step.quantileMillis(0.99)));
    }

    private static List<Optional<Double>> series(
            List<Optional<RequestHistory.Step>> steps, Function<RequestHistory.Step, OptionalDouble> figure) {
        return steps.stream()
                .map(step ->
                        step.map(figure).filter(OptionalDouble::isPresent).map(its -> Json.rounded(its.getAsDouble())))
                .toList();
    }
}
