package io.quorate.bench.figures;

import io.quorate.core.report.TextTable;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;

/// Runs a [Benchmark]: alternates the windows of its stores, collects the readings, and prints the report.
public final class Runner {
    /// Measures one window of one store. Rounds are numbered from 0.
    public interface Window {
        Sample measure(int round) throws IOException, InterruptedException;
    }

    private final String launcher;
    private final Path folder;
    private final boolean isMarkdown;
    private final PrintStream out;
    private final PrintStream progress;
    private final ReadingTable readings = new ReadingTable();
    private final Set<String> notes = new LinkedHashSet<>();
    private final List<TextTable> details = new ArrayList<>();
    private boolean hasFailed;

    /// @param launcher path of the script `quorate`
    /// @param folder folder of the stores' data; decides which disk is measured
    /// @param isMarkdown whether to print Markdown instead of columns for a terminal
    /// @param out receives the report at the end, so that it can be redirected to a file
    /// @param progress receives a line for each step
    public Runner(String launcher, Path folder, boolean isMarkdown, PrintStream out, PrintStream progress) {
        this.launcher = launcher;
        this.folder = folder;
        this.isMarkdown = isMarkdown;
        this.out = out;
        this.progress = progress;
    }

    public String launcher() {
        return launcher;
    }

    public Path folder() {
        return folder;
    }

    /// Runs a benchmark and prints its report. If a store fails, the results so far are printed.
    ///
    /// @return whether no target was missed and no reply was an error
    public boolean run(Benchmark benchmark) throws IOException, InterruptedException {
        try {
            benchmark.run();
        } finally {
            if (hasFailed || !details.isEmpty() || !readings().isEmpty()) print();
        }
        return !hasFailed && readings.isGood();
    }

    /// Measures the rates of some stores in turn, so that disturbances by other processes affect all of them.
    ///
    /// @param stores by their names; the first one is judged
    public List<Reading> compare(String row, Rounds rounds, SequencedMap<String, Window> stores, List<Aim> aims)
            throws IOException, InterruptedException {
        Rounds.Window<Map.Entry<String, Window>, Sample, InterruptedException> window = (store, round) -> {
            Sample sample = store.getValue().measure(round);
            progress(new Reading(row, store.getKey(), Reading.RATE, List.of(sample)));
            return sample;
        };
        // The interval of the first target's figure decides when the row ends.
        Aim.Figure figure = aims.stream()
                .filter(aim -> aim.peer().isPresent())
                .map(Aim::figure)
                .findFirst()
                .orElse(Aim.Figure.VALUE);
        List<Reading> all = new ArrayList<>();
        rounds.alternate(stores.entrySet(), window, figure.ofSample)
                .forEach((store, samples) -> all.add(new Reading(row, store.getKey(), Reading.RATE, samples)));
        for (Reading reading : all) readings.add(reading, aims);
        return all;
    }

    /// Adds a line to the table.
    ///
    /// @param aims count only with the first reading of a row
    public void add(Reading reading, Aim... aims) {
        progress(reading);
        readings.add(reading, List.of(aims));
    }

    /// Adds a row with a single figure of Quorate.
    public void add(String row, double value, String unit, Aim... aims) {
        add(Reading.of(row, Reading.QUORATE, unit, List.of(value)), aims);
    }

    /// Adds a table whose columns are not those of readings. It is printed before them.
    public void add(TextTable table) {
        details.add(table);
    }

    /// Adds a line to the head of the report, such as a version or a store that is left out.
    public void note(String line) {
        if (notes.add(line)) progress(line);
    }

    /// Notes a failure after which the benchmark goes on.
    public void fail(String line) {
        hasFailed = true;
        note(line);
    }

    public void progress(String line) {
        progress.println(line);
    }

    private void progress(Reading reading) {
        double p99 = reading.median(Sample::p99Micros);
        progress(reading.row() + ", " + reading.store() + ": " + reading.text()
                + (Double.isNaN(p99) ? "" : ", p99 " + Figures.millis(p99) + " ms")
                + (reading.errors().isEmpty() ? "" : "; ERRORS " + reading.errors()));
    }

    public List<Reading> readings() {
        return readings.readings();
    }

    private void print() throws IOException {
        String bullet = isMarkdown ? "- " : "  ";
        out.println("\n" + bullet + "machine: " + Machine.describe(folder));
        for (String line : notes) out.println(bullet + line);
        details.forEach(this::print);
        if (readings().isEmpty()) return;
        print(readings.table());
        out.print("\n" + readings.remarks());
    }

    private void print(TextTable table) {
        out.print("\n" + (isMarkdown ? table.markdown() : table + "\n"));
    }
}
