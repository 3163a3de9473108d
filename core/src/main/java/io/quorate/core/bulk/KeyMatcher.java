package io.quorate.core.bulk;

import io.quorate.core.command.Glob;
import io.quorate.core.table.TableName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Tells whether a key is selected. Immutable, with value equality, because a [Scan] has it in its filter.
public final class KeyMatcher {
    /// The table's name and a colon; empty for `default` and for all tables.
    private final byte[] prefix;

    /// Names of the tables whose keys are left out.
    private final SortedSet<String> excluded = new TreeSet<>();

    /// The patterns that a key must match; none for `*`.
    private final List<Glob> globs = new ArrayList<>();

    /// @param tables gives the names of all tables, if the selection is of `default`
    public KeyMatcher(PageRequest request, List<KnownTables.Entry> tables) {
        Selection selection = request.token().selection();
        boolean isDefault = selection.table().equals(TableName.DEFAULT);
        String start = isDefault || selection.table().isEmpty() ? "" : selection.table() + ":";
        prefix = start.getBytes(StandardCharsets.ISO_8859_1);
        if (isDefault) for (KnownTables.Entry entry : tables) if (!entry.isDefault()) excluded.add(entry.name());
        for (byte[] pattern : List.of(request.pattern(), selection.pattern())) {
            var glob = new Glob(pattern);
            if (!Arrays.equals(pattern, Selection.ANY) && !globs.contains(glob)) globs.add(glob);
        }
    }

    /// @param from index of the key's first byte
    public boolean matches(byte[] key, int from) {
        int end = from + prefix.length;
        if (end > key.length || !Arrays.equals(key, from, end, prefix, 0, prefix.length)) return false;
        if (!excluded.isEmpty() && isExcluded(key, from)) return false;
        for (Glob glob : globs) if (!glob.matches(key, from, key.length)) return false;
        return true;
    }

    private boolean isExcluded(byte[] key, int from) {
        for (int i = from; i < key.length && i <= from + TableName.CHARS_MAX; i++) {
            if (key[i] == ':') return excluded.contains(new String(key, from, i - from, StandardCharsets.ISO_8859_1));
        }
        return false;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KeyMatcher its
                && Arrays.equals(prefix, its.prefix)
                && excluded.equals(its.excluded)
                && globs.equals(its.globs);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(prefix);
    }
}
