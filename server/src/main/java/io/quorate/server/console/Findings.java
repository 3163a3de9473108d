package io.quorate.server.console;

import io.quorate.core.control.placement.Outage;
import io.quorate.core.node.Node;
import io.quorate.server.cluster.ClusterFigures;
import io.quorate.server.cluster.ClusterNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// What is wrong with a cluster, and what to do about it.
final class Findings {
    /// From the worst on.
    enum Severity {
        /// Requests are refused, or this node cannot tell.
        CRITICAL,
        /// Everything is served, but somebody should act.
        WARNING,
        /// The cluster is at work, and needs no help.
        NOTICE
    }

    /// Most names in one sentence.
    private static final int NAMES_MAX = 5;

    private record Finding(Severity severity, String what, String advice) {}

    private final List<Finding> all = new ArrayList<>();

    /// The nodes that raise each alarm.
    private final Map<String, List<String>> alarms = new LinkedHashMap<>();

    /// The nodes that this one suspects.
    private List<String> silent = List.of();

    /// Takes the findings that follow from this node's view of its cluster.
    void look(ClusterNode cluster, ClusterFigures figures) {
        Node node = cluster.node();
        var copies = new Outage(node.metadata(), node::isAlive);
        Optional<String> outage = copies.explanationOfUnserved();
        silent = figures.members().stream()
                .filter(member -> member.isSuspected() && !member.state().equals("front-end"))
                .map(ClusterFigures.MemberFigures::name)
                .sorted()
                .toList();
        String self = cluster.nameOf(cluster.self());
        if (!figures.hearsMajority()) {
            add(
                    Severity.CRITICAL,
                    self + " hears no majority of the nodes, so what it knows about the others is old",
                    "If they run, mend the network between them, or look at the console of another node. Until then "
                            + self + " serves only what needs no majority.");
        }
        outage.ifPresent(words -> add(Severity.CRITICAL, sentence(words)));
        if (!silent.isEmpty() && outage.isEmpty()) {
            boolean isWhole = copies.explanation().isEmpty();
            Duration repairAfter = cluster.repairAfter();
            add(
                    Severity.WARNING,
                    names(silent) + (silent.size() == 1 ? " does" : " do") + " not answer",
                    "The other nodes serve all keys. Start " + (silent.size() == 1 ? "it" : "them")
                            + " again, or mend the network."
                            + (!isWhole
                                    ? " Meanwhile leaderless tables may lack writes that only "
                                            + (silent.size() == 1 ? "it has" : "they have")
                                            + ", and a backup needs PARTIAL."
                                    : repairAfter.isZero()
                                            ? ""
                                            : " After " + span(repairAfter)
                                                    + " of silence the replicas are rebuilt on other nodes, if there are any."));
        }
        if (figures.leaderless() > 0 && outage.isEmpty() && figures.hearsMajority())
            add(
                    Severity.WARNING,
                    figures.leaderless() + " of " + figures.partitions() + " partitions wait for a leader",
                    "A failover takes seconds. If this stays, see the controller's log.");
        if (figures.shortOfCopies() > 0)
            add(
                    figures.members().size() < 3 ? Severity.NOTICE : Severity.WARNING,
                    figures.shortOfCopies() + " partitions have fewer replicas than their tables ask for",
                    "If no replicas are moving, add a node.");
        if (figures.changing() > 0)
            add(Severity.NOTICE, "replicas of " + figures.changing() + " partitions are moving", "");
    }

    /// Takes what a node says about itself.
    void take(String name, NodeReport report) {
        if (!report.whyNotReady().isEmpty())
            add(
                    Severity.NOTICE,
                    name + " is catching up",
                    sentence(report.whyNotReady()) + ". Stop no other node meanwhile.");
        for (String alarm : report.alarms())
            alarms.computeIfAbsent(alarm, _ -> new ArrayList<>()).add(name);
    }

    /// Adds `status` and `findings` to an answer.
    ///
    /// @param self the name of this node
    void addTo(Json answer, String self) {
        alarms.forEach((alarm, names) -> {
            // This node's own view has said the same.
            if (alarm.startsWith("too few replicas") && !silent.isEmpty()
                    || silent.stream().anyMatch(name -> alarm.startsWith(name + " is silent"))) return;
            int colon = alarm.indexOf(": ");
            boolean isShared = names.size() > 1 && names.contains(self);
            add(
                    Severity.WARNING,
                    (isShared ? "" : names(names.stream().sorted().toList()) + ": ")
                            + (colon < 0 ? alarm : alarm.substring(0, colon)),
                    colon < 0 ? "" : sentence(alarm.substring(colon + 2)) + ".");
        });
        all.sort(Comparator.comparing(Finding::severity));
        answer.put(
                "status",
                all.isEmpty()
                        ? "healthy"
                        : switch (all.getFirst().severity()) {
                            case CRITICAL -> "unavailable";
                            case WARNING -> "degraded";
                            case NOTICE -> "healthy";
                        });
        answer.put(
                "findings",
                all.stream()
                        .map(each -> new Json()
                                .put("severity", each.severity().name().toLowerCase(Locale.ROOT))
                                .put("what", each.what())
                                .put("advice", each.advice()))
                        .toList());
    }

    /// Adds a finding whose advice follows its first sentence.
    private void add(Severity severity, String words) {
        String[] both = words.split("\\. ", 2);
        add(severity, both[0], both.length < 2 ? "" : both[1] + ".");
    }

    private void add(Severity severity, String what, String advice) {
        all.add(new Finding(severity, what, advice));
    }

    private static String names(List<String> names) {
        return String.join(", ", names.subList(0, Math.min(NAMES_MAX, names.size())))
                + (names.size() > NAMES_MAX ? " and " + (names.size() - NAMES_MAX) + " more" : "");
    }

    private static String span(Duration time) {
        return time.toSeconds() % 60 == 0 ? time.toMinutes() + " min" : time.toSeconds() + " s";
    }

    /// Begins with a capital, unless the first word may be a name.
    private static String sentence(String words) {
        return words.matches("(?s)[a-z]+ .*")
                ? words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1)
                : words;
    }
}
