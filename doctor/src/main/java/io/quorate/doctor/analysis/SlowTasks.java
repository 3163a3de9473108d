package io.quorate.doctor.analysis;

import static io.quorate.doctor.analysis.Figures.bytes;
import static io.quorate.doctor.analysis.Figures.count;
import static io.quorate.doctor.analysis.Figures.time;

import io.quorate.doctor.analysis.Finding.Kind;
import io.quorate.doctor.eventlog.Stage;
import io.quorate.doctor.eventlog.Task;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// Finds the task that holds up its stage, and the reason.
///
/// @param lostMillisMin least time that is worth a finding
record SlowTasks(int cores, IdleCores idle, long lostMillisMin) {
    /// Factor by which a task's time or data must exceed the median of the others.
    private static final int EXCESS_MIN = 2;

    /// Judges the task with the most data first: a straggler beside it must not hide it.
    Optional<Finding> of(Stage stage) {
        if (stage.tasks().size() == 1) return Optional.empty();
        Task largest = Collections.max(
                stage.tasks(),
                Comparator.comparingLong(
                        task -> task.shuffled().bytes() + task.input().bytes()));
        return of(stage, largest)
                .filter(finding -> finding.kind() != Kind.STRAGGLER)
                .or(() -> of(stage, stage.longest()));
    }

    private Optional<Finding> of(Stage stage, Task task) {
        if (task.millis() < lostMillisMin) return Optional.empty();
        long usual = medianOfOthers(stage, task, Task::millis);
        long excess = task.millis() - usual;
        if (excess < lostMillisMin || task.millis() < EXCESS_MIN * usual) return Optional.empty();
        String times = "In " + stage.label() + ", task " + task.index() + " took " + time(task.millis())
                + "; the median of the others is " + time(usual) + ". ";
        Optional<String> shuffled = surplus(stage, task, Task::shuffled);
        if (shuffled.isPresent()) {
            return Optional.of(new Finding(
                    Kind.SKEWED_KEYS,
                    excess,
                    times + "From the shuffle it read " + shuffled.get() + ": a few keys have most of the rows.",
                    "The log does not name the keys: count the rows by key, and look for null and default values."
                            + " Filter such keys, add a random part to them, or aggregate before the shuffle."));
        }
        Optional<String> input = surplus(stage, task, Task::input);
        if (input.isEmpty()) return straggler(stage, task, usual, times);
        String evidence = times + "Of the input it read " + input.get() + ".";
        if (FewTasks.compression(stage).isPresent()) return Optional.of(FewTasks.unsplit(stage, excess, evidence));
        return Optional.of(new Finding(
                Kind.UNEVEN_INPUT,
                excess,
                evidence,
                "Make files and partitions of about the same size. Look for a large file that cannot be split, such"
                        + " as one with gzip."));
    }

    private static long medianOfOthers(Stage stage, Task task, ToLongFunction<Task> figure) {
        List<Task> tasks = stage.tasks();
        int place = tasks.indexOf(task);
        long[] others = Stream.concat(
                        tasks.subList(0, place).stream(), tasks.stream().skip(place + 1L))
                .mapToLong(figure)
                .sorted()
                .toArray();
        return others[others.length / 2];
    }

    /// A task's data beside that of the others, if it is far more.
    private static Optional<String> surplus(Stage stage, Task task, Function<Task, Task.Amount> data) {
        Task.Amount its = data.apply(task);
        long rows = medianOfOthers(stage, task, each -> data.apply(each).rows());
        long size = medianOfOthers(stage, task, each -> data.apply(each).bytes());
        if (its.rows() <= EXCESS_MIN * rows && its.bytes() <= EXCESS_MIN * size) return Optional.empty();
        return Optional.of(count(its.rows(), "row") + " (" + bytes(its.bytes()) + "), where the median is "
                + count(rows, "row") + " (" + bytes(size) + ")");
    }

    /// A task with the usual data. It counts only if cores waited for it: the first tasks on all cores are slow, too,
    /// while their processes start.
    private Optional<Finding> straggler(Stage stage, Task longest, long usual, String times) {
        long even = Math.max(
                usual, stage.sum(Task::millis) / Math.min(cores, stage.tasks().size()));
        long millis = stage.endMillis() - stage.startMillis();
        long lost = Math.min(Math.min(millis - even, longest.millis() - usual), idle.anyMillis(longest));
        if (lost < lostMillisMin || 4 * lost < millis) return Optional.empty();
        String evidence = times + "It had no more data than they, and delayed the stage by " + time(lost)
                + ". It ran on executor " + longest.executor() + ".";
        boolean isCollecting = 3 * longest.gcMillis() >= longest.millis();
        return Optional.of(new Finding(
                Kind.STRAGGLER,
                lost,
                isCollecting ? evidence + " Garbage collection took " + time(longest.gcMillis()) + "." : evidence,
                isCollecting
                        ? "Give the executors more memory, or use more and smaller partitions."
                        : "Look at that machine, and for rows that cost far more than others. With"
                                + " spark.speculation=true Spark starts a second copy of such a task."));
    }
}
