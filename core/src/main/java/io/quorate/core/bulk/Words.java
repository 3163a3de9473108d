package io.quorate.core.bulk;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The options of a request, read from left to right. A missing word is a syntax error.
final class Words {
    private final byte[][] arguments;
    private int place;

    Words(byte[][] arguments, int from) {
        this.arguments = arguments;
        place = from;
    }

    boolean hasNext() {
        return place < arguments.length;
    }

    byte[] next() {
        if (!hasNext()) throw new Refusal(Errors.SYNTAX);
        return arguments[place++];
    }

    List<byte[]> next(int count) {
        List<byte[]> words = new ArrayList<>(count);
        for (int i = 0; i < count; i++) words.add(next());
        return words;
    }

    /// The next word in capitals.
    String option() {
        return Errors.quoted(next()).toUpperCase(Locale.ROOT);
    }

    /// @param name names the number in an error
    int number(String name, int min, int max) {
        String text = Errors.quoted(next());
        try {
            int number = Integer.parseInt(text);
            if (min <= number && number <= max) return number;
        } catch (NumberFormatException _) {
            // Refused below.
        }
        throw new Refusal("ERR " + name + " is '" + text + "' (must be a number from " + min + " to " + max + ")");
    }
}
