package io.quorate.core.shard;

import io.quorate.core.command.Command;
import io.quorate.core.shard.lock.FencedPrefix;
import io.quorate.core.shard.once.OncePrefix;
import io.quorate.core.shard.session.LevelCommands;
import io.quorate.core.shard.session.Receipts;
import io.quorate.core.shard.session.SessionCommands;
import java.util.List;
import java.util.function.Function;

/// All request prefixes, the outermost first. A line here attaches a `Prefix` to every stage, and lets the rules of
/// users name it.
public final class Prefixes {
    private static final List<Line> ALL = List.of(
            new Line("at", _ -> LevelCommands.prefix()),
            new Line("after", _ -> SessionCommands.prefix()),
            new Line("withreceipt", _ -> Receipts.prefix()),
            new Line("once", its -> new OncePrefix(its.shard, its.transactions, its.authorizer).command()),
            new Line("fenced", its -> new FencedPrefix(its.shard.rules()).command()),
            new Line("asof", its -> its.snapshots.command()));

    /// The names in lower case. A file of users is read before there is a shard.
    public static final List<String> NAMES = ALL.stream().map(Line::name).toList();

    private record Line(String name, Function<Features, Command> declaration) {}

    private Prefixes() {}

    static List<Command> commands(Features features) {
        return ALL.stream().map(line -> line.declaration().apply(features)).toList();
    }
}
