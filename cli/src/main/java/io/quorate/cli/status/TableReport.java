package io.quorate.cli.status;

import io.quorate.core.report.TextTable;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableName;
import io.quorate.core.table.TableOptions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Formats the tables of a node or a cluster for people.
public final class TableReport {
    private final List<Table> tables = new ArrayList<>();
    /// The running change of each table; empty if there is none.
    private final Map<String, String> states = new LinkedHashMap<>();

    /// @param lines reply to `TABLE LIST`: `name option=value ... (state)`, with a state only during a change
    public TableReport(List<String> lines) {
        for (String line : lines) {
            List<String> words = List.of(line.split(" ", -1));
            boolean isQuiet = !words.getLast().startsWith("(");
            List<String> options = words.subList(1, isQuiet ? words.size() : words.size() - 1);
            tables.add(TableOptions.created(words.getFirst(), options));
            states.put(words.getFirst(), isQuiet ? "" : words.getLast().replaceAll("[()]", ""));
        }
        // The table `default` comes first, because the others are compared with it.
        tables.sort(Comparator.comparing(table -> !table.name().equals(TableName.DEFAULT)));
    }

    @Override
    public String toString() {
        var text = new TextTable(
                "table", "preset", "ack", "read", "reads", "durability", "n", "zones", "partitions", "under way");
        for (Table table : tables) {
            text.add(
                    table.name(),
                    preset(table),
                    table.quorum()
                            .map(its -> "w=" + table.replicas(its.w()))
                            .orElseGet(() -> TableOptions.word(table.ack())),
                    table.quorum()
                            .map(its -> "r=" + table.replicas(its.r()))
                            .orElseGet(() -> TableOptions.word(table.read())),
                    table.quorum()
                            .map(its -> TableOptions.word(its.conflict()))
                            .orElseGet(() -> TableOptions.word(table.reads())),
                    TableOptions.word(table.durability()),
                    table.placement().n(),
                    TableOptions.word(table.placement().zones()),
                    (table.placement().isWhole() ? "one, " : "") + partitions(table),
                    states.getOrDefault(table.name(), ""));
        }
        return text.toString();
    }

    private static String preset(Table table) {
        return Arrays.stream(Preset.values())
                // No preset without leaders is for table `default`, nor for one with partition=one.
                .filter(preset -> preset != Preset.AVAILABLE || table.quorum().isPresent())
                .filter(preset -> preset.table(table.name()).equals(table))
                .map(TableOptions::word)
                .findFirst()
                .orElse("");
    }

    /// The tables with the same partitions: one transaction may use all of them.
    private String partitions(Table table) {
        if (table.quorum().isPresent()) return "its own";
        PlacementClass placement = table.placement();
        Table first = tables.stream()
                .filter(other -> isIn(placement, other))
                .findFirst()
                .orElseThrow();
        long count = tables.stream().filter(other -> isIn(placement, other)).count();
        if (count == 1) return "its own";
        if (!first.equals(table)) return "those of " + first.name();
        return tables.stream()
                .filter(other -> isIn(placement, other) && !other.equals(table))
                .map(Table::name)
                .limit(2)
                .collect(Collectors.joining(" ", "shared with ", count > 3 ? " ..." : ""));
    }

    private static boolean isIn(PlacementClass placement, Table table) {
        return table.quorum().isEmpty() && table.placement().equals(placement);
    }
}
