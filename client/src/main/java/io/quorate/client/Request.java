package io.quorate.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A command with its arguments.
public final class Request {
    /// The modifiers that may stand in front of a command, with their numbers of words.
    private static final Map<String, Integer> MODIFIERS =
            Map.of("AT", 2, "WITHRECEIPT", 1, "ONCE", 2, "FENCED", 3, "AFTER", 2);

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

    /// The same request, which is refused if the lock has had a later holder. It is fastest if the lock's name has the
    /// hash tag of the keys, as `{job}lock` and `{job}total` do.
    public Request fenced(Lock lock) {
        return behind("FENCED", lock.name(), Long.toString(lock.token()));
    }

    /// The same request, on a copy that has all that a session token names. The token joins the client's session.
    public Request after(String token) {
        return behind("AFTER", token);
    }

    boolean isCausal() {
        return level == Level.CAUSAL
                || has("AFTER")
                || has("AT") && word(placeOf("AT") + 1).equals("CAUSAL");
    }

    /// The same request with words in front of it.
    Request behind(String... modifier) {
        byte[][] all = new byte[modifier.length + words.length][];
        for (int i = 0; i < modifier.length; i++) all[i] = modifier[i].getBytes(UTF_8);
        System.arraycopy(words, 0, all, modifier.length, words.length);
        return new Request(all, level);
    }

    /// The command's name, in capitals.
    public String command() {
        return new String(words[0], UTF_8);
    }

    /// The name of the command behind all modifiers, in capitals; empty if there is none.
    String modifiedCommand() {
        return word(placeOf(""));
    }

    /// True if a modifier such as `ONCE` stands in front of the command.
    boolean has(String modifier) {
        return word(placeOf(modifier)).equals(modifier);
    }

    /// True if the request ends with an option and its value.
    boolean ends(String option) {
        return words.length > 2 && word(words.length - 2).equals(option);
    }

    /// The place of a modifier, or else that of the command.
    private int placeOf(String modifier) {
        int place = 0;
        while (true) {
            String word = word(place);
            Integer length = MODIFIERS.get(word);
            if (length == null || word.equals(modifier)) return place;
            place += length;
        }
    }

    /// The keys of a write, as far as the client knows: all those of scripts and of commands that a node divides, and
    /// else the word in the place of the first key.
    List<byte[]> keys() {
        int place = placeOf("");
        String command = word(place);
        int first = place + firstKeyOf(command);
        int end = first + 1;
        if (Write.DIVISIBLE.contains(command)) end = words.length;
        if (Outcomes.SCRIPTS.contains(command)) {
            String count = word(first - 1);
            end = count.matches("[0-9]{1,9}") ? first + Integer.parseInt(count) : first;
        }
        if (command.equals("XREADGROUP")) {
            while (first < words.length && !word(first - 1).equals("STREAMS")) first++;
            end = first + 1;
        }
        List<byte[]> keys = new ArrayList<>();
        for (int i = first; i < Math.min(end, words.length); i++) keys.add(words[i]);
        return keys;
    }

    /// The place of a write's first key, counted from its command. That of `XREADGROUP` is the earliest.
    private static int firstKeyOf(String command) {
        return switch (command) {
            case "BITOP", "XGROUP", "LMPOP", "ZMPOP" -> 2;
            case "EVAL", "EVALSHA", "FCALL", "BLMPOP", "BZMPOP" -> 3;
            case "XREADGROUP" -> 5;
            default -> 1;
        };
    }

    /// A word in capitals; empty behind the last one.
    private String word(int place) {
        return place < words.length ? new String(words[place], UTF_8).toUpperCase(Locale.ROOT) : "";
    }

    /// The first argument in capitals; empty if there is none.
    String subcommand() {
        return word(1);
    }

    /// The words as they are sent.
    byte[][] words() {
        return level == null ? words : behind("AT", level.name()).words;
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
