package io.quorate.server.stats;

import io.quorate.core.time.LatencyBuckets;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;

/// Requests of clients, their errors and their latency, in steps of five seconds over the last hour.
public final class RequestHistory {
    public static final int STEP_MILLIS = 5_000;
    public static final int STEPS_MAX = 720;

    /// Requests that are timed in a second, about: reading the clock twice costs a tenth of a quick one.
    private static final int TIMED_A_SECOND = 500;

    /// The figures of one step.
    public static final class Step {
        private final long[] timed = new long[LatencyBuckets.bucketCount()];
        private long requestCount;
        private long errorCount;

        public long requestCount() {
            return requestCount;
        }

        public long errorCount() {
            return errorCount;
        }

        /// The time that a share of the requests did not exceed; empty if none was timed.
        public OptionalDouble quantileMillis(double share) {
            double left = share * (double) Arrays.stream(timed).sum();
            for (int bucket = 0; bucket < timed.length; bucket++) {
                double count = (double) timed[bucket];
                // Within a bucket the times are taken to be spread evenly on a logarithmic scale.
                if (count > 0 && left <= count)
                    return OptionalDouble.of(Math.pow(2, bucket - 1 + left / count) / 1_000);
                left -= count;
            }
            return OptionalDouble.empty();
        }

        public void add(Step other) {
            requestCount += other.requestCount;
            errorCount += other.errorCount;
            for (int bucket = 0; bucket < timed.length; bucket++) timed[bucket] += other.timed[bucket];
        }

        /// Appends `| requests | errors | number of buckets | count of each |`, all as varints.
        public void encode(ByteSink sink) {
            int used = timed.length;
            while (used > 0 && timed[used - 1] == 0) used--;
            sink.putVarint(requestCount);
            sink.putVarint(errorCount);
            sink.putVarint(used);
            for (int bucket = 0; bucket < used; bucket++) sink.putVarint(timed[bucket]);
        }

        public static Step decode(ByteSource source) {
            var step = new Step();
            step.requestCount = source.getVarint();
            step.errorCount = source.getVarint();
            int used = source.getCount(1);
            for (int bucket = 0; bucket < used; bucket++)
                step.timed[Math.min(bucket, step.timed.length - 1)] += source.getVarint();
            return step;
        }
    }

    /// The steps that are over, by their numbers since 1970.
    private final NavigableMap<Long, Step> past = new TreeMap<>();

    private final LatencyBuckets times = new LatencyBuckets();
    private Step current = new Step();
    private long number;
    private long secondCount;

    /// The number of requests for which one that is timed stands, and the requests until the next.
    private long weight = 1;

    private long untilTimed;

    /// Counts a reply.
    public void answered(boolean isError) {
        current.requestCount++;
        secondCount++;
        if (isError) current.errorCount++;
    }

    /// To be asked for each request.
    ///
    /// @return true if it is to be timed
    public boolean wantsTime() {
        if (--untilTimed > 0) return false;
        // At random, so that no rhythm of a client hides some of its commands.
        untilTimed = weight == 1 ? 1 : ThreadLocalRandom.current().nextLong(1, 2 * weight);
        return true;
    }

    /// Takes the time from reading a request to its reply.
    public void took(long nanos) {
        times.record(nanos, weight);
        long micros = Math.max(1, nanos / 1_000);
        current.timed[Math.min(Long.SIZE - Long.numberOfLeadingZeros(micros - 1), current.timed.length - 1)] += weight;
    }

    /// The times of all requests since the start, estimated.
    public LatencyBuckets times() {
        return times;
    }

    /// To be called once a second.
    public void tick(long wallMillis) {
        weight = 1 + secondCount / TIMED_A_SECOND;
        untilTimed = Math.min(untilTimed, 2 * weight);
        secondCount = 0;
        long now = wallMillis / STEP_MILLIS;
        if (now == number) return;
        if (number != 0) past.put(number, current);
        current = new Step();
        number = now;
        past.tailMap(now, true).clear(); // the clock was set back
        past.headMap(now - STEPS_MAX, false).clear();
    }

    /// The steps behind a number that are over.
    public SortedMap<Long, Step> after(long known) {
        return new TreeMap<>(past.tailMap(known, false));
    }

    /// The sums of the steps behind a number that are over in all of some histories.
    public static SortedMap<Long, Step> after(long known, List<RequestHistory> all) {
        SortedMap<Long, Step> sums = new TreeMap<>();
        for (RequestHistory each : all)
            each.after(known)
                    .forEach((number, step) ->
                            sums.computeIfAbsent(number, _ -> new Step()).add(step));
        // Not a view, which would throw when it is asked about later steps.
        sums.tailMap(all.stream().mapToLong(each -> each.number).min().orElseThrow())
                .clear();
        return sums;
    }
}
