package io.quorate.core.shard.feed;

import io.quorate.core.bulk.KnownTables;
import io.quorate.core.command.Command;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Reach;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.ValueTypes;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.slots.FeedMap;
import io.quorate.core.shard.slots.FeedMap.Site;
import io.quorate.core.table.Table;
import io.quorate.core.time.HybridTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// `CHANGES`, and the clients of this shard that wait for its reply.
final class Readers implements Audience.Ends {
    /// Time for which the delay of a reply is shown.
    private static final long DELAY_NANOS = 15_000_000_000L;

    /// The age of the first event of a reply when it left.
    private record Delay(long millis, long atNanos) {}

    private final ShardContext shard;
    private final FeedNetwork network;
    private final ValueTypes types;
    private final ChangeFeeds.Rights rights;
    private final Predicate<Connection> readsAll;
    private final Command command;
    private final Map<Connection, Reader> byConnection = new LinkedHashMap<>();

    /// By the number of the feed.
    private final SortedMap<Integer, Audience> audiences = new TreeMap<>();

    private final SortedMap<Integer, Delay> delays = new TreeMap<>();
    private final Map<Long, Reading> questions = new LinkedHashMap<>();

    Readers(
            ShardContext shard,
            FeedNetwork network,
            ValueTypes types,
            ChangeFeeds.Rights rights,
            Predicate<Connection> readsAll) {
        this.shard = shard;
        this.network = network;
        this.types = types;
        this.rights = rights;
        this.readsAll = readsAll;
        command = Command.named("changes")
                .arity(-3)
                .flags(Command.Flag.NOSCRIPT, Command.Flag.NO_MULTI)
                .group("tables")
                .since("0.1.0")
                .complexity("O(N+P) where N is the number of events that are looked at, and P that of the partitions")
                .summary(
                        "Returns the committed changes of a table behind a cursor, in order: the next cursor, the stamp"
                                + " up to which they are complete, and the events.")
                .syntax(
                        "table <cursor | NOW | OLDEST> [UNTIL cursor] [MATCH pattern] [SLOTS first last] [COUNT n] [BLOCK ms]")
                .categories(Command.Category.READ)
                .reach(Readers::reachOf)
                .examples("%table OLDEST COUNT 100", "%table NOW BLOCK %wait")
                .does(this::begin);
    }

    Command command() {
        return command;
    }

    private static Reach reachOf(byte[][] arguments) {
        Query query = Query.parse(arguments);
        return new Reach(
                Reach.Need.READ, query.table(), query.selection().pattern().pattern());
    }

    private Reply begin(Execution execution) {
        Query query = Query.parse(execution.arguments());
        var connection = (Connection) execution.caller();
        byte[][] arguments = execution.arguments();
        var reader = new Reader(
                connection,
                query,
                siteOf(query),
                () -> rights.allow(connection, command, arguments),
                shard.env().monotonicNanos());
        execution.effect(() -> {
            byConnection.put(connection, reader);
            audiences
                    .computeIfAbsent(reader.site.number(), _ -> new Audience(shard, reader.site, this::read, this))
                    .add(reader);
        });
        return reader.reply;
    }

    private Reading read(Site site, Reading.Order order, Reading.Listener listener) {
        return new Reading(shard, network, questions, site, order, listener);
    }

    /// @throws Refusal if the table has no feed, or the cursors are of another one
    private Site siteOf(Query query) {
        FeedMap map = shard.partitions().feeds();
        Site site = map.find(query.table());
        List<Cursor> cursors =
                Stream.concat(query.cursor().stream(), query.until().stream()).toList();
        if (site != null && cursors.stream().allMatch(cursor -> cursor.isOf(site))) return site;

        Table table = shard.partitions().knownTables().tables().stream()
                .map(KnownTables.Entry::table)
                .filter(each -> each.name().equals(query.table()))
                .findFirst()
                .orElse(null);
        long origin = shard.partitions().origin();
        boolean isBehind = cursors.stream().anyMatch(cursor -> cursor.isOf(origin) && !map.knows(cursor.feed()));
        if (isBehind && !shard.partitions().isAlone()
                || site == null && table != null && !table.changes().isOff())
            throw new Refusal(
                    "TRYAGAIN the change feed of table " + query.table() + " is beginning or ending: nothing was done");
        String why = site != null
                ? "the cursor is of an earlier feed of table " + query.table()
                        + ", from before a restore, a recovery, an ADOPT or changes=off" + wayOut(query)
                : whyNone(query.table(), table);
        throw new Refusal((cursors.isEmpty() ? "ERR " : "CURSORLOST ") + why);
    }

