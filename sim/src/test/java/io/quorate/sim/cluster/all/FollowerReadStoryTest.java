package io.quorate.sim.cluster.all;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.log.Message;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.txn.TxnCodec;
import io.quorate.core.txn.TxnMessage;
import io.quorate.core.wire.ByteSource;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeCall;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.story.Story;
import io.quorate.sim.fault.WireMessage;
import io.quorate.sim.workload.Replies;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Stories of linearizable reads through the plain port of a follower, on three nodes.
class FollowerReadStoryTest {
    private static final long MILLI = Story.SECOND / 1_000;

    /// Bytes of kind and length in front of a message.
    private static final int HEADER_BYTES = 5;

    private static Consumer<Rules> storyOf(Rule rule) {
        return switch (rule) {
            case FOLLOWER_IS_AT_READ_INDEX -> rules -> aFollowerWithoutAWriteShowsIt(rules, "fsync");
            case READ_INDEX_IS_END -> rules -> aFollowerWithoutAWriteShowsIt(rules, "buffered");
            case READ_INDEX_AWAITS_HOLDS -> FollowerReadStoryTest::aDecidedTransactionIsSeenWhole;
            case READ_INDEX_AWAITS_WAITERS -> FollowerReadStoryTest::anElementForAWaiterIsNotSeen;
            case READ_INDEX_NAMES_METADATA -> FollowerReadStoryTest::aFollowerThatLacksATableDoesNotDenyItsKeys;
            case FOLLOWER_SHOWS_NO_EXPIRY -> FollowerReadStoryTest::anExpiryIsLoggedBeforeItIsShown;
            default -> throw new IllegalArgumentException(rule + " has no story");
        };
    }

    static List<Rule> rules() {
        return Rule.of(Rule.Part.FOLLOWER_READ);
    }

    @ParameterizedTest
    @MethodSource("rules")
    void aStoryFailsWithoutItsRule(Rule rule) {
        storyOf(rule).accept(Rules.ALL);
        assertThatThrownBy(() -> storyOf(rule).accept(Rules.without(rule))).isInstanceOf(AssertionError.class);
    }

    private static void aFollowerWithoutAWriteShowsIt(Rules rules, String durability) {
        Story story = story(rules, 1);
        story.ask("TABLE CREATE t durability=" + durability);
        story.ask("SET t:k old");
        story.pass(3);
        SimNode<NodeProcess> follower = follower(story, "t:k");
        int partition = partitionOf(story, "t:k").code();
        hold(story, it -> it.to().equals(follower.id()) && it.inLog(partition) instanceof Message.Append);

        story.askAt(leaderOf(story, "t:k"), "SET t:k new");
        assertThat(Replies.toString(story.askAt(follower, "GET t:k"))).isEqualTo("new");
    }

    private static void aDecidedTransactionIsSeenWhole(Rules rules) {
        Story story = story(rules, 4);
        String other = Stream.of("b", "c", "d", "e", "f")
                .filter(key -> !leaderOf(story, key).equals(leaderOf(story, "a")))
                .findFirst()
                .orElseThrow();
        SimNode<NodeProcess> third =
                node(story, node -> !node.equals(leaderOf(story, "a")) && !node.equals(leaderOf(story, other)));
        story.ask("MSET a old " + other + " old");
        story.pass(1);
        Runnable finish = story.run.fleet().network().hold(FollowerReadStoryTest::isFinish);
        send(story, third, "MSET a new " + other + " new");
        story.run.runUntil(story.run.nowNanos() + 150 * MILLI);

        List<String> a = send(story, third, "GET a");
        List<String> b = send(story, third, "GET " + other);
        story.run.after(50 * MILLI, finish);
        story.await(() -> !a.isEmpty() && !b.isEmpty());
        assertThat(a).isEqualTo(b).containsExactly("new");
    }

    static boolean isFinish(WireMessage message) {
        return is(TxnMessage.Finish.class, message);
    }

    static boolean is(Class<? extends TxnMessage> kind, WireMessage message) {
        if (message.kind() != MessageKind.TRANSACTIONS.code()) return false;
        var body = new ByteSource(message.frame());
        body.skip(HEADER_BYTES);
        return kind.isInstance(TxnCodec.decode(body));
    }

    /// The leader pops only once the waiter's node has said that the client is still there.
    private static void anElementForAWaiterIsNotSeen(Rules rules) {
        Story story = story(rules, 1);
        SimNode<NodeProcess> leader = leaderOf(story, "jobs");
        SimNode<NodeProcess> waiter = follower(story, "jobs");
        send(story, waiter, "BLPOP jobs 0");
        story.pass(1);
        Runnable presence = story.run
                .fleet()
                .network()
                .hold(it -> it.to().equals(waiter.id()) && it.protocol() == WireMessage.Protocol.ROUTE);
        story.askAt(leader, "RPUSH jobs x");
        story.run.runUntil(story.run.nowNanos() + 50 * MILLI);

        story.run.after(50 * MILLI, presence);
        SimNode<NodeProcess> third = node(story, node -> !node.equals(leader) && !node.equals(waiter));
        assertThat(Replies.number(story.askAt(third, "LLEN jobs"))).isZero();
    }

