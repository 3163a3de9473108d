package io.quorate.tools.plan;

import io.quorate.core.report.ScalabilityLaw;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The processor time of requests, from the rows of benchmarks.
final class Costs {
    /// The rows that matter.
    enum Row {
        SINGLE_READ("GET 64", 21),
        SINGLE_SYNCED("SET fsync 64", 36.8),
        SINGLE_BUFFERED("SET buffered 64", 30),
        READ("read 64 plain port", 61.7),
        SYNCED("write 64", 126),
        BUFFERED("buffered write 64", 94);

        private final String title;

        /// The processor time for one request in µs, as `bench headline` has measured it on two cores.
        private final double published;

        Row(String title, double published) {
            this.title = title;
            this.published = published;
        }

        String title() {
            return title;
        }
    }

    private static final String COLUMN = "CPU s/M";
    private static final long BYTES_MAX = 64 << 20;

    /// The fit in docs/operate/scale.md.
    private static final ScalabilityLaw PUBLISHED = new ScalabilityLaw(0.901, 0.00293, 0);

    private Optional<ScalabilityLaw> fit = Optional.empty();
    private final Map<Row, Double> measured = new EnumMap<>(Row.class);

    /// Reads the output of `bench single`, `bench cluster` and `bench scale`, as text or as Markdown.
    Costs(List<Path> files) throws IOException {
        for (Path file : files) {
            if (Files.isDirectory(file))
                throw new IOException(file + " is a folder (--bench takes the output of quorate bench)");
            byte[] bytes;
            try (InputStream in = Files.newInputStream(file)) {
                bytes = in.readNBytes((int) BYTES_MAX);
            }
            boolean isWide = bytes.length > 1 && (bytes[0] & 0xfe) == 0xfe && (bytes[1] & 0xfe) == 0xfe;
            String text = new String(bytes, isWide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
            Optional<ScalabilityLaw> its = ScalabilityLaw.parse(text);
            if (its.isPresent()) fit = its;
            if (read(text) > 0 || its.isPresent()) continue;
            throw new IOException(file
                    + " has no fit of `quorate bench scale`, and none of these rows of `quorate bench single` and `quorate bench cluster`: "
                    + Stream.of(Row.values()).map(Row::title).collect(Collectors.joining(", ")));
        }
    }

    /// @return the number of rows that were found
    private int read(String text) {
        List<String> heads = List.of();
        int count = 0;
        for (String line : text.lines().toList()) {
            List<String> cells =
                    List.of(line.replaceAll("^[\\s|\uFEFF]+|[\\s|]+$", "").split(" *\\| *| {2,}|\t", -1));
            if (cells.contains(COLUMN)) heads = cells;
            // Quorate has a line of its own, or in a table without stores the last such column.
            int column = heads.lastIndexOf(COLUMN);
            if (column < 0
                    || cells.size() <= column
                    || heads.contains("store") && !cells.get(1).equals("quorate")) continue;
            for (Row row : Row.values()) {
                if (!row.title.equals(cells.getFirst()) || !cells.get(column).matches("[0-9]{1,6}(\\.[0-9]+)?"))
                    continue;
                measured.put(row, Double.parseDouble(cells.get(column)));
                count++;
            }
        }
        return count;
    }

    /// Microseconds of all nodes for one request.
    double micros(Row row) {
        return measured.getOrDefault(row, row.published);
    }

    /// The gain of more nodes.
    ScalabilityLaw scalability() {
        return fit.orElse(PUBLISHED);
    }

    boolean isScalabilityMeasured() {
        return fit.isPresent();
    }

    boolean isMeasured(Row row) {
        return measured.containsKey(row);
    }
}
