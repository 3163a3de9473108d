package io.quorate.core.shard;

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
/// @param isCausal whether the request may run only on a copy that has its session: see [CausalRequests]
record Target(
        Partition partition,
        int number,
        Demand demand,
        boolean mayWrite,
        boolean mayBeStale,
        long version,
        String tables,
        boolean isCausal) {
    private static final String COMMA = ",";

    /// Adds a name to a list of tables, unless the list contains it.
    static String withTable(String tables, String name) {
        if (tables.isEmpty() || tables.equals(name)) return name;
        boolean isKnown = (COMMA + tables + COMMA).contains(COMMA + name + COMMA);
        return isKnown ? tables : tables + COMMA + name;
    }

    /// A target for requests of the shard's own.
    Target(Partition partition, Demand demand) {
        this(partition, partition.number(), demand, true, false, 0, "");
    }

    /// A target that does not depend on a session.
    Target(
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
    Target causal() {
        return new Target(partition, number, demand, mayWrite, mayBeStale, version, tables, true);
    }

    /// The same target for a read whose leader a majority has to confirm, whatever the tables ask for.
    Target confirmed() {
        var strict = new Demand(Ack.MAJORITY, demand.isSynced(), true, demand.mayLease());
        return new Target(partition, number, strict, mayWrite, mayBeStale, version, tables, isCausal);
    }
}
