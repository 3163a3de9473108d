package io.quorate.core.store;

import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.NavigableSet;
import java.util.NoSuchElementException;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Keys of rows that can be read in order. The keys of a space are decoded and put in order only when that space is
/// read: most never are.
///
/// Ordered keys lie in many small trees rather than in one large tree: within a space they are spread over the slots,
/// and a search in a tree of a few rows is short (docs/internals/decisions/0005-rows-in-memory.md).
final class OrderedKeys {
    /// Trees in a space, each for a run of 16 slots.
    private static final int TREES = 1_024;
    /// Number of low bits of the slot that do not count towards the number of its tree.
    private static final int SLOT_BITS_IN_TREE = 4;

    private static final int SPACES = 256;
    private static final int FIRST_PLACES = 16;

    /// The keys of one space.
    private static final class Space {
        /// Places of the changes whose keys are not in the trees yet.
        private int[] added = new int[FIRST_PLACES];

        private int addedCount;
        /// Trees by number; each is created for its first key. Empty until the space is read.
        private @Nullable TreeSet<RowKey>[] trees = trees(0);

        private void order(Records records) {
            if (addedCount == 0) return;
            if (trees.length == 0) trees = trees(TREES);
            for (int i = 0; i < addedCount; i++) {
                RowKey key = records.key(added[i]);
                int number = treeOf(key) % TREES;
                TreeSet<RowKey> tree = trees[number];
                if (tree == null) {
                    tree = new TreeSet<>();
                    trees[number] = tree;
                }
                tree.add(key);
            }
            addedCount = 0;
        }
    }

    /// Each is created for its first key.
    private final @Nullable Space[] spaces = new Space[SPACES];

    private final Records records;

    OrderedKeys(Records records) {
        this.records = records;
    }

    /// @param place the place of a change to the row
    void add(RowKey key, int place) {
        Space space = spaces[key.space()];
        if (space == null) {
            space = new Space();
            spaces[key.space()] = space;
        }
        if (space.addedCount == space.added.length) space.added = Arrays.copyOf(space.added, 2 * space.addedCount);
        space.added[space.addedCount++] = place;
    }

    /// The keys with `from <= key < to`, in order. No key may be added while they are read.
    Iterator<RowKey> range(RowKey from, RowKey to) {
        return new Walk(from, to);
    }

    /// The number of a key's tree; the numbers are in the order of keys. It is derived from the space and the
    /// next two bytes, which are a slot or as small as one. Keys with larger bytes there are in the last tree.
    private static int treeOf(RowKey key) {
        int slot = (int) (key.prefix() >>> 40) & 0xffff;
        return key.space() * TREES + Math.min(slot >>> SLOT_BITS_IN_TREE, TREES - 1);
    }

    /// Iterates over the keys of a range, tree by tree.
    private final class Walk implements Iterator<RowKey> {
        private final RowKey from;
        private final RowKey to;
        private final int firstTree;
        private final int lastTree;
        private int tree;
        private Iterator<RowKey> keys;

        Walk(RowKey from, RowKey to) {
            this.from = from;
            this.to = to;
            firstTree = treeOf(from);
            tree = firstTree;
            lastTree = treeOf(to);
            keys = keysOf(tree);
        }

        @Override
        public boolean hasNext() {
            while (!keys.hasNext() && tree < lastTree) {
                tree = spaces[(tree + 1) / TREES] == null ? endOfSpace(tree + 1) : tree + 1;
                keys = keysOf(tree);
            }
            return keys.hasNext();
        }

        @Override
        public RowKey next() {
            if (!hasNext()) throw new NoSuchElementException();
            return keys.next();
        }

        private int endOfSpace(int number) {
            return Math.min(lastTree, (number / TREES + 1) * TREES - 1);
        }

        private Iterator<RowKey> keysOf(int number) {
            Space space = spaces[number / TREES];
            // A range that ends where a space begins does not read that space.
            boolean isBehind = number == lastTree && to.bytes().length == 1;
            if (space == null || isBehind) return Collections.emptyIterator();
            space.order(records);
            NavigableSet<RowKey> all = space.trees[number % TREES];
            if (all == null) return Collections.emptyIterator();
            // Only the trees at the ends of the range have keys beyond it.
            if (number == firstTree && number == lastTree) {
                all = all.subSet(from, true, to, false);
            } else if (number == firstTree) {
                all = all.tailSet(from, true);
            } else if (number == lastTree) {
                all = all.headSet(to, false);
            }
            return all.iterator();
        }
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // Java cannot create arrays of a generic type
    private static @Nullable TreeSet<RowKey>[] trees(int count) {
        return new TreeSet[count];
    }
}
