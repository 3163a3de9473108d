package io.quorate.tools.plan;

import io.quorate.core.table.Durability;
import io.quorate.core.table.Table;
import io.quorate.server.config.Keys;
import io.quorate.tools.report.Figure;
import io.quorate.tools.report.Report;
import io.quorate.tools.report.ReportCommand;
import io.quorate.tools.report.Units;
import io.quorate.tools.scenario.Timings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.DoubleFunction;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate plan year`.
@Command(
        name = "year",
        description = "Estimates availability and the chance of losing data, by a model of a data centre's year.",
        footer = "%nKinds of fault: machine, disk, rack, power, rack-move, rewiring, router, overheating; or all.")
final class YearCommand extends ReportCommand {
    private static final int MACHINES_MAX = 10_000;

    /// Steps of the model that take some seconds; a step is a fault of one replica.
    private static final double STEPS = 5e7;

    private static final int STEPS_OF_A_FAULT = 20;
    private static final int YEARS_MIN = 20;
    private static final int YEARS_USUAL = 20_000;
    private static final int YEARS_MAX = 1_000_000;
    private static final double FAULTS_MAX = 1e6;

    /// Stands for no downtime at all.
    private static final double NINES_MAX = 12;

    @CommandLine.Mixin
    private ClusterOptions options;

    @Option(
            names = "--rate",
            split = ",",
            paramLabel = "KIND=N",
            description = "Faults a year in one data centre, as in disk=500 or all=0.")
    private List<String> rates = new ArrayList<>();

    @Option(names = "--lasts", split = ",", paramLabel = "KIND=TIME", description = "Their length, as in rack=1h-6h.")
    private List<String> lengths = new ArrayList<>();

    @Option(
            names = "--hits",
            split = ",",
            paramLabel = "KIND=N",
            description = "Their number of machines, as in rack=40-80.")
    private List<String> sizes = new ArrayList<>();

    @Option(
            names = "--fleet",
            paramLabel = "N",
            description = "Machines in the data centre to which the rates belong (default: ${DEFAULT-VALUE}).")
    private String fleetText = "1800";

    @Option(
            names = "--repair-after",
            paramLabel = "TIME",
            description = "Silence after which replicas are rebuilt, or off (default: as a node's setting).")
    private @Nullable String repairAfter;

    @CommandLine.Mixin
    private Pace pace;

    @Option(
            names = "--years",
            paramLabel = "N",
            description = "Years to draw; more give narrower intervals (default: by the size of the cluster).")
    private @Nullable String years;

    @Option(names = "--seed", paramLabel = "N", description = "Draws the faults (default: ${DEFAULT-VALUE}).")
    private long seed = 1;

    @Parameters(paramLabel = "OPTION=VALUE", description = "Options of the table, such as n=5.")
    private List<String> words = new ArrayList<>();

    @Override
    protected int run() throws IOException {
        List<Hazard> hazards = hazards();
        int fleet = Units.count("--fleet", fleetText, 1, 1_000_000);
        int clusterCount = options.isRunning() ? 1 : Math.ceilDiv(options.nodeCount(MACHINES_MAX), Cluster.NODES_MAX);
        Cluster cluster = clusterCount == 1 ? options.cluster(words) : oneOf(clusterCount);
        double repairSeconds = repairAfterSeconds();
        double rate = pace.bytesPerSecond(options);
        int slowdown = cluster.tables().stream().mapToInt(Pace::slowdown).max().orElseThrow();
        Map<Table, Layout> layouts = new LinkedHashMap<>();
        for (Table table : cluster.tables()) layouts.put(table, new Layout(cluster, table));
        int yearCount = yearCount(hazards, fleet, layouts.values());
        Timings timings = Timings.measure(1);

        Report report = cluster.report()
                .put("model", true)
                .put("years", yearCount)
                .put("clusters", clusterCount)
                .put("fleet", fleet)
                .put("failover", Figure.seconds(timings.failoverSeconds()));
        if (clusterCount > 1) {
            report.say("The ring places at most " + Figure.count(Cluster.NODES_MAX) + " nodes, so this is one of "
                    + clusterCount + " equal clusters. The figures are those of all together.");
        }
        Report.Rows rows = report.table("figures", "table", "in a year", "estimate", "low", "high");
        layouts.forEach((table, layout) -> addFigures(
                rows,
                table,
                draw(
                        layout,
                        new Year.Speeds(timings, repairSeconds, rate / Pace.slowdown(table)),
                        hazards,
                        fleet,
                        yearCount),
                clusterCount));
        report.say("This is a model, not a measurement: " + Figure.count(yearCount)
                + " years of random faults strike the real placement. Low and high bound"
                + " the 95 % interval of that sample; wrong rates, bugs and mistakes of operators are not in it.");
        report.say("Measured in the simulator, a failover takes "
                + Figure.seconds(timings.failoverSeconds()) + ", and a new replica "
                + Figure.seconds(timings.copySeconds())
                + " besides its bytes, which move at " + Figure.bytes(rate / slowdown)
                + " a second under load. Repair begins "
                + (Double.isInfinite(repairSeconds) ? "never" : "after " + Figure.seconds(repairSeconds)) + ".");
        double wipes = hazards.stream()
                .filter(Hazard::wipes)
                .mapToDouble(hazard -> hazard.perMachine(fleet))
                .sum();
        double wipedBytes = wipes
                * cluster.owners().stream()
                        .flatMap(table -> cluster.partsOf(table).stream())
                        .mapToDouble(part -> part.bytes() * part.replicas().size())
                        .sum();
        double copiedBytes = Pace.copiesAtOnce(cluster.members().size()) * rate / slowdown * Hazard.YEAR;
        if (wipedBytes > copiedBytes / 2) {
            report.say("Repair falls behind: disks wipe " + Figure.bytes(wipedBytes) + " a year, and it copies "
                    + Figure.bytes(copiedBytes) + " at most. Raise move-rate, or take smaller clusters.");
        }
        if (cluster.tables().stream().anyMatch(table -> table.durability() == Durability.BUFFERED))
            report.say("With durability=buffered, a loss of power may also cost the last second of writes.");
        report.put("wipes-per-node", Figure.number(wipes))
                .say("In a year " + Figure.number(100 * wipes)
                        + " % of the nodes lose their data. The usual rate of disks is"
                        + " that of Backblaze's Drive Stats for 2024, with one disk a node; the other usual rates are from"
                        + " Jeff Dean's talk at LADIS 2009.");
        report.say(
                "Each zone is a data centre of its own, in which the nodes stand side by side. A failed disk wipes its node. Among "
                        + Figure.count(fleet) + " machines:");
        addHazards(report, hazards);
        print(report);
        return 0;
    }

    private Cluster oneOf(int clusterCount) {
        Described all = options.described(words);
        return new Described(all.regions(), all.zones(), all.tables(), all.bytes() / clusterCount, all.initialCount())
                .on(Math.ceilDiv(options.nodeCount(MACHINES_MAX), clusterCount));
    }

    private double repairAfterSeconds() throws IOException {
        if (repairAfter != null)
            return repairAfter.equalsIgnoreCase("off")
                    ? Double.POSITIVE_INFINITY
                    : Units.seconds("--repair-after", repairAfter, 1, 30 * Figure.DAY);
        Duration set = options.setting(Keys.REPAIR_AFTER);
        return set.isZero() ? Double.POSITIVE_INFINITY : (double) set.toSeconds();
    }

    private int yearCount(List<Hazard> hazards, int fleet, Collection<Layout> layouts) {
        double perMachine =
                hazards.stream().mapToDouble(hazard -> hazard.perMachine(fleet)).sum();
        double steps = 0;
        for (Layout layout : layouts) {
            double faults = hazards.stream()
                    .mapToDouble(hazard -> hazard.count()
                            * hazard.turns()
                            * (layout.nodeCount() + (double) layout.zoneCount() * Math.min(fleet, hazard.machinesMax()))
                            / fleet)
                    .sum();
            if (faults > FAULTS_MAX)
                throw new IllegalArgumentException(
                        "these rates are " + Figure.number(faults) + " faults a year (must be at most "
                                + Figure.number(FAULTS_MAX) + ": lower --rate, or raise --fleet)");
            steps += (1 + perMachine) * layout.nodeOfReplica.length + STEPS_OF_A_FAULT * faults;
        }
        if (steps > STEPS / 2)
            throw new IllegalArgumentException(
                    "a year of these faults in so many replicas takes too long (lower --rate, raise --fleet, or name fewer tables)");
        int usual = Math.clamp((long) (STEPS / steps), YEARS_MIN, YEARS_USUAL);
        return years == null
                ? usual
                : Units.count("--years", years, 2, Math.clamp((long) (100 * STEPS / steps), YEARS_MIN, YEARS_MAX));
    }

    private List<Year.Outcome> draw(Layout layout, Year.Speeds speeds, List<Hazard> hazards, int fleet, int yearCount) {
        long[] seeds = new SplittableRandom(seed).longs(yearCount).toArray();
        return LongStream.of(seeds)
                .parallel()
                .mapToObj(its -> {
                    var random = new SplittableRandom(its);
                    List<Hazard.Fault> faults = new ArrayList<>();
                    for (int zone = 0; zone < layout.zoneCount(); zone++) {
                        for (Hazard hazard : hazards)
                            hazard.draw(random, fleet, layout.zoneStarts[zone], layout.zoneSize(zone), faults::add);
                    }
                    return Year.of(layout, speeds, faults);
                })
                .toList();
    }

    private static void addFigures(Report.Rows rows, Table table, List<Year.Outcome> years, int clusterCount) {
        Estimate key = Estimate.mean(
                years.stream().mapToDouble(Year.Outcome::keySeconds).toArray());
        DoubleUnaryOperator ofAll = chance -> 1 - Math.pow(1 - Math.min(1, chance), clusterCount);
        Estimate any = Estimate.mean(
                        years.stream().mapToDouble(Year.Outcome::anySeconds).toArray())
                .map(seconds -> Hazard.YEAR * ofAll.applyAsDouble(seconds / Hazard.YEAR));
        DoubleUnaryOperator nines = seconds -> Math.clamp(-Math.log10(seconds / Hazard.YEAR), 0, NINES_MAX);

        add(rows, table, "nines of a key", key.map(nines), Figure::number);
        add(rows, table, "minutes down, a key", key.map(seconds -> seconds / Figure.MINUTE), Figure::number);
        add(rows, table, "nines of all keys at once", any.map(nines), Figure::number);
        add(rows, table, "minutes down, any key", any.map(seconds -> seconds / Figure.MINUTE), Figure::number);
        Estimate writes =
                Estimate.chance(years.stream().filter(Year.Outcome::losesWrites).count(), years.size());
        Estimate partition = Estimate.chance(
                years.stream().filter(Year.Outcome::losesPartition).count(), years.size());
        add(rows, table, "chance of losing acknowledged writes", writes.map(ofAll), Figure::share);
        add(rows, table, "chance of losing a whole partition", partition.map(ofAll), Figure::share);
    }

    private static void add(
            Report.Rows rows, Table table, String name, Estimate estimate, DoubleFunction<Figure> shown) {
        rows.add(
                table.name(),
                name,
                shown.apply(estimate.value()),
                shown.apply(estimate.low()),
                shown.apply(estimate.high()));
    }

    private static void addHazards(Report report, List<Hazard> hazards) {
        Report.Rows rows = report.table("faults", "kind", "a year", "machines", "lasts", "at most");
        for (Hazard each : hazards) {
            String machines = each.machinesMin() == Hazard.ALL
                    ? "all"
                    : each.machinesMin() + (each.machinesMax() > each.machinesMin() ? " to " + each.machinesMax() : "");
            rows.add(
                    each.name(),
                    Figure.number(each.count()),
                    machines + (each.turns() > 1 ? ", " + 100 / each.turns() + " % at a time" : ""),
                    Figure.seconds(each.secondsMin()),
                    Figure.seconds(each.secondsMax()));
        }
    }

    private List<Hazard> hazards() {
        List<Hazard> all = new ArrayList<>(Hazard.USUAL);
        change(all, "--rate", rates, (hazard, text) -> hazard.withCount(Units.number("--rate", text, 0, FAULTS_MAX)));
        change(all, "--lasts", lengths, (hazard, text) -> {
            double[] range = range("--lasts", text, bound -> Units.seconds("--lasts", bound, 1, 30 * Figure.DAY));
            return hazard.withSeconds(range[0], range[1]);
        });
        change(all, "--hits", sizes, (hazard, text) -> {
            double[] range = range("--hits", text, bound -> Units.count("--hits", bound, 1, 1_000_000));
            return hazard.withMachines((int) range[0], (int) range[1]);
        });
        return all.stream().filter(hazard -> hazard.count() > 0).toList();
    }

    private static double[] range(String option, String text, ToDoubleFunction<String> bound) {
        String[] ends = text.split("(?<=.)-", 2);
        double[] range = {bound.applyAsDouble(ends[0]), bound.applyAsDouble(ends[ends.length - 1])};
        if (range[0] > range[1])
            throw new IllegalArgumentException(option + ": '" + text + "' (the lower bound must come first)");
        return range;
    }

    private static void change(
            List<Hazard> all, String option, List<String> given, BiFunction<Hazard, String, Hazard> change) {
        for (String word : given) {
            String[] halves = word.split("=", 2);
            Predicate<Hazard> isMeant = hazard -> halves[0].equals("all") || halves[0].equals(hazard.name());
            if (halves.length < 2 || all.stream().noneMatch(isMeant)) {
                throw new IllegalArgumentException(option + ": '" + word + "' (must be KIND=VALUE, with the kind all, "
                        + all.stream().map(Hazard::name).collect(Collectors.joining(", ")) + ")");
            }
            all.replaceAll(hazard -> isMeant.test(hazard) ? change.apply(hazard, halves[1]) : hazard);
        }
    }
}
