package io.quorate.core.node;

import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.LogRecord;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.Distances;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.membership.Membership;
import io.quorate.core.membership.MembershipCodec;
import io.quorate.core.membership.MembershipMessage;
import io.quorate.core.membership.PeerClocks;
import io.quorate.core.node.admin.LibraryRequests;
import io.quorate.core.node.admin.MemberRequests;
import io.quorate.core.node.admin.TableRequests;
import io.quorate.core.node.admin.UserRequests;
import io.quorate.core.node.host.HostedReplica;
import io.quorate.core.node.host.LeaderlessCopy;
import io.quorate.core.node.host.Recycling;
import io.quorate.core.node.host.Replicas;
import io.quorate.core.node.metadata.NodeSetup;
import io.quorate.core.node.metadata.SystemPartition;
import io.quorate.core.node.transport.ControlCodec;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.node.transport.Detours;
import io.quorate.core.node.transport.NodeEnv;
import io.quorate.core.node.transport.ShardNumber;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// One shard of a process in a cluster: its replicas, and its part in the control plane. The first shard also has the
/// [Steward] of the node, and briefs the others. Methods that say "first shard" throw on any other.
///
/// All methods are called on one thread, and none blocks.
///
/// ```
/// frame:    | shard number | message | message | ...
/// message:  | kind u8 | length u32 | ...
/// ```
///
/// Kinds below 128 are messages of replicas ([io.quorate.core.log.MessageCodec]), kinds from 130 on those of a
/// [PeerService]; 252 is a [ShardNumber], 253 a frame on a detour ([Detours]).
public final class Node {
    private static final int MEMBERSHIP = 128;
    private static final int CONTROL = 129;
    /// Size of a heartbeat in a small cluster.
    private static final int HEARTBEAT_BYTES = 128;

    private final NodeEnv env;
    private final NodeSetup setup;
    private final NodeId self;
    private final LocalShards shards;
    private final Rules rules;
    private final Detours detours;
    private final OrderedStore store;
    private final Replicas replicas;
    private final ControlPlane control;
    private final Recycling recycling;
    private final DiskHandOvers diskHandOvers;

    /// Null on all shards but the first.
    private final @Nullable Steward steward;

    private ClusterSight sight;
    private boolean hasBegun;

    /// A shard that has yet to read its commit log: see [#recover].
    ///
    /// @param maker creates the layer above each replica, except for that of `system`
    /// @param log creates the shard's commit log, which reports to the given listener
    /// @param store holds the state of the shard's partitions; on the first shard also that of `system`
    /// @param random draws the election time-outs
    public Node(
            NodeSetup setup,
            NodeEnv env,
            LocalShards shards,
            HostedReplica.Maker<?> maker,
            Function<CommitLog.Listener, CommitLog> log,
            OrderedStore store,
            RandomGenerator random,
            Rules rules) {
        this.env = env;
        this.setup = setup;
        this.shards = shards;
        this.store = store;
        this.rules = rules;
        self = process().node();
        detours = new Detours(self, env);
        replicas = new Replicas(process(), shards.own(), env, setup.config().leaseTerms(), rules, maker, log);
        replicas.outbox().sendThrough(detours);
        steward = shard().isFirst() ? newSteward(random) : null;
        sight = steward == null ? Briefing.NONE : steward;
        recycling = new Recycling(
                env,
                store,
                replicas,
                setup.config().recycleEveryBytes(),
                setup.config().logLimits());
        control = new ControlPlane(setup, env, rules, replicas, () -> sight, shards, this::send, random);
        diskHandOvers = new DiskHandOvers(replicas, this::isAlive, wish -> send(shard(), wish));
        replicas.onTurnEnded(this::turnEnded);
    }

