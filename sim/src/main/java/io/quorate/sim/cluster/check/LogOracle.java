package io.quorate.sim.cluster.check;

import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.Lineage;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.Coverage;
import io.quorate.core.log.Entry;
import io.quorate.core.log.LossLedger;
import io.quorate.core.log.Position;
import io.quorate.core.log.Replica;
import io.quorate.core.log.ReplicaLog;
import io.quorate.core.log.ReplicaPorts;
import io.quorate.sim.fault.ReplicaAudit;
import io.quorate.sim.fault.Statements;
import io.quorate.sim.run.Trace;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The record of one partition, kept from outside: its committed entries, its leaders, its acknowledged writes and its
/// losses. All replicas are checked against it.
public final class LogOracle {
    /// Longest time that a buffered record may stay without a sync: a second, and some more on a slow disk.
    private static final long BUFFERED_NANOS_MAX = 8_000_000_000L;

    /// Placeholder for a committed entry that all replicas had released before anybody looked. The log of `system` is
    /// looked at now and then, other logs at each commit.
    private static final Entry UNSEEN = new Entry(Position.START, false, new byte[0]);

    /// A write that was acknowledged.
    private record Acknowledged(Dial dial, String what) {}

    private final PartitionId partition;
    private final Trace trace;
    private final Consumer<String> violate;

    private final List<Entry> committed = new ArrayList<>();
    private final Map<Long, ProcessId> leaders = new TreeMap<>();
    private final Map<Position, Acknowledged> acknowledged = new TreeMap<>();
    /// Entries of which some replica lost its copy with the power.
    private final Set<Position> vanished = new TreeSet<>();
    /// Entries, and lines of loss ledgers, of which some replica lost its copy with the folder.
    private final Set<Position> gone = new TreeSet<>();

    /// Number of losses that a full ledger had only counted, and has lost with the power or the folder.
    private long uncounted;

    private final Statements statements = new Statements();
    private final Holdings holdings = new Holdings();
    private Consumer<Entry> onCommit = _ -> {};

    public LogOracle(PartitionId partition, Trace trace, Consumer<String> violate) {
        this.partition = partition;
        this.trace = trace;
        this.violate = violate;
    }

    /// Sets the receiver of each entry, at the moment when the first replica considers it committed.
    public void onCommit(Consumer<Entry> then) {
        onCommit = then;
    }

    /// An audit of one of the partition's replicas.
    public ReplicaAudit audit(ReplicaPorts ports, Supplier<Replica> replica, LongSupplier nowNanos) {
        return new ReplicaAudit(ports, replica, statements, nowNanos, this::violate);
    }

    public Holdings holdings() {
        return holdings;
    }

    /// Counts a rare event of the partition.
    public void count(String rare) {
        trace.count(rare);
    }

    // ---- Checks at any time ----

    /// A process leads in an epoch.
    public void leads(ProcessId process, long epoch, Assignment assignment) {
        ProcessId other = leaders.putIfAbsent(epoch, process);
        if (other != null && !other.equals(process)) {
            violate("L1: " + other + " and " + process + " both lead in epoch " + epoch);
        }
        if (!assignment.leader().equals(process)) {
            violate("L1: " + process + " leads in epoch " + epoch + ", which was handed to " + assignment.leader());
        }
    }

    /// A replica considers more of its log committed.
    ///
    /// @param from last offset that was reported before
    public void committed(NodeId node, ReplicaLog log, long from) {
        long first = Math.max(from, log.base().offset()) + 1;
        if (Lineage.endsBetween(log.end().epoch(), committedEpoch())) return;
        // A rebuilt partition goes on from the log of its first leader.
        if (Lineage.endsBetween(committedEpoch(), log.end().epoch()) && first <= committed.size()) {
            committed.subList((int) first - 1, committed.size()).clear();
        }
        for (long offset = first; offset <= log.committed(); offset++) {
            Entry entry = log.entry(offset);
            while (committed.size() < offset - 1) committed.add(UNSEEN);
            if (offset > committed.size()) {
                committed.add(entry);
                onCommit.accept(entry);
                continue;
            }
            Entry known = committed.get((int) offset - 1);
            if (known.offset() == UNSEEN.offset()) {
                committed.set((int) offset - 1, entry);
                continue;
            }
            if (!known.position().equals(entry.position())
                    || known.isEarly() != entry.isEarly()
                    || !Arrays.equals(known.payload(), entry.payload())) {
                violate("L2: " + node + " considers " + entry.position() + " committed, but " + known.position()
                        + " was committed at that offset");
                return;
            }
        }
    }

    /// A replica was told where the log ended at a moment at which some number of entries were committed.
    public void marked(NodeId node, long end, long committedThen) {
        if (end < committedThen)
            violate(node + " is told that the log ended at " + end + " when " + committedThen
                    + " entries were committed");
    }

    /// A client was told that its write is done.
    public void acknowledged(Position entry, Dial dial, String what) {
        acknowledged.put(entry, new Acknowledged(dial, what));
    }

    /// A replica lost an entry with the power.
    ///
    /// @param ageNanos time since the entry was appended there
    public void vanished(Position entry, long ageNanos) {
        if (ageNanos > BUFFERED_NANOS_MAX) {
            violate("L2: " + entry + " was not synced for " + ageNanos / 1_000_000 + " ms");
        }
        vanished.add(entry);
    }

    /// All committed entries, in order.
    public List<Entry> committedEntries() {
        return Collections.unmodifiableList(committed);
    }

