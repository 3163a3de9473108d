package io.quorate.core.store;

import java.util.Arrays;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/// Rows in key order, found by key or by rank in logarithmic time: a B+ tree whose branches count the rows below them.
///
/// The rows are bytes in [PackedPage]s, so millions of them cost the garbage collector little. A node is removed once
/// it is empty, and never joined with another: its memory shrinks with its rows.
///
/// A search first tries the leaf of the last one, since copies, pushes and pops need the same leaf again and again.
final class PackedRows {
    private static final PackedPage NO_ROWS = new PackedPage(0, 0);

    private final byte[] prefix;
    private PackedPage root = new PackedPage(0, 0);
    /// Memory of all nodes.
    private long bytes = root.bytes();

    private int count;

    /// The leaf to which the [entered][PackedBranch#entered] children lead; [#NO_ROWS] after nodes have come or gone.
    private PackedPage leaf = NO_ROWS;

    private boolean isLastLeaf;

    /// @param prefix begins every key that the tree is given, and is left out of the pages
    PackedRows(byte[] prefix) {
        this.prefix = prefix;
    }

    /// Memory of the tree; 0 without rows.
    long bytes() {
        return count == 0 ? 0 : bytes;
    }

    /// Number of rows.
    int count() {
        return count;
    }

    private static long bytesOf(PackedPage node) {
        long all = node.bytes();
        if (node instanceof PackedBranch branch)
            for (int i = 0; i <= branch.size(); i++) all += bytesOf(branch.children[i]);
        return all;
    }

    // ---- Reading ----

    /// Enters the [#leaf] of a key, and returns the result of its [PackedPage#search].
    private int find(byte[] key) {
        int found = leaf.search(key, prefix.length);
        if (found >= 0 || ~found > 0 && (~found < leaf.size() || isLastLeaf)) return found;
        PackedPage node = root;
        isLastLeaf = true;
        while (node instanceof PackedBranch branch) {
            branch.entered = branch.childOf(key, prefix.length);
            isLastLeaf &= branch.entered == branch.size();
            node = branch.children[branch.entered];
        }
        leaf = node;
        return node.search(key, prefix.length);
    }

    private static int indexOf(int found) {
        return found < 0 ? ~found : found;
    }

    /// Number of rows in front of a key.
    int rank(byte[] key) {
        int rank = indexOf(find(key));
        for (PackedPage node = root; node instanceof PackedBranch branch; node = branch.children[branch.entered])
            rank += branch.countBefore(branch.entered);
        return rank;
    }

    /// The value of a row, or [OrderedStore#ABSENT]; null if the tree has only a prefix of it.
    byte @Nullable [] value(byte[] key) {
        int found = find(key);
        return found < 0 ? OrderedStore.ABSENT : leaf.value(found);
    }

    /// The rows from a rank on. The tree must not change while they are read.
    Cursor from(int rank) {
        var cursor = new Cursor(null);
        cursor.passed = rank;
        cursor.seek(rank);
        return cursor;
    }

    /// As above, for the rows from a key on. Its rank is found only if the rows of one leaf are not enough.
    Cursor from(byte[] key) {
        var cursor = new Cursor(key);
        int index = indexOf(find(key));
        cursor.enter(leaf, index);
        return cursor;
    }

    /// A place in the order of rows.
    final class Cursor {
        private final RowReader.Row row = new RowReader.Row(prefix);
        private PackedPage page = NO_ROWS;
        private int index;
        /// Number of rows between the key [#first], or else the start of the tree, and the next row.
        private int passed;

        private byte @Nullable [] first;

        private Cursor(byte @Nullable [] first) {
            this.first = first;
        }

        private void seek(int rank) {
            int left = rank;
            PackedPage node = root;
            while (node instanceof PackedBranch branch) {
                int child = 0;
                while (child < branch.size() && left >= branch.counts[child]) left -= branch.counts[child++];
                node = branch.children[child];
            }
            enter(node, left);
        }

