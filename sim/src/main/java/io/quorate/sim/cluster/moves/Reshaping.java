package io.quorate.sim.cluster.moves;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.Spans;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Message;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableName;
import io.quorate.sim.cluster.check.ReplayedRows;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.Convergence;
import io.quorate.sim.cluster.node.NodeCall;
import io.quorate.sim.cluster.node.NodeClient;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.transactions.CommitFaults;
import io.quorate.sim.fault.WireMessage;
import io.quorate.sim.run.Chance;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// An operator who splits and alters the tables of other workloads, and faults that strike right behind a step of a
/// move. Checked whenever a partition commits: each key has exactly one owner.
public final class Reshaping implements ClusterWorkload {
    public static final String SPLIT = "a partition splits";
    public static final String MERGED = "a range is merged";
    public static final String RELOCATED = "a table with keys has changed its partitions";
    static final String STRUCK = "a leader is struck in the middle of a move";

    /// The tables whose workloads do not depend on their placement, beside that of [RangeWorkload].
    private static final List<String> TABLES = List.of(
            TableName.DEFAULT,
            "whole",
            "j",
            "long",
            "export",
            "causal",
            "pages",
            "quota",
            "stamped",
            "hashed",
            "single",
            "sorted",
            "fed",
            SaltWorkload.TABLE);

    private static final List<String> DIVISIONS =
            List.of("partition=hash", "partition=one", "partition=range", "partition=range buckets=2");
    private static final long THINK_NANOS_MAX = 1_500_000_000;

    /// Time after a fault in which there is no other, so that moves also succeed.
    private static final long REST_NANOS = 3_000_000_000L;

    private static final long DELAY_NANOS_MAX = 700_000_000;
    private static final long ISOLATION_NANOS_MIN = 1_000_000_000;

    /// Each partition costs the simulator time.
    private static final int PARTITIONS_MAX = 6;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final Callers callers;
    private Metadata seen = Metadata.EMPTY;
    private long nextNanos;

    public Reshaping(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
        callers = new Callers(run);
        run.onCommit(this::committed);
        // Slow moves meet more writes and faults.
        long rate = chance.oneIn(2) ? 0 : chance.between(5_000, 50_000);
        run.onStart(process -> process.limitMoves(() -> run.isOpen() ? rate : 0));
    }

    @Override
    public void begin() {
        for (int i = 0; i < 2; i++) callers.repeat(THINK_NANOS_MAX, this::act);
    }

    private void act(NodeClient client) {
        Metadata now = run.metadata();
        List<Table> tables = Stream.concat(TABLES.stream(), Stream.of(RangeWorkload.TABLE, RangeWorkload.TABLE))
                .flatMap(name -> now.tables().find(name).stream())
                .map(TableEntry::table)
                .filter(table -> table.quorum().isEmpty())
                .toList();
        if (tables.isEmpty()) return;
        Table table = chance.oneOf(tables);
        int count = now.placements()
                .of(table.placement())
                .map(placement -> placement.spans().owners().size())
                .orElse(0);
        if (chance.oneIn(6)) {
            callers.ask(client, "TABLE ALTER " + table.name() + " " + options(table), _ -> {});
        } else if (count < PARTITIONS_MAX) {
            String prefix = table.name().equals(TableName.DEFAULT) ? "" : table.name() + ":";
            String key = prefix + chance.oneOf(List.of("", "{", "m")) + chance.below(100);
            if (run.nowNanos() >= nextNanos && chance.oneIn(8)) splitAtIsolatedLeader(table, key);
            else callers.ask(client, "TABLE SPLIT " + table.name() + " " + key, _ -> {});
        }
    }

