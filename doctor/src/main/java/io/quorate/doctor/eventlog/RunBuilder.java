package io.quorate.doctor.eventlog;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Builds a [Run] from its events. Unknown events and fields are ignored, and missing figures are 0, because each
/// version of Spark has others.
final class RunBuilder {
    private static final String SQL = "org.apache.spark.sql.execution.ui.";
    private static final String BROADCAST = "broadcast exchange";
    private static final long NO_QUERY = -1;
    /// Longest run: ten years. Sums of longer times could overflow.
    private static final long RUN_MILLIS_MAX = 3_650 * 86_400_000L;

    /// A stage's name that tells only of the thread on which Spark has started it.
    private static final Pattern NAMELESS =
            Pattern.compile("withThreadLocalCaptured|CompletableFuture|FutureTask|ThreadPoolExecutor");

    private record Attempt(int stage, int number) {}

    private static final class Gathered {
        private String name = "";
        private int width;
        private List<String> operations = List.of();
        private List<Integer> parents = List.of();
        private final List<Task> tasks = new ArrayList<>();
        /// Tasks that have started and not ended, by id.
        private final SortedMap<Long, Task> open = new TreeMap<>();
    }

    private final SortedMap<Attempt, Gathered> stages =
            new TreeMap<>(Comparator.comparingInt(Attempt::stage).thenComparingInt(Attempt::number));
    private final Map<Integer, Long> queryOfStage = new HashMap<>();
    private final Set<Integer> broadcastStages = new HashSet<>();
    private final Plans plans = new Plans();
    private final List<Task> failed = new ArrayList<>();
    private final SortedMap<String, Integer> reasons = new TreeMap<>();
    private final List<String> caveats = new ArrayList<>();
    private final Executors executors = new Executors();
    /// The ids of executors, shared by their tasks: a log may have millions of tasks.
    private final Map<String, String> executorIds = new HashMap<>();

    private String name = "";
    private String sparkVersion = "";
    private long startMillis = Long.MAX_VALUE;
    private long endMillis = Long.MIN_VALUE;
    private int startCount;
    private boolean isFinished;
    private boolean hasJobFailed;
    private boolean hasEvent;

    void caveat(String sentence) {
        caveats.add(sentence);
    }

    void take(JsonNode event) {
        hasEvent = true;
        switch (event.path("Event").asText()) {
            case "SparkListenerLogStart" ->
                sparkVersion = Printable.name(event.path("Spark Version").asText(""));
            case "SparkListenerEnvironmentUpdate" -> executors.configured(event);
            case "SparkListenerResourceProfileAdded" -> executors.profiled(event);
            case "SparkListenerApplicationStart" -> {
                name = Printable.name(event.path("App Name").asText(""));
                startCount++;
                saw(event.path("Timestamp").asLong());
            }
            case "SparkListenerApplicationEnd" -> {
                isFinished = true;
                saw(event.path("Timestamp").asLong());
            }
            case "SparkListenerExecutorAdded" -> {
                saw(event.path("Timestamp").asLong());
                executors.added(event);
            }
            case "SparkListenerExecutorRemoved" -> {
                saw(event.path("Timestamp").asLong());
                executors.removed(event, isFinished);
            }
            case "SparkListenerJobStart" -> jobStarted(event);
            case "SparkListenerStageSubmitted", "SparkListenerStageCompleted" -> described(event.path("Stage Info"));
            case "SparkListenerJobEnd" -> jobEnded(event);
            case "SparkListenerTaskStart" -> taskStarted(event);
            case "SparkListenerTaskEnd" -> taskEnded(event);
            case SQL + "SparkListenerSQLExecutionStart", SQL + "SparkListenerSQLAdaptiveExecutionUpdate" ->
                plans.planned(event);
            default -> {}
        }
    }

    private void saw(long millis) {
        if (millis <= 0) return;
        startMillis = Math.min(startMillis, millis);
        endMillis = Math.max(endMillis, millis);
    }

