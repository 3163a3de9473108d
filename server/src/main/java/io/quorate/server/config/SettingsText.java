package io.quorate.server.config;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Decodes a settings file, and refuses lines that HOCON would read differently than their writer means.
///
/// HOCON is generous: `abc#def` is `abc`, `'abc'` keeps its quotes, and a file with the line ends of an old Macintosh
/// is one comment. A value that is silently cut or changed may be a password, so such a line is refused.
public final class SettingsText {
    /// Stands for bytes that a file's encoding does not allow: half a surrogate pair, which no valid text has.
    private static final char INVALID = '\uD800';

    /// A setting on its own line: the path of the key, then the value.
    private static final Pattern SETTING = Pattern.compile("\\s*\"?([A-Za-z][\\w.-]*)\"?\\s*[=:]\\s*(.*?)\\s*");

    /// A line of redis.conf: a word, white space, and a value.
    private static final Pattern DIRECTIVE = Pattern.compile("\\s*([A-Za-z][\\w.-]*)[ \\t]+([^\\s={\\[:+].*?)\\s*");

    /// An escape that HOCON reads as a control character, but that means two characters in a path or a password.
    private static final Pattern ESCAPE = Pattern.compile("(?<!\\\\)(?:\\\\\\\\)*\\\\[bfnrt/]");

    private static final String TYPOGRAPHIC_QUOTES = "\u2018\u2019\u201A\u201C\u201D\u201E\u00AB\u00BB";

    private final String source;

    /// @param source the file's name, for messages
    private SettingsText(String source) {
        this.source = source;
    }

    /// Decodes and checks a file.
    ///
    /// Reads UTF-8, and UTF-16 with a byte order mark. Other bytes are accepted in comments only.
    ///
    /// @param source the file's name, for messages
    /// @param users receives the lines that declare users, which are no HOCON
    /// @return the text, with `\n` at the end of each line, and empty lines in place of the users
    /// @throws ConfigurationException if a line would be read differently than it is written
    static String read(String source, byte[] bytes, Consumer<UserLine> users) {
        return new SettingsText(source).checked(settings(source, bytes), users);
    }

    /// As [#decoded], for a file of settings.
    ///
    /// @throws ConfigurationException if the file has a zero byte, even in a comment
    static String settings(String source, byte[] bytes) {
        String text = decoded(bytes);
        if (text.indexOf('\0') < 0) return text;
        throw new ConfigurationException("config: " + source + " (contains zero bytes; must be a text file in UTF-8)");
    }

    /// The text of a file without a byte order mark, with `\n` at the end of each line.
    public static String decoded(byte[] bytes) {
        int mark = bytes.length < 2 ? 0 : ByteBuffer.wrap(bytes).getChar();
        CharsetDecoder decoder =
                (mark == 0xFEFF || mark == 0xFFFE ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8).newDecoder();
        String text;
        try {
            text = decoder.onMalformedInput(CodingErrorAction.REPLACE)
                    .replaceWith(String.valueOf(INVALID))
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException impossible) {
            throw new IllegalStateException(impossible);
        }
        if (text.startsWith("\uFEFF")) text = text.substring(1);
        return text.replace("\r\n", "\n").replace('\r', '\n');
    }

    /// False if a part of a [decoded][#decoded] text stands for bytes that the encoding does not allow.
    static boolean isValid(String text) {
        return text.codePoints().noneMatch(letter -> letter == INVALID);
    }

    private String checked(String text, Consumer<UserLine> users) {
        var settings = new StringJoiner("\n");
        boolean isInLongString = false;
        int number = 0;
        for (String line : text.split("\n", -1)) {
            number++;
            if (!isInLongString && UserLine.isOne(line)) {
                refuseInvalid(number, line);
                users.accept(UserLine.ofSettings("config: " + source + ", line " + number, line));
                settings.add("");
                continue;
            }
            settings.add(line);
            boolean wasInLongString = isInLongString;
            for (int at = line.indexOf("\"\"\""); at >= 0; at = line.indexOf("\"\"\"", at + 3)) {
                isInLongString = !isInLongString;
            }
            if (!wasInLongString && !isInLongString) check(number, line);
            else refuseInvalid(number, line);
        }
        return settings.toString();
    }

    private void refuseInvalid(int number, String content) {
        if (!isValid(content)) throw wrong(number, "is not UTF-8: save the file as UTF-8");
    }

