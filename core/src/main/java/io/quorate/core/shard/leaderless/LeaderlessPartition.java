package io.quorate.core.shard.leaderless;

import static io.quorate.core.control.metadata.Seating.nodes;

import io.quorate.core.command.Reply;
import io.quorate.core.commitlog.LogRecord;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Seat;
import io.quorate.core.control.metadata.Seating;
import io.quorate.core.identity.Distances;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Reception;
import io.quorate.core.merge.Cell;
import io.quorate.core.node.host.Fills;
import io.quorate.core.node.host.LeaderlessCopy;
import io.quorate.core.node.host.LeaderlessPorts;
import io.quorate.core.quorum.DiscardPart;
import io.quorate.core.quorum.Edits;
import io.quorate.core.quorum.FillPace;
import io.quorate.core.quorum.QuorumCodec;
import io.quorate.core.quorum.QuorumConfig;
import io.quorate.core.quorum.QuorumEnv;
import io.quorate.core.quorum.QuorumMessage;
import io.quorate.core.quorum.QuorumReplica;
import io.quorate.core.quorum.Seats;
import io.quorate.core.quorum.Stamps;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.PartitionContext;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.shard.slots.SlotRange;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Conflict;
import io.quorate.core.table.Durability;
import io.quorate.core.table.LeaderlessFigures;
import io.quorate.core.table.Replication;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableFigures;
import io.quorate.core.time.HybridTime;
import io.quorate.core.time.RecentCount;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// A node's copy of a partition without a leader: its rows, and the replica above them.
///
/// The copy belongs to one [Seat] of this node. If the node gets another one, it begins with an empty copy.
public final class LeaderlessPartition implements LeaderlessCopy {
    /// Time between two looks for discards that are too old.
    private static final long EXPIRE_NANOS = 3_600_000_000_000L;
    /// Least time between two ticks of the replica. This copy may be asked to tick a little early.
    private static final long TICK_NANOS_MIN = QuorumReplica.TICK_NANOS * 3 / 4;

    /// Time for which a starting node waits to hear another node's clock. Then it stamps writes by its own.
    private static final long UNCHECKED_NANOS = 2_000_000_000L;

    private static final Reply UNCHECKED = Reply.error(
            "TRYAGAIN nothing was done: this node has just started, and has not compared its clock with another yet");

    private final PartitionContext parts;
    private final SlotMap map;
    private final LeaderlessPorts ports;
    private final SlotRange slots;
    private final Partition partition;
    private final LeaderlessDuties duties;
    private final Runnable ended;
    private final Fills fills;
    private final TableFigures figures = new TableFigures();
    private final RecentCount conflicts = new RecentCount();
    private final RecentCount refusedSiblings = new RecentCount();

    private CellCopy copy;
    private @Nullable QuorumReplica replica;
    private @Nullable Edits edits;
    private Fills.@Nullable Fill fill;
    private @Nullable Seating seating;
    private Optional<Table> table = Optional.empty();
    /// Version of the map in which the table was looked up.
    private long tableVersion = -1;

    /// Number of copies that this process has had.
    private int copyCount;
    private long tickedNanos;
    private long expiredNanos;
    private boolean isRecovered;
    private long recoveredNanos;
    /// True while it is looked up which seat the rows belong to.
    private boolean isLooking;
    /// LSN of the record that has dropped the rows; 0 while there are any.
    private long droppedLsn;

    /// @param ended runs when the partition has ended, and nothing of it is left here
    public LeaderlessPartition(
            SlotRange slots, LeaderlessPorts ports, SlotMap map, Runnable ended, PartitionContext parts, Fills fills) {
        this.fills = fills;

        this.ended = ended;
        this.parts = parts;
        this.map = map;
        this.ports = ports;
        this.slots = slots;

        var log = new LeaderlessLog(ports.partition(), parts, ports::touch, this);
        partition = new Partition(ports.partition(), slots, log, parts);
        copy = newCopy();
        duties = new LeaderlessDuties(map, ports, slots);
    }

