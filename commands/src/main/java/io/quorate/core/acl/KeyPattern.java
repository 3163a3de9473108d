package io.quorate.core.acl;

import io.quorate.core.command.Glob;
import io.quorate.core.table.TableName;
import java.util.Arrays;

/// One rule about keys: a pattern of keys, or of the names of tables, and the access that it gives.
final class KeyPattern {
    static final int READ = 1;
    static final int WRITE = 2;
    static final int BOTH = READ | WRITE;

    private static final byte[] DEFAULT = Words.bytes(TableName.DEFAULT);

    private final boolean isOfTables;
    private final int access;
    private final byte[] bytes;
    private final Glob glob;

    /// The bytes with which every match begins.
    private final byte[] beginning;

    /// True if everything with that beginning matches.
    private final boolean isPrefix;

    private KeyPattern(boolean isOfTables, int access, byte[] bytes) {
        this.isOfTables = isOfTables;
        this.access = access;
        this.bytes = bytes;
        glob = new Glob(bytes);
        beginning = glob.beginning();
        int end = glob.firstWildcard();
        isPrefix = end == bytes.length - 1 && bytes[end] == '*';
    }

    /// @param word `~pattern`, or `%` and letters of `R`, `W` and `T` before that
    /// @throws WrongRule if it is malformed
    static KeyPattern parse(String word) {
        int tilde = word.indexOf('~');
        String letters = tilde == 0 ? "rw" : Words.lower(word.substring(1, tilde < 0 ? word.length() : tilde));
        int access = (letters.contains("r") ? READ : 0) | (letters.contains("w") ? WRITE : 0);
        boolean isOfTables = letters.contains("t");
        String pattern = tilde < 0 ? "" : word.substring(tilde + 1);
        boolean hasEachOnce = letters.length() == Integer.bitCount(access) + (isOfTables ? 1 : 0);
        if (letters.isEmpty() || !hasEachOnce || Words.hasSpaces(pattern)) throw WrongRule.syntax();
        if (isOfTables && pattern.isEmpty()) throw WrongRule.syntax();
        if (isOfTables && pattern.contains(":")) throw new WrongRule("The name of a table has no ':'");
        return new KeyPattern(isOfTables, access == 0 ? BOTH : access, Words.bytes(pattern));
    }

    /// The same for all rules that differ in their access only.
    String identity() {
        return (isOfTables ? 'T' : '~') + Words.text(bytes);
    }

    KeyPattern plus(KeyPattern other) {
        return new KeyPattern(isOfTables, access | other.access, bytes);
    }

    /// The rule.
    String word() {
        String letters = (access == BOTH ? "" : access == READ ? "R" : "W") + (isOfTables ? "T" : "");
        return (letters.isEmpty() ? "" : '%' + letters) + '~' + Words.text(bytes);
    }

    // ---- Checks ----

    /// @param needed any of [#READ] and [#WRITE]; 0 if either is enough
    boolean gives(int needed) {
        return (access & needed) == needed;
    }

    boolean matches(byte[] key, NamedTables tables) {
        if (isOfTables) return tables.own(key) ? matchesTable(key, colonIn(key)) : matchesDefault();
        return isPrefix && key.length > 0 ? begins(key, beginning) : glob.matches(key, 0, key.length);
    }

    /// True if every key with a certain beginning matches.
    boolean matchesAllFrom(byte[] start, NamedTables tables) {
        if (matchesAll()) return true;
        return isOfTables ? colonIn(start) >= 0 && matches(start, tables) : isPrefix && begins(start, beginning);
    }

    /// True if the rule is about keys, and has exactly this pattern.
    boolean is(byte[] pattern) {
        return !isOfTables && Arrays.equals(bytes, pattern);
    }

    boolean matchesAll() {
        return isPrefix && beginning.length == 0;
    }

    /// True if the rule is about tables, and matches a name.
    boolean names(byte[] table) {
        return isOfTables && matchesTable(table, table.length);
    }

    /// True if the rule is about keys, and some keys of a table may match.
    ///
    /// @param start the table's name and a colon; empty for `default`
    boolean mayMatchIn(byte[] start, NamedTables tables) {
        if (isOfTables) return false;
        return start.length == 0 ? !tables.own(beginning) : begins(start, beginning) || begins(beginning, start);
    }

    private boolean matchesDefault() {
        return matchesTable(DEFAULT, DEFAULT.length);
    }

    private boolean matchesTable(byte[] name, int length) {
        return glob.matches(name, 0, length);
    }

    private static int colonIn(byte[] key) {
        for (int i = 0; i < key.length; i++) if (key[i] == ':') return i;
        return -1;
    }

    private static boolean begins(byte[] key, byte[] start) {
        if (key.length < start.length) return false;
        // For a few bytes a loop is faster than Arrays.equals.
        for (int i = 0; i < start.length; i++) if (key[i] != start[i]) return false;
        return true;
    }
}
