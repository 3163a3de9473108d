package io.quorate.cli.status;

import io.quorate.core.report.TextTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Formats a [ClusterReport] for people.
public record StatusReport(ClusterReport said) {
    private static final int LEADERLESS_SHOWN = 4;

    private static final String UNKNOWN = "unknown";

    /// The members of the cluster and their states.
    public String members() {
        var table = new TextTable(
                "node", "clients", "zone", "state", "leads", "behind " + said.asked(), "seen", "heard by");
        for (ClusterReport.Member member : byName()) {
            if (member.state().equals("removed")) continue;
            table.add(
                    member.name(),
                    member.clients(),
                    member.zone(),
                    state(member) + (member.condition().equals("fit") ? "" : ", " + member.condition()),
                    said.ledBy(member.name()),
                    lag(member.name()),
                    seen(member),
                    member.heardBy().stream().sorted().collect(Collectors.joining(" ")));
        }
        String head = "cluster " + said.cluster() + ", as " + said.asked() + " knows it; controller: "
                + said.controller().orElse("none is known") + "; change " + said.index() + " of its metadata";
        String noMajority =
                said.hearsMajority() ? "" : "\n" + said.asked() + " hears no majority: what it knows is old";
        String alarms = said.alarms().stream()
                .map(alarm -> "\nalarm at " + said.asked() + ": " + alarm)
                .collect(Collectors.joining());
        return head + "\n" + table + "\n" + epochs() + programs() + moves() + noMajority + alarms;
    }

    /// The cluster's feature level, and a line for the program of each member.
    private String programs() {
        return "\nfeature level of the cluster: " + said.level().orElse(UNKNOWN)
                + byName().stream()
                        .filter(member -> !member.state().equals("removed"))
                        .map(member -> "\nprogram of " + member.name() + ": commit "
                                + member.commit().orElse(UNKNOWN) + ", feature level "
                                + member.level().orElse(UNKNOWN))
                        .collect(Collectors.joining());
    }

    /// The members ordered by name. The report has them in the order of their random identities.
    private List<ClusterReport.Member> byName() {
        return said.members().stream()
                .sorted(Comparator.comparing(ClusterReport.Member::name))
                .toList();
    }

    private static String state(ClusterReport.Member member) {
        String state = member.state().equals("spare") ? "spare (no data)" : member.state();
        return member.weight() > 1 ? state + ", weight " + member.weight() : state;
    }

    /// The partitions that are moving or have yet to move.
    private String moves() {
        long left = said.outOfPlace();
        if (left == 0) return "";
        String learners = said.partitions().stream()
                .flatMap(partition -> partition.learner().stream())
                .collect(Collectors.groupingBy(name -> name, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(each -> each.getKey() + " receives " + each.getValue())
                .collect(Collectors.joining(", "));
        return "\nmoves: " + left + " partitions are not where they should be"
                + (learners.isEmpty() ? "" : "; " + learners);
    }

    /// The leader and the followers of each partition.
    public String partitions() {
        var table = new TextTable("partition", "slots", "epoch", "leader", "replicas", "lag, entries");
        for (ClusterReport.Partition partition : said.partitions()) {
            table.add(
                    partition.name(),
                    partition.slotCount() == 0
                            ? "none"
                            : partition.firstSlot() + "-" + (partition.firstSlot() + partition.slotCount() - 1),
                    partition.epoch(),
                    partition.leader().orElse("none"),
                    String.join(" ", partition.replicas())
                            + partition.learner().map(name -> " + " + name).orElse("")
                            + (partition.followers().isEmpty()
                                    ? ""
                                    : ", without vote " + String.join(" ", partition.followers())),
                    partition.lagEntries().entrySet().stream()
                            .map(lag -> lag.getKey() + " " + lag.getValue())
                            .collect(Collectors.joining(", ")));
        }
        return table.toString();
    }

    /// Log entries that a follower is not known to have synced, over all partitions that the reporting node leads.
    private String lag(String node) {
        long entries = 0;
        boolean isFollower = false;
        for (ClusterReport.Partition partition : said.partitions()) {
            Long its = partition.lagEntries().get(node);
            if (its == null) continue;
            isFollower = true;
            entries += its;
        }
        return isFollower ? String.format(Locale.ROOT, "%,d", entries) : "";
    }

    private static String seen(ClusterReport.Member member) {
        return switch (member.sight()) {
            case "itself" -> "";
            case "suspect" ->
                String.format(
                        Locale.ROOT, "suspect for %d s", member.seenSoFor().toSeconds());
            default -> String.format(Locale.ROOT, "%s, phi %.1f", member.sight(), member.phi());
        };
    }

    private String epochs() {
        List<String> leaderless = new ArrayList<>();
        long newest = 0;
        for (ClusterReport.Partition partition : said.partitions()) {
            newest = Math.max(newest, partition.epoch());
            if (partition.leader().filter(this::isThere).isEmpty()) leaderless.add(partition.name());
        }
        String all = said.partitions().size() + (said.partitions().size() == 1 ? " partition" : " partitions")
                + ", newest epoch " + newest;
        if (leaderless.isEmpty()) return all;
        String some = String.join(" ", leaderless.subList(0, Math.min(leaderless.size(), LEADERLESS_SHOWN)));
        return all + "; without a leader that is there: " + leaderless.size() + " (" + some
                + (leaderless.size() > LEADERLESS_SHOWN ? " ..." : "") + ")";
    }

    private boolean isThere(String node) {
        return said.members().stream()
                .anyMatch(
                        member -> member.name().equals(node) && !member.sight().equals("suspect"));
    }
}