    /// The leaderless copy that a partition belongs to; null if the partition has a leader.
    public static @Nullable LeaderlessPartition of(Partition partition) {
        return partition.log() instanceof LeaderlessLog log ? log.owner() : null;
    }

    /// All leaderless copies of a shard.
    static List<LeaderlessPartition> among(Partitions partitions) {
        List<LeaderlessPartition> all = new ArrayList<>();
        for (Partition each : partitions.all()) if (each.log() instanceof LeaderlessLog log) all.add(log.owner());
        return all;
    }

    private CellCopy newCopy() {
        return new CellCopy(partition, parts, this::isSynced);
    }

    public Partition partition() {
        return partition;
    }

    private boolean isSynced() {
        return table().filter(its -> its.durability() == Durability.BUFFERED).isEmpty();
    }

    /// True if this node is the first replica that can be reached: it does what one of them has to do.
    boolean isFirst() {
        return seating != null && duties.isFirst(seating);
    }

    /// The reason why this node must not start a write to the table; null if it may.
    @Nullable
    Reply writeRefusal() {
        ShardEnv env = parts.env();
        if (!env.isClockChecked() && env.monotonicNanos() - recoveredNanos < UNCHECKED_NANOS) return UNCHECKED;
        OptionalLong skew = ports.skewMillis();
        boolean isByClock = table().flatMap(Table::quorum)
                .filter(its -> its.conflict() == Conflict.LWW)
                .isPresent();
        if (skew.isEmpty() || !isByClock) return null;
        long millis = skew.getAsLong();
        return Reply.error("TRYAGAIN nothing was done: the clock of this node is " + Math.abs(millis) + " ms "
                + (millis > 0 ? "ahead of" : "behind") + " the others, and it decides which write is the last: set it"
                + " right, or write through another node");
    }

    Distances distances() {
        return ports.distances();
    }

    /// The node that has this copy.
    NodeId node() {
        return ports.self().node();
    }

    /// The table of the keys; empty while this node does not know it.
    Optional<Table> table() {
        long version = map.version();
        if (tableVersion != version) {
            tableVersion = version;
            table = map.tablesOf(ports.partition()).stream().findFirst();
            takeTime();
        }
        return table;
    }

    /// Advances the clock to the time that the table has brought along.
    private void takeTime() {
        if (replica == null || !parts.rules().hold(Rule.MOVED_TABLE_KEEPS_TIME)) return;
        replica.stampAbove(HybridTime.of(map.floorMillisOf(ports.partition()), 0));
    }

    /// The highest hybrid time of the replica's clock; 0 without a replica.
    public long latestTime() {
        return replica == null ? 0 : replica.latestTime();
    }

    /// The replica; empty while this node has no part in the partition.
    public Optional<QuorumReplica> running() {
        return Optional.ofNullable(replica);
    }

    /// True if this copy carries out clients' requests.
    boolean isReady() {
        return replica != null && replica.isReady() && table().isPresent();
    }

    /// The replica; only where [#isReady()].
    QuorumReplica replica() {
        if (replica == null) throw new IllegalStateException("partition " + ports.partition() + " is not ready");
        return replica;
    }

    /// Makes the changes that clients ask for; only where there is a replica.
    public Edits edits() {
        if (edits == null) throw new IllegalStateException("partition " + ports.partition() + " is not ready");
        return edits;
    }

    // ---- Recovery ----

    @Override
    public void recover(LogRecord record) {
        if (record.lsn() <= partition.rows().newestLsn()) return;
        partition.becomeNewest(record.lsn(), WriteSet.decode(new ByteSource(record.payload())));
    }

    @Override
    public void recovered() {
        isRecovered = true;
        recoveredNanos = parts.env().monotonicNanos();
        if (seating != null) begin(seating);
    }

    // ---- Seats ----

    @Override
    public void seated(Seating now) {
        if (seating != null && seating.version() >= now.version()) return;
        boolean isSame = seating != null && seat(seating).equals(seat(now));
        seating = now;
        if (!isRecovered) return;
        if (!isSame || replica == null) begin(now);
        else replica.seats(seats(now));
    }

