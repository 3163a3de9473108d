package io.quorate.core.command.hash;

import io.quorate.core.collection.Contents;
import io.quorate.core.collection.Extent;
import io.quorate.core.collection.Filling;
import io.quorate.core.collection.Making;
import io.quorate.core.collection.Members;
import io.quorate.core.collection.Shape;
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
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The hash. Its parts in an event are fields and their values.
public final class HashType extends ValueType {
    /// @param deadlineMillis milliseconds since 1970, or [Elements#NEVER]
    private record Field(byte[] name, byte[] value, long deadlineMillis) {}

    /// Builds a hash in pieces.
    private static final Shape<Field> SHAPE = (transaction, key, made, more) -> {
        var fields = new Members(transaction, key, Head.HASH, made);
        for (Field field : more) {
            fields.add(field.name(), field.value());
            if (field.deadlineMillis() != Elements.NEVER) fields.addDeadline(field.name(), field.deadlineMillis());
        }
        return fields.head();
    };

    public HashType() {
        super(Head.HASH, "hash");
    }

    @Override
    public List<List<Command>> commands(CommandLimits limits, Encodings encodings) {
        return List.of(
                Hashes.writing(),
                Hashes.readingFields(),
                Hashes.readingAll(),
                FieldExpiry.commands(),
                FieldAccess.commands());
    }

    @Override
    public String encoding(Transaction transaction, Key key, Head head, Encodings.Bounds bounds) {
        String packed = head.hasTimes() ? "listpackex" : "listpack";
        if (bounds.areUsual()) return Traits.have(head, Traits.LONG | Traits.VERY_MANY) ? "hashtable" : packed;
        boolean isPacked = Extent.of(head).count() <= bounds.hashEntries()
                && new Members(transaction, key, Head.HASH, head)
                        .all().stream()
                                .allMatch(field ->
                                        Math.max(field.name().length, field.value().length) <= bounds.hashBytes());
        return isPacked ? packed : "hashtable";
    }

    @Override
    public @Nullable DumpWriter dump(Transaction transaction, Key key, Head head) {
        var hash = new Members(transaction, key, Head.HASH, head);
        long firstMillis = hash.firstDeadlineMillis();
        boolean hasTimes = firstMillis != Head.NO_DEADLINE;
        List<Members.Member> fields = hash.all();
        if (hasTimes && fields.isEmpty()) return null;
        if (hasTimes) hash.require(fields.stream().map(Members.Member::name).toList());
        DumpWriter writer = hasTimes
                ? DumpWriter.hashWithTimes(fields.size(), firstMillis)
                : DumpWriter.collection(Form.HASH, hash.count());
        for (Members.Member field : fields) {
            if (hasTimes) writer.putDeadline(hash.deadlineMillis(field.name()));
            writer.put(field.name());
            writer.put(field.value());
        }
        return writer;
    }

    @Override
    public Making restore(Key key, Dump dump, long deadlineMillis) {
        Elements all = dump.elements();
        var fields = new DumpedElements<>(
                all::hasNext,
                () -> new Field(all.next(), all.next(), all.deadlineMillis()),
                field -> (long) field.name().length + field.value().length);
        return Filling.of(key, SHAPE, fields);
    }

    @Override
    public List<byte[]> parts(Head head) {
        return Contents.inHead(
                head, (source, parts) -> Collections.addAll(parts, source.getSized(), source.getSized()));
    }

    @Override
    public Contents changes(Head head, List<Contents.Row> rows, boolean isWhole) {
        return Contents.of(rows, element -> Members.nameOf(head, element), true);
    }

    @Override
    public Reply value(List<Reply> parts) {
        return new Reply.Pairs(parts);
    }
}
