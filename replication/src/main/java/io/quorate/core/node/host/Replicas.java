package io.quorate.core.node.host;

import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.DiskState;
import io.quorate.core.commitlog.LogRecord;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.Distances;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.CommitLogJournal;
import io.quorate.core.log.Confirmations;
import io.quorate.core.log.LeaseClock;
import io.quorate.core.log.LeaseTerms;
import io.quorate.core.log.Message;
import io.quorate.core.log.MessageCodec;
import io.quorate.core.log.Peers;
import io.quorate.core.log.Reception;
import io.quorate.core.log.ReplicaPorts;
import io.quorate.core.log.ShardMessage;
import io.quorate.core.log.Supply;
import io.quorate.core.node.transport.NodeEnv;
import io.quorate.core.node.transport.Outbox;
import io.quorate.core.node.transport.ShardNumber;
import io.quorate.core.partition.PartitionTable;
import io.quorate.core.quorum.QuorumCodec;
import io.quorate.core.quorum.QuorumConfig;
import io.quorate.core.quorum.QuorumMessage;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A shard's copies of partitions, over one commit log.
///
/// All methods are called on one thread, and none blocks. Input is gathered into turns. At the end of a turn, the
/// commit log writes once for all partitions, and each peer with new messages is sent one frame.
public final class Replicas {
    /// Kind of the messages between copies without a leader.
    private static final int LEADERLESS = 127;

    /// Longest delay before a record is synced for which no client waits.
    private static final long BACKGROUND_SYNC_NANOS = 1_000_000_000;

    /// Every so many ticks all partitions are asked to tick, and else those that are not at rest.
    private static final int TICKS_FOR_ALL = 20;

    /// Longest delay before other copies learn of something for which no client waits, such as a commit offset. Under
    /// load, the next entry usually carries it.
    private static final long TELL_UNTOLD_NANOS = 20_000_000;

    /// A leader that spares some nodes asks them once the others have been silent for one or two times this long.
    private static final long SPARING_NANOS = 2_000_000;

    private final NodeEnv env;
    private final HostedReplica.Maker<?> maker;
    private final CommitLog log;
    private final Outbox outbox;
    private final ProcessId self;
    private final ShardId shard;
    private final Confirmations confirmations;
    private final Relays relays;
    private final FullDisks disks;
    private final PartitionTable<Hosted> partitions = new PartitionTable<>();
    private final Map<Reception, Long> ignored = new EnumMap<>(Reception.class);

    private final LogProgress progress = new LogProgress();
    private final SyncTimes syncTimes = new SyncTimes();
    private final LongSupplier nowNanos;

    /// Partitions with input in this turn.
    private final PartitionSet touched = new PartitionSet();
    /// Partitions whose other copies have yet to learn something, see [Hosted#hasUntold()].
    private final PartitionSet untold = new PartitionSet();

    /// Partitions for which time matters, see [Hosted#isAtRest()].
    private final PartitionSet restless = new PartitionSet();
    private int tickCount;
    private boolean isLookDue;

    private Runnable turnEnded = () -> {};
    private BooleanSupplier isOverrun = () -> false;
    /// Components that send messages in the same frames, by the code of their kind.
    private final Map<Integer, PeerService> passengers = new TreeMap<>();

    private LeaderlessCopy.Maker leaderlessMaker = ports -> {
        throw new IllegalStateException("partition " + ports.partition() + " has no leader, which is not hosted here");
    };
    private Predicate<NodeId> isReachable = _ -> true;
    /// Judgements of this turn: each takes about as long as a write.
    private final Map<NodeId, Boolean> reached = new TreeMap<>();

    private Predicate<NodeId> isGone = _ -> false;
    private QuorumConfig quorumConfig = QuorumConfig.DEFAULT;
    private Supplier<OptionalLong> skewMillis = OptionalLong::empty;

    private Distances distances = Distances.NONE;
    private boolean isRecovered;
    private boolean isTurnDue;
    private boolean isSyncDue;
    private boolean isTellingDue;

