package io.quorate.server.script;

import static io.quorate.server.script.JsonSettings.OFF;
import static io.quorate.server.script.JsonSettings.ON;

import java.nio.charset.StandardCharsets;

/// Reads one JSON text for `cjson.decode`, and pushes its values.
final class JsonReader {
    /// Values that each level of nesting needs on the stack, with room for functions that are called.
    private static final int ROOM = 8;

    /// Numbers with more characters count for what their conversion needs in Java's heap.
    private static final int SHORT_NUMBER = 1_000;

    /// Bytes of Java's heap that a character of a number needs.
    private static final int NUMBER_COPIES = 4;

    private enum Token {
        OBJECT_BEGIN("T_OBJ_BEGIN"),
        OBJECT_END("T_OBJ_END"),
        ARRAY_BEGIN("T_ARR_BEGIN"),
        ARRAY_END("T_ARR_END"),
        STRING("T_STRING"),
        NUMBER("T_NUMBER"),
        BOOLEAN("T_BOOLEAN"),
        NULL("T_NULL"),
        COLON("T_COLON"),
        COMMA("T_COMMA"),
        END("T_END"),
        ERROR("T_ERROR");

        private final String word;

        Token(String word) {
            this.word = word;
        }
    }

    private final LuaStrings lua;
    private final JsonSettings settings;
    private final long thread;
    private final byte[] text;
    private int next;
    private int depth;
    /// Where the last token begins.
    private int start;
    /// Where the last string begins, decoded, in the text.
    private int stringBegin;

    private int stringLength;
    private double number;
    private boolean isTrue;
    private String fault = "";

    /// @param text is overwritten: strings are decoded in place
    JsonReader(LuaStrings lua, JsonSettings settings, long thread, byte[] text) {
        this.lua = lua;
        this.settings = settings;
        this.thread = thread;
        this.text = text;
    }

    /// Pushes the value of the text.
    void read() {
        value(token());
        Token rest = token();
        if (rest != Token.END) throw unexpected("the end", rest);
    }

    private LuaError unexpected(String wanted, Token found) {
        String what = found == Token.ERROR ? fault : found.word;
        return new LuaError("Expected " + wanted + " but found " + what + " at character " + (start + 1));
    }

    private int at(int place) {
        return place < text.length ? text[place] & 0xFF : 0;
    }

    private void value(Token token) {
        lua.add(thread, LuaMemory.VALUE_BYTES);
        switch (token) {
            case STRING -> lua.push(thread, text, stringBegin, stringLength);
            case NUMBER -> Lua.pushNumber(thread, number);
            case BOOLEAN -> Lua.pushBoolean(thread, isTrue);
            case NULL -> Lua.pushLightUserdata(thread, 0);
            case OBJECT_BEGIN -> object();
            case ARRAY_BEGIN -> array();
            case OBJECT_END, ARRAY_END, COLON, COMMA, END, ERROR -> throw unexpected("value", token);
        }
    }

    private void descend() {
        if (++depth <= settings.decodeDepthMax && Lua.hasRoom(thread, ROOM)) return;
        throw new LuaError("Found too many nested data structures (" + depth + ") at character " + next);
    }

    private void object() {
        descend();
        lua.pushTable(thread, 0, 0);
        Token token = token();
        while (token != Token.OBJECT_END) {
            if (token != Token.STRING) throw unexpected("object key string", token);
            lua.push(thread, text, stringBegin, stringLength);
            token = token();
            if (token != Token.COLON) throw unexpected("colon", token);
            value(token());
            Lua.rawSet(thread, -3);
            token = token();
            if (token == Token.OBJECT_END) break;
            if (token != Token.COMMA) throw unexpected("comma or object end", token);
            token = token();
            if (token == Token.OBJECT_END) throw unexpected("object key string", token);
        }
        depth--;
    }

    private void array() {
        descend();
        lua.pushTable(thread, 0, 0);
        Token token = token();
        for (int index = 1; token != Token.ARRAY_END; index++) {
            value(token);
            Lua.rawSet(thread, -2, index);
            token = token();
            if (token == Token.ARRAY_END) break;
            if (token != Token.COMMA) throw unexpected("comma or array end", token);
            token = token();
            if (token == Token.ARRAY_END) throw unexpected("value", token);
        }
        depth--;
    }

    private Token token() {
        while (at(next) == ' ' || at(next) == '\t' || at(next) == '\n' || at(next) == '\r') next++;
        start = next;
        int first = at(next);
        switch (first) {
            case 0 -> {
                return Token.END;
            }
            case '{' -> {
                return punctuation(Token.OBJECT_BEGIN);
            }
            case '}' -> {
                return punctuation(Token.OBJECT_END);
            }
            case '[' -> {
                return punctuation(Token.ARRAY_BEGIN);
            }
            case ']' -> {
                return punctuation(Token.ARRAY_END);
            }
            case ',' -> {
                return punctuation(Token.COMMA);
            }
            case ':' -> {
                return punctuation(Token.COLON);
            }
            case '"' -> {
                return string();
            }
            default -> {}
        }
        if (first == '-' || first >= '0' && first <= '9') {
            return settings.decodesInvalid == OFF && isInvalidNumber() ? fault("invalid number") : number();
        }
        if (skips("true")) return truth(true);
        if (skips("false")) return truth(false);
        if (skips("null")) return Token.NULL;
        boolean mayBeNumber = "iInN+".indexOf(first) >= 0;
        if (mayBeNumber && settings.decodesInvalid == ON && isInvalidNumber()) return number();
        return fault("invalid token");
    }

