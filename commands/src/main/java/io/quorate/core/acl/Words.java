package io.quorate.core.acl;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/// The text of rules: one character for each byte, and the quotes that Redis reads inside a selector.
final class Words {
    private final String line;
    private int at;

    private Words(String line) {
        this.line = line;
    }

    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /// The text with its ASCII letters in lower case.
    static String lower(String text) {
        var lower = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) lower.append(lower(text.charAt(i)));
        return lower.toString();
    }

    static char lower(char c) {
        return c >= 'A' && c <= 'Z' ? (char) (c + 'a' - 'A') : c;
    }

    /// True if the text has white space or a zero, which no word of a file can have.
    static boolean hasSpaces(String text) {
        return text.chars().anyMatch(c -> c == 0 || isSpace(c));
    }

    private static boolean isSpace(int c) {
        return c == ' ' || c >= '\t' && c <= '\r';
    }

    /// A word in a form that [#split] reads back, and that does not end a selector early.
    static String quoted(String word) {
        if (word.indexOf('"') < 0 && word.indexOf('\'') < 0 && !word.endsWith(")")) return word;
        return '"' + word.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /// The words of a selector.
    ///
    /// @throws WrongRule if a quote is not closed, or text follows it
    static List<String> split(String line) {
        var words = new Words(line);
        List<String> all = new ArrayList<>();
        while (words.skipSpaces()) all.add(words.next());
        return all;
    }

    private boolean skipSpaces() {
        while (at < line.length() && isSpace(line.charAt(at))) at++;
        return at < line.length();
    }

    private boolean isAtEndOfWord() {
        return at == line.length() || isSpace(line.charAt(at));
    }

    private String next() {
        var word = new StringBuilder();
        while (!isAtEndOfWord()) {
            char c = line.charAt(at++);
            if (c == '"' || c == '\'') addQuoted(c, word);
            else word.append(c);
        }
        return word.toString();
    }

    private void addQuoted(char quote, StringBuilder word) {
        while (at < line.length()) {
            char c = line.charAt(at++);
            if (c == quote) {
                if (isAtEndOfWord()) return;
                break;
            }
            boolean isEscape = c == '\\' && at < line.length() && (quote == '"' || line.charAt(at) == quote);
            word.append(isEscape ? escaped() : c);
        }
        throw WrongRule.syntax();
    }

    private char escaped() {
        char c = line.charAt(at++);
        if (c == 'x' && isHexAt(at) && isHexAt(at + 1)) {
            at += 2;
            return (char) HexFormat.fromHexDigits(line, at - 2, at);
        }
        int control = "abtnr".indexOf(c);
        return control < 0 ? c : "\007\b\t\n\r".charAt(control);
    }

    private boolean isHexAt(int index) {
        return index < line.length() && HexFormat.isHexDigit(line.charAt(index));
    }
}
