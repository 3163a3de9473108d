package io.quorate.sim.cluster.all;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.backup.Gaps;
import io.quorate.core.command.Reply;
import io.quorate.core.command.ReplySize;
import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.control.metadata.LayoutPolicy;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.placement.LossForecast;
import io.quorate.core.control.placement.Outage;
import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.env.ReplyMemory;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.time.HybridTime;
import io.quorate.core.txn.TxnMessage;
import io.quorate.sim.cluster.feed.FeedSimulation;
import io.quorate.sim.cluster.feed.FeedWorkload;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.story.Story;
import io.quorate.sim.workload.Replies;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Stories of the feed of the table `default`, on three nodes with four partitions.
class FeedStoryTest {
    private static final long MILLI = 1_000_000;

    /// The place of the stamp in a cursor.
    private static final int STAMP_AT = 14;

    /// They lie in all partitions.
    private static final List<String> KEYS = List.of("a", "b", "c", "d", "e", "f", "g", "h");

    private static Story story(Rules rules, String options) {
        Story story = Story.of(rules, LayoutPolicy.SPREAD, 2);
        story.ask("TABLE ALTER default " + options);
        return story;
    }

    private static StoryClient client(Story story, int node) {
        NodeProcess process = story.node(node).running();
        return new StoryClient(story, process, process.nextShard());
    }

    private static String setAll(String value) {
        return "MSET" + KEYS.stream().map(key -> " " + key + " " + value).collect(Collectors.joining());
    }

    private static String now(Story story) {
        return Replies.toString(
                Replies.elements(story.ask("CHANGES default NOW")).getFirst());
    }

    /// One field of each event behind a cursor.
    private static List<String> fields(Story story, String cursor, String name) {
        return Replies.elements(
                        Replies.elements(story.ask("CHANGES default " + cursor)).getLast())
                .stream()
                .map(event -> (List<?>) Objects.requireNonNull(FeedWorkload.plain(event)))
                .map(event -> String.valueOf(event.get(event.indexOf(name) + 1)))
                .toList();
    }

    static Set<Rule> rules() {
        return FeedSimulation.PLAN.unitTested().keySet();
    }

    @ParameterizedTest
    @MethodSource("rules")
    void aStoryFailsWithoutItsRule(Rule rule) {
        Consumer<Rules> story = switch (rule) {
            case EVENTS_OUTLIVE_FLUSH -> FeedStoryTest::aFlushIsOneMoreChange;
            case FAR_STAMP_IS_REFUSED -> FeedStoryTest::aTimeThatIsAheadExpiresNoKeyElsewhere;
            case GAP_IS_REPORTED -> FeedStoryTest::aReaderThatWasAwayTooLongIsTold;
            case SHARE_KNOWS_FEEDS -> FeedStoryTest::aLateShareGetsItsEvents;
            case SHARING_KNOWS_FEEDS -> FeedStoryTest::eachWriteOfAPipelineHasItsEvent;
            case FEED_AWAITS_OLD_HOLDS -> FeedStoryTest::theFirstCursorAwaitsOlderTransactions;
            default -> throw new IllegalArgumentException(rule + " has no story");
        };
        story.accept(Rules.ALL);
        assertThatThrownBy(() -> story.accept(Rules.without(rule))).isInstanceOf(AssertionError.class);
    }

    private static void aFlushIsOneMoreChange(Rules rules) {
        Story story = story(rules, "changes=1h");
        String cursor = now(story);
        story.ask(setAll("1"));
        story.ask("FLUSHALL");
        assertThat(fields(story, cursor, "kind")).hasSize(KEYS.size() + 4).containsSubsequence("put", "flush");
    }

    private static void aTimeThatIsAheadExpiresNoKeyElsewhere(Rules rules) {
        Story story = story(rules, "changes=1h");
        jumpAll(story, 600);
        for (String key : KEYS) story.ask("SET " + key + " early");
        jumpAll(story, -600);
        assertThat(client(story, 1).ask(setAll("v")))
                .as("these partitions are equally far ahead")
                .isEqualTo("+OK");
        story.ask("TABLE CREATE later partition=one changes=1h");
        story.ask("SET later:lock holder EX 60");
        client(story, 1).ask("MSET a v later:k v");
        assertThat(client(story, 1).ask("SETNX later:lock thief")).isEqualTo(":0");
    }

