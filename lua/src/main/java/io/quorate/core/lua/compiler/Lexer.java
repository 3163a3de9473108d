package io.quorate.core.lua.compiler;

import static io.quorate.core.lua.Numerals.isDigit;

import io.quorate.core.lua.Buffer;
import io.quorate.core.lua.Lua;
import io.quorate.core.lua.LuaError;
import io.quorate.core.lua.LuaString;
import io.quorate.core.lua.Numerals;
import io.quorate.core.lua.Prototype;
import io.quorate.core.lua.Scratch;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Divides source code into tokens.
///
/// @see <a href="https://www.lua.org/manual/5.1/manual.html#2.1">Lua 5.1 reference manual, section 2.1</a>
final class Lexer {
    /// The size of Lua's buffer for the name of a chunk in a syntax error.
    private static final int NAME_ROOM = 80;

    /// Most memory that the tree and the code need for one token.
    private static final int TOKEN_BYTES = 64;

    /// The memory of a string beside its bytes, with its entry among the strings.
    private static final int STRING_BYTES = 80;

    private static final int END = -1;
    private static final int KEYWORD_LENGTH_MAX = 8;
    private static final List<Token> SIGNS = List.copyOf(EnumSet.range(Token.DOTS, Token.COMMA));
    private static final Map<String, Token> KEYWORDS = new TreeMap<>();

    static {
        for (Token keyword : EnumSet.range(Token.AND, Token.WHILE)) KEYWORDS.put(keyword.text, keyword);
    }

    private final Lua lua;
    private final byte[] source;
    private final LuaString chunkName;

    /// The text of the last name, number or string, with its delimiters.
    private final Buffer text;

    /// Each name and string of the chunk, once. Ordered, because a program could make their hashes collide.
    private final Map<LuaString, LuaString> strings = new TreeMap<>();

    private final Scratch stringMemory;

    /// The memory of the tree.
    final Scratch tree;

    private int next;

    Token token = Token.EOF;

    /// The string or number of the token.
    private @Nullable Object value;

    /// The token after this one, if it was read already.
    private @Nullable Token following;

    private @Nullable Object followingValue;

    /// The line at which the lexer stands.
    int line = 1;

    /// The line of the token before this one.
    int lastLine = 1;

    Lexer(Lua lua, byte[] source, LuaString chunkName) {
        this.lua = lua;
        this.source = source;
        this.chunkName = chunkName;
        text = new Buffer(lua);
        tree = new Scratch(lua);
        stringMemory = new Scratch(lua);
    }

    void advance() {
        lastLine = line;
        token = peek();
        value = followingValue;
        following = null;
    }

    /// The token after this one.
    Token peek() {
        if (following == null) {
            int from = next;
            tree.grow(TOKEN_BYTES);
            following = read();
            lua.spend(32L + next - from);
        }
        return following;
    }

    LuaString string() {
        return value instanceof LuaString string ? string : LuaString.EMPTY;
    }

    double number() {
        return value instanceof Double number ? number : 0;
    }

    // ---- Errors ----

    LuaError error(String message) {
        return new LuaError(lua.string(Prototype.shortName(chunkName, NAME_ROOM) + ":" + line + ": " + message));
    }

    /// An error that quotes the current token.
    LuaError errorHere(String message) {
        return switch (token) {
            case NAME, STRING, NUMBER, OTHER -> errorInText(message);
            default -> errorNear(message, token.text);
        };
    }

    private LuaError errorInText(String message) {
        String near = text.part(0, text.length()).text();
        return near.isEmpty() ? error(message) : errorNear(message, near);
    }

    private LuaError errorNear(String message, String near) {
        return error(message + " near '" + near + "'");
    }

    // ---- Tokens ----

    private int at(int offset) {
        return next + offset < source.length ? source[next + offset] & 0xFF : END;
    }

    private static boolean isOfName(int c) {
        return isDigit(c) || c == '_' || (c | 0x20) >= 'a' && (c | 0x20) <= 'z';
    }

    private boolean isAtLineBreak() {
        return at(0) == '\n' || at(0) == '\r';
    }

    private void skipLineBreak() {
        int first = at(0);
        next++;
        if (isAtLineBreak() && at(0) != first) next++;
        line++;
    }

    private void take() {
        text.append(source[next++]);
    }

