package io.quorate.doctor.report;

import static io.quorate.doctor.analysis.Figures.count;
import static io.quorate.doctor.analysis.Figures.percent;
import static io.quorate.doctor.analysis.Figures.time;

import io.quorate.doctor.analysis.Diagnosis;
import io.quorate.doctor.analysis.Scalability;
import io.quorate.doctor.analysis.Usage;
import java.util.List;
import java.util.Locale;

/// The charts of [TextReport] as one picture, below each other.
public final class SvgReport {
    private static final int WIDTH = 880;
    private static final int MARGIN = 20;
    private static final int LEFT = 120;
    private static final int PLOT_WIDTH = 720;
    private static final int PLOT_HEIGHT = 120;
    private static final int BAR_WIDTH_MAX = 560;
    private static final int LINE = 22;

    private static final String DARK = "#1f5fa8";
    private static final String LIGHT = "#a9c7e8";
    private static final String GROUND = "#f0f2f5";

    private final StringBuilder shapes = new StringBuilder();
    /// The lower edge of everything that is drawn.
    private int bottom;

    private SvgReport() {}

    /// An SVG document.
    public static String of(List<Diagnosis> diagnoses, List<Scalability> fits) {
        var picture = new SvgReport();
        for (Scalability fit : fits) {
            picture.title("Scalability of " + fit.runs().getFirst().name());
            picture.bars(Bar.of(fit), "fitted");
        }
        for (Diagnosis diagnosis : diagnoses) {
            picture.title(diagnosis.run().name());
            picture.caption("Busy cores over time");
            picture.usage(diagnosis);
            if (!diagnosis.hasForecast()) continue;
            picture.caption("Time on more cores; serial share "
                    + percent(diagnosis.forecast().serialShare()));
            picture.bars(Bar.of(diagnosis), "at best");
        }
        int height = picture.bottom + MARGIN;
        return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"" + WIDTH
                + "\" height=\"" + height + "\" viewBox=\"0 0 " + WIDTH + " " + height
                + "\" font-family=\"sans-serif\" font-size=\"13\">\n"
                + "<rect width=\"100%\" height=\"100%\" fill=\"white\"/>\n" + picture.shapes + "</svg>\n";
    }

    private void title(String title) {
        bottom += LINE + MARGIN;
        text(MARGIN, bottom, "font-size=\"17\" font-weight=\"bold\"", title);
        bottom += LINE / 2;
    }

    private void caption(String caption) {
        bottom += LINE;
        text(MARGIN, bottom, "", caption);
        bottom += LINE / 2;
    }

    private void usage(Diagnosis diagnosis) {
        int cores = diagnosis.run().cores();
        rectangle(LEFT, bottom, PLOT_WIDTH, PLOT_HEIGHT, GROUND);
        text(LEFT - 8, bottom + 11, "text-anchor=\"end\"", count(cores, "core"));
        bottom += PLOT_HEIGHT;
        int width = PLOT_WIDTH / Usage.SLICES;
        List<Double> busy = diagnosis.usage().busyCores();
        for (int i = 0; i < busy.size(); i++) {
            int height = (int) Math.ceil(PLOT_HEIGHT * busy.get(i) / cores);
            if (height > 0) rectangle(LEFT + i * width, bottom - height, width, height, DARK);
        }
        text(LEFT - 8, bottom, "text-anchor=\"end\"", "0");
        bottom += LINE - 4;
        text(LEFT, bottom, "", "0 s");
        text(
                LEFT + PLOT_WIDTH,
                bottom,
                "text-anchor=\"end\"",
                time(diagnosis.run().millis()));
    }

    private void bars(List<Bar> bars, String forecast) {
        double longest = Bar.longestMillis(bars);
        for (Bar bar : bars) {
            int width = (int) Math.ceil(BAR_WIDTH_MAX * bar.millis() / longest);
            rectangle(LEFT, bottom + 2, width, LINE - 4, bar.isMeasured() ? DARK : LIGHT);
            bottom += LINE;
            text(LEFT - 8, bottom - 6, "text-anchor=\"end\"", count(bar.cores(), "core"));
            text(
                    LEFT + width + 8,
                    bottom - 6,
                    "",
                    time(bar.millis()) + " " + (bar.isMeasured() ? "measured" : forecast));
        }
    }

    private void rectangle(int x, int y, int width, int height, String colour) {
        shapes.append(String.format(
                Locale.ROOT,
                "<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" fill=\"%s\"/>\n",
                x,
                y,
                width,
                height,
                colour));
    }

    private void text(int x, int y, String attributes, String text) {
        String escaped = text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
        shapes.append(String.format(Locale.ROOT, "<text x=\"%d\" y=\"%d\" %s>%s</text>\n", x, y, attributes, escaped));
    }
}
