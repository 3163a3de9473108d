package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Command;
import io.quorate.core.command.CutShort;
import io.quorate.core.command.Reply;
import io.quorate.core.identity.User;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.partition.WriteBrake;
import io.quorate.core.shard.request.Client;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Ticket;
import io.quorate.core.shard.request.WaitReason;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// One story for each reason to wait. Each begins with a client that waits for that reason.
class WaitingTest {
    /// Sized so that a batch of the log has room for one such value.
    private static final String VALUE = "v".repeat(600);

    /// A client that waits.
    ///
    /// @param heard its replies
    /// @param wakes gives the client what it waits for, and runs everything that follows
    private record Story(Shard shard, Connection client, List<String> heard, Runnable wakes) {}

    @ParameterizedTest
    @EnumSource(WaitReason.class)
    void aRequestIsAnsweredOnceItHasWhatItWaitsFor(WaitReason reason) {
        Story story = storyOf(reason);
        assertThat(story.client.waitsFor()).isEqualTo(reason);
        assertThat(story.shard.scheduler().count(reason)).isEqualTo(1);
        assertThat(story.heard).isEmpty();
        story.wakes.run();
        assertThat(story.heard).hasSize(1);
        assertNobodyWaits(story.shard);
    }

    /// A script goes on without its client: see [LongScriptTest].
    @ParameterizedTest
    @EnumSource(value = WaitReason.class, mode = EnumSource.Mode.EXCLUDE, names = "ASIDE")
    void aClientThatDisconnectsDoesNotWaitAnyMore(WaitReason reason) {
        Story story = storyOf(reason);
        story.shard.disconnect(story.client);
        assertThat(story.shard.scheduler().count(reason)).isZero();
        story.wakes.run();
        assertThat(story.heard).isEmpty();
        assertNobodyWaits(story.shard);
    }

    private static void assertNobodyWaits(Shard shard) {
        assertThat(WaitReason.values())
                .allSatisfy(
                        reason -> assertThat(shard.scheduler().count(reason)).isZero());
    }

    private static Story storyOf(WaitReason reason) {
        return switch (reason) {
            case ROWS -> {
                Node node = Node.serving();
                node.given("SET a 1");
                node.store.isWarm = false;
                yield waiting(node, node.connect().say("GET a"));
            }
            case IDLE_TIMES -> {
                Node node = Node.serving();
                node.given("SET a 1");
                // Alone, the command would find its answer at once.
                Node.Session client = node.connect().say("MULTI").say("OBJECT IDLETIME a");
                node.rest();
                client.heard().clear();
                yield waiting(node, after(node, reason, client.say("EXEC")));
            }
            case LEADER -> {
                var cluster = new ShardCluster(Rules.ALL).lead(1, 1);
                ClusterNode leader = cluster.node(1);
                for (int i = 1; i <= ShardCluster.PARTITIONS; i++) {
                    leader.partition(i).handOver(cluster.node(2).self.node());
                }
                yield waiting(cluster, leader, leader.connect().say("GET a"));
            }
            case TRANSACTION -> {
                var cluster = new ShardCluster(Rules.ALL, _ -> SpanningMap.with()).lead(1, 1);
                ClusterNode other = cluster.node(2);
                yield waiting(cluster, other, other.connectPlain().say("MSET a 1 b 1"));
            }
            case COPY -> {
                Node node = Node.serving();
                WriteBrake brake =
                        node.shard.partitions().all().iterator().next().brake();
                brake.set(WriteBrake.Cause.MOVE, true);
                Node.Session client = node.connect().say("SET a 1");
                Story braked = waiting(node, client);
                yield new Story(node.shard, client.connection, client.heard(), () -> {
                    brake.set(WriteBrake.Cause.MOVE, false);
                    braked.wakes.run();
                });
            }
            case ROOM -> {
                Node node = Node.serving();
                node.connect().say("SET a " + VALUE);
                yield waiting(node, node.connect().say("SET b " + VALUE));
            }
            case MEMORY -> {
                Node node = Node.serving();
                node.given("SET a " + VALUE);
                node.shard.replyMemory().limit(1_000);
                node.shard.replyMemory().unread(2_000);
                Node.Session client = node.connect().say("MGET a a a");
                yield new Story(node.shard, client.connection, client.heard(), () -> {
                    node.shard.replyMemory().unread(-2_000);
                    node.rest();
                });
            }
            case PLACE -> {
                Node node = withKeys();
                after(node, WaitReason.TURN, node.connect().say("KEYS *"));
                yield waiting(node, after(node, reason, node.connect().say("KEYS *")));
            }
            case KEYS -> {
                Node node = withKeys();
                after(node, WaitReason.TURN, node.connect().say("COPY set copy"));
                yield waiting(node, node.connect().say("SADD set new"));
            }
            case SCRIPT -> {
                Node node = withLongScript();
                node.connect().say("SLOW");
                yield besideScript(node, node.connect().say("GET a"));
            }
            case ASIDE -> {
                Node node = withLongScript();
                yield besideScript(node, node.connect().say("SLOW"));
            }
            case DATA -> {
                Node node = Node.serving();
                Node.Session client = node.connect().say("BLPOP list 0");
                yield new Story(node.shard, client.connection, client.heard(), () -> node.given("RPUSH list a"));
            }
            case ELSEWHERE -> {
                var cluster = new ShardCluster(Rules.ALL).lead(1, 1);
                ClusterNode node = cluster.node(2);
                cluster.node(1).connect().say("RPUSH list a");
                yield waiting(cluster, node, node.connectPlain().say("BLPOP list 0"));
            }
            case WATCHES -> {
                var cluster = new ShardCluster(Rules.ALL).lead(1, 1);
                ClusterNode node = cluster.node(2);
                yield waiting(cluster, node, node.connectPlain().say("WATCH a"));
            }
            case CLIENT -> popOfAnotherNode();
            case TURN -> {
                Node node = withKeys();
                yield waiting(node, after(node, reason, node.connect().say("KEYS *")));
            }
            case REPLY, CHANGES -> {
                var later = reason == WaitReason.REPLY ? new Reply.Later() : Reply.Later.idle();
                Node node = Node.serving(
                        Node.CONFIG, Command.named("wait-for-it").arity(1).does(_ -> later));
                Node.Session client = node.connect().say("WAIT-FOR-IT");
                yield new Story(node.shard, client.connection, client.heard(), () -> {
                    later.complete(Reply.OK);
                    node.rest();
                });
            }
            case ORDER -> {
                var cluster = new ShardCluster(Rules.ALL).lead(1, 1);
                ClusterNode node = cluster.node(2);
                ClusterNode.Session client = node.connectPlain().say("SET a 1").say("DBSIZE");
                yield new Story(node.shard, client.connection, client.heard(), () -> {
                    cluster.rest();
                    client.heard().removeIf(reply -> reply.contains("OK"));
                });
            }
            case PARTS -> {
                var cluster = new ShardCluster(Rules.ALL).lead(1, 1);
                ClusterNode node = cluster.node(2);
                yield waiting(cluster, node, node.connectPlain().say("KEYS *"));
            }
        };
    }

