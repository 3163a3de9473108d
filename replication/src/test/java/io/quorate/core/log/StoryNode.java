package io.quorate.core.log;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.rule.Rules;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// A node in a story: a real replica, its journal, and the events that it has reported.
final class StoryNode implements Replica.Listener {
    static final ElectionConfig ELECTION = ElectionConfig.DEFAULT;

    final StoryJournal journal = new StoryJournal();
    final StoryState state = new StoryState();
    /// Entries in the state, in the order in which they were applied.
    final List<String> applied = state.applied();
    final List<Long> served = new ArrayList<>();
    final List<Long> deposed = new ArrayList<>();
    /// Current time of the node's monotonic clock.
    long clockNanos;

    /// Entries that the state holds durably leave memory at once, unless the receiver of a snapshot needs them.
    private static final LogLimits LIMITS = new LogLimits(256 << 10, 4 << 20, 1, 1 << 20);

    private final long id;
    private final BiConsumer<NodeId, Framed> network;
    private final LeaseTerms leaseTerms;
    private final Rules rules;
    /// Voters at first; empty where epochs are assigned.
    private final Optional<List<NodeId>> founders;

    private final LongSupplier nowNanos;
    private List<NodeId> learners = List.of();
    private long start = 1;
    private Confirmations confirmations;
    private Replica replica;
    private @Nullable Election election;

    /// @param network receives each message with its destination
    StoryNode(
            long id,
            BiConsumer<NodeId, Framed> network,
            LeaseTerms leaseTerms,
            Rules rules,
            Optional<List<NodeId>> founders,
            LongSupplier nowNanos) {
        this.id = id;
        this.leaseTerms = leaseTerms;
        this.network = network;
        this.rules = rules;
        this.founders = founders;
        this.nowNanos = nowNanos;
        confirmations = newConfirmations();
        replica = newReplica();
        election = newElection();
    }

    private Confirmations newConfirmations() {
        return new Confirmations(self(), network::accept, leaseTerms, () -> clockNanos, rules);
    }

    private Replica newReplica() {
        return founders.map(nodes -> Replica.voting(
                        new ReplicaPorts(self(), 0, confirmations, journal, peers()),
                        this,
                        state,
                        LIMITS,
                        nodes,
                        rules))
                .orElseGet(() -> new Replica(
                        new ReplicaPorts(self(), 0, confirmations, journal, peers()), this, state, LIMITS, rules));
    }

    private Peers peers() {
        return (to, message) -> network.accept(to, new MessageCodec.Addressed(0, message));
    }

    private @Nullable Election newElection() {
        if (founders.isEmpty()) return null;
        var random = new SplittableRandom(id);
        var vote = new Election(self().node(), replica, peers(), ELECTION, random, rules, nowNanos.getAsLong());
        vote.setLearners(learners);
        return vote;
    }

    void learners(List<NodeId> nodes) {
        learners = nodes;
        election().setLearners(nodes);
    }

    ProcessId self() {
        return new ProcessId(new NodeId(id), start);
    }

    Replica replica() {
        return replica;
    }

    Election election() {
        if (election == null) throw new AssertionError("n" + id + " has no vote");
        return election;
    }

    void receive(NodeId from, Framed what) {
        switch (what) {
            case MessageCodec.Addressed(int _, Message message) -> {
                if (election == null) replica.receive(from, message);
                else election.receive(from, message, nowNanos.getAsLong());
            }
            case ShardMessage message -> confirmations.receive(from, message);
        }
        endTurn();
    }

    StoryNode endTurn() {
        replica.endTurn();
        confirmations.endTurn();
        return this;
    }

    /// Asks for another replica set.
    Optional<SetRefusal> change(long... voters) {
        Optional<SetRefusal> refusal = election()
                .changeVoters(LongStream.of(voters).mapToObj(NodeId::new).toList());
        endTurn();
        return refusal;
    }

    Reign reign() {
        Reign reign = replica.reign();
        if (reign == null) throw new AssertionError("n" + id + " does not lead");
        return reign;
    }

    boolean isServing() {
        Reign reign = replica.reign();
        return reign != null && reign.isServing();
    }

    /// Entries in the log; an opening entry is shown by its epoch.
    List<String> log() {
        return replica.log().from(replica.log().base().offset() + 1, Long.MAX_VALUE).stream()
                .map(StoryNode::text)
                .toList();
    }

    private static String text(Entry entry) {
        return switch (entry.kind()) {
            case OPENING -> "epoch " + entry.epoch();
            case REPLICA_SET -> "set " + entry.replicaSet();
            case EFFECTS -> new String(entry.payload(), StandardCharsets.UTF_8);
        };
    }

    StoryNode write(String text) {
        return write(text, false);
    }

    /// @param isEarly whether its reply may leave before it is committed
    StoryNode write(String text, boolean isEarly) {
        reign().append(text.getBytes(StandardCharsets.UTF_8), isEarly, !isEarly);
        return endTurn();
    }

    /// Writes and syncs all records.
    StoryNode sync() {
        return sync(Integer.MAX_VALUE);
    }

    StoryNode sync(int count) {
        journal.sync(Math.min(count, journal.records().size()));
        return progressed();
    }

    /// Writes all records, without a sync.
    StoryNode flush() {
        journal.write();
        return progressed();
    }

    private StoryNode progressed() {
        replica.progressed();
        advance();
        return endTurn();
    }

    /// Restarts the node after a loss of power, without its unsynced records.
    StoryNode crash() {
        journal.loseUnsynced();
        start++;
        Coverage durable = state.losePower();
        confirmations = newConfirmations();
        replica = newReplica();
        journal.replay(replica::recover);
        replica.recovered(durable);
        election = newElection();
        advance();
        return progressed();
    }

    /// Restarts the node without its folder but under its old identity, as no real node does.
    StoryNode forget() {
        journal.forget();
        return crash();
    }

    /// Makes the state durable, and releases everything that is no longer needed: entries in memory at once,
    /// journal records once the checkpoint is synced.
    StoryNode truncate() {
        return truncate(Long.MAX_VALUE);
    }

    /// As [#truncate()], but keeps entries in memory that were recorded after an LSN.
    StoryNode truncate(long recentLsn) {
        replica.release(state.flush(), recentLsn);
        replica.checkpoint();
        sync();
        journal.recycleBelow(replica.oldestNeededLsn());
        return this;
    }

    /// Completes all tasks of the state's disk.
    StoryNode work() {
        state.work();
        return progressed();
    }

    /// Removes the replica, since the node is in no set any more.
    StoryNode retire(long epoch) {
        replica.retire(epoch);
        return endTurn();
    }

    StoryNode tick() {
        if (election == null) replica.tick();
        else election.tick(nowNanos.getAsLong());
        confirmations.tick();
        return endTurn();
    }

    @Override
    public void committed(long offset) {
        advance();
    }

    private void advance() {
        while (!state.isSuspended()
                && state.coverage().last().offset() < replica.log().committed()) {
            Entry next = replica.log().entry(state.coverage().last().offset() + 1);
            state.apply(next, text(next), replica.log());
        }
    }

    @Override
    public void serving(long epoch) {
        served.add(epoch);
    }

    @Override
    public void deposed(long epoch) {
        deposed.add(epoch);
    }
}
