package io.quorate.core.lua.library;

import static io.quorate.core.lua.Numerals.isDigit;

import io.quorate.core.lua.Buffer;
import io.quorate.core.lua.Lua;
import io.quorate.core.lua.LuaString;
import io.quorate.core.lua.Numerals;
import io.quorate.core.lua.Scratch;
import java.util.Arrays;

/// A search for a pattern in a text, by backtracking.
///
/// Each repeated item leaves a choice on a stack of its own, so no pattern is too long for Java's stack. Some patterns
/// take years, since each `.-` may multiply the steps by the length of the text: every step is counted. As in Lua, a
/// fault of the pattern is an error only once the search has come to it.
///
/// @see <a href="https://www.lua.org/manual/5.1/manual.html#5.4.1">Lua 5.1 reference manual, section 5.4.1</a>
final class PatternSearch {
    private static final int FAILED = -1;
    private static final int CAPTURES_MAX = 32;

    /// The end of a capture that is a position.
    private static final int POSITION = -1;

    /// The fields of a choice: the repeated item, the place of its sign of repetition, where the item began and ends in
    /// the text, and the captures before it.
    private static final int ITEM = 0;

    private static final int SIGN = 1;
    private static final int FLOOR = 2;
    private static final int AT = 3;
    private static final int CAPTURE_COUNT = 4;
    private static final int UNCLOSED = 5;
    private static final int CHOICE_LENGTH = 6;

    /// Choices whose memory is not counted.
    private static final int FEW_CHOICES = 64;

    private static final int[] NONE = {};

    private final Lua lua;
    private final byte[] text;
    private final byte[] pattern;

    /// The pattern ends at its first zero.
    private final int patternEnd;

    private final boolean isAnchored;

    /// The begin and the end of each capture.
    private int[] captures = NONE;

    private int captureCount;

    /// A bit for each capture that is still open.
    private int unclosed;

    private int[] choices = NONE;
    private int choicesEnd;

    /// The places in the pattern and in the text.
    private int item;

    private int at;
    private int begin;

    /// @param mayBeAnchored true if a `^` at the start binds a match to the place where the search begins
    PatternSearch(Lua lua, LuaString text, LuaString pattern, boolean mayBeAnchored) {
        this.lua = lua;
        this.text = text.array();
        this.pattern = pattern.array();
        patternEnd = pattern.lengthInC();
        isAnchored = mayBeAnchored && sign(0) == '^';
        lua.spend(patternEnd >> 2);
    }

    /// Searches for the next match from an offset on.
    boolean find(int from) {
        for (begin = from; begin <= text.length; begin++) {
            if (matches()) return true;
            if (isAnchored) break;
        }
        return false;
    }

    boolean isAnchored() {
        return isAnchored;
    }

    /// The offset of the last match.
    int begin() {
        return begin;
    }

    /// The offset behind the last match.
    int end() {
        return at;
    }

    /// Where the search goes on after a match: after an empty one, a character later.
    int nextStart() {
        return at > begin ? at : at + 1;
    }

    void appendMatch(Buffer out) {
        out.append(text, begin, at);
    }

    /// A capture of the last match. Without captures, the whole match is the first.
    Object capture(int index) {
        if (index == 0 && captureCount == 0) return lua.string(text, begin, at);
        if (index >= captureCount) throw lua.error("invalid capture index");
        if (isOpen(index)) throw lua.error("unfinished capture");
        int first = captures[2 * index];
        int end = captures[2 * index + 1];
        return end == POSITION ? Double.valueOf(first + 1) : lua.string(text, first, end);
    }

    /// Pushes all captures, and returns their number.
    ///
    /// @param orMatch true to push the whole match if there are none
    int pushCaptures(boolean orMatch) {
        int count = orMatch ? Math.max(captureCount, 1) : captureCount;
        for (int i = 0; i < count; i++) lua.push(capture(i));
        return count;
    }

    /// The pattern's byte at a place, or 0 behind its end.
    private int sign(int place) {
        return place < patternEnd ? pattern[place] & 0xFF : 0;
    }

    // ---- Items ----

