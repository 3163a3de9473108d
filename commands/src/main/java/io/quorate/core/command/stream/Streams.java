package io.quorate.core.command.stream;

import static io.quorate.core.command.Command.Flag.DENYOOM;
import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.READONLY;
import static io.quorate.core.command.Command.Flag.WRITE;
import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.DELETE;
import static io.quorate.core.command.KeyRange.Use.RO;
import static io.quorate.core.command.KeyRange.Use.RW;
import static io.quorate.core.command.KeyRange.Use.UPDATE;

import io.quorate.core.collection.Producer;
import io.quorate.core.collection.StreamEntries;
import io.quorate.core.collection.StreamId;
import io.quorate.core.command.Announcer;
import io.quorate.core.command.Command;
import io.quorate.core.command.Encodings;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Events;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyEvents;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Streams: entries in the order of their ids. [StreamReads] has the commands that read several streams,
/// [ConsumerGroups] those of consumer groups, [StreamInfo] `XINFO`.
public final class Streams {
    private static final String EXHAUSTED =
            "ERR The stream has exhausted the last possible ID, unable to add more items";

    private Streams() {}

    static Command.Declaration named(String name) {
        return Command.named(name)
                .group("stream")
                .since("5.0.0")
                .categories(Command.Category.STREAM)
                .needsLeader(Reason.ORDER);
    }

    public static List<Command> commands(Encodings encodings) {
        return List.of(
                named("xadd")
                        .arity(-5)
                        .flags(WRITE, DENYOOM, FAST)
                        .keys(KeyRange.one(1, RW, UPDATE)
                                .noting("UPDATE instead of INSERT because of the optional trimming feature"))
                        .tips("nondeterministic_output")
                        .complexity(
                                "O(1); O(N) when trimming, where N is the number of nodes and single entries removed")
                        .summary("Adds an entry to a stream and returns its id. `*` stands for an id of the current"
                                + " time.")
                        .syntax("key [NOMKSTREAM] [KEEPREF | DELREF | ACKED] [IDMPAUTO producer | IDMP producer token]"
                                + " [<MAXLEN | MINID> [= | ~] threshold [LIMIT count]] <* | id>"
                                + " field value [field value ...]")
                        .examples(
                                "%stream * %member %value",
                                "%stream %new-id %member %value",
                                "%stream NOMKSTREAM MAXLEN 100 %new-id %member %value")
                        .announces(Events.of(Streams::announceAdd))
                        .does(run -> add(run, encodings)),
                named("xlen")
                        .arity(2)
                        .flags(READONLY, FAST)
                        .keys(KeyRange.one(1, RO))
                        .summary("Returns the number of entries in a stream.")
                        .syntax("key")
                        .examples("%stream")
                        .does(run -> {
                            StreamEntries stream = read(run, run.key(1));
                            return Reply.integer(stream == null ? 0 : stream.count());
                        }),
                named("xrange")
                        .arity(-4)
                        .flags(READONLY)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .complexity("O(N) where N is the number of entries returned")
                        .summary("Returns the entries from one id to another; `-` and `+` stand for the lowest and the"
                                + " highest.")
                        .syntax("key start end [COUNT count]")
                        .examples("%stream - + COUNT 100")
                        .does(run -> range(run, false)),
                named("xrevrange")
                        .arity(-4)
                        .flags(READONLY)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .complexity("O(N) where N is the number of entries returned")
                        .summary("Returns the entries from one id down to another.")
                        .syntax("key end start [COUNT count]")
                        .examples("%stream + %id COUNT 100")
                        .does(run -> range(run, true)),
                named("xdel")
                        .arity(-3)
                        .flags(WRITE, FAST)
                        .keys(KeyRange.one(1, RW, DELETE))
                        .complexity("O(N) where N is the number of ids")
                        .summary("Deletes entries by their ids and returns how many existed.")
                        .syntax("key id [id ...]")
                        .examples("%stream %id")
                        .announces(Events.ifResult(KeyEvents.Type.STREAM, "xdel"))
                        .does(Streams::delete),
                named("xtrim")
                        .arity(-4)
                        .flags(WRITE)
                        .keys(KeyRange.one(1, RW, DELETE))
                        .tips("nondeterministic_output")
                        .complexity("O(N) where N is the number of nodes and single entries removed")
                        .summary("Removes the oldest entries of a stream and returns their number. With `~` only whole"
                                + " nodes of 100 entries or 4 KiB.")
                        .syntax("key <MAXLEN | MINID> [= | ~] threshold [LIMIT count] [KEEPREF | DELREF | ACKED]")
                        .examples("%stream MAXLEN %count", "%stream MINID %id")
                        .announces(Events.ifResult(KeyEvents.Type.STREAM, "xtrim"))
                        .does(run -> trim(run, encodings)),
                named("xsetid")
                        .arity(-3)
                        .flags(WRITE, DENYOOM, FAST)
                        .keys(KeyRange.one(1, RW, UPDATE))
                        .summary("Sets the id that the next entry must exceed.")
                        .syntax("key last-id [ENTRIESADDED entries-added] [MAXDELETEDID max-deleted-id]")
                        .examples("%stream %new-id")
                        .announces(Events.ifResult(KeyEvents.Type.STREAM, "xsetid"))
                        .does(Streams::setLast));
    }

    /// The stream that a client reads; null if there is no such key.
    static @Nullable StreamEntries read(Execution execution, Key key) {
        Head head = execution.read(key, Head.STREAM);
        return head == null ? null : new StreamEntries(execution.transaction(), key, head);
    }

