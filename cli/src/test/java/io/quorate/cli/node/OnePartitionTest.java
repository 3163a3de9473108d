package io.quorate.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.cluster.ClusterProcesses;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// A cluster that was formed with `--partition one`: any keys go together, at every node.
@Isolated("beside other tests a node may stand still for so long that it is replaced")
@Tag("faults")
class OnePartitionTest {
    private static final int NODES = 3;
    /// Transactions that must succeed between two events.
    private static final int TRANSACTIONS = 300;

    private static final int SWAPS = 50;
    private static final List<String> SWAPPED =
            IntStream.range(0, 100).mapToObj(i -> "swapped" + i).toList();

    @TempDir
    private Path folder;

    @Test
    void commandsTakeKeysOfAnySlotsAtEveryNode() throws Exception {
        try (var cluster = ClusterProcesses.startWhole(NODES, folder)) {
            for (int node = 0; node < NODES; node++) {
                for (int port : List.of(cluster.port(node), directPort(cluster, node))) {
                    try (var client = new RespClient(port);
                            var other = new RespClient(cluster.port((node + 1) % NODES))) {
                        commands(client, other);
                    }
                }
            }
        }
    }

    /// The port for cluster clients of the leader: the others send them there.
    private static int directPort(ClusterProcesses cluster, int node) throws IOException {
        return cluster.directPort(leader(cluster, node));
    }

    /// The leader of all slots.
    ///
    /// @param asked the node that is asked
    private static int leader(ClusterProcesses cluster, int asked) throws IOException {
        try (var client = new RespClient(cluster.port(asked))) {
            List<?> runs = (List<?>) Objects.requireNonNull(client.ask("CLUSTER", "SLOTS"));
            assertThat(runs).hasSize(1);
            List<?> run = (List<?>) runs.getFirst();
            assertThat(run.subList(0, 2)).isEqualTo(List.of(0L, 16_383L));
            long port = (Long) ((List<?>) run.get(2)).get(1);
            for (int node = 0; node < NODES; node++) if (cluster.directPort(node) == port) return node;
            throw new AssertionError("no node has port " + port);
        }
    }

    private static void commands(RespClient client, RespClient other) throws IOException {
        assertThat(client.ask("FLUSHALL")).isEqualTo("OK");
        assertThat(client.ask("MSET", "a", "1", "b", "2", "c", "3")).isEqualTo("OK");
        assertThat(client.ask("RENAME", "a", "z")).isEqualTo("OK");
        assertThat(client.ask("MGET", "z", "b", "a")).asString().isEqualTo("[1, 2, null]");
        client.ask("SADD", "s1", "x");
        client.ask("SADD", "s2", "y");
        assertThat(client.ask("SUNIONSTORE", "s3", "s1", "s2")).isEqualTo(2L);
        client.ask("RPUSH", "l", "1", "2");
        client.ask("MSET", "weight_1", "9", "weight_2", "8");
        assertThat(client.ask("SORT", "l", "BY", "weight_*", "GET", "#", "GET", "weight_*"))
                .isEqualTo(List.of("2", "8", "1", "9"));
        assertThat(client.ask("DEL", "s1", "s2", "s3", "l", "weight_1", "weight_2"))
                .isEqualTo(6L);

        assertThat(client.ask("WATCH", "b", "c")).isEqualTo("OK");
        assertThat(other.ask("INCR", "c")).isEqualTo(4L);
        assertThat(transaction(client, new String[] {"SET", "b", "x"})).isNull();
        assertThat(transaction(
                        client,
                        new String[] {"INCR", "b"},
                        new String[] {"INCR", "c"},
                        new String[] {"DBSIZE"},
                        new String[] {"PING"}))
                .isEqualTo(List.of(3L, 5L, 3L, "PONG"));
    }

    private static @Nullable Object transaction(RespClient client, String[]... commands) throws IOException {
        List<String[]> all = new ArrayList<>();
        all.add(new String[] {"MULTI"});
        all.addAll(List.of(commands));
        all.add(new String[] {"EXEC"});
        client.send(all);
        for (int i = 0; i <= commands.length; i++) client.receive();
        return client.receive();
    }

    @Test
    void transactionsOverAllKeysAreWholeThroughTheDeathOfTheLeaderAndInABackup() throws Exception {
        Path backup = folder.resolve("backup");
        Path restored = folder.resolve("restored");
        long acknowledged;
        try (var cluster = ClusterProcesses.startWhole(NODES, folder)) {
            int leader = leader(cluster, 0);
            int writing = (leader + 1) % NODES;
            int reading = (leader + 2) % NODES;
            var isOver = new AtomicBoolean();
            var done = new AtomicInteger();
            var last = new AtomicInteger();
            var writer = Thread.ofPlatform().start(() -> write(cluster.port(writing), isOver, done, last));
            try (var reader = new RespClient(cluster.port(reading))) {
                readUntil(reader, done, TRANSACTIONS);
                cluster.kill(leader);
                readUntil(reader, done, done.get() + TRANSACTIONS);
                cluster.launch(leader);
                cluster.awaitReady(leader);
                assertThat(reader.ask("BACKUP", backup.toString())).isEqualTo("OK");
                isOver.set(true);
                writer.join();
                acknowledged = last.get();
                assertThat(Long.parseLong(readPair(reader))).isGreaterThanOrEqualTo(acknowledged);
            }
            for (int node = 0; node < NODES; node++) cluster.kill(node);
            for (int node = 0; node < NODES; node++) cluster.launch(node);
            for (int node = 0; node < NODES; node++) cluster.awaitReady(node);
            try (var reader = new RespClient(cluster.port(0))) {
                readUntil(reader, done, 0);
                assertThat(Long.parseLong(readPair(reader))).isGreaterThanOrEqualTo(acknowledged);
            }
        }
        try (var restore = Launched.run(List.of(), "restore", backup.toString(), restored.toString())) {
            assertThat(restore.awaitEnd()).as(restore::output).isZero();
        }
        try (var node = Launched.launch(restored, List.of(), SmallStore.options());
                var client = new RespClient(node.port())) {
            assertThat(Long.parseLong(readPair(client))).isPositive();
        }
    }