    private static void jumpAll(Story story, long seconds) {
        story.run.fleet().nodes().forEach(node -> node.machine().clocks().jump(seconds * Story.SECOND));
        story.pass(2);
    }

    private static void aReaderThatWasAwayTooLongIsTold(Rules rules) {
        Story story = story(rules, "changes=10s");
        String cursor = now(story);
        story.ask(setAll("old"));
        story.pass(30);
        story.ask("SET a new");
        assertThat(client(story, 1).ask("CHANGES default " + cursor)).contains("CURSORLOST");
        assertThat(fields(story, "OLDEST", "value")).containsExactly("new");
    }

    /// The transaction has begun before the feed, and its shares reach leaders that know it.
    private static void aLateShareGetsItsEvents(Rules rules) {
        Story story = story(rules, "changes=off");
        Runnable release = story.run
                .fleet()
                .network()
                .hold(message -> FollowerReadStoryTest.is(TxnMessage.Prepare.class, message));
        StoryClient writer = client(story, 1);
        writer.send(setAll("v"));
        story.run.runUntil(story.run.nowNanos() + 100 * MILLI);
        story.ask("TABLE ALTER default changes=1h");
        release.run();
        story.await(() -> !writer.replies.isEmpty());
        assertThat(writer.replies).containsExactly("+OK");
        assertThat(fields(story, "OLDEST", "key")).containsExactlyInAnyOrderElementsOf(KEYS);
    }

    /// The first write runs alone, and the others are joined before the feed begins.
    private static void eachWriteOfAPipelineHasItsEvent(Rules rules) {
        Story story = story(rules, "changes=off");
        StoryClient writer = client(story, 1);
        Runnable release = story.run
                .fleet()
                .network()
                .hold(message -> !writer.replies.isEmpty() && FollowerReadStoryTest.is(TxnMessage.Read.class, message));
        for (String value : List.of("0", "1", "2", "3")) writer.send(setAll(value));
        story.run.runUntil(story.run.nowNanos() + 100 * MILLI);
        story.ask("TABLE ALTER default changes=1h");
        assertThat(writer.replies).hasSize(1);
        release.run();
        story.await(() -> writer.replies.size() == 4);
        assertThat(writer.replies).containsOnly("+OK");
        assertThat(fields(story, "OLDEST", "value")).hasSize(3 * KEYS.size()).containsSubsequence("1", "2", "3");
    }

    /// A scan that follows the cursor must see the transaction, which has no events.
    private static void theFirstCursorAwaitsOlderTransactions(Rules rules) {
        Story story = story(rules, "changes=off");
        Runnable finish = story.run.fleet().network().hold(FollowerReadStoryTest::isFinish);
        client(story, 1).send(setAll("v"));
        story.run.runUntil(story.run.nowNanos() + 100 * MILLI);
        story.ask("TABLE ALTER default changes=1h");
        StoryClient reader = client(story, 2);
        reader.send("CHANGES default NOW");
        story.run.runUntil(story.run.nowNanos() + 300 * MILLI);
        assertThat(reader.replies).isEmpty();
        finish.run();
        assertThat(fields(story, now(story), "key")).isEmpty();
    }

    @Test
    void aReaderDoesNotAcknowledgeAWriteThatWaitsForAllReplicas() {
        Story story = story(Rules.ALL, "changes=1h ack=all");
        String cursor = now(story);
        story.node(3).kill();
        story.pass(10);
        StoryClient writer = client(story, 1);
        client(story, 2).send("CHANGES default " + cursor + " BLOCK 5000");
        story.passNanos(500 * MILLI);
        writer.send("SET a 1");
        story.passNanos(500 * MILLI);
        assertThat(story.run.violation()).isEmpty();
        assertThat(fields(story, cursor, "key")).containsExactly("a");
        assertThat(writer.replies).isEmpty();
    }

