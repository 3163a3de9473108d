package io.quorate.core.control;

import java.util.Map;
import java.util.TreeMap;

/// Tracks since when no table has needed a placement, as seen by one controller. A table that is dropped and soon
/// created again thereby finds its partitions.
final class Disuse {
    private final Map<Integer, Long> sinceNanos = new TreeMap<>();

    void observe(long now, Metadata metadata) {
        sinceNanos.keySet().retainAll(metadata.placements().byId().keySet());
        for (Placement placement : metadata.placements().byId().values()) {
            if (metadata.tables().use(placement.of())) sinceNanos.remove(placement.id());
            else sinceNanos.putIfAbsent(placement.id(), now);
        }
    }

    /// How long a placement has not been needed; 0 if it is needed.
    long nanos(int placement, long now) {
        return now - sinceNanos.getOrDefault(placement, now);
    }
}
