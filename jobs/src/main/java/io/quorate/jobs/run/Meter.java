package io.quorate.jobs.run;

import java.util.HashSet;
import java.util.Set;
import org.apache.spark.executor.TaskMetrics;
import org.apache.spark.scheduler.SparkListener;
import org.apache.spark.scheduler.SparkListenerEvent;
import org.apache.spark.scheduler.SparkListenerStageSubmitted;
import org.apache.spark.scheduler.SparkListenerTaskEnd;
import org.apache.spark.sql.execution.SparkPlanInfo;
import org.apache.spark.sql.execution.ui.SparkListenerDriverAccumUpdates;
import org.apache.spark.sql.execution.ui.SparkListenerSQLAdaptiveExecutionUpdate;
import org.apache.spark.sql.execution.ui.SparkListenerSQLExecutionStart;
import scala.jdk.javaapi.CollectionConverters;

/// Sums the figures of all tasks and broadcast joins. Thread-safe.
final class Meter extends SparkListener {
    private final long beganNanos = System.nanoTime();
    /// The accumulators that hold the size of a broadcast table.
    private final Set<Long> broadcastSizes = new HashSet<>();

    /// The stages that work on cached data, which Spark counts as input each time.
    private final Set<Integer> stagesOnCache = new HashSet<>();

    private long readRows;
    private long readBytes;
    private long shuffledRows;
    private long shuffledBytes;
    private long broadcastBytes;
    private long writtenRows;

    synchronized Figures figures() {
        return new Figures(
                readRows,
                readBytes,
                shuffledRows,
                shuffledBytes,
                broadcastBytes,
                writtenRows,
                System.nanoTime() - beganNanos);
    }

    @Override
    public synchronized void onStageSubmitted(SparkListenerStageSubmitted submitted) {
        var stage = submitted.stageInfo();
        if (stage.rddInfos().exists(rdd -> rdd.storageLevel().isValid())) stagesOnCache.add(stage.stageId());
    }

    @Override
    public synchronized void onTaskEnd(SparkListenerTaskEnd end) {
        TaskMetrics task = end.taskMetrics();
        if (task == null) return; // the task's executor was lost
        if (!stagesOnCache.contains(end.stageId())) {
            readRows += task.inputMetrics().recordsRead();
            readBytes += task.inputMetrics().bytesRead();
        }
        shuffledRows += task.shuffleWriteMetrics().recordsWritten();
        shuffledBytes += task.shuffleWriteMetrics().bytesWritten();
        if (end.taskInfo().successful()) writtenRows += task.outputMetrics().recordsWritten();
    }

    @Override
    public synchronized void onOtherEvent(SparkListenerEvent event) {
        if (event instanceof SparkListenerSQLExecutionStart start) {
            findBroadcasts(start.sparkPlanInfo());
        } else if (event instanceof SparkListenerSQLAdaptiveExecutionUpdate update) {
            findBroadcasts(update.sparkPlanInfo());
        } else if (event instanceof SparkListenerDriverAccumUpdates updates) {
            for (var update : CollectionConverters.asJava(updates.accumUpdates())) {
                if (broadcastSizes.remove((Long) update._1())) broadcastBytes += (Long) update._2();
            }
        }
    }

    private void findBroadcasts(SparkPlanInfo plan) {
        if (plan.nodeName().equals("BroadcastExchange")) {
            for (var metric : CollectionConverters.asJava(plan.metrics())) {
                if (metric.name().equals("data size")) broadcastSizes.add(metric.accumulatorId());
            }
        }
        CollectionConverters.asJava(plan.children()).forEach(this::findBroadcasts);
    }
}
