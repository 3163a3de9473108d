package io.quorate.cli.cluster;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Privileged;
import io.quorate.cli.node.Launched;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Transfers between accounts without hash tags, while nodes are killed, cut off and paused. Every `MGET` of all
/// accounts and every backup has the exact sum.
@Tag("faults")
class BankTest {
    private static final int NODES = 3;
    private static final int ACCOUNTS = 1_000;
    private static final long BALANCE = 100;

    /// Transfers and audits that must succeed during each fault, and after it.
    private static final int TRANSFERS = 200;
    private static final int AUDITS = 3;

    private static final int ANSWER_MILLIS = 10_000;
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(3);
    private static final long POLL_NANOS = 20_000_000;

    private final AtomicBoolean isOver = new AtomicBoolean();
    private final AtomicLong transferCount = new AtomicLong();
    private final AtomicLong auditCount = new AtomicLong();
    private final List<Long> wrongSums = new CopyOnWriteArrayList<>();
    private final List<Path> backups = new ArrayList<>();

    @TempDir
    private Path folder;

    private interface Step {
        void take(RespClient client, SplittableRandom random) throws IOException;
    }

    @Test
    void theSumIsExactThroughKillsCutsAndPauses() throws Exception {
        try (var hosts = Privileged.open(() -> Hosts.open(NODES));
                var cluster = ClusterProcesses.start(sites(hosts), folder, ClusterProcesses.BRIEF)) {
            Stream<String> pairs = accounts().flatMap(account -> Stream.of(account, Long.toString(BALANCE)));
            insist(cluster, 0, Stream.concat(Stream.of("MSET"), pairs).toArray(String[]::new));
            List<Thread> clients = new ArrayList<>();
            for (int node = 0; node < NODES; node++) {
                for (int i = 0; i < 2; i++) clients.add(repeat(cluster, node, clients.size(), this::transfer));
                clients.add(repeat(cluster, node, 0, (client, _) -> audit(client)));
            }
            try {
                strike(cluster, hosts);
            } finally {
                isOver.set(true);
                for (Thread client : clients) client.join();
            }
        }
        assertThat(wrongSums).isEmpty();
        for (Path backup : backups) assertThat(sumOf(backup)).as("%s", backup).hasValue(ACCOUNTS * BALANCE);
    }

    private void strike(ClusterProcesses cluster, Hosts hosts) throws Exception {
        awaitWork(cluster);
        cluster.kill(0);
        backUp(cluster, 1);
        cluster.launch(0);
        cluster.awaitReady(0);
        awaitWork(cluster);

        hosts.isolate(1);
        backUp(cluster, 2);
        hosts.heal();
        cluster.awaitReady(1);
        awaitWork(cluster);

        cluster.pause(2);
        awaitWork(cluster);
        cluster.resume(2);
        backUp(cluster, 0);
    }

    private void backUp(ClusterProcesses cluster, int node) throws IOException {
        awaitWork(cluster);
        Path backup = folder.resolve("backup" + backups.size());
        insist(cluster, node, "BACKUP", backup.toString());
        backups.add(backup);
    }

    /// Repeats a request until it is answered with `OK`.
    private static void insist(ClusterProcesses cluster, int node, String... request) throws IOException {
        try (var client = new RespClient(cluster.address(node), (int) TimeUnit.NANOSECONDS.toMillis(PATIENCE_NANOS))) {
            await().untilAsserted(() ->
                    assertThat(client.ask(request)).as(cluster::output).isEqualTo("OK"));
        }
    }

    private void awaitWork(ClusterProcesses cluster) {
        long transfers = transferCount.get() + TRANSFERS;
        long audits = auditCount.get() + AUDITS;
        await().untilAsserted(() -> {
            assertThat(transferCount).as(cluster::output).hasValueGreaterThanOrEqualTo(transfers);
            assertThat(auditCount).as(cluster::output).hasValueGreaterThanOrEqualTo(audits);
        });
    }

    // ---- Clients ----

    private Thread repeat(ClusterProcesses cluster, int node, long seed, Step step) {
        return Thread.ofPlatform().start(() -> {
            var random = new SplittableRandom(seed);
            while (!isOver.get()) {
                try (var client = new RespClient(cluster.address(node), ANSWER_MILLIS)) {
                    while (!isOver.get()) step.take(client, random);
                } catch (IOException _) {
                    LockSupport.parkNanos(POLL_NANOS); // the node is dead or paused
                }
            }
        });
    }

    private void transfer(RespClient client, SplittableRandom random) throws IOException {
        String amount = Integer.toString(random.nextInt(1, 10));
        client.send(List.of(
                new String[] {"MULTI"},
                new String[] {"DECRBY", "account:" + random.nextInt(ACCOUNTS), amount},
                new String[] {"INCRBY", "account:" + random.nextInt(ACCOUNTS), amount},
                new String[] {"EXEC"}));
        for (int i = 0; i < 3; i++) client.receive();
        if (client.receive() instanceof List<?>) transferCount.incrementAndGet();
    }

    private void audit(RespClient client) throws IOException {
        sum(client).ifPresent(sum -> {
            if (sum != ACCOUNTS * BALANCE) wrongSums.add(sum);
            auditCount.incrementAndGet();
        });
    }

    private static OptionalLong sum(RespClient client) throws IOException {
        Object reply = client.ask(Stream.concat(Stream.of("MGET"), accounts()).toArray(String[]::new));
        if (!(reply instanceof List<?> balances)) return OptionalLong.empty();
        return OptionalLong.of(balances.stream()
                .mapToLong(each -> each instanceof String text ? Long.parseLong(text) : 0)
                .sum());
    }

    private static OptionalLong sumOf(Path backup) throws IOException {
        String restored = backup + "-restored";
        try (var restore = Launched.run(List.of(), "restore", backup.toString(), restored)) {
            assertThat(restore.awaitEnd()).as(restore::output).isZero();
        }
        try (var node = Launched.run(List.of(), "start", "--port", "0", "--admin-port", "-1", "--data", restored);
                var client = new RespClient(node.port())) {
            return sum(client);
        }
    }

    private static Stream<String> accounts() {
        return IntStream.range(0, ACCOUNTS).mapToObj(number -> "account:" + number);
    }

    private List<ClusterProcesses.Site> sites(Hosts hosts) {
        return IntStream.range(0, NODES)
                .mapToObj(node -> new ClusterProcesses.Site(
                        hosts.address(node), hosts.before(node), folder.resolve(ClusterProcesses.name(node))))
                .toList();
    }
}
