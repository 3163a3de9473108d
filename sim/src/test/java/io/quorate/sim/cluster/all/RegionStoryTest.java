package io.quorate.sim.cluster.all;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.LogLimits;
import io.quorate.core.node.Node;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.story.Story;
import io.quorate.sim.fault.WireMessage;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Stories of n1 to n3 and n6 in `eu`, n4 and n7 in `us`, and n5 in `ap`.
class RegionStoryTest {
    private static final long MILLI = 1_000_000;
    private static final long DISTANCE = 80 * MILLI;
    private static final int KEYS = 24;
    private static final int CHUNK_BYTES = 1_024;

    /// The kind of a snapshot's chunk in a frame.
    private static final int CHUNK = 13;

    private static final String HOME = "home leader-region=eu survive=zone follower-regions=us,ap";
    private static final String WIDE = "wide leader-region=eu survive=region";

    private static Consumer<Rules> storyOf(Rule rule) {
        return switch (rule) {
            case VOTERS_SPAN_REGIONS ->
                rules -> losingARegionStopsWritesForSeconds(rules, story -> RegionWorkload.cutOff(story.run, "eu"));
            case FAILED_VOTER_LEAVES_FIRST -> RegionStoryTest::aRegionFailsNodeByNode;
            case FOLLOWER_HAS_NO_VOTE -> RegionStoryTest::eachRequestTakesTheRoundTripsThatItMust;
            case LOCAL_QUORUM_COUNTS_SILENT -> RegionStoryTest::aLocalQuorumNeedsItsRegionAndNoOther;
            case NEWCOMER_MEETS_LOCAL_QUORUMS -> RegionStoryTest::aLocalWriteOutlivesAChangeOfReplicas;
            case TIMEOUTS_FOLLOW_DISTANCE -> RegionStoryTest::aSnapshotFillsALongLink;
            case DISTANT_LEARNER_MAY_LAG -> RegionStoryTest::aDistantVoterIsAddedToABusyTable;
            default -> throw new IllegalArgumentException(rule + " has no story");
        };
    }

    static List<Rule> rules() {
        return Rule.of(Rule.Part.REGION);
    }

    @ParameterizedTest
    @MethodSource("rules")
    @Tag("slow")
    void aStoryHoldsWithItsRule(Rule rule) {
        storyOf(rule).accept(Rules.ALL);
    }

    @ParameterizedTest
    @MethodSource("rules")
    @Tag("seeds")
    void aStoryFailsWithoutItsRule(Rule rule) {
        assertThatThrownBy(() -> storyOf(rule).accept(Rules.without(rule))).isInstanceOf(AssertionError.class);
    }

    // ---- Latency ----

    private static void eachRequestTakesTheRoundTripsThatItMust(Rules rules) {
        Story story = story(rules, 7, DISTANCE, HOME, WIDE, "lax replication=quorum n=7");
        for (int i = 0; i < KEYS; i++) {
            assertThat(roundTrips(story, 1, "SET home:" + i + " v")).isZero();
            assertThat(roundTrips(story, 1, "SET wide:" + i + " v")).isOne();
            assertThat(roundTrips(story, 4, "GET home:" + i)).isOne();
            assertThat(roundTrips(story, 1, "AT local_quorum SET lax:" + i + " v"))
                    .isZero();
            // One of these has the copy, and the other asks it.
            for (int node : List.of(4, 7)) {
                assertThat(roundTrips(story, node, "AT eventual GET home:" + i)).isZero();
                assertThat(roundTrips(story, node, "AT causal GET home:" + i)).isZero();
            }
        }
        assertThat(roundTrips(story, 7, "AT eventual MGET home:1 home:2 home:3 home:4"))
                .isZero();
        assertThat(Replies.toString(story.askAt(story.node(4), "TABLE EXPLAIN home")))
                .contains(
                        "Region eu: a write takes no distant round trip",
                        "Losing eu: if it is for good, the newest acknowledged writes may be lost; writes and linearizable reads stop",
                        "Losing ap: no voter is lost")
                .containsPattern(
                        "Region us: a write takes 8\\d ms, a linearizable read 8\\d ms, and a causal or eventual read no distant");
        assertThat(Replies.toString(story.askAt(story.node(4), "TABLE EXPLAIN wide")))
                .contains("Losing eu: nothing acknowledged is lost; writes go on after a failover.");

        story.node(2).kill();
        story.pass(5);
        for (int i = 0; i < KEYS; i++)
            assertThat(roundTrips(story, 1, "SET home:" + i + " w")).isZero();
    }

