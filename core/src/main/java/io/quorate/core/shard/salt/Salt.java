package io.quorate.core.shard.salt;

import io.quorate.core.bulk.KnownTables;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.HelpText;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.scatter.Sums;
import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.shard.partition.PartitionObserver;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.store.Key;
import io.quorate.core.table.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Routes and runs the commands about keys of tables with `salt`, and declares `COUNTER`.
public final class Salt implements Execution.Interceptor {
    static final String ADD = "counter|add";

    private static final String HELP = """
            ADD <key> <increment>
                Add to a counter, and answer OK. In a table with salt, only one part of the key is touched.\
            """;

    /// Number of a counter's parts whose leaders are compared for each addition.
    private static final int CHOICES = 4;

    private static final int STREAK_MAX = 32;
    private static final Tag<Streak> STREAK = new Tag<>();

    /// A connection's latest additions, as far as they went to the same part.
    private static final class Streak {
        private byte[] key = {};
        private byte[] part = {};
        private long version;
        private int count;
    }

    private final Partitions partitions;
    private final Supplier<CommandTable> commands;
    private final KeyCount keyCount;

    /// For each node the number of the last addition that was sent there.
    private final Map<NodeId, Long> lastAdditions = new TreeMap<>();

    private long additionCount;

    public Salt(Partitions partitions, Supplier<CommandTable> commands) {
        this.partitions = partitions;
        this.commands = commands;
        keyCount = new KeyCount(partitions, this::isShown);
    }

    public PartitionObserver observer() {
        return keyCount;
    }

    public Command command() {
        return Command.named("counter")
                .arity(-2)
                .group("tables")
                .since("0.1.0")
                .complexity("Depends on subcommand.")
                .summary("A container for commands about counters.")
                .subcommand(Command.named(ADD)
                        .arity(4)
                        .flags(Command.Flag.WRITE, Command.Flag.DENYOOM, Command.Flag.FAST)
                        .keys(KeyRange.one(2, KeyRange.Use.RW, KeyRange.Use.UPDATE))
                        .categories(Command.Category.STRING)
                        .group("tables")
                        .since("0.1.0")
                        .summary(
                                "Adds to a counter as `INCRBY` does, but answers `OK`. So in a table with `salt` it touches only one part of the key.")
                        .syntax("key increment")
                        .examples("%counter %count")
                        .needsLeader(Reason.SALT)
                        .does(this::addUnsalted))
                .subcommand(HelpText.of("COUNTER", "tables", HELP, "0.1.0"))
                .does(execution -> Reply.error(Errors.unknownSubcommand("counter", execution.argument(1))));
    }

    private Reply addUnsalted(Execution execution) {
        byte[] name = KeySpan.bytes("incrby");
        Execution part = execution.part(new byte[][] {name, execution.argument(2), execution.argument(3)});
        Reply reply = Objects.requireNonNull(commands.get().find(name)).run(part);
        execution.effect(part::takeEffect);
        return reply instanceof Reply.Error ? reply : Reply.OK;
    }

    /// The table of a key if it has salt; else null.
    private @Nullable Table saltedTableOf(byte[] key) {
        Table table;
        try {
            table = partitions.tableOf(key);
        } catch (Refusal _) {
            return null; // its table is closed, so the request is refused as a whole, and not halfway through a script
        }
        if (!table.spread().isSalted()) return null;
        if (Parts.isPart(key))
            throw new Refusal(
                    "ERR a key of a table with salt must not end with a zero byte and a hash tag of four bytes");
        return table;
    }

    /// True for the keys that clients see: all but the parts of salted keys.
    public boolean isShown(byte[] key) {
        try {
            return !Parts.isPart(key) || !partitions.tableOf(key).spread().isSalted();
        } catch (Refusal _) {
            return false; // its table is being dropped
        }
    }

    /// The key by which clients know a stored one.
    public byte[] shownAs(byte[] key) {
        return isShown(key) ? key : Parts.keyOf(key);
    }

    // ---- The stage route ----

    /// The target of a request: the partition of the one part that it needs, or several.
    ///
    /// @param target by the keys as the request names them
    /// @throws Refusal if the command has no meaning for a salted key
    public Target route(Request request, Target target) {
        if (!partitions.hasSalt() || request.isExec() || request.command().runsScript())
            return target; // these start again when they meet a part
        return routeByParts(request, target);
    }

    private Target routeByParts(Request request, Target target) {
        Command command = request.command();
        for (byte[] key : command.keysOf(request.arguments())) {
            Table table = saltedTableOf(key);
            Form form = table == null ? null : Form.of(command, table);
            if (table == null || form == null || form.kind() == Form.Kind.ANCHOR || partitions.isAlone()) continue;
            // A token or a fence lies with the key itself, so that every attempt finds it.
            boolean isAlone = request.options().rows().isEmpty() && !target.spans();
            byte[] part = isAlone
                    ? onlyPart(request, form, new Parts(key, table.spread().salt()))
                    : null;
            if (part == null) return partitions.several(target);
            Target its = partitions.targetOf(part);
            return new Target(
                    its.partition(),
                    its.number(),
                    target.demand(),
                    target.mayWrite(),
                    target.mayBeStale(),
                    target.version(),
                    target.tables(),
                    target.isCausal());
        }
        return target;
    }

