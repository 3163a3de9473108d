package io.quorate.sim.cluster.node;

import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Entry;
import io.quorate.core.log.LogLimits;
import io.quorate.core.log.Reign;
import io.quorate.core.log.Replica;
import io.quorate.core.log.ReplicaPorts;
import io.quorate.core.log.Snapshot;
import io.quorate.core.log.Snapshots;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.sim.cluster.check.AcknowledgedWrites;
import io.quorate.sim.cluster.check.LogOracle;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.SimNodeEnv;

/// A replica under a real shard. Every event that it reports is checked against [LogOracle] on the way to the partition
/// above.
final class WitnessedReplica implements Replica.Listener, WitnessedSnapshots.Witness {
    private final ProcessId self;
    private final SimThread thread;
    private final int partition;
    private final Replica.Listener above;
    private final ClusterRun<?> around;
    private final LogOracle oracle;
    private final WitnessedSnapshots snapshots;
    private final Replica replica;
    private final AcknowledgedWrites writes;
    private long toldCommitted;

    /// @param above the listener of the partition above
    WitnessedReplica(
            SimNodeEnv env,
            SimThread thread,
            SlotMap map,
            ReplicaPorts ports,
            LogLimits limits,
            Rules rules,
            Replica.Listener above,
            Snapshots snapshots) {
        self = env.self();
        this.thread = thread;
        this.above = above;
        around = env.around();
        partition = ports.partition();
        oracle = around.oracle(partition);
        this.snapshots = new WitnessedSnapshots(snapshots, this);
        writes = new AcknowledgedWrites(map, oracle);
        replica =
                new Replica(oracle.holdings().watch(ports, () -> replica().log()), this, this.snapshots, limits, rules);
    }

    Replica replica() {
        return replica;
    }

    /// True while a snapshot is being received.
    boolean isReceiving() {
        return snapshots.isReceiving();
    }

    @Override
    public void appended(Entry entry) {
        above.appended(entry);
    }

    @Override
    public void cut(long after) {
        around.count("a tail is cut");
        above.cut(after);
    }

    @Override
    public void committed(long offset) {
        oracle.committed(self.node(), replica.log(), toldCommitted);
        thread.applied(Math.max(0, offset - toldCommitted));
        toldCommitted = Math.max(toldCommitted, offset);
        above.committed(offset);
    }

    @Override
    public void begun() {
        around.snapshotBegins(partition);
    }

    @Override
    public void installed(Snapshot snapshot) {
        long last = snapshot.coverage().last().offset();
        oracle.checkCommitted(self.node(), snapshot.coverage().last());
        toldCommitted = Math.max(toldCommitted, last);
        around.count("a snapshot is switched in");
        if (oracle.committedCount() > last) around.count("snapshot during load");
        if (replica.isTakingOver()) around.count("snapshot during a takeover");
        around.switchedIn(partition, self.node());
    }

    @Override
    public void dropped() {
        toldCommitted = 0;
    }

    @Override
    public void count(String rare) {
        around.count(rare);
    }

    @Override
    public void serving(long epoch) {
        Reign reign = replica.reign();
        if (reign != null) oracle.leads(self, epoch, reign.assignment());
        above.serving(epoch);
    }

    @Override
    public void refusedConfirmation(long newer) {
        around.count("a confirmation is asked for after a newer promise");
        above.refusedConfirmation(newer);
    }

    @Override
    public void deposed(long epoch) {
        above.deposed(epoch);
    }

    @Override
    public void reached() {
        writes.look(replica.log());
        above.reached();
    }

    @Override
    public void acknowledged(long offset) {
        Reign reign = replica.reign();
        if (reign != null) writes.acknowledged(replica.log(), offset, reign.assignment());
        above.acknowledged(offset);
    }

    @Override
    public byte[] digest(byte[] payload, int valueBytesMax) {
        return above.digest(payload, valueBytesMax);
    }
}
