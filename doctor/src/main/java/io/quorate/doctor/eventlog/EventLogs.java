package io.quorate.doctor.eventlog;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.ProviderNotFoundException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipException;

/// Finds and reads the event logs at a path: a file, the folder of a rolling log, a folder of logs, or a zip file as
/// Spark's history server offers it.
public final class EventLogs {
    /// A file of a rolling log, with its number.
    private static final Pattern ROLLED = Pattern.compile("events_([0-9]{1,18})_.*");

    /// An older file of a rolling log of Databricks, with its time. The newest file is [#NEWEST].
    private static final Pattern DATED = Pattern.compile("eventlog-[0-9]{4}-[0-9]{2}-[0-9]{2}--[0-9].*");

    private static final String NEWEST = "eventlog";

    private static final byte[] ZIP_MAGIC = {'P', 'K', 3, 4};
    /// Levels of folders that are searched: a folder of logs within a zip file has two.
    private static final int DEPTH_MAX = 3;

    private final Consumer<Run> runs;
    private final Consumer<IOException> skipped;
    private int runCount;

    private EventLogs(Consumer<Run> runs, Consumer<IOException> skipped) {
        this.runs = runs;
        this.skipped = skipped;
    }

    /// Reads all logs at a path, in the order of their names.
    ///
    /// @param runs receives at least one run
    /// @param skipped receives the failure of each entry of a folder that cannot be read as a log
    /// @throws IOException with the file and the line, if there is no log with a finished task
    public static void read(Path path, Consumer<Run> runs, Consumer<IOException> skipped) throws IOException {
        var logs = new EventLogs(runs, skipped);
        String name = Printable.line(path.toString());
        if (name.matches("[a-z0-9]{2,}:/.*") && !Files.exists(path)) {
            throw new IOException(name + ": not a local path: copy the log to this machine, and give its plain path");
        }
        logs.readAny(path, name, 0);
        if (logs.runCount == 0) throw new IOException(name + ": has no event log of Spark with a finished task");
    }

    private void readAny(Path path, String name, int depth) throws IOException {
        if (depth > DEPTH_MAX) throw new IOException(name + ": lies too deep in folders");
        if (Files.isDirectory(path)) readFolder(path, name, depth);
        else if (isZip(path)) readZip(path, name, depth);
        else readLog(List.of(path), name, false);
    }

    private static boolean isZip(Path file) throws IOException {
        if (!Files.isRegularFile(file)) return false; // a pipe can be read only once
        try (InputStream bytes = Files.newInputStream(file)) {
            return Arrays.equals(bytes.readNBytes(ZIP_MAGIC.length), ZIP_MAGIC);
        }
    }

    private void readZip(Path file, String name, int depth) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(file)) {
            readFolder(zip.getPath("/"), name, depth);
        } catch (ZipException | ProviderNotFoundException damaged) {
            throw new IOException(name + ": a damaged or incomplete zip file", damaged);
        }
    }

    private void readFolder(Path folder, String name, int depth) throws IOException {
        List<Path> entries;
        try (Stream<Path> all = Files.list(folder)) {
            entries = all.filter(entry ->
                            !nameOf(entry).startsWith(".") && !nameOf(entry).equals("__MACOSX"))
                    .sorted()
                    .toList();
        }
        List<Path> rolled = rolled(entries);
        if (!rolled.isEmpty()) {
            readLog(rolled, name, true);
            return;
        }
        for (Path entry : entries) {
            try {
                readAny(entry, name + "/" + Printable.line(nameOf(entry)), depth + 1);
            } catch (IOException failure) {
                skipped.accept(failure);
            }
        }
    }

    /// The files of a rolling log, in order. A compacted file replaces all files up to its number.
    private static List<Path> rolled(List<Path> entries) {
        List<Path> files = new ArrayList<>(entries);
        files.removeIf(file -> !DATED.matcher(nameOf(file)).matches());
        if (!files.isEmpty()) {
            for (Path entry : entries) if (nameOf(entry).equals(NEWEST)) files.add(entry);
            return files;
        }
        files.addAll(entries);
        files.removeIf(file -> numberOf(file) < 0);
        files.sort(Comparator.comparingLong(EventLogs::numberOf).thenComparing(EventLogs::isCompacted));
        int first = 0;
        for (int i = 0; i < files.size(); i++) if (isCompacted(files.get(i))) first = i;
        return files.subList(first, files.size());
    }

    private static long numberOf(Path file) {
        Matcher name = ROLLED.matcher(nameOf(file));
        return name.matches() ? Long.parseLong(name.group(1)) : -1;
    }

    private static boolean isCompacted(Path file) {
        return nameOf(file).endsWith(".compact");
    }

    private static String nameOf(Path path) {
        return String.valueOf(path.getFileName());
    }

    private void readLog(List<Path> files, String name, boolean isRolling) throws IOException {
        var builder = new RunBuilder();
        long expected = 1;
        for (Path file : files) {
            String its = isRolling ? name + "/" + Printable.line(nameOf(file)) : name;
            if (isCompacted(file)) builder.caveat("The log was compacted: it lacks the jobs that had finished then.");
            else if (isRolling && numberOf(file) > expected) builder.caveat("File " + expected + " is missing.");
            expected = numberOf(file) + 1;
            if (!EventFile.read(file, its, builder::take)) builder.caveat(its + " ends within an event.");
        }
        runs.accept(builder.build(name));
        runCount++;
    }
}
