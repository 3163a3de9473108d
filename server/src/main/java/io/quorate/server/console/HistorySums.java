package io.quorate.server.console;

import io.quorate.server.stats.RequestHistory;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/// The sum of the request histories of all nodes over the last hour, by the clock of this node.
final class HistorySums {
    /// Time after the end of a step in which all nodes close it.
    private static final long CLOSING_MILLIS = 1_500;

    /// The newest step of a node that is in the sums.
    ///
    /// @param number by that node's clock
    /// @param rate its requests a second
    record LastStep(long number, double rate) {
        static final LastStep NONE = new LastStep(0, 0);
    }

    private final NavigableMap<Long, RequestHistory.Step> sums = new TreeMap<>();

    /// The first step that some nodes may not have reported yet.
    private long openStep;

    /// Adds the steps of a node that come after `known`.
    ///
    /// @param itsMillis the clock of that node
    LastStep add(LastStep known, SortedMap<Long, RequestHistory.Step> steps, long itsMillis, long nowMillis) {
        // The steps of a node whose clock is far off are moved to this node's time.
        long shift = (nowMillis - itsMillis) / RequestHistory.STEP_MILLIS;
        long last = known.number();
        double rate = known.rate();
        for (Map.Entry<Long, RequestHistory.Step> step : steps.tailMap(last + 1).entrySet()) {
            sums.computeIfAbsent(step.getKey() + shift, _ -> new RequestHistory.Step())
                    .add(step.getValue());
            last = step.getKey();
            rate = (double) step.getValue().requestCount() * 1_000 / RequestHistory.STEP_MILLIS;
        }
        long now = nowMillis / RequestHistory.STEP_MILLIS;
        sums.headMap(now - RequestHistory.STEPS_MAX, false).clear();
        // Either clock may have been set back.
        sums.tailMap(now, false).clear();
        return new LastStep(Math.min(last, itsMillis / RequestHistory.STEP_MILLIS), rate);
    }

    /// Notes that the nodes have answered a question of that time, or have taken too long.
    void surveyed(long askedMillis) {
        openStep = (askedMillis - CLOSING_MILLIS) / RequestHistory.STEP_MILLIS;
    }

    /// The sums of the steps that all nodes have closed.
    SortedMap<Long, RequestHistory.Step> closed() {
        return sums.headMap(openStep, false);
    }
}
