package io.quorate.client;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The time up to which a table is complete: every write stamped at or before it is committed.
///
/// @param time empty if none is known yet
/// @param waitsFor the partitions or nodes that hold the watermark back, with the reasons; empty if it moves
public record Watermark(Optional<Instant> time, List<String> waitsFor) {
    static Watermark of(Reply reply) {
        Optional<Instant> time = reply.get("watermark").isNil()
                ? Optional.empty()
                : Optional.of(Instant.ofEpochMilli(reply.get("time-ms").number()));
        return new Watermark(time, reply.get("waits-for").texts());
    }

    /// True if no write at or before an instant can still appear.
    public boolean covers(Instant instant) {
        return time.isPresent() && !time.get().isBefore(instant);
    }
}
