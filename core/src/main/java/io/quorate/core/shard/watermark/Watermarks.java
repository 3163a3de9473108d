package io.quorate.core.shard.watermark;

import static io.quorate.core.command.Command.Flag.NOSCRIPT;
import static io.quorate.core.command.Command.Flag.NO_MULTI;
import static io.quorate.core.command.Command.Flag.WRITE;

import io.quorate.core.command.Command;
import io.quorate.core.command.Course;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Layout;
import io.quorate.core.command.Reach;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.quorum.QuorumReplica;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.slots.TableSite;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import io.quorate.core.time.HybridTime;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/// `WATERMARK`, and what each partition does for it.
///
/// A leader closes a time by committing an empty record. All earlier records are committed with it, and every later
/// leader finds its time in the log and stamps above it. Replicas without a leader need a round among all of them
/// ([io.quorate.core.quorum.QuorumReplica#close]). The node that a client asks gathers the times ([WatermarkPlan]).
///
/// ```
/// closeat table                    -> [closed time, last watermark that the node knows, reason if it stands still]
/// closedat table last-gone time    -> OK; the node knows this watermark from now on
/// ```
///
/// Times are milliseconds since 1970, and include the whole millisecond; 0 stands for none. A rewind of the time voids
/// all watermarks, so nodes tell each other known ones in era milliseconds.
public final class Watermarks {
    static final String CLOSE = "closeat";
    static final String CLOSED = "closedat";

    /// The demand of a record that closes a time, whatever its table risks for other writes.
    private static final Demand COMMITTED = new Demand(Ack.MAJORITY, true, true);

    private static final Demand NONE = new Demand(Ack.LEADER, false, false);

    private final ShardEnv env;
    private final Partitions partitions;
    private final Rules rules;

    /// The last watermark of each table, which stands while a partition cannot go on.
    private final Map<String, Long> known = new TreeMap<>();

    /// [TableSite#lastGone()] of these tables.
    private long lastGone;

    /// The era of these watermarks.
    private int era;

    public Watermarks(ShardEnv env, Partitions partitions, Rules rules) {
        this.env = env;
        this.partitions = partitions;
        this.rules = rules;
    }

    public List<Command> commands() {
        return List.of(
                Command.named("watermark")
                        .arity(2)
                        .flags(NOSCRIPT, NO_MULTI)
                        .group("tables")
                        .since("0.1.0")
                        .complexity("O(N) where N is the number of partitions; for a leaderless table, a comparison of"
                                + " the replicas")
                        .summary("Returns the time up to which a table is complete: no write at or before it can"
                                + " appear later. If the time stands still, also the partitions and nodes that it waits"
                                + " for.")
                        .syntax("table")
                        .categories(Command.Category.READ)
                        .reach(Reach.tableAt(1, Reach.Need.SOME))
                        .apart(this::gather)
                        .examples("%table")
                        .does(this::closeAlone),
                Command.named(CLOSE)
                        .arity(2)
                        .flags(WRITE, NOSCRIPT, NO_MULTI)
                        .internal()
                        .does(this::close),
                Command.named(CLOSED)
                        .arity(4)
                        .flags(NOSCRIPT, NO_MULTI)
                        .internal()
                        .does(this::learn));
    }

    /// True for the requests that only nodes may send.
    public static boolean isPart(Command command) {
        return !command.isListed()
                && (command.name().equals(CLOSE) || command.name().equals(CLOSED));
    }

    /// The target of another node's request without keys. A part's terms are not those of the partition's tables.
    public static Target route(Command command, Target usual) {
        return isPart(command) ? usual.with(command.mayWrite() ? COMMITTED : NONE, command.mayWrite(), false) : usual;
    }

    /// True for `WATERMARK` itself.
    public static boolean isWhole(Command command) {
        return command.name().equals("watermark");
    }

    // ---- The node that is asked ----

    private Course gather(byte[][] arguments, Layout layout, long seed) {
        String table = Errors.quoted(arguments[1]);
        TableSite site = siteOf(table);
        return new WatermarkPlan(table, site, env.wallMillis(), this, partitions, rules);
    }

    /// On a single node, the command's own reply waits for the record.
    private Reply closeAlone(Execution execution) {
        String table = Errors.quoted(execution.argument(1));
        TableSite site = siteOf(table);
        long closed = Math.min(closeIn(execution), env.wallMillis());
        execution.effect(() -> note(table, site, closed));
        return WatermarkPlan.reply(Math.max(closed, note(table, site, 0)), List.of());
    }

    private TableSite siteOf(String table) {
        return partitions
                .siteOf(table)
                .orElseThrow(() -> new Refusal("ERR there is no table '" + table + "': TABLE LIST lists all tables"));
    }

    /// Notes a watermark of a table.
    ///
    /// @param site the table that it belongs to
    /// @return the highest one that this node knows
    long note(String table, TableSite site, long millis) {
        if (site.lastGone() < lastGone) return millis;
        if (site.lastGone() > lastGone || partitions.era() != era) known.clear();
        era = partitions.era();
        lastGone = site.lastGone();
        return known.merge(table, millis, Math::max);
    }

    /// A watermark as other nodes are told it.
    long told(long millis) {
        return HybridTime.eraMillis(HybridTime.inEra(partitions.era(), millis));
    }

    /// A watermark that another node has told; 0 if it is of another era.
    long heard(long eraMillis) {
        long time = HybridTime.of(eraMillis, 0);
        return HybridTime.era(time) == partitions.era() ? HybridTime.millis(time) : 0;
    }

    // ---- The partitions ----

    private Reply close(Execution execution) {
        String table = Errors.quoted(execution.argument(1));
        TableSite site = siteIn(table, execution.partition());
        return part(closeIn(execution), told(note(table, site, 0)), "");
    }

    private long closeIn(Execution execution) {
        if (rules.hold(Rule.WATERMARK_IS_COMMITTED)) execution.transaction().recordTime();
        return execution.transaction().closedMillis();
    }

    /// The site of a table, which must lie in a partition. A partition that the table has left goes on with other
    /// tables, and its time says nothing about this one.
    private TableSite siteIn(String table, int partition) {
        TableSite site = siteOf(table);
        if (site.has(partition) || !rules.hold(Rule.WATERMARK_IS_OF_ITS_TABLE)) return site;
        throw new Refusal("ERR " + site.whyClosed().orElse("table " + table + " has moved"));
    }

    /// Closes a time in a partition without a leader.
    ///
    /// @param then takes the reply, at once or in a later turn
    public void close(QuorumReplica replica, int partition, byte[][] arguments, Consumer<Reply> then) {
        try {
            siteIn(Errors.quoted(arguments[1]), partition);
        } catch (Refusal refused) {
            then.accept(refused.reply());
            return;
        }
        replica.close(closed -> {
            String who =
                    closed.node().map(node -> partitions.nameOf(node) + ": ").orElse("");
            boolean isVoid = HybridTime.era(closed.time()) < partitions.era();
            long millis = isVoid ? 0 : Math.max(0, HybridTime.millis(closed.time()) - 1);
            then.accept(part(millis, 0, closed.whyStill().map(why -> who + why).orElse("")));
        });
    }

    private static Reply part(long closedMillis, long knownMillis, String whyStill) {
        return Reply.array(List.of(Reply.integer(closedMillis), Reply.integer(knownMillis), Reply.bulk(whyStill)));
    }

    private Reply learn(Execution execution) {
        String table = Errors.quoted(execution.argument(1));
        TableSite site = siteOf(table);
        if (site.lastGone() == execution.integer(2)) note(table, site, heard(execution.integer(3)));
        return Reply.OK;
    }
}
