package io.quorate.core.bulk;

import io.quorate.core.command.Bounds;
import io.quorate.core.command.Caller;
import io.quorate.core.command.Course;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Layout;
import io.quorate.core.command.NamedValues;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.partition.GatheredKeys;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.store.Transaction;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Replication;
import io.quorate.core.table.Table;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// `BULK PLAN`: finds the partitions of a selection, and asks each leader for the position that a copy must have.
public final class Planning implements Course {
    /// The name of the command that a leader is asked.
    public static final String POSITION = "bulk|position";
    /// The name of the command that has a node take a cut. Its reply is the id and the time.
    public static final String CUT = "takecut";

    /// The number of keys of a partition whose leader is not asked.
    private static final long UNKNOWN = -1;

    private final KnownTables known;
    private final IntFunction<List<Copy>> copies;
    private final Predicate<Caller> seesPrefixes;
    private final Selection selection;
    private final boolean isEventual;
    private final List<KnownTables.Entry> tables;
    private final List<Layout.Area> areas;
    /// The index of the tables that the plan is about.
    private final long index;

    /// The keys between the bounds of the option `RANGE`; empty if there are none.
    private Optional<KeySpan> bounds = Optional.of(KeySpan.ALL);

    /// Null while a cut is still to be taken.
    private Token.@Nullable Cut cut = Token.Cut.NONE;

    /// True if the tokens may name gathered prefixes.
    private boolean namesPrefixes;

    /// A node that has a copy of a partition.
    ///
    /// @param address `host:port` of its plain port, or of its TLS port if it has no other
    /// @param tlsAddress `host:port` of its TLS port; empty if it has none
    public record Copy(String address, String zone, String tlsAddress) {}

    /// @param arguments `BULK PLAN` and options
    /// @param copies the copies of a partition, its leader's first
    /// @param seesPrefixes true for a caller who may learn the gathered prefixes
    /// @throws Refusal if the arguments are malformed, or a table is unknown or not served
    public Planning(
            byte[][] arguments, KnownTables known, IntFunction<List<Copy>> copies, Predicate<Caller> seesPrefixes) {
        this.seesPrefixes = seesPrefixes;
        this.known = known;
        this.copies = copies;
        String table = "";
        byte[] pattern = Selection.ANY;
        boolean eventual = false;
        Token earlier = null;
        for (var words = new Words(arguments, 2); words.hasNext(); ) {
            switch (words.option()) {
                case "TABLE" -> table = existing(Errors.quoted(words.next()), known);
                case "MATCH" -> pattern = words.next();
                case "RANGE" -> bounds = Bounds.between(Bounds.checked(words.next()), Bounds.checked(words.next()));
                case "EVENTUAL" -> eventual = true;
                case "SNAPSHOT" -> cut = null;
                case "ASOF" -> earlier = Token.decode(words.next());
                default -> throw new Refusal(Errors.SYNTAX);
            }
        }
        selection = new Selection(table, pattern);
        isEventual = eventual;
        tables = known.selected(selection);
        refuseUnserved();
        index = earlier == null ? known.index() : earlier.index();
        if (earlier != null) share(earlier);
        if (needsCuts()) refuseWithoutCut();
        int slot = selection.onlySlot();
        areas = known.areas().stream()
                .filter(area -> (slot < 0 || area.has(slot))
                        && !tablesOf(area).isEmpty()
                        && spanOf(area).isPresent())
                .toList();
    }

    private static String existing(String name, KnownTables known) {
        if (known.tables().stream().anyMatch(entry -> entry.name().equals(name))) return name;
        throw new Refusal("ERR there is no table '" + name + "': TABLE LIST lists all tables");
    }

    /// Takes over the cut of an earlier plan.
    private void share(Token earlier) {
        if (cut == null || !earlier.hasCut())
            throw new Refusal("ERR ASOF takes a token of BULK PLAN ... SNAPSHOT, and stands in place of SNAPSHOT");
        known.check(earlier);
        for (KnownTables.Entry entry : known.deciding(selection)) {
            if (entry.version() > index)
                throw new Refusal(
                        "ERR table '" + entry.name() + "' was created or altered since the snapshot: take another one");
        }
        if (known.areas().stream()
                .anyMatch(area -> !tablesOf(area).isEmpty() && known.spanVersion(area.partition()) > index)) {
            throw new Refusal("ERR partitions have split or merged since the snapshot: take another one");
        }
        cut = earlier.cut();
    }

    /// True if the plan is about a snapshot.
    public boolean needsCuts() {
        return !Token.Cut.NONE.equals(cut);
    }

