package io.quorate.tools.scenario;

import io.quorate.core.command.Reply;
import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.User;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.route.RouteConfig;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.request.Client;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.slots.TableMap;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableName;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.story.Story;
import io.quorate.tools.report.Figure;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The table `t` of a scenario and its timed clients, in a [Story] with right clocks, a local network and fast disks.
/// All times are simulated nanoseconds.
public final class Stage {
    public static final long MILLI = 1_000_000;
    public static final long SECOND = 1_000 * MILLI;

    /// Longer than a node takes to refuse a request.
    private static final long TIMEOUT = 10 * SECOND;

    private static final long PATIENCE = 600 * SECOND;
    private static final long LOOK_NANOS = 50_000;
    private static final long NETWORK_NANOS = 200_000;
    private static final long DISK_NANOS = 500_000;
    private static final long STORE_NANOS = 100_000;
    private static final int PARTITIONS = 16;

    private final ClusterRun<NodeProcess> run;
    private final Story story;
    private int openCount;

    public Stage(long seed, int nodeCount) {
        this(seed, Collections.nCopies(nodeCount, ""), 0, NodeConfig.DEFAULT);
    }

    /// @param regions the region of each node; empty for none
    /// @param distance the round trip between two regions
    Stage(long seed, List<String> regions, long distance, NodeConfig config) {
        story = new Story(
                seed,
                its -> {
                    its.fleet().network().deliverWithin(NETWORK_NANOS);
                    its.spread(id -> regions.get((int) id.value() - 1), distance);
                    List<Newcomer> founders = IntStream.range(0, regions.size())
                            .mapToObj(i -> Draws.inRegion(Draws.newcomer(new NodeId(i + 1L), 1), regions.get(i)))
                            .toList();
                    Change.Formed formed = Founding.formed(
                            its.chance().next(),
                            new Partitioning(PARTITIONS),
                            founders,
                            Preset.STRONG.table(TableName.DEFAULT));
                    return new NodeCluster(
                            its,
                            Rules.ALL,
                            formed,
                            new NodeCluster.Clocks(0, true, config.leaseTerms()),
                            RouteConfig.DEFAULT,
                            _ -> config);
                },
                Stage::equip);
        run = story.run;
    }

    private static void equip(SimNode<NodeProcess> node) {
        node.disk().answerWithin(DISK_NANOS);
        node.machine().store().answerWithin(STORE_NANOS);
        node.clocks().setSpeed(0);
    }

    public Story story() {
        return story;
    }

    // ---- The cluster ----

    /// Creates the table `t`, and waits until its replicas and leaders are in place.
    public void create(String options) {
        ask(1, "TABLE CREATE t " + options);
        story.await(() -> NodeCluster.isOpen(run, "t"));
        story.awaitFinished();
        pass(SECOND);
    }

    /// The partition of a key of `t`, which has leaders.
    PartitionState partitionOf(String key) {
        Metadata now = story.now();
        Table table = now.tables().find("t").orElseThrow().table();
        byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
        int partition = new TableMap(() -> now).partitionOf(table, bytes, HashSlot.of(bytes));
        return now.placements().find(PartitionId.of(partition)).orElseThrow();
    }

    public int leaderOf(String key) {
        return (int) partitionOf(key).leader().orElseThrow().node().value();
    }

    /// A key of `t` with a certain leader.
    String keyLedBy(IntPredicate isMeant) {
        return IntStream.range(0, HashSlot.COUNT)
                .mapToObj(i -> "t:" + i)
                .filter(key -> isMeant.test(leaderOf(key)))
                .findFirst()
                .orElseThrow();
    }

    /// The node that decides on failovers.
    int controller() {
        return (int) story.controller().id().value();
    }

    /// The next node; after the last one, the first.
    public int after(int node) {
        return node % run.fleet().nodes().size() + 1;
    }

