package io.quorate.core.command.stream;

import static io.quorate.core.command.Command.Flag.DENYOOM;
import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.READONLY;
import static io.quorate.core.command.Command.Flag.WRITE;
import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.DELETE;
import static io.quorate.core.command.KeyRange.Use.INSERT;
import static io.quorate.core.command.KeyRange.Use.RO;
import static io.quorate.core.command.KeyRange.Use.RW;
import static io.quorate.core.command.KeyRange.Use.UPDATE;

import io.quorate.core.collection.Consumer;
import io.quorate.core.collection.ConsumerGroup;
import io.quorate.core.collection.PendingEntry;
import io.quorate.core.collection.StreamEntries;
import io.quorate.core.collection.StreamId;
import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Events;
import io.quorate.core.command.Execution;
import io.quorate.core.command.HelpText;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyEvents;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `XGROUP`, `XACK` and `XPENDING`: the groups of a stream, and the entries that their consumers have not acknowledged.
/// [Claims] has the commands that pass such entries on.
public final class ConsumerGroups {
    private static final String MISSING_KEY =
            "ERR The XGROUP subcommand requires the key to exist. Note that for CREATE"
                    + " you may want to use the MKSTREAM option to create an empty stream automatically.";

    private static final String HELP = """
        CREATE <key> <groupname> <id|$> [option]
            Create a new consumer group. Options are:
            * MKSTREAM
              Create the empty stream if it does not exist.
            * ENTRIESREAD entries_read
              Set the group's entries_read counter (internal use).
        CREATECONSUMER <key> <groupname> <consumer>
            Create a new consumer in the specified group.
        DELCONSUMER <key> <groupname> <consumer>
            Remove the specified consumer.
        DESTROY <key> <groupname>
            Remove the specified group.
        SETID <key> <groupname> <id|$> [ENTRIESREAD entries_read]
            Set the current group ID and entries_read counter.\
        """;

    /// Pending entries that are read together when most of them may not match.
    private static final int PORTION = 1_000;

    private ConsumerGroups() {}

    public static List<Command> commands() {
        return List.of(
                group(),
                Streams.named("xack")
                        .arity(-4)
                        .flags(WRITE, FAST)
                        .keys(KeyRange.one(1, RW, UPDATE))
                        .complexity("O(N) where N is the number of ids")
                        .summary("Acknowledges entries that a consumer of the group has received, and returns how many"
                                + " were pending.")
                        .syntax("key group id [id ...]")
                        .examples("%stream %group %id %id")
                        .does(ConsumerGroups::acknowledge),
                Streams.named("xpending")
                        .arity(-3)
                        .flags(READONLY)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .tips("nondeterministic_output")
                        .complexity("O(N) where N is the number of consumers, or of entries that are looked at")
                        .summary("Returns the number of entries that a group has received and not acknowledged, or the"
                                + " entries of a range with their consumers.")
                        .syntax("key group [[IDLE min-idle-time] start end count [consumer]]")
                        .examples("%stream %group", "%stream %group - + 10")
                        .does(run -> run.count() == 3 ? summary(run) : pending(run)));
    }

    private static Command group() {
        return Command.named("xgroup")
                .group("stream")
                .since("5.0.0")
                .arity(-2)
                .complexity("Depends on subcommand")
                .summary("Manages the consumer groups of a stream.")
                .subcommand(named("create", INSERT)
                        .arity(-5)
                        .flags(WRITE, DENYOOM)
                        .summary("Creates a group that reads the entries behind an id.")
                        .syntax("key group <id | $> [MKSTREAM] [ENTRIESREAD entries-read]")
                        .examples("%stream %group 0 MKSTREAM", "%stream %value $")
                        .does(ConsumerGroups::create))
                .subcommand(named("setid", UPDATE)
                        .arity(-5)
                        .flags(WRITE)
                        .summary("Sets the id behind which a group reads.")
                        .syntax("key group <id | $> [ENTRIESREAD entries-read]")
                        .examples("%stream %group %id")
                        .does(ConsumerGroups::setId))
                .subcommand(named("destroy", DELETE)
                        .arity(4)
                        .flags(WRITE)
                        .summary("Deletes a group.")
                        .syntax("key group")
                        .examples("%stream %group")
                        .does(ConsumerGroups::destroy))
                .subcommand(named("createconsumer", INSERT)
                        .arity(5)
                        .flags(WRITE, DENYOOM)
                        .since("6.2.0")
                        .summary("Creates a consumer in a group.")
                        .syntax("key group consumer")
                        .examples("%stream %group %consumer")
                        .does(ConsumerGroups::createConsumer))
                .subcommand(named("delconsumer", DELETE)
                        .arity(5)
                        .flags(WRITE)
                        .complexity("O(N) where N is the number of entries that are pending for the consumer")
                        .summary("Deletes a consumer with the entries that are pending for it, and returns their"
                                + " number.")
                        .syntax("key group consumer")
                        .examples("%stream %group %consumer")
                        .does(ConsumerGroups::deleteConsumer))
                .subcommand(HelpText.of("XGROUP", "stream", HELP, Command.Category.STREAM))
                .does(run -> Reply.error(Errors.unknownSubcommand("xgroup", run.argument(1))));
    }