    private void refuseWithoutCut() {
        if (isEventual) throw new Refusal("ERR a snapshot and EVENTUAL exclude each other");
        for (KnownTables.Entry entry : tables) {
            if (entry.table().quorum().isEmpty()) continue;
            throw new Refusal("ERR table '" + entry.name()
                    + "' has no leaders, and so no snapshot: read it without one, or choose other keys");
        }
    }

    private void refuseUnserved() {
        for (KnownTables.Entry entry : known.deciding(selection)) {
            if (!entry.isClosing()) continue;
            throw new Refusal("TRYAGAIN table " + entry.name() + " is being created, moved or dropped");
        }
        for (KnownTables.Entry entry : tables) {
            if (entry.table().spread().isSalted()) {
                throw new Refusal(
                        "ERR table '" + entry.name()
                                + "' has salt, and bulk reads cannot join the parts of its keys: choose other keys, and read these with SCAN");
            }
            if (entry.table().quorum().isPresent() && !bounds.equals(Optional.of(KeySpan.ALL))) {
                throw new Refusal("ERR table '" + entry.name() + "' has no leaders, and so no RANGE");
            }
            if (entry.placement() != KnownTables.NOWHERE) continue;
            throw new Refusal("ERR table '" + entry.name() + "' has no leaders, and a single node cannot serve it");
        }
    }

    /// The keys of a partition that are to be read; empty if it has none.
    private Optional<KeySpan> spanOf(Layout.Area area) {
        return bounds.flatMap(its -> known.spanOf(area).within(its.from(), its.to()))
                .filter(span -> selection.narrowed(span).isPresent());
    }

    private List<KnownTables.Entry> tablesOf(Layout.Area area) {
        return tables.stream().filter(entry -> entry.isIn(area.partition())).toList();
    }

    /// Carries out `BULK POSITION`: the newest offset of the partition, and its number of keys. The reply leaves once
    /// that offset is committed.
    public static Reply position(Execution execution) {
        Transaction transaction = execution.transaction();
        transaction.seeAll();
        return Reply.array(List.of(Reply.integer(transaction.seenLsn()), Reply.integer(transaction.keyCount(0))));
    }

    /// The plan of a single node, which has the only partition itself.
    ///
    /// @param cutter takes a cut with an id
    public Reply alone(Execution execution, LongConsumer cutter) {
        if (cut == null) {
            long id = execution.random() | 1;
            cut = new Token.Cut(id, execution.transaction().time());
            execution.effect(() -> cutter.accept(id));
        }
        return plan(isEventual ? List.of() : List.of(position(execution)));
    }

    @Override
    public void begin(Caller caller) {
        namesPrefixes = seesPrefixes.test(caller);
    }

    @Override
    public Pace pace() {
        return Pace.ROUNDS;
    }

    @Override
    public Step next(List<Reply> replies) {
        for (Reply reply : replies) if (reply instanceof Reply.Error) return new Step.Answer(reply);
        if (needsCuts() && !namesPrefixes && areas.stream().anyMatch(this::isGathering)) {
            return new Step.Answer(Reply.error("TRYAGAIN keys are being gathered or released, and a snapshot meanwhile"
                    + " needs read access to all keys (%R~*)"));
        }
        if (cut == null && replies.isEmpty()) {
            // Any leader takes the cut. It knows which partitions there are.
            Layout.Area any =
                    known.areas().stream().filter(this::isAsked).findFirst().orElseThrow();
            byte[][] request = {ascii(CUT), ascii(Long.toString(index))};
            return new Step.Ask(List.of(new Part(any.partition(), request)));
        }
        if (cut == null) {
            List<Reply> both = ((Reply.Array) replies.getFirst()).elements();
            cut = new Token.Cut(numberOf(both.getFirst()), numberOf(both.getLast()));
            return next(List.of());
        }
        List<Part> parts =
                areas.stream().filter(this::isAsked).map(this::question).toList();
        return replies.size() == parts.size() ? new Step.Answer(plan(replies)) : new Step.Ask(parts);
    }

    private boolean isGathering(Layout.Area area) {
        return known.sideOf(area.partition()).keys().isChanging();
    }

    private boolean isAsked(Layout.Area area) {
        return !isEventual && !PartitionId.of(area.partition()).isLeaderless();
    }

    private Part question(Layout.Area area) {
        return new Part(
                area.partition(),
                new byte[][] {ascii("BULK"), ascii("POSITION"), token(area).encoded()});
    }

