package io.quorate.core.command.zset;

import io.quorate.core.collection.Contents;
import io.quorate.core.collection.Extent;
import io.quorate.core.collection.Making;
import io.quorate.core.collection.RankRows;
import io.quorate.core.collection.Ranking;
import io.quorate.core.collection.Scored;
import io.quorate.core.collection.Traits;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Encodings;
import io.quorate.core.command.Reply;
import io.quorate.core.command.ValueType;
import io.quorate.core.command.element.DumpedElements;
import io.quorate.core.rdb.Dump;
import io.quorate.core.rdb.DumpWriter;
import io.quorate.core.rdb.Elements;
import io.quorate.core.rdb.Form;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Transaction;
import io.quorate.core.wire.ByteSource;
import java.util.Collections;
import java.util.List;

/// The sorted set. Its parts in an event are members and their scores, in eight bytes.
public final class SortedSetType extends ValueType {
    public SortedSetType() {
        super(Head.SORTED_SET, "zset");
    }

    @Override
    public List<List<Command>> commands(CommandLimits limits, Encodings encodings) {
        return List.of(
                SortedSets.writing(),
                SortedSets.reading(),
                BlockingSortedSetPops.commands(),
                SortedSetRanges.ranges(limits),
                SortedSetRanges.olderForms(),
                SortedSetRanges.counted(),
                SortedSetRanges.removed(limits),
                SortedSetAlgebra.commands(limits));
    }

    @Override
    public String encoding(Transaction transaction, Key key, Head head, Encodings.Bounds bounds) {
        if (bounds.areUsual()) return Traits.have(head, Traits.LONG | Traits.MANY) ? "skiplist" : "listpack";
        long count = Extent.of(head).count();
        boolean isPacked = count <= bounds.sortedSetEntries()
                && new Ranking(transaction, key, head)
                        .range(0, count).stream().allMatch(scored -> scored.member().length <= bounds.sortedSetBytes());
        return isPacked ? "listpack" : "skiplist";
    }

    @Override
    public DumpWriter dump(Transaction transaction, Key key, Head head) {
        var ranking = new Ranking(transaction, key, head);
        DumpWriter writer = DumpWriter.collection(Form.SORTED_SET, ranking.count());
        for (Scored scored : ranking.range(0, ranking.count())) {
            writer.put(scored.member());
            writer.putScore(scored.score());
        }
        return writer;
    }

    @Override
    public Making restore(Key key, Dump dump, long deadlineMillis) {
        Elements all = dump.elements();
        var members = new DumpedElements<>(
                all::hasNext, () -> new Scored(all.next(), all.nextScore()), scored -> scored.member().length);
        return RankRows.filling(key, members);
    }

    @Override
    public List<byte[]> parts(Head head) {
        return Contents.inHead(head, (source, parts) -> {
            byte[] score = source.getBytes(Long.BYTES);
            Collections.addAll(parts, source.getSized(), score);
        });
    }

    @Override
    public Contents changes(Head head, List<Contents.Row> rows, boolean isWhole) {
        return Contents.of(rows, Ranking::memberOf, true);
    }

    @Override
    public Reply value(List<Reply> parts) {
        for (int i = 1; i < parts.size(); i += 2)
            parts.set(i, new Reply.Real(Double.longBitsToDouble(new ByteSource(bytesOf(parts.get(i))).getLong())));
        return new Reply.Pairs(parts);
    }
}