    private void jobStarted(JsonNode event) {
        JsonNode properties = event.path("Properties");
        long query = properties.path("spark.sql.execution.id").asLong(NO_QUERY);
        // Each version of Spark names a broadcast in another of these properties.
        boolean isBroadcast = properties.path("spark.rdd.scope").asText("").contains("BroadcastExchange")
                || properties.path("spark.job.tags").asText("").contains(BROADCAST)
                || properties.path("spark.job.description").asText("").startsWith(BROADCAST);
        for (JsonNode stage : event.path("Stage IDs")) {
            if (query != NO_QUERY) queryOfStage.put(stage.asInt(), query);
            if (isBroadcast) broadcastStages.add(stage.asInt());
        }
    }

    /// Spark also cancels jobs that a better plan has made needless. That is no failure.
    private void jobEnded(JsonNode event) {
        saw(event.path("Completion Time").asLong());
        JsonNode result = event.path("Job Result");
        String message = result.path("Exception").path("Message").asText("");
        if (hasJobFailed || !result.path("Result").asText().equals("JobFailed")) return;
        if (message.startsWith("Job aborted") || !message.contains("cancel")) {
            hasJobFailed = true;
            caveat("Job " + event.path("Job ID").asInt() + " has failed: " + Printable.name(message));
        }
    }

    private Gathered stageOf(JsonNode holder) {
        var attempt = new Attempt(
                holder.path("Stage ID").asInt(), holder.path("Stage Attempt ID").asInt());
        return stages.computeIfAbsent(attempt, _ -> new Gathered());
    }

    private void described(JsonNode info) {
        Gathered stage = stageOf(info);
        stage.name = Printable.name(info.path("Stage Name").asText(""));
        stage.width = info.path("Number of Tasks").asInt();
        stage.operations = new ArrayList<>();
        for (JsonNode rdd : info.path("RDD Info")) {
            stage.operations.add(rdd.path("Name").asText(""));
            stage.operations.add(rdd.path("Scope").asText(""));
        }
        stage.parents = new ArrayList<>();
        for (JsonNode parent : info.path("Parent IDs")) stage.parents.add(parent.asInt());
        plans.measured(info.path("Accumulables"));
        // Spark drops events under load: a stage that has succeeded waits for no task.
        if (info.has("Completion Time") && !info.has("Failure Reason")) stage.open.clear();
    }

    private void taskStarted(JsonNode event) {
        JsonNode info = event.path("Task Info");
        if (info.path("Launch Time").asLong() <= 0) return;
        stageOf(event).open.put(info.path("Task ID").asLong(), task(event));
    }

    private void taskEnded(JsonNode event) {
        JsonNode info = event.path("Task Info");
        JsonNode ending = event.path("Task End Reason");
        String reason = ending.path("Reason").asText("Success");
        Gathered stage = stageOf(event);
        stage.open.remove(info.path("Task ID").asLong());
        // `Resubmitted` repeats a task that has ended before, when its executor is lost.
        if (info.path("Launch Time").asLong() <= 0 || reason.equals("Resubmitted")) return;
        if (reason.equals("Success")) {
            stage.tasks.add(task(event));
        } else {
            failed.add(task(event));
            if (reason.equals("ExecutorLostFailure")) executors.lostTask(ending);
            reasons.merge(Printable.name(ending.path("Class Name").asText(reason)), 1, Integer::sum);
        }
    }

    private Task task(JsonNode event) {
        JsonNode info = event.path("Task Info");
        long start = info.path("Launch Time").asLong();
        // The core is free while the driver fetches a large result.
        long fetched = info.path("Getting Result Time").asLong();
        long end =
                Math.max(start, fetched > 0 ? fetched : info.path("Finish Time").asLong());
        saw(start);
        saw(end);
        JsonNode metrics = event.path("Task Metrics");
        JsonNode input = metrics.path("Input Metrics");
        JsonNode shuffled = metrics.path("Shuffle Read Metrics");
        return new Task(
                info.path("Index").asInt(),
                executorIds.computeIfAbsent(info.path("Executor ID").asText(""), Printable::name),
                start,
                end,
                figure(metrics, "JVM GC Time"),
                new Task.Amount(figure(input, "Bytes Read"), figure(input, "Records Read")),
                new Task.Amount(
                        figure(shuffled, "Remote Bytes Read") + figure(shuffled, "Local Bytes Read"),
                        figure(shuffled, "Total Records Read")),
                figure(metrics.path("Shuffle Write Metrics"), "Shuffle Bytes Written"),
                figure(metrics, "Result Size"),
                new Task.Spill(figure(metrics, "Memory Bytes Spilled"), figure(metrics, "Disk Bytes Spilled")));
    }