    private Steward newSteward(RandomGenerator random) {
        int code = PartitionId.SYSTEM.code();
        Runnable touch = () -> replicas.touch(code);
        SystemPartition system = replicas.make(
                code, ports -> new SystemPartition(setup, ports, store, env, random, rules, this::changed, touch));
        var stewardPorts = new Steward.Ports(env, detours, shards, this::send, this::send, this::propose);
        return new Steward(setup, stewardPorts, rules, replicas, system);
    }

    private Steward steward() {
        if (steward == null) throw new IllegalStateException(shard() + " is not the first shard of its node");
        return steward;
    }

    /// Sets the maker of copies without a leader. Called before [#recover].
    public void onLeaderless(LeaderlessCopy.Maker maker) {
        replicas.onLeaderless(maker);
    }

    /// Restores all partitions from the commit log, and starts.
    ///
    /// @param records all records of the log, in order
    public void recover(Iterator<LogRecord> records) {
        // Partitions whose rows were not written through the log are missing in it: see Adoption.
        for (int partition : store.applied().keySet())
            if (partition > PartitionId.SYSTEM.code()) replicas.host(partition);
        replicas.recover(records);
        recycling.begin();
        hasBegun = true;
        if (steward != null) steward.begin();
        control.carryOut(Metadata.EMPTY, metadata());
        env.scheduleTick(setup.config().controlInterval().toNanos(), this::tick);
    }

    private void tick() {
        if (steward != null) steward.look();
        control.tick();
        diskHandOvers.tick(env.monotonicNanos());
        if (steward != null) steward.decide();
        env.scheduleTick(setup.config().controlInterval().toNanos(), this::tick);
    }

    private void turnEnded() {
        recycling.turnEnded();
        control.turnEnded();
        if (steward != null) steward.turnEnded();
    }

    // ---- The shards of the process ----

    public ProcessId process() {
        return setup.newcomer().process();
    }

    public ShardId shard() {
        return replicas.shard();
    }

    /// True if the cluster has this shard, as far as it knows. Until then it neither sends nor receives.
    public boolean isInUse() {
        return shards.own() < metadata().shards().count();
    }

    /// True while another shard of the process is stuck. The first one then sends nothing to other nodes, so that they
    /// take over.
    public boolean isSilenced() {
        return steward != null && steward.briefer().isAnyStuck() && rules.hold(Rule.STUCK_SHARD_STOPS_HEARTBEATS);
    }

    /// Has the first shard answer a question, from any other.
    ///
    /// @param question runs on the first shard's thread; its answer must never change
    /// @param then receives the answer, on this shard's thread
    public <T> void askFirst(BiConsumer<Node, Consumer<T>> question, Consumer<T> then) {
        int own = shards.own();
        shards.post(
                ShardId.FIRST,
                first -> question.accept(first, answer -> first.shards.post(own, _ -> then.accept(answer))));
    }

    /// Takes the first shard's knowledge.
    void take(Briefing briefing) {
        ClusterSight before = sight;
        sight = briefing;
        detours.follow(briefing.ways());
        replicas.distances(briefing.distances());
        if (before.metadata().index() != briefing.metadata().index()) changed(before.metadata(), briefing.metadata());
        else control.metadataConfirmed();
    }

    /// As [#take], and shows that this shard is not stuck.
    void takeAndConfirm(Briefing briefing) {
        take(briefing);
        int own = shards.own();
        shards.post(ShardId.FIRST, first -> first.steward().briefer().confirmed(own));
    }

    void hurryMetadata() {
        control.hurryMetadata();
    }

    // ---- Messages ----

    /// Takes a frame from another node or shard. One for another shard of this process is passed on.
    public void receive(NodeId from, byte[] frame) {
        receive(from, frame, false);
        replicas.endTurnSoon();
    }

