package io.quorate.core.acl;

import io.quorate.core.command.Command;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Glob;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.KeyRange.Search;
import io.quorate.core.command.KeyRange.Use;
import io.quorate.core.command.Reach;
import io.quorate.core.table.TableName;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/// The keys that a selector allows.
final class KeyRights {
    /// In place of an argument's index: all keys of the request are allowed.
    static final int NO_PLACE = 0;

    private final boolean isAll;
    private final KeyPattern[] patterns;

    /// True if a pattern gives only reading or only writing. Else a check need not find out how a key is used.
    private final boolean dependsOnAccess;

    /// @param isAll whether the rule `allkeys` was given
    KeyRights(boolean isAll, Collection<KeyPattern> patterns) {
        this.isAll = isAll;
        this.patterns = patterns.toArray(KeyPattern[]::new);
        dependsOnAccess = !patterns.stream().allMatch(each -> each.gives(KeyPattern.BOTH));
    }

    boolean isAll() {
        return isAll;
    }

    List<KeyPattern> patterns() {
        return List.of(patterns);
    }

    /// The rules, as Redis prints them.
    List<String> words() {
        return isAll
                ? List.of("~*")
                : Arrays.stream(patterns).map(KeyPattern::word).toList();
    }

    /// As [#words], but the pattern `*` is told apart from `allkeys`, behind which no pattern may follow.
    List<String> exactWords() {
        if (isAll) return words();
        return words().stream().map(word -> word.equals("~*") ? "%RW~*" : word).toList();
    }

    // ---- Keys that a request names ----

    /// One pattern must give all of the access, as in Redis.
    ///
    /// @param access see [KeyPattern#gives]
    boolean allow(byte[] key, int access, NamedTables tables) {
        if (isAll) return true;
        for (KeyPattern pattern : patterns) if (pattern.gives(access) && pattern.matches(key, tables)) return true;
        return false;
    }

    /// The index of the first key of a request that is not allowed; [#NO_PLACE] if there is none.
    int deniedPlace(Command command, byte[][] arguments, NamedTables tables) {
        if (isAll) return NO_PLACE;
        List<KeyRange> ranges = command.keys();
        if (ranges.size() == 1) return deniedPlace(ranges.get(0), arguments, tables);
        for (int i = 0; i < ranges.size(); i++) {
            int place = deniedPlace(ranges.get(i), arguments, tables);
            if (place != NO_PLACE) return place;
        }
        return NO_PLACE;
    }

    private int deniedPlace(KeyRange range, byte[][] arguments, NamedTables tables) {
        int access = dependsOnAccess ? accessOf(range.usesIn(arguments)) : KeyPattern.BOTH;
        int end = arguments.length - 1;
        if (range.search() instanceof Search.Regular) {
            int last = range.last() < 0 ? arguments.length + range.last() : Math.min(range.last(), end);
            return deniedAmong(arguments, range.first(), last, range.step(), access, tables);
        }
        if (range.search() instanceof Search.Keyword keyword) return deniedBehind(keyword, arguments, access, tables);
        for (int place : range.placesIn(arguments)) if (!allow(arguments[place], access, tables)) return place;
        return NO_PLACE;
    }

    /// Looks for the word as the commands do. A key specification finds its first occurrence only, which may be an
    /// earlier `STORE` than the one that counts, or the name of a consumer group.
    private int deniedBehind(Search.Keyword keyword, byte[][] arguments, int access, NamedTables tables) {
        boolean isOfOneKey = keyword.part() == 0;
        for (int at = isOfOneKey ? keyword.from() : 1; at < arguments.length - 1; at++) {
            if (!Execution.says(arguments[at], keyword.word())) {
                if (!isOfOneKey && Execution.says(arguments[at], "GROUP")) at += 2;
                continue;
            }
            int count = isOfOneKey ? 1 : (arguments.length - at - 1) / keyword.part();
            int place = deniedAmong(arguments, at + 1, at + count, 1, access, tables);
            if (place != NO_PLACE || !isOfOneKey) return place;
        }
        return NO_PLACE;
    }

    private int deniedAmong(byte[][] arguments, int first, int last, int step, int access, NamedTables tables) {
        for (int place = first; place <= last; place += step) {
            if (!allow(arguments[place], access, tables)) return place;
        }
        return NO_PLACE;
    }

    private static int accessOf(Set<Use> uses) {
        boolean writes = uses.contains(Use.UPDATE) || uses.contains(Use.INSERT) || uses.contains(Use.DELETE);
        return (uses.contains(Use.ACCESS) ? KeyPattern.READ : 0) | (writes ? KeyPattern.WRITE : 0);
    }

    // ---- Keys that a request does not name ----

    /// True if any key may be read.
    boolean allowReadingAll() {
        return isAll || Arrays.stream(patterns).anyMatch(each -> each.gives(KeyPattern.READ) && each.matchesAll());
    }

    /// True if one pattern is known to give the access that a request needs. Patterns are compared by their literal
    /// beginnings, so the answer errs on the side of refusing the keys' content.
    boolean allow(Reach reach, NamedTables tables) {
        if (isAll || reach.need() == Reach.Need.NONE) return true;
        byte[] table = Words.bytes(reach.table());
        boolean isNamed = !reach.table().isEmpty() && !reach.table().equals(TableName.DEFAULT);
        byte[] start = Words.bytes(isNamed ? reach.table() + ':' : "");
        // Keys with the prefix of a table that does not exist are those of `default`.
        boolean exists = !isNamed || tables.own(start);
        byte[] beginning = new Glob(reach.pattern()).beginning();
        return Arrays.stream(patterns).anyMatch(each -> switch (reach.need()) {
            case NONE -> true;
            case SOME -> each.names(table) || each.mayMatchIn(start, tables);
            case WRITE -> each.gives(KeyPattern.WRITE) && (each.names(table) || each.matchesAllFrom(start, tables));
            case READ ->
                each.gives(KeyPattern.READ)
                        && (exists && each.names(table)
                                || each.is(reach.pattern())
                                || each.matchesAllFrom(start, tables)
                                || each.matchesAllFrom(beginning, tables));
        });
    }
}
