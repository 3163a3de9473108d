package io.quorate.core.runtime;

import static io.quorate.core.command.Command.Flag.NOSCRIPT;
import static io.quorate.core.command.Command.Flag.NO_MULTI;
import static io.quorate.core.command.Command.Flag.READONLY;

import io.quorate.core.bulk.HeadPages;
import io.quorate.core.bulk.PageRequest;
import io.quorate.core.bulk.Planning;
import io.quorate.core.bulk.Selection;
import io.quorate.core.command.Caller;
import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.HelpText;
import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.Addresses;
import io.quorate.core.control.metadata.Description;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.Distances;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.Node;
import io.quorate.core.shard.Shard;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// `BULK`: reads a table partition by partition.
final class BulkCommands {
    private static final String HELP = """
        PLAN [TABLE <name>] [MATCH <pattern>] [RANGE <min> <max>] [EVENTUAL | SNAPSHOT | ASOF <token>]
            Return the partitions that have these keys, each with its copies and a token.
        READ <token> <cursor> [SLOTS <first> <last>] [MATCH <pattern>] [COUNT <count>]
             [FIELDS <count> <field> ...] [WHERE <field> <value> ...] [NOVALUES] [ANYCASE] [DB <index>] [DUMPS]
                Return the next cursor, a page of rows, and a pause in microseconds. Cursor 0 begins and ends.
        PACE <rows>
            Count rows that were read by other commands, and return a pause in microseconds.
        POSITION <token>
            Return the newest offset of the partition at its leader, and its number of keys.\
        """;

    private final Supplier<Shard> shard;

    /// Null on a single node.
    private @Nullable Node cluster;

    BulkCommands(Supplier<Shard> shard) {
        this.shard = shard;
    }

    /// Has plans name the copies in a cluster.
    void join(Node node) {
        cluster = node;
    }

    Command command() {
        return Command.named("bulk")
                .arity(-2)
                .group("tables")
                .since("0.1.0")
                .complexity("Depends on subcommand.")
                .summary("A container for commands that read a table partition by partition.")
                .subcommand(reading("bulk|plan", -2)
                        .complexity("O(N) where N is the number of partitions")
                        .summary("Returns the partitions that have the keys of a table or a pattern, each with its"
                                + " slots, its replicas and a token. Pages of that token show every write that was"
                                + " acknowledged before; with `EVENTUAL` any replica answers at once."
                                + " With `SNAPSHOT` they show one moment of the whole cluster; with `ASOF`, that of an"
                                + " earlier plan.")
                        .syntax("[TABLE name] [MATCH pattern] [RANGE min max] [EVENTUAL | SNAPSHOT | ASOF token]")
                        .apart((arguments, _, _) -> planning(arguments))
                        .reach(Selection::reachOfPlan)
                        .examples("TABLE %table", "MATCH %pattern SNAPSHOT")
                        .does(this::planAlone))
                .subcommand(reading(PageRequest.COMMAND, -4)
                        .complexity("O(N) where N is the `COUNT`")
                        .summary("Returns the next cursor, a page of keys with their content as one string, and the"
                                + " microseconds to wait before the next page. Cursor 0 begins and ends.")
                        .syntax(
                                "token cursor [SLOTS first last] [MATCH pattern] [COUNT count]"
                                        + " [FIELDS numfields [field [field ...]]]"
                                        + " [WHERE field value [WHERE field value ...]] [NOVALUES] [ANYCASE] [DB index] [DUMPS]")
                        .reach(Selection::reachOfToken)
                        .examples("%token 0 COUNT 100")
                        .leaderless(Way.PAGE)
                        .does(this::read))
                .subcommand(named("bulk|pace", 3)
                        .summary("Counts rows that a bulk read has fetched by other commands, and returns the"
                                + " microseconds to wait before it goes on.")
                        .syntax("rows")
                        .categories(Command.Category.READ)
                        .examples("1000")
                        .does(this::pace))
                .subcommand(reading(Planning.POSITION, 3)
                        .summary("Returns the newest offset of a token's partition at its leader, and its number of"
                                + " keys.")
                        .syntax("token")
                        .reach(Selection::reachOfToken)
                        .examples("%token")
                        .does(Planning::position))
                .subcommand(HelpText.of("BULK", "tables", HELP, "0.1.0"))
                .does(execution -> Reply.error(Errors.unknownSubcommand("bulk", execution.argument(1))));
    }

    private static Command.Declaration reading(String name, int arity) {
        return named(name, arity).flags(READONLY).categories(Command.Category.KEYSPACE);
    }

    private static Command.Declaration named(String name, int arity) {
        return Command.named(name)
                .arity(arity)
                .flags(NOSCRIPT, NO_MULTI)
                .tips("nondeterministic_output")
                .group("tables")
                .since("0.1.0");
    }

    private Reply read(Execution execution) {
        return HeadPages.read(
                execution,
                shard.get().knownTables(),
                shard.get().bulkPace(),
                shard.get().types(),
                seesPrefixes(execution.caller()));
    }

    /// True if a caller's tokens and cursors may name gathered prefixes. The last release reads no others.
    private boolean seesPrefixes(Caller caller) {
        Node known = cluster;
        return known == null
                || shard.get().rights().mayReadAll(caller)
                || !known.metadata().runsCurrent();
    }

    private Reply pace(Execution execution) {
        long rows = execution.integer(2);
        if (rows < 0 || rows > Integer.MAX_VALUE) throw new Refusal(Errors.NOT_AN_INTEGER);
        return Reply.integer(shard.get().bulkPace().afterPage((int) rows));
    }

    private Reply planAlone(Execution execution) {
        if (execution.database() != 0) throw new Refusal("ERR BULK reads database 0 only");
        return planning(execution.arguments()).alone(execution, shard.get().transactions()::cutAlone);
    }

    private Planning planning(byte[][] arguments) {
        return new Planning(arguments, shard.get().knownTables(), this::copies, this::seesPrefixes);
    }

    /// The nodes that have a partition and that this node hears, the leader first. Of several regions only the nearest.
    private List<Planning.Copy> copies(int partition) {
        Node known = cluster;
        if (known == null) return List.of();
        Metadata metadata = known.metadata();
        Distances distances = known.distances();
        List<NodeId> heard = distances.nearestFirst(nodes(metadata, PartitionId.of(partition))
                .filter(node -> !known.suspects(node))
                .toList());
        return heard.stream()
                .filter(node -> distances.rank(node) == distances.rank(heard.getFirst()))
                .flatMap(node -> metadata.members().find(node).stream())
                .filter(member -> !member.is(Member.State.REMOVED))
                .flatMap(member -> copyOn(member.description()).stream())
                .toList();
    }

    private static Optional<Planning.Copy> copyOn(Description node) {
        return Addresses.of(node)
                .map(addresses -> new Planning.Copy(
                        addresses.plain().toString(),
                        node.zone(),
                        addresses.tls().map(Object::toString).orElse("")));
    }

    private static Stream<NodeId> nodes(Metadata metadata, PartitionId id) {
        if (id.isLeaderless()) return metadata.leaderless().replicasOf(id).stream();
        return metadata.placements().find(id).stream()
                .flatMap(state ->
                        Stream.concat(state.leader().stream().map(leader -> leader.node()), state.copies().stream()))
                .distinct();
    }
}
