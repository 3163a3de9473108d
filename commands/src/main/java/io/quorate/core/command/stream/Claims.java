package io.quorate.core.command.stream;

import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.WRITE;
import static io.quorate.core.command.KeyRange.Use.DELETE;
import static io.quorate.core.command.KeyRange.Use.RW;
import static io.quorate.core.command.KeyRange.Use.UPDATE;

import io.quorate.core.collection.Consumer;
import io.quorate.core.collection.ConsumerGroup;
import io.quorate.core.collection.PendingEntry;
import io.quorate.core.collection.StreamEntries;
import io.quorate.core.collection.StreamEntry;
import io.quorate.core.collection.StreamId;
import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `XCLAIM` and `XAUTOCLAIM`: entries that one consumer has not acknowledged in time pass to another.
public final class Claims {
    private Claims() {}

    public static List<Command> commands() {
        return List.of(
                Streams.named("xclaim")
                        .arity(-6)
                        .flags(WRITE, FAST)
                        .keys(KeyRange.one(1, RW, UPDATE))
                        .tips("nondeterministic_output")
                        .complexity("O(N) where N is the number of ids")
                        .summary("Passes pending entries to a consumer if they were delivered long enough ago, and"
                                + " returns them.")
                        .syntax("key group consumer min-idle-time id [id ...] [IDLE milliseconds] [TIME unix-time]"
                                + " [RETRYCOUNT count] [FORCE] [JUSTID] [LASTID id]")
                        .examples("%stream %group %consumer 0 %id", "%stream %group %consumer 0 %id FORCE JUSTID")
                        .does(Claims::claim),
                Streams.named("xautoclaim")
                        .arity(-6)
                        .flags(WRITE, FAST)
                        .keys(KeyRange.one(1, RW, DELETE))
                        .tips("nondeterministic_output")
                        .since("6.2.0")
                        .complexity("O(N) where N is ten times `COUNT`")
                        .summary("Does what `XCLAIM` does with the pending entries from an id on, and returns where to"
                                + " continue.")
                        .syntax("key group consumer min-idle-time start [COUNT count] [JUSTID]")
                        .examples("%stream %group %consumer 0 0 COUNT %count")
                        .does(Claims::claimNext));
    }

    /// An argument as a number, with an error of its own.
    private static long number(Execution execution, int place, String name) {
        return Numbers.integer(execution.argument(place), "ERR Invalid " + name);
    }

    // ---- XCLAIM ----

    private static Reply claim(Execution execution) {
        StreamEntries stream = Streams.toWrite(execution, execution.key(1));
        ConsumerGroup group = ConsumerGroups.groupOf(execution, stream);
        if (stream == null) throw new IllegalStateException("a group without a stream");
        long idleMillis = number(execution, 4, "min-idle-time argument for XCLAIM");
        List<StreamId> ids = new ArrayList<>();
        int options = 5;
        for (; options < execution.count(); options++) {
            StreamId id = StreamIds.parseOrNull(execution.argument(options), 0);
            if (id == null) break;
            ids.add(id);
        }
        var terms = new Terms(execution, options);
        if (group.last().isBelow(terms.last)) group.moveTo(terms.last, group.readCount());
        Consumer consumer = ConsumerGroups.consumerOrNew(execution, execution.key(1), group, execution.argument(3));
        consumer.see(execution.nowMillis());
        stream.require(ids);
        group.require(ids);
        List<Reply> claimed = new ArrayList<>();
        for (StreamId id : ids) {
            PendingEntry pending = group.pending(id);
            StreamEntry entry = stream.get(id);
            if (entry == null) {
                if (pending != null) group.remove(pending);
                continue;
            }
            if (pending == null && !terms.isForced) continue;
            if (pending != null && isTooFresh(pending, execution, idleMillis)) continue;
            long before = pending == null ? 1 : pending.deliveryCount();
            long deliveryCount = terms.deliveryCount >= 0 ? terms.deliveryCount : terms.isForIds ? before : before + 1;
            group.put(new PendingEntry(id, consumer.name(), terms.deliveredMillis, deliveryCount), pending, consumer);
            consumer.activate(execution.nowMillis());
            claimed.add(terms.isForIds ? StreamIds.reply(id) : StreamIds.reply(entry));
        }
        group.save();
        return Reply.array(claimed);
    }

    private static boolean isTooFresh(PendingEntry pending, Execution execution, long idleMillis) {
        return idleMillis > 0 && execution.nowMillis() - pending.deliveredMillis() < idleMillis;
    }

    /// The options of `XCLAIM`.
    private static final class Terms {
        private boolean isForced;
        private boolean isForIds;
        private long deliveredMillis = -1;
        private long deliveryCount = -1;
        private StreamId last = StreamId.MIN;

