package io.quorate.doctor.analysis;

import io.quorate.doctor.eventlog.Run;
import io.quorate.doctor.eventlog.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// How many cores were busy during a run. Tasks that failed or did not end count, too.
///
/// @param driverMillis time in which no task ran
/// @param busyCores the mean number of running tasks in each of [#SLICES] equal parts of the run; at most its cores
public record Usage(long driverMillis, List<Double> busyCores) {
    /// Number of parts, which a terminal shows side by side.
    public static final int SLICES = 72;

    static Usage of(Run run) {
        List<Task> tasks =
                run.tasks().sorted(Comparator.comparingLong(Task::startMillis)).toList();
        long busyMillis = 0;
        long busyUntil = run.startMillis();
        var slices = new double[SLICES];
        double sliceMillis = (double) run.millis() / SLICES;
        for (Task task : tasks) {
            busyMillis += Math.max(0, task.endMillis() - Math.max(busyUntil, task.startMillis()));
            busyUntil = Math.max(busyUntil, task.endMillis());
            double from = (task.startMillis() - run.startMillis()) / sliceMillis;
            double to = (task.endMillis() - run.startMillis()) / sliceMillis;
            for (int i = (int) from; i < to && i < SLICES; i++) slices[i] += Math.min(to, i + 1) - Math.max(from, i);
        }
        List<Double> busyCores = new ArrayList<>();
        // The driver notes a task's end after it has started the next one, so tasks overlap a little.
        for (double slice : slices) busyCores.add(Math.min(slice, run.cores()));
        return new Usage(run.millis() - busyMillis, busyCores);
    }

    /// The mean number of busy cores.
    public double meanCores() {
        return busyCores.stream().mapToDouble(Double::doubleValue).average().orElse(0);
    }
}