    /// A process that has yet to read its commit log: see [#recover].
    ///
    /// @param log creates the commit log, which reports to the given listener
    public Replicas(
            ProcessId self,
            int shardNumber,
            NodeEnv env,
            LeaseTerms leaseTerms,
            Rules rules,
            HostedReplica.Maker<?> maker,
            Function<CommitLog.Listener, CommitLog> log) {
        this.self = self;
        shard = new ShardId(self.node(), shardNumber);
        this.env = env;
        this.maker = maker;
        nowNanos = env::monotonicNanos;
        this.log = log.apply(new LogListener());
        this.outbox = new Outbox(shard, env, rules);
        // The wall clock may be set, forwards and back. So it never times a grant, and only shortens a held lease.
        LongSupplier clock = rules.hold(Rule.LEASE_IS_MONOTONIC) ? env::monotonicNanos : () -> env.wallMicros() * 1_000;
        confirmations =
                new Confirmations(self, this::send, leaseTerms, clock, new LeaseClock(clock, env::wallMicros), rules);
        disks = new FullDisks(this, env, node -> isReachable.test(node));
        relays = new Relays(self.node(), this, node -> isReachable.test(node));
    }

    private void send(NodeId peer, ShardMessage message) {
        MessageCodec.encode(message, outbox.urgentlyTo(shard.on(peer)));
    }

    /// This shard. Its replicas talk only to the shards of the same number.
    public ShardId shard() {
        return shard;
    }

    public FullDisks disks() {
        return disks;
    }

    public Outbox outbox() {
        return outbox;
    }

    public Distances distances() {
        return distances;
    }

    /// Takes newer regions and round trips.
    public void distances(Distances newer) {
        distances = newer;
    }

    /// Sets the maker of copies without a leader. Called before [#recover].
    public void onLeaderless(LeaderlessCopy.Maker own) {
        leaderlessMaker = own;
    }

    /// Sets the judgement on whether a node has left for good.
    public void goneIf(Predicate<NodeId> judge) {
        isGone = judge;
    }

    /// Sets the times of copies without a leader, and the source of this node's clock error.
    public void timed(QuorumConfig config, Supplier<OptionalLong> skew) {
        quorumConfig = config;
        skewMillis = skew;
    }

    /// Sets the judgement on whether a node can be reached.
    public void reachedIf(Predicate<NodeId> judge) {
        isReachable = judge;
    }

    /// Sets a task to run at the end of each turn.
    public void onTurnEnded(Runnable then) {
        turnEnded = then;
    }

    /// Adds a passenger, whose messages travel in the same frames.
    ///
    /// @throws IllegalStateException if another passenger has the same kind
    public PeerChannel carry(PeerService aboard) {
        int kind = aboard.kind().code();
        if (passengers.putIfAbsent(kind, aboard) != null) {
            throw new IllegalStateException("two passengers of the kind " + aboard.kind());
        }
        return (to, message) -> {
            ByteSink frame = outbox.to(to);
            frame.putByte(kind);
            int lengthAt = frame.size();
            frame.putInt(0);
            message.accept(frame);
            frame.setInt(lengthAt, frame.size() - lengthAt - Integer.BYTES);
            endTurnSoon();
        };
    }

    // ---- Start ----

    /// Restores all partitions from the commit log, and starts.
    ///
    /// @param records all records of the log, in order
    public void recover(Iterator<LogRecord> records) {
        while (records.hasNext()) {
            LogRecord carrier = records.next();
            host(carrier.partition()).recover(carrier);
            // After a process was killed, its written records can be read before they are durable.
            progress.recorded(carrier.partition(), carrier.lsn());
        }
        partitions().values().forEach(Hosted::recovered);
        isRecovered = true;
        partitions().keySet().forEach(touched::add);
        env.scheduleTick(Peers.TICK_NANOS, this::tick);
        endTurnSoon();
    }

