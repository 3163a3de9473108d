package io.quorate.core.backup;

import io.quorate.core.command.Layout;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The partitions that a backup leaves out because they cannot be read, if its client allows that.
public final class Gaps {
    private final boolean areAllowed;
    private final SortedMap<String, List<Layout.Area>> byTable = new TreeMap<>();

    /// @param areAllowed false if the backup must be whole, or fail
    public Gaps(boolean areAllowed) {
        this.areAllowed = areAllowed;
    }

    boolean areAllowed() {
        return areAllowed;
    }

    void add(String table, Layout.Area area) {
        byTable.computeIfAbsent(table, _ -> new ArrayList<>()).add(area);
    }

    /// The tables that lack keys.
    public List<String> tables() {
        return List.copyOf(byTable.keySet());
    }

    /// One line for each such table, such as `table t, slots 0-511 768-1023`.
    public List<String> lines() {
        return byTable.entrySet().stream()
                .map(table -> "table " + table.getKey() + ", slots" + slots(table.getValue()))
                .toList();
    }

    /// Areas may overlap: a common partition has keys of all slots.
    private static String slots(List<Layout.Area> areas) {
        var slots = new BitSet();
        for (Layout.Area area : areas) slots.set(area.firstSlot(), area.lastSlot() + 1);
        var text = new StringBuilder();
        for (int first = slots.nextSetBit(0); first >= 0; first = slots.nextSetBit(slots.nextClearBit(first)))
            text.append(' ').append(first).append('-').append(slots.nextClearBit(first) - 1);
        return text.toString();
    }
}
