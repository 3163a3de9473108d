package io.quorate.bench.single;

import io.quorate.bench.single.SingleNodeRow.Command;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/// A line of the table of costs: the throughput that a load loses to TLS, or to the rules of a user.
///
/// @param percentMax the target; empty for none
record CostRow(String name, Feature feature, Command command, int pipeline, OptionalDouble percentMax) {
    static final int CONNECTIONS = 64;

    /// The feature whose cost is measured.
    enum Feature {
        TLS(35),
        ACL(1);

        private final double percentMax;

        Feature(double percentMax) {
            this.percentMax = percentMax;
        }

        /// The row with pipelines has no target. It shows the cost where system calls hide least of it.
        private Stream<CostRow> rows() {
            var aim = OptionalDouble.of(percentMax);
            return Stream.of(
                    new CostRow(this + " GET 64", this, Command.GET, 1, aim),
                    new CostRow(this + " SET buffered 64", this, Command.SET, 1, aim),
                    new CostRow(this + " GET 64 pipeline 16", this, Command.GET, 16, OptionalDouble.empty()));
        }
    }

    /// True for a part of [SingleNodeOptions#only] that asks for these rows: it begins with the name of a feature.
    static boolean isAskedBy(String part) {
        return Stream.of(Feature.values())
                .anyMatch(feature -> part.toUpperCase(Locale.ROOT).startsWith(feature.name()));
    }

    /// The rows whose names begin with one of the parts. A whole name selects only its row.
    ///
    /// @throws IllegalArgumentException if a part matches no row
    static List<CostRow> select(List<String> parts) {
        List<CostRow> all = Stream.of(Feature.values()).flatMap(Feature::rows).toList();
        List<CostRow> asked =
                parts.stream().flatMap(part -> named(all, part).stream()).toList();
        return all.stream().filter(asked::contains).toList();
    }

    private static List<CostRow> named(List<CostRow> all, String part) {
        List<CostRow> rows = all.stream()
                .filter(row -> row.name.regionMatches(true, 0, part, 0, part.length()))
                .toList();
        if (rows.isEmpty()) {
            throw new IllegalArgumentException("no row is called " + part + "; there are: "
                    + String.join(", ", all.stream().map(CostRow::name).toList()));
        }
        return rows.getFirst().name.equalsIgnoreCase(part) ? List.of(rows.getFirst()) : rows;
    }
}
