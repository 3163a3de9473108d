package io.quorate.sim.cluster.check;

import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Journal;
import io.quorate.core.log.JournalRecord;
import io.quorate.core.log.Position;
import io.quorate.core.log.ReplicaLog;
import io.quorate.core.log.ReplicaPorts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/// The entries of one partition that have reached the commit log of each node, whatever the nodes have told each other.
/// An entry still counts after a fault has taken it away.
public final class Holdings {

    /// The journals of each node's processes, the newest first.
    private final Map<NodeId, List<Watched>> journals = new TreeMap<>();

    /// The ports for a replica whose entries are to count.
    public ReplicaPorts watch(ReplicaPorts ports, Supplier<ReplicaLog> log) {
        var watched = new Watched(ports.journal(), log, new TreeMap<>());
        journals.computeIfAbsent(ports.self().node(), _ -> new ArrayList<>()).addFirst(watched);
        return new ReplicaPorts(ports.self(), ports.partition(), ports.confirmations(), watched, ports.peers());
    }

    /// The given nodes that have written an entry; with `isSynced`, those that have synced it.
    public List<NodeId> holders(List<NodeId> nodes, Position entry, boolean isSynced) {
        return nodes.stream()
                .filter(node ->
                        journals.getOrDefault(node, List.of()).stream().anyMatch(its -> its.holds(entry, isSynced)))
                .toList();
    }

    private record Watched(Journal journal, Supplier<ReplicaLog> log, Map<Position, Long> lsns) implements Journal {

        boolean holds(Position entry, boolean isSynced) {
            if (lsns.getOrDefault(entry, Long.MAX_VALUE) <= (isSynced ? syncedLsn() : writtenLsn())) return true;
            // The entry may have come by a snapshot, or from a former process.
            return entry.offset() <= log.get().base().offset()
                    || !lsns.containsKey(entry) && log.get().has(entry);
        }

        @Override
        public long record(JournalRecord record, boolean isUrgent) {
            long lsn = journal.record(record, isUrgent);
            if (record instanceof JournalRecord.Appended appended)
                lsns.putIfAbsent(appended.entry().position(), lsn);
            return lsn;
        }

        @Override
        public long writtenLsn() {
            return journal.writtenLsn();
        }

        @Override
        public long syncedLsn() {
            return journal.syncedLsn();
        }

        @Override
        public boolean isOverrun() {
            return journal.isOverrun();
        }
    }
}
