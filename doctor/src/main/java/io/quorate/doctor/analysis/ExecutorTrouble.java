package io.quorate.doctor.analysis;

import static io.quorate.doctor.analysis.Figures.bytes;
import static io.quorate.doctor.analysis.Figures.count;
import static io.quorate.doctor.analysis.Figures.percent;
import static io.quorate.doctor.analysis.Figures.time;

import io.quorate.doctor.analysis.Finding.Kind;
import io.quorate.doctor.eventlog.Run;
import io.quorate.doctor.eventlog.Stage;
import io.quorate.doctor.eventlog.Task;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Finds executors that were lost, or short of memory.
final class ExecutorTrouble {
    /// Least spill of a stage that is worth a finding, in memory or on disk.
    private static final long SPILL_BYTES_MIN = 5_000_000;
    /// Least share of a stage's time for garbage collection. Spark's own web pages warn from there on.
    private static final double GC_SHARE_MIN = 0.1;

    private ExecutorTrouble() {}

    static Optional<Finding> lost(Run run) {
        List<Run.LostExecutor> lost = run.losses().executors();
        if (lost.isEmpty()) return Optional.empty();
        Run.LostExecutor first = lost.getFirst();
        long taskCount = lost.stream().mapToLong(Run.LostExecutor::taskCount).sum();
        long retryMillis = run.stages().stream()
                .filter(Stage::isRetry)
                .mapToLong(stage -> stage.sum(Task::millis))
                .sum();
        return Optional.of(new Finding(
                Kind.LOST_EXECUTORS,
                lost.size(),
                "The run lost " + count(lost.size(), "executor") + ", with " + count(taskCount, "running task") + "."
                        + (retryMillis == 0 ? "" : " Repeated stages took " + time(retryMillis) + " of core time.")
                        + " The first was executor " + first.id()
                        + (first.reason().isEmpty() ? "." : ": " + first.reason()),
                "Read that executor's log. Exit codes 52 and 137 often mean too little memory: raise"
                        + " spark.executor.memory or spark.executor.memoryOverhead. Where machines are taken away, set"
                        + " spark.decommission.enabled."));
    }

    static Optional<Finding> spill(Stage stage) {
        long disk = stage.sum(task -> task.spill().diskBytes());
        long memory = stage.sum(task -> task.spill().memoryBytes());
        if (Math.max(disk, memory) < SPILL_BYTES_MIN) return Optional.empty();
        long spilling = stage.tasks().stream()
                .filter(task -> task.spill().diskBytes() > 0)
                .count();
        return Optional.of(new Finding(
                Kind.SPILL,
                disk,
                "In " + stage.label() + ", " + spilling + " of "
                        + count(stage.tasks().size(), "task") + " spilled " + bytes(memory)
                        + " from memory, which took " + bytes(disk) + " on disk.",
                "Use more and smaller partitions (spark.sql.shuffle.partitions), or give each core more memory. If few"
                        + " tasks spill, look for skewed keys."));
    }

    /// One finding for all stages, because many short stages add up.
    ///
    /// @param lostMillisMin least time that is worth a finding
    static Optional<Finding> garbageCollection(Run run, long lostMillisMin) {
        List<Stage> stages = run.stages().stream()
                .filter(stage -> gcMillis(stage) > 0 && gcShare(stage) >= GC_SHARE_MIN)
                .toList();
        // A pause counts for each task that it stops.
        long lostMillis = stages.stream()
                .mapToLong(stage ->
                        gcMillis(stage) / Math.min(run.cores(), stage.tasks().size()))
                .sum();
        if (lostMillis < lostMillisMin) return Optional.empty();
        Stage worst = Collections.max(stages, Comparator.comparingLong(ExecutorTrouble::gcMillis));
        return Optional.of(new Finding(
                Kind.GARBAGE_COLLECTION,
                lostMillis,
                "Garbage collection cost about " + time(lostMillis) + ", in " + count(stages.size(), "stage") + ". In "
                        + worst.label() + " it took " + percent(gcShare(worst)) + " of the tasks' time.",
                "Give the executors more memory, cache less, or use more and smaller partitions."));
    }

    private static long gcMillis(Stage stage) {
        return stage.sum(task -> Math.min(task.gcMillis(), task.millis()));
    }

    private static double gcShare(Stage stage) {
        return (double) gcMillis(stage) / stage.sum(Task::millis);
    }
}