    @Test
    void halfASecondCausesNoElection() {
        Story story = story(Rules.ALL, 5, 500 * MILLI, HOME, WIDE);
        long index = story.now().index();
        NodeId controller = story.node(1).running().node().controller().orElseThrow();
        for (int i = 0; i < 60; i++) {
            assertThat(story.askAt(story.node(1 + i % 5), "SET " + (i % 2 == 0 ? "wide:" : "") + i + " v"))
                    .isEqualTo(Reply.OK);
            story.pass(1);
        }
        assertThat(story.now().index()).isEqualTo(index);
        assertThat(story.node(1).running().node().controller()).contains(controller);
        assertThat(story.run.fleet().processes()).allMatch(NodeProcess::admitsClients);
    }

    // ---- Losses ----

    @Test
    void theNodesOfARegionEnd() {
        losingARegionStopsWritesForSeconds(
                Rules.ALL,
                story -> List.of(1, 2, 3).forEach(node -> story.node(node).kill()));
    }

    private static void losingARegionStopsWritesForSeconds(Rules rules, Consumer<Story> loss) {
        Story story = story(rules, 5, DISTANCE, WIDE);
        for (int i = 0; i < KEYS; i++)
            assertThat(story.askAt(story.node(1), "INCR wide:" + i)).isEqualTo(Reply.integer(1));
        loss.accept(story);
        story.pass(4);
        for (int i = 0; i < KEYS; i++)
            assertThat(story.askAt(story.node(4), "INCR wide:" + i)).isEqualTo(Reply.integer(2));

        story.run.fleet().network().healCuts();
        story.run.fleet().nodes().stream().filter(node -> !node.isUp()).forEach(story.run::start);
        story.await(() -> story.partitions("wide").stream()
                .allMatch(state -> state.leader().orElseThrow().node().value() <= 3));
    }

    private static void aRegionFailsNodeByNode(Rules rules) {
        Story story = story(rules, 5, DISTANCE, WIDE);
        Node watcher = story.node(4).running().node();
        NodeId voter = watcher.voters().getFirst();
        story.node((int) voter.value()).kill();
        story.await(() -> watcher.voters().stream().anyMatch(node -> node.value() <= 3 && !node.equals(voter)));
        RegionWorkload.cutOff(story.run, "eu");
        story.pass(5);
        for (int i = 0; i < KEYS; i++)
            assertThat(story.askAt(story.node(4), "SET wide:" + i + " v")).isEqualTo(Reply.OK);
    }

    @Test
    void aFollowerThatDiesIsReplacedInItsRegion() {
        Story story = story(Rules.ALL, 7, DISTANCE, HOME);
        story.request(new Rearrangement.RepairAfter(10_000));
        story.node(7).kill();
        story.await(() -> story.partitions("home").stream()
                .allMatch(state -> state.followers().equals(List.of(new NodeId(4), new NodeId(5)))));
    }

    // ---- Local quorums ----

    private static void aLocalQuorumNeedsItsRegionAndNoOther(Rules rules) {
        Story story = story(rules, 5, DISTANCE, "lax replication=quorum n=5");
        RegionWorkload.cutOff(story.run, "eu");
        story.pass(5);
        for (int node : List.of(1, 4, 5))
            assertThat(story.askAt(story.node(node), "AT local_quorum SET lax:" + node + " v"))
                    .isEqualTo(Reply.OK);
        story.run.fleet().network().healCuts();
        story.node(2).kill();
        story.node(3).kill();
        story.pass(10);
        assertThat(Replies.toString(story.askAt(story.node(1), "AT local_quorum SET lax:1 w")))
                .contains("nothing was done: 1 replicas have answered, and 2 must");
    }