    private Seat seat(Seating in) {
        return in.keptBy(ports.self().node()).orElseThrow();
    }

    private static Seats seats(Seating seating) {
        return new Seats(seating.version(), nodes(seating.current()), nodes(seating.next()), nodes(seating.absent()));
    }

    /// Finds out whether the rows belong to this node's seat, and begins with them or without any.
    private void begin(Seating wanted) {
        if (isLooking) return;
        isLooking = true;
        stop();
        long since = seat(wanted).since();
        copy.own(
                cells -> {
                    long known = cells.since();
                    if (known < since) cells.beginAnew(since);
                    return known <= since;
                },
                isOwn -> {
                    isLooking = false;
                    Seating now = seating;
                    if (now == null) return;
                    if (seat(now).since() != since) begin(now);
                    else if (isOwn) start(now); // else the metadata is older than the rows: wait for newer ones
                });
    }

    private void start(Seating now) {
        droppedLsn = 0;
        Rules rules = parts.rules();
        QuorumConfig config = ports.config();
        var stamps = new Stamps(
                Stamps.writer(ports.self(), copyCount++),
                parts.env()::wallMillis,
                config.skewMax().toMillis());
        edits = new Edits(stamps, rules);
        fill = fills.of(ports.partition(), parts.env()::schedule);
        var made = new QuorumReplica(
                ports.self(),
                seats(now),
                slots.first(),
                slots.count(),
                table().map(LeaderlessPartition::readers).orElse(slots.count()),
                table().map(LeaderlessPartition::writers).orElse(1),
                copy,
                stamps,
                new Surroundings(fill),
                config,
                rules);
        replica = made;
        takeTime();
        made.start();
    }

    private void stop() {
        if (replica == null) return;
        replica = null;
        edits = null;
        if (fill != null) fill.close();
        copy.close();
        copy = newCopy();
    }

    static int readers(Table table) {
        return table.quorum().map(Replication.Quorum::r).map(table::replicas).orElse(1);
    }

    static int writers(Table table) {
        return table.quorum().map(Replication.Quorum::w).map(table::replicas).orElse(1);
    }

    @Override
    public void dismiss() {
        seating = null;
        if (isLooking || !isRecovered || droppedLsn > 0) return;
        stop();
        isLooking = true;
        copy.own(
                cells -> {
                    cells.beginAnew(0);
                    return true;
                },
                _ -> {
                    isLooking = false;
                    droppedLsn = partition.rows().newestLsn();
                    Seating now = seating;
                    if (now != null) begin(now); // the node has got a seat again meanwhile
                });
    }

    @Override
    public Optional<OrderedStore.View> view() {
        return isReady() ? Optional.of(new LeaderlessView(parts.env(), this, slots)) : Optional.empty();
    }

    @Override
    public void discards(Optional<RowKey> from, Consumer<DiscardPart> then) {
        copy.own(cells -> cells.discards().part(from), then);
    }

    /// Drops old discards, now and then.
    private void expireDiscards() {
        long now = parts.env().monotonicNanos();
        if (now - expiredNanos < EXPIRE_NANOS || !parts.env().isClockChecked()) return;
        expiredNanos = now;
        copy.own(cells -> cells.discards().expire(parts.env().wallMillis()), isDone -> {
            if (!isDone) expiredNanos -= EXPIRE_NANOS;
        });
    }

    @Override
    public boolean isEnded() {
        if (droppedLsn == 0 || partition.flushedOffset() < droppedLsn) return false;
        ended.run();
        parts.store().clear(partition.number(), outcome -> {
            if (outcome instanceof OrderedStore.Outcome.Failed(String why))
                parts.feed().broken(why);
        });
        return true;
    }

    // ---- Input ----

    @Override
    public Reception receive(NodeId from, int kind, ByteSource message) {
        QuorumReplica its = replica;
        if (its == null) return Reception.NO_COPY;
        // An answer may take a stamp. The message counts as lost; a heartbeat of its sender is due.
        if (!parts.env().isClockChecked()) return Reception.TAKEN;
        its.receive(from, QuorumCodec.decode(message));
        return Reception.TAKEN;
    }

