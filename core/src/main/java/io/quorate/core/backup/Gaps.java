package io.quorate.core.backup;

import io.quorate.core.command.Layout;
import java.util.ArrayList;
import java.util.Comparator;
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

    private static String slots(List<Layout.Area> unordered) {
        List<Layout.Area> areas = unordered.stream()
                .sorted(Comparator.comparingInt(Layout.Area::firstSlot))
                .toList();
        var text = new StringBuilder();
        for (int i = 0; i < areas.size(); i++) {
            if (i == 0 || endOf(areas.get(i - 1)) < areas.get(i).firstSlot()) {
                text.append(' ').append(areas.get(i).firstSlot());
            }
            if (i == areas.size() - 1 || endOf(areas.get(i)) < areas.get(i + 1).firstSlot()) {
                text.append('-').append(endOf(areas.get(i)) - 1);
            }
        }
        return text.toString();
    }

    private static int endOf(Layout.Area area) {
        return area.firstSlot() + area.slotCount();
    }
}
