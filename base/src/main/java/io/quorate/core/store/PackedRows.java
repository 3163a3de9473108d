package io.quorate.core.store;

import java.util.Arrays;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/// Rows in key order, found by key or by rank in logarithmic time: a B+ tree whose branches count the rows below them.
///
/// The rows are bytes in [PackedLeaf]s, so millions of them cost the garbage collector little. A node is removed once
/// it is empty, and never joined with another: its memory shrinks with its rows.
///
/// A search first tries the way of the last one, since copies, pushes and pops need the same leaf again and again.
final class PackedRows {
    /// A leaf or a branch.
    sealed interface Node permits PackedLeaf, Branch {
        /// Number of rows in and below the node.
        int count();

        /// Memory of the node without its children.
        long bytes();

        boolean isOverfull();

        /// Gives up the upper half of the node.
        Half split();
    }

    /// A new node, and a key that is above all rows in front of the node and not above any of its own.
    record Half(byte[] low, Node node) {}

    private static final int CHILDREN_MAX = 64;
    private static final byte[] NO_BYTES = new byte[0];
    private static final PackedLeaf NO_ROWS = new PackedLeaf();

    private static final class Branch implements Node {
        /// Memory of a branch with its four arrays.
        private static final int OVERHEAD_BYTES = 112 + (3 * Integer.BYTES + Long.BYTES) * (CHILDREN_MAX + 1);

        private final Node[] children = new Node[CHILDREN_MAX + 1];

        /// The lowest key that each child may have. That of the first child is not used.
        private final byte[][] lows = new byte[CHILDREN_MAX + 1][];

        private final long[] leads = new long[CHILDREN_MAX + 1];
        private final int[] counts = new int[CHILDREN_MAX + 1];
        private int size;
        private long lowBytes;

        /// The index of the child that [#enter] has returned last. Only a guess once children come or go.
        private int entered;

        static Branch over(Node child) {
            var branch = new Branch();
            branch.insert(0, NO_BYTES, child);
            return branch;
        }

        @Override
        public int count() {
            return countBefore(size);
        }

        int countBefore(int index) {
            int count = 0;
            for (int i = 0; i < index; i++) count += counts[i];
            return count;
        }

        @Override
        public long bytes() {
            return OVERHEAD_BYTES + lowBytes;
        }

        @Override
        public boolean isOverfull() {
            return size > CHILDREN_MAX;
        }

        /// The index of the child in which a key belongs.
        int indexOf(byte[] key, long lead) {
            int low = 1;
            for (int high = size; low < high; ) {
                int half = (low + high) >>> 1;
                if (reaches(half, key, lead)) low = half + 1;
                else high = half;
            }
            return low - 1;
        }

        /// True if a key belongs in a child, or in a later one.
        boolean reaches(int index, byte[] key, long lead) {
            return leads[index] == lead ? Arrays.compareUnsigned(lows[index], key) <= 0 : leads[index] < lead;
        }

        /// As [#indexOf], but first tries the child of the last search.
        Node enter(byte[] key, long lead) {
            boolean isSame = entered < size
                    && (entered == 0 || reaches(entered, key, lead))
                    && (entered == size - 1 || !reaches(entered + 1, key, lead));
            if (!isSame) entered = indexOf(key, lead);
            return children[entered];
        }

        void insert(int index, byte[] low, Node child) {
            move(index, index + 1);
            children[index] = child;
            lows[index] = low;
            leads[index] = leadOf(low);
            counts[index] = child.count();
            lowBytes += low.length;
        }

        @SuppressWarnings("NullAway") // the places behind the last child are never read
        void delete(int index) {
            lowBytes -= lows[index].length;
            move(index + 1, index);
            children[size] = null;
            lows[size] = null;
        }

        /// Moves the children from an index on.
        private void move(int from, int to) {
            System.arraycopy(children, from, children, to, size - from);
            System.arraycopy(lows, from, lows, to, size - from);
            System.arraycopy(leads, from, leads, to, size - from);
            System.arraycopy(counts, from, counts, to, size - from);
            size += to - from;
        }

        @Override
        public Half split() {
            int half = size / 2;
            var upper = new Branch();
            for (int i = half; i < size; i++) upper.insert(i - half, lows[i], children[i]);
            while (size > half) delete(size - 1);
            return new Half(upper.lows[0], upper);
        }
    }

    private Node root = new PackedLeaf();
    /// Memory of all nodes.
    private long bytes = root.bytes();

    private int count;

    /// The first eight bytes of a key, padded with zeros, as a number. Keys with different leads are in their order.
    static long leadOf(byte[] key) {
        return RowKey.prefixOf(key) ^ Long.MIN_VALUE;
    }

    /// Memory of the tree; 0 without rows.
    long bytes() {
        return count == 0 ? 0 : bytes;
    }

    /// Number of rows.
    int count() {
        return count;
    }

    private static long bytesOf(Node node) {
        long all = node.bytes();
        if (node instanceof Branch branch) for (int i = 0; i < branch.size; i++) all += bytesOf(branch.children[i]);
        return all;
    }

    // ---- Reading ----

    /// Number of rows in front of a key.
    int rank(byte[] key) {
        long lead = leadOf(key);
        int rank = 0;
        Node node = root;
        while (node instanceof Branch branch) {
            node = branch.enter(key, lead);
            rank += branch.countBefore(branch.entered);
        }
        return rank + ((PackedLeaf) node).rank(key, lead);
    }

    /// The value of a row, or [OrderedStore#ABSENT]; null if the tree has only a prefix of it.
    byte @Nullable [] value(byte[] key) {
        long lead = leadOf(key);
        return leafOf(key, lead).value(key, lead);
    }

