package io.quorate.core.shard.range;

import io.quorate.core.command.Command;
import io.quorate.core.command.Count;
import io.quorate.core.command.Course;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.session.LevelCommands;
import io.quorate.core.shard.session.SessionState;
import io.quorate.core.table.Ack;
import io.quorate.core.table.ReadLevel;
import io.quorate.core.table.Table;
import java.util.List;

/// `RANGE`, and the page of one partition that another node asks for.
///
///     rangeof from to descending count values   ->  see RangePage#reply
///
/// @param bytesMax most memory of one reply
public record RangeCommands(Partitions partitions, long bytesMax) {
    private static final String PART = "rangeof";

    public List<Command> commands() {
        return List.of(
                Command.named("range")
                        .arity(-4)
                        .flags(Command.Flag.READONLY, Command.Flag.NOSCRIPT, Command.Flag.NO_MULTI)
                        .categories(Command.Category.KEYSPACE)
                        .group("tables")
                        .since("0.1.0")
                        .complexity(
                                "O(log(N) + M) where N is the number of keys of the table, and M the number of those returned")
                        .summary(
                                "Returns the keys of a range table between two bounds, in the order of their bytes. With `WITHVALUES` each is followed by its value, or by nil if it is no string.")
                        .syntax("table min max [REV] [LIMIT count] [WITHVALUES]")
                        .reach(arguments -> RangeRequest.of(arguments).reach())
                        .apart((arguments, _, _) -> plan(RangeRequest.of(arguments)))
                        .examples("%table - + LIMIT 100 WITHVALUES")
                        .does(this::readAlone),
                Command.named(PART)
                        .arity(6)
                        .flags(Command.Flag.READONLY, Command.Flag.NOSCRIPT, Command.Flag.NO_MULTI)
                        .internal()
                        .does(RangeCommands::readPart));
    }

    /// True for the page of one partition that another node asks for.
    public static boolean isPart(Request request) {
        return request.command().readsRange()
                && request.command().name().equals(PART)
                && request.connection().isNode();
    }

    /// Checks that the table of a `RANGE` can give the level that the request or its connection names.
    ///
    /// @throws Refusal if it cannot
    public static void checkLevel(Request request, Partitions partitions) {
        if (request.connection().isNode()) return;
        Count count = request.options().find(LevelCommands.COUNT);
        if (count != null) {
            throw new Refusal("ERR a range table has leaders: AT " + count.word()
                    + " is for tables with replication=quorum (use linearizable, causal or eventual)");
        }
        if (SessionState.levelOf(request).orElse(null) != ReadLevel.LINEARIZABLE) return;
        Table table = partitions.tableOf(KeySpan.bytes(Errors.quoted(request.arguments()[1]) + ':'));
        if (table.ack() == Ack.LEADER) {
            throw new Refusal("ERR table '" + table.name() + "' has ack=leader: linearizable could not be kept (use"
                    + " eventual, or TABLE ALTER " + table.name() + " ack=majority)");
        }
    }

    /// The target of a page, at the level that it names.
    public static Target targetOfPart(Request request, Partitions partitions) {
        Target usual = partitions.targetIn(request.partition(), request.command());
        ReadLevel level = SessionState.levelOf(request).orElse(null);
        if (level == null) return usual;
        boolean isLinearizable = level == ReadLevel.LINEARIZABLE;
        Target target = usual.with(usual.demand().reading(isLinearizable), false, !isLinearizable);
        return SessionState.asksForCausal(request) ? target.causal() : target;
    }

    /// @throws Refusal unless the table can be read in order now
    private void check(String name) {
        Table table = partitions.tableOf(KeySpan.bytes(name + ':'));
        if (!table.name().equals(name))
            throw new Refusal("ERR there is no table '" + name + "': TABLE LIST lists all tables");
        if (!table.placement().isRanged()) {
            throw new Refusal(
                    "ERR table '" + name
                            + "' keeps its keys in no order: RANGE needs partition=range (see TABLE ALTER), and SCAN lists any keys");
        }
        if (!partitions.isOrdered(table))
            throw new Refusal("TRYAGAIN the keys of table " + name + " are being put in order: nothing was done");
    }

    private Course plan(RangeRequest request) {
        check(request.table());
        return new RangePlan(request, partitions.map().orElseThrow().placementsOf(request.table()), bytesMax);
    }

    static byte[][] part(KeySpan span, RangeRequest request, int count) {
        return new byte[][] {
            KeySpan.bytes(PART),
            KeySpan.bytes(span.from()),
            KeySpan.bytes(span.to()),
            Numbers.bytes(request.isDescending() ? 1 : 0),
            Numbers.bytes(count),
            Numbers.bytes(request.hasValues() ? 1 : 0)
        };
    }

    private static Reply readPart(Execution execution) {
        KeySpan span = KeySpan.ALL.between(KeySpan.bound(execution.argument(1)), KeySpan.bound(execution.argument(2)));
        return RangePage.read(
                        execution,
                        span,
                        execution.integer(3) == 1,
                        (int) execution.integer(4),
                        execution.integer(5) == 1)
                .reply();
    }

    private Reply readAlone(Execution execution) {
        RangeRequest request = RangeRequest.of(execution.arguments());
        check(request.table());
        return request.span()
                .filter(_ -> request.limit() > 0)
                .map(span -> new RangeListing(request, span, execution.database(), bytesMax).run(execution))
                .orElse(Reply.EMPTY_ARRAY);
    }
}
