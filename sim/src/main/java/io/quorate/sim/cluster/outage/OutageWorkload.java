package io.quorate.sim.cluster.outage;

import io.quorate.core.command.Reply;
import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.identity.Lineage;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.admin.MemberRequests;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Preset;
import io.quorate.core.table.TableName;
import io.quorate.core.table.Zones;
import io.quorate.sim.cluster.fault.RollingUpgrade;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeClient;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/// A cluster with tables of few copies, which loses a minority of its nodes after the storm, while a survivor is
/// behind.
///
/// The operator drops two tables, and gives the nodes up unless they return. Then every table must serve again. A write
/// may be missing only if the operator was told so for its table, and no key of a dropped table may come back.
final class OutageWorkload implements ClusterWorkload {
    private static final long STEP_NANOS_MAX = 240_000_000_000L;
    private static final long REPLY_NANOS = 70_000_000_000L;
    private static final long WRITE_NANOS = 100_000_000;
    private static final long LOOK_NANOS = 200_000_000;
    private static final int WRITER_COUNT = 4;

    /// The first shares its partitions with the table `two`, and the second is leaderless.
    private static final List<String> DROPPED = List.of("dropped", "erased");

    /// An empty leaderless table that is altered to have leaders during the outage.
    private static final List<String> ALTERED = List.of("altered", "replication=quorum", "n=3", "r=2", "w=2");

    /// Time in which all nodes notice that one has ended, or has started.
    private static final long NOTICE_NANOS = 3_000_000_000L;

    private static final long UPGRADE_NANOS_MAX = 40_000_000_000L;

    /// The name of each table, then its options.
    private static final List<List<String>> TABLES = List.of(
            List.of("one", "n=1"),
            List.of("two", "n=2"),
            List.of("dropped", "n=2"),
            List.of("erased", "replication=quorum", "n=2", "r=1", "w=2"),
            List.of("three", "n=3"),
            List.of("four", "n=4"),
            List.of("lone", "replication=quorum", "n=1", "r=1", "w=1"),
            List.of("pair", "replication=quorum", "n=2", "r=1", "w=2"));

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final NodeClient operator;
    private final List<NodeClient> writers = new ArrayList<>();
    private final List<SimNode<NodeProcess>> lost = new ArrayList<>();
    /// The keys whose writes were acknowledged. Each is written once.
    private final SortedSet<String> written = new TreeSet<>();
    /// The lines that the operator was told about losses.
    private final List<String> forecast = new ArrayList<>();

    private boolean isWriting = true;
    private long operationCount;

    /// A cluster for this workload alone: others would lose their data.
    static NodeCluster cluster(ClusterRun<NodeProcess> run, Rules rules) {
        var outage = new OutageWorkload(run);
        Chance chance = run.chance();
        List<Newcomer> founders = RollingUpgrade.founders(run, chance, chance.oneOf(List.of(3, 5, 5)));
        var cluster = new NodeCluster(
                run,
                rules,
                Founding.formed(chance.next(), new Partitioning(2), founders, Preset.STRONG.table(TableName.DEFAULT)),
                NodeCluster.Clocks.WRONG);
        cluster.goneIf(outage.lost::contains);
        return cluster.with(new RollingUpgrade(run, UPGRADE_NANOS_MAX)).with(outage);
    }

    private OutageWorkload(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance();
        operator = new NodeClient(run, Connection.Kind.PLAIN);
        for (int i = 0; i < WRITER_COUNT; i++) writers.add(new NodeClient(run, Connection.Kind.PLAIN));
        run.countOperations(() -> operationCount);
    }

    // ---- The storm ----

    @Override
    public void begin() {
        writers.forEach(this::write);
    }

    /// Writes a new key of a table, or creates the table.
    private void write(NodeClient writer) {
        if (!isWriting) return;
        run.after(chance.between(1, 2 * WRITE_NANOS), () -> write(writer));
        if (writer.isWaiting()) return;
        List<String> table = chance.oneOf(TABLES);
        String key = table.getFirst() + ":" + ++operationCount;
        if (!isOpen(table)) {
            if (run.isOpen()) writer.ask(key, WRITE_NANOS, creation(table), _ -> {});
            return;
        }
        writer.ask(
                key,
                2 * WRITE_NANOS,
                "SET " + key + " v",
                reply -> reply.filter(Reply.OK::equals).ifPresent(_ -> written.add(key)));
    }

    private boolean isOpen(List<String> table) {
        return NodeCluster.isOpen(run, table.getFirst());
    }

