package io.quorate.sim.cluster.aimed;

import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.LeaderlessPlacement;
import io.quorate.core.control.metadata.Members;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.Placements;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.control.metadata.Seating;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.slots.TableMap;
import io.quorate.core.txn.TxnCodec;
import io.quorate.core.txn.TxnMessage;
import io.quorate.core.wire.ByteSource;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeCall;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.SimShard;
import io.quorate.sim.cluster.node.Unfinished;
import io.quorate.sim.run.Chance;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Finds the nodes of a key, sends requests to chosen nodes, and holds chosen messages back.
public final class Probes {
    public static final long MILLI = 1_000_000;
    public static final long SECOND = 1_000 * MILLI;

    private static final Reply SILENCE = Reply.error("UNCERTAIN no reply");

    /// Bytes of kind and length in front of a message.
    private static final int HEADER_BYTES = 5;

    /// The place of a key. It stays equal while no leader changes and no span moves.
    record Home(PartitionId partition, long epoch, long spanVersion, NodeProcess leader, ReplicaSet voters) {}

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final TableMap map;
    private final Callers callers;

    public Probes(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
        map = new TableMap(run::metadata);
        callers = new Callers(run);
    }

    // ---- Nodes ----

    /// Any process of some kind that lets clients in.
    public Optional<NodeProcess> any(Predicate<NodeProcess> which) {
        List<NodeProcess> all = run.fleet()
                .processes()
                .filter(NodeProcess::admitsClients)
                .filter(which)
                .toList();
        return all.isEmpty() ? Optional.empty() : Optional.of(chance.oneOf(all));
    }

    /// The place of a key; empty while no leader serves it.
    Optional<Home> homeOf(String key) {
        if (run.metadata().index() == 0) return Optional.empty(); // no running node knows the cluster
        PartitionId id;
        try {
            id = PartitionId.of(map.partitionOf(key.getBytes(StandardCharsets.UTF_8)));
        } catch (Refusal _) {
            return Optional.empty();
        }
        Placements placements = run.metadata().placements();
        return placements
                .find(id)
                .flatMap(state -> state.leader()
                        .flatMap(leader -> run.fleet().process(leader.node()))
                        .filter(leader -> leader.isServing(id.code(), state.epoch()))
                        .map(leader ->
                                new Home(id, state.epoch(), placements.spanVersion(id), leader, state.current())));
    }

    boolean isStillAt(String key, Home home) {
        return homeOf(key).equals(Optional.of(home));
    }

    Optional<NodeProcess> follower(Home home) {
        return any(its ->
                !its.equals(home.leader()) && home.voters().contains(its.self().node()));
    }

    /// The shard of a process that serves a partition.
    SimShard shardOf(NodeProcess process, Home home) {
        return process.shards()
                .get(run.metadata().shardOf(home.partition()) % process.shards().size());
    }

    /// A key with a prefix that lies in another partition, if possible with another leader.
    Optional<String> keyApart(String prefix, Home home) {
        return IntStream.range(0, 16)
                .mapToObj(number -> prefix + number)
                .filter(key -> homeOf(key)
                        .filter(its -> !its.partition().equals(home.partition()))
                        .isPresent())
                .min(Comparator.comparing(
                        key -> homeOf(key).orElseThrow().leader().equals(home.leader())));
    }

    /// The partitions of a table with leaders.
    public List<PartitionState> partitions(String table) {
        Metadata now = run.metadata();
        return now.tables()
                .find(table)
                .flatMap(entry -> now.placements().of(entry.table().placement()))
                .map(Placement::partitions)
                .orElse(List.of());
    }

    /// The partitions of a table without leaders.
    public List<Seating> seatings(String table) {
        return run.metadata()
                .leaderless()
                .of(table)
                .map(LeaderlessPlacement::partitions)
                .orElse(List.of());
    }

    // ---- Requests and faults ----

    /// Sends requests on a new connection.
    ///
    /// @param lines requests with `; ` between them
    /// @param then takes the last reply; `-UNCERTAIN` if none comes
    public void ask(NodeProcess process, String lines, Consumer<Reply> then) {
        new NodeCall(run, process, Connection.Kind.PLAIN, reply -> then.accept(reply.orElse(SILENCE)))
                .send(lines.split("; ", -1));
    }

    /// As [#ask], at any node. Nothing happens while all nodes are down.
    void askAny(String lines, Consumer<Reply> then) {
        any(_ -> true).ifPresent(process -> ask(process, lines, then));
    }

    /// Keeps the decisions of transactions from their participants for a time.
    void holdDecisions(long nanos) {
        run.hold(nanos, message -> {
            if (message.kind() != MessageKind.TRANSACTIONS.code()) return false;
            var body = new ByteSource(message.frame());
            body.skip(HEADER_BYTES);
            TxnMessage step = TxnCodec.decode(body);
            return step instanceof TxnMessage.Finish || step instanceof TxnMessage.Ask;
        });
    }

    // ---- The calm ----

    /// Lets time pass until a condition holds; a violation if it never does.
    ///
    /// @return true if the run is clean
    public boolean expect(BooleanSupplier isSo, String otherwise) {
        if (!run.await(isSo, ClusterWorkload.PATIENCE_NANOS, 50 * MILLI)) run.violate(otherwise);
        return run.isClean();
    }

    /// Proposes a change until its effect shows.
    public boolean decide(Change change, Predicate<Members> isMade) {
        return expect(
                () -> {
                    if (isMade.test(run.metadata().members())) return true;
                    any(_ -> true).ifPresent(process -> process.propose(change));
                    return false;
                },
                change + " is not made in the calm");
    }

    /// Creates tables, each given by its name and options.
    public boolean create(String... definitions) {
        for (String definition : definitions) callers.create(definition, () -> {});
        callers.awaitIdle();
        return awaitRest();
    }

    /// Lets time pass until the control plane has no work left.
    public boolean awaitRest() {
        new Unfinished(run).await(3 * ClusterWorkload.PATIENCE_NANOS);
        return run.isClean();
    }
}