    @Test
    void aTableIsNotDroppedWhileACutOffRegionHasItsOnlyKey() {
        Story story = story(Rules.ALL, 5, DISTANCE, "lax replication=quorum");
        RegionWorkload.cutOff(story.run, "ap");
        assertThat(story.askAt(story.node(5), "AT local_quorum SET lax:k v")).isEqualTo(Reply.OK);
        assertThat(story.tryAt(story.node(1), "TABLE DROP lax")).isNotEqualTo(Optional.of(Reply.OK));
        story.pass(20);
        story.run.fleet().network().healCuts();
        assertThat(story.ask("AT all GET lax:k")).isInstanceOf(Reply.Bulk.class);
    }

    private static void aLocalWriteOutlivesAChangeOfReplicas(Rules rules) {
        Story story = story(rules, 7, DISTANCE, "lax replication=quorum n=3 r=3 w=3");
        Runnable release = story.run
                .fleet()
                .network()
                .hold(message -> (message.protocol() == WireMessage.Protocol.QUORUM)
                        && message.from().value() == 7);
        for (int i = 0; i < KEYS; i++)
            assertThat(story.askAt(story.node(4), "AT local_quorum SET lax:" + i + " v"))
                    .isEqualTo(Reply.OK);
        story.request(new Rearrangement.Remove("n7"));
        story.pass(60);
        for (int i = 0; i < KEYS; i++)
            assertThat(story.tryAt(story.node(4), "AT local_quorum GET lax:" + i))
                    .isNotEqualTo(Optional.of(Reply.NULL));
        release.run();
        story.await(() -> !story.now().isInvolved(new NodeId(7)));
        for (int i = 0; i < KEYS; i++)
            assertThat(story.askAt(story.node(4), "AT local_quorum GET lax:" + i))
                    .isInstanceOf(Reply.Bulk.class);
    }

    // ---- Bytes ----

    @Test
    void aWriteCrossesToARegionOnce() {
        Story story = story(Rules.ALL, 7, DISTANCE, "all n=7 leader-region=ap", "lax replication=quorum n=7");
        for (String table : List.of("all", "lax")) {
            LongSupplier bytes = bytesTo(story, "eu");
            assertThat(story.askAt(story.node(5), "SET " + table + ":k " + "v".repeat(200_000)))
                    .isEqualTo(Reply.OK);
            story.pass(1);
            assertThat(bytes.getAsLong()).isBetween(200_000L, 300_000L);
            assertThat(story.askAt(
                            story.node(6), (table.equals("lax") ? "AT one" : "AT eventual") + " GET " + table + ":k"))
                    .isInstanceOf(Reply.Bulk.class);
        }
    }

    @Test
    void aNewCopyComesFromItsOwnRegion() {
        Story story = story(Rules.ALL, 7, DISTANCE, "big leader-region=ap partition=one");
        fill(story, 5, 200);
        NodeId holder = holderIn(story, "eu");
        List<NodeId> senders = new ArrayList<>();
        onChunk(story, chunk -> senders.add(chunk.from()));
        story.request(new Rearrangement.Remove(holder.toString()));
        story.await(() -> !story.now().isInvolved(holder));
        assertThat(senders).hasSizeGreaterThan(100).containsOnly(holder);
    }

    @Test
    void aDeadCopyIsNotAskedForItsSnapshot() {
        Story story = story(Rules.ALL, 7, DISTANCE, "big leader-region=ap partition=one");
        fill(story, 5, 200);
        NodeId holder = holderIn(story, "us");
        story.request(new Rearrangement.RepairAfter(10_000));
        story.node((int) holder.value()).kill();
        story.await(() -> !story.partitions("big").getFirst().involves(holder));
    }