    private static Command.Declaration named(String name, KeyRange.Use use) {
        return Streams.named("xgroup|" + name).keys(KeyRange.one(2, RW, use)).announces(Events.of(run -> {
            // The reply to DELCONSUMER is the number of entries that were pending, which may be 0.
            if (run.hasWritten()) run.announce(KeyEvents.Type.STREAM, "xgroup-" + name, 2);
        }));
    }

    // ---- XGROUP ----

    private static Reply create(Execution execution) {
        boolean createsStream = false;
        long readCount = ConsumerGroup.UNKNOWN;
        if (execution.count() > 8) throw syntax(execution);
        for (int at = 5; at < execution.count(); at++) {
            if (execution.says(at, "MKSTREAM")) createsStream = true;
            else readCount = readCount(execution, at++);
        }
        Key key = execution.key(2);
        StreamEntries stream = Streams.toWrite(execution, key);
        if (stream == null && !createsStream) throw new Refusal(MISSING_KEY);
        StreamId last = StreamIds.isCharacter(execution.argument(4), '$')
                ? stream == null ? StreamId.MIN : stream.last()
                : StreamIds.parse(execution.argument(4));
        if (stream == null) stream = Streams.create(execution, key);
        byte[] name = execution.argument(3);
        if (stream.group(name) != null) throw new Refusal("BUSYGROUP Consumer Group name already exists");
        stream.addGroup(name, last, readCount).save();
        stream.save();
        return Reply.OK;
    }

    /// Parses `ENTRIESREAD`.
    private static long readCount(Execution execution, int at) {
        if (at + 1 == execution.count() || !execution.says(at, "ENTRIESREAD")) throw syntax(execution);
        long count = execution.integer(at + 1);
        if (count < ConsumerGroup.UNKNOWN) throw new Refusal("ERR value for ENTRIESREAD must be positive or -1");
        return count;
    }

    /// The refusal of a subcommand with the wrong arguments.
    static Refusal syntax(Execution execution) {
        String container = execution.says(0, "XINFO") ? "XINFO" : "XGROUP";
        return new Refusal("ERR unknown subcommand or wrong number of arguments for '"
                + Errors.quoted(execution.argument(1)) + "'. Try " + container + " HELP.");
    }

    private static Reply setId(Execution execution) {
        long readCount = ConsumerGroup.UNKNOWN;
        for (int at = 5; at < execution.count(); at += 2) readCount = readCount(execution, at);
        StreamEntries stream = stream(execution);
        ConsumerGroup group = group(execution, stream);
        if (execution.count() > 7) throw syntax(execution);
        byte[] id = execution.argument(4);
        group.moveTo(StreamIds.isCharacter(id, '$') ? stream.last() : StreamIds.parseOrEdge(id), readCount);
        group.save();
        return Reply.OK;
    }

    private static Reply destroy(Execution execution) {
        StreamEntries stream = stream(execution);
        ConsumerGroup group = stream.group(execution.argument(3));
        if (group == null) return Reply.ZERO;
        stream.remove(group);
        stream.save();
        return Reply.ONE;
    }

    /// The consumer with a name, which is created if there is none.
    ///
    /// @param key the stream of the group
    static Consumer consumerOrNew(Execution execution, Key key, ConsumerGroup group, byte[] name) {
        long before = group.consumerCount();
        Consumer consumer = group.consumerOrNew(name, execution.nowMillis());
        if (group.consumerCount() > before) {
            execution.announce(KeyEvents.Type.STREAM, "xgroup-createconsumer", key);
        }
        return consumer;
    }

    private static Reply createConsumer(Execution execution) {
        ConsumerGroup group = group(execution, stream(execution));
        if (group.consumer(execution.argument(4)) != null) return Reply.ZERO;
        group.consumerOrNew(execution.argument(4), execution.nowMillis());
        group.save();
        return Reply.ONE;
    }

    private static Reply deleteConsumer(Execution execution) {
        StreamEntries stream = stream(execution);
        ConsumerGroup group = group(execution, stream);
        Consumer consumer = group.consumer(execution.argument(4));
        if (consumer == null) return Reply.ZERO;
        long pendingCount = consumer.pendingCount();
        group.remove(consumer, stream::newGroupNumber);
        group.save();
        stream.save();
        return Reply.integer(pendingCount);
    }