    private void receive(NodeId from, byte[] frame, boolean hasMadeDetour) {
        var source = new ByteSource(frame);
        ShardNumber numbers = ShardNumber.take(source);
        if (numbers.to() != shards.own() && numbers.to() < shards.count()) {
            shards.post(numbers.to(), node -> node.receive(from, frame));
            return;
        }
        if (numbers.to() != shards.own() || !isInUse()) {
            replicas.ignoreFrame();
            return;
        }
        var sender = new ShardId(from, numbers.from());
        while (source.remaining() > 0) {
            int kind = source.peekByte();
            boolean isOfNode = kind == MEMBERSHIP || kind == CONTROL || kind == Detours.KIND;
            if (!isOfNode) {
                replicas.receiveNext(sender, source);
                continue;
            }
            source.getByte();
            ByteSource body = source.slice(source.getInt());
            if (kind == CONTROL) {
                receive(sender, ControlCodec.decode(body));
            } else if (kind == MEMBERSHIP) {
                // A heartbeat that took a detour does not prove that this node hears the sender.
                if (!hasMadeDetour && steward != null) membership().receive(from, MembershipCodec.decode(body));
            } else if (!hasMadeDetour) {
                detours.receive(body).ifPresent(arrived -> receive(arrived.from(), arrived.frame(), true));
            }
        }
    }

    private void receive(ShardId from, ControlMessage message) {
        if (steward != null) steward.receive(from, message);
        control.receive(from, message);
    }

    /// Takes the word of another node's machine that a process is gone: see [Membership#ended]. First shard.
    public void ended(ProcessId process) {
        membership().ended(process);
    }

    /// Proposes a change of the metadata, without a result: [#metadata()] shows when it was made. May be repeated
    /// until then.
    public void propose(Change change) {
        control.propose(change);
    }

    /// Sets the check that a new replica has to pass while this node is the controller. First shard.
    public void checkLearners(Predicate<Change.LearnerAdded> check) {
        steward().checkLearners(check);
    }

    /// Tells the controller that this process is about to stop. Otherwise the controller would give back the
    /// partitions that this process hands over, and their writes in flight would be uncertain when it ends.
    public void beginStop() {
        control.beginStop();
    }

    /// Hands leadership over to other nodes that are ready, so that clients do not notice the stop.
    ///
    /// @param then runs when this node leads nothing, or when the rest cannot be handed over
    public void leave(Runnable then) {
        beginStop();
        new Drain(replicas, other -> !other.equals(self) && isAlive(other), env, then).begin();
    }

    // ---- Queries ----

    /// The cluster's tables, and requests to change them.
    public TableRequests tables() {
        return control.tables();
    }

    /// Requests to change the cluster's members.
    public MemberRequests members() {
        return control.members();
    }

    /// Requests to change the cluster's users.
    public UserRequests users() {
        return control.users();
    }

    /// Requests to change the cluster's libraries of functions.
    public LibraryRequests libraries() {
        return control.libraries();
    }

    public Replicas replicas() {
        return replicas;
    }

    /// The cluster's metadata, as far as this node knows it.
    public Metadata metadata() {
        return sight.metadata();
    }

    /// True if this node's metadata contains every decision made before a moment of its monotonic clock.
    public boolean hasMetadataUntil(long nanos) {
        return sight.hasAllUntil(nanos);
    }

    /// True if this process knows enough to let clients in: the users as they were when it began or later, or that the
    /// cluster has none. To be asked a few times a second until it holds.
    ///
    /// @param needsMajority whether the metadata on disk are not enough to show that the cluster has no users
    public boolean knowsUsers(boolean needsMajority) {
        return control.knowsUsers(needsMajority);
    }

    /// The reason why this shard could not take over from another node now; empty if it could. See [CatchUp] for the
    /// conditions. To be asked a few times a second until it is empty.
    public Optional<String> whyNotCaughtUp() {
        // A new process counts every node as heard. The offset of a clock proves a round trip of its heartbeats.
        return control.whyNotCaughtUp(other -> isInTouch(other)
                && (steward == null || membership().clockOffset(other).isPresent()));
    }

    /// The leader of `system`, as far as this node knows.
    public Optional<NodeId> controller() {
        return sight.controller();
    }

    /// The voters of `system`, as far as this node knows.
    public List<NodeId> voters() {
        return sight.voters();
    }

