package io.quorate.sim.cluster.all;

import static io.quorate.sim.workload.LuaCode.script;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Soak;
import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.LayoutPolicy;
import io.quorate.core.control.metadata.Placements;
import io.quorate.core.control.metadata.Spans;
import io.quorate.core.identity.ShardId;
import io.quorate.core.partition.GatherMode;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Spreading;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.SimThread;
import io.quorate.sim.cluster.story.Story;
import io.quorate.sim.workload.Replies;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Stories of the layout that a cluster chooses by itself, on three nodes.
class LayoutStoryTest {
    /// Threads are so many times slower than real ones, and the thresholds of rates as much lower.
    private static final int SLOWDOWN = 200;

    /// A real thread carries out 10,000 writes a second at these costs.
    private static final SimThread.Costs COSTS =
            new SimThread.Costs(10_000L * SLOWDOWN, 90_000L * SLOWDOWN, 10_000L * SLOWDOWN);

    private static final int KEYS = 2_000;

    /// Clients that each send the next request some time after the last reply. None may get an error.
    private static final class Load {
        private final Story story;
        private final long thinkNanos;
        private final LongFunction<String> requests;
        private long sentCount;
        private long doneCount;

        /// @param requests gives a pipeline for each number, with commas between its requests. A comma within
        ///     parentheses belongs to a script
        Load(Story story, long thinkNanos, LongFunction<String> requests) {
            this.story = story;
            this.thinkNanos = thinkNanos;
            this.requests = requests;
        }

        Load atEachShard(int count) {
            for (int i = 0; i < count; i++) StoryClient.atEachShard(story).forEach(this::add);
            return this;
        }

        void add(StoryClient client) {
            List<String> lines = List.of(requests.apply(sentCount++).split(",(?![^(]*\\))", -1));
            for (String line : lines.subList(0, lines.size() - 1)) client.connection.send(line, _ -> {});
            client.connection.send(lines.getLast(), reply -> {
                assertThat(reply).isNotInstanceOf(Reply.Error.class);
                doneCount++;
                story.run.after(thinkNanos, () -> add(client));
            });
        }

        long rateOver(int seconds) {
            long before = doneCount;
            story.pass(seconds);
            assertThat(story.run.violation()).isEmpty();
            return (doneCount - before) / seconds;
        }
    }

    private static Story withCosts(int shardCount) {
        Story story = Story.of(Rules.ALL.with(new Scaled(1, SLOWDOWN)), LayoutPolicy.USUAL, shardCount);
        story.pass(3);
        story.run.fleet().processes().forEach(process -> process.shards().forEach(shard -> shard.charge(COSTS)));
        return story;
    }

    private static Map<ShardId, Integer> slotsByLeader(Story story) {
        Map<ShardId, Integer> slots = new TreeMap<>();
        for (Spans.Owner owner : story.spans().owners())
            slots.merge(story.leader(owner.number()), owner.span().slotCount(), Integer::sum);
        return slots;
    }

    @Test
    @Tag("slow")
    void aSaturatingLoadIsSpreadOverAllThreadsAndStaysThere() {
        int shardCount = Soak.count(2, 4);
        Story story = withCosts(shardCount);
        Load load = new Load(story, 0, i -> (i % 7 == 0 ? "INCR k" : "GET k") + i % KEYS).atEachShard(3);
        long end = story.run.nowNanos() + 120 * Story.SECOND;
        long whole = load.rateOver(10);
        assertThat(story.spans().owners()).hasSize(1);
        story.await(() -> slotsByLeader(story).size() == 3 * shardCount);
        story.pass(Soak.count(15, 75)); // the last splits, and with more threads a hand-over
        assertThat(story.run.nowNanos()).isLessThan(end);
        Placements spread = story.now().placements();
        assertThat(load.rateOver(Soak.count(120, 300))).isGreaterThan(3L * shardCount * whole / 2);
        assertThat(story.now().placements()).isEqualTo(spread);
        assertThat(slotsByLeader(story).values())
                .hasSize(3 * shardCount)
                .allMatch(slots -> 4 * shardCount * slots >= HashSlot.COUNT);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {"500;INCR k%", "0;INCR hot", "0;MULTI,INCR a%,INCR b%,EXEC"})
    void aLoadThatGainsNothingLeavesTheTableWhole(long thinkMillis, String pipeline) {
        Story story = withCosts(2);
        Load load = new Load(story, thinkMillis * 1_000_000, i -> pipeline.replace("%", "" + i % KEYS)).atEachShard(2);
        assertThat(load.rateOver(45)).isPositive();
        assertThat(story.spans().spreading()).isEqualTo(Spreading.WHOLE);
        assertThat(story.spans().shares()).hasSize(1);
    }

    @Test
    void aPartitionWithMoreRequestsThanTheAverageThreadSplitsAgain() {
        Story story = Story.of(Rules.ALL.with(new Scaled(1, SLOWDOWN)), LayoutPolicy.USUAL, 1);
        story.node(1)
                .running()
                .propose(new Change.PlacementSpread(story.placement("default").id(), Spreading.BY_LOAD));
        story.await(() -> story.spans().owners().size() == 8);
        List<String> keys = IntStream.range(0, KEYS)
                .mapToObj(i -> "k" + i)
                .filter(key -> story.spans().numberOf(HashSlot.of(KeySpan.bytes(key))) == 0)
                .toList();
        new Load(story, Story.SECOND / 12, i -> "GET " + keys.get((int) i % keys.size())).atEachShard(1);
        story.pass(30);
        assertThat(story.spans().owners()).hasSize(9);
    }

