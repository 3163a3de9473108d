package io.quorate.server.stats;

/// Current rates of a node, from one sample a second.
///
/// @param commands commands per second
/// @param input bytes received from clients per second
/// @param output bytes sent to clients per second
public record Rates(Rate commands, Rate input, Rate output) {
    public Rates() {
        this(new Rate(), new Rate(), new Rate());
    }

    /// Takes a sample of each counter.
    public void sample(CommandStats stats, Traffic traffic, long nowNanos) {
        commands.sample(stats.total(), nowNanos);
        input.sample(traffic.inputBytes(), nowNanos);
        output.sample(traffic.outputBytes(), nowNanos);
    }
}