    /// A partition on this node, created if necessary.
    ///
    /// A message may arrive before the metadata that assigns the partition to this node; to refuse it could cost a
    /// needed vote.
    public Hosted host(int partition) {
        Hosted known = find(partition);
        if (known != null) return known;
        return PartitionId.of(partition).isLeaderless() ? makeLeaderless(partition) : make(partition, maker);
    }

    private Hosted makeLeaderless(int partition) {
        LeaderlessCopy made = leaderlessMaker.make(new LeaderlessPorts() {
            @Override
            public ProcessId self() {
                return self;
            }

            @Override
            public int partition() {
                return partition;
            }

            @Override
            public void send(NodeId to, QuorumMessage message) {
                Replicas.this.send(partition, to, message, false);
            }

            @Override
            public void sendPatiently(NodeId to, QuorumMessage message) {
                Replicas.this.send(partition, to, message, true);
            }

            @Override
            public boolean isReachable(NodeId node) {
                return isReached(node);
            }

            @Override
            public boolean isGone(NodeId node) {
                return isGone.test(node);
            }

            @Override
            public Distances distances() {
                return distances;
            }

            @Override
            public QuorumConfig config() {
                return quorumConfig;
            }

            @Override
            public OptionalLong skewMillis() {
                return skewMillis.get();
            }

            @Override
            public void touch() {
                progress.recorded(partition, log.appendedLsn());
                Replicas.this.touch(partition);
            }
        });
        partitions.put(partition, made);
        if (isRecovered) made.recovered();
        return made;
    }

    private boolean isReached(NodeId node) {
        Boolean known = reached.get(node);
        if (known != null) return known;
        boolean is = isReachable.test(node);
        reached.put(node, is);
        endTurnSoon();
        return is;
    }

    private void send(int partition, NodeId to, QuorumMessage message, boolean isPatient) {
        if (!distances.isLocal(to) && message instanceof QuorumMessage.Question)
            relays.send(to, partition, sink -> put(partition, message, sink));
        else put(partition, message, isPatient ? outbox.patientlyTo(shard.on(to)) : outbox.to(shard.on(to)));
        endTurnSoon();
    }

    private static void put(int partition, QuorumMessage message, ByteSink frame) {
        frame.putByte(LEADERLESS);
        int lengthAt = frame.size();
        frame.putInt(0);
        frame.putVarint(partition);
        QuorumCodec.encode(message, frame);
        frame.setInt(lengthAt, frame.size() - lengthAt - Integer.BYTES);
    }

    /// Forgets a copy without a leader of which nothing is left.
    public void forget(int partition) {
        partitions.remove(partition);
        progress.forget(partition);
        touched.remove(partition);
        untold.remove(partition);
        restless.remove(partition);
    }

    /// Creates a partition with a maker of its own.
    public <H extends HostedReplica> H make(int partition, HostedReplica.Maker<H> own) {
        LongConsumer recorded = lsn -> {
            progress.recorded(partition, lsn);
            touch(partition);
        };
        // The metadata are small, and failovers wait for them.
        BooleanSupplier overrun = partition == PartitionId.SYSTEM.code() ? () -> false : this::isOverrun;
        var journal = new PartitionJournal(new CommitLogJournal(log, partition), recorded, overrun);

        H made = own.make(new ReplicaPorts(self, partition, confirmations, journal, new PartitionPeers(partition)));
        partitions.put(partition, made);
        return made;
    }

    private final class PartitionPeers implements Peers {
        private final int partition;

        PartitionPeers(int partition) {
            this.partition = partition;
        }

        @Override
        public void send(NodeId peer, Message message) {
            if (message instanceof Message.Chunk && supplyOf(peer) != Supply.ALL) return;
            if (partition == PartitionId.SYSTEM.code()) {
                MessageCodec.encode(partition, message, outbox.urgentlyTo(shard.on(peer)));
            } else if (message instanceof Message.Append && !distances.isLocal(peer)) {
                relays.send(peer, partition, sink -> MessageCodec.encode(partition, message, sink));
            } else {
                MessageCodec.encode(partition, message, outbox.to(shard.on(peer)));
            }
        }

