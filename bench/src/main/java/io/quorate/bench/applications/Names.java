package io.quorate.bench.applications;

import io.quorate.bench.figures.Options;
import java.util.List;
import java.util.Locale;

/// The names of rows and stores on the command line.
final class Names {
    private Names() {}

    static String of(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// The named values, in their own order; all if none is named.
    static <T extends Enum<T>> List<T> select(String option, List<String> names, T[] values) {
        return Options.select(option, names, List.of(values), Names::of);
    }
}
