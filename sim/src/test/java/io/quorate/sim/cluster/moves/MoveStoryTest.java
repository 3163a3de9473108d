package io.quorate.sim.cluster.moves;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeClient;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Stories of single moves, without faults. All times are simulated.
class MoveStoryTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long PATIENCE_NANOS = 120 * SECOND;
    private static final int KEYS = 200;
    private static final String VALUE = "v".repeat(1_000);

    private final List<NodeCluster> made = new ArrayList<>();
    private final ClusterRun<NodeProcess> run = new ClusterRun<>(1, its -> {
        its.useShards(1, 1);
        made.add(new NodeCluster(its, Rules.ALL));
        return made.getFirst();
    });
    private final Callers callers = new Callers(run);
    private long bytesASecond;
    private long freeBytes = Long.MAX_VALUE;

    @BeforeEach
    void fillARangeTable() {
        run.onStart(process -> process.runtime().loads().follow(() -> bytesASecond, () -> freeBytes));
        run.fleet().nodes().forEach(node -> node.machine().heal());
        run.fleet().nodes().forEach(run::start);
        await(() -> NodeCluster.isServing(run));
        callers.insist("TABLE", "CREATE", "t", "partition=range");
        for (int i = 0; i < KEYS; i++) callers.insist("SET", "t:" + i, VALUE);
    }

    @Test
    void aMoveThatWouldFillADiskWaitsForRoom() {
        freeBytes = 0;
        pass(20); // the nodes report their disks
        callers.insist("TABLE", "ALTER", "t", "split-bytes=150kib");
        pass(60);
        assertThat(rangeCount()).isEqualTo(1);
        assertThat(move("state")).isEqualTo(Optional.of("waits for room on a disk"));

        freeBytes = Long.MAX_VALUE;
        awaitSplit();
    }

    @Test
    void aMoveObeysItsLimitHoweverLowAndFollowsANewOne() {
        bytesASecond = 50;
        callers.insist("TABLE", "ALTER", "t", "split-bytes=150kib");
        await(() -> move("bytes-sent").isPresent());
        pass(100); // a row takes longer than the target waits for a silent source
        assertThat(rangeCount()).isEqualTo(1);
        assertThat(Long.parseLong(move("bytes-sent").orElseThrow())).isBetween(3_000L, 100 * 50L + 2L * VALUE.length());

        bytesASecond = 1 << 20;
        awaitSplit();
    }

    @Test
    void aSmallPartOfARangeMovesWithItsCollectionsAndTheWritesMeanwhile() {
        bytesASecond = 2_000;
        for (int i = 0; i < 10; i++) callers.insist("HSET", "t:z" + i, "first", VALUE);
        NodeClient operator = callers.newClient();
        callers.ask(operator, "TABLE SPLIT t t:z", _ -> {});
        await(() -> move("bytes-sent").filter(bytes -> !bytes.equals("0")).isPresent());
        for (int i = 0; i < 20; i++) callers.insist("HSET", "t:z" + i, "second", "v");
        callers.insist("DEL", "t:z0", "t:z9");
        assertThat(rangeCount()).isEqualTo(1);

        await(() -> rangeCount() == 2);
        assertThat(IntStream.range(0, 20).mapToLong(i -> Replies.number(callers.insist("HLEN", "t:z" + i))))
                .containsExactly(0L, 2L, 2L, 2L, 2L, 2L, 2L, 2L, 2L, 0L, 1L, 1L, 1L, 1L, 1L, 1L, 1L, 1L, 1L, 1L);
        assertThat(Replies.number(callers.insist("DBSIZE"))).isEqualTo(KEYS + 18);
    }

    @Test
    void aTargetOfManySourcesDoesNotWaitForOneThatItHasTurnedAway() {
        for (int i = 10; i < 26; i++) callers.insist("TABLE", "SPLIT", "t", "t:" + i);
        // On slow links the first piece is sent twice. It may find the target busy, and then free.
        run.fleet().network().deliverWithin(SECOND / 1_000);
        run.fleet().nodes().forEach(node -> run.fleet().network().distance(node.id(), SECOND / 25));
        List<Long> changeNanos = new ArrayList<>();
        run.onMetadata((_, _) -> changeNanos.add(run.nowNanos()));

        callers.ask(callers.newClient(), "TABLE ALTER t partition=one", _ -> {});
        await(() -> run.metadata().tables().find("t").orElseThrow().isRelocating());
        await(() -> NodeCluster.isOpen(run, "t"));

        // A target waits 10 s for a silent source. Shorter pauses come from sources whose first freeze is too short.
        assertThat(IntStream.range(1, changeNanos.size()).mapToLong(i -> changeNanos.get(i) - changeNanos.get(i - 1)))
                .hasSizeGreaterThan(16)
                .allMatch(pause -> pause < 10 * SECOND);
        assertThat(Replies.number(callers.insist("DBSIZE"))).isEqualTo(KEYS);
    }

    @Test
    void keysThatOnlyGrowLeaveFullRangesBehind() {
        callers.insist("TABLE", "CREATE", "g", "partition=range", "split-bytes=400kib");
        for (int i = 10_000; i < 15_000; i++) {
            callers.insist("SET", "g:" + i, "v".repeat(100));
            run.runUntil(run.nowNanos() + SECOND / 500);
        }
        List<Long> bytes = Replies.elements(callers.insist("TABLE", "PARTITIONS", "g")).stream()
                .map(part -> Long.valueOf(field(part, "bytes")))
                .toList();
        assertThat(bytes).hasSize(2);
        assertThat(bytes.getFirst()).isBetween(280L << 10, 400L << 10);
    }

    @Test
    void aRangeSplitsByLoad() {
        List<NodeClient> clients =
                IntStream.range(0, 40).mapToObj(_ -> callers.newClient()).toList();
        for (int i = 0; i < 20_000 && rangeCount() == 1; i++) {
            for (int j = 0; j < 2; j++) {
                NodeClient client = clients.get((2 * i + j) % clients.size());
                if (!client.isWaiting()) callers.ask(client, "EXISTS t:" + (2 * i + j) % KEYS, _ -> {});
            }
            run.runUntil(run.nowNanos() + SECOND / 1_000);
        }
        awaitSplit();
    }

    @Test
    @Tag("slow")
    void aPartitionByHashSplitsUntilEachNodeCanHaveOne() {
        int nodeCount = run.fleet().nodes().size() + 2;
        for (int i = 0; i < 6_000; i++) callers.insist("SET", "k" + i, VALUE);
        for (int i = 0; i < 2; i++) addNode();
        await(() -> Replies.elements(callers.insist("TABLE", "PARTITIONS", "default"))
                        .size()
                >= nodeCount);
        assertThat(Replies.number(callers.insist("DBSIZE"))).isEqualTo(KEYS + 6_000);
    }

    @Test
    void aNewLeaderlessReplicaWaitsForRoomAndObeysTheLimit() {
        callers.insist("TABLE", "DROP", "t", "FORCE");
        callers.insist("TABLE", "CREATE", "q", "replication=quorum", "n=3");
        for (int i = 0; i < KEYS; i++) callers.insist("SET", "q:" + i, VALUE);
        freeBytes = 0;
        bytesASecond = 1_000;
        callers.insist("TABLE", "ALTER", "q", "n=4");
        pass(20);
        assertThat(move("state")).contains("waits for room on a disk");

        freeBytes = Long.MAX_VALUE;
        pass(10);
        assertThat(Long.parseLong(move("bytes-sent").orElseThrow())).isBetween(2_000L, 15_000L);
        assertThat(Long.parseLong(move("ms-left").orElseThrow())).isGreaterThan(10_000);

        bytesASecond = 0;
        await(() -> move("state").isEmpty());
        assertThat(Replies.number(callers.insist("DBSIZE"))).isEqualTo(KEYS);
    }

    private void addNode() {
        NodeId node = made.getFirst().join();
        await(() -> {
            run.fleet().processes().forEach(process -> process.propose(new Change.Admitted(node)));
            return run.metadata().members().takesPart(node);
        });
    }

    private void awaitSplit() {
        await(() -> rangeCount() > 1);
        assertThat(Replies.elements(callers.insist("RANGE", "t", "-", "+"))).hasSize(KEYS);
    }

    /// A field of the first move that is under way.
    private Optional<String> move(String field) {
        return Replies.elements(callers.insist("TABLE", "MOVES")).stream()
                .findFirst()
                .map(move -> field(move, field));
    }

    private static String field(Reply pairs, String name) {
        List<String> words = ((Reply.Pairs) pairs)
                .elements().stream()
                        .map(each ->
                                each instanceof Reply.Int(long number) ? Long.toString(number) : Replies.toString(each))
                        .toList();
        return words.get(words.indexOf(name) + 1);
    }

    private int rangeCount() {
        Metadata now = run.metadata();
        return now.placements()
                .of(now.tables().find("t").orElseThrow().table().placement())
                .orElseThrow()
                .spans()
                .owners()
                .size();
    }

    private void pass(int seconds) {
        run.runUntil(run.nowNanos() + seconds * SECOND);
    }

    private void await(BooleanSupplier isSo) {
        assertThat(run.await(isSo, PATIENCE_NANOS)).isTrue();
    }
}
