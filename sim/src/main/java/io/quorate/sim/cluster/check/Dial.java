package io.quorate.sim.cluster.check;

import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;

/// The tables of the simulated cluster: every combination of `ack` and `durability`, and leases, in one log.
public enum Dial {
    STRONG(Ack.MAJORITY, true),
    LEASED(Ack.MAJORITY, true, true),
    ALL(Ack.ALL, true),
    BUFFERED(Ack.MAJORITY, false),
    ALL_BUFFERED(Ack.ALL, false),
    ASYNC(Ack.LEADER, true),
    FAST(Ack.LEADER, false);

    private final Ack ack;
    private final boolean isSynced;
    private final boolean isLeased;

    Dial(Ack ack, boolean isSynced) {
        this(ack, isSynced, false);
    }

    Dial(Ack ack, boolean isSynced, boolean isLeased) {
        this.ack = ack;
        this.isSynced = isSynced;
        this.isLeased = isLeased;
    }

    public Demand demand() {
        return new Demand(ack, isSynced, isReplicated(), isLeased);
    }

    /// True if acknowledged writes survive a failover.
    public boolean isReplicated() {
        return ack != Ack.LEADER;
    }

    /// True if acknowledged writes survive every fault that leaves the disks intact.
    public boolean isStrong() {
        return isReplicated() && isSynced;
    }
}