    private static long figure(JsonNode metrics, String name) {
        return Math.max(0, metrics.path(name).asLong());
    }

    /// @param source the log as messages call it
    /// @throws IOException if the events tell nothing about the time of one run
    Run build(String source) throws IOException {
        if (!hasEvent) throw new IOException(source + ": not an event log of Spark: it has no event");
        if (startCount > 1) throw new IOException(source + ": has " + startCount + " runs: give a file for each");
        List<Stage> done = new ArrayList<>();
        List<Run.Open> open = new ArrayList<>();
        stages.forEach((attempt, its) -> {
            int id = attempt.stage();
            long query = queryOfStage.getOrDefault(id, NO_QUERY);
            boolean isNameless = NAMELESS.matcher(its.name).find() && query != NO_QUERY;
            String call = isNameless ? plans.nameOf(query) : its.name;
            for (Task task : its.open.values()) open.add(new Run.Open(Stage.label(id, call), task.until(endMillis)));
            if (its.tasks.isEmpty()) return;
            int width = Math.max(stages.getOrDefault(new Attempt(id, 0), its).width, its.tasks.size());
            boolean isRetry = attempt.number() > 0;
            boolean isBroadcast = broadcastStages.contains(id);
            done.add(new Stage(
                    id,
                    call,
                    its.operations,
                    plans.filesOf(query),
                    its.parents,
                    isRetry,
                    isBroadcast,
                    width,
                    its.tasks));
        });
        String reason = reasons.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse("");
        if (done.isEmpty()) {
            throw new IOException(source + ": no task has finished in this log"
                    + (open.isEmpty() ? "" : "; " + open.size() + " still ran")
                    + (failed.isEmpty() ? "" : "; " + failed.size() + " have failed, mostly with " + reason));
        }
        if (endMillis - startMillis > RUN_MILLIS_MAX) {
            throw new IOException(source + ": a time in this log is wrong: its events span more than ten years");
        }
        if (startCount == 0) caveat("The log lacks the start of the run: times count from its first task.");
        if (!isFinished) caveat("The run has not finished, or was killed: the figures end with its last event.");
        SortedMap<Long, Integer> slots = executors.slots();
        if (slots.values().stream().allMatch(count -> count == 0)) {
            caveat("The log names no executor: cores are the most tasks that ran at once.");
            slots = new TreeMap<>(Map.of(startMillis, mostAtOnce(done)));
        }
        if (executors.taskCores() > 1) {
            caveat("Each task takes " + executors.taskCores()
                    + " cores (spark.task.cpus), which this report counts as one.");
        }
        return new Run(
                source,
                name.isEmpty() ? "unnamed" : name,
                sparkVersion,
                startMillis,
                endMillis,
                isFinished,
                Math.max(1, Collections.max(slots.values())),
                slots,
                executors.countMax(),
                done,
                new Run.Losses(failed, reason, open, executors.lost(), hasJobFailed),
                plans.queries(),
                caveats);
    }

    private static int mostAtOnce(List<Stage> stages) {
        SortedMap<Long, Integer> changes = new TreeMap<>();
        for (Stage stage : stages) {
            for (Task task : stage.tasks()) {
                changes.merge(task.startMillis(), 1, Integer::sum);
                changes.merge(task.endMillis(), -1, Integer::sum);
            }
        }
        int running = 0;
        int most = 1;
        for (int change : changes.values()) {
            running += change;
            most = Math.max(most, running);
        }
        return most;
    }
}
