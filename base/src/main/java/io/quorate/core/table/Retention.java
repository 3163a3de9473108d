package io.quorate.core.table;

import java.util.List;
import java.util.Optional;

/// The options `changes` and `changes-bytes`: how much of its history a table keeps in its change feed.
///
/// @param millis age at which an event is deleted; 0 if the table has no feed
/// @param bytesMax bound on one copy of the events of all partitions together; beyond it the oldest are deleted
public record Retention(long millis, long bytesMax) {
    private static final long USUAL_BYTES = 10L << 30;
    private static final long BYTES_MIN = 1 << 10;

    /// The options of a table without a feed.
    public static final Retention OFF = new Retention(0, USUAL_BYTES);

    /// These options with some of them changed.
    ///
    /// @throws IllegalArgumentException if a value is invalid
    Retention changed(Optional<String> time, Optional<String> size) {
        long kept = time.map(word -> TimeWords.parse("changes", word)).orElse(millis);
        if (kept > 0) return new Retention(kept, size.map(Retention::bytesOf).orElse(bytesMax));
        if (size.isEmpty()) return OFF;
        throw new IllegalArgumentException("changes-bytes needs a feed (add a time, as in changes=24h)");
    }

    private static long bytesOf(String value) {
        return SizeWords.parse(value, BYTES_MIN, Capacity.BYTES_MAX)
                .orElseThrow(() -> new IllegalArgumentException(
                        "changes-bytes=" + value + " (must be a size from 1kib to 1024tib, as in 10gib)"));
    }

    public boolean isOff() {
        return millis == 0;
    }

    /// The options as users write them.
    public List<String> words() {
        // A day is mostly given as 24h, and users look for their own words.
        String time = "changes=" + (millis == 24 * TimeWords.HOUR ? "24h" : TimeWords.of(millis));
        return isOff() ? List.of(time) : List.of(time, "changes-bytes=" + SizeWords.of(bytesMax));
    }

    /// A line for `TABLE EXPLAIN`.
    public String explain(String table) {
        return "changes: CHANGES " + table + " returns every committed change, within " + String.join(" and ", words())
                + ". A reader that falls further behind gets CURSORLOST, and never slows a writer.";
    }
}