    @Test
    void waitingReadersGetTheirEventsInTurnAsMemoryComesFree() {
        Story story = story(Rules.ALL, "changes=1h");
        String cursor = now(story);
        StoryClient first = client(story, 2);
        ReplyMemory memory = first.shard.shard().replyMemory();
        memory.limit(200_000);
        List<Reply> unread = new ArrayList<>();
        int readerCount = 20;
        for (int i = 0; i < readerCount; i++) {
            new StoryClient(story, first.process, first.shard)
                    .connection.send("CHANGES default " + cursor + " BLOCK 0", reply -> {
                        unread.add(reply);
                        memory.unread(ReplySize.of(reply));
                    });
        }
        story.pass(2);
        var write = new StringBuilder("MSET");
        for (int i = 0; i < 100; i++) write.append(" {k}").append(i).append(' ').append("v".repeat(600));
        assertThat(client(story, 1).ask(write.toString())).isEqualTo("+OK");
        for (int answered = 0; answered < readerCount; unread.clear()) {
            story.await(() -> !unread.isEmpty());
            story.passNanos(100 * MILLI);
            assertThat(unread).hasSizeLessThan(4);
            for (Reply reply : unread) {
                assertThat(Replies.elements(Replies.elements(reply).getLast())).hasSize(100);
                memory.unread(-ReplySize.of(reply));
                answered++;
            }
        }
    }

    @Test
    void theBoundOfBytesDeletesOldEventsAndStopsNoWriter() {
        Story story = story(Rules.ALL, "changes=1h changes-bytes=64kib");
        String cursor = now(story);
        for (int i = 0; i < 30; i++)
            assertThat(client(story, 1).ask(setAll("v".repeat(1_000)))).isEqualTo("+OK");
        story.pass(10);
        assertThat(client(story, 2).ask("CHANGES default " + cursor)).contains("CURSORLOST", "changes-bytes");
        assertThat(fields(story, "OLDEST", "key")).hasSizeBetween(KEYS.size(), 64);
    }

    @Test
    void aCursorOutlivesGatheringAndAFailover() {
        Story story = story(Rules.ALL, "changes=1h");
        String cursor = now(story);
        story.ask("SET a 1");
        story.ask("GATHER ADD default a");
        story.ask("SET a 2");
        story.node((int) story.leader(0).node().value()).kill();
        story.ask("GATHER REMOVE default a");
        story.ask("SET a 3");
        assertThat(fields(story, cursor, "value")).containsExactly("1", "2", "3");
    }

    private static void useOneReplica(Story story) {
        story.ask("TABLE ALTER default n=1");
        story.await(() -> story.replicaSets("default").getFirst().nodes().size() == 1);
        story.awaitFinished();
    }

    /// Leaves events in partitions with one replica that the table no longer uses.
    ///
    /// @return the cursor before these events
    private static String leaveEvents(Story story) {
        useOneReplica(story);
        String cursor = now(story);
        story.ask(setAll("old"));
        story.ask("TABLE CREATE other n=3");
        story.ask("TABLE ALTER default n=3");
        story.await(() -> story.replicaSets("default").getFirst().nodes().size() == 3);
        story.awaitFinished();
        assertThat(story.now().placements().byId()).hasSize(2);
        return cursor;
    }

    /// As [#leaveEvents], and kills the node of one of these partitions.
    private static String loseFormerPartition(Story story) {
        String cursor = leaveEvents(story);
        story.node(3).kill();
        story.pass(30);
        return cursor;
    }

    @Test
    void eventsInAFormerPartitionOutliveItsOutage() throws DamagedLogException {
        Story story = story(Rules.ALL, "changes=1h");
        String cursor = loseFormerPartition(story);
        assertThat(story.alarms()).anySatisfy(alarm -> assertThat(alarm).contains("table default", "Start n3"));
        story.node(3).start();
        story.pass(10);
        assertThat(client(story, 1).ask("CHANGES default " + cursor)).doesNotContain("CURSORLOST");
        assertThat(fields(story, cursor, "key")).containsExactlyInAnyOrderElementsOf(KEYS);
    }