    private static String whyNone(String name, @Nullable Table table) {
        if (table == null) return "there is no table '" + name + "': TABLE LIST lists all tables";
        if (table.quorum().isPresent())
            return "table " + name
                    + " has no leaders, so it cannot have a change feed: merges destroy the history of a key";
        if (table.spread().isSalted()) return "table " + name + " has salt, so it cannot have a change feed";
        return "table " + name + " has no change feed: TABLE ALTER " + name + " changes=24h turns it on";
    }

    private static String wayOut(Query query) {
        return ": take a cursor with CHANGES " + query.table()
                + " NOW, read the table again, and go on from that cursor";
    }

    // ---- The end of a reader ----

    @Override
    public void answer(Reader reader, Batch batch) {
        if (!reader.isAllowed.getAsBoolean()) {
            refuse(reader, "NOPERM the user has lost the right to read these changes");
            return;
        }
        Batch shown = readsAll.test(reader.connection) ? batch : batch.before(Event::namesPrefixes);
        if (shown.events().isEmpty() && !batch.events().isEmpty()) {
            refuse(
                    reader,
                    "NOPERM the next change is a flush that names gathered prefixes, which needs read access to all"
                            + " keys (%R~*). To go on without that right" + wayOut(reader.query));
            return;
        }
        if (!shown.events().isEmpty())
            noteDelay(reader.site.number(), shown.events().getFirst());
        if (byConnection.remove(reader.connection, reader))
            reader.reply.complete(() -> Replies.of(reader.site, reader.query.selection(), shown, types));
    }

    private void noteDelay(int feed, Event first) {
        long now = shard.env().monotonicNanos();
        var delay = new Delay(
                Math.max(
                        0,
                        shard.env().wallMillis()
                                - HybridTime.millis(first.place().stamp())),
                now);
        delays.merge(
                feed,
                delay,
                (last, _) -> last.millis() > delay.millis() && now - last.atNanos() < DELAY_NANOS ? last : delay);
    }

    @Override
    public void lose(Reader reader) {
        Site now = shard.partitions().feeds().find(reader.site.number());
        String table = reader.query.table();
        refuse(
                reader,
                now == null
                        ? "CURSORLOST the change feed of table " + table + " has ended, or begun anew"
                                + wayOut(reader.query)
                        : "CURSORLOST changes behind the cursor were deleted, because table " + table + " has "
                                + String.join(" ", now.retention().words()) + wayOut(reader.query));
    }

    @Override
    public void refuse(Reader reader, String error) {
        if (byConnection.remove(reader.connection, reader)) reader.reply.complete(Reply.error(error));
    }

    private Audience audienceOf(Reader reader) {
        return Objects.requireNonNull(audiences.get(reader.site.number()));
    }

    void forget(Connection connection) {
        Reader reader = byConnection.remove(connection);
        if (reader != null) audienceOf(reader).remove(reader);
    }

    /// @param error null to answer as at the end of the reader's time
    void interrupt(Connection connection, @Nullable String error) {
        Reader reader = byConnection.get(connection);
        if (reader == null) return;
        audienceOf(reader).remove(reader);
        if (error == null) audienceOf(reader).endWait(reader);
        else refuse(reader, error);
    }

    void stopped() {
        for (Connection connection : List.copyOf(byConnection.keySet()))
            interrupt(connection, "CLUSTERDOWN nothing was done, this node has stopped");
    }

    // ---- Input ----

    void receive(FeedMessage.Answer answer) {
        Reading reading = questions.get(answer.id());
        if (reading != null) reading.receive(answer);
    }

    void receive(FeedMessage.News news) {
        Audience audience = audiences.get(news.feed());
        if (audience != null) audience.news(news.stamp());
    }

    void tick() {
        // A reply may start its client's next request.
        for (Audience audience : List.copyOf(audiences.values())) audience.tick();
        audiences.values().removeIf(Audience::isEmpty);
        long now = shard.env().monotonicNanos();
        delays.values().removeIf(delay -> now - delay.atNanos() > DELAY_NANOS);
    }

    /// See [ChangeFeeds.Figures#delayMillis].
    long delayMillis(int feed) {
        Audience audience = audiences.get(feed);
        Delay delay = delays.get(feed);
        return Math.max(audience == null ? 0 : audience.stalledNanos() / 1_000_000, delay == null ? 0 : delay.millis());
    }
}