    private Token token(Layout.Area area) {
        long tableCount = known.unchangedCount(selection, area.partition(), index);
        KeySpan span = spanOf(area).orElseThrow();
        boolean isOrdered = !needsCuts()
                && !span.equals(known.spanOf(area))
                && !selection.table().isEmpty()
                && tables.getFirst().table().placement().isRanged();
        // The bounds of a range are keys, which the user may read only if they begin as the pattern does.
        if (tablesOf(area).getFirst().table().placement().isRanged())
            span = selection.narrowed(span).orElseThrow();
        return new Token(
                known.origin(),
                index,
                area.partition(),
                tableCount,
                0,
                isEventual,
                selection,
                Objects.requireNonNull(cut),
                span,
                known.spanVersion(area.partition()),
                isOrdered,
                sideOf(area));
    }

    private GatheredKeys.Side sideOf(Layout.Area area) {
        GatheredKeys.Side side = known.sideOf(area.partition());
        if (!needsCuts() || side.keys().isEmpty()) return GatheredKeys.Side.ALL;
        return namesPrefixes ? side : Token.unnamed(side.keys().version(), side.isCommon());
    }

    /// A common partition has a token of its own only in a snapshot. Otherwise keys may come and go during the read, so
    /// each token covers its slots wherever they are: see [NameCursor].
    ///
    /// @param positions the replies of the partitions that were asked
    private Reply plan(List<Reply> positions) {
        record Found(Layout.Area area, long position, long keyCount) {}
        Iterator<Reply> next = positions.iterator();
        List<Found> listed = new ArrayList<>();
        Map<Integer, Long> gatheredCounts = new TreeMap<>();
        for (Layout.Area area : areas) {
            List<Reply> both = isAsked(area)
                    ? ((Reply.Array) next.next()).elements()
                    : List.of(Reply.integer(0), Reply.integer(UNKNOWN));
            var found = new Found(area, numberOf(both.getFirst()), numberOf(both.getLast()));
            if (needsCuts() || !known.isCommon(area.partition())) listed.add(found);
            else gatheredCounts.put(PartitionId.of(area.partition()).placement(), Math.max(0, found.keyCount()));
        }
        List<Reply> partitions = new ArrayList<>();
        for (Found each : listed) {
            long gathered = gatheredCounts.getOrDefault(
                    PartitionId.of(each.area().partition()).placement(), 0L);
            // Rounded up, because clients pass over a partition without keys.
            long share = Math.ceilDiv(gathered * each.area().slotCount(), HashSlot.COUNT);
            partitions.add(partition(each.area(), each.position(), each.keyCount() + share));
        }
        return Reply.array(partitions);
    }

    private static long numberOf(Reply reply) {
        if (reply instanceof Reply.Int(long number)) return number;
        throw new IllegalStateException("a position that is " + reply);
    }

    private Reply partition(Layout.Area area, long position, long keyCount) {
        int slot = selection.onlySlot();
        List<Reply> nodes = new ArrayList<>();
        for (Copy copy : copies.apply(area.partition())) {
            nodes.add(Reply.array(
                    List.of(Reply.bulk(copy.address()), Reply.bulk(copy.zone()), Reply.bulk(copy.tlsAddress()))));
        }
        return new NamedValues()
                .with("partition", area.partition())
                .with("first-slot", slot < 0 ? area.firstSlot() : slot)
                .with("last-slot", slot < 0 ? area.lastSlot() : slot)
                .with("keys", keyCount)
                .with("position", position)
                .with("level", levelOf(tablesOf(area)).map(Reply::bulk).orElse(Reply.NULL))
                .with("copies", Reply.array(nodes))
                .with("token", token(area).at(position).encoded())
                .reply();
    }

    /// The level at which a read of one key sees as much as a page; empty if only a transaction does, at the leader.
    private Optional<String> levelOf(List<KnownTables.Entry> its) {
        Table first = its.getFirst().table();
        if (first.quorum().isPresent()) {
            int count = replicasToRead(first, isEventual);
            return Optional.of(count == 1 ? "one" : count <= first.placement().n() / 2 + 1 ? "quorum" : "all");
        }
        if (isEventual) return Optional.of("eventual");
        boolean isLeaderEnough = its.stream().anyMatch(entry -> entry.table().ack() == Ack.LEADER);
        return isLeaderEnough ? Optional.empty() : Optional.of("linearizable");
    }

    /// Number of replicas that answer for a page of a table without leaders: so many that one has each write that
    /// was acknowledged by `w` of them.
    public static int replicasToRead(Table table, boolean isEventual) {
        if (isEventual) return 1;
        Replication.Quorum options = table.quorum().orElseThrow();
        return Math.max(table.replicas(options.r()), table.placement().n() - table.replicas(options.w()) + 1);
    }

    private static byte[] ascii(String word) {
        return word.getBytes(StandardCharsets.US_ASCII);
    }
}
