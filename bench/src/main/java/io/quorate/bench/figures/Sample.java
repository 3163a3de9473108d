package io.quorate.bench.figures;

import io.quorate.bench.load.LoadResult;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The measurements of one store in one window. A figure that was not measured is NaN.
///
/// @param value in the unit of its [Reading]; under a load, operations per second
/// @param cpuSecondsPerMillion CPU time of the store's servers for a million operations
/// @param generatorShare processor time of the load generator, in cores, 0 to 1
/// @param othersCores processor time of all other processes, in cores
/// @param errors errors and their counts; a sample with errors meets no target
/// @param threads `cpuSecondsPerMillion` by the names of threads; empty if that was not measured
public record Sample(
        double value,
        LoadResult.Latency latency,
        double cpuSecondsPerMillion,
        double generatorShare,
        double othersCores,
        SortedMap<String, Long> errors,
        SortedMap<String, Double> threads) {
    /// Processor time of other processes, in cores, above which a row says more about them than about the servers.
    private static final double OTHERS_CORES_MAX = 0.25;

    private static final double NONE = Double.NaN;

    /// @param serverCpu CPU time of the server in the window
    /// @param threadShares shares of that time, 0 to 1, by the names of threads
    /// @param machineCpu CPU time of everything on the machine in the window
    static Sample of(LoadResult load, Duration serverCpu, Map<String, Double> threadShares, Duration machineCpu) {
        SortedMap<String, Long> errors = new TreeMap<>(load.errors());
        // All keys were written before, so a read that finds nothing has found a lost write.
        if (load.absent() > 0) errors.put("keys that were written and are missing", load.absent());
        double cpu = seconds(serverCpu) * 1e6 / load.operations();
        SortedMap<String, Double> threads = new TreeMap<>();
        threadShares.forEach((name, share) -> threads.put(name, share * cpu));
        double others = seconds(machineCpu.minus(serverCpu).minus(load.processCpu())) / seconds(load.elapsed());
        return new Sample(
                load.operationsPerSecond(),
                load.latency(),
                cpu,
                load.coreShare(),
                Math.max(0, others),
                errors,
                threads);
    }

    public static Sample of(double value) {
        return of(value, NONE, Map.of());
    }

    /// A sample without latencies.
    public static Sample of(double value, double cpuSecondsPerMillion, Map<String, Long> errors) {
        var latency = new LoadResult.Latency(NONE, NONE, NONE, NONE);
        return new Sample(value, latency, cpuSecondsPerMillion, NONE, NONE, new TreeMap<>(errors), new TreeMap<>());
    }

    /// The sample of a failed measurement, with the reason.
    public static Sample failed(String why) {
        return of(0, NONE, Map.of(why, 1L));
    }

    public double p99Micros() {
        return latency.p99Micros();
    }

    /// True if other processes disturbed the measurement.
    public boolean isDisturbed() {
        return othersCores > OTHERS_CORES_MAX;
    }

    public static double seconds(Duration duration) {
        return duration.toNanos() / 1e9;
    }
}
