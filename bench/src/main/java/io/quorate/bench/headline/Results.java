package io.quorate.bench.headline;

import io.quorate.bench.figures.Estimate;
import io.quorate.bench.figures.Figures;
import io.quorate.bench.figures.Reading;
import io.quorate.bench.figures.Sample;
import io.quorate.core.report.TextTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The readings of a run, and their tables in Markdown.
record Results(List<Reading> readings) {
    /// @throws IOException if a published figure of the section is missing, or a request for it has failed
    void check(Section section) throws IOException {
        for (Line line : section.lines()) {
            check(line, Reading.QUORATE);
            for (Peer peer : line.peers()) check(line, peer.store);
        }
    }

    private void check(Line line, String store) throws IOException {
        if (find(line, store)
                .filter(its -> its.errors().isEmpty()
                        && its.all(Sample::value).stream().allMatch(figure -> figure > 0))
                .isEmpty())
            throw new IOException("the row '" + line.row() + "' has no sound figure of " + store
                    + ": the report above has the cause. No page is changed");
    }

    /// The name of a reading's row may go on with a colon and a description.
    private Optional<Reading> find(Line line, String store) {
        return readings.stream()
                .filter(its -> (its.row() + ":").startsWith(line.row() + ":")
                        && its.store().equals(store))
                .findFirst();
    }

    private Reading own(Line line) {
        return find(line, Reading.QUORATE).orElseThrow();
    }

    private Reading of(Line line, Peer peer) {
        return find(line, peer.store).orElseThrow();
    }

    /// Quorate's figure over that of a peer.
    Estimate ratio(Line line, Peer peer) {
        return own(line).over(of(line, peer), Sample::value);
    }

    /// All figures of a section. Latency and processor time are those of Quorate, then of each peer.
    String table(Section section) {
        boolean hasCosts = section != Section.APPLICATIONS;
        var table = hasCosts
                ? new TextTable("load", "Quorate", "compared", "p99, ms", "CPU, µs")
                : new TextTable("load", "Quorate", "compared");
        for (Line line : section.lines()) {
            List<String> cells = new ArrayList<>(
                    List.of(line.title(), line.unit().of(own(line).value()), compared(line)));
            if (hasCosts) {
                cells.add(ofAll(line, its -> Figures.millis(its.median(Sample::p99Micros))));
                cells.add(ofAll(line, its -> Figures.figure("%.1f", its.median(Sample::cpuSecondsPerMillion))));
            }
            table.add(cells.toArray());
        }
        return table.markdown();
    }

    private String ofAll(Line line, Function<Reading, String> figure) {
        if (!line.isRate()) return "-";
        return Stream.concat(Stream.of(own(line)), line.peers().stream().map(peer -> of(line, peer)))
                .map(figure)
                .collect(Collectors.joining(" / "));
    }

    /// Of each section the first line, the best and the worst rate, and all that is no rate. So no weak row is left
    /// out.
    String summary() {
        var table = new TextTable("setup", "load", "Quorate", "compared");
        for (Section section : Section.values()) {
            List<Line> ranked = section.lines().stream()
                    .filter(Line::isRate)
                    .sorted(Comparator.comparingDouble(
                            line -> ratio(line, line.peers().getFirst()).value()))
                    .toList();
            List<Line> chosen = List.of(section.lines().getFirst(), ranked.getFirst(), ranked.getLast());
            for (Line line : section.lines()) {
                if (chosen.contains(line) || !line.isRate())
                    table.add(
                            section.title,
                            line.title(),
                            line.unit().of(own(line).value()),
                            compared(line));
            }
        }
        return table.markdown();
    }

    private String compared(Line line) {
        return line.peers().stream()
                .map(peer -> line.isRate()
                        ? times(line, peer) + ratio(line, peer).interval()
                        : peer.title + ": " + line.unit().of(of(line, peer).value()))
                .collect(Collectors.joining("; "));
    }

    String times(Line line, Peer peer) {
        double ratio = ratio(line, peer).value();
        return Figures.figure(ratio < 2 ? "%.2f x " : "%.1f x ", ratio) + peer.title;
    }
}
