package io.quorate.doctor.eventlog;

import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;

/// A run of a Spark application, read from its event log.
///
/// @param source the path of the log
/// @param sparkVersion empty if the log does not say
/// @param startMillis milliseconds since 1970
/// @param endMillis of an unfinished run, the time of its last event
/// @param cores most tasks that could run at once, at least 1
/// @param slots tasks that could run at once, from each time on at which that changed
/// @param executors most executors at once, at least 1
/// @param stages those with a task that has succeeded, by id
/// @param losses work without a result
/// @param queries the last plan of each SQL query
/// @param caveats sentences on what the log lacks
public record Run(
        String source,
        String name,
        String sparkVersion,
        long startMillis,
        long endMillis,
        boolean isFinished,
        int cores,
        SortedMap<Long, Integer> slots,
        int executors,
        List<Stage> stages,
        Losses losses,
        List<Query> queries,
        List<String> caveats) {
    /// Work without a result.
    ///
    /// @param failed attempts of tasks that failed or were killed
    /// @param reason the most frequent reason for that; empty if there is none
    /// @param open tasks that still ran when the log ended; they end with the run
    /// @param hasJobFailed whether Spark has given up a job
    public record Losses(
            List<Task> failed, String reason, List<Open> open, List<LostExecutor> executors, boolean hasJobFailed) {}

    /// An executor that ended although the driver still needed it.
    ///
    /// @param reason empty if the log has none
    /// @param taskCount tasks that it was running
    public record LostExecutor(String id, String reason, int taskCount) {}

    /// A task that has not ended.
    ///
    /// @param stage as a report names it
    public record Open(String stage, Task task) {}

    /// An SQL query, or an action on a data frame.
    ///
    /// @param name the call that began the query, or its description
    public record Query(long id, String name, Operator plan) {}

    /// The duration in milliseconds, at least 1.
    public long millis() {
        return Math.max(1, endMillis - startMillis);
    }

    /// All attempts of tasks, also those that failed or did not end.
    public Stream<Task> tasks() {
        Stream<Task> lost =
                Stream.concat(losses.failed().stream(), losses.open().stream().map(Open::task));
        return Stream.concat(lost, stages.stream().flatMap(stage -> stage.tasks().stream()));
    }

    /// Bytes that all tasks have read from files, tables and the cache.
    public long inputBytes() {
        return stages.stream()
                .mapToLong(stage -> stage.sum(task -> task.input().bytes()))
                .sum();
    }

    /// Bytes that all tasks have written to shuffles.
    public long shuffleBytes() {
        return stages.stream()
                .mapToLong(stage -> stage.sum(Task::shuffleBytesWritten))
                .sum();
    }
}
