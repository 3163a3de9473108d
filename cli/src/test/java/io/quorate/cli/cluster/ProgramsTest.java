package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.status.ClusterReport;
import io.quorate.core.Soak;
import io.quorate.core.command.RedisServer;
import io.quorate.core.command.Reply;
import io.quorate.core.command.RespConnection;
import io.quorate.core.table.PipelineOrder;
import io.quorate.sim.program.Generator;
import io.quorate.sim.program.Transcript;
import io.quorate.sim.program.Transcript.Finding;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Generated programs get the replies of one Redis: from Redis 8, which tests the model, and from a cluster.
@Tag("slow")
@Tag("faults")
class ProgramsTest {
    private static final int NODES = 3;

    /// Programs that run at a time.
    private static final int LANES = 3;

    private static final int DATABASES = 16;
    private static final int ELEMENTS_MAX = Soak.count(3_000, 50_000);
    private static final int KEYS_MAX = Soak.count(300, 5_000);

    private static final List<String> TABLES = List.of("hashed", "single", "sorted");
    private static final List<String> DIVISIONS = List.of("partition=hash", "partition=one", "partition=range");

    /// Options under which a table stays linearizable.
    private static final List<String> OPTIONS = List.of("ack=majority", "ack=all", "max-bytes=1gib");

    private final long seed = Soak.seed();
    private final Chance chance = new Chance(seed);
    private int programCount;

    /// Databases in which no write of an earlier program can still take effect. Other programs share database 0.
    private final Queue<Integer> emptyDatabases =
            new ConcurrentLinkedQueue<>(IntStream.range(1, DATABASES).boxed().toList());

    @TempDir
    private Path folder;

    @Test
    void redisAnswersAsTheModelDoes() throws Exception {
        try (var redis = RedisServer.startOf("QUORATE_NEWEST_REDIS", folder, "--hz", "100")) {
            run(Soak.count(100, 3_000), List.of(redis.port()), PipelineOrder.CONNECTION, true);
        }
    }

    @Test
    void aClusterAnswersAsOneRedisThroughAnyNode() throws Exception {
        try (var cluster = ClusterProcesses.startWithShards(
                        NODES, folder, Soak.isOn() ? List.of() : ClusterProcesses.BRIEF);
                var operator = new RespConnection(cluster.port(0), LiveProgram.SILENT_MILLIS_MAX)) {
            List<Integer> ports =
                    IntStream.range(0, NODES).mapToObj(cluster::port).toList();
            assertThat(ClusterReport.ask(cluster.admin(0)).partitions())
                    .filteredOn(each -> each.slotCount() > 0)
                    .hasSize(64);
            for (int i = 0; i < TABLES.size(); i++)
                change(operator, "TABLE", "CREATE", TABLES.get(i), DIVISIONS.get(i), chance.oneOf(OPTIONS));
            // In this sequence, a node that learns of the setting late promises more than the check demands.
            for (PipelineOrder order : List.of(PipelineOrder.CONNECTION, PipelineOrder.KEY)) {
                change(operator, "CONFIG", "SET", "pipeline-order", order.word());
                for (int round = 0; round < Soak.count(1, 4); round++) {
                    String[] move = anyMove(round);
                    // A move is refused while another one runs, which serves as well.
                    var moving = new FutureTask<>(() -> operator.run(move));
                    Thread.startVirtualThread(moving);
                    run(Soak.count(20, 30), ports, order, false);
                    System.out.println(String.join(" ", move) + ": " + Replies.toString(moving.get()));
                }
            }
        }
    }

    private static void change(RespConnection operator, String... words) throws IOException {
        assertThat(operator.run(words)).isEqualTo(Reply.OK);
    }

    private String[] anyMove(int round) {
        int table = chance.below(TABLES.size());
        String other = DIVISIONS.get((table + 1 + chance.below(2)) % DIVISIONS.size());
        return round % 2 == 1
                ? new String[] {"TABLE", "ALTER", TABLES.get(table), other}
                : new String[] {"TABLE", "SPLIT", "sorted", "sorted:" + chance.between(20, 80)};
    }

    /// @param isCalm as for [Transcript#check]
    private void run(int count, List<Integer> ports, PipelineOrder order, boolean isCalm) throws Exception {
        List<Callable<Boolean>> programs = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Chance its = chance.split();
            int number = ++programCount;
            programs.add(() -> isFlawless(its, number, ports, order, isCalm));
        }
        int flawlessCount = 0;
        try (var lanes = Executors.newFixedThreadPool(LANES)) {
            for (Future<Boolean> each : lanes.invokeAll(programs)) if (each.get()) flawlessCount++;
        }
        System.out.println(flawlessCount + " of " + count + " programs are explained without a failed request");
        // Refusals are explained easily, and would hide faults.
        assertThat(flawlessCount)
                .as("programs without a failed request, with -Dseed=%d", seed)
                .isGreaterThan(count / 3);
    }

    /// Runs and checks a program.
    ///
    /// @return false if a request has failed, or the check has given up
    private boolean isFlawless(Chance its, int number, List<Integer> ports, PipelineOrder order, boolean isCalm)
            throws Exception {
        int database = its.oneIn(4) ? Objects.requireNonNullElse(emptyDatabases.poll(), 0) : 0;
        List<String> prefixes = Stream.concat(Stream.of("", ""), TABLES.stream().map(table -> table + ":"))
                .toList();
        var scope = new Generator.Scope(prefixes, ELEMENTS_MAX, KEYS_MAX, database != 0, true);
        Transcript transcript = new LiveProgram(Generator.draw(its, scope, number), its, ports, database, order).run();
        if (database != 0 && !transcript.hasUncertainWrite()) emptyDatabases.add(database);
        transcript.failed().stream().findFirst().ifPresent(first -> System.out.println("failed: " + first));
        return switch (transcript.check(isCalm)) {
            case Finding.Explained _ -> transcript.failed().isEmpty();
            case Finding.Undecided _ -> false;
            case Finding.Wrong(String report) -> throw new AssertionError("-Dseed=" + seed + ", " + report);
        };
    }
}
