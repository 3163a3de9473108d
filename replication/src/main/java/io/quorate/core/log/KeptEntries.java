package io.quorate.core.log;

import static io.quorate.core.log.PackedEntries.COUNT;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The entries of a log that are in memory, each with the LSN of its journal record. The oldest has index 0.
///
/// A node keeps millions of committed entries for followers that fall behind, and seldom reads them. As objects they
/// would delay each garbage collection, so they are packed into blocks.
final class KeptEntries {
    /// An entry, and the LSN of its journal record.
    record Kept(Entry entry, long lsn) {}

    /// The older entries.
    private final List<PackedEntries> blocks = new ArrayList<>();
    /// Slots at the start of the first block whose entries were removed.
    private int removedCount;
    /// The entries behind the blocks.
    private final List<Kept> loose = new ArrayList<>();

    /// The position of the newest entry, which every step of the log asks for; null if there is none.
    private @Nullable Position last;

    @Nullable
    Position last() {
        return last;
    }

    int size() {
        return packedCount() + loose.size();
    }

    boolean isEmpty() {
        return size() == 0;
    }

    /// An entry; a packed one is copied.
    Entry entry(int index) {
        return index < packedCount()
                ? block(index).entry(slot(index))
                : loose(index).entry();
    }

    Position position(int index) {
        return index < packedCount()
                ? block(index).position(slot(index))
                : loose(index).entry().position();
    }

    int payloadBytes(int index) {
        return index < packedCount()
                ? block(index).payloadBytes(slot(index))
                : loose(index).entry().payload().length;
    }

    long lsn(int index) {
        return index < packedCount()
                ? block(index).lsn(slot(index))
                : loose(index).lsn();
    }

    /// Appends an entry, whose offset must follow that of the last.
    void add(Entry entry, long lsn) {
        loose.add(new Kept(entry, lsn));
        last = entry.position();
    }

    /// Packs entries up to an offset, but not the last [PackedEntries#COUNT] of them: these are likely to be read.
    void packUpTo(long offset) {
        int count = 0;
        while (count + 2 * COUNT <= loose.size()
                && loose.get(count + 2 * COUNT - 1).entry().offset() <= offset) {
            blocks.add(new PackedEntries(loose.subList(count, count + COUNT)));
            count += COUNT;
        }
        if (count > 0) loose.subList(0, count).clear();
    }

    /// Removes the entries up to an offset.
    void removeUpTo(long offset) {
        if (isEmpty()) return;
        int count = Math.clamp(offset - position(0).offset() + 1, 0, size());
        if (count >= packedCount()) {
            loose.subList(0, count - packedCount()).clear();
            blocks.clear();
            removedCount = 0;
            if (loose.isEmpty()) last = null;
            return;
        }
        blocks.subList(0, (removedCount + count) / COUNT).clear();
        removedCount = slot(count);
        blocks.getFirst().releaseBefore(removedCount);
    }

    /// Removes the entries above an offset.
    void removeAbove(long offset) {
        while (!isEmpty() && position(size() - 1).offset() > offset) {
            if (loose.isEmpty()) unpackLast();
            loose.removeLast();
        }
        last = isEmpty() ? null : position(size() - 1);
    }

    void clear() {
        blocks.clear();
        removedCount = 0;
        loose.clear();
        last = null;
    }

    private void unpackLast() {
        PackedEntries last = blocks.removeLast();
        for (int slot = blocks.isEmpty() ? removedCount : 0; slot < COUNT; slot++) {
            add(last.entry(slot), last.lsn(slot));
        }
        if (blocks.isEmpty()) removedCount = 0;
    }

    private int packedCount() {
        return blocks.size() * COUNT - removedCount;
    }

    private PackedEntries block(int index) {
        return blocks.get((removedCount + index) / COUNT);
    }

    private int slot(int index) {
        return (removedCount + index) % COUNT;
    }

    private Kept loose(int index) {
        return loose.get(index - packedCount());
    }
}
