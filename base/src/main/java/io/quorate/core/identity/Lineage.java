package io.quorate.core.identity;

/// The epochs of a partition between two rebuilds. A partition is rebuilt when the majority of its replicas is lost for
/// good, so committed entries of an earlier lineage may be missing in a later one.
///
/// An epoch's number shows its lineage. So a replica learns of a rebuild from any message, whatever metadata it knows.
public final class Lineage {
    /// More epochs than a partition gets in thirty years with one failover a second.
    private static final long EPOCHS = 1_000_000_000;

    /// An epoch that is later than all that are ever assigned, in any lineage.
    public static final long END = EPOCHS * EPOCHS;

    private Lineage() {}

    /// The first epoch of the lineage after that of an epoch.
    public static long after(long epoch) {
        return (epoch / EPOCHS + 1) * EPOCHS;
    }

    /// True if the partition was rebuilt between two epochs.
    public static boolean endsBetween(long older, long newer) {
        return after(older) <= newer;
    }
}
