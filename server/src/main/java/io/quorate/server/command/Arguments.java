package io.quorate.server.command;

import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import java.nio.charset.StandardCharsets;

/// Parses arguments that are words or numbers.
final class Arguments {
    private Arguments() {}

    static String text(Execution execution, int place) {
        return text(execution.argument(place));
    }

    static String text(byte[] argument) {
        return new String(argument, StandardCharsets.UTF_8);
    }

    /// @param error reply to the client if the argument is not a 64-bit number
    static long integer(Execution execution, int place, String error) {
        String text = text(execution, place);
        try {
            // Long.parseLong also accepts a plus sign.
            if (!text.startsWith("+")) return Long.parseLong(text);
        } catch (NumberFormatException _) {
            // Refused below.
        }
        throw new Refusal(error);
    }

    /// A time-out in milliseconds, 0 or more.
    static long timeout(Execution execution, int place) {
        long millis = integer(execution, place, "ERR timeout is not an integer or out of range");
        if (millis < 0) throw new Refusal("ERR timeout is negative");
        return millis;
    }
}
