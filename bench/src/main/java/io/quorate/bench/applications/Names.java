package io.quorate.bench.applications;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The names of rows and stores on the command line.
final class Names {
    private Names() {}

    static String of(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// The named values, in their own order.
    ///
    /// @throws IllegalArgumentException if a name is unknown
    static <T extends Enum<T>> List<T> select(String option, List<String> names, T[] values) {
        List<String> known = Stream.of(values).map(Names::of).toList();
        for (String name : names) {
            if (!known.contains(name))
                throw new IllegalArgumentException(
                        option + ": " + name + " (must be one of " + String.join(", ", known) + ")");
        }
        return Stream.of(values).filter(value -> names.contains(of(value))).toList();
    }
}
