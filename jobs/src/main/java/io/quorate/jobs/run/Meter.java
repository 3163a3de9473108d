package io.quorate.jobs.run;

import java.util.HashSet;
import java.util.Set;
import org.apache.spark.executor.TaskMetrics;
import org.apache.spark.scheduler.SparkListener;
import org.apache.spark.scheduler.SparkListenerBlockUpdated;
import org.apache.spark.scheduler.SparkListenerStageSubmitted;
import org.apache.spark.scheduler.SparkListenerTaskEnd;

/// Sums the figures of all tasks and broadcasts. Thread-safe.
final class Meter extends SparkListener {
    private final long beganNanos = System.nanoTime();
    /// The stored pieces of broadcasts. A piece that moves to disk is reported again.
    private final Set<String> pieces = new HashSet<>();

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

    synchronized void forgetReads() {
        readRows = 0;
        readBytes = 0;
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

    /// Counts the pieces of a broadcast as the driver stores them. The size in a join's own metrics is that of its
    /// hash table in memory, which may be 64 MB for one row.
    @Override
    public synchronized void onBlockUpdated(SparkListenerBlockUpdated updated) {
        var block = updated.blockUpdatedInfo();
        String name = block.blockId().name();
        if (!block.blockId().isBroadcast() || !block.blockManagerId().isDriver()) return;
        if (!block.storageLevel().isValid()) pieces.remove(name);
        else if (pieces.add(name)) broadcastBytes += Math.max(block.memSize(), block.diskSize());
    }
}
