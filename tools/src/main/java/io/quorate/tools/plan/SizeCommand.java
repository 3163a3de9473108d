package io.quorate.tools.plan;

import io.quorate.core.control.metadata.Ring;
import io.quorate.core.identity.NodeId;
import io.quorate.core.membership.Membership;
import io.quorate.core.report.ScalabilityLaw;
import io.quorate.core.table.Durability;
import io.quorate.core.table.Regions;
import io.quorate.core.table.Table;
import io.quorate.tools.report.Figure;
import io.quorate.tools.report.Report;
import io.quorate.tools.report.ReportCommand;
import io.quorate.tools.report.Units;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate plan size`.
@Command(
        name = "size",
        description = "Estimates the nodes that a load needs, and the cost of its traffic between regions.")
final class SizeCommand extends ReportCommand {
    /// The share of processors and disks that is planned for. The rest is for peaks, compactions and moves.
    private static final double USED = 0.5;

    /// The replicas in `bench cluster`.
    private static final int MEASURED_REPLICAS = 3;

    /// Two shards read 1.78 times as fast as one: docs/operate/scale.md.
    private static final String SERIAL_SHARE = "0.12";

    private static final double MONTH = Hazard.YEAR / 12;

    @CommandLine.Mixin
    private ClusterOptions options;

    @Option(names = "--reads", paramLabel = "N", description = "Reads a second, as in 50k.")
    private @Nullable String readsText;

    @Option(names = "--writes", paramLabel = "N", description = "Writes a second.")
    private @Nullable String writesText;

    @Option(
            names = "--request-bytes",
            paramLabel = "SIZE",
            description = "Key and value of a request (default: ${DEFAULT-VALUE}).")
    private String requestText = "116";

    @Option(names = "--cores", paramLabel = "N", description = "Cores of a node (default: ${DEFAULT-VALUE}).")
    private String coresText = "4";

    @Option(
            names = "--serial-share",
            paramLabel = "N",
            description = "Part of a node's work that more cores do not speed up, 0 to 1 (default: " + SERIAL_SHARE
                    + ", from the manual's run of quorate bench cores).")
    private @Nullable String serialText;

    @Option(names = "--disk", paramLabel = "SIZE", description = "Disk of a node (default: ${DEFAULT-VALUE}).")
    private String diskText = "1tib";

    @Option(
            names = "--network",
            paramLabel = "SIZE",
            description = "Bytes a second of a node's network (default: ${DEFAULT-VALUE}).")
    private String networkText = "1gib";

    @Option(
            names = "--price",
            paramLabel = "N",
            description = "Price of a GiB between regions (default: ${DEFAULT-VALUE}).")
    private String priceText = "0.02";

    @Option(
            names = "--bench",
            paramLabel = "FILE",
            description =
                    "Output of quorate bench cluster, single or scale on such a node; may be repeated (default: the manual's run).")
    private List<Path> files = new ArrayList<>();

    @Parameters(paramLabel = "OPTION=VALUE", description = "Options of the table, such as n=5.")
    private List<String> words = new ArrayList<>();

    @Override
    protected int run() throws IOException {
        if (readsText == null && writesText == null)
            throw new IllegalArgumentException("name the load, as in --reads 50k --writes 5k");
        double reads = Units.number("--reads", Objects.requireNonNullElse(readsText, "0"), 0, 1e10);
        double writes = Units.number("--writes", Objects.requireNonNullElse(writesText, "0"), 0, 1e10);
        double requestBytes = Units.bytes("--request-bytes", requestText, 1, 512 << 20);
        int cores = Units.count("--cores", coresText, 1, 1_024);
        double serial = Units.number("--serial-share", Objects.requireNonNullElse(serialText, SERIAL_SHARE), 0, 1);
        double gain = new ScalabilityLaw(1, serial, 0).workOf(cores);
        double disk = Units.bytes("--disk", diskText, 1 << 30, 0x1p50);
        double price = Units.number("--price", priceText, 0, 1_000);
        var costs = new Costs(files);
        Cluster given = options.isRunning() || options.isGiven("--nodes")
                ? options.cluster(words)
                : smallest(options.described(words));

        // The load is divided evenly among the tables.
        List<Table> tables = given.tables();
        Set<Costs.Row> used = EnumSet.noneOf(Costs.Row.class);
        ToDoubleFunction<Costs.Row> cost = row -> {
            used.add(row);
            return costs.micros(row) / 1e6 / tables.size();
        };
        int regionCount = Ring.settingOf(given.members()).regions().size();
        if (regionCount == 1 && options.isGiven("--price"))
            throw new IllegalArgumentException("--price is that of traffic between regions (name them with --regions)");
        double network = Units.bytes("--network", networkText, 1 << 20, 0x1p40);
        double singleCores = 0;
        double clusterCores = 0;
        double stored = 0;
        double carried = 0;
        int spread = 1;
        List<String> tooLarge = new ArrayList<>();
        for (Table table : tables) {
            boolean isSynced = table.durability() == Durability.FSYNC;
            int copies = copies(given, table);
            singleCores += reads * cost.applyAsDouble(Costs.Row.SINGLE_READ)
                    + writes * cost.applyAsDouble(isSynced ? Costs.Row.SINGLE_SYNCED : Costs.Row.SINGLE_BUFFERED);
            double itsCores = reads * cost.applyAsDouble(Costs.Row.READ)
                    + writes
                            * cost.applyAsDouble(isSynced ? Costs.Row.SYNCED : Costs.Row.BUFFERED)
                            * copies
                            / MEASURED_REPLICAS;
            double bytes = given.partsOf(table).stream()
                    .mapToDouble(Cluster.Part::bytes)
                    .sum();
            clusterCores += itsCores;
            carried += (reads + writes * copies) * requestBytes / tables.size();
            if (given.owners().contains(table)) stored += copies * bytes;
            // All regions have equally many nodes, and only those of one region hold such a table.
            if (table.placement().regions().survive() == Regions.Survive.ZONE) spread = regionCount;
            if (table.placement().isWhole() && (itsCores / copies > USED || bytes > USED * disk))
                tooLarge.add(table.name());
        }
        double data =
                given.bytes().values().stream().mapToDouble(Double::doubleValue).sum();
        double work = clusterCores / USED / gain;
        OptionalLong scaled = nodesFor(work, costs.scalability());
        long forLoad = spread * (scaled.orElse(Math.max(Membership.MEMBERS_MAX, (long) Math.ceil(work))) + 1);
        long forData = spread * (long) Math.ceil(stored / USED / disk);
        long forNetwork = spread * (long) Math.ceil(carried / USED / network);
        long forCopies = Math.max(
                tables.stream().mapToLong(table -> copies(given, table)).max().orElseThrow(),
                options.isRunning()
                        ? 1
                        : smallest(options.described(words)).members().size());
        long needed = Math.max(Math.max(forCopies, forNetwork), Math.max(forLoad, forData));
        boolean isOneEnough =
                singleCores <= USED && data <= USED * disk && (reads + writes) * requestBytes <= USED * network;

        var report = new Report()
                .put("nodes", needed)
                .put("one-node-is-enough", isOneEnough)
                .put("data", Figure.bytes(data));
        report.say(Figure.number(reads) + " reads and " + Figure.number(writes) + " writes a second, on "
                + Figure.bytes(data) + " of data. A node has " + cores + " cores and " + Figure.bytes(disk)
                + ", of which " + Math.round(100 * USED) + " % are planned for.");
        report.put("serial-share", Figure.number(serial))
                .put("effective-cores", Figure.number(gain))
                .say("By Amdahl's law these cores do the work of " + Figure.number(gain) + ", at a serial share of "
                        + Figure.number(100 * serial) + " %"
                        + (serialText == null
                                ? ". That was measured for reads on two cores; writes may gain less. Measure your nodes with quorate bench cores, and give --serial-share."
                                : "."));
        report.put("scalability", costs.scalability().toString())
                .say("More than three nodes gain by the universal " + costs.scalability() + ", from "
                        + (costs.isScalabilityMeasured() ? "--bench." : "the manual's run of quorate bench scale.")
                        + (scaled.isEmpty() ? " By that law no cluster carries this load." : ""));
        Report.Rows rows = report.table("needs", "for", "nodes", "reason");
        rows.add("the load", Figure.count(forLoad), Figure.number(clusterCores) + " busy cores, and one node may fail");
        rows.add("the data", Figure.count(forData), Figure.bytes(stored) + " in all replicas");
        rows.add("the network", Figure.count(forNetwork), Figure.bytes(carried) + " a second");
        rows.add("the replicas", Figure.count(forCopies), "the tables' options, and a node in each zone");
        if (spread > 1) report.say("With survive=zone one region carries all, and each region is given as many nodes.");
        report.put("fits", tooLarge.isEmpty());
        if (!tooLarge.isEmpty())
            report.say("No number of nodes is enough for " + String.join(", ", tooLarge)
                    + ": with partition=one it has one core and one disk. With partition=hash:");
        if (isOneEnough) {
            report.say("For this load and data one node is enough: it keeps " + Figure.number(singleCores)
                    + " cores busy. A cluster adds failover and replicas, and needs " + needed + " nodes.");
        } else {
            report.say("A cluster needs " + Figure.count(needed) + " nodes"
                    + (needed > Membership.MEMBERS_MAX
                            ? ", but has at most " + Figure.count(Membership.MEMBERS_MAX)
                                    + ": take larger nodes, or several clusters."
                            : "."));
        }
        if (options.isRunning() || options.isGiven("--nodes")) {
            report.put("nodes-given", given.members().size())
                    .say("The " + given.members().size() + " that are given are "
                            + (given.members().size() >= needed ? "enough." : "too few."));
        }
        addTraffic(report, given, reads * requestBytes, writes * requestBytes, price);
        Report.Rows basis = report.table("basis", "benchmark", "CPU microseconds", "from");
        for (Costs.Row row : used)
            basis.add(row.title(), Figure.number(costs.micros(row)), costs.isMeasured(row) ? "--bench" : "built in");
        print(report.say(
                "This is an estimate from small GETs and SETs on data in memory. Large values, transactions and reads from"
                        + " disk cost more: measure before you buy."));
        return 0;
    }

    /// The fewest nodes that do some work; empty if no number does.
    ///
    /// @param work in nodes of a cluster of three, on which the costs were measured
    private static OptionalLong nodesFor(double work, ScalabilityLaw law) {
        if (work <= MEASURED_REPLICAS) return OptionalLong.of((long) Math.ceil(work));
        return LongStream.rangeClosed(MEASURED_REPLICAS + 1, Cluster.NODES_MAX)
                .filter(nodes -> Math.min((double) nodes, law.workOf(nodes)) >= work)
                .findFirst();
    }

    /// The cluster with the fewest nodes that gives each table its replicas.
    private static Cluster smallest(Described described) {
        int regionCount = described.regions().size();
        int count = described.zones().size() * regionCount;
        for (Table table : described.tables()) {
            boolean isAtHome = table.placement().regions().survive() == Regions.Survive.ZONE;
            count = Math.max(count, table.placement().n() * (isAtHome ? regionCount : 1));
        }
        if (count > Cluster.NODES_MAX)
            throw new IllegalArgumentException(
                    "--zones and --regions need " + count + " nodes (must be at most " + Cluster.NODES_MAX + ")");
        return described.on(count);
    }

    private static int copies(Cluster cluster, Table table) {
        return Math.max(
                table.placement().n(),
                cluster.partsOf(table).getFirst().copies().size());
    }

    /// Clients are in a table's leader region, or else evenly in all. A write crosses to each region once.
    private static void addTraffic(
            Report report, Cluster cluster, double readBytes, double writtenBytes, double price) {
        Set<String> all = cluster.members().stream()
                .map(member -> member.description().region())
                .collect(Collectors.toCollection(TreeSet::new));
        Function<NodeId, String> regionOf = node -> cluster.metadata()
                .members()
                .find(node)
                .orElseThrow()
                .description()
                .region();
        double bytes = 0;
        for (Table table : cluster.tables()) {
            String home = table.placement().regions().leader();
            List<Cluster.Part> parts = cluster.partsOf(table);
            Collection<String> clients = home.isEmpty() ? all : List.of(home);
            for (Cluster.Part part : parts) {
                Needs needs = Needs.of(table, part.replicas().size());
                List<String> copies = part.copies().stream().map(regionOf).toList();
                long regionCount = copies.stream().distinct().count();
                for (String client : clients) {
                    int nearCount = Collections.frequency(copies, client);
                    int toLeader = client.equals(copies.getFirst()) ? 0 : 1;
                    double writeCrossings = regionCount - 1.0 + (needs.hasLeader() ? toLeader : nearCount == 0 ? 1 : 0);
                    double readCrossings = needs.readsAtLeader() ? toLeader : Math.max(0, needs.readers() - nearCount);
                    bytes += (writeCrossings * writtenBytes + readCrossings * readBytes)
                            * MONTH
                            / clients.size()
                            / parts.size()
                            / cluster.tables().size();
                }
            }
        }
        Figure cost = Figure.number(bytes / (1 << 30) * price);
        report.put("monthly traffic", Figure.bytes(bytes)).put("monthly cost", cost);
        report.say(
                all.size() == 1
                        ? "With one region there is no traffic between regions."
                        : "Between regions flow " + Figure.bytes(bytes) + " a month, which cost " + cost + " at "
                                + Figure.number(price) + " a GiB. Clients are in a table's"
                                + " leader-region, or else evenly in all regions. Framing, heartbeats and compression are left out.");
    }
}