    private byte @Nullable [] onlyPart(Request request, Form form, Parts parts) {
        if (form.kind() == Form.Kind.MEMBERS) {
            SortedMap<Integer, List<Integer>> places = form.places(request.command(), request.arguments(), parts);
            return places.size() == 1 ? parts.get(places.firstKey()) : null;
        }
        if (form.kind() != Form.Kind.ADDITION) return null;
        if (!request.connection().isNode()) return partFor(request.connection(), parts);
        return parts.all().stream()
                .filter(part -> partitions.isIn(request.partition(), part))
                .findFirst()
                .orElse(null);
    }

    /// A pipeline in order waits at each change of the partition, so its additions stay with one part for a while.
    private byte[] partFor(Connection connection, Parts parts) {
        if (!connection.keepsOrder()) return nextPart(parts);
        Streak streak = connection.state(STREAK, Streak::new);
        boolean goesOn = connection.unansweredCount() > 0
                && streak.count < STREAK_MAX
                && streak.version == partitions.version()
                && Arrays.equals(streak.key, parts.key());
        if (!goesOn) {
            streak.key = parts.key();
            streak.part = nextPart(parts);
            streak.version = partitions.version();
            streak.count = 0;
        }
        streak.count++;
        return streak.part;
    }

    /// Of a few parts, the one whose leader has waited longest for an addition. So nodes get equal shares, however many
    /// parts each leads.
    private byte[] nextPart(Parts parts) {
        SlotMap map = partitions.map().orElseThrow();
        byte[] best = parts.key();
        NodeId bestLeader = null;
        long oldest = Long.MAX_VALUE;
        for (int i = 0; i < Math.min(CHOICES, parts.count()); i++) {
            byte[] part = parts.get((int) ((additionCount + i) % parts.count()));
            NodeId leader = map.leaderOf(map.partitionOf(part)).orElse(null);
            long last = leader == null ? additionCount : lastAdditions.getOrDefault(leader, 0L);
            if (last >= oldest) continue;
            best = part;
            bestLeader = leader;
            oldest = last;
        }
        additionCount++;
        if (bestLeader != null) lastAdditions.put(bestLeader, additionCount);
        return best;
    }

    // ---- The stage execute ----

    @Override
    public Reply run(Command command, Execution execution) {
        if (command.name().equals("swapdb")) refuseSwap();
        if (command.name().equals("dbsize")) return keyCount.of(execution);
        List<byte[]> keys = command.runsScript() ? List.of() : command.keysOf(execution.arguments());
        for (byte[] key : keys) {
            Table table = saltedTableOf(key);
            if (table == null) continue;
            return command.run(execution, () -> runSalted(command, execution, table, key));
        }
        return command.run(execution);
    }

    private Reply runSalted(Command command, Execution execution, Table table, byte[] key) {
        Form form = Form.of(command, table);
        var salted = new SaltedKey(execution, partitions, commands.get(), table, key);
        return switch (form.kind()) {
            case ANCHOR -> command.body().execute(execution);
            case MEMBERS -> salted.members(command, form);
            case WHOLE -> salted.all(command, form);
            case ADDITION -> salted.add(execution.integer(3));
            case SUM -> salted.counter(command);
            case SORTED -> sort(command, execution);
            case EACH_KEY -> eachKey(command, execution, command.keysOf(execution.arguments()));
        };
    }

    private Reply sort(Command command, Execution execution) {
        List<byte[]> keys = command.keysOf(execution.arguments());
        Table destination = keys.size() > 1 ? saltedTableOf(keys.getLast()) : null;
        if (destination != null) throw Form.unfit(destination, "the list of SORT with STORE");
        return command.body().execute(execution);
    }

    @Override
    public boolean intercepts(Key key) {
        return !isShown(key.bytes()) || saltedTableOf(key.bytes()) != null;
    }

    @Override
    public Reply read(Execution execution, String name, Key key, byte[]... more) {
        if (!isShown(key.bytes())) return Reply.NULL;
        byte[][] words = Stream.concat(Stream.of(KeySpan.bytes(name), key.bytes()), Stream.of(more))
                .toArray(byte[][]::new);
        Command command = Objects.requireNonNull(commands.get().find(words[0]));
        try {
            return runSalted(command, execution.part(words), partitions.tableOf(key.bytes()), key.bytes());
        } catch (Refusal refused) {
            if (refused.reply().equals(Reply.error(Errors.WRONG_TYPE))) return Reply.NULL;
            throw refused;
        }
    }

    /// `SWAPDB` would move anchors, and no parts.
    private void refuseSwap() {
        for (KnownTables.Entry entry : partitions.knownTables().tables())
            if (entry.table().spread().isSalted()) throw Form.unfit(entry.table(), "'swapdb' of its keys");
    }

    private Reply eachKey(Command command, Execution execution, List<byte[]> keys) {
        List<Reply> replies = new ArrayList<>();
        for (byte[] key : keys) {
            Table table = saltedTableOf(key);
            if (table == null) {
                Reply reply = command.body().execute(execution.part(new byte[][] {execution.argument(0), key}));
                replies.add(reply instanceof Reply.Array(List<Reply> one) ? one.getFirst() : reply);
                continue;
            }
            var salted = new SaltedKey(execution, partitions, commands.get(), table, key);
            replies.add(command.mayWrite() ? Reply.integer(salted.delete() ? 1 : 0) : salted.value());
        }
        return command.mayWrite()
                ? Reply.integer(replies.stream().mapToLong(Sums::valueOf).sum())
                : Reply.array(replies);
    }
}
