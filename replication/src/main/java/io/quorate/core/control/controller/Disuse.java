package io.quorate.core.control.controller;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Placement;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Tracks since when no table has needed a placement, as seen by one controller. A table that is dropped and soon
/// created again thereby finds its partitions. A placement that was made for a refused definition is not kept.
final class Disuse {
    private final Map<Integer, Long> sinceNanos = new TreeMap<>();
    /// The placements that have held the keys of a table.
    private final Set<Integer> served = new TreeSet<>();

    void observe(long now, Metadata metadata) {
        sinceNanos.keySet().retainAll(metadata.placements().byId().keySet());
        served.retainAll(metadata.placements().byId().keySet());
        for (Placement placement : metadata.placements().byId().values()) {
            int id = placement.id();
            if (metadata.tables().use(placement.of())) sinceNanos.remove(id);
            else sinceNanos.putIfAbsent(id, now);
            if (!served.contains(id) && metadata.tables().lieIn(placement.of())) served.add(id);
        }
    }

    /// How long a placement has not been needed; 0 if it is needed, and for ever if it has never served.
    long nanos(int placement, long now) {
        Long since = sinceNanos.get(placement);
        if (since == null) return 0;
        return served.contains(placement) ? now - since : Long.MAX_VALUE;
    }
}
