package io.quorate.jobs.run;

import java.util.Locale;

/// The figures of a part of a job, as Spark's tasks report them.
///
/// @param readRows rows from files and tables; a row that is read twice counts twice
/// @param readBytes bytes from files and tables
/// @param shuffledRows rows that tasks wrote for other tasks
/// @param shuffledBytes their bytes, compressed
/// @param broadcastBytes compressed bytes sent to each executor: the small sides of joins, and the code of tasks
/// @param writtenRows rows written to files
/// @param nanos time on the wall clock
public record Figures(
        long readRows,
        long readBytes,
        long shuffledRows,
        long shuffledBytes,
        long broadcastBytes,
        long writtenRows,
        long nanos) {
    /// The figures of the work since an earlier reading.
    public Figures minus(Figures earlier) {
        return new Figures(
                readRows - earlier.readRows,
                readBytes - earlier.readBytes,
                shuffledRows - earlier.shuffledRows,
                shuffledBytes - earlier.shuffledBytes,
                broadcastBytes - earlier.broadcastBytes,
                writtenRows - earlier.writtenRows,
                nanos - earlier.nanos);
    }

    /// The time, such as `1.5 s`.
    public String time() {
        return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    }

    /// The figures in one line.
    public String line() {
        String size = readBytes == 0 ? "" : " (" + bytes(readBytes) + ")";
        String read = readRows == 0 ? "" : "read " + count(readRows, "row") + size + ", ";
        String broadcast = broadcastBytes == 0 ? "" : ", broadcast " + bytes(broadcastBytes);
        return read + "shuffled " + bytes(shuffledBytes) + broadcast + ", in " + time();
    }

    /// A number such as `1,200`.
    public static String count(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    /// A number of things, such as `1 row` or `1,200 rows`.
    public static String count(long count, String noun) {
        return count(count) + " " + noun + (count == 1 ? "" : "s");
    }

    /// A size in decimal units, such as `1.5 MB`.
    public static String bytes(long bytes) {
        if (bytes < 1_000) return bytes + " B";
        if (bytes < 1_000_000) return String.format(Locale.ROOT, "%.1f kB", bytes / 1e3);
        if (bytes < 1_000_000_000) return String.format(Locale.ROOT, "%.1f MB", bytes / 1e6);
        return String.format(Locale.ROOT, "%.1f GB", bytes / 1e9);
    }
}
