package io.quorate.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// A command with its arguments.
public final class Request {
    private final byte[][] words;
    private final @Nullable Level level;

    private Request(byte[][] words, @Nullable Level level) {
        this.words = words;
        this.level = level;
    }

    /// @param arguments each a `byte[]`, which is not copied, a text, which is sent as UTF-8, or a number
    public static Request of(String command, Object... arguments) {
        return of(command, Arrays.asList(arguments));
    }

    /// As [#of(String, Object...)], with the arguments in a list.
    public static Request of(String command, List<?> arguments) {
        byte[][] words = new byte[arguments.size() + 1][];
        words[0] = command.toUpperCase(Locale.ROOT).getBytes(UTF_8);
        int place = 1;
        for (Object argument : arguments) {
            if (argument instanceof byte[] bytes) words[place] = bytes;
            else if (argument instanceof CharSequence || argument instanceof Number) {
                words[place] = argument.toString().getBytes(UTF_8);
            } else {
                throw new IllegalArgumentException("argument " + place + " of " + command + " is " + argument
                        + " (must be bytes, a text or a number)");
            }
            place++;
        }
        return new Request(words, null);
    }

    /// The same request at a level of its own, in place of its table's.
    public Request at(Level level) {
        return new Request(words, level);
    }

    /// The command's name, in capitals.
    public String command() {
        return new String(words[0], UTF_8);
    }

    /// The name of the command behind `AT level` and `WITHRECEIPT`, in capitals; empty if there is none.
    String modifiedCommand() {
        int place = 0;
        while (place < words.length) {
            String word = new String(words[place], UTF_8).toUpperCase(Locale.ROOT);
            if (word.equals("AT")) place += 2;
            else if (word.equals("WITHRECEIPT")) place++;
            else return word;
        }
        return "";
    }

    /// The first argument in capitals; empty if there is none.
    String subcommand() {
        return words.length < 2 ? "" : new String(words[1], UTF_8).toUpperCase(Locale.ROOT);
    }

    /// The words as they are sent.
    byte[][] words() {
        if (level == null) return words;
        byte[][] all = new byte[words.length + 2][];
        all[0] = "AT".getBytes(UTF_8);
        all[1] = level.name().getBytes(UTF_8);
        System.arraycopy(words, 0, all, 2, words.length);
        return all;
    }

    long byteCount() {
        long count = 0;
        for (byte[] word : words) count += word.length;
        return count;
    }

    @Override
    public String toString() {
        return command();
    }
}
