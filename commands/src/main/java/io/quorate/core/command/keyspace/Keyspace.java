package io.quorate.core.command.keyspace;

import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.READONLY;
import static io.quorate.core.command.Command.Flag.WRITE;

import io.quorate.core.command.Command;
import io.quorate.core.command.Command.Trait;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Glob;
import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.Reach;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.ValueTypes;
import io.quorate.core.command.scatter.EachPartition;
import io.quorate.core.store.Key;
import io.quorate.core.store.Scan;
import java.util.List;
import java.util.function.Consumer;

/// Commands on all keys: count, list, pick at random, delete.
public final class Keyspace {
    private Keyspace() {}

    /// True for the commands about all keys that a transaction over all partitions can run.
    public static boolean maySpan(Command command) {
        return command.is(Trait.SPANS_PARTITIONS);
    }

    public static List<Command> commands(CommandLimits limits, ValueTypes types) {
        return List.of(
                named("dbsize", "server")
                        .arity(1)
                        .flags(READONLY, FAST)
                        .tips("request_policy:all_shards", "response_policy:agg_sum")
                        .apart(EachPartition::counted)
                        .summary("Returns the number of keys, including expired ones that are not yet reclaimed.")
                        .leaderless(Way.COUNT_KEYS)
                        .does(run -> Reply.integer(run.transaction().keyCount(run.database()))),
                named("keys", "generic")
                        .arity(2)
                        .flags(READONLY)
                        .categories(Command.Category.DANGEROUS)
                        .tips("request_policy:all_shards", "nondeterministic_output_order")
                        .apart(KeyWalk.listing(limits.listingBytesMax()))
                        .complexity("O(N) with N being the number of keys in the database")
                        .summary("Returns all keys that match a pattern, as a snapshot of one moment.")
                        .syntax("pattern")
                        .examples("%pattern")
                        .reach(arguments -> Reach.reading(arguments[1]))
                        .leaderless(Way.LIST_KEYS)
                        .does(run -> keys(run, limits)),
                named("scan", "generic")
                        .arity(-2)
                        .flags(READONLY)
                        .tips("nondeterministic_output", "request_policy:special", "response_policy:special")
                        .apart(ClusterCursor::of)
                        .since("2.8.0")
                        .complexity("O(N) where N is the `COUNT`; O(M) for a complete iteration over M keys")
                        .summary("Returns some of the keys, and a cursor to continue with; 0 begins and ends.")
                        .syntax("cursor [MATCH pattern] [COUNT count] [TYPE type]")
                        .examples("0 MATCH %pattern COUNT 1000", "0 MATCH %pattern COUNT 1000 TYPE string")
                        .reach(ScanRequest::reachOf)
                        .leaderless(Way.SCAN_KEYS)
                        .does(run -> KeyCursor.scan(run, types)),
                named("randomkey", "generic")
                        .arity(1)
                        .flags(READONLY)
                        .tips("request_policy:all_shards", "response_policy:special", "nondeterministic_output")
                        .apart(RandomPartition::of)
                        .complexity("O(log N) where N is the number of keys")
                        .summary("Returns a random key.")
                        .reach(_ -> Reach.READS_ALL)
                        .leaderless(Way.PICK_KEY)
                        .does(run -> RandomKey.pick(run, limits)),
                flush(
                        "flushdb",
                        "Deletes all keys of the database.",
                        run -> run.transaction().clear(run.database())),
                flush(
                        "flushall",
                        "Deletes all keys of all databases.",
                        run -> run.transaction().clear()));
    }

    private static Command.Declaration named(String name, String group) {
        return Command.named(name)
                .group(group)
                .categories(Command.Category.KEYSPACE)
                .traits(Trait.SPANS_PARTITIONS);
    }

    private static Command flush(String name, String summary, Consumer<Execution> clearing) {
        return named(name, "server")
                .arity(-1)
                .flags(WRITE)
                .categories(Command.Category.DANGEROUS)
                .tips("request_policy:all_shards", "response_policy:all_succeeded")
                .apart(EachPartition::written)
                .complexity("O(1), whatever the number of keys")
                .summary(summary)
                .syntax("[ASYNC | SYNC]")
                .examples("", "ASYNC")
                .reach(_ -> Reach.WRITES_ALL)
                .leaderless(Way.FLUSH)
                .traits(Trait.AUDITED)
                .does(run -> clear(run, clearing));
    }

    private static Reply keys(Execution execution, CommandLimits limits) {
        var listing = new KeyListing(execution.database(), new Glob(execution.argument(1)), limits);
        return execution.mayContinue() ? listing.run(execution) : listing.runWhole(execution);
    }

    /// A scan of the heads of a database's keys from one place to another.
    static Scan heads(int database, long from, long to, int rowCountMax, HeadFilter filter) {
        return new Scan(Key.headsFrom(database, from), Key.headsFrom(database, to), rowCountMax, filter);
    }

    /// `ASYNC` and `SYNC` do the same: the keys are deleted at once, and their space is reclaimed in the background.
    private static Reply clear(Execution execution, Consumer<Execution> clearing) {
        boolean isPlain = execution.count() == 1;
        if (!isPlain && (execution.count() > 2 || !execution.says(1, "SYNC") && !execution.says(1, "ASYNC"))) {
            throw new Refusal(Errors.SYNTAX);
        }
        clearing.accept(execution);
        return Reply.OK;
    }
}
