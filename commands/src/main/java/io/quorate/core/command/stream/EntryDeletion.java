package io.quorate.core.command.stream;

import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.WRITE;
import static io.quorate.core.command.KeyRange.Use.DELETE;
import static io.quorate.core.command.KeyRange.Use.RW;
import static io.quorate.core.command.KeyRange.Use.UPDATE;

import io.quorate.core.collection.ConsumerGroup;
import io.quorate.core.collection.StreamEntries;
import io.quorate.core.collection.StreamId;
import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.store.KeyEvents;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/// `XDELEX` and `XACKDEL`: deletions of entries with a choice of [References].
public final class EntryDeletion {
    private static final Reply NOT_FOUND = Reply.integer(-1);
    private static final Reply REFERENCED = Reply.integer(2);
    private static final String OPTIONS = "[KEEPREF | DELREF | ACKED] IDS numids id [id ...]";

    /// @param from index of the first id
    private record Options(References references, int from, int count) {}

    private EntryDeletion() {}

    public static List<Command> commands() {
        return List.of(
                named("xdelex")
                        .arity(-5)
                        .keys(KeyRange.one(1, RW, DELETE))
                        .summary(
                                "Deletes entries: 1 for each, -1 if there is no such entry, 2 if `ACKED` keeps it for a group.")
                        .syntax("key " + OPTIONS)
                        .examples("%stream DELREF IDS 1 %id")
                        .does(run -> delete(run, false)),
                named("xackdel")
                        .arity(-6)
                        .keys(KeyRange.one(1, RW, UPDATE, DELETE))
                        .summary(
                                "Acknowledges entries and deletes them as `XDELEX` does; -1 for each that is not pending.")
                        .syntax("key group " + OPTIONS)
                        .examples("%stream %group ACKED IDS 2 %id %id")
                        .does(run -> delete(run, true)));
    }

    private static Command.Declaration named(String name) {
        return Streams.named(name)
                .since("8.2.0")
                .flags(WRITE, FAST)
                .complexity("O(N*M) where N is the number of ids and M that of groups");
    }

    private static Options options(Execution execution, int first) {
        References references = null;
        int from = 0;
        long count = 0;
        for (int at = first; at < execution.count(); at++) {
            References named = References.of(execution.argument(at));
            if (named != null && references == null) {
                references = named;
                continue;
            }
            if (!execution.says(at, "IDS") || at + 1 == execution.count()) throw new Refusal(Errors.SYNTAX);
            count = Numbers.atLeast(1, execution.argument(at + 1), "ERR Number of IDs must be a positive integer");
            from = at + 2;
            if (count > execution.count() - from)
                throw new Refusal("ERR The `numids` parameter must match the number of arguments");
            at = from + (int) count - 1;
        }
        if (count == 0) throw new Refusal("ERR IDS option is required");
        return new Options(Objects.requireNonNullElse(references, References.KEEPREF), from, (int) count);
    }

    private static Reply delete(Execution execution, boolean isAcknowledging) {
        StreamEntries stream = Streams.toWrite(execution, execution.key(1));
        Options options = options(execution, isAcknowledging ? 3 : 2);
        ConsumerGroup own = stream != null && isAcknowledging ? stream.group(execution.argument(2)) : null;
        if (stream == null || isAcknowledging && own == null)
            return Reply.array(Collections.nCopies(options.count(), NOT_FOUND));

        List<StreamId> ids = new ArrayList<>();
        for (int i = 0; i < options.count(); i++) ids.add(StreamIds.parse(execution.argument(options.from() + i)));
        List<ConsumerGroup> groups =
                new ArrayList<>(options.references() == References.KEEPREF ? List.of() : stream.groups());
        if (own != null) {
            groups.removeIf(group -> Arrays.equals(group.name(), own.name()));
            groups.add(own);
        }
        stream.require(ids);
        for (ConsumerGroup group : groups) group.require(ids);

        long before = stream.count();
        List<Reply> results = new ArrayList<>(ids.size());
        for (StreamId id : ids) {
            if (own != null && !own.release(id)) {
                results.add(NOT_FOUND);
            } else if (options.references() == References.ACKED && References.exist(groups, id)) {
                results.add(REFERENCED);
            } else {
                if (options.references() == References.DELREF) groups.forEach(group -> group.release(id));
                results.add(stream.remove(List.of(id)) > 0 || own != null ? Reply.ONE : NOT_FOUND);
            }
        }
        groups.forEach(ConsumerGroup::save);
        stream.save();
        if (stream.count() < before) execution.announce(KeyEvents.Type.STREAM, "xdel", execution.key(1));
        return Reply.array(results);
    }
}
