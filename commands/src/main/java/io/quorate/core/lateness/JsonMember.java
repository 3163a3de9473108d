package io.quorate.core.lateness;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/// Finds one member at the top level of a JSON object. Other values are skipped without being checked, at any depth.
///
/// @see <a href="https://www.rfc-editor.org/rfc/rfc8259">RFC 8259</a>
final class JsonMember {
    /// Longest name or value that is read. A time is much shorter.
    private static final int TEXT_BYTES_MAX = 4_096;

    private static final int END = -1;

    private final byte[] json;
    private int at;

    private JsonMember(byte[] json) {
        this.json = json;
    }

    /// The value of the first member with a name: the content of a string, or the text of a number or word.
    ///
    /// @param name in UTF-8
    /// @return null if there is no such member, or its value is an object or an array
    static byte @Nullable [] find(byte[] json, byte[] name) {
        return new JsonMember(json).find(name);
    }

    private byte @Nullable [] find(byte[] name) {
        if (!take('{')) return null;
        do {
            if (peek() != '"') return null;
            boolean isWanted = Arrays.equals(string(), name);
            if (!take(':')) return null;
            if (isWanted) return peek() == '"' ? string() : word();
            skipValue();
        } while (take(','));
        return null;
    }

    /// The next byte behind white space, or [#END].
    private int peek() {
        while (at < json.length && (json[at] == ' ' || json[at] == '\t' || json[at] == '\n' || json[at] == '\r')) at++;
        return at < json.length ? json[at] & 0xff : END;
    }

    private boolean take(char wanted) {
        if (peek() != wanted) return false;
        at++;
        return true;
    }

    /// Moves to the comma or bracket behind a value.
    private void skipValue() {
        int depth = 0;
        for (int next = peek(); next != END; next = peek()) {
            if (next == '"') {
                skipString();
                continue;
            }
            boolean isClosing = next == '}' || next == ']';
            if (depth == 0 && (isClosing || next == ',')) return;
            if (next == '{' || next == '[') depth++;
            else if (isClosing) depth--;
            at++;
        }
    }

    /// @return false if the string has no end
    private boolean skipString() {
        for (at++; at < json.length; at++) {
            if (json[at] == '\\') {
                at++;
            } else if (json[at] == '"') {
                at++;
                return true;
            }
        }
        return false;
    }

    private byte @Nullable [] word() {
        int from = at;
        if (peek() == '{' || peek() == '[') return null;
        skipValue();
        return at >= json.length || at - from > TEXT_BYTES_MAX ? null : Arrays.copyOfRange(json, from, at);
    }

    /// Reads a string; null if it is malformed or too long.
    private byte @Nullable [] string() {
        int from = at + 1;
        if (!skipString() || at - from > TEXT_BYTES_MAX) return null;
        byte[] raw = Arrays.copyOfRange(json, from, at - 1);
        for (byte each : raw) if (each == '\\') return unescaped(new String(raw, StandardCharsets.UTF_8));
        return raw;
    }

    private static byte @Nullable [] unescaped(String raw) {
        var text = new StringBuilder(raw.length());
        int i = 0;
        while (i < raw.length()) {
            char next = raw.charAt(i++);
            if (next != '\\') {
                text.append(next);
                continue;
            }
            char escaped = raw.charAt(i++);
            int simple = "\"\\/bfnrt".indexOf(escaped);
            if (simple >= 0) {
                text.append("\"\\/\b\f\n\r\t".charAt(simple));
                continue;
            }
            if (escaped != 'u' || i + 4 > raw.length()) return null;
            if (!raw.substring(i, i + 4).chars().allMatch(HexFormat::isHexDigit)) return null;
            text.append((char) HexFormat.fromHexDigits(raw, i, i + 4));
            i += 4;
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }
}