    /// The stream that a command changes; null if there is no such key.
    static @Nullable StreamEntries toWrite(Execution execution, Key key) {
        Head head = execution.head(key, Head.STREAM);
        return head == null ? null : new StreamEntries(execution.transaction(), key, head);
    }

    /// A stream for a key that does not exist.
    static StreamEntries create(Execution execution, Key key) {
        return new StreamEntries(execution.transaction(), key, null);
    }

    private static Reply add(Execution execution, Encodings encodings) {
        var options = new TrimOptions(execution, true);
        int fields = options.end + 1;
        if (execution.count() - fields < 2 || (execution.count() - fields) % 2 != 0) {
            throw new Refusal(Errors.wrongArity("xadd"));
        }
        NewId wanted = NewId.of(execution.argument(options.end));
        if (wanted.isTooLow()) throw new Refusal("ERR The ID specified in XADD must be greater than 0-0");
        Key key = execution.key(1);
        StreamEntries stream = toWrite(execution, key);
        if (stream == null) {
            if (options.isForExisting) return Reply.NULL;
            stream = create(execution, key);
        }
        if (stream.last().equals(StreamId.MAX)) throw new Refusal(EXHAUSTED);
        StreamId before = stream.last();
        StreamId id = wanted.after(before, execution.nowMillis());
        List<byte[]> entry = Arrays.asList(execution.arguments()).subList(fields, execution.count());
        TrimOptions.Once once = options.once;
        if (once != null) {
            Producer producer = stream.producer(once.producer());
            byte[] token = once.tokenOf(entry);
            StreamId earlier = producer.find(token);
            if (earlier != null) return StreamIds.reply(earlier);
            producer.add(token, id);
        }
        stream.add(id, entry, encodings.nodeEntries(), encodings.nodeBytes());
        if (options.trim(stream, encodings.nodeEntries()) > 0) {
            execution.announce(KeyEvents.Type.STREAM, "xtrim", key);
        }
        stream.save();
        StreamEntries added = stream;
        execution.effect(() -> added.follow(before, id));
        return StreamIds.reply(id);
    }

    private static Reply range(Execution execution, boolean isReversed) {
        StreamId from = StreamIds.lowest(execution.argument(isReversed ? 3 : 2));
        StreamId to = StreamIds.highest(execution.argument(isReversed ? 2 : 3));
        long count = Long.MAX_VALUE;
        for (int at = 4; at < execution.count(); at += 2) {
            if (at + 1 == execution.count() || !execution.says(at, "COUNT")) throw new Refusal(Errors.SYNTAX);
            count = Math.max(0, execution.integer(at + 1));
        }
        StreamEntries stream = read(execution, execution.key(1));
        if (stream == null) return Reply.EMPTY_ARRAY;
        if (count == 0) return Reply.NULL_ARRAY;
        return StreamIds.entries(isReversed ? stream.reversed(from, to, count) : stream.range(from, to, count));
    }

    private static Reply delete(Execution execution) {
        StreamEntries stream = toWrite(execution, execution.key(1));
        if (stream == null) return Reply.ZERO;
        long removed = stream.remove(StreamIds.parseAll(execution, 2));
        stream.save();
        return Reply.integer(removed);
    }

    private static Reply trim(Execution execution, Encodings encodings) {
        var options = new TrimOptions(execution, false);
        StreamEntries stream = toWrite(execution, execution.key(1));
        if (stream == null) return Reply.ZERO;
        long removed = options.trim(stream, encodings.nodeEntries());
        stream.save();
        return Reply.integer(removed);
    }

    private static Reply setLast(Execution execution) {
        StreamId id = StreamIds.parse(execution.argument(2));
        long addedCount = -1;
        StreamId highestDeleted = StreamId.MIN;
        for (int at = 3; at < execution.count(); at += 2) {
            boolean hasValue = at + 1 < execution.count();
            if (hasValue && execution.says(at, "ENTRIESADDED")) {
                addedCount = execution.integer(at + 1);
                if (addedCount < 0) throw new Refusal("ERR entries_added must be positive");
            } else if (hasValue && execution.says(at, "MAXDELETEDID")) {
                highestDeleted = StreamIds.parse(execution.argument(at + 1));
                if (id.isBelow(highestDeleted)) throw tooLow("the provided max_deleted_entry_id");
            } else {
                throw new Refusal(Errors.SYNTAX);
            }
        }
        StreamEntries stream = toWrite(execution, execution.key(1));
        if (stream == null) throw new Refusal(Errors.NO_SUCH_KEY);
        if (id.isBelow(stream.highestDeleted())) throw tooLow("current max_deleted_entry_id");
        if (stream.count() > 0) {
            if (id.isBelow(stream.last()) && id.isBelow(stream.lastEntry())) throw tooLow("the target stream top item");
            if (addedCount >= 0 && addedCount < stream.count()) {
                throw new Refusal("ERR The entries_added specified in XSETID is smaller than the target stream length");
            }
        }
        stream.setLast(id);
        if (addedCount >= 0) stream.setAddedCount(addedCount);
        if (!highestDeleted.equals(StreamId.MIN)) stream.setHighestDeleted(highestDeleted);
        stream.save();
        return Reply.OK;
    }

    private static Refusal tooLow(String than) {
        return new Refusal("ERR The ID specified in XSETID is smaller than " + than);
    }

    private static void announceAdd(Announcer run) {
        if (run.hasWritten() && run.hasResult()) run.announce(KeyEvents.Type.STREAM, "xadd", 1);
    }
}
