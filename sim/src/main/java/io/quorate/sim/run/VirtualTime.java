package io.quorate.sim.run;

import java.util.PriorityQueue;

/// Simulated time, which jumps to the next task as soon as the current one has run.
///
/// Tasks for the same moment run in the order in which they were scheduled, so a run depends only on its seed.
public final class VirtualTime {
    /// So many tasks at one moment mean that they schedule each other for ever.
    private static final int TASKS_PER_MOMENT_MAX = 10_000_000;

    private record Task(long atNanos, long number, Runnable action) implements Comparable<Task> {
        @Override
        public int compareTo(Task other) {
            int byTime = Long.compare(atNanos, other.atNanos);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }

    private final PriorityQueue<Task> tasks = new PriorityQueue<>();
    private long nowNanos;
    private long lastNumber;
    /// The tasks that have run since time last moved.
    private int taskCount;

    /// Nanoseconds since the start of the run.
    public long nowNanos() {
        return nowNanos;
    }

    /// Schedules an action after a delay; it never runs at once.
    public void after(long delayNanos, Runnable action) {
        tasks.add(new Task(nowNanos + Math.max(0, delayNanos), ++lastNumber, action));
    }

    /// Runs the next task.
    ///
    /// @return false if there was none until the given time, which is the time now
    /// @throws IllegalStateException if the tasks never let time pass
    public boolean step(long untilNanos) {
        Task next = tasks.peek();
        if (next == null || next.atNanos() > untilNanos) {
            nowNanos = Math.max(nowNanos, untilNanos);
            taskCount = 0;
            return false;
        }
        taskCount = next.atNanos() == nowNanos ? taskCount + 1 : 0;
        if (taskCount > TASKS_PER_MOMENT_MAX)
            throw new IllegalStateException("tasks follow each other for ever, and no time passes");
        tasks.remove();
        nowNanos = next.atNanos();
        next.action().run();
        return true;
    }
}
