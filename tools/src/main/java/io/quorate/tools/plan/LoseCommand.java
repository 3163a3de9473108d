package io.quorate.tools.plan;

import io.quorate.core.control.metadata.Description;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Members;
import io.quorate.core.control.placement.LossForecast;
import io.quorate.core.identity.NodeId;
import io.quorate.core.table.Table;
import io.quorate.tools.report.Report;
import io.quorate.tools.report.ReportCommand;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `quorate plan lose`.
@Command(
        name = "lose",
        description = "Shows which tables stop, and which lose data, if nodes, zones or regions are lost at once.")
final class LoseCommand extends ReportCommand {
    private static final int NAMES_SHOWN = 8;

    @CommandLine.Mixin
    private ClusterOptions options;

    @Parameters(
            arity = "1..*",
            paramLabel = "NAME",
            description = "Nodes, zones, regions or REGION/ZONE; then options of the table, such as n=5.")
    private List<String> words = new ArrayList<>();

    /// The numbers of a table's partitions with each fate.
    private static final class Fates {
        int writeless;
        int readless;
        int failingOver;
        int behind;
        int gone;

        void add(Table table, Cluster.Part part, Set<NodeId> lost, boolean hasController) {
            int size = part.replicas().size();
            Needs needs = Needs.of(table, size);
            long living = part.replicas().stream()
                    .filter(node -> !lost.contains(node))
                    .count();
            long copies =
                    part.copies().stream().filter(node -> !lost.contains(node)).count();
            boolean losesLeader =
                    needs.hasLeader() && lost.contains(part.replicas().getFirst());
            boolean isLeaderless = needs.hasLeader() && (2 * living <= size || losesLeader && !hasController);
            if (isLeaderless || living < needs.writers()) writeless++;
            if (needs.readsAtLeader() ? isLeaderless : copies < needs.readers()) readless++;
            if (losesLeader && !isLeaderless) failingOver++;
            if (copies == 0) gone++;
            else if (needs.losesWithLeader() ? losesLeader : size - living >= needs.holders()) behind++;
        }
    }

    @Override
    protected int run() throws IOException {
        List<String> names = words.stream()
                .takeWhile(word -> !word.contains("=") && !word.equalsIgnoreCase("AS"))
                .toList();
        if (names.isEmpty())
            throw new IllegalArgumentException("name a node, a zone or a region first, as in: plan lose n3");
        Cluster cluster = options.cluster(words.subList(names.size(), words.size()));
        Set<NodeId> lost = new LinkedHashSet<>();
        for (String name : names) lost.addAll(named(cluster, name));
        List<String> silent = options.silent();
        for (String name : silent) lost.addAll(named(cluster, name));
        long votingCount =
                cluster.voters().stream().filter(node -> !lost.contains(node)).count();
        boolean hasController = 2 * votingCount > cluster.voters().size();
        Members members = cluster.metadata().members();
        List<String> lostNames = lost.stream().map(members::nameOf).toList();

        Report report = cluster.report()
                .put("lost", lostNames)
                .put("has-controller", hasController)
                .say("Lost: " + some(lostNames) + "."
                        + (silent.isEmpty() ? "" : " Silent already: " + some(silent) + "."));
        Report.Rows rows = report.table(
                "tables",
                "table",
                "stops",
                "loses data",
                "partitions",
                "no writes",
                "no reads",
                "fail over",
                "lose last writes",
                "lose all keys");
        for (Table table : cluster.tables()) {
            var fates = new Fates();
            List<Cluster.Part> parts = cluster.partsOf(table);
            for (Cluster.Part part : parts) fates.add(table, part, lost, hasController);
            rows.add(
                    table.name(),
                    fates.writeless + fates.readless > 0,
                    fates.behind + fates.gone > 0,
                    parts.size(),
                    fates.writeless,
                    fates.readless,
                    fates.failingOver,
                    fates.behind,
                    fates.gone);
        }
        if (!hasController) {
            report.say("No leader is replaced, and nothing is repaired: that needs a majority of the cluster's voters ("
                    + some(cluster.voters().stream().map(members::nameOf).toList()) + ").");
        }
        report.say(
                "Stopped partitions serve again when their nodes are back. The losses are those of nodes that never return;"
                        + " with ack=leader any failover may lose the last writes.");
        for (String line : LossForecast.of(cluster.metadata(), node -> !lost.contains(node)))
            report.say("If they never return, " + line + ".");
        print(report);
        return 0;
    }

    private static List<NodeId> named(Cluster cluster, String name) {
        List<Member> members = cluster.metadata().members().byId().values().stream()
                .filter(member -> !member.is(Member.State.REMOVED))
                .sorted(Comparator.comparingInt(
                                (Member member) -> member.description().name().length())
                        .thenComparing(member -> member.description().name()))
                .toList();
        List<Function<Description, String>> kinds =
                List.of(Description::name, Description::region, Description::domain);
        for (Function<Description, String> kind : kinds) {
            List<NodeId> found = members.stream()
                    .filter(member ->
                            !name.isEmpty() && kind.apply(member.description()).equals(name))
                    .map(Member::id)
                    .toList();
            if (!found.isEmpty()) return found;
        }
        List<Member> inZone = members.stream()
                .filter(member -> member.description().zone().equals(name))
                .toList();
        List<String> domains = inZone.stream()
                .map(member -> member.description().domain())
                .distinct()
                .toList();
        if (domains.size() == 1) return inZone.stream().map(Member::id).toList();
        if (domains.size() > 1)
            throw new IllegalArgumentException(
                    "several regions have a zone " + name + " (name one of " + some(domains) + ")");
        throw new IllegalArgumentException("there is no node, zone or region '" + name + "' (the nodes are "
                + some(members.stream()
                        .map(member -> member.description().name())
                        .toList()) + ", and the zones "
                + some(members.stream()
                        .map(member -> member.description().domain())
                        .distinct()
                        .toList()) + ")");
    }

    private static String some(List<String> names) {
        return names.stream().limit(NAMES_SHOWN).collect(Collectors.joining(", "))
                + (names.size() > NAMES_SHOWN ? " and " + (names.size() - NAMES_SHOWN) + " more" : "");
    }
}
