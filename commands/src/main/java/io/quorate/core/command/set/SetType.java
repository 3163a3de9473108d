package io.quorate.core.command.set;

import io.quorate.core.collection.Contents;
import io.quorate.core.collection.Extent;
import io.quorate.core.collection.Filling;
import io.quorate.core.collection.Making;
import io.quorate.core.collection.Members;
import io.quorate.core.collection.Traits;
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

/// The set. Its parts in an event are its members.
public final class SetType extends ValueType {
    public SetType() {
        super(Head.SET, "set");
    }

    @Override
    public List<List<Command>> commands(CommandLimits limits, Encodings encodings) {
        return List.of(Sets.writing(), Sets.reading(), SetAlgebra.commands(limits));
    }

    @Override
    public String encoding(Transaction transaction, Key key, Head head, Encodings.Bounds bounds) {
        if (bounds.areUsual()) {
            if (!Traits.have(head, Traits.TEXT | Traits.VERY_MANY)) return "intset";
            return Traits.have(head, Traits.LONG | Traits.MANY) ? "hashtable" : "listpack";
        }
        long count = Extent.of(head).count();
        if (!Traits.have(head, Traits.TEXT) && count <= bounds.numbers()) return "intset";
        boolean isPacked = count <= bounds.setEntries()
                && new Members(transaction, key, Head.SET, head)
                        .all().stream().allMatch(each -> each.name().length <= bounds.setBytes());
        return isPacked ? "listpack" : "hashtable";
    }

    @Override
    public DumpWriter dump(Transaction transaction, Key key, Head head) {
        var members = new Members(transaction, key, Head.SET, head);
        DumpWriter writer = DumpWriter.collection(Form.SET, members.count());
        for (Members.Member member : members.all()) writer.put(member.name());
        return writer;
    }

    @Override
    public Making restore(Key key, Dump dump, long deadlineMillis) {
        Elements all = dump.elements();
        return Filling.of(key, Sets.SHAPE, new DumpedElements<>(all::hasNext, all::next, member -> member.length));
    }

    @Override
    public List<byte[]> parts(Head head) {
        return Contents.inHead(head, (source, parts) -> {
            parts.add(source.getSized());
            source.skip(source.getCount(1));
        });
    }

    @Override
    public Contents changes(Head head, List<Contents.Row> rows, boolean isWhole) {
        return Contents.of(rows, element -> Members.nameOf(head, element), false);
    }
}
