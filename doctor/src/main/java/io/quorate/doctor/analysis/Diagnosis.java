package io.quorate.doctor.analysis;

import static io.quorate.doctor.analysis.Figures.bytes;
import static io.quorate.doctor.analysis.Figures.count;
import static io.quorate.doctor.analysis.Figures.time;

import io.quorate.doctor.eventlog.Run;
import io.quorate.doctor.eventlog.Stage;
import io.quorate.doctor.eventlog.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Everything that one run's log says about its time. Keeps no tasks, so that many runs fit into memory.
///
/// @param hasForecast false if tasks that failed or did not end took most of the time: the forecast says nothing then
/// @param findings by kind, and the heaviest of a kind first
public record Diagnosis(Outline run, Usage usage, Forecast forecast, boolean hasForecast, List<Finding> findings) {
    /// Least time worth a finding. Less is within the noise of compilers and collectors.
    private static final long LOST_MILLIS_MIN = 1_000;
    /// Divisor for the least share of a run that is worth a finding: a hundredth.
    private static final int LOST_PARTS_MAX = 100;
    /// Bytes of a task's result that may be only its metrics.
    private static final long METRICS_BYTES_MAX = 32_000;
    /// Least data sent to the driver that is worth a finding.
    private static final long COLLECTED_BYTES_MIN = 5_000_000;
    /// Most input, and most shuffled data, of a job that any one machine holds in memory.
    private static final long SMALL_BYTES_MAX = 1_000_000_000;
    /// Most time of all tasks that counts as little, however short the run: much of it is the warm-up of executors.
    private static final long SMALL_WORK_MILLIS_MAX = 30_000;
    /// Least share of the tasks' time that failures must take to be a finding.
    private static final double FAILED_SHARE_MIN = 0.02;

    /// The totals of a [Run].
    ///
    /// @param isComplete whether the run has finished, with its work done
    public record Outline(
            String source,
            String name,
            String sparkVersion,
            long millis,
            boolean isComplete,
            int cores,
            int executors,
            int stageCount,
            long taskCount,
            long inputBytes,
            long shuffleBytes,
            List<String> caveats) {}

    /// Examines a run.
    public static Diagnosis of(Run run) {
        Usage usage = Usage.of(run);
        var forecast = new Forecast(run.stages(), run.cores(), usage.driverMillis());
        List<Finding> findings = new ArrayList<>(ShuffledJoins.of(run));
        long lostMillisMin = Math.max(LOST_MILLIS_MIN, run.millis() / LOST_PARTS_MAX);
        var idle = new IdleCores(run);
        var slow = new SlowTasks(run.cores(), idle, lostMillisMin);
        for (Stage stage : run.stages()) {
            collected(stage).ifPresent(findings::add);
            ExecutorTrouble.spill(stage).ifPresent(findings::add);
            if (stage.isRetry()) continue;
            slow.of(stage).ifPresent(findings::add);
            FewTasks.of(stage, run.cores(), idle, lostMillisMin).ifPresent(findings::add);
        }
        ExecutorTrouble.lost(run).ifPresent(findings::add);
        ExecutorTrouble.garbageCollection(run, lostMillisMin).ifPresent(findings::add);
        Run.Losses losses = run.losses();
        open(losses.open()).ifPresent(findings::add);
        failed(losses, forecast).ifPresent(findings::add);
        long lostMillis = Stream.concat(
                        losses.failed().stream(), losses.open().stream().map(Run.Open::task))
                .mapToLong(Task::millis)
                .sum();
        boolean hasForecast = lostMillis <= forecast.workMillis();
        boolean isComplete = run.isFinished() && hasForecast && !losses.hasJobFailed();
        if (isComplete) small(run, forecast).ifPresent(findings::add);
        findings.sort(Comparator.comparing(Finding::kind).thenComparingLong(finding -> -finding.weight()));
        return new Diagnosis(outline(run, isComplete), usage, forecast, hasForecast, findings);
    }

    private static Outline outline(Run run, boolean isComplete) {
        return new Outline(
                run.source(),
                run.name(),
                run.sparkVersion(),
                run.millis(),
                isComplete,
                run.cores(),
                run.executors(),
                run.stages().size(),
                run.stages().stream().mapToLong(stage -> stage.tasks().size()).sum(),
                run.inputBytes(),
                run.shuffleBytes(),
                run.caveats());
    }

    private static Optional<Finding> collected(Stage stage) {
        // A broadcast passes through the driver by design. The result of a shuffle's task is a list of its blocks.
        boolean isBroadcast = stage.isBroadcast() || stage.has("BroadcastExchange");
        if (isBroadcast || stage.sum(Task::shuffleBytesWritten) > 0) return Optional.empty();
        if (stage.sum(task -> Math.max(0, task.resultBytes() - METRICS_BYTES_MAX)) < COLLECTED_BYTES_MIN) {
            return Optional.empty();
        }
        long sent = stage.sum(Task::resultBytes);
        return Optional.of(new Finding(
                Finding.Kind.COLLECT,
                sent,
                "The tasks of " + stage.label() + " sent " + bytes(sent)
                        + " to the driver, which holds all of it in memory and works on it alone.",
                "Instead of collect() or toPandas(), write the result from the executors, aggregate it first, or"
                        + " take only the rows that are needed."));
    }

    private static Optional<Finding> open(List<Run.Open> open) {
        return open.stream()
                .max(Comparator.comparingLong(each -> each.task().millis()))
                .map(oldest -> new Finding(
                        Finding.Kind.OPEN_TASKS,
                        oldest.task().millis(),
                        count(open.size(), "task") + " still ran when the log ended. The oldest is task "
                                + oldest.task().index() + " of " + oldest.stage() + ", on executor "
                                + oldest.task().executor() + ", after "
                                + time(oldest.task().millis()) + " or more.",
                        "If few tasks go on long after the others, look for skewed keys, and take a thread dump of"
                                + " that executor. The log has a task's figures only after its end."));
    }

    private static Optional<Finding> failed(Run.Losses losses, Forecast forecast) {
        long millis = losses.failed().stream().mapToLong(Task::millis).sum();
        if (millis == 0 || millis < FAILED_SHARE_MIN * forecast.workMillis()) return Optional.empty();
        return Optional.of(new Finding(
                Finding.Kind.FAILED_TASKS,
                millis,
                count(losses.failed().size(), "task") + " failed or got killed, after " + time(millis)
                        + " in all. The most frequent reason is " + losses.reason() + ".",
                "The driver's log has the details. Forecasts leave this time out."));
    }

    private static Optional<Finding> small(Run run, Forecast forecast) {
        boolean fits = Math.max(run.inputBytes(), run.shuffleBytes()) <= SMALL_BYTES_MAX;
        boolean isShort = forecast.workMillis() <= Math.max(forecast.driverMillis(), SMALL_WORK_MILLIS_MAX);
        boolean isMostlyIdle = 2 * forecast.driverMillis() >= run.millis();
        if (!fits || !isShort || !isMostlyIdle) return Optional.empty();
        return Optional.of(new Finding(
                Finding.Kind.SMALL_JOB,
                run.millis(),
                "All tasks together took " + time(forecast.workMillis()) + " of core time, and read "
                        + bytes(run.inputBytes()) + ". For " + time(forecast.driverMillis()) + " of the run's "
                        + time(run.millis()) + ", no task ran.",
                "Unless the driver spent that time in your own code or waiting for you, one process without Spark is"
                        + " probably faster than any cluster."));
    }
}
