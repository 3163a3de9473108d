package io.quorate.core.table;

/// Named combinations of options.
public enum Preset {
    /// The default, and therefore safe.
    STRONG(Durability.FSYNC),

    /// Strong writes; reads from any replica that has seen all that the session has seen.
    CAUSAL(Durability.FSYNC),

    /// No leaders: one replica that can be reached is enough, and concurrent values are kept.
    AVAILABLE(Durability.FSYNC),

    /// The leader acknowledges from memory: a failover or a loss of power may lose the last writes.
    FAST(Durability.BUFFERED),
    /// As `FAST`, with eviction. It needs a bound.
    CACHE(Durability.BUFFERED);

    private final Durability durability;

    Preset(Durability durability) {
        this.durability = durability;
    }

    Replication replication() {
        return switch (this) {
            case STRONG -> log(Ack.MAJORITY, ReadLevel.LINEARIZABLE);
            case CAUSAL -> log(Ack.MAJORITY, ReadLevel.CAUSAL);
            case AVAILABLE -> new Replication.Quorum(1, 1, Conflict.SIBLINGS, false);
            case FAST -> log(Ack.LEADER, ReadLevel.EVENTUAL);
            case CACHE ->
                new Replication.Log(
                        Ack.LEADER,
                        ReadLevel.EVENTUAL,
                        LeaderProof.CONFIRMED,
                        OnceTime.USUAL,
                        ClockBound.OFF,
                        new Capacity(0, Eviction.LRU),
                        Retention.OFF);
        };
    }

    private static Replication log(Ack ack, ReadLevel read) {
        return new Replication.Log(ack, read, LeaderProof.CONFIRMED, OnceTime.USUAL);
    }

    /// A table of this preset in the default placement class.
    ///
    /// @throws IllegalArgumentException if the name is not allowed for a table
    public Table table(String name) {
        return new Table(name, replication(), durability, PlacementClass.DEFAULT);
    }
}
