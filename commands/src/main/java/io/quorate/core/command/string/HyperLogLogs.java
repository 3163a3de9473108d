package io.quorate.core.command.string;

import static io.quorate.core.command.Command.Flag.DENYOOM;
import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.MAY_REPLICATE;
import static io.quorate.core.command.Command.Flag.READONLY;
import static io.quorate.core.command.Command.Flag.WRITE;
import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.INSERT;
import static io.quorate.core.command.KeyRange.Use.RO;
import static io.quorate.core.command.KeyRange.Use.RW;

import io.quorate.core.collection.Blocks;
import io.quorate.core.command.Command;
import io.quorate.core.command.Encodings;
import io.quorate.core.command.Events;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyEvents;
import java.util.List;

/// Estimates of the number of different elements: strings in the form of [HyperLogLog].
public final class HyperLogLogs {
    private HyperLogLogs() {}

    public static List<Command> commands(Encodings encodings) {
        return List.of(
                named("pfadd")
                        .arity(-2)
                        .flags(WRITE, DENYOOM, FAST)
                        .keys(KeyRange.one(1, RW, INSERT))
                        .complexity("O(1) for each element")
                        .summary("Counts elements; returns 1 if the estimate may have changed, else 0.")
                        .syntax("key [element [element ...]]")
                        .examples("%hll %value", "%hll %member %member")
                        .announces(Events.ifResult(KeyEvents.Type.STRING, "pfadd"))
                        .does(run -> add(run, encodings)),
                named("pfcount")
                        .arity(-2)
                        .flags(READONLY, MAY_REPLICATE)
                        .keys(KeyRange.all(RW, ACCESS)
                                .noting("RW because it may change the internal representation of the key, and"
                                        + " propagate to replicas"))
                        .complexity("O(N) where N is the number of keys")
                        .summary("Returns the estimated number of different elements that any of the keys has counted.")
                        .syntax("key [key ...]")
                        .examples("%hll", "%hll %hll")
                        .does(HyperLogLogs::count),
                named("pfmerge")
                        .arity(-2)
                        .flags(WRITE, DENYOOM)
                        .keys(KeyRange.one(1, RW, ACCESS, INSERT))
                        .keys(KeyRange.allFrom(2, RO, ACCESS))
                        .complexity("O(N) where N is the number of keys")
                        .summary("Adds what other keys have counted to a key.")
                        .syntax("destkey [sourcekey [sourcekey ...]]")
                        .examples("%hll %hll %hll")
                        .announces(Events.ifResult(KeyEvents.Type.STRING, "pfadd"))
                        .does(run -> merge(run, encodings)));
    }

    private static Command.Declaration named(String name) {
        return Command.named(name)
                .group("hyperloglog")
                .categories(Command.Category.HYPERLOGLOG)
                .since("2.8.9")
                .needsLeader(Reason.NEWEST);
    }

    private static Reply add(Execution execution, Encodings encodings) {
        Key key = execution.key(1);
        if (!execution.transaction().exists(key)) {
            var counted = new HyperLogLog();
            addAll(execution, counted);
            execution.transaction().put(key, Head.string(counted.value(encodings.estimateBytes())));
            return Reply.ONE;
        }
        Blocks value = execution.blocks(key);
        byte[] header = value.read(0, Math.min(HyperLogLog.HEADER, value.length()));
        HyperLogLog.requireHeader(header, 0, value.length());
        if (HyperLogLog.isDense(header)) return addInPlace(execution, value, header);
        Head head = execution.string(key);
        if (head == null) throw new IllegalStateException("a key without a value");
        HyperLogLog counted = of(head);
        if (!addAll(execution, counted)) return Reply.ZERO;
        execution.transaction().put(key, Head.string(counted.value(encodings.estimateBytes()), head.deadlineMillis()));
        return Reply.ONE;
    }

    private static boolean addAll(Execution execution, HyperLogLog counted) {
        boolean isChanged = false;
        for (int place = 2; place < execution.count(); place++) isChanged |= counted.add(execution.argument(place));
        return isChanged;
    }

    /// Changes single bytes of the value, so that little is written.
    private static Reply addInPlace(Execution execution, Blocks value, byte[] header) {
        boolean isChanged = false;
        for (int place = 2; place < execution.count(); place++) {
            long hash = HyperLogLog.hash(execution.argument(place));
            int index = HyperLogLog.indexOf(hash);
            int at = HyperLogLog.placeOf(index);
            byte[] bytes = value.read(at, Math.min(2, value.length() - at));
            if (!HyperLogLog.raise(bytes, index, HyperLogLog.heightOf(hash))) continue;
            value.write(at, bytes);
            isChanged = true;
        }
        if (!isChanged) return Reply.ZERO;
        if (header[HyperLogLog.COUNT_STATE] >= 0) value.write(HyperLogLog.COUNT_STATE, new byte[] {(byte) 0x80});
        value.save();
        return Reply.ONE;
    }

    private static Reply count(Execution execution) {
        if (execution.count() == 2) {
            Key key = execution.key(1);
            Blocks value = execution.readBlocks(key);
            if (!execution.transaction().exists(key)) return Reply.ZERO;
            return Reply.integer(execution.transaction().derived(key.head(), () -> count(value)));
        }
        var all = new HyperLogLog();
        for (int place = 1; place < execution.count(); place++) {
            Head head = execution.readString(execution.key(place));
            if (head != null) all.add(head.row(), head.valueOffset(), head.valueLength());
        }
        return Reply.integer(all.count());
    }

    private static long count(Blocks value) {
        byte[] bytes = value.read(0, value.length());
        HyperLogLog counted = HyperLogLog.of(bytes, 0, bytes.length);
        long stored = HyperLogLog.storedCount(bytes, 0);
        return stored >= 0 ? stored : counted.count();
    }

    private static Reply merge(Execution execution, Encodings encodings) {
        var all = new HyperLogLog();
        for (int place = 1; place < execution.count(); place++) {
            Head head = execution.string(execution.key(place));
            if (head != null) all.add(head.row(), head.valueOffset(), head.valueLength());
        }
        Key key = execution.key(1);
        Head former = execution.string(key);
        long deadlineMillis = former == null ? Head.NO_DEADLINE : former.deadlineMillis();
        execution.transaction().put(key, Head.string(all.value(encodings.estimateBytes()), deadlineMillis));
        return Reply.OK;
    }

    private static HyperLogLog of(Head head) {
        return HyperLogLog.of(head.row(), head.valueOffset(), head.valueLength());
    }

    /// A value in a form that depends only on its registers, not on their encoding or on a cached count. A value that
    /// is no HyperLogLog stays as it is.
    public static byte[] normalized(byte[] value) {
        if (value.length < HyperLogLog.HEADER || value[0] != 'H') return value;
        try {
            return HyperLogLog.of(value, 0, value.length).value(0);
        } catch (Refusal _) {
            return value;
        }
    }
}
