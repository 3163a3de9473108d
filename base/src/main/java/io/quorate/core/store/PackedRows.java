package io.quorate.core.store;

import java.util.Arrays;

/// Rows in key order, found by key or by rank in logarithmic time: a B+ tree whose branches count the rows below them.
///
/// The rows are bytes in [PackedLeaf]s, so millions of them cost the garbage collector little. A node is removed once
/// it is empty, and never joined with another: its memory shrinks with its rows.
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

    private static final int CHILDREN_MAX = 48;
    private static final byte[] NO_BYTES = new byte[0];

    private static final class Branch implements Node {
        /// Memory of a branch with its three arrays.
        private static final int OVERHEAD_BYTES = 96 + 3 * Integer.BYTES * (CHILDREN_MAX + 1);

        private final Node[] children = new Node[CHILDREN_MAX + 1];

        /// The lowest key that each child may have. That of the first child is not used.
        private final byte[][] lows = new byte[CHILDREN_MAX + 1][];

        private final int[] counts = new int[CHILDREN_MAX + 1];
        private int size;
        private long lowBytes;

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
        int indexOf(byte[] key) {
            int low = 1;
            for (int high = size; low < high; ) {
                int half = (low + high) >>> 1;
                if (Arrays.compareUnsigned(lows[half], key) <= 0) low = half + 1;
                else high = half;
            }
            return low - 1;
        }

        void insert(int index, byte[] low, Node child) {
            move(index, index + 1);
            children[index] = child;
            lows[index] = low;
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

    private Branch root = Branch.over(new PackedLeaf());

    /// Memory of all nodes.
    private long bytes = bytesOf(root);

    /// Memory of the tree; 0 without rows, because all partitions have such a tree.
    long bytes() {
        return isEmpty() ? 0 : bytes;
    }

    private boolean isEmpty() {
        return root.size == 1 && root.counts[0] == 0;
    }

    private static long bytesOf(Node node) {
        long all = node.bytes();
        if (node instanceof Branch branch) for (int i = 0; i < branch.size; i++) all += bytesOf(branch.children[i]);
        return all;
    }

    // ---- Reading ----

    /// Number of rows in front of a key.
    int rank(byte[] key) {
        int rank = 0;
        Node node = root;
        while (node instanceof Branch branch) {
            int index = branch.indexOf(key);
            rank += branch.countBefore(index);
            node = branch.children[index];
        }
        return rank + ((PackedLeaf) node).rank(key);
    }

    /// The rows from a rank on. The tree must not change while they are read.
    Cursor from(int rank) {
        return new Cursor(rank);
    }

    /// A place in the order of rows.
    final class Cursor {
        private final RowReader.Row row = new RowReader.Row();
        private PackedLeaf leaf;
        private int index;
        private int rank;

        private Cursor(int first) {
            rank = first;
            leaf = seek();
        }

        private PackedLeaf seek() {
            index = rank;
            Node node = root;
            while (node instanceof Branch branch) {
                int child = 0;
                while (child < branch.size - 1 && index >= branch.counts[child]) index -= branch.counts[child++];
                node = branch.children[child];
            }
            var found = (PackedLeaf) node;
            found.enter(row);
            return found;
        }

        /// The next row, which must exist. It is valid until the next call.
        RowReader.Row next() {
            if (index == leaf.count()) leaf = seek();
            leaf.show(index++, row);
            rank++;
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
    /// @return whether the row is new
    boolean put(byte[] key, byte[] value, int length) {
        boolean isNew = put(root, key, value, length);
        if (!root.isOverfull()) return isNew;
        root = Branch.over(root);
        bytes += root.bytes();
        split(root, 0);
        return isNew;
    }

    private boolean put(Branch branch, byte[] key, byte[] value, int length) {
        int index = branch.indexOf(key);
        Node child = branch.children[index];
        boolean isNew;
        if (child instanceof PackedLeaf leaf) {
            bytes -= leaf.bytes();
            isNew = leaf.put(key, value, length);
            bytes += leaf.bytes();
        } else {
            isNew = put((Branch) child, key, value, length);
        }
        if (isNew) branch.counts[index]++;
        if (child.isOverfull()) split(branch, index);
        return isNew;
    }

    private void split(Branch branch, int index) {
        Node child = branch.children[index];
        bytes -= branch.bytes() + child.bytes();
        Half upper = child.split();
        branch.insert(index + 1, upper.low(), upper.node());
        branch.counts[index] -= branch.counts[index + 1];
        bytes += branch.bytes() + child.bytes() + upper.node().bytes();
    }

    /// Removes the rows with `from <= key < to`, in a time that grows with the number of their leaves.
    void remove(byte[] from, byte[] to) {
        remove(root, from, to);
        while (root.size == 1 && root.children[0] instanceof Branch only) {
            bytes -= root.bytes();
            root = only;
        }
    }

    /// @return the number of removed rows
    private int remove(Branch branch, byte[] from, byte[] to) {
        int first = branch.indexOf(from);
        int last = branch.indexOf(to);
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

    private int remove(Node node, byte[] from, byte[] to) {
        if (!(node instanceof PackedLeaf leaf)) return remove((Branch) node, from, to);
        int count = leaf.count();
        bytes -= leaf.bytes();
        leaf.remove(leaf.rank(from), leaf.rank(to));
        bytes += leaf.bytes();
        return count - leaf.count();
    }
}