    /// A forwarded pop that finds an element at once. Its node answers when the story says so.
    private static Story popOfAnotherNode() {
        Node node = Node.serving();
        node.given("RPUSH list a");
        List<String> heard = new ArrayList<>();
        List<Runnable> questions = new ArrayList<>();
        var client = new Client() {
            @Override
            public void reply(Reply reply) {
                heard.add(reply.toString());
            }

            @Override
            public boolean isPresent(long moment, Runnable then) {
                questions.add(then);
                return false;
            }

            @Override
            public User user() {
                return User.DEFAULT;
            }
        };
        Connection connection = node.shard.connect(client, Connection.Kind.REMOTE);
        byte[][] pop = Stream.of("BLPOP", "list", "0")
                .map(word -> word.getBytes(StandardCharsets.US_ASCII))
                .toArray(byte[][]::new);
        node.shard.receive(connection, new Ticket(new byte[] {1}, 1, 1).on(pop));
        return new Story(node.shard, connection, heard, () -> {
            questions.forEach(Runnable::run);
            node.rest();
        });
    }

    /// A node with more keys, and a larger set, than a request reads in one turn.
    private static Node withKeys() {
        Node node = Node.serving();
        var elements = new StringBuilder("SADD set");
        for (int i = 0; i < 300; i++) elements.append(" element").append(i);
        node.given("MSET a 1 b 1 c 1 d 1 e 1 f 1", elements.toString());
        node.store.isWarm = false;
        return node;
    }

    /// A node with a command that takes longer than a turn, once.
    private static Node withLongScript() {
        var isBeside = new AtomicBoolean();
        return Node.serving(Node.CONFIG, Command.named("slow").arity(1).does(_ -> {
            if (!isBeside.getAndSet(true)) throw new CutShort();
            return Reply.OK;
        }));
    }

    private static Story besideScript(Node node, Node.Session client) {
        return new Story(node.shard, client.connection, client.heard(), () -> {
            node.env.aside.go();
            node.rest();
        });
    }

    /// Runs operations of the store until a client waits for a reason.
    private static Node.Session after(Node node, WaitReason reason, Node.Session client) {
        while (client.connection.waitsFor() != reason)
            assertThat(node.store.step()).isTrue();
        return client;
    }

    private static Story waiting(Node node, Node.Session client) {
        return new Story(node.shard, client.connection, client.heard(), node::rest);
    }

    private static Story waiting(ShardCluster cluster, ClusterNode node, ClusterNode.Session client) {
        return new Story(node.shard, client.connection, client.heard(), cluster::rest);
    }
}
