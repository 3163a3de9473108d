package io.quorate.core.table;

/// Conditions for a reply to leave: of each dial, the strictest value among the tables that the command touches.
///
/// @param ack replicas that must hold the command's writes
/// @param isSynced whether to hold means synced (`durability=fsync`) or only handed to the operating system
///     (`buffered`)
/// @param isLinearizable whether a read must see every write that was acknowledged before it began
/// @param mayLease whether a lease may prove that the leader still leads (`reads=lease`), which relies on monotonic
///     clocks; otherwise a majority is asked
public record Demand(Ack ack, boolean isSynced, boolean isLinearizable, boolean mayLease) {
    /// A demand that relies on no clock.
    public Demand(Ack ack, boolean isSynced, boolean isLinearizable) {
        this(ack, isSynced, isLinearizable, false);
    }

    /// The stricter value of each dial.
    public Demand and(Demand other) {
        return new Demand(
                ack.stricter(other.ack),
                isSynced || other.isSynced,
                isLinearizable || other.isLinearizable,
                mayLease && other.mayLease);
    }

    /// The same demand with another consistency for reads.
    public Demand reading(boolean isLinearizableNow) {
        return new Demand(ack, isSynced, isLinearizableNow, mayLease);
    }

    /// True if a reply may leave before the command's writes are committed.
    public boolean isEarly() {
        return ack == Ack.LEADER || !isSynced;
    }
}
