package io.quorate.doctor.analysis;

import io.quorate.doctor.eventlog.Run;
import io.quorate.doctor.eventlog.Task;
import java.util.Arrays;
import java.util.stream.LongStream;

/// The times at which cores had no task of any stage. A stage wastes no core that another stage uses.
final class IdleCores {
    /// The times at which a task or an executor began or ended, in order.
    private final long[] times;
    /// The milliseconds up to each of these times in which a core was idle.
    private final long[] anyMillis;
    /// The same for half of the cores, or more.
    private final long[] halfMillis;

    IdleCores(Run run) {
        long[] starts = run.tasks().mapToLong(Task::startMillis).sorted().toArray();
        long[] ends = run.tasks().mapToLong(Task::endMillis).sorted().toArray();
        LongStream changes = run.slots().keySet().stream().mapToLong(Long::longValue);
        times = LongStream.concat(changes, LongStream.concat(Arrays.stream(starts), Arrays.stream(ends)))
                .sorted()
                .distinct()
                .toArray();
        anyMillis = new long[times.length];
        halfMillis = new long[times.length];
        int slots = 0;
        for (int i = 0, started = 0, ended = 0; i + 1 < times.length; i++) {
            while (started < starts.length && starts[started] <= times[i]) started++;
            while (ended < ends.length && ends[ended] <= times[i]) ended++;
            slots = run.slots().getOrDefault(times[i], slots);
            int idle = slots - (started - ended);
            long millis = idle > 0 ? times[i + 1] - times[i] : 0;
            anyMillis[i + 1] = anyMillis[i] + millis;
            halfMillis[i + 1] = halfMillis[i] + (2 * idle >= slots ? millis : 0);
        }
    }

    /// The time of a task of the run in which a core was idle.
    long anyMillis(Task task) {
        return during(task, anyMillis);
    }

    /// The time of a task of the run in which half of the cores, or more, were idle.
    long halfMillis(Task task) {
        return during(task, halfMillis);
    }

    private long during(Task task, long[] sums) {
        return sums[Arrays.binarySearch(times, task.endMillis())]
                - sums[Arrays.binarySearch(times, task.startMillis())];
    }
}
