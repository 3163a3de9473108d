package io.quorate.doctor.eventlog;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Gathers the executors of a run: how many tasks they could run at each time, and which were lost.
final class Executors {
    /// Reasons for a removal that the driver has asked for, as with dynamic allocation.
    private static final Pattern PLANNED = Pattern.compile(
            "(?i)killed by driver|explicit termination request|scale down|\\bidle\\b|finished decommissioning"
                    + "|code 0\\b|^$");

    /// @param cores 0 for a removal
    private record Change(long millis, String id, int cores, int profile) {}

    private final List<Change> changes = new ArrayList<>();
    private final Set<String> running = new HashSet<>();
    /// The cores of a task, by resource profile.
    private final Map<Integer, Integer> taskCoresOfProfile = new HashMap<>();
    private final Map<String, Run.LostExecutor> lost = new LinkedHashMap<>();
    private int taskCores = 1;
    private int countMax = 1;

    /// Takes the settings. In local mode they follow the executor in the log.
    void configured(JsonNode event) {
        taskCores = Math.max(
                1, event.path("Spark Properties").path("spark.task.cpus").asInt());
    }

    void profiled(JsonNode event) {
        int cores =
                event.path("Task Resource Requests").path("cpus").path("Amount").asInt();
        if (cores > 0) taskCoresOfProfile.put(event.path("Resource Profile Id").asInt(), cores);
    }

    void added(JsonNode event) {
        JsonNode info = event.path("Executor Info");
        change(
                event,
                info.path("Total Cores").asInt(),
                info.path("Resource Profile Id").asInt());
    }

    /// @param isAfterEnd whether the run has ended, and stops its executors
    void removed(JsonNode event, boolean isAfterEnd) {
        change(event, 0, 0);
        String reason = event.path("Removed Reason").asText("");
        if (!isAfterEnd && !PLANNED.matcher(reason).find()) lose(event, reason, 0);
    }

    /// Takes the end reason of a task that was lost with its executor.
    void lostTask(JsonNode ending) {
        lose(ending, ending.path("Loss Reason").asText(""), 1);
    }

    private void change(JsonNode event, int cores, int profile) {
        String id = event.path("Executor ID").asText();
        changes.add(new Change(event.path("Timestamp").asLong(), id, Math.max(0, cores), profile));
        if (cores > 0) running.add(id);
        else running.remove(id);
        countMax = Math.max(countMax, running.size());
    }

    private void lose(JsonNode holder, String reason, int taskCount) {
        String id = Printable.name(holder.path("Executor ID").asText(""));
        lost.merge(
                id,
                new Run.LostExecutor(id, Printable.name(reason), taskCount),
                (before, _) -> new Run.LostExecutor(id, before.reason(), before.taskCount() + taskCount));
    }

    /// The number of tasks that could run at once, from each time on at which it changed.
    SortedMap<Long, Integer> slots() {
        SortedMap<Long, Integer> slots = new TreeMap<>();
        Map<String, Integer> ofExecutor = new HashMap<>();
        for (Change change : changes) {
            int its = change.cores() / taskCoresOfProfile.getOrDefault(change.profile(), taskCores);
            slots.merge(change.millis(), its - ofExecutor.getOrDefault(change.id(), 0), Integer::sum);
            ofExecutor.put(change.id(), its);
        }
        int sum = 0;
        for (var step : slots.entrySet()) {
            sum += step.getValue();
            step.setValue(sum);
        }
        return slots;
    }

    int taskCores() {
        return taskCoresOfProfile.getOrDefault(0, taskCores);
    }

    /// The most executors at once, at least 1.
    int countMax() {
        return countMax;
    }

    List<Run.LostExecutor> lost() {
        return List.copyOf(lost.values());
    }
}
