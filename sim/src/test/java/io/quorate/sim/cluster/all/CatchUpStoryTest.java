package io.quorate.sim.cluster.all;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Message;
import io.quorate.core.log.Replica;
import io.quorate.core.log.RollingHead;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.request.Connection;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.moves.SteadyWrites;
import io.quorate.sim.cluster.node.Convergence;
import io.quorate.sim.cluster.node.NodeCall;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.story.Story;
import io.quorate.sim.workload.Replies;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Snapshots and moves under writes that never pause, and that are faster than `move-rate`.
class CatchUpStoryTest {
    private static final long MILLI = 1_000_000;
    private static final long VIEW_BYTES = 30_000;
    private static final String VALUE = "v".repeat(1_000);

    private static String overwrite(int i) {
        return "SET t:" + i % 300 + " " + i + VALUE;
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET t:new# ", "RPUSH t:list ", "XADD t:stream * field "})
    @Tag("slow")
    void aSnapshotEndsAlthoughItsRowsGrowFasterThanTheLimit(String write) {
        var busy = new Busy("partition=one");
        busy.returnUnder(30 * MILLI, i -> write.replace("#", Integer.toString(i)) + VALUE);
        busy.catchUp();
        assertThat(busy.beginCount).isOne();
    }

    @Test
    @Tag("slow")
    void aSnapshotThatKeepsStartingAgainRaisesAnAlarmOnEachNode() {
        var busy = new Busy("partition=one");
        int code = busy.id().code();
        // The follower stands still after each first chunk, until the leader has dropped the entries that it needs.
        Runnable release = busy.story
                .run
                .fleet()
                .network()
                .hold(message -> message.inLog(code) instanceof Message.Chunk sent
                        && !RollingHead.of(sent.chunk()).isFirst());
        busy.returnUnder(30 * MILLI, CatchUpStoryTest::overwrite);
        busy.await(() -> busy.alarmedCount("keeps starting again: check the disk") == 3);
        release.run();
        busy.rest();
        busy.await(() -> busy.alarmedCount("") == 0);
    }

    @Test
    @Tag("slow")
    void aFailoverPassesOverThePreferredReplicaWhileItReceivesASnapshot() {
        var busy = new Busy("partition=one n=5", 5, VIEW_BYTES);
        Story story = busy.story;
        SimNode<NodeProcess> preferred = busy.leader();
        preferred.kill();
        for (int i = 0; i < 300; i++) story.ask("SET t:" + i + " " + VALUE.repeat(4));
        story.run.start(preferred);
        story.pass(50); // it is trusted again
        assertThat(busy.replica(preferred).log().end().offset()).isLessThan(300);

        SimNode<NodeProcess> leader = busy.leader();
        leader.kill();
        story.await(() -> !busy.leader().equals(leader));

        assertThat(busy.leader().id()).isNotEqualTo(preferred.id());
    }

    @Test
    @Tag("slow")
    void aNewReplicaKeepsALongCopyThroughAPause() {
        var busy = new Busy("partition=one");
        SimNode<NodeProcess> learner = busy.copyToSpare();

        busy.pause(learner, 3);
        busy.await(() -> !busy.story.now().isInvolved(new NodeId(3)));

        assertThat(busy.beginCount).isOne();
        assertThat(busy.story.partitions("t").getFirst().current().nodes()).contains(learner.id());
    }

    @Test
    @Tag("slow")
    void aLongCopyIsGivenUpOnceItsReceiverStaysSilent() {
        var busy = new Busy("partition=one");
        busy.copyToSpare().kill();

        busy.story.pass(25);
        assertThat(busy.story.partitions("t").getFirst().learner()).isPresent();
        busy.story.pass(10);
        assertThat(busy.story.partitions("t").getFirst().learner()).isEmpty();
    }

    @Test
    @Tag("slow")
    void aLongCopyIsGivenUpIfItsReceiverIsSilentMostOfTheTime() {
        var busy = new Busy("partition=one");
        SimNode<NodeProcess> learner = busy.copyToSpare();

        for (int i = 0; i < 2; i++) {
            busy.story.pass(1);
            assertThat(busy.story.partitions("t").getFirst().learner()).isPresent();
            busy.pause(learner, 25);
        }

        assertThat(busy.story.partitions("t").getFirst().learner()).isEmpty();
    }

    @Test
    @Tag("seeds")
    void aSnapshotGoesOnUnderAnotherLeader() {
        var busy = new Busy("partition=one n=5", 5, VIEW_BYTES);
        busy.returnUnder(200 * MILLI, CatchUpStoryTest::overwrite);
        busy.story.pass(5);
        SimNode<NodeProcess> leader = busy.leader();
        leader.kill();
        busy.await(busy::isClose);
        assertThat(busy.beginCount).isOne();
        busy.story.run.start(leader);
        busy.rest();
    }

    @Test
    @Tag("seeds")
    void writesWaitForAReceiverThatIsSlowerThanThey() {
        var busy = new Busy("partition=one", 3, 10 * VIEW_BYTES);
        busy.story.run.fleet().network().distance(busy.follower.id(), 40 * MILLI);
        busy.returnUnder(MILLI, CatchUpStoryTest::overwrite);
        busy.await(() -> busy.replica(busy.leader()).backlogs().isBraking());
        busy.await(() -> busy.replica(busy.follower).log().end().offset()
                > busy.replica(busy.leader()).log().base().offset());
        assertThat(busy.beginCount).isOne();
        busy.rest();
    }

    @ParameterizedTest
    @ValueSource(strings = {"partition=one", "AS available"})
    @Tag("seeds")
    void aNewNodeWithASlowerDiskTakesThePlaceOfAnother(String options) {
        var busy = new Busy(options);
        busy.fill();
        NodeId spare = busy.story.cluster.join();
        busy.story.run.fleet().find(spare).orElseThrow().disk().answerWithin(40 * MILLI);
        busy.story.pass(5);
        busy.write(10 * MILLI, CatchUpStoryTest::overwrite);
        busy.story.request(new Rearrangement.Replace("n3", spare.toString()));
        busy.await(() -> !busy.story.now().isInvolved(new NodeId(3)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET t:new# ", "RPUSH t:list "})
    @Tag("slow")
    void aMoveEndsAlthoughItsRowsGrowFasterThanTheLimit(String write) {
        var busy = new Busy("partition=one");
        busy.fill();
        busy.write(40 * MILLI, i -> write.replace("#", Integer.toString(i)) + VALUE);
        busy.story.pass(1);
        busy.story.tryAt(busy.leader(), "TABLE ALTER t partition=range");
        busy.await(() -> busy.id().isRanged() && NodeCluster.isOpen(busy.story.run, "t"));
        busy.rest();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void aMoveEndsWhileClientsCreateCollections(boolean isRenamed) {
        var busy = new Busy("partition=one");
        for (int i = 0; i < 10; i++) busy.story.ask(overwrite(i));
        busy.story.run.fleet().network().distance(busy.follower.id(), 40 * MILLI);
        PartitionId source = busy.id();
        // The slot of this tag is among the first, so the keys are behind the cursor.
        busy.story.run.after(
                Story.SECOND,
                () -> busy.write(
                        0,
                        i -> isRenamed && i % 2 == 1
                                ? "RENAME t:{3560}" + (i - 1) + " t:{3560}" + i
                                : "XADD t:{3560}" + i + " 1-1 f v"));
        busy.story.tryAt(busy.leader(), "TABLE ALTER t partition=range");
        assertThat(busy.story.run.await(
                        () -> busy.story
                                        .now()
                                        .placements()
                                        .shareOf(source)
                                        .orElseThrow()
                                        .move()
                                != 0,
                        5 * Story.SECOND))
                .as(() -> busy.writeCount + " writes: " + Replies.toString(busy.story.ask("TABLE MOVES")))
                .isTrue();
        busy.story.run.fleet().network().distance(busy.follower.id(), 0);
        busy.rest();
        assertThat(busy.writeCount).isGreaterThan(500);
        for (int i = 1; i < busy.writeCount; i += 98)
            assertThat(Replies.toString(busy.story.ask("XRANGE t:{3560}" + i + " - +")))
                    .isEqualTo("[[1-1, [f, v]]]");
    }

    @Test
    @Tag("slow")
    void aMoveThatIsCancelledAgainAndAgainRaisesAnAlarm() {
        var busy = new Busy("partition=one");
        busy.fill();
        busy.story.tryAt(busy.leader(), "TABLE ALTER t partition=range");
        for (int i = 0; i < 10 && busy.alarmedCount("") == 0; i++) {
            busy.story.ask("TABLE CREATE other" + i);

            busy.story.pass(3);
        }
        busy.await(() -> busy.alarmedCount("the move of keys") == 3);
        busy.await(() -> busy.alarmedCount("") == 0);
    }

    /// A cluster with the table `t`, whose logs keep a fifth of its 300 kB, and whose moves take 10 kB a second.
    private static final class Busy {
        final Story story;
        final SimNode<NodeProcess> follower;

        /// Number of first chunks of rolling snapshots of the table.
        int beginCount;

        private int writeCount;
        private boolean isResting;

        Busy(String options) {
            this(options, 3, VIEW_BYTES);
        }

        Busy(String options, int nodeCount, long viewBytes) {
            story = new Story(
                    Rules.ALL,
                    run -> Draws.founding(run.chance(), nodeCount, 2),
                    SteadyWrites.withShortLogs(NodeConfig.DEFAULT, viewBytes));
            story.run.fleet().network().deliverWithin(MILLI / 2);
            for (SimNode<NodeProcess> node : story.run.fleet().nodes()) {
                node.disk().answerWithin(MILLI / 2);
                node.machine().store().answerWithin(MILLI / 2);
                limitMoves(node.running());
            }
            story.run.onStart(this::limitMoves);
            story.ask("TABLE CREATE t " + options);
            story.awaitRest();
            follower = story.node(options.startsWith("partition") && leader().equals(story.node(3)) ? 2 : 3);
        }

        private void limitMoves(NodeProcess process) {
            process.runtime().loads().follow(() -> isResting ? 0 : 10_000, () -> Long.MAX_VALUE);
        }

        PartitionId id() {
            Metadata now = story.now();
            return new PartitionId(
                    now.placements()
                            .of(now.tables().find("t").orElseThrow().table().placement())
                            .orElseThrow()
                            .id(),
                    0);
        }

        SimNode<NodeProcess> leader() {
            return story.node((int) story.partitions("t")
                    .getFirst()
                    .leader()
                    .orElseThrow()
                    .node()
                    .value());
        }

        Replica replica(SimNode<NodeProcess> node) {
            return Objects.requireNonNull(node.running().node().replicas().replica(id().code()))
                    .replica();
        }

        void fill() {
            for (int i = 0; i < 300; i++) story.ask(overwrite(i));
        }

        /// Has the follower miss the table's keys, and return under writes.
        void returnUnder(long pauseNanos, IntFunction<String> line) {
            follower.kill();
            fill();
            countBeginnings();
            write(pauseNanos, line);
            story.run.start(follower);
        }

        /// Lets a new node take the place of node 3, and returns it in the middle of its copy. That node
        /// has become the controller, and has lost that office by a pause.
        SimNode<NodeProcess> copyToSpare() {
            fill();
            countBeginnings();
            SimNode<NodeProcess> spare = story.join();
            story.pass(5);
            story.request(new Rearrangement.Replace("n3", spare.id().toString()));
            await(() -> beginCount > 0);
            story.pass(3);
            assertThat(story.controller()).isEqualTo(spare);
            pause(spare, 3);
            story.pass(12);
            assertThat(story.controller()).isNotEqualTo(spare);
            assertThat(story.partitions("t").getFirst().learner()).contains(spare.id());
            return spare;
        }

        void pause(SimNode<NodeProcess> node, int seconds) {
            node.running().life().pauseUntil(story.run.nowNanos() + seconds * Story.SECOND);
            story.pass(seconds);
        }

        private void countBeginnings() {
            int code = id().code();
            story.run.fleet().network().watch(message -> {
                if (message.inLog(code) instanceof Message.Chunk sent
                        && sent.snapshot().isRolling()
                        && RollingHead.of(sent.chunk()).isFirst()) beginCount++;
            });
        }

        /// Sends a write after each pause that follows a reply.
        void write(long pauseNanos, IntFunction<String> line) {
            if (isResting) return;
            NodeProcess door = story.run
                    .fleet()
                    .processes()
                    .filter(its -> !its.self().node().equals(follower.id()))
                    .findFirst()
                    .orElseThrow();
            new NodeCall(
                            story.run,
                            door,
                            Connection.Kind.PLAIN,
                            _ -> story.run.after(pauseNanos, () -> write(pauseNanos, line)))
                    .send(line.apply(writeCount++));
        }

        boolean isClose() {
            return replica(follower).log().end().offset()
                    >= story.run.oracle(id().code()).committedCount();
        }

        void catchUp() {
            await(this::isClose);
            rest();
        }

        long alarmedCount(String words) {
            return story.run
                    .fleet()
                    .processes()
                    .filter(its -> its.node().health().alarms().stream().anyMatch(alarm -> alarm.contains(words)))
                    .count();
        }

        /// Waits for twice the time that the keys take at the limit.
        void await(BooleanSupplier isSo) {
            assertThat(story.run.await(isSo, 75 * Story.SECOND))
                    .as(() -> story.run.violation().toString())
                    .isTrue();
        }

        /// Ends the writes, and compares the rows of each copy with its log.
        void rest() {
            isResting = true;
            new Convergence(story.run).check();
            assertThat(story.run.violation()).isEmpty();
        }
    }
}