    /// The health of this node and of the others. First shard.
    public Health health() {
        return steward().health();
    }

    /// The regions of the other nodes, and the round trips to them.
    public Distances distances() {
        return replicas.distances();
    }

    /// True if this node hears most nodes or, with regions, most voters: a lost region may have had most nodes.
    public boolean hearsMajority() {
        return membership().hearsMajority()
                || distances().hasRegions()
                        && 2 * voters().stream().filter(this::isAlive).count() > voters().size();
    }

    /// True if the cluster knows this process, which hears a majority of it. Until then the others may have other
    /// addresses than the metadata say, and are to be looked for.
    public boolean hasFoundCluster() {
        return steward().hasFoundCluster(hearsMajority());
    }

    /// The failure detector. First shard.
    public Membership membership() {
        return steward().membership();
    }

    /// True if a process is known to have ended, because a later one of the same node has started.
    public boolean hasEnded(ProcessId process) {
        return sight.startOf(process.node()) > process.start();
    }

    /// The newest known start number of another node; 0 if none is known.
    public long startOf(NodeId other) {
        return sight.startOf(other);
    }

    /// True if the port of a process refuses connections, and the process is suspected.
    public boolean seemsEnded(ProcessId process) {
        return sight.hasEnded(process.node()) && sight.startOf(process.node()) == process.start();
    }

    /// How far this node's clock is off, milliseconds, positive if it is ahead; empty if it is right. While it is off,
    /// this node starts no write where the last one wins.
    public OptionalLong skewMillis() {
        return sight.skewMillis();
    }

    /// True unless another node is known to be down.
    public boolean isAlive(NodeId other) {
        return control.isAlive(other);
    }

    /// True if the failure detector suspects another node. One that it does not watch yet is not suspected.
    public boolean suspects(NodeId other) {
        return sight.verdict(other).filter(verdict -> !verdict.isAlive()).isPresent();
    }

    /// The wall clocks of the other nodes.
    public PeerClocks peerClocks() {
        return sight.peerClocks();
    }

    /// True if another node and this one hear each other directly, without a detour.
    public boolean isInTouch(NodeId other) {
        return detours.isInTouch(other);
    }

    // ---- Sending ----

    private void changed(Metadata before, Metadata after) {
        if (hasBegun) { // the recovered metadata are carried out as a whole
            if (steward != null) steward.carryOut(before, after);
            control.carryOut(before, after);
        }
        env.changed(after);
        if (hasBegun && steward != null) steward.briefer().brief();
    }

    private void send(NodeId to, MembershipMessage message) {
        put(ShardId.first(to), MEMBERSHIP, sink -> MembershipCodec.encode(message, sink));
    }

    private void send(ShardId to, ControlMessage message) {
        if (to.equals(shard())) {
            env.schedule(0, () -> receive(to, message));
            return;
        }
        put(to, CONTROL, sink -> ControlCodec.encode(message, sink));
    }

    /// The node's heartbeat, for another thread to send while this one is busy. First shard.
    public Pulse pulse() {
        return new Pulse(steward().membership().rows().getFirst(), env.monotonicNanos());
    }

    /// A frame with a single message.
    static byte[] frame(MembershipMessage message) {
        var frame = new ByteSink(HEARTBEAT_BYTES);
        put(frame, MEMBERSHIP, sink -> MembershipCodec.encode(message, sink));
        return frame.toByteArray();
    }

    private void put(ShardId to, int kind, Consumer<ByteSink> body) {
        put(replicas.outbox().urgentlyTo(to), kind, body);
        replicas.endTurnSoon();
    }

    private static void put(ByteSink frame, int kind, Consumer<ByteSink> body) {
        frame.putByte(kind);
        int lengthAt = frame.size();
        frame.putInt(0);
        body.accept(frame);
        frame.setInt(lengthAt, frame.size() - lengthAt - Integer.BYTES);
    }
}
