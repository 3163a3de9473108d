package io.quorate.sim.cluster.toy;

import io.quorate.core.collection.Contents;
import io.quorate.core.collection.Making;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Encodings;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Reply;
import io.quorate.core.command.ValueType;
import io.quorate.core.rdb.Dump;
import io.quorate.core.rdb.DumpWriter;
import io.quorate.core.rdb.Elements;
import io.quorate.core.rdb.ModuleFields;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Transaction;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.MalformedException;
import java.util.List;
import java.util.Objects;

/// A type that the product does not have: a text, which lies in the head if it is short, and else in a row.
final class ToyType extends ValueType {
    private static final int SHORT_BYTES_MAX = 8;
    private static final byte[] ROW = {1};

    ToyType(int code, String name) {
        super(code, name);
    }

    @Override
    public List<List<Command>> commands(CommandLimits limits, Encodings encodings) {
        return List.of(List.of(
                Command.named("toy.set")
                        .arity(3)
                        .flags(Command.Flag.WRITE)
                        .keys(KeyRange.one(1, KeyRange.Use.OW, KeyRange.Use.UPDATE))
                        .does(this::set),
                Command.named("toy.get")
                        .arity(2)
                        .flags(Command.Flag.READONLY)
                        .keys(KeyRange.one(1, KeyRange.Use.RO, KeyRange.Use.ACCESS))
                        .does(this::get)));
    }

    private Reply set(Execution run) {
        run.transaction().put(run.key(1), headOf(run.transaction(), run.key(1), run.argument(2)));
        return Reply.OK;
    }

    private Reply get(Execution run) {
        Head head = run.read(run.key(1), code());
        return head == null ? Reply.NULL : Reply.bulk(textOf(run.transaction(), run.key(1), head));
    }

    private Head headOf(Transaction transaction, Key key, byte[] text) {
        if (text.length <= SHORT_BYTES_MAX) return Head.collection(code(), Head.NO_DEADLINE, Head.NO_GENERATION, text);
        long generation = transaction.newGeneration();
        transaction.putElement(key.element(generation, ROW), text);
        var extent = new ByteSink(16);
        extent.putByte(0);
        extent.putVarint(1);
        extent.putVarint(text.length);
        return Head.collection(code(), Head.NO_DEADLINE, generation, extent.toByteArray());
    }

    private static byte[] textOf(Transaction transaction, Key key, Head head) {
        if (head.generation() == Head.NO_GENERATION) return head.rest();
        return transaction.row(key.element(head.generation(), ROW)).orElseThrow();
    }

    @Override
    public String encoding(Transaction transaction, Key key, Head head, Encodings.Bounds bounds) {
        return "raw";
    }

    @Override
    public DumpWriter dump(Transaction transaction, Key key, Head head) {
        DumpWriter writer = DumpWriter.module(name(), 1);
        writer.putNumber(ModuleFields.STRING);
        writer.put(textOf(transaction, key, head));
        writer.putNumber(ModuleFields.END);
        return writer;
    }

    @Override
    public Dump.Size check(Dump dump) {
        Dump.Size size = dump.check();
        if (size.count() != 2) throw new MalformedException("a toy has a version and a text");
        return size;
    }

    @Override
    public Making restore(Key key, Dump dump, long deadlineMillis) {
        Elements fields = dump.elements();
        byte[] _ = fields.next(); // the version
        byte[] text = fields.next();
        return (transaction, _) -> new Making.Progress(headOf(transaction, key, text), null);
    }

    @Override
    public Head inBulk(Head head) {
        return Head.string(head.rest());
    }

    @Override
    public List<byte[]> parts(Head head) {
        return List.of(head.rest());
    }

    @Override
    public Contents changes(Head head, List<Contents.Row> rows, boolean isWhole) {
        return Contents.of(List.of(Objects.requireNonNull(rows.getFirst().value())));
    }

    @Override
    public Reply value(List<Reply> parts) {
        return parts.getFirst();
    }
}