    private static StreamEntries stream(Execution execution) {
        StreamEntries stream = Streams.toWrite(execution, execution.key(2));
        if (stream == null) throw new Refusal(MISSING_KEY);
        return stream;
    }

    /// The group that a subcommand names behind the key.
    static ConsumerGroup group(Execution execution, StreamEntries stream) {
        ConsumerGroup group = stream.group(execution.argument(3));
        if (group != null) return group;
        throw new Refusal("NOGROUP No such consumer group '" + Errors.quoted(execution.argument(3)) + "' for key name '"
                + Errors.quoted(execution.argument(2)) + "'");
    }

    // ---- Pending entries ----

    /// The group that a command names behind the key.
    ///
    /// @param stream null if there is no such key
    static ConsumerGroup groupOf(Execution execution, @Nullable StreamEntries stream) {
        ConsumerGroup group = stream == null ? null : stream.group(execution.argument(2));
        if (group != null) return group;
        throw new Refusal("NOGROUP No such key '" + Errors.quoted(execution.argument(1)) + "' or consumer group '"
                + Errors.quoted(execution.argument(2)) + "'");
    }

    private static Reply acknowledge(Execution execution) {
        StreamEntries stream = Streams.toWrite(execution, execution.key(1));
        ConsumerGroup group = stream == null ? null : stream.group(execution.argument(2));
        if (group == null) return Reply.ZERO;
        List<StreamId> ids = StreamIds.parseAll(execution, 3);
        group.require(ids);
        long before = group.pendingCount();
        ids.forEach(group::release);
        group.save();
        return Reply.integer(before - group.pendingCount());
    }

    private static Reply summary(Execution execution) {
        ConsumerGroup group = groupOf(execution, Streams.read(execution, execution.key(1)));
        if (group.pendingCount() == 0) {
            return Reply.array(List.of(Reply.ZERO, Reply.NULL, Reply.NULL, Reply.NULL_ARRAY));
        }
        List<Reply> consumers = new ArrayList<>();
        for (Consumer consumer : group.consumers()) {
            if (consumer.pendingCount() == 0) continue;
            Reply count = Reply.bulk(Numbers.bytes(consumer.pendingCount()));
            consumers.add(Reply.array(List.of(Reply.bulk(consumer.name()), count)));
        }
        return Reply.array(List.of(
                Reply.integer(group.pendingCount()),
                StreamIds.reply(
                        group.pending(StreamId.MIN, StreamId.MAX, 1).getFirst().id()),
                StreamIds.reply(group.lastPending()),
                Reply.array(consumers)));
    }

    private static Reply pending(Execution execution) {
        if (execution.count() < 6 || execution.count() > 9) throw new Refusal(Errors.SYNTAX);
        int start = 3;
        long idleMillis = 0;
        if (execution.says(3, "IDLE")) {
            idleMillis = execution.integer(4);
            if (execution.count() < 8) throw new Refusal(Errors.SYNTAX);
            start = 5;
        }
        long countMax = Math.max(0, execution.integer(start + 2));
        StreamId from = StreamIds.lowest(execution.argument(start));
        StreamId to = StreamIds.highest(execution.argument(start + 1));
        ConsumerGroup group = groupOf(execution, Streams.read(execution, execution.key(1)));
        Consumer consumer = null;
        if (start + 3 < execution.count()) {
            consumer = group.consumer(execution.argument(start + 3));
            if (consumer == null) return Reply.EMPTY_ARRAY;
        }
        List<Reply> found = new ArrayList<>();
        while (found.size() < countMax) {
            long portion = idleMillis > 0 ? PORTION : countMax;
            List<PendingEntry> entries =
                    consumer == null ? group.pending(from, to, portion) : group.pendingOf(consumer, from, to, portion);
            for (PendingEntry entry : entries) {
                boolean isWanted = idleMillis <= 0 || execution.nowMillis() - entry.deliveredMillis() >= idleMillis;
                if (isWanted && found.size() < countMax) found.add(reply(entry, execution.nowMillis()));
            }
            if (entries.size() < portion || entries.getLast().id().equals(StreamId.MAX)) break;
            from = entries.getLast().id().next();
        }
        return Reply.array(found);
    }

    private static Reply reply(PendingEntry entry, long nowMillis) {
        return Reply.array(List.of(
                StreamIds.reply(entry.id()),
                Reply.bulk(entry.consumer()),
                Reply.integer(Math.max(0, nowMillis - entry.deliveredMillis())),
                Reply.integer(entry.deliveryCount())));
    }
}
