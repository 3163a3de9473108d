package io.quorate.sim.cost;

import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.HeldReplies;
import io.quorate.core.log.HeldReply;
import io.quorate.core.log.LogLimits;
import io.quorate.core.log.Message;
import io.quorate.core.log.Reception;
import io.quorate.core.log.Reign;
import io.quorate.core.log.Replica;
import io.quorate.core.log.ReplicaPorts;
import io.quorate.core.log.Snapshots;
import io.quorate.core.node.host.HostedReplica;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import java.util.Objects;
import java.util.Optional;

/// A replica with its held replies, and no state above it.
final class CostPartition implements HostedReplica, Replica.Listener {
    private static final Demand STRONG = new Demand(Ack.MAJORITY, true, true);

    private static final class Answer extends HeldReply {
        private final Runnable then;

        Answer(Runnable then) {
            this.then = then;
        }
    }

    private final Replica replica;
    private final HeldReplies<Answer> held;

    CostPartition(ReplicaPorts ports) {
        replica = new Replica(ports, this, Snapshots.NONE, LogLimits.DEFAULT, Rules.ALL);
        held = new HeldReplies<>(replica, Rules.ALL, answer -> answer.then.run());
    }

    boolean isServing() {
        Reign reign = replica.reign();
        return reign != null && reign.isServing();
    }

    /// @param answered runs when the reply may leave
    void write(byte[] payload, Runnable answered) {
        long offset = Objects.requireNonNull(replica.reign()).append(payload, STRONG.isEarly(), true);
        held.hold(new Answer(answered), STRONG, 0, offset, true);
    }

    /// @param answered runs when the reply may leave
    void read(Runnable answered) {
        held.hold(new Answer(answered), STRONG, 0, 0, false);
    }

    @Override
    public Replica replica() {
        return replica;
    }

    @Override
    public void recovered() {
        replica.recovered();
    }

    @Override
    public Reception receive(NodeId from, Message message) {
        return replica.receive(from, message);
    }

    @Override
    public void assign(Assignment assignment) {
        replica.assign(assignment);
    }

    @Override
    public void tick() {
        replica.tick();
    }

    @Override
    public void retire(long epoch) {
        throw new IllegalStateException("replica sets never change in this trial");
    }

    @Override
    public long storedOffset() {
        return 0;
    }

    @Override
    public void handOver(NodeId successor) {
        throw new IllegalStateException("there are no hand-overs in this trial");
    }

    @Override
    public Optional<NodeId> successor() {
        return Optional.empty();
    }

    @Override
    public void endTurn() {
        held.release();
        replica.sendGathered();
    }

    @Override
    public void reached() {
        held.release();
    }

    @Override
    public void deposed(long epoch) {
        throw new IllegalStateException("a leader was deposed without a fault");
    }
}
