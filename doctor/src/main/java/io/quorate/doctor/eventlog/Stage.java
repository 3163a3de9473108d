package io.quorate.doctor.eventlog;

import java.util.List;
import java.util.function.ToLongFunction;

/// An attempt of a stage.
///
/// @param name the call that made the stage, such as `collect at Report.java:31`
/// @param operations names of its RDDs and of their operators; the name of an RDD from files is their path
/// @param files locations that the stage's query reads, as far as the log names them
/// @param parents ids of the stages whose shuffle it reads
/// @param isRetry whether it makes only the partitions again that an earlier attempt has lost
/// @param isBroadcast whether its job gathers the small side of a join for a broadcast
/// @param width number of tasks that its first attempt was to have; at least as many as have succeeded
/// @param tasks those that have succeeded, at least one
public record Stage(
        int id,
        String name,
        List<String> operations,
        List<String> files,
        List<Integer> parents,
        boolean isRetry,
        boolean isBroadcast,
        int width,
        List<Task> tasks) {
    /// The sum of a figure over the tasks.
    public long sum(ToLongFunction<Task> figure) {
        return tasks.stream().mapToLong(figure).sum();
    }

    /// The task that took longest.
    public Task longest() {
        Task longest = tasks.getFirst();
        for (Task task : tasks) if (task.millis() > longest.millis()) longest = task;
        return longest;
    }

    /// Start of the first task, milliseconds since 1970.
    public long startMillis() {
        return tasks.stream().mapToLong(Task::startMillis).min().orElseThrow();
    }

    /// End of the last task, milliseconds since 1970.
    public long endMillis() {
        return tasks.stream().mapToLong(Task::endMillis).max().orElseThrow();
    }

    /// True if the name of an RDD or operator contains a word.
    public boolean has(String operation) {
        return operations.stream().anyMatch(each -> each.contains(operation));
    }

    /// The stage as a report names it.
    public String label() {
        return label(id, name);
    }

    static String label(int id, String name) {
        return name.isEmpty() ? "stage " + id : "stage " + id + " (" + name + ")";
    }
}
