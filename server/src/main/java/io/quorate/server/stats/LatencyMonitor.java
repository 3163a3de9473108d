package io.quorate.server.stats;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Events of the shards' threads that took at least `latency-monitor-threshold`, for `LATENCY`.
public final class LatencyMonitor {
    /// Events by their names in `LATENCY`. The first two are Redis's own.
    public enum Event {
        /// A command that may take long.
        COMMAND("command"),
        /// A command that Redis promises to be quick, such as `GET`.
        FAST_COMMAND("fast-command"),
        /// A sync of the commit log.
        SYNC("fsync"),
        /// Work of the shard's thread, during which nobody is served.
        TURN("turn");

        private final String text;

        Event(String text) {
            this.text = text;
        }

        /// The name that clients use.
        public String text() {
            return text;
        }
    }

    /// The longest event of one second.
    public record Sample(long unixSeconds, long millis) {}

    /// The samples of one event.
    public static final class Series {
        /// As in Redis.
        private static final int SAMPLES_MAX = 160;

        private final Event event;
        private final Deque<Sample> samples = new ArrayDeque<>();
        private long worstMillis;

        private Series(Event event) {
            this.event = event;
        }

        private synchronized void add(long unixSeconds, long millis) {
            worstMillis = Math.max(worstMillis, millis);
            Sample last = samples.peekLast();
            if (last != null && last.unixSeconds() == unixSeconds) {
                if (last.millis() >= millis) return;
                samples.removeLast();
            }
            samples.addLast(new Sample(unixSeconds, millis));
            if (samples.size() > SAMPLES_MAX) samples.removeFirst();
        }

        public Event event() {
            return event;
        }

        /// The newest samples, oldest first; at least one.
        public synchronized List<Sample> samples() {
            return List.copyOf(samples);
        }

        /// The newest sample.
        public synchronized Sample latest() {
            return samples.getLast();
        }

        /// The longest event since the last reset, even if its sample is gone.
        public synchronized long worstMillis() {
            return worstMillis;
        }
    }

    private final SortedMap<String, Series> series = new TreeMap<>();
    private volatile long thresholdNanos = Long.MAX_VALUE;

    /// Sets the shortest time of an event that is sampled.
    ///
    /// @param threshold zero for no samples
    public void configure(Duration threshold) {
        thresholdNanos = threshold.isZero() ? Long.MAX_VALUE : threshold.toNanos();
    }

    /// True if long events are sampled.
    public boolean isOn() {
        return thresholdNanos < Long.MAX_VALUE;
    }

    /// Samples an event that has ended, if it was long.
    public void took(Event event, long nanos) {
        if (nanos < thresholdNanos) return;
        long now = TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis());
        add(event, now, TimeUnit.NANOSECONDS.toMillis(nanos));
    }

    /// Adds a sample.
    public synchronized void add(Event event, long unixSeconds, long millis) {
        series.computeIfAbsent(event.text(), _ -> new Series(event)).add(unixSeconds, millis);
    }

    /// The events that have samples, ordered by name.
    public synchronized Collection<Series> all() {
        return List.copyOf(series.values());
    }

    /// The samples of an event; null if there are none.
    public synchronized @Nullable Series find(String event) {
        return series.get(event);
    }

    /// Forgets the samples of an event.
    public synchronized void reset(String event) {
        series.remove(event);
    }
}