    private void check(int number, String line) {
        int comment = comment(line);
        String content = comment < 0 ? line : line.substring(0, comment);
        if (content.isBlank()) return;
        refuseInvalid(number, content);
        Matcher setting = SETTING.matcher(content);
        refuseHiddenSecret(number, content, setting);
        if (setting.matches()) {
            String name = setting.group(1);
            if (name.equals("user")) throw wrong(number, "sets no key: write user NAME RULE..., as in redis.conf");
            checkQuotes(number, name, setting.group(2));
            if (comment > 0 && isTakenForComment(line, comment, isSecret(name))) {
                throw wrong(number, "has '" + line.charAt(comment) + "', which starts a comment: " + quoted(name));
            }
            return;
        }
        Matcher directive = DIRECTIVE.matcher(content);
        if (directive.matches() && !directive.group(1).equals("include")) {
            String name = directive.group(1);
            throw wrong(number, "has the syntax of redis.conf: " + RedisConf.advice(content, isSecret(name)));
        }
    }

    /// Refuses a password without quotes that shares its line with other settings, or stands on the next line:
    /// HOCON's finer rules decide what its value is.
    private void refuseHiddenSecret(int number, String content, Matcher setting) {
        boolean isPlain = setting.matches() && !setting.group(2).isEmpty();
        if (isPlain && setting.group(2).matches("\"[^\"]*\"")) return; // one text, which may name a key
        for (Key<?> key : Keys.all()) {
            if (!key.isSecret() || isPlain && setting.group(1).equals(key.name())) continue;
            Matcher hidden = Pattern.compile("(?<![\\w.-])\"?" + Pattern.quote(key.name()) + "\"?(?![\\w.-])(.*)")
                    .matcher(content);
            if (!hidden.find() || hidden.group(1).matches("\\s*[=:]\\s*(\".*|\\$\\{.*)")) continue;
            throw wrong(
                    number,
                    "has a password without quotes beside other text: " + quoted(key.name()) + " on a line of its own");
        }
    }

    private void checkQuotes(int number, String name, String value) {
        if (value.isEmpty()) return;
        if (value.startsWith("\"")
                && !value.startsWith("\"\"\"")
                && ESCAPE.matcher(value).find()) {
            throw wrong(
                    number,
                    "has a backslash that HOCON reads as an escape: write two backslashes for one, " + name
                            + " = \"a\\\\b\"");
        }
        boolean isSingle = value.length() > 1 && value.startsWith("'") && value.endsWith("'");
        if (isSingle || TYPOGRAPHIC_QUOTES.indexOf(value.charAt(0)) >= 0) {
            throw wrong(number, "has quotes that HOCON reads as part of the value: " + quoted(name));
        }
        // The parser's own message would repeat part of the password.
        if (isSecret(name)
                && !value.startsWith("\"")
                && !value.startsWith("${")
                && !value.matches("[\\w ./;|<>()%~'-]+")) {
            throw wrong(number, "has characters that need quotes: " + quoted(name));
        }
    }

    /// True if the parser would start a comment where the writer may mean the value: a comment needs white space
    /// before it, and after a password also behind it.
    private static boolean isTakenForComment(String line, int comment, boolean isSecret) {
        if (!Character.isWhitespace(line.charAt(comment - 1)) && "{},[]".indexOf(line.charAt(comment - 1)) < 0)
            return true;
        int behind = comment + (line.charAt(comment) == '/' ? 2 : 1);
        return isSecret && behind < line.length() && !Character.isWhitespace(line.charAt(behind));
    }

    /// The position where a comment starts outside of quotes, or -1.
    private static int comment(String line) {
        boolean isQuoted = false;
        for (int i = 0; i < line.length(); i++) {
            char letter = line.charAt(i);
            if (isQuoted && letter == '\\') i++;
            else if (letter == '"') isQuoted = !isQuoted;
            else if (!isQuoted && (letter == '#' || line.startsWith("//", i))) return i;
        }
        return -1;
    }

    private static boolean isSecret(String name) {
        return Keys.all().stream().anyMatch(key -> key.isSecret() && key.name().equals(name));
    }

    private static String quoted(String name) {
        return "write " + name + " = \"...\"";
    }

    private ConfigurationException wrong(int number, String why) {
        return new ConfigurationException("config: " + source + ", line " + number + " " + why);
    }
}
