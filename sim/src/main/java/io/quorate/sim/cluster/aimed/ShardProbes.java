package io.quorate.sim.cluster.aimed;

import static io.quorate.sim.cluster.aimed.Probes.SECOND;

import io.quorate.core.command.Reply;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.OpenConnection;
import io.quorate.sim.fault.WireMessage;
import io.quorate.sim.run.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/// Shards that are late or stuck, and clients that wait at two shards of one node.
public final class ShardProbes implements ClusterWorkload {
    public static final String STUCK = "a shard is stuck";

    /// A node falls silent after five seconds. The rest allows for its ticks.
    private static final long SILENT_NANOS = 6 * SECOND;

    private static final long STUCK_NANOS = SILENT_NANOS + SECOND;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final Callers callers;
    private final Probes probes;
    private long lastName;

    /// True once a process has outlived its stuck shard.
    private boolean wasStuck;

    private boolean isChecking;

    public ShardProbes(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
        callers = new Callers(run);
        probes = new Probes(run);
    }

    @Override
    public void begin() {
        callers.repeat(15 * SECOND, _ -> sharded().ifPresent(this::createBesideLateShard));
        callers.repeat(30 * SECOND, _ -> sharded().ifPresent(this::waitAtTwoShards));
        run.after(chance.between(SECOND, 12 * SECOND), () -> sharded().ifPresent(this::stick));
    }

    private Optional<NodeProcess> sharded() {
        return probes.any(
                its -> its.shards().size() > 1 && its.shards().getLast().node().isInUse());
    }

    /// All shards of a node know a table once that node has acknowledged it.
    private void createBesideLateShard(NodeProcess process) {
        String table = "late" + ++lastName;
        process.holdMail(process.shards().size() - 1, SECOND);
        var connection = new OpenConnection(process, process.shards().getFirst(), 0);
        connection.send("TABLE CREATE " + table, reply -> {
            connection.close();
            if (reply.equals(Reply.OK)
                    && process.nodes().stream()
                            .anyMatch(its -> its.metadata().tables().find(table).isEmpty()))
                run.violate(process.self() + " acknowledges the table " + table + ", which one of its shards lacks");
        });
    }

    /// A node with a stuck shard falls silent, so that the others take over.
    private void stick(NodeProcess process) {
        process.holdMail(1 + chance.below(process.shards().size() - 1), STUCK_NANOS);
        long untilNanos = run.nowNanos() + STUCK_NANOS;
        long silentNanos = process.life().ranNanos() + SILENT_NANOS;
        BooleanSupplier isDue =
                () -> !process.life().hasEnded() && process.life().ranNanos() > silentNanos;
        run.fleet().network().watch(message -> {
            // A detour does not name its shard, and the shards that are not stuck go on sending.
            if (run.nowNanos() < untilNanos
                    && message.protocol() != WireMessage.Protocol.DETOUR
                    && isDue.getAsBoolean()
                    && message.sender().equals(process.node().shard()))
                run.violate(process.self() + " is still heard, although one of its shards is stuck");
        });
        run.after(STUCK_NANOS, () -> wasStuck |= isDue.getAsBoolean());
        run.count(STUCK);
    }

    /// An element reaches only one waiter, also after a failover. In a new process, all shards have equal counters.
    private void waitAtTwoShards(NodeProcess former) {
        restart(former);
        run.after(
                SECOND,
                () -> run.fleet()
                        .process(former.self().node())
                        .filter(NodeProcess::admitsClients)
                        .ifPresent(process -> {
                            String prefix = "twin" + ++lastName + "-";
                            IntStream.range(0, 8)
                                    .mapToObj(number -> prefix + number)
                                    .filter(key -> probes.homeOf(key)
                                            .filter(home -> !home.leader().equals(process))
                                            .isPresent())
                                    .findFirst()
                                    .ifPresent(key -> waitFor(key, process));
                        }));
    }

    private void waitFor(String key, NodeProcess process) {
        List<Reply> taken = new ArrayList<>();
        NodeProcess leader = probes.homeOf(key).orElseThrow().leader();
        for (int i = 0; i < 2; i++) {
            probes.ask(process, "BLPOP " + key + " 0", reply -> {
                if (!(reply instanceof Reply.Array)) return;
                taken.add(reply);
                if (taken.size() > 1)
                    run.violate("two clients of " + process.self() + " get the only element of " + key);
                else run.after(0, () -> restart(leader));
            });
        }
        run.after(SECOND / 4, () -> probes.ask(leader, "RPUSH " + key + " v", _ -> {}));
    }

    private void restart(NodeProcess process) {
        if (process.life().hasEnded() || !run.isOpen() && !isChecking) return;
        SimNode<NodeProcess> node = run.fleet().find(process.self().node()).orElseThrow();
        node.kill();
        run.start(node);
    }

    @Override
    public void check() {
        isChecking = true;
        sharded().ifPresent(this::createBesideLateShard);
        run.pass(2 * SECOND);
        sharded().ifPresent(this::waitAtTwoShards);
        run.pass(5 * SECOND);
        if (!wasStuck) {
            sharded().ifPresent(this::stick);
            run.pass(STUCK_NANOS);
        }
        probes.awaitRest();
    }
}
