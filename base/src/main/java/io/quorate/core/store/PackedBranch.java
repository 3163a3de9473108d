package io.quorate.core.store;

import java.util.Arrays;

/// An inner node of [PackedRows], which counts the rows below each child. Its own rows have no values: key `i` is the
/// lowest that child `i + 1` may have.
final class PackedBranch extends PackedPage {
    /// Memory of the two arrays.
    private static final int ARRAY_BYTES = 48 + 2 * Integer.BYTES * (ROWS_MAX + 1);

    final PackedPage[] children = new PackedPage[ROWS_MAX + 1];
    final int[] counts = new int[ROWS_MAX + 1];

    /// The index of the child that the last search has entered.
    int entered;

    PackedBranch(PackedPage child) {
        super(0, 0);
        children[0] = child;
        counts[0] = child.count();
    }

    @Override
    int count() {
        return countBefore(size() + 1);
    }

    int countBefore(int index) {
        int count = 0;
        for (int i = 0; i < index; i++) count += counts[i];
        return count;
    }

    @Override
    long bytes() {
        return super.bytes() + ARRAY_BYTES;
    }

    @Override
    boolean isOverfull() {
        return size() == ROWS_MAX;
    }

    /// The index of the child in which a key belongs. Parameters as of [#search].
    int childOf(byte[] key, int from) {
        int found = search(key, from);
        return found < 0 ? ~found : found + 1;
    }

    /// Splits a child in two.
    void splitChild(int index) {
        Half upper = children[index].split();
        moveChildren(index + 1, index + 2);
        put(~index, upper.low(), 0, NO_BYTES, 0);
        children[index + 1] = upper.node();
        counts[index + 1] = upper.node().count();
        counts[index] -= counts[index + 1];
    }

    /// Removes a child that is not the only one.
    void removeChild(int index) {
        moveChildren(index + 1, index);
        int key = Math.max(0, index - 1);
        remove(key, key + 1);
        forgetRest();
    }

    private void moveChildren(int from, int to) {
        System.arraycopy(children, from, children, to, size() + 1 - from);
        System.arraycopy(counts, from, counts, to, size() + 1 - from);
    }

    private void forgetRest() {
        Arrays.fill(children, size() + 1, children.length, null);
    }

    @Override
    Half split() {
        int half = size() / 2;
        var upper = new PackedBranch(children[half]);
        System.arraycopy(children, half, upper.children, 0, size() + 1 - half);
        System.arraycopy(counts, half, upper.counts, 0, size() + 1 - half);
        byte[] low = key(half - 1);
        remove(half - 1, half);
        moveTo(upper, half - 1);
        forgetRest();
        return new Half(low, upper);
    }
}
