package io.quorate.core.script;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Refusal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A library of functions, as `FUNCTION LOAD` takes it.
///
/// @param name letters, digits and underscores
/// @param source all bytes, not to be modified
/// @param functions its functions by name
public record Library(String name, byte[] source, SortedMap<String, Function> functions) {
    /// What a library says about one of its functions.
    public record Function(String name, Optional<String> description, Set<Script.Flag> flags) {}

    public Library {
        functions = Collections.unmodifiableSortedMap(functions);
    }

    /// True for a name that a library or a function may have.
    public static boolean isName(String name) {
        return name.matches("[A-Za-z0-9_]+");
    }

    /// The error for any other name.
    public static final String WRONG_NAME = "ERR Library names can only contain letters, numbers, or underscores(_) and"
            + " must be at least one character long";

    private static final Pattern WORD =
            Pattern.compile("(?<plain>[^\\s\"']*+)(?<quoted>\"[^\"]*+\"|'[^']*+')?(?:\\s++|\\z)");

    /// The name that the first line of some code gives its library.
    ///
    /// @throws Refusal if there is none
    static String nameIn(byte[] source) {
        if (source.length < 2 || source[0] != '#' || source[1] != '!')
            throw new Refusal("ERR Missing library metadata");
        int end = endOfLine(source);
        if (end == source.length) throw new Refusal("ERR Invalid library metadata");
        List<String> words = words(new String(source, 2, end - 2, StandardCharsets.UTF_8));
        if (words.isEmpty()) words = List.of("");
        Optional<String> name = Optional.empty();
        for (String word : words.subList(1, words.size())) {
            if (!word.startsWith("name=")) throw refusal("Invalid metadata value given: ", word, "");
            if (name.isPresent()) {
                throw new Refusal("ERR Invalid metadata value, name argument was given multiple times");
            }
            name = Optional.of(word.substring("name=".length()));
        }
        if (name.isEmpty()) throw new Refusal("ERR Library name was not given");
        if (!isName(name.get())) throw new Refusal(WRONG_NAME);
        if (!words.getFirst().equalsIgnoreCase("lua")) throw refusal("Engine '", words.getFirst(), "' not found");
        return name.get();
    }

    /// The words of a line. Quotes may surround the end of a word, as in `name="mylib"`.
    private static List<String> words(String line) {
        List<String> words = new ArrayList<>();
        Matcher word = WORD.matcher(line);
        int at = 0;
        while (at < line.length()) {
            word.region(at, line.length());
            if (!word.lookingAt()) throw new Refusal("ERR Invalid library metadata");
            words.add(word.group("plain")
                    + Optional.ofNullable(word.group("quoted"))
                            .map(Library::unquoted)
                            .orElse(""));
            at = word.end();
        }
        return words;
    }

    private static String unquoted(String text) {
        return text.substring(1, text.length() - 1);
    }

    static int endOfLine(byte[] source) {
        int end = 0;
        while (end < source.length && source[end] != '\n') end++;
        return end;
    }

    private static Refusal refusal(String before, String word, String behind) {
        return new Refusal("ERR " + before + Errors.quoted(word.getBytes(StandardCharsets.UTF_8)) + behind);
    }

    /// The Lua code of a source: all behind its first line.
    public static byte[] codeOf(byte[] source) {
        return Arrays.copyOfRange(source, endOfLine(source), source.length);
    }
}