    private boolean matches() {
        at = begin;
        item = isAnchored ? 1 : 0;
        captureCount = 0;
        unclosed = 0;
        choicesEnd = 0;
        while (item < patternEnd) {
            if (!step() && !backtrack()) return false;
        }
        return true;
    }

    /// Matches the next item; false if that fails.
    private boolean step() {
        lua.spend(1);
        int sign = sign(item);
        int next = sign(item + 1);
        if (sign == '(') return open(next == ')');
        if (sign == ')') return close();
        if (sign == '$' && item + 1 == patternEnd) return advance(1, at == text.length ? at : FAILED);
        if (sign == '%' && next == 'b') return advance(4, balanced());
        if (sign == '%' && next == 'f') return frontier();
        if (sign == '%' && isDigit(next)) return advance(2, repeated(next - '1'));

        int behind = behindClass(item);
        int repetition = sign(behind);
        if (repetition != '?' && repetition != '*' && repetition != '+' && repetition != '-') {
            return advance(behind - item, isOne(at, item, behind) ? at + 1 : FAILED);
        }
        int floor = repetition == '+' ? at + 1 : at;
        int most = repetition == '-' ? at : repetition == '?' ? at + 1 : text.length;
        while (at < most && isOne(at, item, behind)) at++;
        if (at < floor) return false;
        if (at > floor || repetition == '-') addChoice(behind, floor);
        item = behind + 1;
        return true;
    }

    private boolean advance(int itemLength, int nextAt) {
        item += itemLength;
        at = nextAt;
        return nextAt != FAILED;
    }

    private void addChoice(int sign, int floor) {
        if (choicesEnd == choices.length) {
            int length = Math.max(4 * CHOICE_LENGTH, 2 * choices.length);
            if (length > FEW_CHOICES * CHOICE_LENGTH) new Scratch(lua).grow((long) Integer.BYTES * length);
            choices = Arrays.copyOf(choices, length);
        }
        choices[choicesEnd + ITEM] = item;
        choices[choicesEnd + SIGN] = sign;
        choices[choicesEnd + FLOOR] = floor;
        choices[choicesEnd + AT] = at;
        choices[choicesEnd + CAPTURE_COUNT] = captureCount;
        choices[choicesEnd + UNCLOSED] = unclosed;
        choicesEnd += CHOICE_LENGTH;
    }

    /// Lets the last repeated item that still can take one character less, or one more for `-`.
    private boolean backtrack() {
        for (; choicesEnd > 0; choicesEnd -= CHOICE_LENGTH) {
            int choice = choicesEnd - CHOICE_LENGTH;
            int sign = choices[choice + SIGN];
            boolean grows = sign(sign) == '-';
            at = choices[choice + AT];
            if (grows ? !isOne(at, choices[choice + ITEM], sign) : at == choices[choice + FLOOR]) continue;
            at += grows ? 1 : -1;
            choices[choice + AT] = at;
            item = sign + 1;
            captureCount = choices[choice + CAPTURE_COUNT];
            unclosed = choices[choice + UNCLOSED];
            return true;
        }
        return false;
    }

    /// Matches `%bxy`.
    private int balanced() {
        if (item + 3 >= patternEnd) throw lua.error("unbalanced pattern");
        if (Numerals.at(text, at) != sign(item + 2)) return FAILED;
        int depth = 1;
        for (int place = at + 1; place < text.length; place++) {
            lua.spend(1);
            if (text[place] == pattern[item + 3]) depth--;
            else if (text[place] == pattern[item + 2]) depth++;
            if (depth == 0) return place + 1;
        }
        return FAILED;
    }

    /// Matches `%f[set]`.
    private boolean frontier() {
        int set = item + 2;
        if (sign(set) != '[') throw lua.error("missing '[' after '%f' in pattern");
        item = behindClass(set);
        return !isInSet(at == 0 ? 0 : text[at - 1] & 0xFF, set, item) && isInSet(Numerals.at(text, at), set, item);
    }

    // ---- Captures ----

    private boolean isOpen(int capture) {
        return (unclosed >>> capture & 1) != 0;
    }