        @Override
        public boolean isReachable(NodeId node) {
            return isReachable.test(node);
        }

        @Override
        public DiskState diskOf(NodeId node) {
            return disks.of(node);
        }

        @Override
        public Supply supplyOf(NodeId node) {
            return disks.supplyOf(partition, node);
        }

        @Override
        public Distances distances() {
            return distances;
        }
    }

    /// A partition on this node; null if there is none.
    public @Nullable Hosted find(int partition) {
        return partitions.get(partition);
    }

    /// The replica of a partition with a leader; null if this node has none.
    public @Nullable HostedReplica replica(int partition) {
        return find(partition) instanceof HostedReplica hosted ? hosted : null;
    }

    /// Calls a function for the replica of each partition with a leader, by number.
    public void forEachReplica(ObjIntConsumer<HostedReplica> each) {
        partitions().forEach((number, partition) -> {
            if (partition instanceof HostedReplica hosted) each.accept(hosted, number);
        });
    }

    /// All partitions on this node, by number.
    public SortedMap<Integer, Hosted> partitions() {
        return partitions.all();
    }

    // ---- Input ----

    /// Takes a frame with messages of replicas and passengers only.
    public void receive(NodeId from, byte[] frame) {
        var source = new ByteSource(frame);
        ShardNumber numbers = ShardNumber.take(source);
        if (numbers.to() != shard.number()) {
            ignoreFrame();
            return;
        }
        var sender = new ShardId(from, numbers.from());
        while (source.remaining() > 0) receiveNext(sender, source);
        endTurnSoon();
    }

    /// Counts a frame for a shard that this node does not have.
    public void ignoreFrame() {
        count(Reception.NO_SUCH_SHARD);
    }

    /// Takes the next message of a frame.
    public void receiveNext(ShardId sender, ByteSource frame) {
        if (frame.peekByte() >= MessageKind.FIRST_CODE) {
            PeerService passenger = passengers.get(frame.getByte());
            ByteSource message = frame.slice(frame.getInt());
            if (passenger != null) passenger.receive(sender, message);
            else count(Reception.UNKNOWN_KIND);
            return;
        }
        NodeId from = sender.node();
        int kind = frame.getByte();
        ByteSource message = frame.slice(frame.getInt());
        if (MessageCodec.isBetweenShards(kind)) {
            confirmations.receive(from, MessageCodec.decodeBetweenShards(kind, message));
            return;
        }
        int partition = MessageCodec.partition(message);
        if (kind == LEADERLESS) {
            Hosted copy = find(partition);
            count(copy == null ? Reception.NO_COPY : copy.receive(from, kind, message));
            return;
        }
        touch(partition);
        count(host(partition).receive(from, kind, message));
    }

    private void count(Reception reception) {
        if (reception != Reception.TAKEN) ignored.merge(reception, 1L, Long::sum);
    }

    /// Number of messages that replicas have ignored since the start, by reason (a frame for another shard counts
    /// as one); none for a reason that never occurred.
    public Map<Reception, Long> ignored() {
        return Collections.unmodifiableMap(ignored);
    }

    /// Takes a decision of the control plane about a partition, from committed metadata only.
    public void assign(int partition, Assignment assignment) {
        touch(partition);
        if (!(host(partition) instanceof HostedReplica hosted)) {
            throw new IllegalStateException("partition " + partition + " has no leader: " + assignment);
        }
        hosted.assign(assignment);
    }

    /// Includes a partition in the current turn, because something was done to it from outside.
    public void touch(int partition) {
        touched.add(partition);
        endTurnSoon();
    }

