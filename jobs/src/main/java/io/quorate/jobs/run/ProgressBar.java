package io.quorate.jobs.run;

import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.spark.scheduler.SparkListener;
import org.apache.spark.scheduler.SparkListenerStageCompleted;
import org.apache.spark.scheduler.SparkListenerStageSubmitted;
import org.apache.spark.scheduler.SparkListenerTaskEnd;

/// A line on a terminal that shows the finished tasks of the running stages. It is empty between stages. Thread-safe.
final class ProgressBar extends SparkListener {
    private static final int WIDTH = 30;
    /// To the start of the line, and clear it (ECMA-48, EL).
    private static final String CLEAR = "\r\u001b[K";

    private record Stage(int done, int tasks) {}

    private final PrintWriter terminal;
    private final Map<Integer, Stage> running = new LinkedHashMap<>();

    ProgressBar(PrintWriter terminal) {
        this.terminal = terminal;
    }

    @Override
    public synchronized void onStageSubmitted(SparkListenerStageSubmitted submitted) {
        var stage = submitted.stageInfo();
        running.put(stage.stageId(), new Stage(0, stage.numTasks()));
        draw();
    }

    @Override
    public synchronized void onTaskEnd(SparkListenerTaskEnd end) {
        if (!end.taskInfo().successful()) return;
        running.computeIfPresent(end.stageId(), (id, stage) -> new Stage(stage.done() + 1, stage.tasks()));
        draw();
    }

    @Override
    public synchronized void onStageCompleted(SparkListenerStageCompleted completed) {
        running.remove(completed.stageInfo().stageId());
        draw();
    }

    synchronized void clear() {
        running.clear();
        draw();
    }

    private void draw() {
        int done = running.values().stream().mapToInt(Stage::done).sum();
        int tasks = running.values().stream().mapToInt(Stage::tasks).sum();
        terminal.print(CLEAR);
        if (tasks > 0) {
            int filled = (int) Math.min(WIDTH, (long) done * WIDTH / tasks);
            terminal.print("[" + "#".repeat(filled) + " ".repeat(WIDTH - filled) + "] stage "
                    + running.keySet().iterator().next() + ": " + Figures.count(done) + " of "
                    + Figures.count(tasks, "task"));
        }
        terminal.flush();
    }
}