    /// A replica lost its copy of an entry, or a line of its loss ledger, with the folder.
    public void gone(Position entry) {
        gone.add(entry);
    }

    /// A replica lost its count of some losses that its ledger no longer listed.
    public void uncounted(long count) {
        uncounted += count;
    }

    /// The newest epoch that has a committed entry; 0 if none has.
    public long committedEpoch() {
        return committed.isEmpty() ? 0 : committed.getLast().epoch();
    }

    /// Number of committed entries, as far as any replica knows.
    public long committedCount() {
        return committed.size();
    }

    /// Checks the state that a node received by a snapshot against the log.
    public void checkState(NodeId node, Coverage coverage, Map<String, String> rows) {
        Position last = coverage.last();
        if (!checkCommitted(node, last)) return;
        SortedMap<String, String> replayed = new TreeMap<>();
        long time = 0;
        for (Entry entry : committed.subList(0, (int) last.offset())) {
            RegisterMachine.apply(replayed, entry);
            time = Math.max(time, RegisterMachine.time(entry));
        }
        if (!replayed.equals(rows)) {
            violate("L5: a snapshot up to " + last + " on " + node + " differs from the log: "
                    + difference(replayed, rows));
        }
        if (time != coverage.time()) {
            violate("L5: a snapshot up to " + last + " has the time " + coverage.time() + ", and the log " + time);
        }
    }

    /// Checks that a snapshot covers only committed entries.
    ///
    /// @return true if its last entry is committed
    public boolean checkCommitted(NodeId node, Position last) {
        if (isCommitted(last)) return true;
        if (Lineage.endsBetween(last.epoch(), committedEpoch())) return false; // sent before a rebuild
        violate("L5: " + node + " got a snapshot up to " + last + ", which nobody has committed");
        return false;
    }

    // ---- Checks at the end ----

    /// Checks that every acknowledged write is committed or was lost by right, and that the loss ledgers list the lost
    /// entries and nothing else.
    ///
    /// @param ledgers the ledgers of replicas that are in the set
    /// @param former the ledgers of former replicas, which may be out of date
    /// @param stranded entries that only former replicas still have, where nobody cuts them
    public void checkAcknowledged(List<LossLedger> ledgers, List<LossLedger> former, Set<Position> stranded) {
        SortedMap<Position, Boolean> listed = new TreeMap<>();
        for (LossLedger ledger : ledgers) list(ledger.lost(), listed);
        for (LossLedger ledger : former) {
            SortedMap<Position, Boolean> decided = new TreeMap<>(ledger.lost());
            // A former replica is not told when an entry returns.
            decided.keySet().removeAll(ledger.open());
            stranded.addAll(ledger.open());
            list(decided, listed);
        }
        // A full ledger only counts its oldest losses.
        long[] countedLeft = {
            uncounted
                    + Stream.concat(ledgers.stream(), former.stream())
                            .mapToLong(LossLedger::forgottenCount)
                            .sum()
        };
        acknowledged.forEach((position, write) -> {
            if (isCommitted(position)) return;
            Dial dial = write.dial();
            boolean isVanished = vanished.contains(position);
            if (dial.isStrong() || dial.isReplicated() && !isVanished) {
                violate("L2: " + write.what() + " at " + position + " was acknowledged under " + dial + " and is lost");
            } else if (!isVanished
                    && !gone.contains(position)
                    && !stranded.contains(position)
                    && !listed.containsKey(position)
                    && --countedLeft[0] < 0) {
                violate("the loss ledger misses " + write.what() + " at " + position);
            }
            trace.count(isVanished ? "acknowledged write lost with the power" : "acknowledged write in a ledger");
        });
        listed.forEach((position, isKnown) -> {
            if (isCommitted(position)) violate("the loss ledger lists " + position + ", which is committed");
            if (isKnown && !acknowledged.containsKey(position)) {
                violate("the loss ledger says that " + position + " was acknowledged, and it was not");
            }
            trace.count(isKnown ? "entry known to be lost" : "entry that may have been acknowledged");
        });
    }

    private static void list(Map<Position, Boolean> lost, Map<Position, Boolean> listed) {
        lost.forEach((position, isKnown) -> listed.merge(position, isKnown, Boolean::logicalOr));
    }

    private boolean isCommitted(Position position) {
        return position.offset() <= committed.size()
                && committed.get((int) position.offset() - 1).position().equals(position);
    }

    /// Checks that a replica has all of the log, and that its state is what the log says.
    public void checkConverged(NodeId node, ReplicaLog log, Map<String, String> state) {
        if (log.committed() != committed.size()) {
            violate(node + " has committed its log up to " + log.committed() + ", others up to " + committed.size());
        }
        SortedMap<String, String> replayed = new TreeMap<>();
        for (Entry entry : committed) RegisterMachine.apply(replayed, entry);
        if (!replayed.equals(state)) {
            violate("L5: the state of " + node + " differs from the log: " + difference(replayed, state));
        }
    }

    private static String difference(Map<String, String> expected, Map<String, String> found) {
        var keys = new TreeSet<>(expected.keySet());
        keys.addAll(found.keySet());
        for (String key : keys) {
            String right = expected.get(key);
            String wrong = found.get(key);
            if (right == null || !right.equals(wrong)) return key + " is " + wrong + ", not " + right;
        }
        return "none";
    }

    void violate(String what) {
        violate.accept("partition " + partition + ": " + what);
    }
}