    private Token read() {
        skipSpacesAndComments();
        text.clear();
        int c = at(0);
        if (c == END) return Token.EOF;
        if (isDigit(c) || c == '.' && isDigit(at(1))) return readNumber();
        if (isOfName(c)) return readName();
        if (c == '"' || c == '\'') return readQuoted(c);
        if (c == '[' && (at(1) == '[' || at(1) == '=')) return readLongString();
        for (Token sign : SIGNS) {
            if (sign.text.charAt(0) == c && Numerals.hasWord(source, next, sign.text)) {
                next += sign.text.length();
                return sign;
            }
        }
        next++;
        if (c != 0) text.append(c < ' ' || c == 0x7F ? "char(" + c + ")" : String.valueOf((char) c));
        return Token.OTHER;
    }

    private void skipSpacesAndComments() {
        while (true) {
            int c = at(0);
            if (isAtLineBreak()) {
                skipLineBreak();
            } else if (c == ' ' || c >= '\t' && c <= '\r') {
                next++;
            } else if (c == '-' && at(1) == '-') {
                next += 2;
                if (at(0) == '[' && at(level() + 1) == '[') readLongBracket(false);
                else while (at(0) != END && !isAtLineBreak()) next++;
            } else {
                return;
            }
        }
    }

    private Token readNumber() {
        while (isDigit(at(0)) || at(0) == '.') take();
        if (at(0) == 'e' || at(0) == 'E') {
            take();
            if (at(0) == '+' || at(0) == '-') take();
        }
        while (isOfName(at(0))) take();
        followingValue = Numerals.parse(text.part(0, text.length()).array());
        if (followingValue == null) throw errorInText("malformed number");
        return Token.NUMBER;
    }

    private Token readName() {
        while (isOfName(at(0))) take();
        LuaString name = intern(0);
        return name.length() > KEYWORD_LENGTH_MAX ? Token.NAME : KEYWORDS.getOrDefault(name.text(), Token.NAME);
    }

    /// Makes the text the token's value, without so many bytes at both ends.
    private LuaString intern(int delimiterLength) {
        LuaString string = text.part(delimiterLength, text.length() - delimiterLength);
        LuaString known = strings.putIfAbsent(string, string);
        if (known == null) stringMemory.grow(STRING_BYTES + (long) string.length());
        else string = known;
        followingValue = string;
        return string;
    }

    private Token readQuoted(int quote) {
        take();
        while (at(0) != quote) {
            if (at(0) == END) throw errorNear("unfinished string", Token.EOF.text);
            if (isAtLineBreak()) throw errorInText("unfinished string");
            if (at(0) == '\\') readEscape();
            else take();
        }
        take();
        intern(1);
        return Token.STRING;
    }

    private void readEscape() {
        next++;
        int letter = "abfnrtv".indexOf(at(0));
        if (letter >= 0) {
            text.append("\007\b\f\n\r\t\013".charAt(letter));
            next++;
        } else if (isAtLineBreak()) {
            text.append('\n');
            skipLineBreak();
        } else if (isDigit(at(0))) {
            int code = 0;
            for (int i = 0; i < 3 && isDigit(at(0)); i++) code = 10 * code + source[next++] - '0';
            if (code > 0xFF) throw errorInText("escape sequence too large");
            text.append(code);
        } else if (at(0) != END) {
            take();
        }
    }

    /// The number of equal signs behind the bracket at which the lexer stands.
    private int level() {
        int level = 0;
        while (at(level + 1) == '=') level++;
        return level;
    }

    private Token readLongString() {
        int level = level();
        if (at(level + 1) != '[') {
            text.append(source, next, next + level + 1);
            throw errorInText("invalid long string delimiter");
        }
        readLongBracket(true);
        intern(level + 2);
        return Token.STRING;
    }

    private void readLongBracket(boolean isString) {
        int level = level();
        pass(level + 2, isString);
        if (isAtLineBreak()) skipLineBreak();
        while (!(at(0) == ']' && level() == level && at(level + 1) == ']')) {
            if (at(0) == END) throw errorNear("unfinished long " + (isString ? "string" : "comment"), Token.EOF.text);
            if (isAtLineBreak()) {
                if (isString) text.append('\n');
                skipLineBreak();
            } else {
                pass(1, isString);
            }
        }
        pass(level + 2, isString);
    }

    private void pass(int count, boolean isKept) {
        if (isKept) text.append(source, next, next + count);
        next += count;
    }
}
