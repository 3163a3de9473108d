package io.quorate.server.config;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// A line `user NAME RULE...` of a settings file or of an `aclfile`.
///
/// @param place the file and the line, for messages
/// @param words the name, then the rules; each character is one byte
public record UserLine(String place, List<String> words) {
    /// The place of a line that is given with `--set`.
    static final String COMMAND_LINE = "--set user";

    /// All users that a node may have, with room for comments, in UTF-16.
    private static final int FILE_BYTES_MAX = 4 << 20;

    /// A user's line among settings. `user = ...` is none.
    private static final Pattern AMONG_SETTINGS = Pattern.compile("(?is)[ \\t]*user[ \\t]+[^\\s=:{].*");

    public UserLine {
        words = List.copyOf(words);
    }

    /// The lines of an `aclfile`.
    ///
    /// @throws ConfigurationException if the file cannot be read, or has other lines
    public static List<UserLine> ofFile(String file) {
        return parse(file, SecretFiles.bytes(UserKeys.ACLFILE.name(), file, FILE_BYTES_MAX));
    }

    /// The lines in the content of an `aclfile`. As in Redis, it knows no quotes, and its words are any bytes. Empty
    /// lines and lines that begin with `#` are skipped.
    ///
    /// @param source the file's name, for messages
    /// @throws ConfigurationException if a line is no user's line; the message has no part of it
    public static List<UserLine> parse(String source, byte[] bytes) {
        String decoded = SettingsText.decoded(bytes);
        String text = SettingsText.isValid(decoded)
                ? bytewise(decoded)
                : new String(bytes, StandardCharsets.ISO_8859_1).replace("\r\n", "\n");
        List<UserLine> lines = new ArrayList<>();
        int number = 0;
        for (String line : text.split("\n", -1)) {
            String place = "aclfile: " + source + ", line " + ++number;
            List<String> words = words(place, line, false);
            if (!words.isEmpty() && !words.getFirst().startsWith("#")) lines.add(of(place, words));
        }
        return lines;
    }

    /// True if a line of a settings file declares a user.
    static boolean isOne(String line) {
        return AMONG_SETTINGS.matcher(line).matches();
    }

    /// A line of a settings file. As in redis.conf, a word or a password may be in quotes.
    static UserLine ofSettings(String place, String line) {
        return of(place, words(place, bytewise(line), true));
    }

    private static UserLine of(String place, List<String> words) {
        if (words.size() < 2 || !words.getFirst().equalsIgnoreCase("user")) {
            throw new ConfigurationException(place + " (must begin with the word user and a name)");
        }
        return new UserLine(place, words.subList(1, words.size()));
    }

    private static String bytewise(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    private static List<String> words(String place, String line, boolean hasQuotes) {
        List<String> words = new ArrayList<>();
        int at = 0;
        while (at < line.length()) {
            if (isSpace(line.charAt(at))) {
                at++;
                continue;
            }
            var word = new StringBuilder();
            if (line.charAt(at) == '>' || line.charAt(at) == '<') word.append(line.charAt(at++));
            if (hasQuotes && at < line.length() && "\"'".indexOf(line.charAt(at)) >= 0) {
                at = quoted(place, line, at, word);
            }
            while (at < line.length() && !isSpace(line.charAt(at))) word.append(line.charAt(at++));
            words.add(word.toString());
        }
        return words;
    }

    /// Appends the text in the quotes that open at a position, and returns the position behind them.
    private static int quoted(String place, String line, int opening, StringBuilder word) {
        char quote = line.charAt(opening);
        for (int at = opening + 1; at < line.length(); at++) {
            char letter = line.charAt(at);
            if (letter == quote) {
                if (at + 1 == line.length() || isSpace(line.charAt(at + 1))) return at + 1;
                break;
            }
            if (letter != '\\' || at + 1 == line.length() || quote == '\'' && line.charAt(at + 1) != quote) {
                word.append(letter);
            } else if (line.substring(at + 1, Math.min(at + 4, line.length())).matches("x\\p{XDigit}{2}")) {
                word.append((char) Integer.parseInt(line, at + 2, at + 4, 16));
                at += 3;
            } else {
                int escape = "nrtba".indexOf(line.charAt(++at));
                word.append(escape < 0 ? line.charAt(at) : "\n\r\t\b\007".charAt(escape));
            }
        }
        throw new ConfigurationException(place + " (has quotes that do not close at the end of a word)");
    }

    private static boolean isSpace(char letter) {
        return letter == ' ' || letter == '\t';
    }

    /// The line for a settings file, in which words other than plain ASCII are in quotes.
    String asSetting() {
        var line = new StringBuilder("user");
        for (String word : words) {
            line.append(' ');
            if (word.matches("[!-~&&[^\"'=:{]][!-~&&[^\"']]*")) {
                line.append(word);
                continue;
            }
            line.append('"');
            for (int at = 0; at < word.length(); at++) {
                char letter = word.charAt(at);
                boolean isPlain = ' ' <= letter && letter <= '~' && letter != '"' && letter != '\\';
                if (isPlain) line.append(letter);
                else line.append("\\x").append(Integer.toHexString(0x100 | letter), 1, 3);
            }
            line.append('"');
        }
        return line.toString();
    }

    /// True if the line was given with `--set`, which overrides the settings file.
    public boolean overrides() {
        return place.equals(COMMAND_LINE);
    }

    @Override
    public String toString() {
        return place; // without the passwords
    }
}
