package io.quorate.bench.headline;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/// The two pages of a checkout that show the figures. A run replaces what stands between `<!-- headline NAME -->` and
/// `<!-- end of headline -->`, and keeps all other text.
record Pages(Path checkout) {
    static final String README = "README.md";
    static final String PERFORMANCE = "docs/reference/performance.md";
    static final String CHART = "docs/reference/headline.svg";

    private static final String BEGIN = "<!-- headline ";
    private static final String END = "<!-- end of headline -->";

    /// @throws IOException if [#write] would fail for a missing page or mark
    void check() throws IOException {
        for (String page : List.of(README, PERFORMANCE)) {
            if (!Files.isWritable(checkout.resolve(page)))
                throw new IOException(
                        checkout.resolve(page) + " cannot be written: run this command in a checkout of your own");
        }
        var _ = readme("");
        var _ = performance("", _ -> "");
    }

    /// @param setting some sentences about the machine and the versions
    void write(Results results, String setting) throws IOException {
        String readme = readme(results.summary());
        String performance = performance(setting, results::table);
        Files.writeString(checkout.resolve(CHART), Chart.of(results));
        Files.writeString(checkout.resolve(README), readme);
        Files.writeString(checkout.resolve(PERFORMANCE), performance);
    }

    private String readme(String summary) throws IOException {
        return replaced(README, Files.readString(checkout.resolve(README)), "summary", summary);
    }

    private String performance(String setting, Function<Section, String> tables) throws IOException {
        String chart = "\n![Quorate's throughput over that of each other store](headline.svg)\n";
        String text =
                replaced(PERFORMANCE, Files.readString(checkout.resolve(PERFORMANCE)), "setting", setting + chart);
        for (Section section : Section.values())
            text = replaced(PERFORMANCE, text, section.name().toLowerCase(Locale.ROOT), tables.apply(section));
        return text;
    }

    private static String replaced(String page, String text, String name, String block) throws IOException {
        String mark = BEGIN + name + " -->";
        int from = text.indexOf(mark) + mark.length();
        int to = text.indexOf(END, from);
        if (!text.contains(mark) || to < 0 || text.substring(from, to).contains(BEGIN))
            throw new IOException(
                    page + " needs the line " + mark + ", and after it " + END + "; a checkout of Quorate has them");
        return text.substring(0, from) + "\n\n" + block + "\n" + text.substring(to);
    }
}
