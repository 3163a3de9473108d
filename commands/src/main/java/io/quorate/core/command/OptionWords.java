package io.quorate.core.command;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The place of a write's options among its arguments, and the options that are conditions. All words are upper
/// case.
///
/// @param first index of the first option; the command's name is at 0
/// @param conditions the options that make the write depend on what its key holds
/// @param leading all options, if other arguments follow them; empty if the options are the last arguments
public record OptionWords(int first, List<String> conditions, List<String> leading) {
    /// For a command without such options.
    static final OptionWords NONE = trailing(Integer.MAX_VALUE);

    /// Options from an index to the end. Each word counts wherever it stands there, so check the arguments
    /// before.
    public static OptionWords trailing(int first, String... conditions) {
        return new OptionWords(first, List.of(conditions), List.of());
    }

    /// Options from an index up to the first argument that is none.
    ///
    /// @param others the options that are no conditions
    public static OptionWords leading(int first, List<String> conditions, List<String> others) {
        return new OptionWords(
                first,
                conditions,
                Stream.concat(conditions.stream(), others.stream()).toList());
    }

    /// The first condition in a request; null if there is none.
    public @Nullable String conditionIn(byte[][] arguments) {
        for (int place = first, end = end(arguments); place < end; place++) {
            String word = find(conditions, arguments[place]);
            if (word != null) return word;
        }
        return null;
    }

    /// True if a request has an option.
    public boolean has(byte[][] arguments, String word) {
        for (int place = first, end = end(arguments); place < end; place++) {
            if (Execution.says(arguments[place], word)) return true;
        }
        return false;
    }

    /// The number of options in a request that stand before other arguments.
    int leadingCount(byte[][] arguments) {
        int place = first;
        while (place < arguments.length && find(leading, arguments[place]) != null) place++;
        return place - first;
    }

    /// The index behind the last option of a request.
    public int end(byte[][] arguments) {
        return leading.isEmpty() ? arguments.length : first + leadingCount(arguments);
    }

    private static @Nullable String find(List<String> words, byte[] argument) {
        for (String word : words) if (Execution.says(argument, word)) return word;
        return null;
    }
}
