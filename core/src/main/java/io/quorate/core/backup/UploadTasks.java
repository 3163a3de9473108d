package io.quorate.core.backup;

import io.quorate.core.backup.UploadMessage.Task;
import io.quorate.core.identity.NodeId;
import io.quorate.core.rpc.Timers;
import io.quorate.core.store.OrderedStore;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// The partitions that this node sends to an object store, for the nodes that make a backup.
///
/// A task lasts as long as it is asked for. It says nothing until its view is open, so another copy gets its turn if
/// this one has none.
final class UploadTasks {
    /// Interval at which views are looked for.
    private static final long TICK_NANOS = 20_000_000;

    /// Time without a request after which a task is dropped.
    private static final long IDLE_NANOS = 10_000_000_000L;

    /// Most uploads at a time, of all backups: each holds an object in memory.
    private static final int RUNNING_MAX = 2 * UploadRun.TASKS_A_NODE;

    /// The views of this node.
    @FunctionalInterface
    interface Views {
        /// The view for a task, which stays open for a while; null if there is none yet. Equal as long as the rows are.
        OrderedStore.@Nullable View of(NodeId asker, Task task);
    }

    private static final class Job {
        final NodeId asker;
        final String target;
        long askedNanos;

        /// Null before the view is open, and after the end.
        @Nullable
        ViewUpload upload;

        /// Null before the end.
        @Nullable
        UploadMessage result;

        Job(NodeId asker, String target) {
            this.asker = asker;
            this.target = target;
        }
    }

    private final Timers timers;
    private final Views views;
    private final ObjectSink sink;
    private final int pieceBytesMax;
    private final BiConsumer<NodeId, UploadMessage> messenger;
    private final SortedMap<Task, Job> jobs = new TreeMap<>(Task.ORDER);
    private boolean isTicking;

    UploadTasks(
            Timers timers,
            Views views,
            ObjectSink sink,
            int pieceBytesMax,
            BiConsumer<NodeId, UploadMessage> messenger) {
        this.timers = timers;
        this.views = views;
        this.sink = sink;
        this.pieceBytesMax = pieceBytesMax;
        this.messenger = messenger;
    }

    void receive(NodeId from, UploadMessage.Send send) {
        Job job = jobs.computeIfAbsent(send.task(), _ -> new Job(from, send.target()));
        job.askedNanos = timers.monotonicNanos();
        if (job.result != null) messenger.accept(from, job.result);
        else if (job.upload != null)
            messenger.accept(from, new UploadMessage.Working(send.task(), job.upload.stepCount()));
        else look(send.task(), job);
        tickSoon();
    }

    private void tickSoon() {
        if (isTicking || jobs.isEmpty()) return;
        isTicking = true;
        timers.schedule(TICK_NANOS, () -> {
            isTicking = false;
            for (Map.Entry<Task, Job> each : new TreeMap<>(jobs).entrySet()) {
                if (timers.monotonicNanos() - each.getValue().askedNanos > IDLE_NANOS)
                    drop(each.getKey(), each.getValue());
                else if (each.getValue().result == null) look(each.getKey(), each.getValue());
            }
            tickSoon();
        });
    }

    /// Begins the upload once the view is open, and ends it if the view is lost.
    private void look(Task task, Job job) {
        OrderedStore.View view = views.of(job.asker, task);
        if (job.upload != null) {
            if (!job.upload.view().equals(view)) end(job, new UploadMessage.Failed(task, "its replica has changed"));
            return;
        }
        if (view == null
                || jobs.values().stream().filter(each -> each.upload != null).count() >= RUNNING_MAX) return;
        // A task that is dropped and asked for again must not write over its own objects, which may be of another view.
        String folder = Inventory.folderOf(task.backup()) + task.number() + "-"
                + Long.toHexString(timers.monotonicNanos()) + "/";
        job.upload = new ViewUpload(
                view,
                task.partition(),
                folder,
                new ViewUpload.Way(sink, job.target, pieceBytesMax),
                copy -> end(job, new UploadMessage.Sent(task, copy)),
                why -> end(job, new UploadMessage.Failed(task, why)));
        job.upload.begin();
    }

    private void end(Job job, UploadMessage result) {
        if (job.upload != null) job.upload.stop();
        job.upload = null;
        job.result = result;
        messenger.accept(job.asker, result);
    }

    private void drop(Task task, Job job) {
        if (job.upload != null) job.upload.stop();
        jobs.remove(task);
    }
}