    private Token punctuation(Token token) {
        next++;
        return token;
    }

    private Token truth(boolean value) {
        isTrue = value;
        return Token.BOOLEAN;
    }

    private Token fault(String what) {
        fault = what;
        start = next;
        return Token.ERROR;
    }

    private boolean skips(String word) {
        if (!matches(next, word, false)) return false;
        next += word.length();
        return true;
    }

    private boolean matches(int from, String word, boolean ignoresCase) {
        for (int i = 0; i < word.length(); i++) {
            int c = at(from + i);
            if ((ignoresCase && c >= 'A' && c <= 'Z' ? c + 32 : c) != word.charAt(i)) return false;
        }
        return true;
    }

    /// True for what C reads as a number and JSON does not have.
    private boolean isInvalidNumber() {
        int place = next;
        if (at(place) == '+') return true;
        if (at(place) == '-') place++;
        if (at(place) == '0') {
            int second = at(place + 1);
            return second == 'x' || second == 'X' || second >= '0' && second <= '9';
        }
        if (at(place) <= '9') return false;
        return matches(place, "inf", true) || matches(place, "nan", true);
    }

    /// Reads a number as C's `strtod` does.
    private Token number() {
        int place = next;
        boolean isNegative = at(place) == '-';
        if (isNegative || at(place) == '+') place++;
        if (matches(place, "inf", true)) {
            next = place + (matches(place, "infinity", true) ? "infinity" : "inf").length();
            number = isNegative ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
            return Token.NUMBER;
        }
        if (matches(place, "nan", true)) {
            next = place + 3;
            number = isNegative ? Math.copySign(Double.NaN, -1) : Double.NaN;
            return Token.NUMBER;
        }
        if (at(place) == '0' && (at(place + 1) | 0x20) == 'x' && Character.digit(at(place + 2), 16) >= 0) {
            number = 0;
            for (place += 2; Character.digit(at(place), 16) >= 0; place++) {
                number = number * 16 + Character.digit(at(place), 16);
            }
            if (isNegative) number = -number;
            next = place;
            return Token.NUMBER;
        }
        int digits = place;
        while (isDigit(place)) place++;
        int count = place - digits;
        if (at(place) == '.') {
            place++;
            while (isDigit(place)) {
                place++;
                count++;
            }
        }
        if (count == 0) return fault("invalid number");
        if ((at(place) | 0x20) == 'e') {
            int power = place + 1;
            if (at(power) == '+' || at(power) == '-') power++;
            if (isDigit(power)) {
                place = power;
                while (isDigit(place)) place++;
            }
        }
        if (place - next > SHORT_NUMBER) lua.take((long) NUMBER_COPIES * (place - next));
        number = Double.parseDouble(new String(text, next, place - next, StandardCharsets.US_ASCII));
        next = place;
        return Token.NUMBER;
    }

    private boolean isDigit(int place) {
        return at(place) >= '0' && at(place) <= '9';
    }

    /// Reads a string and decodes it in place: no character is longer than its escape.
    private Token string() {
        stringBegin = ++next;
        while (next < text.length && text[next] != '"' && text[next] != '\\' && text[next] != 0) next++;
        int end = next;
        while (at(next) != '"') {
            int c = at(next);
            if (c == 0) return fault("unexpected end of string");
            if (c != '\\') {
                text[end++] = text[next++];
            } else if (at(next + 1) == 'u') {
                end = unicode(end);
                if (end < 0) return fault("invalid unicode escape code");
            } else {
                int place = "\"\\/btnfr".indexOf(at(next + 1));
                if (place < 0 || at(next + 1) == 0) return fault("invalid escape code");
                text[end++] = (byte) "\"\\/\b\t\n\f\r".charAt(place);
                next += 2;
            }
        }
        next++;
        stringLength = end - stringBegin;
        return Token.STRING;
    }

    private int unit(int place) {
        int unit = 0;
        for (int i = 0; i < 4; i++) {
            int digit = Character.digit(at(place + i), 16);
            if (digit < 0) return -1;
            unit = unit << 4 | digit;
        }
        return unit;
    }

    /// Writes the character of an escape of a UTF-16 unit or two to a place. Returns the place behind it, or -1.
    private int unicode(int end) {
        int code = unit(next + 2);
        if (code < 0) return -1;
        int length = 6;
        if (Character.isSurrogate((char) code)) {
            if (!Character.isHighSurrogate((char) code) || at(next + 6) != '\\' || at(next + 7) != 'u') return -1;
            int low = unit(next + 8);
            if (low < 0 || !Character.isLowSurrogate((char) low)) return -1;
            code = Character.toCodePoint((char) code, (char) low);
            length = 12;
        }
        byte[] character = Character.toString(code).getBytes(StandardCharsets.UTF_8);
        System.arraycopy(character, 0, text, end, character.length);
        next += length;
        return end + character.length;
    }
}
