package io.quorate.core.membership;

import java.util.List;

/// The wall clocks of the other nodes, measured against this node's monotonic clock. So a jump of this node's wall
/// clock changes none of them.
///
/// @param nodeCount number of all nodes but other spares, including this one; 0 while the members are unknown
/// @param heard one span for each node that was heard lately
public record PeerClocks(int nodeCount, List<Span> heard) {
    /// The peers of a single node.
    public static final PeerClocks NONE = new PeerClocks(1, List.of());

    /// Bounds of a wall clock minus this node's monotonic clock.
    ///
    /// @param highMicros [#UNBOUNDED] until a heartbeat has made the round trip
    public record Span(long lowMicros, long highMicros) {
        public static final long UNBOUNDED = Long.MAX_VALUE;

        /// True if the clock may lie within `allowedMicros` of an offset. Without an upper bound, the heartbeat is
        /// taken to have had no delay.
        public boolean agreesWith(long offsetMicros, long allowedMicros) {
            long high = highMicros == UNBOUNDED ? lowMicros : highMicros;
            return offsetMicros >= lowMicros - allowedMicros && offsetMicros <= high + allowedMicros;
        }
    }
}
