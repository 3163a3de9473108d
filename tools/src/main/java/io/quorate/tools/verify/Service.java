package io.quorate.tools.verify;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/// The times at which the operations of one workload have ended. Times are microseconds since the start. Thread-safe.
final class Service {
    /// A time without any successful operation.
    record Gap(long from, long micros) {}

    private static final int REASONS_MAX = 50;
    private static final int REASON_LENGTH = 200;

    private final List<Long> successes = new ArrayList<>();
    private final List<Long> failures = new ArrayList<>();
    private final Map<String, Long> reasons = new TreeMap<>();

    /// The first reason of each form. Figures and addresses would make each reason another one.
    private final Map<String, String> examples = new TreeMap<>();

    synchronized void succeeded(LongSupplier clock) {
        successes.add(clock.getAsLong());
    }

    synchronized void failed(long at, IOException failure) {
        failures.add(at);
        String text = String.valueOf(failure.getMessage());
        String reason = text.substring(0, Math.min(text.length(), REASON_LENGTH));
        String form = reason.replaceAll("[0-9]+", "");
        if (examples.size() < REASONS_MAX) examples.putIfAbsent(form, reason);
        reasons.merge(examples.getOrDefault(form, "others"), 1L, Long::sum);
    }

    synchronized List<Long> successes() {
        return List.copyOf(successes);
    }

    synchronized int successCount() {
        return successes.size();
    }

    synchronized List<Long> failures() {
        return List.copyOf(failures);
    }

    synchronized Map<String, Long> reasons() {
        return new TreeMap<>(reasons);
    }

    /// The gaps of a least length, up to the end of the run.
    synchronized List<Gap> gaps(long microsMin, long end) {
        List<Gap> gaps = new ArrayList<>();
        for (int i = 0; i <= successes.size(); i++) {
            long from = i == 0 ? 0 : successes.get(i - 1);
            long to = i == successes.size() ? end : Math.min(end, successes.get(i));
            if (to - from >= microsMin) gaps.add(new Gap(from, to - from));
        }
        return gaps;
    }
}
