package io.quorate.tools.plan;

import io.quorate.cli.AskedNode;
import io.quorate.cli.status.ClusterReport;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Regions;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableName;
import io.quorate.core.table.TableOptions;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Key;
import io.quorate.tools.report.Units;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/// The options that describe a cluster, or name a running one.
final class ClusterOptions {
    private static final int NAMES_MAX = 200;
    private static final int TABLES_MAX = 16;
    private static final List<String> OF_RUNNING = List.of("--port", "--host");
    private static final List<String> OF_LOGIN =
            List.of("--user", "--password", "--password-file", "--tls", "--cacert", "--cert", "--key");
    private static final List<String> OF_DESCRIBED =
            List.of("--nodes", "--zones", "--regions", "--table", "--initial-partitions");

    @CommandLine.Spec(CommandLine.Spec.Target.MIXEE)
    private CommandLine.Model.CommandSpec spec;

    @Option(
            names = "--nodes",
            order = -10,
            paramLabel = "N",
            description = "Number of nodes, named n1, n2, ... (default: 3, or one in each zone).")
    private @Nullable String nodes;

    @Option(
            names = "--zones",
            order = -9,
            paramLabel = "N|NAMES",
            description = "Zones in each region, named z1, z2, ... (default: 1).")
    private @Nullable String zones;

    @Option(
            names = "--regions",
            order = -8,
            paramLabel = "N|NAMES",
            description = "Regions, named r1, r2, ... or as in eu,us,ap (default: none).")
    private @Nullable String regions;

    @Option(
            names = "--data",
            order = -7,
            paramLabel = "SIZE",
            description = "Size of one replica of all data (default: 100gib, or as measured).")
    private @Nullable String data;

    @Option(
            names = "--table",
            order = -6,
            paramLabel = "'NAME OPTIONS'",
            description = "A table as for TABLE CREATE; may be repeated.")
    private List<String> tables = new ArrayList<>();

    @Option(
            names = "--initial-partitions",
            order = -5,
            paramLabel = "N",
            description =
                    "Partitions with which tables by hash begin: 64 with --partition hash, and in an upgraded cluster (default: 0, they begin whole).")
    private String initial = "0";

    @CommandLine.Mixin
    private AskedNode node;

    boolean isRunning() {
        return OF_RUNNING.stream().anyMatch(this::isGiven);
    }

    boolean isGiven(String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    /// The running cluster, or the described one.
    ///
    /// @param words options of a table
    Cluster cluster(List<String> words) throws IOException {
        if (!isRunning()) return described(words).on(nodeCount(Cluster.NODES_MAX));
        Stream.concat(OF_DESCRIBED.stream().filter(this::isGiven), words.stream())
                .findFirst()
                .ifPresent(word -> {
                    throw new IllegalArgumentException(
                            word + " describes a cluster, but --port names a running one (give only one of them)");
                });
        OptionalDouble given = data == null ? OptionalDouble.empty() : OptionalDouble.of(bytes());
        Cluster cluster = Running.ask(
                node.port(),
                given.isEmpty(),
                warning -> spec.commandLine().getErr().println(spec.qualifiedName() + ": " + warning));
        return given.isPresent() ? cluster.holding(given.getAsDouble()) : cluster;
    }

    /// The members that do not answer now; none of a described cluster.
    List<String> silent() throws IOException {
        return isRunning() ? ClusterReport.ask(node.port()).silentMembers() : List.of();
    }

    /// A setting of the running cluster; for a described one, the default.
    <T> T setting(Key<T> key) throws IOException {
        Configuration usual = Configuration.defaults();
        return (isRunning()
                        ? usual.with(
                                key,
                                node.port()
                                        .askForAll("CONFIG", "GET", key.name())
                                        .getLast())
                        : usual)
                .get(key);
    }

    /// @param words options of a table
    Described described(List<String> words) {
        OF_LOGIN.stream().filter(this::isGiven).findFirst().ifPresent(option -> {
            throw new IllegalArgumentException(option + " is for a running cluster (name one with --port)");
        });
        return new Described(regionNames(), zoneNames(), tables(words), bytes(), initialCount());
    }

    private int initialCount() {
        int count = Units.count("--initial-partitions", initial, 0, HashSlot.COUNT);
        if (Integer.bitCount(count) > 1)
            throw new IllegalArgumentException("--initial-partitions: " + count + " (must be a power of two, or 0)");
        return count;
    }

    int nodeCount(int max) {
        int least = regionNames().size() * zoneNames().size();
        int count = nodes == null ? Math.max(3, least) : Units.count("--nodes", nodes, 1, max);
        if (count < least || count > max)
            throw new IllegalArgumentException("--nodes: " + count + " (must be one for each of " + least
                    + " zones at least, and " + max + " at most)");
        return count;
    }

    private double bytes() {
        return Units.bytes("--data", Objects.requireNonNullElse(data, "100gib"), 0, 0x1p58);
    }

    private List<String> regionNames() {
        return regions == null ? List.of("") : names("--regions", regions, "r");
    }

    private List<String> zoneNames() {
        return names("--zones", Objects.requireNonNullElse(zones, "1"), "z");
    }

    private static List<String> names(String option, String text, String prefix) {
        if (text.matches("[-+]?[0-9.]*"))
            return IntStream.rangeClosed(1, Units.count(option, text, 1, NAMES_MAX))
                    .mapToObj(number -> prefix + number)
                    .toList();
        List<String> names = Stream.of(text.split(",", -1)).map(String::strip).toList();
        names.forEach(name -> Regions.checkName(option, name));
        if (names.size() < 2 || names.size() > NAMES_MAX || new TreeSet<>(names).size() < names.size())
            throw new IllegalArgumentException(option + ": '" + text + "' (must be a number, or 2 to " + NAMES_MAX
                    + " different names with commas)");
        return names;
    }

    private List<Table> tables(List<String> words) {
        List<Table> all = new ArrayList<>();
        if (!words.isEmpty()) all.add(TableOptions.created("data", words));
        for (String line : tables) {
            List<String> its = List.of(line.strip().split("\\s+", -1));
            boolean isNamed = !its.getFirst().contains("=") && !its.getFirst().equalsIgnoreCase("AS");
            all.add(TableOptions.created(
                    isNamed ? its.getFirst() : "table" + (all.size() + 1), its.subList(isNamed ? 1 : 0, its.size())));
        }
        if (all.size() > TABLES_MAX || all.stream().map(Table::name).distinct().count() < all.size())
            throw new IllegalArgumentException("--table: "
                    + all.stream().map(Table::name).toList() + " (must be up to " + TABLES_MAX + " different names)");
        return all.isEmpty() ? List.of(Preset.STRONG.table(TableName.DEFAULT)) : all;
    }
}
