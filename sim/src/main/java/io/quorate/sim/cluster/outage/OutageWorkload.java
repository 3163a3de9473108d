package io.quorate.sim.cluster.outage;

import io.quorate.core.command.Reply;
import io.quorate.core.control.Metadata;
import io.quorate.core.control.Rearrangement;
import io.quorate.core.control.Ring;
import io.quorate.core.control.TableEntry;
import io.quorate.core.identity.Lineage;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.admin.MemberRequests;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.request.Connection;
import io.quorate.sim.cluster.control.ControlPlaneView;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.Draws;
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
/// The operator drops one table, and gives the nodes up unless they return. Then every table must serve again. A write
/// may be missing only if the operator was told so for its table, and no key of the dropped table may come back.
final class OutageWorkload implements ClusterWorkload {
    private static final long STEP_NANOS_MAX = 240_000_000_000L;
    private static final long REPLY_NANOS = 70_000_000_000L;
    private static final long WRITE_NANOS = 100_000_000;
    private static final long LOOK_NANOS = 200_000_000;
    private static final int WRITER_COUNT = 4;

    /// Shares its partitions with the table `two`.
    private static final String DROPPED = "dropped";

    /// The name of each table, then its options.
    private static final List<List<String>> TABLES = List.of(
            List.of("one", "n=1"),
            List.of("two", "n=2"),
            List.of(DROPPED, "n=2"),
            List.of("three", "n=3"),
            List.of("four", "n=4"),
            List.of("lone", "replication=quorum", "n=1", "r=1", "w=1"),
            List.of("pair", "replication=quorum", "n=2", "r=1", "w=2"));

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final ControlPlaneView<NodeProcess> view;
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
        var cluster = new NodeCluster(
                run,
                rules,
                Draws.founding(run.chance(), run.chance().oneOf(List.of(3, 5, 5)), 2),
                NodeCluster.Clocks.WRONG);
        cluster.goneIf(outage.lost::contains);
        return cluster.with(outage);
    }

    private OutageWorkload(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance();
        view = new ControlPlaneView<>(run.fleet());
        operator = new NodeClient(run, Connection.Kind.PLAIN);
        for (int i = 0; i < WRITER_COUNT; i++) writers.add(new NodeClient(run, Connection.Kind.PLAIN));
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
            if (run.isOpen()) writer.ask(key, WRITE_NANOS, _ -> {}, creation(table));
            return;
        }
        writer.ask(
                key,
                2 * WRITE_NANOS,
                reply -> reply.filter(Reply.OK::equals).ifPresent(_ -> written.add(key)),
                "SET",
                key,
                "v");
    }

    private boolean isOpen(List<String> table) {
        return view.newest()
                        .tables()
                        .find(table.getFirst())
                        .map(TableEntry::phase)
                        .orElse(null)
                == TableEntry.Phase.OPEN;
    }

    private static String[] creation(List<String> table) {
        List<String> words = new ArrayList<>(List.of("TABLE", "CREATE"));
        words.addAll(table);
        return words.toArray(String[]::new);
    }

    @Override
    public long operationCount() {
        return operationCount;
    }

    // ---- The outage ----

    @Override
    public void check() {
        TABLES.forEach(this::create);
        await("replicas move", this::isInPlace);
        loseNodes();
        await("a forced drop", () -> {
            ask("TABLE", "DROP", DROPPED, "FORCE");
            return view.newest().tables().find(DROPPED).isEmpty();
        });
        if (chance.oneIn(4)) {
            run.count("a node returns after a table was dropped without it");
            startLost();
        } else {
            watchRebuilds(view.newest());
            lost.forEach(this::giveUp);
            await("the rebuild", this::isInPlace);
            if (chance.oneIn(2)) letLostNodesTry();
        }
        TABLES.forEach(this::create);
        written.forEach(this::read);
        for (List<String> table : TABLES) {
            await(
                    "a write to " + table,
                    () -> ask("SET", table.getFirst() + ":new", "v").equals(Reply.OK));
        }
    }

    private void create(List<String> table) {
        await("the creation of " + table, () -> {
            if (!isOpen(table)) ask(creation(table));
            return isOpen(table);
        });
    }

    private boolean isInPlace() {
        Metadata now = view.newest();
        var ring = new Ring(now.members().takingPart(), now.partitioning());
        boolean areCopiesComplete = now.placements().byId().values().stream()
                .allMatch(placement -> placement.partitions().stream()
                        .allMatch(state ->
                                !state.isChanging() && state.current().size() == ring.replicaCount(placement.of())));
        return areCopiesComplete && view.isServing() && lost.stream().noneMatch(node -> now.isInvolved(node.id()));
    }

    private void loseNodes() {
        List<SimNode<NodeProcess>> left = new ArrayList<>(run.fleet().nodes());
        SimNode<NodeProcess> behind = left.remove(chance.below(left.size()));
        pass(2_000_000_000L);
        run.fleet().cutOff(behind.id(), true, true);
        pass(chance.between(1_000_000_000L, 5_000_000_000L));
        while (lost.size() < run.fleet().nodes().size() / 2) lost.add(left.remove(chance.below(left.size())));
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
            if (wish.judge(view.newest(), run.fleet()::isUp) instanceof Rearrangement.Answer.Make make) {
                forecast.addAll(make.words().lines().toList());
            }
            List<MemberRequests.Outcome> outcomes = new ArrayList<>();
            asked.life().after(0, () -> asked.node().members().ask(wish, outcomes::add));
            run.await(() -> !outcomes.isEmpty(), REPLY_NANOS);
            return !view.newest().members().isPresent(node.id());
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
        pass(5_000_000_000L);
        lost.addAll(nodes);
        lost.forEach(SimNode::kill);
    }

    private void read(String key) {
        String table = key.substring(0, key.indexOf(':'));
        await("a read of " + key, () -> {
            Reply reply = ask("GET", key);
            if (reply instanceof Reply.Error) return false;
            boolean isThere = reply instanceof Reply.Bulk;
            if (table.equals(DROPPED)) {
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

    private Reply ask(String... words) {
        List<Optional<Reply>> replies = new ArrayList<>();
        if (operator.ask("", REPLY_NANOS, replies::add, words)) run.await(() -> !replies.isEmpty(), 2 * REPLY_NANOS);
        return replies.stream().flatMap(Optional::stream).findFirst().orElse(Reply.error("ERR no reply"));
    }

    private void await(String what, BooleanSupplier attempt) {
        long until = run.nowNanos() + STEP_NANOS_MAX;
        while (run.isClean() && !attempt.getAsBoolean()) {
            if (run.nowNanos() > until) run.violate(what + " has not ended: " + view.newest());
            pass(LOOK_NANOS);
        }
    }

    private void pass(long nanos) {
        run.runUntil(run.nowNanos() + nanos);
    }
}
