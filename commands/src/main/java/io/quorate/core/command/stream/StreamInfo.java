package io.quorate.core.command.stream;

import static io.quorate.core.command.Command.Flag.READONLY;
import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.RO;

import io.quorate.core.collection.Consumer;
import io.quorate.core.collection.ConsumerGroup;
import io.quorate.core.collection.PendingEntry;
import io.quorate.core.collection.StreamEntries;
import io.quorate.core.collection.StreamEntry;
import io.quorate.core.collection.StreamId;
import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.HelpText;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.NamedValues;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/// `XINFO`: a stream, its groups and their consumers.
public final class StreamInfo {
    private static final long COUNT_DEFAULT = 10;

    private static final String HELP = """
        CONSUMERS <key> <groupname>
            Show consumers of <groupname>.
        GROUPS <key>
            Show the stream consumer groups.
        STREAM <key> [FULL [COUNT <count>]
            Show information about the stream.\
        """;

    private StreamInfo() {}

    public static Command command() {
        return Command.named("xinfo")
                .group("stream")
                .since("5.0.0")
                .arity(-2)
                .complexity("Depends on subcommand")
                .summary("Describes streams and their consumer groups.")
                .subcommand(named("consumers")
                        .arity(4)
                        .tips("nondeterministic_output")
                        .summary("Returns the consumers of a group.")
                        .syntax("key group")
                        .examples("%stream %group")
                        .does(StreamInfo::consumers))
                .subcommand(named("groups")
                        .arity(3)
                        .summary("Returns the groups of a stream.")
                        .syntax("key")
                        .examples("%stream")
                        .does(StreamInfo::groups))
                .subcommand(named("stream")
                        .arity(-3)
                        .summary("Returns the counts of a stream with its first and last entries, or with entries,"
                                + " groups and consumers.")
                        .syntax("key [FULL [COUNT count]]")
                        .examples("%stream", "%stream FULL COUNT %count")
                        .does(StreamInfo::stream))
                .subcommand(HelpText.of("XINFO", "stream", HELP, Command.Category.STREAM))
                .does(run -> Reply.error(Errors.unknownSubcommand("xinfo", run.argument(1))));
    }

    private static Command.Declaration named(String name) {
        return Streams.named("xinfo|" + name).flags(READONLY).keys(KeyRange.one(2, RO, ACCESS));
    }

    private static StreamEntries read(Execution execution) {
        StreamEntries stream = Streams.read(execution, execution.key(2));
        if (stream == null) throw new Refusal(Errors.NO_SUCH_KEY);
        return stream;
    }

    private static Reply consumers(Execution execution) {
        ConsumerGroup group = ConsumerGroups.group(execution, read(execution));
        long nowMillis = execution.nowMillis();
        List<Reply> replies = new ArrayList<>();
        for (Consumer consumer : group.consumers()) {
            boolean wasActive = consumer.activeMillis() != Consumer.NEVER;
            replies.add(new NamedValues()
                    .with("name", consumer.name())
                    .with("pending", consumer.pendingCount())
                    .with("idle", Math.max(0, nowMillis - consumer.seenMillis()))
                    .with("inactive", wasActive ? nowMillis - consumer.activeMillis() : Consumer.NEVER)
                    .reply());
        }
        return Reply.array(replies);
    }

    private static Reply groups(Execution execution) {
        StreamEntries stream = read(execution);
        List<Reply> replies = new ArrayList<>();
        for (ConsumerGroup group : stream.groups()) {
            replies.add(new NamedValues()
                    .with("name", group.name())
                    .with("consumers", group.consumerCount())
                    .with("pending", group.pendingCount())
                    .with("last-delivered-id", StreamIds.reply(group.last()))
                    .with("entries-read", orNull(group.readCount()))
                    .with("lag", lag(stream, group))
                    .reply());
        }
        return Reply.array(replies);
    }

    private static Reply lag(StreamEntries stream, ConsumerGroup group) {
        OptionalLong lag = stream.lag(group);
        return lag.isPresent() ? Reply.integer(lag.getAsLong()) : Reply.NULL;
    }

