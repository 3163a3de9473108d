package io.quorate.core.node;

import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.LogRecord;
import io.quorate.core.control.Change;
import io.quorate.core.control.Metadata;
import io.quorate.core.control.PartitionId;
import io.quorate.core.identity.Distances;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.Versioned;
import io.quorate.core.membership.Membership;
import io.quorate.core.membership.MembershipCodec;
import io.quorate.core.membership.MembershipMessage;
import io.quorate.core.membership.Verdict;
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
import io.quorate.core.rule.Rules;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// A process in a cluster: its replicas, and its part in the control plane.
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
    private final NodeId self;
    private final Detours detours;
    private final OrderedStore store;
    private final Replicas replicas;
    private final SystemPartition system;
    private final ControlPlane control;
    private final Recycling recycling;

    /// A process that has yet to read its commit log: see [#recover].
    ///
    /// @param maker creates the layer above each replica, except for that of `system`
    /// @param log creates the commit log, which reports to the given listener
    /// @param store holds the state of all partitions, including `system`
    /// @param random draws the election time-outs
    public Node(
            NodeSetup setup,
            NodeEnv env,
            HostedReplica.Maker<?> maker,
            Function<CommitLog.Listener, CommitLog> log,
            OrderedStore store,
            RandomGenerator random,
            Rules rules) {
        this.env = env;
        self = setup.newcomer().process().node();
        this.store = store;
        detours = new Detours(self, env);
        replicas =
                new Replicas(setup.newcomer().process(), detours, setup.config().leaseTerms(), rules, maker, log);
        int code = PartitionId.SYSTEM.code();
        Runnable touch = () -> replicas.touch(code);
        system = replicas.make(
                code, ports -> new SystemPartition(setup, ports, store, env, random, rules, this::changed, touch));
        recycling = new Recycling(env, store, replicas, setup.config().recycleEveryBytes());
        control = new ControlPlane(setup, env, rules, replicas, system, this::send, new MembershipSide(), random);
        detours.follow(control.membership());
        replicas.onTurnEnded(control::turnEnded);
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
        control.begin();
    }

    // ---- Messages ----

    /// Takes a frame from another node.
    public void receive(NodeId from, byte[] frame) {
        receive(from, frame, false);
        replicas.endTurnSoon();
    }

    private void receive(NodeId from, byte[] frame, boolean hasMadeDetour) {
        var source = new ByteSource(frame);
        if (!replicas.isForThisShard(source)) return;
        while (source.remaining() > 0) {
            int kind = source.peekByte();
            boolean isOfNode = kind == MEMBERSHIP || kind == CONTROL || kind == Detours.KIND;
            if (!isOfNode) {
                replicas.receiveNext(from, source);
                continue;
            }
            source.getByte();
            ByteSource body = source.slice(source.getInt());
            if (kind == CONTROL) {
                control.receive(from, ControlCodec.decode(body));
            } else if (kind == MEMBERSHIP) {
                // A heartbeat that took a detour does not prove that this node hears the sender.
                if (!hasMadeDetour) control.receive(from, MembershipCodec.decode(body));
            } else if (!hasMadeDetour) {
                detours.receive(body).ifPresent(arrived -> receive(arrived.from(), arrived.frame(), true));
            }
        }
    }

    /// Takes the word of another node's machine that a process is gone: see [Membership#ended].
    public void ended(ProcessId process) {
        membership().ended(process);
    }

    /// Proposes a change of the metadata, without a result: [#metadata()] shows when it was made. May be repeated
    /// until then.
    public void propose(Change change) {
        control.propose(change);
    }

    /// Sets the check that a new replica has to pass while this node is the controller.
    public void checkLearners(Predicate<Change.LearnerAdded> check) {
        control.checkLearners(check);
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
        new Drain(replicas, membership(), env, then).begin();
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
        return system.metadata();
    }

    /// True if this node's metadata contains every decision made before a moment of its monotonic clock.
    public boolean hasMetadataUntil(long nanos) {
        return system.hasAllUntil(nanos);
    }

    /// True if this process knows enough to let clients in: the users as they were when it began or later, or that the
    /// cluster has none. To be asked a few times a second until it holds.
    ///
    /// @param hadUsers whether an earlier process of this node has seen users: the metadata on disk may be older
    public boolean knowsUsers(boolean hadUsers) {
        return control.knowsUsers(hadUsers);
    }

    /// The reason why this process could not take over from another node now; empty if it could. See [CatchUp] for the
    /// conditions. To be asked a few times a second until it is empty.
    public Optional<String> whyNotCaughtUp() {
        return control.whyNotCaughtUp(this::isInTouch);
    }

    /// The leader of `system`, as far as this node knows.
    public Optional<NodeId> controller() {
        return system.leader();
    }

    /// The voters of `system`, as far as this node knows.
    public List<NodeId> voters() {
        return system.voters();
    }

    /// The health of this node and of the others.
    public Health health() {
        return control.health();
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
        return control.hasFoundCluster(hearsMajority());
    }

    /// The failure detector.
    public Membership membership() {
        return control.membership();
    }

    /// True if a process is known to have ended, because a later one of the same node has started.
    public boolean hasEnded(ProcessId process) {
        return membership().startOf(process.node()) > process.start();
    }

    /// True if the port of a process refuses connections, and the process is suspected.
    public boolean seemsEnded(ProcessId process) {
        return membership().hasEnded(process.node()) && membership().startOf(process.node()) == process.start();
    }

    /// How far this node's clock is off, milliseconds, positive if it is ahead; empty if it is right. While it is off,
    /// this node starts no write where the last one wins.
    public OptionalLong skewMillis() {
        return control.skewMillis();
    }

    /// True unless another node is known to be down.
    public boolean isAlive(NodeId other) {
        return control.isAlive(other);
    }

    /// True if another node and this one hear each other directly, without a detour.
    public boolean isInTouch(NodeId other) {
        return detours.isInTouch(other);
    }

    // ---- Sending ----

    private void changed(Metadata before, Metadata after) {
        control.carryOut(before, after);
        env.changed(after);
    }

    private void send(NodeId to, ControlMessage message) {
        if (to.equals(self)) {
            env.schedule(0, () -> control.receive(self, message));
            return;
        }
        put(to, CONTROL, message, sink -> ControlCodec.encode(message, sink));
    }

    /// The node's heartbeat, for another thread to send while this one is busy.
    public Pulse pulse() {
        return new Pulse(control.membership().rows().getFirst(), env.monotonicNanos());
    }

    /// A frame with a single message.
    static byte[] frame(MembershipMessage message) {
        var frame = new ByteSink(HEARTBEAT_BYTES);
        put(frame, MEMBERSHIP, sink -> MembershipCodec.encode(message, sink));
        return frame.toByteArray();
    }

    private void put(NodeId to, int kind, Versioned message, Consumer<ByteSink> body) {
        if (!replicas.isRead(to, message)) return;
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

    /// Callbacks from the failure detector.
    private final class MembershipSide implements io.quorate.core.membership.MembershipEnv {
        @Override
        public long monotonicNanos() {
            return env.monotonicNanos();
        }

        @Override
        public long wallMicros() {
            return env.wallMicros();
        }

        @Override
        public void send(NodeId to, MembershipMessage message) {
            put(to, MEMBERSHIP, message, sink -> MembershipCodec.encode(message, sink));
        }

        @Override
        public void changed(Verdict verdict) {
            control.changed(verdict);
        }
    }
}
