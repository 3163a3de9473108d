package io.quorate.core.shard.partition;

import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;

/// The partition that carries a request out, and the terms for its reply.
///
/// @param number the partition of the request's keys, even if this node has no copy of that partition
/// @param demand the conditions for the reply to leave, from the tables of the keys
/// @param mayWrite whether the request could write, even if it writes nothing this time
/// @param mayBeStale whether a replica that does not lead may answer, from its committed state
/// @param version [Partitions#version()] when the target was found
/// @param tables the tables whose keys the request is about, separated by commas; empty if there are none
/// @param isCausal whether the request may run only on a copy that has its session
public record Target(
        Partition partition,
        int number,
        Demand demand,
        boolean mayWrite,
        boolean mayBeStale,
        long version,
        String tables,
        boolean isCausal) {
    /// The number in the target of a transaction over several partitions.
    public static final int SEVERAL = -3;

    private static final String COMMA = ",";

    /// True if the request is a transaction over several partitions.
    public boolean spans() {
        return number == SEVERAL;
    }

    /// Adds a name to a list of tables, unless the list contains it.
    public static String withTable(String tables, String name) {
        if (tables.isEmpty() || tables.equals(name)) return name;
        boolean isKnown = (COMMA + tables + COMMA).contains(COMMA + name + COMMA);
        return isKnown ? tables : tables + COMMA + name;
    }

    /// A target that does not depend on a session.
    public Target(
            Partition partition,
            int number,
            Demand demand,
            boolean mayWrite,
            boolean mayBeStale,
            long version,
            String tables) {
        this(partition, number, demand, mayWrite, mayBeStale, version, tables, false);
    }

    /// The same target for a causal request.
    public Target causal() {
        return new Target(partition, number, demand, mayWrite, mayBeStale, version, tables, true);
    }

    /// The same target for a read whose leader a majority has to confirm, whatever the tables ask for.
    public Target confirmed() {
        return with(new Demand(Ack.MAJORITY, demand.isSynced(), true, demand.mayLease()), mayWrite, mayBeStale);
    }

    /// The same target with the tables and the demand of another one, too.
    public Target and(Target other) {
        if (tables.equals(other.tables)) return this;
        return new Target(
                partition,
                number,
                demand.and(other.demand),
                mayWrite,
                mayBeStale,
                version,
                withTable(tables, other.tables),
                isCausal);
    }

    /// The same terms and version in the partition of another target.
    public Target inPartitionOf(Target other) {
        return new Target(other.partition, other.number, demand, mayWrite, mayBeStale, version, tables, isCausal);
    }

    /// The same partition on other terms.
    public Target with(Demand other, boolean writes, boolean readsCopies) {
        return new Target(partition, number, other, writes, readsCopies, version, tables, isCausal);
    }
}
