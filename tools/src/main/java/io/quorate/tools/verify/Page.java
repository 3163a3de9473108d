package io.quorate.tools.verify;

import io.quorate.cli.workload.Finding;
import io.quorate.tools.report.Figure;
import io.quorate.verify.history.Call;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.LongToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// The result as one HTML file without scripts: verdicts, the service over time, and the history of each violation.
final class Page {
    private static final int WIDTH = 1_000;
    private static final int COLUMNS = 100;
    private static final int HEIGHT = 50;
    private static final int LINE = 34;
    private static final int GAPS_SHOWN = 100;
    private static final int LABEL_LENGTH = 150;

    private static final String STYLE = """
            body { font: 15px/1.4 system-ui, sans-serif; max-width: 1000px; margin: 2em auto; padding: 0 1em; color: #222; background: #fff }
            table { border-collapse: collapse } td, th { text-align: left; padding: .2em 1.2em .2em 0; vertical-align: top }
            pre { overflow-x: auto; font-size: 12px } svg { width: 100% } svg text { font-size: 12px; fill: #222 }
            .holds { color: #176b35; fill: #58a873 } .violated { color: #b3261e; fill: #d9453b }
            .undecided { color: #8a5a00; fill: #f3d9a4 } .plain { fill: #7d97b8 }
            """;

    private final StringBuilder html = new StringBuilder();

    private Page() {}

    static String of(Verification.Result result, String address) {
        var page = new Page();
        String verdict = result.verdict().word();
        page.html
                .append(
                        "<!doctype html>\n<html lang=\"en\"><meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width\">\n<style>")
                .append(STYLE)
                .append("</style>\n");
        page.add("<title>quorate verify: %s</title><h1 class=\"%s\">Verdict: %s</h1>", verdict, verdict, verdict);
        page.add(
                "<p>%s, for %s from %s. %s</p>",
                address,
                seconds(result.micros()),
                result.began().truncatedTo(ChronoUnit.SECONDS),
                String.join(" ", result.notes()));
        page.add("<table><tr><th>promise<th>verdict<th>operations<th>failed<th>reason");
        for (Verification.Checked each : result.checks()) {
            String word = each.finding().verdict().word();
            page.add(
                    "<tr><td>%s<td class=\"%s\">%s<td>%s<td>%s<td>%s",
                    each.name(),
                    word,
                    word,
                    each.service().successCount(),
                    each.service().failures().size(),
                    each.finding().explanation().lines().findFirst().orElse(""));
        }
        page.add("</table>");
        for (Verification.Checked each : result.checks())
            if (each.finding().verdict() == Finding.Verdict.VIOLATED) page.violation(each);
        page.add(
                "<h2>Service</h2><p>Green: successful operations. Red: failed or uncertain ones. Yellow: gaps, in which none succeeded for %s or more.</p>",
                seconds(result.gapMicros()));
        for (Verification.Checked each : result.checks()) page.service(each, result.micros());
        return page.html.append("</html>\n").toString();
    }

    private void violation(Verification.Checked checked) {
        Finding finding = checked.finding();
        add("<h2 class=\"violated\">Violation of %s</h2>", checked.name());
        List<? extends Call<?, ?>> calls = finding.history().stream()
                .sorted(Comparator.comparingLong(Call::invoked))
                .toList();
        // Only the order of the moments counts, so they are drawn at equal distances.
        long[] moments = calls.stream()
                .flatMapToLong(
                        call -> LongStream.of(call.invoked(), call.outcome().end()))
                .distinct()
                .sorted()
                .toArray();
        LongToDoubleFunction place =
                moment -> (double) (WIDTH - 2) * Arrays.binarySearch(moments, moment) / Math.max(1, moments.length - 1);
        add(
                "<p>Each bar is an operation, from its request to its reply. The order is true, the lengths are not. Red ones show the violation.</p>");
        add("<svg viewBox=\"0 0 %s %s\" role=\"img\" aria-label=\"history\">", WIDTH, LINE * calls.size());
        for (int line = 0; line < calls.size(); line++) {
            Call<?, ?> call = calls.get(line);
            double from = place.applyAsDouble(call.invoked());
            double to = place.applyAsDouble(call.outcome().end());
            String label = String.format(
                    Locale.ROOT,
                    "%.3f s, client %d: %s \u2192 %s",
                    call.invoked() / 1e6,
                    call.client(),
                    call.operation(),
                    call.outcome());
            boolean isLeft = from < WIDTH / 2.0;
            add(
                    "<text x=\"%s\" y=\"%s\" text-anchor=\"%s\">%s</text>",
                    label.length() > LABEL_LENGTH / 2 ? isLeft ? 0 : WIDTH : isLeft ? from : to,
                    LINE * line + 13,
                    isLeft ? "start" : "end",
                    label.length() > LABEL_LENGTH ? label.substring(0, LABEL_LENGTH) + " ..." : label);
            bar(
                    finding.culprits().contains(call) ? "violated" : "plain",
                    from,
                    LINE * line + 18,
                    Math.max(2, to - from),
                    10);
        }
        add("</svg><pre>%s</pre><p>Times in brackets are microseconds since the start.</p>", finding.explanation());
    }

