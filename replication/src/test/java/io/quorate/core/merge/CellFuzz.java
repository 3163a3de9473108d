package io.quorate.core.merge;

import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.Arrays;

/// Decodes random bytes as a cell, and as a context. Every input must be malformed, or a cell that merges with itself
/// and comes back from its own bytes.
public final class CellFuzz {
    private CellFuzz() {}

    public static void fuzzerTestOneInput(byte[] data) {
        try {
            Context.decode(data);
        } catch (MalformedException _) {
            // Expected: the client gets an error.
        }
        Cell cell;
        try {
            cell = Cell.decode(new ByteSource(data));
        } catch (MalformedException _) {
            return;
        }
        byte[] bytes = Cells.encoded(cell);
        Cell same = Cells.decoded(bytes);
        if (!same.equals(cell) || !Arrays.equals(Cells.encoded(same), bytes))
            throw new AssertionError("changed by encoding: " + cell);
        if (!cell.includes(same)) throw new AssertionError("does not include itself: " + cell);
        cell.prune(Long.MAX_VALUE);
    }
}