    private boolean hasLeaders(List<String> table) {
        return run.metadata()
                .tables()
                .find(table.getFirst())
                .orElseThrow()
                .table()
                .quorum()
                .isEmpty();
    }

    private static String creation(List<String> table) {
        return "TABLE CREATE " + String.join(" ", table);
    }

    // ---- The outage ----

    @Override
    public void check() {
        TABLES.forEach(this::create);
        create(ALTERED);
        await("replicas move", this::isInPlace);
        if (run.fleet().nodes().size() > 3) removeBesideSilentNode();
        loseNodes();
        await("the change of a table", () -> {
            askHastily("TABLE ALTER " + ALTERED.getFirst() + " replication=log");
            return hasLeaders(ALTERED);
        });
        if (chance.oneIn(4)) run.pass(REPLY_NANOS); // the change is given up for the client
        for (String table : DROPPED) {
            askHastily("TABLE DROP " + table + " FORCE");
            run.pass(NOTICE_NANOS);
            await("a forced drop", () -> {
                ask("TABLE DROP " + table + " FORCE");
                return run.metadata().tables().find(table).isEmpty();
            });
        }
        if (chance.oneIn(4)) {
            run.count("a node returns after a table was dropped without it");
            startLost();
        } else {
            watchRebuilds(run.metadata());
            if (lost.size() < run.fleet().nodes().size() / 2) restartSurvivorLate();
            lost.forEach(this::giveUp);
            await("the rebuild", this::isInPlace);
            if (chance.oneIn(2)) letLostNodesTry();
        }
        await("a table that is altered", () -> isOpen(ALTERED) && hasLeaders(ALTERED));
        TABLES.forEach(this::create);
        written.forEach(this::read);
        for (List<String> table : TABLES) {
            await(
                    "a write to " + table,
                    () -> ask("SET " + table.getFirst() + ":new v").equals(Reply.OK));
        }
    }

    private void create(List<String> table) {
        await("the creation of " + table, () -> {
            if (!isOpen(table)) ask(creation(table));
            return isOpen(table);
        });
    }

    private boolean isInPlace() {
        Metadata now = run.metadata();
        var ring = new Ring(now.members().takingPart(), now.partitioning());
        boolean areCopiesComplete = now.placements().byId().values().stream()
                .allMatch(placement -> placement.partitions().stream()
                        .allMatch(state ->
                                !state.isChanging() && state.current().size() == ring.replicaCount(placement.of())));
        return areCopiesComplete
                && NodeCluster.isServing(run)
                && lost.stream().noneMatch(node -> now.isInvolved(node.id()));
    }

    /// Asks for the removal of a node whose copy of the table `two` would go to a silent node.
    private void removeBesideSilentNode() {
        Metadata now = run.metadata();
        Placement two = now.placements().of(new PlacementClass(2, Zones.ANY)).orElseThrow();
        int number = chance.below(two.partitions().size());
        List<Member> members = new ArrayList<>(now.members().takingPart());
        List<NodeId> before = new Ring(members, now.partitioning()).replicas(two, number);
        members.removeIf(member -> member.id().equals(before.getFirst()));
        List<NodeId> added = new ArrayList<>(new Ring(members, now.partitioning()).replicas(two, number));
        added.removeAll(before);
        var id = new PartitionId(two.id(), number);
        SimNode<NodeProcess> silent = run.fleet().find(added.getFirst()).orElseThrow();
        silent.kill();
        run.pass(NOTICE_NANOS);
        run.fleet()
                .process(before.getLast())
                .filter(asked -> !asked.node().isAlive(silent.id()))
                // The balancer may have pinned the partition to other nodes meanwhile.
                .filter(asked -> asked.node()
                        .metadata()
                        .placements()
                        .shareOf(id)
                        .equals(now.placements().shareOf(id)))
                .ifPresent(asked -> {
                    var wish = new Rearrangement.Remove(before.getFirst().toString());
                    if (!(wish.judge(asked.node().metadata(), asked.node()::isAlive)
                            instanceof Rearrangement.Answer.Refused)) {
                        run.violate(wish + " is allowed while " + silent.id() + " is silent");
                    }
                });
        run.start(silent);
        await("a restart", this::isInPlace);
    }

    /// Ends the process of a node that shares a partition of two copies with a lost one, until after the removal.
    private void restartSurvivorLate() {
        List<NodeId> survivors = new ArrayList<>();
        run.metadata().placements().forEach((_, state) -> {
            if (state.established().size() == 2
                    && state.involves(lost.getFirst().id()))
                survivors.addAll(state.established().nodes());
        });
        survivors.stream()
                .filter(run.fleet()::isUp)
                .findFirst()
                .flatMap(run.fleet()::find)
                .ifPresent(node -> {
                    node.kill();
                    run.pass(NOTICE_NANOS);
                    run.after(NOTICE_NANOS, () -> run.start(node));
                });
    }