        private void enter(PackedPage found, int at) {
            page = found;
            index = at;
            found.enter(row);
        }

        boolean hasNext() {
            if (index < page.size()) return true;
            if (first != null) passed += rank(first);
            first = null;
            if (passed >= count) return false;
            seek(passed);
            return true;
        }

        /// The next row, which must exist. It is valid until the next call.
        RowReader.Row next() {
            if (!hasNext()) throw new NoSuchElementException();
            page.show(index++, row);
            passed++;
            return row;
        }

        /// Length of the whole value of the row that [#next()] has returned.
        int length() {
            return page.length(index - 1);
        }
    }

    // ---- Changing ----

    /// Adds a row, or replaces its value.
    ///
    /// @param value the value, or a prefix of it
    /// @param length length of the whole value
    void put(byte[] key, byte[] value, int length) {
        int found = find(key);
        bytes -= leaf.bytes();
        leaf.put(found, key, prefix.length, value, length);
        bytes += leaf.bytes();
        if (found < 0) countEntered(1);
        if (!leaf.isOverfull()) return;
        leaf = NO_ROWS;
        splitEntered(root);
        if (!root.isOverfull()) return;
        var top = new PackedBranch(root);
        root = top;
        bytes += top.bytes();
        split(top, 0);
    }

    /// Changes the counts on the way to the [#leaf].
    private void countEntered(int more) {
        count += more;
        for (PackedPage node = root; node instanceof PackedBranch branch; node = branch.children[branch.entered])
            branch.counts[branch.entered] += more;
    }

    /// Splits the overfull nodes on that way, from the leaf upwards.
    private void splitEntered(PackedPage node) {
        if (!(node instanceof PackedBranch branch)) return;
        PackedPage child = branch.children[branch.entered];
        splitEntered(child);
        if (child.isOverfull()) split(branch, branch.entered);
    }

    private void split(PackedBranch branch, int index) {
        bytes -= branch.bytes() + branch.children[index].bytes();
        branch.splitChild(index);
        bytes += branch.bytes() + branch.children[index].bytes() + branch.children[index + 1].bytes();
    }

    /// Removes a row, if it is there.
    void remove(byte[] key) {
        int index = find(key);
        if (index < 0) return;
        if (leaf.size() == 1) { // the leaf goes, too
            remove(key, Arrays.copyOf(key, key.length + 1));
            return;
        }
        remove(leaf, index, index + 1);
        countEntered(-1);
    }

    /// Removes the rows with `from <= key < to`, in a time that grows with the number of their leaves.
    ///
    /// @param to null for the end
    void remove(byte[] from, byte @Nullable [] to) {
        leaf = NO_ROWS;
        count -= remove(root, from, to);
        while (root instanceof PackedBranch top && top.size() == 0) {
            bytes -= top.bytes();
            root = top.children[0];
        }
    }

    /// @return the number of removed rows
    private int remove(PackedPage node, byte[] from, byte @Nullable [] to) {
        if (!(node instanceof PackedBranch branch)) {
            int end = to == null ? node.size() : indexOf(node.search(to, prefix.length));
            return remove(node, indexOf(node.search(from, prefix.length)), end);
        }
        int first = branch.childOf(from, prefix.length);
        int last = to == null ? branch.size() : branch.childOf(to, prefix.length);
        int removed = 0;
        for (int index = last; index >= first; index--) {
            PackedPage child = branch.children[index];
            int gone = first < index && index < last ? branch.counts[index] : remove(child, from, to);
            removed += gone;
            branch.counts[index] -= gone;
            if (branch.counts[index] > 0 || branch.size() == 0) continue;
            bytes -= branch.bytes() + bytesOf(child);
            branch.removeChild(index);
            bytes += branch.bytes();
        }
        return removed;
    }

    private int remove(PackedPage page, int from, int to) {
        bytes -= page.bytes();
        page.remove(from, to);
        bytes += page.bytes();
        return to - from;
    }
}
