package io.quorate.bench.figures;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;

/// Checks the values of options. Each method throws an [IllegalArgumentException] that names the valid values.
public final class Options {
    private Options() {}

    public static void require(boolean holds, String message) {
        if (!holds) throw new IllegalArgumentException(message);
    }

    public static void atLeast(String option, double value, double min) {
        require(value >= min, option + ": " + Figures.plain(value) + " (must be at least " + Figures.plain(min) + ")");
    }

    public static void within(String option, long value, long min, long max) {
        require(value >= min && value <= max, option + ": " + value + " (must be from " + min + " to " + max + ")");
    }

    /// Checks the value of `--baseline`.
    public static void baseline(String script) {
        require(
                Files.isRegularFile(Path.of(script)) && Files.isExecutable(Path.of(script)),
                "--baseline: " + script + " (must be the script quorate of a build)");
    }

    /// The rows or stores that an option names, in their own order. Case is ignored.
    ///
    /// @param wanted each is a whole name, else a beginning with `*` behind it, else any part of names; empty
    ///     for all
    public static <T> List<T> select(String option, List<String> wanted, List<T> all, Function<T, String> name) {
        List<String> names = all.stream().map(name).toList();
        Set<String> chosen = new HashSet<>(wanted.isEmpty() ? names : List.of());
        for (String text : wanted) {
            List<String> found = names.stream().filter(text::equalsIgnoreCase).toList();
            if (found.isEmpty())
                found = names.stream().filter(each -> isPartOf(each, text)).toList();
            require(!found.isEmpty(), option + ": " + text + " (must be one of " + String.join(", ", names) + ")");
            chosen.addAll(found);
        }
        return all.stream().filter(each -> chosen.contains(name.apply(each))).toList();
    }

    private static boolean isPartOf(String name, String text) {
        if (text.isBlank()) return false;
        if (text.endsWith("*")) return name.regionMatches(true, 0, text, 0, text.length() - 1);
        return name.toLowerCase(Locale.ROOT).contains(text.toLowerCase(Locale.ROOT));
    }
}