    private void service(Verification.Checked checked, long micros) {
        int[] successes = columns(checked.service().successes(), micros);
        int[] failures = columns(checked.service().failures(), micros);
        double most = IntStream.range(0, COLUMNS)
                .map(i -> Math.max(1, successes[i] + failures[i]))
                .max()
                .orElseThrow();
        double width = (double) WIDTH / COLUMNS;
        add(
                "<h3>%s</h3><svg viewBox=\"0 0 %s %s\" role=\"img\" aria-label=\"operations over time\">",
                checked.name(), WIDTH, HEIGHT + 16);
        for (Service.Gap gap : checked.gaps())
            bar("undecided", (double) WIDTH * gap.from() / micros, 0, (double) WIDTH * gap.micros() / micros, HEIGHT);
        for (int i = 0; i < COLUMNS; i++) {
            double good = HEIGHT * successes[i] / most;
            double bad = HEIGHT * failures[i] / most;
            if (good > 0) bar("holds", width * i, HEIGHT - good, width, good);
            if (bad > 0) bar("violated", width * i, HEIGHT - good - bad, width, bad);
        }
        add(
                "<text y=\"%s\">0 s</text><text x=\"%s\" y=\"%s\" text-anchor=\"end\">%s</text></svg><ul>",
                HEIGHT + 14, WIDTH, HEIGHT + 14, seconds(micros));
        checked.gaps().stream()
                .limit(GAPS_SHOWN)
                .forEach(gap -> add("<li>a gap of %s, %s after the start", seconds(gap.micros()), seconds(gap.from())));
        if (checked.gaps().size() > GAPS_SHOWN)
            add("<li>%s more gaps", checked.gaps().size() - GAPS_SHOWN);
        checked.service()
                .reasons()
                .forEach((reason, count) -> add("<li>%s \u00d7 such as <code>%s</code>", count, reason));
        add("</ul>");
    }

    private static int[] columns(List<Long> times, long micros) {
        int[] counts = new int[COLUMNS];
        for (long time : times) counts[(int) Math.min(COLUMNS - 1, time * COLUMNS / Math.max(1, micros))]++;
        return counts;
    }

    private void bar(String kind, double x, double y, double width, double height) {
        add(
                "<rect class=\"%s\" x=\"%s\" y=\"%s\" width=\"%s\" height=\"%s\"/>",
                kind, (float) x, (float) y, (float) width, (float) height);
    }

    private static Figure seconds(long micros) {
        return Figure.seconds(micros / 1e6);
    }

    /// Adds markup, with a value for each `%s`. The values stay text: servers have written some of them.
    private void add(String markup, Object... values) {
        String[] pieces = markup.split("%s", -1);
        for (int i = 0; i < values.length; i++) {
            html.append(pieces[i])
                    .append(values[i]
                            .toString()
                            .replace("&", "&amp;")
                            .replace("<", "&lt;")
                            .replace(">", "&gt;")
                            .replace("\"", "&quot;"));
        }
        html.append(pieces[values.length]).append('\n');
    }
}