    /// Asks a leader for a split once it hears nobody. Its messages arrive after the cut, as they do over TCP.
    private void splitAtIsolatedLeader(Table table, String key) {
        NodeId leader = run.metadata()
                .placements()
                .of(table.placement())
                .flatMap(its -> its.partitions()
                        .get(its.spans()
                                .ownerOf(HashSlot.of(KeySpan.bytes(key)), key)
                                .number())
                        .leader())
                .map(ProcessId::node)
                .orElse(null);
        if (leader == null) return;
        long nanos = chance.between(ISOLATION_NANOS_MIN, 3 * ISOLATION_NANOS_MIN);
        nextNanos = run.nowNanos() + nanos + REST_NANOS;
        run.hold(nanos, message -> message.from().equals(leader) || message.to().equals(leader));
        run.after(
                nanos * 3 / 4,
                () -> run.fleet()
                        .process(leader)
                        .filter(process -> run.isOpen() && process.admitsClients())
                        .ifPresent(process ->
                                new NodeCall(run, process, _ -> {}).send("TABLE SPLIT " + table.name() + " " + key)));
    }

    private String options(Table table) {
        if (chance.oneIn(3)) return "n=" + chance.between(3, 5);
        if (table.name().equals(RangeWorkload.TABLE)) return "buckets=" + chance.between(1, 3);
        return chance.oneOf(DIVISIONS);
    }

    private void committed(PartitionId partition, Entry entry) {
        look();
        if (!run.isOpen() || !ReplayedRows.isOfMove(partition, entry)) return;
        NodeId leader = run.metadata()
                .placements()
                .find(partition)
                .flatMap(PartitionState::leader)
                .map(ProcessId::node)
                .orElseGet(() -> run.fleet().any(chance));
        if (chance.oneIn(2)) delay(partition, leader);
        if (run.nowNanos() < nextNanos || !chance.oneIn(6)) return;
        nextNanos = run.nowNanos() + REST_NANOS;
        run.after(
                chance.oneIn(2) ? 0 : chance.between(0, 5_000_000),
                () -> CommitFaults.strike(run, chance, leader, STRUCK));
    }

    /// Keeps the metadata from the leader of a partition, or its log or its replies from another node.
    private void delay(PartitionId partition, NodeId leader) {
        NodeId other = run.fleet().any(chance);
        Predicate<WireMessage> which = switch (chance.below(3)) {
            case 0 ->
                message -> message.to().equals(leader)
                        && message.inLog(PartitionId.SYSTEM.code()) instanceof Message.Append;
            case 1 ->
                message -> message.to().equals(other) && message.inLog(partition.code()) instanceof Message.Append;
            default ->
                message -> message.to().equals(other)
                        && message.from().equals(leader)
                        && message.protocol() == WireMessage.Protocol.ROUTE;
        };
        run.hold(chance.between(0, DELAY_NANOS_MAX), which);
    }

    private void look() {
        Metadata now = run.metadata();
        if (now.index() <= seen.index()) return;
        for (Placement placement : now.placements().byId().values()) {
            List<Spans.Owner> owners = placement.spans().owners();
            requireWhole(owners);
            Placement before = seen.placements().byId().get(placement.id());
            int count = before == null ? owners.size() : before.spans().owners().size();
            if (count != owners.size()) run.count(count < owners.size() ? SPLIT : MERGED);
        }
        seen.tables().byName().forEach((name, entry) -> {
            if (entry.isRelocating()
                    && now.tables().find(name).filter(TableEntry::isRelocating).isEmpty()) run.count(RELOCATED);
        });
        seen = now;
    }

    private void requireWhole(List<Spans.Owner> owners) {
        int slot = 0;
        String key = "";
        for (Spans.Owner owner : owners) {
            if (owner.span().firstSlot() != slot || !owner.span().from().equals(key))
                run.violate("the spans " + owners + " have a gap, or overlap");
            key = owner.span().to();
            if (key.isEmpty()) slot = owner.span().endSlot();
        }
        if (slot != HashSlot.COUNT) run.violate("the spans " + owners + " end early");
    }

    @Override
    public void check() {
        // A move may wait until its target has the wanted replicas (M9), and so for the changes of all other sets.
        if (!run.await(
                () -> run.metadata().tables().byName().values().stream().noneMatch(TableEntry::isRelocating),
                Convergence.REST_NANOS_MAX)) {
            run.violate("a table does not reach its partitions in the calm: "
                    + run.metadata().tables());
        }
    }
}
