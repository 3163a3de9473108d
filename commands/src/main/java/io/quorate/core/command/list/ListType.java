package io.quorate.core.command.list;

import io.quorate.core.collection.Contents;
import io.quorate.core.collection.Extent;
import io.quorate.core.collection.Filling;
import io.quorate.core.collection.Making;
import io.quorate.core.collection.Sequence;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Encodings;
import io.quorate.core.command.ValueType;
import io.quorate.core.command.element.DumpedElements;
import io.quorate.core.rdb.Dump;
import io.quorate.core.rdb.DumpWriter;
import io.quorate.core.rdb.Elements;
import io.quorate.core.rdb.Form;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Transaction;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The list. Its parts in an event are its items. They have no names, so a list has no patches.
public final class ListType extends ValueType {
    /// Bytes of a packed list for the bound -1; each step doubles them.
    private static final long PACKED_BYTES = 4_096;
    /// Bytes of a packed list whose bound is a number of elements.
    private static final long PACKED_BYTES_MAX = 8_192;
    /// Bytes that a packed list takes, beside its elements.
    private static final int LIST_OVERHEAD = 7;

    private static final int ELEMENT_OVERHEAD = 2;

    public ListType() {
        super(Head.LIST, "list");
    }

    @Override
    public List<List<Command>> commands(CommandLimits limits, Encodings encodings) {
        return List.of(
                Lists.pushing(),
                Lists.popping(),
                Lists.byIndex(limits),
                BlockingListPops.commands(),
                ListSearch.commands(limits));
    }

    @Override
    public String encoding(Transaction transaction, Key key, Head head, Encodings.Bounds bounds) {
        Extent extent = Extent.of(head);
        long bytes = LIST_OVERHEAD + extent.bytes() + ELEMENT_OVERHEAD * extent.count();
        boolean isPacked = bounds.list() >= 0
                ? extent.count() <= Math.max(1, bounds.list()) && bytes <= PACKED_BYTES_MAX
                : bytes <= PACKED_BYTES << Math.min(5, -bounds.list()) - 1;
        return isPacked ? "listpack" : "quicklist";
    }

    @Override
    public DumpWriter dump(Transaction transaction, Key key, Head head) {
        var sequence = new Sequence(transaction, key, head);
        DumpWriter writer = DumpWriter.collection(Form.LIST, sequence.count());
        for (byte[] element : sequence.range(0, sequence.count())) writer.put(element);
        return writer;
    }

    @Override
    public Making restore(Key key, Dump dump, long deadlineMillis) {
        Elements all = dump.elements();
        return Filling.of(key, Sequence.SHAPE, new DumpedElements<>(all::hasNext, all::next, item -> item.length));
    }

    @Override
    public List<byte[]> parts(Head head) {
        return Contents.inHead(head, (source, parts) -> parts.add(source.getSized()));
    }

    @Override
    public @Nullable Contents changes(Head head, List<Contents.Row> rows, boolean isWhole) {
        if (!isWhole) return null;
        return Contents.of(
                rows.stream().map(row -> Objects.requireNonNull(row.value())).toList());
    }
}