    private boolean open(boolean isPosition) {
        if (captureCount == CAPTURES_MAX) throw lua.error("too many captures");
        if (2 * captureCount == captures.length) captures = Arrays.copyOf(captures, 2 * captureCount + 8);
        captures[2 * captureCount] = at;
        captures[2 * captureCount + 1] = POSITION;
        if (!isPosition) unclosed |= 1 << captureCount;
        captureCount++;
        return advance(isPosition ? 2 : 1, at);
    }

    private boolean close() {
        if (unclosed == 0) throw lua.error("invalid pattern capture");
        int capture = Integer.SIZE - 1 - Integer.numberOfLeadingZeros(unclosed);
        unclosed ^= 1 << capture;
        captures[2 * capture + 1] = at;
        return advance(1, at);
    }

    /// Matches `%1` to `%9`: the same text as a capture.
    private int repeated(int capture) {
        if (capture < 0 || capture >= captureCount || isOpen(capture)) throw lua.error("invalid capture index");
        int first = captures[2 * capture];
        int end = captures[2 * capture + 1];
        if (end == POSITION || end - first > text.length - at) return FAILED;
        lua.spendOnBytes(end - first);
        return Arrays.equals(text, first, end, text, at, at + end - first) ? at + end - first : FAILED;
    }

    // ---- Classes ----

    /// The place behind the class of characters that begins at a place.
    private int behindClass(int place) {
        int next = place + 1;
        if (sign(place) == '%') {
            if (next == patternEnd) throw lua.error("malformed pattern (ends with '%')");
            return next + 1;
        }
        if (sign(place) != '[') return next;
        if (sign(next) == '^') next++;
        do { // a `]` at the start belongs to the set
            if (next >= patternEnd) throw lua.error("malformed pattern (missing ']')");
            if (sign(next++) == '%' && next < patternEnd) next++;
        } while (sign(next) != ']');
        lua.spend(next - place);
        return next + 1;
    }

    /// True if the text has a character of a class at an offset.
    private boolean isOne(int offset, int place, int behind) {
        lua.spend(behind - place); // a set is searched from its start
        if (offset >= text.length) return false;
        int found = text[offset] & 0xFF;
        return switch (sign(place)) {
            case '.' -> true;
            case '%' -> isInClass(found, sign(place + 1));
            case '[' -> isInSet(found, place, behind);
            default -> sign(place) == found;
        };
    }

    private boolean isInSet(int found, int place, int behind) {
        int last = behind - 1;
        boolean isNegated = sign(place + 1) == '^';
        for (int i = isNegated ? place + 2 : place + 1; i < last; i++) {
            boolean isIn;
            if (sign(i) == '%') {
                isIn = isInClass(found, sign(++i));
            } else if (sign(i + 1) == '-' && i + 2 < last) {
                isIn = sign(i) <= found && found <= sign(i + 2);
                i += 2;
            } else {
                isIn = sign(i) == found;
            }
            if (isIn) return !isNegated;
        }
        return isNegated;
    }

    private static boolean isLetter(int c) {
        return (c | 0x20) >= 'a' && (c | 0x20) <= 'z';
    }

    private static boolean isInClass(int c, int name) {
        int lower = name | 0x20;
        if (!isLetter(name) || "acdlpsuwxz".indexOf(lower) < 0) return name == c;
        boolean isIn = switch (lower) {
            case 'a' -> isLetter(c);
            case 'c' -> c < ' ' || c == 0x7F;
            case 'd' -> isDigit(c);
            case 'l' -> c >= 'a' && c <= 'z';
            case 'p' -> c > ' ' && c < 0x7F && !isLetter(c) && !isDigit(c);
            case 's' -> c == ' ' || c >= '\t' && c <= '\r';
            case 'u' -> c >= 'A' && c <= 'Z';
            case 'w' -> isLetter(c) || isDigit(c);
            case 'x' -> isDigit(c) || (c | 0x20) >= 'a' && (c | 0x20) <= 'f';
            default -> c == 0;
        };
        return isIn == (name == lower);
    }
}
