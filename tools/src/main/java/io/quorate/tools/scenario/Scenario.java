package io.quorate.tools.scenario;

import static io.quorate.tools.scenario.Knob.CLOCK_ERROR;
import static io.quorate.tools.scenario.Knob.DELAY;
import static io.quorate.tools.scenario.Knob.DISTANCE;
import static io.quorate.tools.scenario.Knob.OUTAGE;
import static io.quorate.tools.scenario.Knob.PAUSE;
import static io.quorate.tools.scenario.Knob.REQUESTS;
import static io.quorate.tools.scenario.Knob.SALT;
import static io.quorate.tools.scenario.Knob.SURGE;
import static io.quorate.tools.scenario.Stage.MILLI;
import static io.quorate.tools.scenario.Stage.SECOND;

import io.quorate.server.console.Json;
import io.quorate.tools.report.Report;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A problem and its remedies.
///
/// @param story the events of each run
/// @param harm must show in the first run, and in no other
/// @param options set the runs apart. An option's name in braces stands for its value
/// @param knobs the figures that can be changed, with their defaults
record Scenario(
        String name,
        String story,
        String harm,
        List<String> options,
        Map<Knob, Long> knobs,
        Function<Setup, Seen> play) {
    static final List<Scenario> ALL = List.of(
            new Scenario(
                    "cap",
                    "One of three nodes is cut off. Clients on both sides count likes.",
                    "a side gets no service",
                    List.of("replication=log", "replication=quorum r=1 w=1 conflict=crdt"),
                    Map.of(OUTAGE, 6 * SECOND),
                    Partitions::cap),
            new Scenario(
                    "quorum-dial",
                    "Each write is read at once on a distant replica. Then that replica is cut off.",
                    "reads miss acknowledged writes",
                    List.of("w=1 r=1", "w=2 r=2", "w=3 r=1", "w=1 r=3"),
                    Map.of(REQUESTS, 50L, DELAY, 20 * MILLI),
                    Lag::quorumDial),
            new Scenario(
                    "read-levels",
                    "A user writes through the leader, and reads at once through a distant follower.",
                    "users miss their own writes",
                    List.of("read=eventual", "read=causal", "read=linearizable"),
                    Map.of(REQUESTS, 50L, DELAY, 20 * MILLI),
                    Lag::readLevels),
            new Scenario(
                    "async-loss",
                    "A leader takes a write every 2 ms, and its machine fails.",
                    "acknowledged writes are lost",
                    List.of("ack=leader", "ack=majority"),
                    Map.of(REQUESTS, 200L, DELAY, 20 * MILLI),
                    Lag::asyncLoss),
            new Scenario(
                    "slow-follower",
                    "One of two followers is slow.",
                    "writes wait for the slowest replica",
                    List.of("ack=all", "ack=majority"),
                    Map.of(REQUESTS, 30L, DELAY, 50 * MILLI),
                    Lag::slowFollower),
            new Scenario(
                    "split-brain",
                    "A leader is cut off, and another is elected. Both sides sell the same seats.",
                    "seats are sold twice",
                    List.of("ack=leader", "ack=majority"),
                    Map.of(OUTAGE, 4 * SECOND),
                    Partitions::splitBrain),
            new Scenario(
                    "lww-clock",
                    "A key is written on a node with a fast clock, and right after the reply on another node.",
                    "the later write is lost",
                    List.of("conflict=lww w=1", "conflict=lww w=2"),
                    Map.of(REQUESTS, 50L, CLOCK_ERROR, 10 * MILLI, DELAY, 20 * MILLI),
                    Clocks::lastWriteWins),
            new Scenario(
                    "siblings",
                    "In a network partition both sides add an item to each cart.",
                    "items vanish from carts",
                    List.of("conflict=lww", "conflict=siblings"),
                    Map.of(REQUESTS, 20L),
                    Partitions::siblings),
            new Scenario(
                    "lost-reply",
                    "The reply to every fifth payment is lost, and the client sends it again through another node.",
                    "payments are booked twice",
                    List.of("INCR", "ONCE id INCR"),
                    Map.of(REQUESTS, 100L),
                    Applications::lostReply),
            new Scenario(
                    "paused-lock",
                    "A client with a lock for one second reads a balance, and stands still before it writes. Another one deposits.",
                    "deposits are lost",
                    List.of("SET", "FENCED lock token SET"),
                    Map.of(REQUESTS, 10L, PAUSE, 1_500 * MILLI),
                    Applications::pausedLock),
            new Scenario(
                    "failure-detector",
                    "Three times a leader stands still, as in a garbage collection. Then one fails for good.",
                    "a living leader is deposed",
                    List.of("a hasty detector (phi 1)", "the built-in detector"),
                    Map.of(PAUSE, 400 * MILLI),
                    Clocks::failureDetector),
            new Scenario(
                    "cascade",
                    "A node at half its capacity gets a surge for three seconds. Clients try three times, for two seconds each.",
                    "the outage outlasts the surge",
                    List.of("limits.overload-wait=0", "limits.overload-wait=500ms"),
                    Map.of(SURGE, 4L),
                    Cascade::play),
            new Scenario(
                    "hot-spot",
                    "The clients of all nodes add to one counter.",
                    "one node does all the work",
                    List.of("salt=1", "salt={--salt}"),
                    Map.of(REQUESTS, 300L, SALT, 8L),
                    Applications::hotSpot),
            new Scenario(
                    "far-away",
                    "A page in eu takes ten requests, one after the other. Three nodes are in eu, one in us and one in ap.",
                    "each request crosses an ocean",
                    List.of("leader-region=us survive=region", "leader-region=eu survive=zone"),
                    Map.of(DISTANCE, 80 * MILLI),
                    Lag::farAway),
            new Scenario(
                    "commit-wait",
                    "A write under a leader with a fast clock is followed by one under another leader.",
                    "the later write gets the lower stamp",
                    List.of("commit-wait=off", "commit-wait={--clock-error}"),
                    Map.of(REQUESTS, 50L, CLOCK_ERROR, 7 * MILLI),
                    Clocks::commitWait),
            new Scenario(
                    "bank",
                    "Money moves between ten accounts while an auditor sums them up. A machine fails halfway.",
                    "money appears or vanishes",
                    List.of("DECRBY, INCRBY", "MULTI, DECRBY, INCRBY, EXEC"),
                    Map.of(REQUESTS, 100L),
                    Applications::bank));

    /// The runs of a scenario.
    record Result(boolean isPassed, Report report) {}

    /// Runs without the remedy, and with each remedy.
    ///
    /// @param given may have figures of other scenarios
    Result run(long seed, Map<Knob, Long> given) {
        Map<Knob, Long> values = new EnumMap<>(knobs);
        values.replaceAll((knob, usual) -> given.getOrDefault(knob, usual));
        SequencedMap<String, Seen> runs = new LinkedHashMap<>();
        for (String pattern : options) {
            String option = pattern;
            for (var each : values.entrySet())
                option = option.replace(
                        "{" + each.getKey().option() + "}", each.getKey().word(each.getValue()));
            runs.put(option, play.apply(new Setup(seed, values, !runs.isEmpty(), option)));
        }
        String first = runs.firstEntry().getKey();
        List<String> wrong = runs.keySet().stream()
                .filter(option -> Objects.requireNonNull(runs.get(option)).isHarmed() != option.equals(first))
                .toList();

        var report = new Report()
                .put("scenario", name)
                .put("seed", seed)
                .put("harm", harm)
                .put("passed", wrong.isEmpty());
        report.say("quorate scenario " + name + " --seed " + seed + " " + words(values))
                .say(story);
        addFigures(report, runs);
        if (wrong.isEmpty()) {
            report.say("Passed: with " + first + ", " + harm + ". The remedy: "
                    + runs.keySet().stream().skip(1).collect(Collectors.joining("; or ")) + ".");
        }
        for (String option : wrong)
            report.say("FAILED: the harm " + (option.equals(first) ? "does not show" : "remains") + " with " + option
                    + ".");
        return new Result(wrong.isEmpty(), report);
    }

    private void addFigures(Report report, SequencedMap<String, Seen> runs) {
        Report.Rows rows = report.table(
                "",
                Stream.concat(Stream.of("clients saw"), runs.keySet().stream()).toArray(String[]::new));
        for (String figure : runs.firstEntry().getValue().figures().keySet()) {
            rows.add(Stream.concat(
                            Stream.of(figure),
                            runs.values().stream().map(seen -> seen.figures().get(figure)))
                    .toArray());
        }
        rows.add(Stream.concat(Stream.of(harm), runs.values().stream().map(Seen::isHarmed))
                .toArray());
        List<Json> objects = new ArrayList<>();
        runs.forEach((option, seen) -> {
            var figures = new Json();
            seen.figures().forEach((words, figure) -> Report.put(figures, words, figure));
            objects.add(new Json()
                    .put("option", option)
                    .put("harmed", seen.isHarmed())
                    .put("figures", figures));
        });
        report.put("runs", objects);
    }

    /// Figures as options.
    static String words(Map<Knob, Long> values) {
        return new EnumMap<>(values)
                .entrySet().stream()
                        .map(each ->
                                each.getKey().option() + " " + each.getKey().word(each.getValue()))
                        .collect(Collectors.joining(" "));
    }
}
