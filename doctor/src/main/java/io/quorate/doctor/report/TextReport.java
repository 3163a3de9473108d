package io.quorate.doctor.report;

import static io.quorate.doctor.analysis.Figures.bytes;
import static io.quorate.doctor.analysis.Figures.count;
import static io.quorate.doctor.analysis.Figures.percent;
import static io.quorate.doctor.analysis.Figures.time;
import static io.quorate.doctor.analysis.Figures.times;

import io.quorate.doctor.analysis.Diagnosis;
import io.quorate.doctor.analysis.Finding;
import io.quorate.doctor.analysis.Forecast;
import io.quorate.doctor.analysis.Scalability;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/// The report for a terminal.
public final class TextReport {
    private static final int WIDTH = 100;
    /// Most findings of one kind that are shown: a loop repeats the same one.
    private static final int SHOWN_MAX = 3;

    private final StringBuilder text = new StringBuilder();

    private TextReport() {}

    /// The report on one run.
    public static String of(Diagnosis diagnosis) {
        var report = new TextReport();
        report.outline(diagnosis);
        if (diagnosis.hasForecast()) {
            report.serial(diagnosis.forecast());
            report.moreCores(diagnosis);
        } else {
            report.heading("No serial share and no forecast");
            report.say("Tasks that failed or did not end took more time than those that succeeded.");
        }
        report.findings(diagnosis.findings());
        return report.text.toString();
    }

    /// The report on several runs of one job.
    public static String of(Scalability fit) {
        var report = new TextReport();
        report.scalability(fit);
        return report.text.toString();
    }

    private void outline(Diagnosis diagnosis) {
        Diagnosis.Outline run = diagnosis.run();
        text.append(run.name()).append('\n');
        text.append("  ").append(run.source()).append('\n');
        say((run.sparkVersion().isEmpty() ? "" : "Spark " + run.sparkVersion() + ", ") + time(run.millis()) + " on "
                + count(run.cores(), "core") + " of " + count(run.executors(), "executor") + ": "
                + count(run.taskCount(), "task") + " in " + count(run.stageCount(), "stage") + ", "
                + bytes(run.inputBytes()) + " read, " + bytes(run.shuffleBytes()) + " shuffled.");
        run.caveats().forEach(this::say);
        heading("Busy cores: " + percent(diagnosis.usage().meanCores() / run.cores()) + " on average");
        chart(TerminalCharts.usage(diagnosis));
    }

    private void serial(Forecast forecast) {
        double share = forecast.serialShare();
        String single = forecast.singleMillis() == 0
                ? ""
                : ", and stages with a single task take " + time(forecast.singleMillis());
        heading("Serial share: " + percent(share));
        say("On one core the job would take " + time(forecast.millisOn(1)) + ". Of that, no task runs for "
                + time(forecast.driverMillis()) + " (start, planning, the driver's own code)" + single + ". "
                + (share == 0
                        ? "So Amdahl's law sets no ceiling."
                        : "So the ceiling by Amdahl's law is " + times(1 / share) + " the speed of one core."));
    }

    private void moreCores(Diagnosis diagnosis) {
        Diagnosis.Outline run = diagnosis.run();
        Forecast forecast = diagnosis.forecast();
        heading("More cores");
        chart(TerminalCharts.bars(Bar.of(diagnosis), "at best"));
        double factor = run.millis() / forecast.floorMillis();
        say("A stage takes at least as long as its longest task. So no number of nodes brings this run below "
                + time(forecast.floorMillis()) + (factor < 1.05 ? ". " : ", which is " + times(factor) + " as fast. ")
                + advice(run, forecast));
    }

    private static String advice(Diagnosis.Outline run, Forecast forecast) {
        long useful = forecast.usefulCores(run.cores());
        String gain = "twice as many save less than " + percent(Forecast.USEFUL_GAIN_MIN) + " of the time.";
        if (useful > run.cores()) {
            return "More cores pay up to " + count(useful, "core") + " ("
                    + count(useful / run.cores() * run.executors(), "executor") + " like these); from there on, "
                    + gain;
        }
        long enough = forecast.usefulCores(1);
        String fewer =
                " On only " + count(enough, "core") + " it would take " + time(forecast.millisOn(enough)) + " at best.";
        return "More cores do not pay: " + gain + (enough < run.cores() ? fewer : "");
    }

