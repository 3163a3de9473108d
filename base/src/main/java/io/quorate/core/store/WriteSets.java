package io.quorate.core.store;

import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Successive write sets, as objects or encoded. They never change, so any thread may read them.
public interface WriteSets {
    /// The write sets in order. Encoded ones are decoded anew by each call.
    List<WriteSet> toList();

    /// Passes on all changes in order, without a copy of a row.
    void forEachChange(Consumer<ChangedRow> rows, Consumer<WriteSet.Change.DeleteRange> ranges);

    /// @param writeSets kept, not copied
    static WriteSets of(List<WriteSet> writeSets) {
        return new Decoded(writeSets);
    }

    /// @param parts kept, not copied
    static WriteSets joined(List<WriteSets> parts) {
        return new Joined(parts);
    }

    /// Write sets as objects.
    record Decoded(List<WriteSet> toList) implements WriteSets {
        @Override
        public void forEachChange(Consumer<ChangedRow> rows, Consumer<WriteSet.Change.DeleteRange> ranges) {
            for (WriteSet writeSet : toList) {
                for (WriteSet.Change change : writeSet.changes()) {
                    switch (change) {
                        case WriteSet.Change.OfRow row -> rows.accept(ChangedRow.of(row));
                        case WriteSet.Change.DeleteRange range -> ranges.accept(range);
                    }
                }
            }
        }
    }

    /// Write sets one behind the other in a part of an array.
    record Encoded(byte[] array, int from, int to) implements WriteSets {
        @Override
        public List<WriteSet> toList() {
            List<WriteSet> all = new ArrayList<>();
            var source = new ByteSource(array, from, to - from);
            while (source.remaining() > 0) all.add(WriteSet.decode(source));
            return all;
        }

        @Override
        public void forEachChange(Consumer<ChangedRow> rows, Consumer<WriteSet.Change.DeleteRange> ranges) {
            var source = new ByteSource(array, from, to - from);
            while (source.remaining() > 0) WriteSet.forEachChange(array, source, rows, ranges);
        }
    }

    /// The write sets of several parts.
    record Joined(List<WriteSets> parts) implements WriteSets {
        @Override
        public List<WriteSet> toList() {
            return parts.stream().flatMap(part -> part.toList().stream()).toList();
        }

        @Override
        public void forEachChange(Consumer<ChangedRow> rows, Consumer<WriteSet.Change.DeleteRange> ranges) {
            for (WriteSets part : parts) part.forEachChange(rows, ranges);
        }
    }
}
