package io.quorate.sim.cluster.all;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.controller.ControllerConfig;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.LayoutPolicy;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.request.Connection;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeCall;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.story.Story;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/// Stories of the moment in which the key `t:z` moves to another partition, on three nodes.
class SplitStoryTest {
    @Test
    void theSourceShowsNothingThatTheTargetHasOverwritten() {
        assertThat(readAtALateSource(Rules.ALL)).isEqualTo("new");
        assertThat(readAtALateSource(Rules.without(Rule.FREEZE_STOPS_READS))).isEqualTo("old");
    }

    private static String readAtALateSource(Rules rules) {
        var split = new Split(rules);
        Change move = split.prepare();
        split.source.machine().store().answerWithin(100_000); // a cold read waits for the freeze anyway
        Runnable catchUp = split.holdMetadata(split.source);
        split.decide(move);
        assertThat(split.ask(split.target, "SET t:z new")).isEqualTo("+OK");
        split.story.run.after(Story.SECOND / 5, catchUp);
        return split.ask(split.source, "GET t:z");
    }

    @Test
    void aNodeThatHasMissedAMoveDoesNotAnswerASessionFromItsCopy() {
        assertThat(readAtALateFollower(Rules.ALL)).isEqualTo("new");
        assertThat(readAtALateFollower(Rules.without(Rule.SESSION_KNOWS_TABLES)))
                .isEqualTo("old");
    }

    private static String readAtALateFollower(Rules rules) {
        var split = new Split(rules);
        Change move = split.prepare();
        Runnable catchUp = split.story.run.fleet().network().hold(it -> it.to().equals(split.third.id()));
        split.decide(move);
        assertThat(split.ask(split.target, "SET t:z new")).isEqualTo("+OK");
        String token = split.ask(split.target, "GET t:z", "SESSION");
        split.story.run.after(Story.SECOND / 5, catchUp);
        return split.ask(split.third, "AFTER " + token + " GET t:z");
    }

    @Test
    void aLateProposalLosesNoWriteOfTheNextLeader() {
        assertThat(readAfterALateProposal(Rules.ALL)).isEqualTo("new");
        assertThat(readAfterALateProposal(Rules.without(Rule.EPOCH_CANCELS_MOVE)))
                .isEqualTo("old");
    }

    private static String readAfterALateProposal(Rules rules) {
        var split = new Split(rules);
        Change move = split.prepare();
        split.source.kill();
        split.lead(0, split.third);
        assertThat(split.ask(split.third, "SET t:z new")).isEqualTo("+OK");
        long end = split.story.run.nowNanos() + Story.SECOND;
        split.proposeUntil(move, () -> split.story.run.nowNanos() >= end);
        return split.ask(split.target, "GET t:z");
    }

    @Test
    void aKeyGainsNoTimeAtATargetWithASlowerClock() {
        assertThat(gainedMillis(Rules.ALL)).isNotPositive();
        assertThat(gainedMillis(Rules.without(Rule.TARGET_TAKES_TIME))).isPositive();
    }

    private static long gainedMillis(Rules rules) {
        var split = new Split(rules);
        split.source.clocks().jump(Story.SECOND * 45 / 100);
        split.ask(split.source, "EXPIRE t:z 60");
        split.decide(split.prepare());
        return Replies.number(split.story.askAt(split.target, "PTTL t:z")) - 60_000;
    }

    @Test
    void theWatchesOfAMoveThatWasGivenUpDoNotCount() {
        assertThat(execAfterASecondMove(Rules.ALL)).isEqualTo("nil");
        assertThat(execAfterASecondMove(Rules.without(Rule.WATCH_AWAITS_MOVE))).isEqualTo("[new]");
    }

    private static String execAfterASecondMove(Rules rules) {
        var split = new Split(rules);
        StoryClient client = split.watch();
        Change first = split.prepare();
        split.ask(split.target, "TABLE CREATE other"); // cancels the move
        assertThat(split.ask(split.source, "SET t:z new")).isEqualTo("+OK");
        split.story.await(() -> !split.proposals.getLast().equals(first));
        split.decide(split.proposals.getLast());
        return client.ask("MULTI", "GET t:z", "EXEC");
    }

    @Test
    void theWatchesOfAHandOverThatWasGivenUpDoNotCount() {
        assertThat(execAfterALateTakeover(Rules.ALL)).isEqualTo("nil");
        assertThat(execAfterALateTakeover(Rules.without(Rule.WATCH_NEEDS_SAME_LOG)))
                .isEqualTo("[new]");
    }

    private static String execAfterALateTakeover(Rules rules) {
        var split = new Split(rules);
        StoryClient client = split.watch();
        Runnable _ = split.story
                .run
                .fleet()
                .network()
                .hold(it ->
                        it.from().equals(split.source.id()) && it.inControlPlane() instanceof ControlMessage.Reported);
        var replicas = split.source.running().node().replicas();
        Objects.requireNonNull(replicas.replica(split.id(0).code())).handOver(split.third.id());
        assertThat(split.ask(split.source, "SET t:z new")).isEqualTo("+OK");
        split.lead(0, split.third);
        return client.ask("MULTI", "GET t:z", "EXEC");
    }