        Terms(Execution execution, int from) {
            long nowMillis = execution.nowMillis();
            for (int at = from; at < execution.count(); at++) {
                boolean hasValue = at + 1 < execution.count();
                if (execution.says(at, "FORCE")) {
                    isForced = true;
                } else if (execution.says(at, "JUSTID")) {
                    isForIds = true;
                } else if (hasValue && execution.says(at, "IDLE")) {
                    deliveredMillis = nowMillis - number(execution, ++at, "IDLE option argument for XCLAIM");
                } else if (hasValue && execution.says(at, "TIME")) {
                    deliveredMillis = number(execution, ++at, "TIME option argument for XCLAIM");
                } else if (hasValue && execution.says(at, "RETRYCOUNT")) {
                    deliveryCount = number(execution, ++at, "RETRYCOUNT option argument for XCLAIM");
                } else if (hasValue && execution.says(at, "LASTID")) {
                    last = StreamIds.parse(execution.argument(++at));
                } else {
                    throw new Refusal("ERR Unrecognized XCLAIM option '" + Errors.quoted(execution.argument(at)) + "'");
                }
            }
            if (deliveredMillis < 0 || deliveredMillis > nowMillis) deliveredMillis = nowMillis;
        }
    }

    // ---- XAUTOCLAIM ----

    /// Entries that are looked at for each one that may be returned.
    private static final int LOOKED_FOR_EACH = 10;
    private static final long COUNT_DEFAULT = 100;
    private static final long COUNT_MAX = Long.MAX_VALUE / 16;
    private static final int PORTION = 1_000;

    private static Reply claimNext(Execution execution) {
        long idleMillis = number(execution, 4, "min-idle-time argument for XAUTOCLAIM");
        StreamId from = StreamIds.lowest(execution.argument(5));
        long count = COUNT_DEFAULT;
        boolean isForIds = false;
        for (int at = 6; at < execution.count(); at++) {
            if (at + 1 < execution.count() && execution.says(at, "COUNT")) {
                byte[] text = execution.argument(++at);
                count = Numbers.isInteger(text, 0, text.length) ? Numbers.integer(text, 0, text.length) : 0;
                if (count < 1 || count > COUNT_MAX) throw new Refusal("ERR COUNT must be > 0");
            } else if (execution.says(at, "JUSTID")) {
                isForIds = true;
            } else {
                throw new Refusal(Errors.SYNTAX);
            }
        }
        StreamEntries stream = Streams.toWrite(execution, execution.key(1));
        ConsumerGroup group = ConsumerGroups.groupOf(execution, stream);
        if (stream == null) throw new IllegalStateException("a group without a stream");
        Consumer consumer = ConsumerGroups.consumerOrNew(execution, execution.key(1), group, execution.argument(3));
        consumer.see(execution.nowMillis());
        var claimed = new ArrayList<Reply>();
        var deleted = new ArrayList<StreamId>();
        long looked = LOOKED_FOR_EACH * count;
        @Nullable StreamId next = from;
        // The portions grow, so that little is read if the first entries can be claimed.
        for (long wanted = count; next != null && looked > 0 && claimed.size() + deleted.size() < count; ) {
            long portion = Math.min(Math.min(looked, wanted), PORTION);
            wanted = LOOKED_FOR_EACH * portion;
            // One more than is looked at: the place to continue.
            List<PendingEntry> entries = group.pending(next, StreamId.MAX, portion + 1);
            next = entries.size() > portion ? entries.getLast().id() : null;
            List<PendingEntry> some = next == null ? entries : entries.subList(0, (int) portion);
            stream.require(some.stream().map(PendingEntry::id).toList());
            for (PendingEntry pending : some) {
                if (claimed.size() + deleted.size() == count) {
                    next = pending.id();
                    break;
                }
                looked--;
                StreamEntry entry = stream.get(pending.id());
                if (entry == null) {
                    group.remove(pending);
                    deleted.add(pending.id());
                } else if (!isTooFresh(pending, execution, idleMillis)) {
                    long deliveryCount = pending.deliveryCount() + (isForIds ? 0 : 1);
                    var passed = new PendingEntry(pending.id(), consumer.name(), execution.nowMillis(), deliveryCount);
                    group.put(passed, pending, consumer);
                    consumer.activate(execution.nowMillis());
                    claimed.add(isForIds ? StreamIds.reply(pending.id()) : StreamIds.reply(entry));
                }
            }
        }
        group.save();
        return Reply.array(List.of(
                StreamIds.reply(next == null ? StreamId.MIN : next), Reply.array(claimed), StreamIds.reply(deleted)));
    }
}
