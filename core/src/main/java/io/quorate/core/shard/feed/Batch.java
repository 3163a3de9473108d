package io.quorate.core.shard.feed;

import io.quorate.core.store.FeedRows.Place;
import java.util.List;
import java.util.function.Predicate;

/// The events that a reader gets at once.
///
/// @param next the place at which it goes on
/// @param newest the highest stamp of an event that a partition has told of, selected or not
record Batch(List<Event> events, Place next, long newest) {
    /// Bytes after which a batch ends. It has at least one event.
    static final int BYTES_MAX = 4 << 20;

    /// The first of some events. It ends inside a stamp only if it has no other.
    ///
    /// @param all in order, and complete up to `end`
    static Batch of(List<Event> all, Place end, int countMax, long newest) {
        int count = 0;
        for (long bytes = 0; count < Math.min(all.size(), countMax) && bytes < BYTES_MAX; count++)
            bytes += all.get(count).weight();
        Place next = count < all.size() ? all.get(count).place() : end;
        int whole = count;
        while (whole > 0 && all.get(whole - 1).place().stamp() == next.stamp()) whole--;
        return whole == 0
                ? new Batch(all.subList(0, count), next, newest)
                : new Batch(all.subList(0, whole), Place.before(next.stamp()), newest);
    }

    /// The part in front of the stamp of the first event that meets a condition; this batch if no event does.
    Batch before(Predicate<Event> condition) {
        Event first = events.stream().filter(condition).findFirst().orElse(null);
        if (first == null) return this;
        Place end = Place.before(first.place().stamp());
        return new Batch(
                events.stream().takeWhile(event -> event.place().isBefore(end)).toList(), end, newest);
    }
}