    private static Reply orNull(long count) {
        return count == ConsumerGroup.UNKNOWN ? Reply.NULL : Reply.integer(count);
    }

    // ---- XINFO STREAM ----

    private static Reply stream(Execution execution) {
        boolean isFull = execution.count() > 3;
        StreamEntries stream = read(execution);
        long count = isFull ? count(execution) : 0;
        NamedValues properties = new NamedValues()
                .with("length", stream.count())
                .with("radix-tree-keys", stream.nodeCount())
                .with("radix-tree-nodes", stream.nodeCount() + 1)
                .with("last-generated-id", StreamIds.reply(stream.last()))
                .with("max-deleted-entry-id", StreamIds.reply(stream.highestDeleted()))
                .with("entries-added", stream.addedCount())
                .with("recorded-first-entry-id", StreamIds.reply(stream.first()));
        if (isFull) {
            return properties
                    .with("entries", StreamIds.entries(stream.range(StreamId.MIN, StreamId.MAX, count)))
                    .with("groups", fullGroups(stream, count))
                    .reply();
        }
        return properties
                .with("groups", stream.groupCount())
                .with("first-entry", only(stream.range(StreamId.MIN, StreamId.MAX, 1)))
                .with("last-entry", only(stream.reversed(StreamId.MIN, StreamId.MAX, 1)))
                .reply();
    }

    private static Reply only(List<StreamEntry> found) {
        return found.isEmpty() ? Reply.NULL : StreamIds.reply(found.getFirst());
    }

    /// Parses `FULL` and `COUNT`.
    private static long count(Execution execution) {
        boolean isCounted = execution.count() == 6;
        boolean isValid =
                execution.says(3, "FULL") && (execution.count() == 4 || isCounted && execution.says(4, "COUNT"));
        if (!isValid) throw ConsumerGroups.syntax(execution);
        long count = isCounted ? execution.integer(5) : COUNT_DEFAULT;
        return count == 0 ? Long.MAX_VALUE : count < 0 ? COUNT_DEFAULT : count;
    }

    private static Reply fullGroups(StreamEntries stream, long countMax) {
        List<Reply> replies = new ArrayList<>();
        for (ConsumerGroup group : stream.groups()) {
            List<Reply> pending = new ArrayList<>();
            for (PendingEntry entry : group.pending(StreamId.MIN, StreamId.MAX, countMax)) {
                pending.add(Reply.array(List.of(
                        StreamIds.reply(entry.id()),
                        Reply.bulk(entry.consumer()),
                        Reply.integer(entry.deliveredMillis()),
                        Reply.integer(entry.deliveryCount()))));
            }
            replies.add(new NamedValues()
                    .with("name", group.name())
                    .with("last-delivered-id", StreamIds.reply(group.last()))
                    .with("entries-read", orNull(group.readCount()))
                    .with("lag", lag(stream, group))
                    .with("pel-count", group.pendingCount())
                    .with("pending", Reply.array(pending))
                    .with("consumers", fullConsumers(group, countMax))
                    .reply());
        }
        return Reply.array(replies);
    }

    private static Reply fullConsumers(ConsumerGroup group, long countMax) {
        List<Reply> replies = new ArrayList<>();
        for (Consumer consumer : group.consumers()) {
            List<Reply> pending = new ArrayList<>();
            for (PendingEntry entry : group.pendingOf(consumer, StreamId.MIN, StreamId.MAX, countMax)) {
                pending.add(Reply.array(List.of(
                        StreamIds.reply(entry.id()),
                        Reply.integer(entry.deliveredMillis()),
                        Reply.integer(entry.deliveryCount()))));
            }
            replies.add(new NamedValues()
                    .with("name", consumer.name())
                    .with("seen-time", consumer.seenMillis())
                    .with("active-time", consumer.activeMillis())
                    .with("pel-count", consumer.pendingCount())
                    .with("pending", Reply.array(pending))
                    .reply());
        }
        return Reply.array(replies);
    }
}
