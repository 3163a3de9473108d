package io.quorate.sim.cluster.all;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.User;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.request.Client;
import io.quorate.core.shard.request.Connection;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.workload.LuaCode;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Transactions that change libraries of functions, in a cluster of three. All times are simulated.
class LibraryTransactionStoryTest {
    private static final long PATIENCE_NANOS = 60_000_000_000L;
    private static final long SETTLE_NANOS = 10_000_000_000L;

    /// Loads the library `f`, whose function adds a number to its key.
    private static String load(int addend) {
        return load(LuaCode.script("INCRBY K1 " + addend));
    }

    /// A tilde stands for a blank within a word.
    private static String load(String script) {
        return "FUNCTION LOAD REPLACE " + LuaCode.library("f", false, script).replace(' ', '~');
    }

    private static final class Cluster {
        final ClusterRun<NodeProcess> run;
        /// The partition of the key `k`.
        final PartitionId partition;

        Cluster() {
            run = new ClusterRun<>(1, its -> {
                its.useShards(1, 1);
                return new NodeCluster(its, Rules.ALL, Draws.founding(its.chance(), 3, 2), NodeCluster.Clocks.WRONG);
            });
            run.fleet().nodes().forEach(node -> node.machine().heal());
            run.fleet().nodes().forEach(run::start);
            await(() -> NodeCluster.isServing(run));
            settle();
            partition = new PartitionId(1, run.metadata().partitioning().partitionOf(HashSlot.of(new byte[] {'k'})));
            assertThat(new Session(leader()).ask(load(1))).containsExactly("f");
        }

        NodeId leader() {
            return run.metadata()
                    .placements()
                    .find(partition)
                    .orElseThrow()
                    .leader()
                    .orElseThrow()
                    .node();
        }

        NodeId follower() {
            return new NodeId(1 + leader().value() % 3);
        }

        void await(BooleanSupplier isSo) {
            assertThat(run.await(isSo, PATIENCE_NANOS)).isTrue();
        }

        void settle() {
            run.runUntil(run.nowNanos() + SETTLE_NANOS);
        }

        /// The number that `f` adds, which must be the same on all nodes.
        String addend() {
            settle();
            List<String> sources = run.fleet().ids().stream()
                    .map(node -> new Session(node).ask("FUNCTION LIST WITHCODE").getFirst())
                    .distinct()
                    .toList();
            assertThat(sources).hasSize(1);
            return sources.getFirst().replaceAll("(?s).*KEYS\\[1],'(\\d+)'.*", "$1");
        }

        /// A connection.
        final class Session implements Client {
            private final NodeProcess process;
            private final Connection connection;
            private final List<String> replies = new ArrayList<>();

            Session(NodeId node) {
                process = run.fleet().process(node).orElseThrow();
                connection = process.shard().connect(this, Connection.Kind.PLAIN);
            }

            /// Sends requests as one pipeline, and awaits their replies.
            List<String> ask(String... lines) {
                replies.clear();
                send(lines);
                await(() -> replies.size() == lines.length);
                return List.copyOf(replies);
            }

            void send(String... lines) {
                process.life().after(0, () -> {
                    for (String line : lines) process.shard().receive(connection, words(line));
                });
            }

            @Override
            public void reply(Reply reply) {
                replies.add(Replies.toString(reply));
            }

            @Override
            public User user() {
                return User.DEFAULT;
            }
        }

        Session at(NodeId node) {
            return new Session(node);
        }
    }

    private static byte[][] words(String line) {
        return Stream.of(line.split(" ", -1))
                .map(word -> word.replace('~', ' ').getBytes(UTF_8))
                .toArray(byte[][]::new);
    }

    @Test
    void changesWithoutKeysTakeEffectTogetherThroughAnyNode() {
        var cluster = new Cluster();
        for (NodeId node : cluster.run.fleet().ids()) {
            List<String> replies = cluster.at(node)
                    .ask("MULTI", "FUNCTION DELETE f", "FCALL f 0", "FUNCTION DELETE f", load(100), "EXEC");
            assertThat(replies).endsWith("[+OK, -ERR Function not found, -ERR Library not found, f]");
            assertThat(cluster.addend()).isEqualTo("100");
            cluster.at(node).ask(load(1));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"INCR k", "GET k", "FCALL f 1 k", "MSET k 1 a 1 b 1 c 1", "FLUSHALL"})
    void aTransactionThatAlsoUsesKeysIsRefusedAsAWhole(String command) {
        var cluster = new Cluster();
        cluster.at(cluster.leader()).ask("SET k 7");
        for (NodeId node : List.of(cluster.leader(), cluster.follower())) {
            for (String exec : List.of("EXEC", "WITHRECEIPT EXEC")) {
                List<String> replies = cluster.at(node).ask("MULTI", load(2), command, exec, "GET k");
                assertThat(replies.get(3)).startsWith("-EXECABORT").contains("before MULTI");
                assertThat(replies).endsWith("7");
            }
        }
        assertThat(cluster.addend()).isEqualTo("1");
    }

    @Test
    void soIsOneThatWatchesKeysOrHasALongFunctionOrAToken() {
        var cluster = new Cluster();
        String slow = load(LuaCode.script(LuaCode.SLOW, "INCRBY K1 7"));
        for (NodeId node : List.of(cluster.leader(), cluster.follower())) {
            Cluster.Session session = cluster.at(node);
            assertThat(session.ask("WATCH k", "MULTI", load(2), "EXEC").getLast())
                    .startsWith("-EXECABORT");
            assertThat(session.ask("MULTI", slow, "FCALL f 1 k", "EXEC").getLast())
                    .startsWith("-EXECABORT");
            assertThat(session.ask("MULTI", "INCR k", load(2), "ONCE t EXEC").getLast())
                    .startsWith("-EXECABORT");
            assertThat(session.ask("EXISTS k")).containsExactly(":0");
        }
        assertThat(cluster.addend()).isEqualTo("1");
    }
}