    @Test
    void backupsAndCommandsOverAllKeysDoNotWaitForAFormerPartition() {
        Story story = story(Rules.ALL, "changes=1h");
        loseFormerPartition(story);
        var outage = new Outage(story.now(), node -> node.value() != 3);
        assertThat(outage.explanation()).isPresent();
        assertThat(outage.explanationOfKeys()).isEmpty();
        List<OrderedStore.Outcome> outcomes = new ArrayList<>();
        story.node(1)
                .running()
                .runtime()
                .backup()
                .make(
                        (_, then) -> story.run.after(0, () -> then.accept(new OrderedStore.Outcome.Done())),
                        new Gaps(false),
                        outcomes::add);
        story.await(() -> !outcomes.isEmpty());
        assertThat(outcomes).containsExactly(new OrderedStore.Outcome.Done());
        StoryClient client = client(story, 1);
        assertThat(client.ask("DBSIZE")).isEqualTo(":" + KEYS.size());
        assertThat(client.ask("MULTI", "DBSIZE", "EXEC")).isEqualTo("[:" + KEYS.size() + "]");
        assertThat(client.ask("KEYS a")).isEqualTo("[a]");
        assertThat(client.ask("FLUSHALL", "DBSIZE")).isEqualTo(":0");
    }

    @Test
    void aFeedGoesOnOnceTheEventsInItsLostFormerPartitionAreOld() {
        Story story = story(Rules.ALL, "changes=2m");
        leaveEvents(story);
        int former = story.now().placements().byId().firstKey();
        NodeId lost = story.now()
                .placements()
                .find(new PartitionId(former, 0))
                .orElseThrow()
                .current()
                .nodes()
                .getFirst();
        story.node(lost).kill();
        story.pass(150);
        assertThat(story.now().placements().byId()).doesNotContainKey(former);
        String cursor = now(story);
        story.ask("SET a new");
        assertThat(fields(story, cursor, "value")).containsExactly("new");
    }