    private static void aFollowerThatLacksATableDoesNotDenyItsKeys(Rules rules) {
        Story story = story(rules, 1);
        SimNode<NodeProcess> leader = leaderOf(story, "t:k");
        var controller = leader.running().node().controller().orElseThrow();
        SimNode<NodeProcess> late =
                node(story, node -> !node.equals(leader) && !node.id().equals(controller));
        hold(story, it -> it.to().equals(late.id()) && it.inLog(PartitionId.SYSTEM.code()) != null);
        send(story, leader, "TABLE CREATE t n=1 partition=one");
        story.await(() -> story.now()
                .tables()
                .find("t")
                .filter(entry -> entry.phase() == TableEntry.Phase.OPEN)
                .isPresent());
        story.pass(1);
        assertThat(story.askAt(leader, "SET t:k v")).isEqualTo(Reply.OK);

        assertThat(late.running().node().metadata().tables().find("t")).isEmpty();
        assertThat(story.tryAt(late, "GET t:k")).isNotEqualTo(Optional.of(Reply.NULL));
    }

    /// Otherwise the next leader, with a slower clock, could show the key again.
    private static void anExpiryIsLoggedBeforeItIsShown(Rules rules) {
        Story story = story(rules, 1);
        SimNode<NodeProcess> leader = leaderOf(story, "k");
        story.askAt(leader, "SET k v PX 500");
        story.run.runUntil(story.run.nowNanos() + 100 * MILLI);
        assertThat(Replies.toString(story.askAt(follower(story, "k"), "GET k"))).isEqualTo("v");
        long end = logEnd(story, "k");

        leader.clocks().jump(450 * MILLI);
        assertThat(story.askAt(follower(story, "k"), "GET k")).isEqualTo(Reply.NULL);
        assertThat(logEnd(story, "k")).isGreaterThan(end);
    }

    @Test
    void aSingleReadIsNotForwardedAndAPipelineIs() {
        Story story = story(Rules.ALL, 1);
        story.askAt(leaderOf(story, "k"), "SET k v");
        story.pass(1);
        List<WireMessage> forwarded = new ArrayList<>();
        story.run.fleet().network().watch(message -> {
            if (message.protocol() == WireMessage.Protocol.ROUTE) forwarded.add(message);
        });

        assertThat(Replies.toString(story.askAt(follower(story, "k"), "GET k"))).isEqualTo("v");
        assertThat(forwarded).isEmpty();

        List<String> last = send(story, follower(story, "k"), "GET k", "GET k", "SET k w", "GET k");
        story.await(() -> !last.isEmpty());
        assertThat(last).containsExactly("w");
        assertThat(forwarded).isNotEmpty();
    }

    @Test
    void aReadIsForwardedIfNoIndexComes() {
        Story story = story(Rules.ALL, 1);
        story.ask("SET k v");
        story.pass(1);
        hold(story, message -> message.kind() == MessageKind.READ_INDEXES.code());
        assertThat(Replies.toString(story.askAt(follower(story, "k"), "GET k"))).isEqualTo("v");

        long began = story.run.nowNanos();
        assertThat(Replies.toString(story.askAt(follower(story, "k"), "GET k"))).isEqualTo("v");
        assertThat(story.run.nowNanos() - began).isLessThan(100 * MILLI);
    }

    private static Story story(Rules rules, int partitions) {
        var story = new Story(rules, run -> Draws.founding(run.chance(), 3, partitions), NodeConfig.DEFAULT);
        story.awaitRest();
        return story;
    }

    /// Holds messages back until the story ends.
    private static void hold(Story story, Predicate<WireMessage> which) {
        Runnable _ = story.run.fleet().network().hold(which);
    }

    /// @return gets the reply to the last request
    private static List<String> send(Story story, SimNode<NodeProcess> node, String... lines) {
        List<String> last = new ArrayList<>();
        new NodeCall(
                        story.run,
                        node.running(),
                        Connection.Kind.PLAIN,
                        reply -> last.add(reply.map(Replies::toString).orElse("no reply")))
                .send(lines);
        return last;
    }

    private static long logEnd(Story story, String key) {
        var replicas = leaderOf(story, key).running().node().replicas();
        return Objects.requireNonNull(replicas.replica(partitionOf(story, key).code()))
                .replica()
                .log()
                .end()
                .offset();
    }

    private static PartitionId partitionOf(Story story, String key) {
        int slot = HashSlot.of(key.getBytes(StandardCharsets.UTF_8));
        return new PartitionId(1, story.now().partitioning().partitionOf(slot));
    }

    private static SimNode<NodeProcess> leaderOf(Story story, String key) {
        var state = story.now().placements().find(partitionOf(story, key)).orElseThrow();
        return story.run.fleet().find(state.leader().orElseThrow().node()).orElseThrow();
    }

    private static SimNode<NodeProcess> follower(Story story, String key) {
        return node(story, node -> !node.equals(leaderOf(story, key)));
    }

    private static SimNode<NodeProcess> node(Story story, Predicate<SimNode<NodeProcess>> which) {
        return story.run.fleet().nodes().stream().filter(which).findFirst().orElseThrow();
    }
}