    /// The rows from a rank on. The tree must not change while they are read.
    ///
    /// @param prefix is shown in front of each key
    Cursor from(int rank, byte[] prefix) {
        var cursor = new Cursor(NO_BYTES, prefix);
        cursor.passed = rank;
        cursor.seek(rank);
        return cursor;
    }

    /// As above, for the rows from a key on. Its rank is found only if the rows of one leaf are not enough.
    Cursor from(byte[] key, byte[] prefix) {
        long lead = leadOf(key);
        var cursor = new Cursor(key, prefix);
        PackedLeaf leaf = leafOf(key, lead);
        cursor.enter(leaf, leaf.rank(key, lead));
        return cursor;
    }

    private PackedLeaf leafOf(byte[] key, long lead) {
        Node node = root;
        while (node instanceof Branch branch) node = branch.enter(key, lead);
        return (PackedLeaf) node;
    }

    /// A place in the order of rows.
    final class Cursor {
        private final RowReader.Row row;
        private PackedLeaf leaf = NO_ROWS;
        private int index;
        /// Number of rows between the key [#first] and the next row.
        private int passed;

        private byte[] first;

        private Cursor(byte[] first, byte[] prefix) {
            this.first = first;
            row = new RowReader.Row(prefix);
        }

        private void seek(int rank) {
            int left = rank;
            Node node = root;
            while (node instanceof Branch branch) {
                int child = 0;
                while (child < branch.size - 1 && left >= branch.counts[child]) left -= branch.counts[child++];
                node = branch.children[child];
            }
            enter((PackedLeaf) node, left);
        }

        private void enter(PackedLeaf found, int at) {
            leaf = found;
            index = at;
            found.enter(row);
        }

        boolean hasNext() {
            if (index < leaf.count()) return true;
            if (first.length > 0) passed += rank(first);
            first = NO_BYTES;
            if (passed >= count) return false;
            seek(passed);
            return true;
        }

        /// The next row, which must exist. It is valid until the next call.
        RowReader.Row next() {
            if (!hasNext()) throw new NoSuchElementException();
            leaf.show(index++, row);
            passed++;
            return row;
        }

        /// Length of the whole value of the row that [#next()] has returned.
        int length() {
            return leaf.length(index - 1);
        }
    }

    // ---- Changing ----

    /// Adds a row, or replaces its value.
    ///
    /// @param value the value, or a prefix of it
    /// @param length length of the whole value
    void put(byte[] key, byte[] value, int length) {
        long lead = leadOf(key);
        PackedLeaf leaf = leafOf(key, lead);
        bytes -= leaf.bytes();
        if (leaf.put(key, lead, value, length)) countEntered(1);
        bytes += leaf.bytes();
        if (!leaf.isOverfull()) return;
        splitEntered(root);
        if (!root.isOverfull()) return;
        Branch top = Branch.over(root);
        root = top;
        bytes += top.bytes();
        split(top, 0);
    }

    /// Changes the counts on the way to the leaf of the last search.
    private void countEntered(int more) {
        count += more;
        for (Node node = root; node instanceof Branch branch; node = branch.children[branch.entered])
            branch.counts[branch.entered] += more;
    }

    /// Splits the overfull nodes on that way, from the leaf upwards.
    private void splitEntered(Node node) {
        if (!(node instanceof Branch branch)) return;
        Node child = branch.children[branch.entered];
        splitEntered(child);
        if (child.isOverfull()) split(branch, branch.entered);
    }

    private void split(Branch branch, int index) {
        Node child = branch.children[index];
        bytes -= branch.bytes() + child.bytes();
        Half upper = child.split();
        branch.insert(index + 1, upper.low(), upper.node());
        branch.counts[index] -= branch.counts[index + 1];
        bytes += branch.bytes() + child.bytes() + upper.node().bytes();
    }

    /// Removes a row, if it is there.
    void remove(byte[] key) {
        long lead = leadOf(key);
        PackedLeaf leaf = leafOf(key, lead);
        int index = leaf.search(key, lead);
        if (index < 0) return;
        if (leaf.count() == 1) { // the leaf goes, too
            remove(key, Arrays.copyOf(key, key.length + 1));
            return;
        }
        bytes -= leaf.bytes();
        leaf.remove(index, index + 1);
        bytes += leaf.bytes();
        countEntered(-1);
    }

    /// Removes the rows with `from <= key < to`, in a time that grows with the number of their leaves.
    ///
    /// @param to null for the end
    void remove(byte[] from, byte @Nullable [] to) {
        count -= remove(root, from, to);
        while (root instanceof Branch top && top.size == 1) {
            bytes -= top.bytes();
            root = top.children[0];
        }
    }

    /// @return the number of removed rows
    private int remove(Branch branch, byte[] from, byte @Nullable [] to) {
        int first = branch.indexOf(from, leadOf(from));
        int last = to == null ? branch.size - 1 : branch.indexOf(to, leadOf(to));
        int removed = 0;
        for (int index = last; index >= first; index--) {
            Node child = branch.children[index];
            int gone = first < index && index < last ? branch.counts[index] : remove(child, from, to);
            removed += gone;
            branch.counts[index] -= gone;
            if (branch.counts[index] > 0 || branch.size == 1) continue;
            bytes -= branch.bytes() + bytesOf(child);
            branch.delete(index);
            bytes += branch.bytes();
        }
        return removed;
    }

    private int remove(Node node, byte[] from, byte @Nullable [] to) {
        if (!(node instanceof PackedLeaf leaf)) return remove((Branch) node, from, to);
        int before = leaf.count();
        bytes -= leaf.bytes();
        leaf.remove(leaf.rank(from, leadOf(from)), to == null ? before : leaf.rank(to, leadOf(to)));
        bytes += leaf.bytes();
        return before - leaf.count();
    }
}