    @Test
    void aFeedBeginsAnewWhenAFormerPartitionIsGivenUp() {
        Story story = story(Rules.ALL, "changes=1h");
        String cursor = loseFormerPartition(story);
        assertThat(LossForecast.of(story.now(), node -> node.value() != 3))
                .containsExactly("table default: its change feed loses its events, and begins anew");
        story.request(new Rearrangement.GiveUp("n3", Optional.empty()));
        story.pass(30);
        assertThat(client(story, 1).ask("CHANGES default " + cursor)).contains("CURSORLOST");
        String anew = now(story);
        story.ask("SET a new");
        assertThat(fields(story, anew, "value")).containsExactly("new");
        assertThat(client(story, 1).ask("DBSIZE")).isEqualTo(":" + KEYS.size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"partition=hash", "buckets=2"})
    void aTableThatReturnsToItsFormerRangesKeepsKeysAndEvents(String away) {
        Story story = Story.of(Rules.ALL, LayoutPolicy.SPREAD, 2);
        story.ask("TABLE CREATE t partition=range changes=1h");
        story.ask("MSET t:a 1 t:m 2 t:z 3");
        story.ask("TABLE SPLIT t t:m");
        story.ask("TABLE SPLIT t t:z");
        story.ask("SET t:z 4");
        for (String options : List.of(away, "partition=range buckets=1")) {
            story.ask("TABLE ALTER t " + options);
            story.await(
                    () -> story.now().tables().find("t").orElseThrow().open().isEmpty());
        }
        story.pass(2);
        StoryClient client = client(story, 1);
        assertThat(client.ask("MGET t:a t:m t:z")).isEqualTo("[1, 2, 4]");
        assertThat(client.ask("DBSIZE")).isEqualTo(":3");
        story.ask("TABLE SPLIT t t:m");
        story.ask("SET t:z 5");
        assertThat(client.ask("CHANGES t OLDEST"))
                .containsSubsequence("value, 2", "value, 4", "value, 5")
                .contains("value, 1", "value, 3");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void writesGoOnWhileATableReturnsToItsFormerRanges(boolean isNodeAway) {
        Story story = Story.of(Rules.ALL, LayoutPolicy.SPREAD, 4);
        story.ask("TABLE CREATE t partition=range changes=1h");
        story.ask("MSET t:a 0 t:m 0 t:z 0");
        story.ask("TABLE SPLIT t t:m");
        story.ask("TABLE SPLIT t t:z");
        story.ask("TABLE ALTER t partition=hash");
        story.await(() -> story.now().tables().find("t").orElseThrow().open().isEmpty());
        if (isNodeAway) story.node(3).kill();

        StoryClient operator = client(story, 2);
        operator.send("TABLE ALTER t partition=range");
        int count = 0;
        while (operator.replies.isEmpty()
                || !story.now().tables().find("t").orElseThrow().open().isEmpty()) {
            assertThat(++count).as("the move ends").isLessThan(5_000);
            for (String key : List.of("t:a", "t:m", "t:z")) story.ask("ONCE " + key + count + " INCR " + key);
        }
        assertThat(operator.replies).containsExactly("+OK");
        assertThat(count).as("rounds of writes during the move").isGreaterThan(1);
        StoryClient client = client(story, 1);
        assertThat(client.ask("MGET t:a t:m t:z"))
                .isEqualTo(List.of(count, count, count).toString());
        assertThat(client.ask("DBSIZE")).isEqualTo(":3");
        assertThat(client.ask("CHANGES t OLDEST COUNT 65536").split("put", -1)).hasSize(3 * (count + 1) + 1);
    }

    @Test
    void nowLiesBehindAWriteOfAClockThatIsAhead() {
        Story story = story(Rules.ALL, "changes=1h");
        story.node(1).machine().clocks().jump(450 * MILLI);
        for (String key : KEYS) story.ask("SET " + key + " v");
        assertThat(fields(story, now(story), "key")).isEmpty();
    }

    @Test
    void aFeedWhoseTimeIsAheadNamesTheRewindAndGoesOnAfterIt() throws DamagedLogException {
        Story story = story(Rules.ALL, "changes=1h");
        useOneReplica(story);
        String cursor = now(story);
        story.node(3).kill();
        jumpAll(story, 600);
        for (String key : KEYS) story.tryAt(story.node(1), "SET " + key + " early");
        jumpAll(story, -600);
        story.node(3).start();
        story.awaitServing();
        StoryClient reader = client(story, 1);
        reader.send("CHANGES default " + cursor + " MATCH none");
        story.pass(6);
        assertThat(reader.replies).singleElement().asString().contains("s in the future", "NODE REWIND");

        story.node(1).running().rewind(() -> {});
        story.pass(2);
        story.ask("SET a last");
        assertThat(fields(story, cursor, "value")).contains("early").endsWith("last");
    }

    /// The cursor with a stamp in the far future, and the checksum that fits.
    private static String forged(String cursor) {
        var bytes = ByteBuffer.wrap(HexFormat.of().parseHex(cursor));
        bytes.putLong(STAMP_AT, bytes.getLong(STAMP_AT) + HybridTime.of(3_600_000, 0));
        var crc = new CRC32C();
        crc.update(bytes.array(), 0, bytes.limit() - Integer.BYTES);
        return HexFormat.of()
                .formatHex(bytes.putInt(bytes.limit() - Integer.BYTES, (int) crc.getValue())
                        .array());
    }

    @Test
    void aCursorOfTheFutureHoldsUpNoOtherReader() {
        Story story = story(Rules.ALL, "changes=1h");
        String cursor = now(story);
        StoryClient first = client(story, 1);
        first.send("CHANGES default " + forged(cursor) + " BLOCK 0");
        story.pass(1);
        var second = new StoryClient(story, first.process, first.shard);
        assertThat(second.ask("CHANGES default NOW BLOCK 100")).doesNotContain("TRYAGAIN");
        assertThat(second.ask("CHANGES default " + cursor + " UNTIL " + forged(cursor)))
                .contains("has reached the cursor");
    }

    @Test
    void aReaderHasTimeToBeginAtTheOldestEventOfAFullFeed() {
        Story story = story(Rules.ALL, "changes=1h changes-bytes=256kib");
        Runnable write = () -> {
            story.ask(setAll("v".repeat(500)));
            story.pass(1);
        };
        for (int i = 0; i < 80; i++) write.run();
        String oldest = Replies.toString(Replies.elements(story.ask("CHANGES default OLDEST UNTIL OLDEST"))
                .getFirst());
        write.run();
        write.run();
        assertThat(fields(story, oldest, "key")).isNotEmpty();
    }
}
