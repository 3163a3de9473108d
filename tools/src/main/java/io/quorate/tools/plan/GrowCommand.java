package io.quorate.tools.plan;

import io.quorate.core.control.metadata.Description;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.identity.NodeId;
import io.quorate.core.table.Table;
import io.quorate.tools.report.Figure;
import io.quorate.tools.report.Report;
import io.quorate.tools.report.ReportCommand;
import io.quorate.tools.report.Units;
import io.quorate.tools.scenario.Timings;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate plan grow`.
@Command(name = "grow", description = "Shows the bytes and the time that a change of the number of nodes takes.")
final class GrowCommand extends ReportCommand {
    @CommandLine.Mixin
    private ClusterOptions options;

    @Option(
            names = "--to",
            paramLabel = "N",
            description = "Number of nodes afterwards; with fewer, the last ones leave (default: one more).")
    private @Nullable String to;

    @Option(
            names = "--new-zone",
            description = "Each new node opens a zone of its own (default: it joins the smallest one).")
    private boolean opensZones;

    @CommandLine.Mixin
    private Pace pace;

    @Parameters(paramLabel = "OPTION=VALUE", description = "Options of the table, such as n=5.")
    private List<String> words = new ArrayList<>();

    /// The copies of all partitions before and after the change.
    private static final class Moves {
        final Map<NodeId, Double> sentBytes = new TreeMap<>();
        double before;
        double after;
        double made;

        long madeCount;

        /// @param weight the partition's bytes; 1 in an empty cluster
        void add(Cluster.Part old, Cluster.Part wanted, double weight, int slowdown) {
            before += weight * old.copies().size();
            after += weight * wanted.copies().size();
            for (NodeId node : wanted.copies()) {
                if (old.copies().contains(node)) continue;
                made += weight;
                madeCount++;

                // A leader sends a new replica; one without a leader fetches its rows.
                sentBytes.merge(
                        old.id().isLeaderless() ? node : old.replicas().getFirst(),
                        old.bytes() * slowdown,
                        Double::sum);
            }
        }

        /// The bytes of the busiest node, or of one of the streams that the cluster allows.
        double serialBytes(int streams) {
            DoubleSummaryStatistics sent =
                    sentBytes.values().stream().mapToDouble(Double::doubleValue).summaryStatistics();
            return Math.max(sent.getMax(), sent.getSum() / streams);
        }
    }

    @Override
    protected int run() throws IOException {
        Cluster cluster = options.cluster(words);
        int from = cluster.members().size();
        int count =
                Units.count("--to", Objects.requireNonNullElse(to, Integer.toString(from + 1)), 1, Cluster.NODES_MAX);
        if (count == from)
            throw new IllegalArgumentException("--to: " + count + " (the cluster has so many nodes already)");
        if (count < from && opensZones) throw new IllegalArgumentException("--new-zone needs more nodes than " + from);
        double rate = pace.bytesPerSecond(options);
        List<Member> members = resized(cluster, count);
        cluster.tables().forEach(table -> Ring.settingOf(members).check(table.placement()));

        var ring = new Ring(members, cluster.metadata().partitioning());
        boolean hasData = cluster.bytes().values().stream().anyMatch(bytes -> bytes > 0);
        var moves = new Moves();
        var busyMoves = new Moves();
        for (Table table : cluster.owners()) {
            List<Cluster.Part> before = cluster.partsOf(table);
            List<Cluster.Part> after = cluster.partsOf(table, ring);
            for (int i = 0; i < before.size(); i++) {
                double weight = hasData ? before.get(i).bytes() : 1;
                moves.add(before.get(i), after.get(i), weight, 1);
                busyMoves.add(before.get(i), after.get(i), weight, Pace.slowdown(table));
            }
        }
        int smaller = Math.min(from, count);
        double weights = (double) weightOf(members) / weightOf(cluster.members());
        double ideal = count > from ? 1 - 1 / weights : Math.max(0, 1 - moves.before * weights / moves.after);
        // A hash has the same remainder by both numbers only below the smaller one, within their least common multiple.
        double modulo = 1
                - smaller
                        * BigInteger.valueOf(from)
                                .gcd(BigInteger.valueOf(count))
                                .doubleValue()
                        / from
                        / count;

        Report report = cluster.report().put("to", count).put("new-copies", moves.madeCount);
        Report.Rows rows = report.table("placements", "placement", "moved share", "moved", "");
        BiConsumer<String, Double> row = (name, share) ->
                rows.add(name, Figure.share(share), Figure.bytes(hasData ? share * moves.after : 0), Report.bar(share));
        row.accept("Quorate", moves.made / moves.after);
        row.accept("ideal", ideal);
        row.accept("hash mod N", modulo);

        // Each new node receives as many copies at a time as a small cluster makes.
        int streams =
                Math.min(Pace.changesAtOnce(count), Pace.changesAtOnce(1) * (count > from ? count - from : count));
        double setUp = Timings.measure(1).copySeconds() * (double) Math.ceilDiv(moves.madeCount, streams);
        Figure idle = Figure.seconds(setUp + moves.serialBytes(streams) / rate);
        Figure busy = Figure.seconds(setUp + busyMoves.serialBytes(streams) / rate);
        print(report.put("time idle", idle)
                .put("time under load", busy)
                .say("From " + from + " to " + count + " nodes, " + Figure.count(moves.madeCount)
                        + " replicas are made. That takes at least " + idle + ", or " + busy + " under load.")
                .say("A node sends " + Figure.bytes(rate) + " a second, and the cluster makes " + streams
                        + " replicas at a time. Small rows take longer."));
        return 0;
    }

    private static int weightOf(List<Member> members) {
        return members.stream().mapToInt(member -> member.seats().size()).sum();
    }

    /// The members afterwards. New ones take the lowest free seats, in the smallest zone of the smallest region.
    private List<Member> resized(Cluster cluster, int count) {
        List<Member> members = new ArrayList<>(cluster.members());
        members.sort(Comparator.comparing(member -> member.seats().getFirst()));
        var taken = new BitSet();
        Map<String, Integer> sizes = new TreeMap<>();
        Map<String, Description> zones = new LinkedHashMap<>();
        Consumer<Member> enter = member -> {
            member.seats().forEach(taken::set);
            zones.putIfAbsent(member.description().domain(), member.description());
            sizes.merge("zone " + member.description().domain(), 1, Integer::sum);
            sizes.merge("region " + member.description().region(), 1, Integer::sum);
        };
        members.forEach(enter);
        List<Description> known = List.copyOf(zones.values());
        Comparator<Description> smallest = Comparator.comparing(
                        (Description its) -> sizes.getOrDefault("region " + its.region(), 0))
                .thenComparing(its -> sizes.getOrDefault("zone " + its.domain(), 0));
        while (members.size() < count) {
            Description near = Collections.min(known, smallest);
            members.add(Described.member(
                    taken.nextClearBit(0),
                    "new",
                    near.region(),
                    opensZones ? "new zone " + members.size() : near.zone()));
            enter.accept(members.getLast());
        }
        return members.subList(0, count);
    }
}