    @Test
    void aWatchedKeyThatExpiresOnItsWayHasChanged() {
        var split = new Split(Rules.ALL);
        split.ask(split.source, "EXPIRE t:z 2");
        StoryClient client = split.watch();
        Change move = split.prepare();
        split.story.pass(2);
        split.decide(move);
        assertThat(client.ask("MULTI", "GET t:z", "EXEC")).isEqualTo("nil");
    }

    @Test
    void flushesInOneTurnEndAMoveOnce() {
        Story story = Story.of(Rules.ALL, LayoutPolicy.USUAL, 1);
        story.ask("MSET a 1 k 1 z 1");
        NodeProcess source = story.node(story.leader(0).node()).running();
        Runnable release = story.run.fleet().network().hold(it -> it.kind() == MessageKind.MOVES.code());
        new NodeCall(story.run, source, _ -> {}).send("TABLE SPLIT default k");
        story.await(() -> story.partitions("default").size() > 1);
        story.passNanos(Story.SECOND / 2);
        var client = new StoryClient(story, source, source.shards().getFirst());
        var other = new StoryClient(story, source, source.shards().getFirst());
        assertThat(client.ask("TABLE MOVES")).contains("split-by-hand", "works");
        other.send("FLUSHDB");
        assertThat(client.ask("FLUSHDB")).isEqualTo("+OK");
        release.run();
        story.pass(5);
        assertThat(client.ask("DBSIZE")).isEqualTo(":0");
    }

    /// A range with keys, led by `source`, and an empty partition, led by `target`, which is the controller.
    private static final class Split {
        final Story story;
        final SimNode<NodeProcess> source;
        final SimNode<NodeProcess> target;
        final SimNode<NodeProcess> third;
        /// The moves that the source has proposed since [#prepare].
        final List<Change> proposals = new ArrayList<>();

        Split(Rules rules) {
            story = new Story(rules, run -> Draws.founding(run.chance(), 3, 1), withoutHandOvers());
            story.ask("TABLE CREATE t partition=range");
            story.ask("MSET t:a 1 t:b 1 t:c 1 t:z old");
            int controller = (int)
                    story.node(1).running().node().controller().orElseThrow().value();
            target = story.node(controller);
            source = story.node(1 + controller % 3);
            third = story.node(1 + (controller + 1) % 3);
            proposeUntil(
                    new Change.PartitionAdded(id(1), story.replicaSets("t").getFirst(), List.of()),
                    () -> story.partitions("t").size() == 2);
            story.pass(1); // the first leader opens the new partition
            lead(0, source);
            lead(1, target);
            story.pass(1); // the followers catch up
        }

        private static NodeConfig withoutHandOvers() {
            NodeConfig usual = NodeConfig.DEFAULT;
            ControllerConfig its = usual.controller();
            var still = new ControllerConfig(
                    its.failAfterNanos(), its.takeOverNanos(), its.steadyAfterNanos(), its.setChangesMax(), 0);
            return new NodeConfig(
                    usual.membership(),
                    still,
                    usual.election(),
                    usual.controlInterval(),
                    usual.stuckAfter(),
                    usual.leaseTerms());
        }

        private PartitionId id(int number) {
            var table = story.now().tables().find("t").orElseThrow().table();
            return new PartitionId(
                    story.now().placements().of(table.placement()).orElseThrow().id(), number);
        }

        void lead(int number, SimNode<NodeProcess> node) {
            story.await(() -> {
                PartitionState state = story.partitions("t").get(number);
                if (state.leader().filter(node.incarnation()::equals).isEmpty())
                    target.running()
                            .propose(new Change.EpochGiven(
                                    id(number), state.epoch() + 1, node.incarnation(), state.current()));
                return node.running().isServing(id(number).code(), state.epoch());
            });
        }

        /// Lets the source send its keys and freeze. Returns its proposal, which does not reach the controller.
        Change prepare() {
            Runnable _ = story.run
                    .fleet()
                    .network()
                    .hold(it -> it.inControlPlane() instanceof ControlMessage.Proposed proposed
                            && proposed.change() instanceof Change.SpanMoved move
                            && proposals.add(move));
            new NodeCall(story.run, source.running(), _ -> {}).send("TABLE SPLIT t t:z");
            story.await(() -> !proposals.isEmpty());
            return proposals.getFirst();
        }

        /// A client of the third node that watches `t:z`.
        StoryClient watch() {
            var client = new StoryClient(
                    story, third.running(), third.running().shards().getFirst());
            assertThat(client.ask("WATCH t:z")).isEqualTo("+OK");
            return client;
        }

        void decide(Change move) {
            proposeUntil(move, () -> story.now().placements().spanOf(id(1)).isPresent());
        }

        void proposeUntil(Change change, BooleanSupplier isDone) {
            story.await(() -> {
                target.running().propose(change);
                return isDone.getAsBoolean();
            });
        }

        Runnable holdMetadata(SimNode<NodeProcess> late) {
            return story.run
                    .fleet()
                    .network()
                    .hold(it -> it.to().equals(late.id()) && it.inLog(PartitionId.SYSTEM.code()) != null);
        }

        /// The reply to the last request.
        String ask(SimNode<NodeProcess> node, String... lines) {
            List<String> last = new ArrayList<>();
            new NodeCall(
                            story.run,
                            node.running(),
                            Connection.Kind.PLAIN,
                            reply -> last.add(reply.map(Replies::toString).orElse("no reply")))
                    .send(lines);
            story.await(() -> !last.isEmpty());
            return last.getFirst();
        }
    }
}
