package io.quorate.core.command.key;

import static io.quorate.core.command.Command.Flag.DENYOOM;
import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.READONLY;
import static io.quorate.core.command.Command.Flag.WRITE;
import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.DELETE;
import static io.quorate.core.command.KeyRange.Use.INSERT;
import static io.quorate.core.command.KeyRange.Use.OW;
import static io.quorate.core.command.KeyRange.Use.RM;
import static io.quorate.core.command.KeyRange.Use.RO;
import static io.quorate.core.command.KeyRange.Use.RW;
import static io.quorate.core.command.KeyRange.Use.UPDATE;

import io.quorate.core.collection.Blocks;
import io.quorate.core.collection.Making;
import io.quorate.core.command.Command;
import io.quorate.core.command.Command.Trait;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Databases;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.ValueTypes;
import io.quorate.core.command.element.Building;
import io.quorate.core.command.scatter.KeysApart;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Transaction;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/// Single keys of any type: deleted, renamed, copied, inspected.
public final class Keys {
    private Keys() {}

    public static List<Command> commands(CommandLimits limits, ValueTypes types) {
        return List.of(
                deleting("del")
                        .summary("Deletes keys and returns how many existed.")
                        .examples("%key", "%key %key")
                        .does(run -> count(run, run.transaction()::remove)),
                deleting("unlink")
                        .flags(FAST)
                        .since("4.0.0")
                        .summary("Does what `DEL` does: space is reclaimed in the background either way.")
                        .examples("%key %key")
                        .does(run -> count(run, run.transaction()::remove)),
                looking("exists")
                        .traits(Trait.LOOKS_ONLY)
                        .summary("Returns how many of the keys exist; a key that is named twice counts twice.")
                        .examples("%key", "%key %key")
                        .does(run -> count(run, key -> run.readPrefix(key) != null)),
                looking("touch")
                        .since("3.2.1")
                        .summary("Does what `EXISTS` does: access times are not kept.")
                        .examples("%key %key")
                        .does(run -> count(run, key -> run.readPrefix(key) != null)),
                named("type")
                        .arity(2)
                        .flags(READONLY, FAST)
                        .keys(KeyRange.one(1, RO))
                        .leaderless(Way.LOOK)
                        .traits(Trait.LOOKS_ONLY)
                        .summary("Returns the type of a key's value; `none` if the key does not exist.")
                        .syntax("key")
                        .examples("%key")
                        .does(types),
                renaming("rename", UPDATE)
                        .summary("Renames a key, which keeps its TTL; replaces any value of the new key.")
                        .does(new Renaming(limits, types, true)),
                renaming("renamenx", INSERT)
                        .flags(FAST)
                        .summary("Renames a key, which keeps its TTL, if the new key does not exist.")
                        .does(new Renaming(limits, types, false)),
                named("copy")
                        .arity(-3)
                        .flags(WRITE, DENYOOM)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .keys(KeyRange.one(2, OW, UPDATE))
                        .since("6.2.0")
                        .complexity("O(N) where N is the length of the value")
                        .announces(TransferEvents.COPY)
                        .needsLeader(Reason.SEVERAL)
                        .summary("Copies the value and the TTL of a key to another key.")
                        .syntax("source destination [DB destination-db] [REPLACE]")
                        .examples("%key %key REPLACE", "%key %key", "%key %key DB %database REPLACE")
                        .does(new CopyCommand(limits, types)),
                named("move")
                        .arity(3)
                        .flags(WRITE, FAST)
                        .keys(KeyRange.one(1, RW, ACCESS, UPDATE))
                        .complexity("O(1); O(N) where N is the number of elements if they are copied, as in a cluster")
                        .announces(TransferEvents.MOVE)
                        .needsLeader(Reason.SEVERAL)
                        .summary("Moves a key, which keeps its TTL, to another database if it does not exist"
                                + " there.")
                        .syntax("key db")
                        .examples("%key %database")
                        .does(new Moving(limits, types)));
    }

    private static Command.Declaration named(String name) {
        return Command.named(name).group("generic").categories(Command.Category.KEYSPACE);
    }

    /// A command that returns for how many of its keys something holds.
    private static Command.Declaration counting(String name) {
        return named(name)
                .arity(-2)
                .tips("request_policy:multi_shard", "response_policy:agg_sum")
                .complexity("O(N) where N is the number of keys")
                .syntax("key [key ...]");
    }

    private static Command.Declaration deleting(String name) {
        return counting(name)
                .flags(WRITE)
                .keys(KeyRange.all(RM, DELETE))
                .apart(KeysApart::deleted)
                .leaderless(Way.DELETE);
    }

    private static Command.Declaration looking(String name) {
        return counting(name)
                .flags(READONLY, FAST)
                .keys(KeyRange.all(RO))
                .apart(KeysApart::counted)
                .leaderless(Way.LOOK);
    }

