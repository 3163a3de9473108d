package io.quorate.spark.write;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.spark.value.Misfit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/// Gives entries of streams their ids: the millisecond of their time, and a number within it. The entries of one
/// millisecond are sorted by their content, so each run gives them the same ids.
final class EntryIds {
    /// @param number the second part of the id that the entry brings along; -1 if it has none
    private record Entry(Change change, long micros, long number) {}

    private static final Comparator<Entry> ORDER = Comparator.comparingLong(Entry::number)
            .thenComparingLong(Entry::micros)
            .thenComparing(
                    entry -> entry.change().arguments().toArray(byte[][]::new),
                    (one, other) -> Arrays.compare(one, other, Arrays::compareUnsigned));

    /// Bounds of the entries of one stream and millisecond, which are in memory together.
    private static final int GROUP_ENTRIES_MAX = 200_000;

    private static final long GROUP_BYTES_MAX = 64 << 20;

    private final Sink sink;
    private long groupBytes;
    /// The entries of one stream and millisecond.
    private final List<Entry> group = new ArrayList<>();

    EntryIds(Sink sink) {
        this.sink = sink;
    }

    /// Takes entries in the order of their keys and times.
    ///
    /// @param id empty if the entry has none yet
    void add(Change change, long micros, String id) {
        if (!group.isEmpty()) {
            Entry first = group.get(0);
            if (first.micros() / 1000 != micros / 1000
                    || !Arrays.equals(first.change().key(), change.key())) flush();
        }
        String start = micros / 1000 + "-";
        if (!id.isEmpty()
                && !(id.startsWith(start) && id.substring(start.length()).matches("\\d{1,18}"))) {
            throw new IllegalArgumentException("key " + Misfit.quote(change.key()) + ": '" + id
                    + "' is no id for the time of its entry (must be " + start + "N)");
        }
        groupBytes += change.byteCount();
        if (group.size() == GROUP_ENTRIES_MAX || !group.isEmpty() && groupBytes > GROUP_BYTES_MAX) {
            throw new IllegalArgumentException("key " + Misfit.quote(change.key()) + ": more than " + GROUP_ENTRIES_MAX
                    + " entries or " + (GROUP_BYTES_MAX >> 20) + " MiB have the millisecond " + micros / 1000
                    + "; give event-time a column with finer times");
        }
        group.add(new Entry(change, micros, id.isEmpty() ? -1 : Long.parseLong(id.substring(start.length()))));
    }

    void flush() {
        group.sort(ORDER);
        long next = 0;
        for (Entry entry : group) {
            long millis = entry.micros() / 1000;
            if (millis == 0) next = Math.max(next, 1); // 0-0 is no id
            long number = entry.number() < 0 ? next : entry.number();
            String id = millis + "-" + number;
            Change change = entry.change();
            if (number < next) {
                throw new IllegalArgumentException(
                        "key " + Misfit.quote(change.key()) + ": two rows have the id " + id);
            }
            next = number + 1;
            var arguments = new ArrayList<>(List.of(id.getBytes(UTF_8)));
            arguments.addAll(change.arguments());
            sink.add(new Change(change.key(), arguments, List.of(), change.expiry()));
        }
        group.clear();
        groupBytes = 0;
    }
}
