package io.quorate.server.command;

import io.quorate.server.stats.LatencyMonitor;
import io.quorate.server.stats.LatencyMonitor.Sample;
import java.util.List;

/// The report of `LATENCY DOCTOR`: figures of each event, and what helps against it.
final class LatencyDoctor {
    private LatencyDoctor() {}

    static String report(LatencyMonitor monitor) {
        if (monitor.all().isEmpty()) {
            return monitor.isOn()
                    ? "No event has reached latency-monitor-threshold.\n"
                    : "No events are sampled. CONFIG SET latency-monitor-threshold <milliseconds> samples those that take"
                            + " so long, or longer.\n";
        }
        var text = new StringBuilder("Events that reached latency-monitor-threshold:\n\n");
        int number = 0;
        for (LatencyMonitor.Series series : monitor.all()) {
            text.append(++number).append(". ").append(figures(series)).append('\n');
        }
        text.append("\nAdvice:\n\n");
        for (LatencyMonitor.Series series : monitor.all()) {
            text.append("- ").append(series.event().text()).append(": ");
            text.append(advice(series.event())).append('\n');
        }
        return text.toString();
    }

    private static String figures(LatencyMonitor.Series series) {
        List<Sample> samples = series.samples();
        long average = samples.stream().mapToLong(Sample::millis).sum() / samples.size();
        long deviation = samples.stream()
                        .mapToLong(sample -> Math.abs(sample.millis() - average))
                        .sum()
                / samples.size();
        long seconds = samples.getLast().unixSeconds() - samples.getFirst().unixSeconds();
        String period = samples.size() == 1 ? "" : ", one in " + seconds / (samples.size() - 1) + " s";
        return series.event().text() + ": " + samples.size() + " samples" + period + "; average " + average
                + " ms, mean deviation " + deviation + " ms, longest " + series.worstMillis() + " ms";
    }

    private static String advice(LatencyMonitor.Event event) {
        return switch (event) {
            case COMMAND ->
                "SLOWLOG GET lists slow commands with their arguments. Read and write large collections in parts, with"
                        + " SCAN, HSCAN or a range.";
            case FAST_COMMAND ->
                "These commands do little, so something held up the whole process: look for other busy processes, for"
                        + " swapping, and for a heap that is too small (quorate_process_memory in INFO memory).";
            case SYNC ->
                "The disk is slow, or other programs write to it. Give the data a disk of its own, or choose"
                        + " durability=buffered for data that may lose its last second.";
            case TURN ->
                "All clients waited meanwhile. If no command was slow at the same time, look for what held up the"
                        + " process, as for fast-command.";
        };
    }
}