    /// Sets the silence after which the replicas of a node are rebuilt.
    public void repairAfter(long nanos) {
        story.node(1).running().node().members().ask(new Rearrangement.RepairAfter(nanos / MILLI), _ -> {});
        story.await(() -> story.now().members().repairAfterMillis().isPresent());
    }

    // ---- Faults ----

    /// Lets the messages to and from a node take longer.
    void delay(int node, long nanos) {
        run.fleet().network().distance(new NodeId(node), nanos);
    }

    void cutOff(int node) {
        run.fleet().cutOff(new NodeId(node), true, true);
    }

    void heal() {
        run.fleet().network().healCuts();
    }

    /// Takes a node's power. Unlike after `kill -9`, the others notice only its silence.
    public void crash(int node) {
        run.losePower(story.node(node));
    }

    /// Crashes the leader of a key.
    ///
    /// @return the time until a write is acknowledged again
    long failover(String key) {
        int leader = leaderOf(key);
        long crashed = now();
        crash(leader);
        List<Answer> writes = new ArrayList<>();
        for (; Answer.doneCount(writes) == 0; pass(20 * MILLI)) {
            if (now() > crashed + PATIENCE)
                throw new IllegalStateException("no failover for " + Figure.nanos(PATIENCE));
            send(after(leader), writes::add, "INCR " + key);
        }
        return now() - crashed;
    }

    public void start(int node) {
        run.start(story.node(node));
    }

    // ---- Time ----

    public long now() {
        return run.nowNanos();
    }

    public void pass(long nanos) {
        story.passNanos(nanos);
    }

    /// Waits until no client waits.
    public void awaitAnswers() {
        story.await(() -> openCount == 0, LOOK_NANOS);
    }

    // ---- Clients ----

    /// Sends requests on a new connection to the plain port, and waits for the replies.
    Answer ask(int node, String... lines) {
        List<Answer> answers = new ArrayList<>();
        send(node, answers::add, lines);
        story.await(() -> !answers.isEmpty(), LOOK_NANOS);
        return answers.getFirst();
    }

    /// Repeats requests until they are done.
    Answer insist(int node, String... lines) {
        for (long until = now() + PATIENCE; ; pass(100 * MILLI)) {
            Answer answer = ask(node, lines);
            if (answer.isDone() || now() > until) return answer;
        }
    }

    /// As [#ask], without waiting.
    ///
    /// @param lines a request each, with blanks between its words
    public void send(int node, Consumer<Answer> then, String... lines) {
        var call = new Call(lines.length, then);
        story.node(node)
                .process()
                .ifPresentOrElse(process -> call.begin(process, lines), () -> run.after(0, call::end));
        run.after(TIMEOUT, call::end);
    }

    private final class Call implements Client {
        private final long sentNanos = now();
        private final List<Reply> replies = new ArrayList<>();
        private final int requestCount;
        private final Consumer<Answer> then;
        private Runnable close = () -> {};
        private boolean isOver;

        Call(int requestCount, Consumer<Answer> then) {
            this.requestCount = requestCount;
            this.then = then;
            openCount++;
        }

        void begin(NodeProcess process, String... lines) {
            process.life().after(0, () -> {
                Connection connection = process.connect(this, Connection.Kind.PLAIN);
                close = () ->
                        process.life().after(0, () -> process.shard(connection).disconnect(connection));
                for (String line : lines) {
                    byte[][] words = Stream.of(line.split(" ", -1))
                            .map(word -> word.getBytes(StandardCharsets.ISO_8859_1))
                            .toArray(byte[][]::new);
                    process.shard(connection).receive(connection, words);
                }
            });
        }

        @Override
        public void reply(Reply reply) {
            if (isOver) return;
            replies.add(reply);
            if (replies.size() == requestCount) run.after(0, this::end);
        }

        @Override
        public User user() {
            return User.DEFAULT;
        }

        void end() {
            if (isOver) return;
            isOver = true;
            openCount--;
            close.run();
            then.accept(new Answer(List.copyOf(replies), replies.size() == requestCount, now() - sentNanos));
        }
    }
}
