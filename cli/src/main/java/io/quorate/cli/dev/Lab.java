package io.quorate.cli.dev;

import io.quorate.server.client.RespClient;
import io.quorate.server.console.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/// The lab of the console: faults at a click, while a [Probe] at each node writes to a strong and an available table.
/// The probes run only while somebody looks. Any thread may call.
final class Lab {
    /// Time after the last look at which the probes stop.
    private static final long WATCHED_NANOS = TimeUnit.SECONDS.toNanos(15);

    private static final int ANSWER_MILLIS = 10_000;
    private static final String SLOW = "200ms";

    /// The tables with their options.
    private static final SequencedMap<String, List<String>> TABLES = new LinkedHashMap<>();

    static {
        TABLES.put("lab-strong", List.of("ack=majority", "read=linearizable"));
        TABLES.put("lab-available", List.of("replication=quorum", "r=1", "w=1", "conflict=crdt"));
    }

    private final DevCluster cluster;
    private final LinkFaults faults;
    private final List<Place> places;
    private final Map<String, List<Probe>> probes = new LinkedHashMap<>();

    /// Actions run after their request is answered, since it may come through the node that they kill.
    private final Executor actions =
            Executors.newSingleThreadExecutor(Thread.ofVirtual().name("lab").factory());

    private volatile long watchedNanos;
    private volatile boolean hasTables;
    private volatile String trouble = "";
    private final AtomicBoolean isCreating = new AtomicBoolean();

    Lab(DevCluster cluster, LinkFaults faults, List<Place> places) {
        this.cluster = cluster;
        this.faults = faults;
        this.places = places;
        for (String table : TABLES.keySet())
            probes.put(
                    table,
                    places.stream()
                            .map(place -> new Probe(place.name(), cluster.clients(place), table + ":count"))
                            .toList());
    }

    /// Begins an action, and describes the lab in JSON.
    ///
    /// @param action `heal`, or `kill`, `pause`, `cut`, `slow` or `heal` and a node; empty for none
    String answer(String action) throws DevException {
        if (!action.isBlank()) begin(List.of(action.strip().split("\\s+", -1)));
        watchedNanos = System.nanoTime();
        if (hasTables)
            probes.values()
                    .forEach(all ->
                            all.forEach(probe -> probe.run(() -> System.nanoTime() - watchedNanos < WATCHED_NANOS)));
        else if (isCreating.compareAndSet(false, true))
            Thread.ofVirtual().name("lab").start(this::createTables);
        return describe().toString();
    }

    private Json describe() {
        long last = Probe.round() - 1;
        List<Json> tables = new ArrayList<>();
        probes.forEach((table, all) -> tables.add(new Json()
                .put("name", table)
                .put("options", TABLES.get(table))
                .put("probes", all.stream().map(probe -> probe.describe(last)).toList())));
        List<Json> nodes = places.stream()
                .map(place -> new Json()
                        .put("name", place.name())
                        .put("process", cluster.condition(place).name().toLowerCase(Locale.ROOT))
                        .put("cut", faults.isApart(place.name()))
                        .put("slow", faults.isSlow(place.name())))
                .toList();
        return new Json()
                .put("ready", hasTables)
                .put("trouble", trouble)
                .put("round-ms", Probe.ROUND_MILLIS)
                .put("last-ms", last * Probe.ROUND_MILLIS)
                .put("faults", faults.toString().lines().toList())
                .put("nodes", nodes)
                .put("tables", tables);
    }

    // ---- Actions ----

    private void begin(List<String> words) throws DevException {
        Place place = words.size() != 2
                ? null
                : places.stream()
                        .filter(each -> each.name().equals(words.getLast()))
                        .findFirst()
                        .orElse(null);
        boolean isKnown = place == null
                ? words.equals(List.of("heal"))
                : List.of("kill", "pause", "cut", "slow", "heal").contains(words.getFirst());
        if (!isKnown)
            throw new DevException("an action is heal, or kill, pause, cut, slow or heal and the name of a node");
        if (place != null) refuseLast(words.getFirst(), place);
        actions.execute(() -> {
            try {
                if (place == null) healAll();
                else act(words.getFirst(), place);
                trouble = "";
            } catch (IOException failure) {
                trouble = String.valueOf(failure.getMessage());
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private void refuseLast(String action, Place place) throws DevException {
        if (!action.equals("kill") && !action.equals("pause")) return;
        if (places.stream()
                .noneMatch(other -> !other.equals(place) && cluster.condition(other) == DevCluster.Condition.RUNNING))
            throw new DevException(
                    place.name() + " is the last node that runs, and serves this page: heal another first");
    }

    private void act(String action, Place place) throws IOException, InterruptedException {
        refuseLast(action, place); // an earlier action may have waited
        switch (action) {
            case "cut" -> cluster.change(faults.setApart(place.name(), true));
            case "slow" -> cluster.answer(List.of("slow", place.name(), SLOW));
            case "heal" -> {
                if (faults.isApart(place.name())) cluster.change(faults.setApart(place.name(), false));
                if (faults.isSlow(place.name())) cluster.answer(List.of("slow", place.name(), "0ms"));
                revive(place);
            }
            default -> cluster.answer(List.of(action, place.name()));
        }
    }

    private void healAll() throws IOException, InterruptedException {
        cluster.answer(List.of("heal"));
        for (Place place : places) revive(place);
    }

    private void revive(Place place) throws IOException, InterruptedException {
        DevCluster.Condition condition = cluster.condition(place);
        if (condition != DevCluster.Condition.RUNNING)
            cluster.answer(List.of(condition == DevCluster.Condition.PAUSED ? "resume" : "restart", place.name()));
    }

    // ---- Tables ----

    private void createTables() {
        try {
            Place place = cluster.best().stream().findFirst().orElseThrow(() -> new DevException("no node runs"));
            try (RespClient client = cluster.clients(place).connect(ANSWER_MILLIS)) {
                for (Map.Entry<String, List<String>> table : TABLES.entrySet()) {
                    if (client.ask("TABLE", "DESCRIBE", table.getKey()) instanceof RespClient.Refused)
                        client.call(
                                Stream.concat(Stream.of("TABLE", "CREATE", table.getKey()), table.getValue().stream())
                                        .toArray(String[]::new));
                }
            }
            trouble = "";
            hasTables = true;
        } catch (IOException failure) {
            trouble = "the tables of the lab cannot be created: " + failure.getMessage();
        } finally {
            isCreating.set(false);
        }
    }
}