    private static NodeId holderIn(Story story, String region) {
        return story.partitions("big").getFirst().current().nodes().stream()
                .filter(node -> RegionWorkload.regionOf(node).equals(region))
                .findFirst()
                .orElseThrow();
    }

    private static void aSnapshotFillsALongLink(Rules rules) {
        long roundTrip = 500 * MILLI;
        Story story = story(rules, 5, roundTrip, "big leader-region=eu survive=zone follower-regions=us partition=one");
        story.node(4).kill();
        fill(story, 1, 400);
        List<Long> times = new ArrayList<>();
        onChunk(story, _ -> times.add(story.run.nowNanos()));
        story.run.start(story.node(4));
        story.awaitRest();
        assertThat(times).as("chunks, of which hardly any is sent twice").hasSizeBetween(200, 440);
        assertThat((times.getLast() - times.getFirst()) / roundTrip)
                .as("round trips")
                .isLessThan(times.size() / 10);
    }

    private static void aDistantVoterIsAddedToABusyTable(Rules rules) {
        Story story = story(rules, 5, DISTANCE, "big n=5 leader-region=eu partition=one");
        story.cluster.join();
        NodeId spare = story.cluster.join();
        story.pass(5);
        story.request(new Rearrangement.Replace("n4", spare.toString()));
        BooleanSupplier votes =
                () -> story.partitions("big").getFirst().established().contains(spare);
        for (long until = story.run.nowNanos() + 30 * Story.SECOND;
                story.run.nowNanos() < until && !votes.getAsBoolean(); ) story.tryAt(story.node(1), "INCR big:count");
        assertThat(votes.getAsBoolean()).isTrue();
    }

    /// Writes a chunk's worth into each of some keys, and waits until the logs have dropped them.
    private static void fill(Story story, int node, int count) {
        for (int i = 0; i < count; i++)
            assertThat(story.askAt(story.node(node), "SET big:" + i + " " + "v".repeat(CHUNK_BYTES)))
                    .isEqualTo(Reply.OK);
        story.pass(10);
    }

    /// Watches the full chunks of the table `big`.
    private static void onChunk(Story story, Consumer<WireMessage> then) {
        story.run.fleet().network().watch(message -> {
            if (message.protocol() == WireMessage.Protocol.LOG
                    && message.kind() == CHUNK
                    && message.partition() != PartitionId.SYSTEM.code()
                    && message.frame().length > CHUNK_BYTES) then.accept(message);
        });
    }

    /// Counts the bytes that a region receives from the others.
    private static LongSupplier bytesTo(Story story, String region) {
        var sum = new AtomicLong();
        story.run.fleet().network().watch(message -> {
            if (RegionWorkload.regionOf(message.to()).equals(region)
                    && !RegionWorkload.regionOf(message.from()).equals(region)) sum.addAndGet(message.frame().length);
        });
        return sum::get;
    }

    private static long roundTrips(Story story, int node, String line) {
        long began = story.run.nowNanos();
        assertThat(story.askAt(story.node(node), line))
                .as(line)
                .isNotInstanceOf(Reply.Error.class)
                .isNotEqualTo(Reply.NULL);
        return (story.run.nowNanos() - began) / DISTANCE;
    }

    private static Story story(Rules rules, int nodeCount, long roundTripNanos, String... tables) {
        NodeConfig usual = NodeConfig.DEFAULT;
        var config = new NodeConfig(
                usual.membership(),
                usual.controller(),
                usual.election(),
                usual.controlInterval(),
                usual.stuckAfter(),
                usual.leaseTerms(),
                new LogLimits(256 << 10, 4 << 20, CHUNK_BYTES, 32 << 20),
                64 << 10);
        var story =
                new Story(rules, run -> RegionWorkload.founding(run, nodeCount, 8, roundTripNanos, List.of()), config);
        for (String table : tables) {
            story.tryAt(story.node(1), "TABLE CREATE " + table);
            story.await(() -> NodeCluster.isOpen(story.run, table.substring(0, table.indexOf(' '))));
        }
        story.awaitRest();
        return story;
    }
}
