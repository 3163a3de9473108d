package io.quorate.core.backup;

import io.quorate.core.command.Layout;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.SnapshotId;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A range of slots with all partitions that have them: the unit that is restarted when a view is lost.
///
/// In each space of rows, the rows of a section are adjacent, so that they can be deleted without others. A section
/// therefore has whole slot groups, by which deadlines are ordered.
final class Section {
    private static final int SLOTS_MIN = HashSlot.COUNT / Key.SLOT_GROUPS;

    /// The copy of one partition.
    static final class Part {
        final Layout.Area area;
        /// The cut whose view is copied; 0 for any recent state.
        long cut;
        /// Number of copies that were tried before this one.
        int turn;
        /// The node that is asked for a view; null if no node is known to have a copy.
        @Nullable
        NodeId from;

        long heardNanos;
        /// The view that rows come from; null before the first.
        @Nullable
        SnapshotId view;
        /// True if the node has confirmed that the view is open.
        boolean isOpen;
        /// True if rows of that view were taken.
        boolean hasBegun;
        /// Start of the next piece; empty at the beginning.
        byte[] next = new byte[0];

        /// The time of the view that rows come from, or will.
        long viewTime;

        /// The time of the newest view from which [KeptRows] were taken; 0 if there is none. These rows are not ordered
        /// by slot, so they stay when the section is restarted.
        long keptTime;

        boolean isDone;
        /// True if the partition is done without its rows.
        boolean isLeftOut;

        Part(Layout.Area area) {
            this.area = area;
        }
    }

    private final int firstSlot;
    private final int slotCount;
    private final List<Part> parts = new ArrayList<>();

    private Section(int firstSlot, int slotCount) {
        this.firstSlot = firstSlot;
        this.slotCount = slotCount;
    }

    /// All sections, in the order of their slots. Partitions whose slot groups overlap share one: if a partition has
    /// all slots, there is one section.
    static List<Section> of(List<Layout.Area> areas) {
        var isJoined = new boolean[Key.SLOT_GROUPS + 1];
        for (Layout.Area area : areas)
            Arrays.fill(isJoined, area.firstSlot() / SLOTS_MIN + 1, area.lastSlot() / SLOTS_MIN + 1, true);
        SortedMap<Integer, Section> byFirstGroup = new TreeMap<>();
        for (Layout.Area area : areas) {
            int first = area.firstSlot() / SLOTS_MIN;
            while (isJoined[first]) first--;
            int end = first + 1;
            while (isJoined[end]) end++;
            byFirstGroup.putIfAbsent(first, new Section(first * SLOTS_MIN, (end - first) * SLOTS_MIN));
            Objects.requireNonNull(byFirstGroup.get(first)).parts.add(new Part(area));
        }
        return List.copyOf(byFirstGroup.values());
    }

    List<Part> parts() {
        return parts;
    }

    /// True if no other partition has slots of the section.
    boolean hasOnePart() {
        return parts.size() == 1;
    }

    boolean has(int slot) {
        return firstSlot <= slot && slot < firstSlot + slotCount;
    }

    /// Deletes all rows of the section but the [KeptRows].
    List<WriteSet.Change> erasing() {
        int group = firstSlot / SLOTS_MIN;
        int groups = slotCount / SLOTS_MIN;
        List<WriteSet.Change> ranges = new ArrayList<>(List.of(range(CellRow.SPACE)));
        for (int database = 0; database < RowKey.DATABASES_MAX; database++) {
            ranges.add(range(database * RowKey.SPACES_EACH + RowKey.HEAD_SPACE));
            ranges.add(new WriteSet.Change.DeleteRange(
                    Key.deadlinesFrom(database, group, 0), Key.deadlinesFrom(database, group + groups, 0)));
            ranges.add(range(database * RowKey.SPACES_EACH + RowKey.ELEMENT_SPACE));
            ranges.add(range(database * RowKey.SPACES_EACH + RowKey.BURIED_SPACE));
        }
        return ranges;
    }

    private WriteSet.Change range(int space) {
        return new WriteSet.Change.DeleteRange(start(space, firstSlot), start(space, firstSlot + slotCount));
    }

    private static RowKey start(int space, int slot) {
        return new RowKey(new byte[] {(byte) space, (byte) (slot >>> 8), (byte) slot});
    }
}
