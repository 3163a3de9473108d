package io.quorate.tools.scenario;

import io.quorate.tools.report.Report;
import io.quorate.tools.report.ReportCommand;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `quorate scenario`.
@Command(
        name = "scenario",
        description = "Plays a classic problem in the simulator, without and with its remedy.",
        footer = "%nThe status is 1 unless the harm shows without the remedy, and not with it.")
public final class ScenarioCommand extends ReportCommand {
    @Parameters(
            paramLabel = "list|NAME|all",
            description = "list names the scenarios, with their options and defaults.")
    private String name;

    @Option(
            names = "--seed",
            order = -3,
            paramLabel = "N",
            description = "Draws all delays; the same seed gives the same run (default: 1).")
    private @Nullable Long seed;

    /// The command with an option for each knob. In the help they follow `--seed`.
    public static CommandSpec withKnobs() {
        CommandSpec scenario = CommandSpec.forAnnotatedObject(new ScenarioCommand());
        for (Knob knob : Knob.values())
            scenario.addOption(knob.declaration().order(-2).build());
        return scenario;
    }

    @Override
    protected int run() {
        Map<Knob, String> given = new EnumMap<>(Knob.class);
        for (Knob knob : Knob.values()) {
            String text = spec().findOption(knob.option()).getValue();
            if (text != null) given.put(knob, text);
        }
        if (name.equals("list")) return list(given);
        List<Scenario> chosen = Scenario.ALL.stream()
                .filter(each -> name.equals("all") || each.name().equals(name))
                .toList();
        if (chosen.isEmpty()) {
            throw new IllegalArgumentException("there is no scenario '" + name + "' (must be list, all, or one of "
                    + Scenario.ALL.stream().map(Scenario::name).collect(Collectors.joining(", ")) + ")");
        }
        Map<Knob, Long> values = new EnumMap<>(Knob.class);
        given.forEach((knob, text) -> {
            if (chosen.stream().noneMatch(each -> each.knobs().containsKey(knob)))
                throw new IllegalArgumentException(name + " has no " + knob.option() + " (it takes "
                        + Scenario.words(chosen.getFirst().knobs()) + ")");
            values.put(knob, knob.parse(text));
        });
        List<Scenario.Result> results = new ArrayList<>();
        long drawn = Objects.requireNonNullElse(seed, 1L);
        chosen.stream()
                .gather(Gatherers.mapConcurrent(
                        Runtime.getRuntime().availableProcessors(), each -> each.run(drawn, values)))
                .forEach(result -> {
                    results.add(result);
                    if (!isJson()) out().println(result.report() + (chosen.size() > 1 ? "\n\n" : ""));
                });
        long passedCount = results.stream().filter(Scenario.Result::isPassed).count();
        long failedCount = results.size() - passedCount;
        if (chosen.size() > 1) {
            print(new Report()
                    .put(
                            "scenarios",
                            results.stream()
                                    .map(result -> result.report().json())
                                    .toList())
                    .put("passed", failedCount == 0)
                    .say(passedCount + " passed, " + failedCount + " failed"));
        } else if (isJson()) {
            print(results.getFirst().report());
        }
        return failedCount == 0 ? 0 : 1;
    }

    private int list(Map<Knob, String> given) {
        if (seed != null || !given.isEmpty())
            throw new IllegalArgumentException("list runs nothing, and takes only --json");
        var report = new Report();
        Report.Rows rows = report.table("scenarios", "name", "harm", "options");
        for (Scenario each : Scenario.ALL) rows.add(each.name(), each.harm(), Scenario.words(each.knobs()));
        print(report);
        return 0;
    }
}