    private void loseNodes() {
        List<SimNode<NodeProcess>> left = new ArrayList<>(run.fleet().nodes());
        SimNode<NodeProcess> behind = left.remove(chance.below(left.size()));
        run.pass(2_000_000_000L);
        run.fleet().cutOff(behind.id(), true, true);
        run.pass(chance.between(1_000_000_000L, 5_000_000_000L));
        long lostCount = chance.between(1, run.fleet().nodes().size() / 2);
        while (lost.size() < lostCount) lost.add(left.remove(chance.below(left.size())));
        lost.forEach(SimNode::kill);
        isWriting = false;
        run.fleet().network().healCuts();
    }

    /// Checks that a partition is rebuilt from all its surviving copies: any of them may have the longest log.
    private void watchRebuilds(Metadata before) {
        List<NodeId> lostIds = lost.stream().map(SimNode::id).toList();
        run.onServing((id, assignment) -> before.placements()
                .find(id)
                .filter(state -> !state.isChanging() && assignment.epoch() == Lineage.after(state.epoch()))
                .ifPresent(state -> {
                    for (NodeId node : state.established().nodes()) {
                        if (!lostIds.contains(node) && !assignment.replicas().contains(node)) {
                            run.violate("partition " + id + " is rebuilt without the copy of " + node);
                        }
                    }
                }));
    }

    private void giveUp(SimNode<NodeProcess> node) {
        run.count("a lost node is given up");
        var wish = new Rearrangement.GiveUp(node.id().toString(), Optional.empty());
        await("the removal of " + node.id(), () -> {
            NodeProcess asked = chance.oneOf(run.fleet().processes().toList());
            // The words of an attempt count even if its reply is lost.
            if (wish.judge(run.metadata(), run.fleet()::isUp) instanceof Rearrangement.Answer.Make make) {
                forecast.addAll(make.words().lines().toList());
            }
            List<MemberRequests.Outcome> outcomes = new ArrayList<>();
            asked.life().after(0, () -> asked.node().members().ask(wish, outcomes::add));
            run.await(() -> !outcomes.isEmpty(), REPLY_NANOS);
            return !run.metadata().members().isPresent(node.id());
        });
    }

    private void startLost() {
        List<SimNode<NodeProcess>> nodes = List.copyOf(lost);
        lost.clear();
        nodes.forEach(run::start);
    }

    /// The simulated network does not refuse removed nodes, so the epochs alone must fence their copies.
    private void letLostNodesTry() {
        run.count("a node that was given up returns");
        List<SimNode<NodeProcess>> nodes = List.copyOf(lost);
        startLost();
        run.pass(5_000_000_000L);
        lost.addAll(nodes);
        lost.forEach(SimNode::kill);
    }

    private void read(String key) {
        String table = key.substring(0, key.indexOf(':'));
        await("a read of " + key, () -> {
            Reply reply = ask("GET " + key);
            if (reply instanceof Reply.Error) return false;
            boolean isThere = reply instanceof Reply.Bulk;
            if (DROPPED.contains(table)) {
                if (isThere) run.violate(key + " is back after its table was dropped");
            } else if (!isThere && isAnnounced(table)) {
                run.count("an acknowledged write is lost as announced");
            } else if (!isThere) {
                run.violate(key + " is lost, but the operator was told " + forecast);
            }
            return true;
        });
    }

    private boolean isAnnounced(String table) {
        return forecast.stream().anyMatch(line -> line.startsWith("table " + table + ":") && line.contains(" lose "));
    }

    /// Sends a request, and leaves before the reply.
    private void askHastily(String line) {
        new NodeClient(run, Connection.Kind.PLAIN).ask("", WRITE_NANOS, line, _ -> {});
    }

    private Reply ask(String line) {
        List<Optional<Reply>> replies = new ArrayList<>();
        if (operator.ask("", REPLY_NANOS, line, replies::add)) run.await(() -> !replies.isEmpty(), 2 * REPLY_NANOS);
        return replies.stream().flatMap(Optional::stream).findFirst().orElse(Reply.error("ERR no reply"));
    }

    private void await(String what, BooleanSupplier attempt) {
        long until = run.nowNanos() + STEP_NANOS_MAX;
        while (run.isClean() && !attempt.getAsBoolean()) {
            if (run.nowNanos() > until) run.violate(what + " has not ended: " + run.metadata());
            run.pass(LOOK_NANOS);
        }
    }
}