    /// A script that names its queue, and neither its job nor its counter.
    private static Load queue(Story story) {
        String script = script("INCR bull:mail:id", "SET A1 data", "LPUSH K1 A1", "RPOP K1", "DEL A1");
        return new Load(story, Story.SECOND / 2, i -> "EVAL " + script + " 1 bull:mail:wait bull:mail:" + i)
                .atEachShard(1);
    }

    @Test
    void aQueueWithUndeclaredKeysIsGathered() {
        Story story = Story.of(Rules.ALL, LayoutPolicy.SPREAD.with(GatherMode.AUTO), 4);
        story.pass(3);
        Load load = queue(story);
        story.pass(25);
        assertThat(story.spans().gathered().former().origins())
                .containsExactly(Map.entry("bull:mail:", GatherMode.AUTO));
        long least = load.doneCount;
        assertThat(Replies.number(story.ask("GET bull:mail:id"))).isBetween(least, load.sentCount);
    }

    @Test
    void aSlowWorkerThatWaitsOnSeveralKeysIsGathered() {
        Story story = Story.of(Rules.ALL, LayoutPolicy.SPREAD.with(GatherMode.AUTO), 1);
        story.pass(3);
        new Load(story, 5 * Story.SECOND / 4, _ -> "LPUSH tasks t,BRPOP tasks tasks3 tasks6 tasks9 1").atEachShard(1);
        story.pass(25);
        assertThat(story.spans().gathered().former().origins()).containsOnlyKeys("tasks");
    }

    @Test
    void aWholeTableGathersBeforeItSplitsInSeveralSteps() {
        Story story = Story.of(Rules.ALL.with(new Scaled(1 << 15, 1)), LayoutPolicy.USUAL, 4);
        story.pass(3);
        assertThat(queue(story).rateOver(20)).isGreaterThan(10);
        assertThat(story.spans().shares()).hasSize(1);
        Set<List<Spans.Owner>> steps = new LinkedHashSet<>();
        story.run.onMetadata((_, after) -> {
            Spans spans = after.placements().byId().firstEntry().getValue().spans();
            if (spans.owners().size() == 1) return;
            assertThat(spans.gathered().former().hasName("bull:mail:1")).isTrue();
            steps.add(spans.owners());
        });
        String keys = IntStream.range(0, 150).mapToObj(i -> " k" + i).collect(Collectors.joining());
        story.ask("MSET" + keys.replaceAll(" k\\d+", "$0 v"));
        story.pass(25);
        assertThat(story.spans().spreading()).isEqualTo(Spreading.BY_SIZE);
        assertThat(story.spans().owners()).hasSize(2).allMatch(its -> its.span().slotCount() == HashSlot.COUNT / 2);
        assertThat(steps).hasSize(4);
        assertThat(Replies.number(story.ask("EXISTS" + keys))).isEqualTo(150);
    }

    @ParameterizedTest
    @CsvSource({"150, true", "600, false"})
    void aSplitGivesWayToClientsUnlessItsPartitionIsOvergrown(int keyCount, boolean rests) {
        Story story = Story.of(Rules.ALL.with(new Scaled(1 << 15, 1)), LayoutPolicy.USUAL, 1);
        assertThat(new Load(story, Story.SECOND / 50, _ -> "GET k1,INCR hot")
                        .atEachShard(3)
                        .rateOver(3))
                .isPositive();
        story.ask("MSET"
                + IntStream.range(0, keyCount).mapToObj(i -> " k" + i + " v").collect(Collectors.joining()));
        BooleanSupplier isResting = () -> story.run
                .fleet()
                .processes()
                .anyMatch(its -> its.runtime().loads().bandwidth().restNanos() > 0);

        story.await(() -> isResting.getAsBoolean() || story.spans().owners().size() > 1, Story.SECOND / 1_000);

        assertThat(isResting.getAsBoolean()).isEqualTo(rests);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLeaderFollowsItsClients(boolean isGathered) {
        Story story = Story.of(
                Rules.ALL.with(new Scaled(1, 40)),
                isGathered ? LayoutPolicy.SPREAD.with(GatherMode.AUTO) : LayoutPolicy.USUAL,
                2);
        if (isGathered) story.ask("GATHER ADD default k");
        story.pass(60); // a new controller hands no leads over
        int number = isGathered ? story.spans().common() : 0;
        NodeProcess other =
                story.node(1 + (int) story.leader(number).node().value() % 3).running();
        new Load(story, Story.SECOND / 20, i -> "INCR k" + i % KEYS)
                .add(new StoryClient(story, other, other.shards().getLast()));
        story.pass(20);
        assertThat(story.leader(number).node()).isEqualTo(other.self().node());
        long index = story.now().index();
        story.pass(70);
        assertThat(story.now().index()).isEqualTo(index);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TABLE SPLIT default k", "GATHER ADD default k"})
    void onceAnswersAScriptWithoutKeysAlikeAfterTheFirstMove(String move) {
        Story story = Story.of(Rules.ALL, LayoutPolicy.USUAL, 1);
        String line = "ONCE token EVAL " + script("INCR k") + " 0";
        StoryClient client = StoryClient.atEachShard(story).getFirst();
        String first = client.ask(line);
        story.ask(move);
        for (StoryClient each : StoryClient.atEachShard(story))
            assertThat(each.ask(line)).isEqualTo(first);
    }
}
