package io.quorate.sim.cluster.all;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Reply;
import io.quorate.core.control.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.User;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.request.Client;
import io.quorate.core.shard.request.Connection;
import io.quorate.sim.cluster.control.ControlPlaneView;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.fault.WireMessage;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Transactions that change libraries of functions beside keys, in a cluster of three. All times are simulated.
class LibraryTransactionStoryTest {
    private static final long PATIENCE_NANOS = 60_000_000_000L;
    private static final long SETTLE_NANOS = 10_000_000_000L;

    /// The library `f`, whose function adds a number to its key. An underscore stands for a blank within a word.
    private static String load(int addend) {
        return "FUNCTION LOAD REPLACE #!lua_name=f\nINCRBY_K1_" + addend;
    }

    private static final class Cluster {
        final ClusterRun<NodeProcess> run;
        final ControlPlaneView<NodeProcess> view;
        /// The partition of the key `k`.
        final PartitionId partition;

        Cluster(Rules rules) {
            run = new ClusterRun<>(1, its -> {
                its.useShards(1, 1);
                return new NodeCluster(its, rules, Draws.founding(its.chance(), 3, 2), NodeCluster.Clocks.WRONG);
            });
            view = new ControlPlaneView<>(run.fleet());
            run.fleet().nodes().forEach(node -> node.machine().heal());
            run.fleet().nodes().forEach(run::start);
            await(view::isServing);
            settle();
            partition = new PartitionId(1, view.newest().partitioning().partitionOf(HashSlot.of(new byte[] {'k'})));
            assertThat(new Session(leader()).ask(load(1))).containsExactly("f");
        }

        NodeId leader() {
            return view.newest()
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

        /// Holds back the log of one partition.
        ///
        /// @return ends the delay
        Runnable delay(PartitionId which) {
            return run.fleet()
                    .network()
                    .hold(message ->
                            message.protocol() == WireMessage.Protocol.LOG && message.partition() == which.code());
        }

        /// The number that `f` adds, which must be the same on all nodes.
        String addend() {
            settle();
            List<String> sources = run.fleet().ids().stream()
                    .map(node -> new Session(node).ask("FUNCTION LIST WITHCODE").getFirst())
                    .distinct()
                    .toList();
            assertThat(sources).hasSize(1);
            return sources.getFirst().replaceAll("(?s).*K1 (\\d+).*", "$1");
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
                .map(word -> word.replace('_', ' ').getBytes(UTF_8))
                .toArray(byte[][]::new);
    }

    @Test
    void eachCallSeesTheChangesQueuedBeforeItThroughAnyNode() {
        var cluster = new Cluster(Rules.ALL);
        for (NodeId node : cluster.run.fleet().ids()) {
            List<String> replies = cluster.at(node)
                    .ask(
                            "MULTI",
                            "SET k 0",
                            "FCALL f 1 k",
                            load(10),
                            "FCALL f 1 k",
                            "FUNCTION DELETE f",
                            "FCALL f 1 k",
                            "FUNCTION DELETE f",
                            load(100),
                            "EXEC",
                            "FCALL f 1 k");
            assertThat(replies)
                    .endsWith("[+OK, :1, f, :11, +OK, -ERR Function not found, -ERR Library not found, f]", ":111");
            assertThat(cluster.addend()).isEqualTo("100");
            cluster.at(node).ask(load(1));
        }
    }

    @Test
    void aLongFunctionRunsBehindItsLoad() {
        var cluster = new Cluster(Rules.ALL);
        String slow = "FUNCTION LOAD REPLACE #!lua_name=f\nSLOW\nINCRBY_K1_7";
        assertThat(cluster.at(cluster.follower()).ask("MULTI", slow, "FCALL f 1 k", "FCALL f 1 k", "EXEC"))
                .endsWith("[f, :7, :14]");
        assertThat(cluster.addend()).isEqualTo("7");
    }

    @Test
    void anAbortedTransactionChangesNoLibrary() {
        var cluster = new Cluster(Rules.ALL);
        for (NodeId node : List.of(cluster.leader(), cluster.follower())) {
            Cluster.Session session = cluster.at(node);
            assertThat(session.ask("WATCH k", "SET k 0", "MULTI", load(2), "FCALL f 1 k", "EXEC"))
                    .endsWith("nil");
            assertThat(session.ask("MULTI", load(3), "SET k", "EXEC").getLast()).startsWith("-EXECABORT");
        }
        assertThat(cluster.addend()).isEqualTo("1");
    }

    @Test
    void theReplySaysThatOnlyTheKeysAreAppliedIfSystemHasNoMajority() {
        var cluster = new Cluster(Rules.ALL);
        Cluster.Session session = cluster.at(cluster.leader());
        Runnable end = cluster.delay(PartitionId.SYSTEM);
        assertThat(session.ask("MULTI", "INCR k", load(2), "EXEC").getLast())
                .startsWith("[:1, -UNCERTAIN the transaction is applied to its keys; for its functions, ");
        end.run();
        cluster.settle();
        assertThat(session.ask("GET k")).containsExactly("1");
    }

    @Test
    void aRepeatUnderOnceAppliesNothingAndDoesNotVouchForTheLibraries() {
        var cluster = new Cluster(Rules.ALL);
        Cluster.Session session = cluster.at(cluster.follower());
        assertThat(session.ask("MULTI", "INCR k", load(2), "ONCE t EXEC")).endsWith("[:1, f]");
        session.ask(load(3));
        assertThat(session.ask("MULTI", "INCR k", load(2), "ONCE t EXEC").getLast())
                .startsWith("[:1, -UNCERTAIN the transaction is applied to its keys");
        assertThat(cluster.addend()).isEqualTo("3");
    }

    @Test
    void aTransactionThatItsPartitionDoesNotAcknowledgeChangesNoLibrary() {
        assertThat(addendAfterUnacknowledged(Rules.ALL, "GET k", "nothing was written"))
                .isEqualTo("1");
        assertThat(addendAfterUnacknowledged(Rules.ALL, "INCR k", "the functions are not changed"))
                .isEqualTo("1");
    }

    @Test
    void withoutTheRuleARefusedTransactionChangesALibrary() {
        Rules rules = Rules.without(Rule.LIBRARIES_FOLLOW_KEYS);
        assertThat(addendAfterUnacknowledged(rules, "GET k", "nothing was written"))
                .isEqualTo("2");
    }

    private static String addendAfterUnacknowledged(Rules rules, String command, String expected) {
        var cluster = new Cluster(rules);
        Cluster.Session session = cluster.at(cluster.leader());
        Runnable end = cluster.delay(cluster.partition);
        cluster.at(cluster.leader()).send("SET k 5"); // a read has to wait for this entry
        cluster.run.runUntil(cluster.run.nowNanos() + SETTLE_NANOS / 1_000);
        List<String> replies = session.ask("MULTI", command, load(2), "EXEC", "UNWATCH");
        assertThat(replies.get(3)).startsWith("-").contains(expected);
        assertThat(replies).endsWith("+OK");
        end.run();
        return cluster.addend();
    }
}
