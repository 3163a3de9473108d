package io.quorate.bench.scale;

/// The work of the busiest node in each respect, for one of the writes that a node gets on average.
///
/// @param cpuMicros processor time of all its threads
/// @param threadMicros that of the busiest thread of any node
/// @param thread the name of that thread
/// @param frames that the node sends, as are the bytes
public record Usage(
        int nodeCount,
        double cpuMicros,
        double threadMicros,
        String thread,
        double frames,
        double bytes,
        double syncs) {
    /// The writes a second at which the busiest node would use one core.
    double capacity() {
        return nodeCount * 1e6 / cpuMicros;
    }
}