    private void findings(List<Finding> findings) {
        if (findings.isEmpty()) {
            heading("No findings");
            say("The log shows no slow task, lost executor, lack of memory, large result or join to broadcast.");
        }
        for (Finding.Kind kind : Finding.Kind.values()) {
            List<Finding> its =
                    findings.stream().filter(finding -> finding.kind() == kind).toList();
            if (its.isEmpty()) continue;
            heading(kind.title());
            List<Finding> shown = its.subList(0, Math.min(SHOWN_MAX, its.size()));
            for (Finding finding : shown) say(finding.evidence());
            if (its.size() > SHOWN_MAX) say("Not shown: " + count(its.size() - SHOWN_MAX, "smaller case") + ".");
            shown.stream().map(Finding::advice).distinct().forEach(advice -> say("To do: " + advice));
        }
    }

    private void scalability(Scalability fit) {
        text.append("Scalability of ").append(fit.runs().getFirst().name());
        text.append(", from ").append(count(fit.runs().size(), "run")).append('\n');
        chart(TerminalCharts.bars(Bar.of(fit), "fitted"));
        if (fit.hasOtherNames()) say("These runs have different names. The fit holds only if they are the same job.");
        if (fit.isMixed()) {
            say("These runs differ by more than a fifth in their input, so their times cannot be compared.");
            return;
        }
        if (fit.isPoor()) {
            say("These runs do not follow the Universal Scalability Law: one is " + percent(fit.errorMax())
                    + " from the best fit. Give only runs of one job on the same data, from a quiet cluster.");
            return;
        }
        if (fit.sizes() < Scalability.SIZES_FOR_COHERENCY) {
            say("Two numbers of cores fit only Amdahl's law: a serial share of " + percent(fit.contention())
                    + ". A third is needed for the Universal Scalability Law, which tells when more cores begin to"
                    + " slow a job down.");
            if (fit.contention() < 1) return;
        } else {
            say(String.format(
                    Locale.ROOT,
                    "Universal Scalability Law: contention %.4f (the serial share), coherency %.6f (the cost of each"
                            + " pair of cores). %s",
                    fit.contention(),
                    fit.coherency(),
                    fit.sizes() == Scalability.SIZES_FOR_COHERENCY
                            ? "Three numbers of cores cannot check a fit of three factors: add a fourth."
                            : "No run is more than " + percent(fit.errorMax()) + " from the fit."));
        }
        conclusion(fit);
    }

    private void conclusion(Scalability fit) {
        OptionalLong fastest = fit.fastestCores();
        if (fastest.isPresent()) {
            long cores = fastest.getAsLong();
            boolean isBeyond = fit.runs().stream().allMatch(run -> run.cores() < cores);
            say("The job is fastest on " + count(cores, "core") + ", with " + time(fit.millisOn(cores))
                    + ". From there on, more cores make it slower."
                    + (isBeyond ? " No run was that large, so this is an estimate." : ""));
        } else if (fit.contention() > 0) {
            say("By this fit, more cores never cost time, and none bring the job below "
                    + time(fit.oneCoreMillis() * fit.contention()) + ".");
        } else {
            say("In these runs, twice the cores took half the time or less: they show no limit.");
        }
    }

    private void heading(String title) {
        text.append('\n').append(title).append('\n');
    }

    private void chart(List<String> lines) {
        for (String line : lines) text.append(line).append('\n');
    }

    /// Appends a paragraph, indented and wrapped. A figure stays on the line of the word behind it.
    private void say(String paragraph) {
        int column = 0;
        for (String word : paragraph.split("(?<![0-9]) ", -1)) {
            if (column > 0 && column + 1 + word.length() > WIDTH) {
                text.append('\n');
                column = 0;
            }
            String gap = column == 0 ? "  " : " ";
            text.append(gap).append(word);
            column += gap.length() + word.length();
        }
        text.append('\n');
    }
}