    private static Command.Declaration renaming(String name, KeyRange.Use useOfNewKey) {
        return named(name)
                .arity(3)
                .flags(WRITE)
                .keys(KeyRange.one(1, RW, ACCESS, DELETE))
                .keys(KeyRange.one(2, OW, useOfNewKey))
                .announces(TransferEvents.RENAME)
                .needsLeader(Reason.SEVERAL)
                .syntax("key newkey")
                .complexity("O(1); O(N) where N is the number of elements if they are copied, as between partitions")
                .examples("%key %key");
    }

    /// Counts the keys for which a condition holds, each as often as it is named.
    private static Reply count(Execution execution, Predicate<Key> what) {
        long count = 0;
        for (int place = 1; place < execution.count(); place++) if (what.test(execution.key(place))) count++;
        return Reply.integer(count);
    }

    /// `RENAME`, or `RENAMENX`, which does not overwrite.
    private record Renaming(CommandLimits limits, ValueTypes types, boolean overwrites) implements Command.Body {
        @Override
        public Reply execute(Execution execution) {
            Transaction transaction = execution.transaction();
            Key source = execution.key(1);
            Key destination = execution.key(2);
            Head head = transaction.head(source);
            if (head == null) throw new Refusal(Errors.NO_SUCH_KEY);
            boolean isSame = Arrays.equals(source.bytes(), destination.bytes());
            if (isSame) return overwrites ? Reply.OK : Reply.ZERO;
            if (!overwrites && transaction.exists(destination)) return Reply.ZERO;
            boolean heedsQuotas = execution.heedsQuotas();
            Building.End end = (last, made) -> {
                if (heedsQuotas) last.transfer(source, destination);
                last.remove(source);
                if (made != null) last.put(destination, made);
                return overwrites ? Reply.OK : Reply.ONE;
            };
            return passOn(execution, limits, types, this, head, destination, end);
        }
    }

    private record Moving(CommandLimits limits, ValueTypes types) implements Command.Body {
        @Override
        public Reply execute(Execution execution) {
            Databases.refuseInClusterMode(execution.caller(), "MOVE is");
            Transaction transaction = execution.transaction();
            Key source = execution.key(1);
            Key destination = Key.of(Databases.number(execution, 2, limits), execution.argument(1));
            requireOther(source, destination);
            Head head = transaction.head(source);
            if (head == null || transaction.exists(destination)) return Reply.ZERO;
            return passOn(execution, limits, types, this, head, destination, (last, made) -> {
                last.remove(source);
                if (made != null) last.put(destination, made);
                return Reply.ONE;
            });
        }
    }

    private record CopyCommand(CommandLimits limits, ValueTypes types) implements Command.Body {
        @Override
        public Reply execute(Execution execution) {
            boolean overwrites = false;
            int database = execution.database();
            for (int place = 3; place < execution.count(); place++) {
                if (execution.says(place, "REPLACE")) {
                    overwrites = true;
                } else if (execution.says(place, "DB") && place + 1 < execution.count()) {
                    database = Databases.number(execution, ++place, limits);
                } else {
                    throw new Refusal(Errors.SYNTAX);
                }
            }
            if (database != 0) Databases.refuseInClusterMode(execution.caller(), "Copying to another database is");
            Transaction transaction = execution.transaction();
            Key source = execution.key(1);
            Key destination = Key.of(database, execution.argument(2));
            requireOther(source, destination);
            Head head = execution.readHead(source);
            if (head == null || transaction.exists(destination) && !overwrites) return Reply.ZERO;
            return copy(execution, limits, types, this, head, destination, (last, made) -> {
                if (made != null) last.put(destination, made);
                return Reply.ONE;
            });
        }
    }

    private static void requireOther(Key source, Key destination) {
        if (source.head().equals(destination.head())) {
            throw new Refusal("ERR source and destination objects are the same");
        }
    }

    /// As [#copy], for a first key that is deleted. Its elements stay in place if they can, and no event needs them.
    private static Reply passOn(
            Execution execution,
            CommandLimits limits,
            ValueTypes types,
            Command.Body body,
            Head head,
            Key destination,
            Building.End end) {
        Key source = execution.key(1);
        Transaction transaction = execution.transaction();
        if (transaction.sharesRows(source, destination)
                && !Building.fitsEvent(transaction, limits, List.of(source), destination))
            return end.put(transaction, source.holding(head).valueFor(destination, head));
        return copy(execution, limits, types, body, head, destination, end);
    }

    /// Copies the value of a command's first key to another key.
    private static Reply copy(
            Execution execution,
            CommandLimits limits,
            ValueTypes types,
            Command.Body body,
            Head head,
            Key destination,
            Building.End end) {
        Key source = execution.key(1);
        Transaction transaction = execution.transaction();
        // An event has a string only if that lies in one row.
        boolean isJoined = Building.fitsEvent(transaction, limits, List.of(source), destination);
        Head copied = isJoined ? Blocks.whole(transaction, source, head) : head;
        Making copying = types.of(head.type()).copy(source, copied, destination);
        var plan = new Building.Plan(List.of(source, destination), destination, copying, end);
        return Building.of(execution, limits, body, plan);
    }
}