    @Override
    public void tick() {
        copy.retry();
        QuorumReplica its = replica;
        long now = parts.env().monotonicNanos();
        if (its == null || now - tickedNanos < TICK_NANOS_MIN) return;
        tickedNanos = now;
        table().ifPresent(table -> its.terms(readers(table), writers(table)));
        its.tick();
        expireDiscards();
        if (seating != null && parts.env().isClockChecked())
            duties.tick(its, seating, parts.env().wallMillis());
    }

    @Override
    public void logProgressed() {
        copy.progressed();
    }

    @Override
    public void endTurn() {
        parts.feed().settled(partition);
    }

    // ---- The store and the commit log ----

    @Override
    public long storedOffset() {
        return partition.rows().appliedLsn();
    }

    @Override
    public long oldestNeededLsn() {
        boolean isAllFlushed = partition.rows().newestLsn() <= partition.flushedOffset();
        return isAllFlushed ? parts.log().appendedLsn() + 1 : partition.flushedOffset() + 1;
    }

    @Override
    public LongConsumer beginFlush() {
        long stored = storedOffset();
        return _ -> partition.flushed(stored);
    }

    // ---- Reports ----

    /// Measurements of the requests that this node has carried out.
    TableFigures figures() {
        return figures;
    }

    /// Counts an answer `-CONFLICT`.
    void conflicted() {
        conflicts.add(parts.env().monotonicNanos());
    }

    /// Counts a write that would have left too many or too large concurrent values.
    void siblingRefused() {
        refusedSiblings.add(parts.env().monotonicNanos());
    }

    @Override
    public void measured(String name, TableFigures into) {
        if (table().filter(its -> its.name().equals(name)).isEmpty()) return;
        into.add(figures);
        var state = new LeaderlessFigures();
        if (replica != null) replica.measured(state);
        long now = parts.env().monotonicNanos();
        state.events(LeaderlessFigures.Event.CONFLICT, conflicts, now);
        state.events(LeaderlessFigures.Event.SIBLING_REFUSED, refusedSiblings, now);
        into.add(state);
    }

    @Override
    public List<Change> done() {
        List<Change> done = new ArrayList<>(duties.done());
        Seating now = seating;
        QuorumReplica its = replica;
        if (now == null || its == null) return done;
        NodeId self = ports.self().node();
        if (now.mustFill(self) && !now.filled().contains(self) && its.isFilled(now.version())) {
            done.add(new Change.SeatFilled(PartitionId.of(ports.partition()), now.version(), self));
        }
        if (now.mustHandOver(self) && its.hasHandedOver(now.version()))
            done.add(new Change.HandedOver(PartitionId.of(ports.partition()), now.version(), self));
        return done;
    }

    private final class Surroundings implements QuorumEnv {
        private final FillPace fillPace;

        Surroundings(FillPace fillPace) {
            this.fillPace = fillPace;
        }

        @Override
        public Distances distances() {
            return ports.distances();
        }

        @Override
        public FillPace fillPace() {
            return fillPace;
        }

        @Override
        public long monotonicNanos() {
            return parts.env().monotonicNanos();
        }

        @Override
        public long wallMillis() {
            return parts.env().wallMillis();
        }

        @Override
        public boolean isClockChecked() {
            return parts.env().isClockChecked();
        }

        @Override
        public void schedule(long delayNanos, Runnable task) {
            parts.env().schedule(delayNanos, task);
        }

        @Override
        public boolean isReachable(NodeId node) {
            return ports.isReachable(node);
        }

        @Override
        public boolean isGone(NodeId node) {
            return ports.isGone(node);
        }

        @Override
        public Optional<String> whyNoTime() {
            return map.whyNoTime(ports.partition(), ports.self());
        }

        @Override
        public void wrote(RowKey row, Cell cell) {
            parts.witnesses().wrote(row, cell);
        }

        @Override
        public void send(NodeId to, QuorumMessage message) {
            ports.send(to, message);
        }

        @Override
        public void sendPatiently(NodeId to, QuorumMessage message) {
            ports.sendPatiently(to, message);
        }
    }
}