    /// Database 0 has one value in all keys, and database 1 another one, whoever swaps them and whatever dies
    /// meanwhile.
    @Test
    void databasesAreNeverHalfSwapped() throws Exception {
        try (var cluster = ClusterProcesses.startWhole(NODES, folder)) {
            int leader = leader(cluster, 0);
            int swapping = (leader + 1) % NODES;
            int reading = (leader + 2) % NODES;
            try (var client = new RespClient(cluster.port(swapping))) {
                for (String database : List.of("0", "1")) {
                    assertThat(client.ask("SELECT", database)).isEqualTo("OK");
                    for (String key : SWAPPED)
                        assertThat(client.ask("SET", key, database)).isEqualTo("OK");
                }
            }
            var isOver = new AtomicBoolean();
            var done = new AtomicInteger();
            var failure = new AtomicReference<@Nullable Throwable>();
            var swapper = Thread.ofPlatform().start(() -> {
                try {
                    swap(cluster.port(swapping), isOver, done);
                } catch (IOException | AssertionError thrown) {
                    failure.set(thrown);
                }
            });
            try (var reader = new RespClient(cluster.port(reading))) {
                for (int death = 0; death <= 1; death++) {
                    for (int until = done.get() + SWAPS; done.get() < until && failure.get() == null; ) both(reader);
                    if (death == 0) cluster.kill(leader);
                }
                cluster.launch(leader);
                cluster.awaitReady(leader);
                both(reader);
            }
            isOver.set(true);
            swapper.join();
            assertThat(failure.get()).isNull();
        }
    }

    /// Swaps two databases again and again. An acknowledged swap has taken place, once.
    private static void swap(int port, AtomicBoolean isOver, AtomicInteger done) throws IOException {
        try (var client = new RespClient(port)) {
            boolean isCertain = true;
            while (!isOver.get()) {
                List<String> before = both(client);
                boolean isDone = "OK".equals(client.ask("SWAPDB", "0", "1"));
                // While there is no leader, a swap may be uncertain, and take place a little later.
                if (isDone && isCertain) assertThat(both(client)).isEqualTo(before.reversed());
                isCertain = isDone;
                if (isDone) done.incrementAndGet();
            }
        }
    }

    /// The values in databases 0 and 1, which all keys there must have.
    private static List<String> both(RespClient client) throws IOException {
        String[] read = Stream.concat(Stream.of("MGET"), SWAPPED.stream()).toArray(String[]::new);
        while (true) {
            Object found = transaction(client, new String[] {"SELECT", "1"}, read, new String[] {"SELECT", "0"}, read);
            if (!(found instanceof List<?> replies)) continue; // there is no leader yet
            if (!(replies.get(1) instanceof List<?> one) || !(replies.get(3) instanceof List<?> zero)) continue;
            assertThat(Set.copyOf(zero)).hasSize(1);
            assertThat(Set.copyOf(one)).hasSize(1).isNotEqualTo(Set.copyOf(zero));
            return List.of(zero.getFirst().toString(), one.getFirst().toString());
        }
    }

    /// Writes a growing number to two keys of different slots in one transaction.
    private static void write(int port, AtomicBoolean isOver, AtomicInteger done, AtomicInteger last) {
        try (var client = new RespClient(port)) {
            for (int number = 1; !isOver.get(); number++) {
                String value = Integer.toString(number);
                Object reply =
                        transaction(client, new String[] {"SET", "one", value}, new String[] {"SET", "two", value});
                if (!(reply instanceof List<?>)) continue; // refused or uncertain while there is no leader
                last.set(number);
                done.incrementAndGet();
            }
        } catch (IOException broken) {
            throw new AssertionError(broken);
        }
    }

    /// Reads both keys until so many transactions are done.
    private static void readUntil(RespClient reader, AtomicInteger done, int count) throws IOException {
        do {
            Object both = reader.ask("MGET", "one", "two");
            if (both instanceof List<?> values) assertThat(values.getFirst()).isEqualTo(values.getLast());
        } while (done.get() < count);
    }

    private static String readPair(RespClient reader) throws IOException {
        Object both;
        do both = reader.ask("MGET", "one", "two");
        while (!(both instanceof List<?>)); // there is no leader yet
        List<?> values = (List<?>) both;
        assertThat(values.getFirst()).isNotNull().isEqualTo(values.getLast());
        return values.getFirst().toString();
    }
}
