package io.quorate.doctor.eventlog;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/// An event log that a test writes. Stages follow each other, and each task takes the next free core.
public final class HandLog {
    private static final long START = 1_700_000_000_000L;

    private final List<ObjectNode> events = new ArrayList<>();
    private final int cores;
    private long now = START;
    private int stageCount;
    private ObjectNode stage = JsonNodeFactory.instance.objectNode();
    private final List<ObjectNode> metrics = new ArrayList<>();

    public HandLog(String name, int cores) {
        this.cores = cores;
        event("SparkListenerLogStart").put("Spark Version", "4.1.2");
        event("SparkListenerApplicationStart").put("App Name", name).put("Timestamp", now);
        event("SparkListenerExecutorAdded")
                .put("Executor ID", "7")
                .putObject("Executor Info")
                .put("Total Cores", cores);
    }

    /// Adds an event, for the caller to fill.
    public ObjectNode event(String kind) {
        ObjectNode event = JsonNodeFactory.instance.objectNode().put("Event", kind);
        events.add(event);
        return event;
    }

    /// Adds an executor now, or removes it if it has no cores. Stages still use the cores of the first one.
    public ObjectNode executor(String id, int its) {
        ObjectNode event = event(its > 0 ? "SparkListenerExecutorAdded" : "SparkListenerExecutorRemoved");
        event.put("Executor ID", id)
                .put("Timestamp", now)
                .putObject("Executor Info")
                .put("Total Cores", its);
        return event;
    }

    /// Lets time pass without a task.
    public HandLog driver(long millis) {
        now += millis;
        return this;
    }

    /// Runs a stage with tasks of these durations.
    public HandLog stage(long... millis) {
        int id = stageCount++;
        var free = new long[cores];
        Arrays.fill(free, now);
        metrics.clear();
        for (int index = 0; index < millis.length; index++) {
            Arrays.sort(free);
            ObjectNode end = event("SparkListenerTaskEnd").put("Stage ID", id);
            end.putObject("Task End Reason").put("Reason", "Success");
            end.putObject("Task Info")
                    .put("Index", index)
                    .put("Executor ID", "7")
                    .put("Launch Time", free[0])
                    .put("Finish Time", free[0] + millis[index]);
            metrics.add(end.putObject("Task Metrics"));
            free[0] += millis[index];
            now = Math.max(now, free[0]);
        }
        stage = event("SparkListenerStageCompleted").putObject("Stage Info");
        stage.put("Stage ID", id).put("Stage Name", "count at Job.java:" + id).put("Number of Tasks", millis.length);
        return this;
    }

    /// Runs a stage of equal tasks.
    public HandLog even(int taskCount, long millis) {
        var all = new long[taskCount];
        Arrays.fill(all, millis);
        return stage(all);
    }

    /// Sets a figure for each task of the last stage.
    ///
    /// @param path such as `Input Metrics/Bytes Read`
    public HandLog with(String path, long... values) {
        int slash = path.indexOf('/');
        for (int i = 0; i < values.length; i++) {
            ObjectNode holder =
                    slash < 0 ? metrics.get(i) : metrics.get(i).withObjectProperty(path.substring(0, slash));
            holder.put(path.substring(slash + 1), values[i]);
        }
        return this;
    }

    /// Names an RDD of the last stage, and the stages in front of it.
    public HandLog rdd(String name, int... parents) {
        stage.withArrayProperty("RDD Info").addObject().put("Name", name);
        for (int parent : parents) stage.withArrayProperty("Parent IDs").add(parent);
        return this;
    }

    /// Sets a figure of a query, which the last stage has measured.
    public HandLog measured(long id, String name, long value) {
        stage.withArrayProperty("Accumulables")
                .addObject()
                .put("ID", id)
                .put("Name", name)
                .put("Value", Long.toString(value));
        return this;
    }

    /// Starts a task of the next stage that does not end.
    public HandLog hanging() {
        event("SparkListenerTaskStart")
                .put("Stage ID", stageCount++)
                .putObject("Task Info")
                .put("Index", 199)
                .put("Executor ID", "7")
                .put("Launch Time", now);
        return this;
    }

    /// Runs a task that fails, and its job with it.
    public HandLog failing(long millis) {
        ObjectNode end = event("SparkListenerTaskEnd").put("Stage ID", stageCount++);
        end.putObject("Task End Reason").put("Reason", "ExceptionFailure").put("Class Name", "OutOfMemoryError");
        end.putObject("Task Info").put("Launch Time", now).put("Finish Time", now + millis);
        ObjectNode result = event("SparkListenerJobEnd").putObject("Job Result").put("Result", "JobFailed");
        result.putObject("Exception").put("Message", "Job aborted due to stage failure");
        return driver(millis);
    }

    /// Makes the last stage a second attempt of the one before.
    public HandLog retry() {
        int id = --stageCount;
        for (ObjectNode event : events) {
            if (event.path("Stage ID").asInt() == id)
                event.put("Stage ID", id - 1).put("Stage Attempt ID", 1);
        }
        stage.put("Stage ID", id - 1).put("Stage Attempt ID", 1);
        return this;
    }

    /// Names the call that made the last stage.
    public HandLog named(String name) {
        stage.put("Stage Name", name);
        return this;
    }

    public HandLog end() {
        event("SparkListenerApplicationEnd").put("Timestamp", now);
        return this;
    }

    public String text() {
        return events.stream().map(JsonNode::toString).collect(Collectors.joining("\n", "", "\n"));
    }

    public Run run() {
        var builder = new RunBuilder();
        events.forEach(builder::take);
        try {
            return builder.build("log");
        } catch (IOException refused) {
            throw new UncheckedIOException(refused);
        }
    }
}
