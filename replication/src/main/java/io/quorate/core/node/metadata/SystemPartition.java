package io.quorate.core.node.metadata;

import io.quorate.core.commitlog.DiskState;
import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.ChangeCodec;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Application;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.Election;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Freshness;
import io.quorate.core.log.Message;
import io.quorate.core.log.Peers;
import io.quorate.core.log.Reception;
import io.quorate.core.log.Reign;
import io.quorate.core.log.Replica;
import io.quorate.core.log.ReplicaPorts;
import io.quorate.core.node.host.HostedReplica;
import io.quorate.core.node.transport.NodeEnv;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// The partition `system` on this node: the log of changes to the cluster's metadata, and the metadata that results
/// from them.
public final class SystemPartition implements HostedReplica, Replica.Listener {
    /// Receives each change of the metadata.
    public interface Listener {
        void changed(Metadata before, Metadata after);
    }

    private static final int CHANGE_BYTES = 64;

    private final NodeEnv env;
    private final Rules rules;
    private final Optional<Change.Formed> founding;
    private final Listener listener;
    private final Runnable progressed;
    private final SystemState state;
    private final Peers peers;
    private final Replica replica;
    private final Election election;
    private final Application application;
    private final Backlog backlog = new Backlog();
    private final Freshness freshness = new Freshness();
    private Metadata metadata;
    /// The last change that this process has appended as the leader. No decision is made until it was applied or
    /// refused.
    private long appended;

    /// @param progressed runs when the partition has a turn to end
    public SystemPartition(
            NodeSetup setup,
            ReplicaPorts ports,
            OrderedStore store,
            NodeEnv env,
            RandomGenerator random,
            Rules rules,
            Listener listener,
            Runnable progressed) {
        this.env = env;
        this.rules = rules;
        peers = ports.peers();
        founding = setup.founding();
        this.listener = listener;
        this.progressed = progressed;
        state = new SystemState(store, env, new StateOwner(), rules);
        metadata = state.atStart().metadata();
        List<NodeId> founders = founding.map(Founding::voters).orElse(List.of());
        replica = Replica.voting(ports, this, state, setup.config().logLimits(), founders, rules);
        election = new Election(
                ports.self().node(),
                replica,
                ports.peers(),
                setup.config().election(),
                random,
                rules,
                env.monotonicNanos());
        application = new Application(
                replica.log(),
                rules,
                this::apply,
                state.atStart().coverage().last().offset());
    }

    // ---- For the control plane ----

    /// The metadata as this node knows it: possibly outdated, never wrong.
    public Metadata metadata() {
        return metadata;
    }

    public Optional<Change.Formed> founding() {
        return founding;
    }

    /// The leader, as far as this node knows.
    public Optional<NodeId> leader() {
        return election.leader();
    }

    /// Epoch of the leader that this node knows.
    public long epoch() {
        return replica.promised();
    }

    /// See [Freshness#reachedNanos].
    public OptionalLong reachedNanos() {
        return freshness.reachedNanos();
    }

    /// The nodes whose disks are full.
    public SortedMap<NodeId, DiskState> fullDisks() {
        SortedMap<NodeId, DiskState> full = new TreeMap<>();
        for (NodeId node : metadata.members().present())
            if (peers.diskOf(node).isFull()) full.put(node, peers.diskOf(node));
        return full;
    }

    public List<NodeId> voters() {
        return election.voters();
    }

    /// True if this process leads, and knows everything that earlier leaders have decided.
    public boolean isServing() {
        Reign reign = replica.reign();
        return reign != null && reign.isServing();
    }

    /// True if every change that this process has appended was applied or refused.
    public boolean isSettled() {
        return application.applied() >= appended;
    }

    /// Appends a change, if this process serves as the leader and the [Backlog] admits it.
    public void append(Change change) {
        Reign reign = replica.reign();
        if (reign == null || !reign.isServing() || !backlog.admits(change, application.applied())) return;
        var sink = new ByteSink(CHANGE_BYTES);
        ChangeCodec.encode(change, sink);
        appended = reign.append(sink.toByteArray(), false, true);
        backlog.add(change, appended);
    }

    /// Changes the voters. If that is refused now, the next decision asks again.
    void changeVoters(List<NodeId> voters) {
        election.changeVoters(voters);
    }

    public void setLearners(List<NodeId> nodes) {
        election.setLearners(nodes);
    }

    /// The process of a node has ended.
    public void ended(NodeId node) {
        election.ended(node, env.monotonicNanos());
    }

    @Override
    public void tick() {
        election.tick(env.monotonicNanos());
        state.store();
    }

    private void apply(Entry entry) {
        if (entry.kind() != Entry.Kind.EFFECTS) return;
        Change change = ChangeCodec.decode(new ByteSource(entry.payload()));
        // All nodes refuse the same changes: such a decision was based on metadata that has changed since.
        if (metadata.apply(change, rules) instanceof Metadata.Outcome.Changed(Metadata after)) {
            become(after);
        }
    }

    private void become(Metadata after) {
        Metadata before = metadata;
        metadata = after;
        listener.changed(before, after);
    }

    private final class StateOwner implements SystemState.Owner {
        @Override
        public SystemState.Kept now() {
            return new SystemState.Kept(replica.log().coverage(application.applied(), 0), metadata);
        }

        @Override
        public void suspend() {
            application.suspend();
        }

        @Override
        public void became(SystemState.Kept kept) {
            application.goOnAfter(kept.coverage().last().offset());
            become(kept.metadata());
        }

        @Override
        public void progressed() {
            progressed.run();
        }
    }

    // ---- As a partition ----

    @Override
    public Replica replica() {
        return replica;
    }

    @Override
    public void recovered() {
        replica.recovered(state.atStart().coverage());
        application.recover();
    }

    @Override
    public Reception receive(NodeId from, Message message) {
        return election.receive(from, message, env.monotonicNanos());
    }

    @Override
    public void assign(Assignment assignment) {
        throw new IllegalStateException("the epochs of system are won by vote, not assigned: " + assignment);
    }

    @Override
    public void retire(long epoch) {
        throw new IllegalStateException("the log of system is on every node");
    }

    @Override
    public void handOver(NodeId successor) {
        throw new IllegalStateException("the leader of system is elected, not named");
    }

    @Override
    public Optional<NodeId> successor() {
        return Optional.empty();
    }

    @Override
    public long storedOffset() {
        return state.storedOffset();
    }

    @Override
    public void marked(long end, long asOfNanos) {
        freshness.marked(end, asOfNanos, application.applied());
    }

    @Override
    public boolean hasAllUntil(long nanos) {
        return freshness.isReached(nanos);
    }

    @Override
    public void endTurn() {
        application.advance();
        freshness.applied(application.applied());
        replica.endTurn();
    }

    // ---- Events of the replica ----

    @Override
    public void deposed(long epoch) {
        appended = 0;
        backlog.clear();
    }
}
