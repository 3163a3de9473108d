package io.quorate.core.merge;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The replicated value of one row. Replicas that have merged the same cells, in any order and any number of times,
/// hold equal cells. Immutable.
public abstract sealed class Cell permits Latest, Dotted {
    /// Usual size of a cell with a small value.
    private static final int ENCODED_BYTES = 64;

    /// Encoded cells up to this size are kept. Larger ones would take the heap twice.
    private static final int KEPT_BYTES_MAX = 4_096;

    /// See [#encoded()]; null until somebody needs it, and for large cells.
    private byte @Nullable [] encoded;

    /// The cell that has all writes of both.
    ///
    /// @return this cell itself if the other adds nothing
    /// @throws IllegalArgumentException if the other cell is of another kind
    public abstract Cell merge(Cell other);

    /// True if merging the other cell would change nothing.
    ///
    /// @throws IllegalArgumentException if the other cell is of another kind
    @SuppressWarnings("ReferenceEquality") // what did not change is the same object
    public boolean includes(Cell other) {
        return merge(other) == this;
    }

    /// The highest stamp in this cell.
    public abstract Stamp newest();

    /// True if this cell has nothing to show: it only records that something was removed. A value past its deadline
    /// still counts as a value.
    public abstract boolean isRemoved();

    /// This cell without the records of removals that no replica needs any more, and without values whose
    /// deadline had passed at the stable time.
    ///
    /// @param stable a hybrid time at which the removals that are stamped at or below it can be forgotten: every
    ///     replica has them. From then on, this replica refuses cells from a sender that did not have everything
    ///     stamped at or below it: they could bring back what was removed
    /// @return this cell itself if nothing can be dropped; empty if nothing is left
    public abstract Optional<Cell> prune(long stable);

    /// True if [#prune] would change this cell at some later time.
    public abstract boolean isPrunable();

    /// Appends the encoded cell to a sink. Equal cells have equal bytes.
    public abstract void encode(ByteSink sink);

    /// The encoded cell, which must not be changed. A small one is made once: a write needs it for the row, for its
    /// digest and for each message.
    public final byte[] encoded() {
        byte[] known = encoded;
        if (known == null) {
            var sink = new ByteSink(ENCODED_BYTES);
            encode(sink);
            known = sink.toByteArray();
            keep(known);
        }
        return known;
    }

    /// Reads what [#encode] wrote.
    ///
    /// @throws MalformedException if the bytes are not a cell
    public static Cell decode(ByteSource source) {
        return (source.peekByte() & Dotted.KIND) == 0 ? Latest.decodeLatest(source) : Dotted.decodeDotted(source);
    }

    /// Reads what [#encoded()] returned.
    ///
    /// @param encoded kept, not copied; never changed afterwards
    /// @throws MalformedException if the bytes are not a cell
    public static Cell of(byte[] encoded) {
        var source = new ByteSource(encoded);
        Cell cell = decode(source);
        if (source.remaining() > 0) throw new MalformedException(source.remaining() + " bytes behind a cell");
        cell.keep(encoded);
        return cell;
    }

    private void keep(byte[] bytes) {
        if (bytes.length <= KEPT_BYTES_MAX) encoded = bytes;
    }
}