    private void tick() {
        disks.tick();
        if (++tickCount % TICKS_FOR_ALL == 0) partitions().keySet().forEach(restless::add);
        for (int number : restless.toArray()) {
            Hosted its = find(number);
            if (its == null) continue;
            its.tick();
            touched.add(number);
        }
        confirmations.tick();
        endTurnSoon();
        env.scheduleTick(Peers.TICK_NANOS, this::tick);
    }

    // ---- Recycling ----

    /// LSN of the last record in the commit log.
    public long appendedLsn() {
        return log.appendedLsn();
    }

    /// Sets the source of [#isOverrun()].
    void overrunIf(BooleanSupplier judge) {
        isOverrun = judge;
    }

    /// True while writes have to wait for a round of [Recycling].
    public boolean isOverrun() {
        return isOverrun.getAsBoolean();
    }

    /// See [CommitLog#appendedBytes()].
    long appendedBytes() {
        return log.appendedBytes();
    }

    /// Approximate bytes of the commit log behind an LSN.
    long loggedBytesAbove(long lsn) {
        return log.bytesAbove(lsn);
    }

    /// LSN of the oldest record needed to restore all copies after a restart.
    public long oldestNeededLsn() {
        return partitions().values().stream()
                .mapToLong(Hosted::oldestNeededLsn)
                .min()
                .orElse(1);
    }

    /// Lets segments of the commit log be recycled. No record below the LSN is needed any more, and that is noted
    /// where the next recovery finds it.
    public void recycleBelow(long lsn) {
        log.flushedThrough(lsn - 1);
    }

    // ---- Turns ----

    /// Schedules the end of this turn, which sends everything gathered.
    public void endTurnSoon() {
        if (isTurnDue) return;
        isTurnDue = true;
        env.schedule(0, this::endTurn);
    }

    private void endTurn() {
        isTurnDue = false;
        reached.clear();
        // A reply that leaves may bring in the next request at once; that belongs to the next turn.
        for (int number : touched.takeAll()) {
            Hosted its = find(number);
            if (its == null) continue; // forgotten since
            its.endTurn();
            if (its.hasUntold()) untold.add(number);
            if (its.isAtRest()) restless.remove(number);
            else restless.add(number);
        }
        tellUntoldLater();
        turnEnded.run();
        confirmations.endTurn();
        lookLater();
        outbox.flushLocal();
        log.endTurn();
        syncTimes.look(log, nowNanos);
        syncLater();
        relays.flush();
        outbox.flush();
    }

    private void tellUntoldLater() {
        if (isTellingDue || untold.isEmpty()) return;
        isTellingDue = true;
        env.schedule(TELL_UNTOLD_NANOS, () -> {
            isTellingDue = false;
            for (int number : untold.takeAll()) host(number).tellUntold();
            endTurnSoon();
        });
    }

    private void lookLater() {
        if (isLookDue || !confirmations.isSparing()) return;
        isLookDue = true;
        env.schedule(SPARING_NANOS, () -> {
            isLookDue = false;
            if (confirmations.look()) endTurnSoon();
            else lookLater();
        });
    }

    private void syncLater() {
        if (isSyncDue || log.appendedLsn() <= log.syncedLsn()) return;
        isSyncDue = true;
        env.schedule(BACKGROUND_SYNC_NANOS, () -> {
            isSyncDue = false;
            log.sync();
            endTurnSoon();
        });
    }

    // ---- The commit log ----

    /// The time in which most of the recent syncs were done; 0 if there were hardly any.
    public long syncNanos() {
        return syncTimes.highNanos(env.monotonicNanos());
    }

    private final class LogListener implements CommitLog.Listener {
        @Override
        public void progressed() {
            syncTimes.look(log, nowNanos);
            for (int number : progress.advance(log.writtenLsn(), log.syncedLsn())) {
                touch(number);
                host(number).logProgressed();
            }
        }

        @Override
        public void roomChanged() {
            env.roomChanged();
            endTurnSoon();
        }

        @Override
        public void failed(String why) {
            env.failed(why);
        }
    }
}
