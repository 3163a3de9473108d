package io.quorate.sim.cluster.all;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.LayoutPolicy;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Spans;
import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.wire.ByteSource;
import io.quorate.sim.cluster.node.NodeCall;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.story.Story;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Stories of keys that are gathered by hand, on three nodes with four partitions. A move takes 2,048 slots.
class GatherStoryTest {
    /// Each is its own value.
    private static final List<String> KEYS = Stream.of("a%", "ab%", "b%", "x{a%}", "a{c%}", "\377%")
            .flatMap(form -> IntStream.range(0, 20).mapToObj(i -> form.replace("%", "" + i)))
            .toList();

    private static final List<String> CHANGES = List.of(
            "ADD default ab \377",
            "ADD default a c1",
            "REMOVE default a \377",
            "ADD default b",
            "REMOVE default ab b c1");

    private static Story story(Rules rules, int shardCount) {
        Story story = Story.of(rules.with(new Scaled(1 << 15, 1)), LayoutPolicy.SPREAD, shardCount);
        write(story, KEYS);
        return story;
    }

    private static void write(Story story, List<String> keys) {
        story.ask("MSET" + keys.stream().map(key -> " " + key + " " + key).collect(Collectors.joining()));
    }

    private static StoryClient client(Story story, int node) {
        NodeProcess process = story.node(node).running();
        return new StoryClient(story, process, process.nextShard());
    }

    private static void gather(Story story, String change) {
        assertThat(client(story, 1).ask("GATHER " + change)).isEqualTo("+OK");
    }

    private static List<String> texts(Reply reply) {
        return Replies.elements(reply).stream().map(Replies::toString).toList();
    }

    private static void assertHas(Story story, List<String> keys) {
        assertThat(texts(story.ask("MGET " + String.join(" ", keys)))).isEqualTo(keys);
    }

    static List<Rule> rules() {
        return Rule.of(Rule.Part.GATHERING);
    }

    @ParameterizedTest
    @MethodSource("rules")
    void aStoryFailsWithoutItsRule(Rule rule) {
        Consumer<Rules> story = switch (rule) {
            case SALTED_KEYS_STAY -> GatherStoryTest::saltedKeysStay;
            case GATHERED_KEYS_ARE_FORWARDED -> GatherStoryTest::theDirectPortServesGatheredKeys;
            case TOKEN_COVERS_GATHERED_KEYS -> rules -> readsHaveEachKeyOnce(rules, "BULK PLAN");
            case SNAPSHOT_KNOWS_GATHERED_KEYS -> rules -> readsHaveEachKeyOnce(rules, "BULK PLAN SNAPSHOT");
            case GATHERED_PAGE_ASKS_LEADER -> GatherStoryTest::aLateCopyOfTheCommonPartitionIsNotRead;
            case TABLE_JOINS_GATHERED_KEYS -> rules -> aTableComesAndGoes(rules, "partition=one");
            default -> throw new IllegalArgumentException(rule + " has no story");
        };
        story.accept(Rules.ALL);
        assertThatThrownBy(() -> story.accept(Rules.without(rule))).isInstanceOf(AssertionError.class);
    }

    @Test
    void fewKeysAmongMuchDataAreGatheredInShortSteps() {
        Story story = story(Rules.ALL, 1);
        for (int i = 0; i < 256; i++) story.ask("SET other" + i + " " + "v".repeat(1_000));
        story.pass(15); // the partitions are measured
        Set<Integer> reached = new TreeSet<>();
        story.run.onMetadata((_, after) -> reached.add(after.placements()
                .byId()
                .firstEntry()
                .getValue()
                .spans()
                .gathered()
                .reachedSlot()));

        gather(story, "ADD default ab");

        story.await(() -> !story.spans().gathered().isChanging());
        assertThat(reached).hasSizeGreaterThan(32);
        assertHas(story, KEYS);
    }

    private static void saltedKeysStay(Rules rules) {
        Story story = story(rules, 1);
        story.ask("TABLE CREATE salted salt=8");
        story.ask("SADD salted:set " + String.join(" ", KEYS));
        // The parts of a key have hash tags of any letters and digits.
        String prefixes =
                IntStream.rangeClosed('0', 'z').mapToObj(c -> " " + (char) c).collect(Collectors.joining());
        gather(story, "ADD default" + prefixes);
        assertThat(texts(story.ask("SMEMBERS salted:set"))).containsExactlyInAnyOrderElementsOf(KEYS);
        story.ask("DEL salted:set");
        gather(story, "REMOVE default" + prefixes);
        assertThat(texts(story.ask("SMEMBERS salted:set"))).isEmpty();
    }

    /// The bound of 2 GiB is 64 KiB here: the weight of some 300 small keys.
    @Test
    void everyNodeRaisesAnAlarmWhileTheCommonPartitionIsTooLarge() {
        Story story = story(Rules.ALL, 2);
        LongSupplier alarmed = () -> story.run
                .fleet()
                .processes()
                .filter(its -> its.node().health().alarms().toString().contains("GATHER REMOVE"))
                .count();
        gather(story, "ADD default a");
        write(story, IntStream.range(0, 2_000).mapToObj(i -> "other" + i).toList());
        story.pass(15);
        assertThat(alarmed.getAsLong()).as("other partitions are as large").isZero();

        List<String> keys = IntStream.range(0, 400).mapToObj(i -> "a:" + i).toList();
        write(story, keys);
        story.pass(15);
        assertThat(alarmed.getAsLong()).isEqualTo(3);

        story.ask("DEL " + String.join(" ", keys));
        story.pass(15);
        assertThat(alarmed.getAsLong()).isZero();
    }

    // ---- Reads of all keys ----

    /// A `SCAN`, or the read of a plan in which each token is read in two runs of slots.
    private static final class Reader {
        final List<String> keys = new ArrayList<>();

        /// The requests that are left, with `%` for their cursors.
        final ArrayDeque<String> requests = new ArrayDeque<>();

        String cursor = "0";

        Reader(Story story, String kind) {
            if (kind.equals("SCAN")) {
                requests.add("SCAN %");
                return;
            }
            for (Reply partition : Replies.elements(story.ask(kind))) {
                for (String slots : List.of("0 4999", "5000 16383"))
                    requests.add("BULK READ " + texts(partition).getLast() + " % SLOTS " + slots);
            }
        }

        Reply ask(StoryClient client, String from, int count) {
            return client.call(Stream.of((requests.element() + " COUNT " + count).split(" ", -1))
                    .map(word -> word.equals("%") ? from : word)
                    .toList());
        }

        void readPage(StoryClient client, int count) {
            if (requests.isEmpty()) return;
            List<Reply> page = Replies.elements(ask(client, cursor, count));
            if (page.get(1) instanceof Reply.Bulk bulk) {
                var rows = new ByteSource(KeySpan.bytes(Replies.toString(bulk)));
                while (rows.remaining() > 0) {
                    rows.getByte(); // the type: a string
                    keys.add(KeySpan.bound(rows.getSized()));
                    assertThat(KeySpan.bound(rows.getSized())).isEqualTo(keys.getLast());
                }
            } else {
                keys.addAll(texts(page.get(1)));
            }
            cursor = Replies.toString(page.getFirst());
            if (cursor.equals("0")) requests.remove();
        }

        List<String> readRest(StoryClient client) {
            while (!requests.isEmpty()) readPage(client, 100);
            return keys;
        }
    }

    @Test
    void aScanHasEachKeyOnce() {
        readsHaveEachKeyOnce(Rules.ALL, "SCAN");
    }

    /// A read begins in the middle of each change, and goes on at any shard while later changes are made.
    private static void readsHaveEachKeyOnce(Rules rules, String kind) {
        Story story = story(rules, 4);
        story.pass(3);
        List<StoryClient> clients = StoryClient.atEachShard(story);
        Chance chance = story.run.chance().split();
        List<Reader> readers = new ArrayList<>(List.of(new Reader(story, kind)));
        for (String change : CHANGES) {
            StoryClient operator = client(story, 1);
            operator.send("GATHER " + change);
            story.await(() -> story.spans().gathered().reachedSlot() > 0);
            readers.add(new Reader(story, kind));
            while (operator.replies.isEmpty()) {
                for (Reader reader : readers) reader.readPage(chance.oneOf(clients), 1 + chance.below(5));
                story.run.runUntil(story.run.nowNanos() + Story.SECOND / 50);
            }
            assertThat(operator.replies).containsExactly("+OK");
            if (readers.size() > 2)
                assertThat(readers.removeFirst().readRest(operator)).containsExactlyInAnyOrderElementsOf(KEYS);
        }
        for (Reader reader : readers)
            assertThat(reader.readRest(clients.getFirst())).containsExactlyInAnyOrderElementsOf(KEYS);
        assertThat(story.spans().common()).isEqualTo(Spans.NO_COMMON);
    }

    private static void aLateCopyOfTheCommonPartitionIsNotRead(Rules rules) {
        Story story = story(rules, 1);
        gather(story, "ADD default a");
        story.awaitRest();
        var common =
                new PartitionId(story.placement("default").id(), story.spans().common());
        int late = 1 + (int) story.leader(common.number()).node().value() % 3;
        Runnable _ = story.run.fleet().network().hold(it -> it.to().value() == late && it.inLog(common.code()) != null);
        write(story, List.of("added"));
        assertThat(new Reader(story, "BULK PLAN").readRest(client(story, late))).contains("added");
    }

    @Test
    void aForgedCursorIsRefusedOrRead() {
        Story story = story(Rules.ALL, 1);
        gather(story, "ADD default ab b");
        StoryClient client = client(story, 2);
        var reader = new Reader(story, "BULK PLAN");
        reader.readPage(client, 2);
        String cursor = reader.cursor;
        assertThat(cursor).startsWith("G");
        for (int at = 0; at < cursor.length(); at++) {
            String tail = cursor.substring(at + 1);
            for (String end : List.of("", tail, "\0" + tail, "\1" + tail, "R" + tail, "\377" + tail))
                assertThat(Replies.toString(reader.ask(client, cursor.substring(0, at) + end, 2)))
                        .matches("(?s)\\[.*|-ERR invalid cursor");
        }
        assertThat(new Reader(story, "BULK PLAN SNAPSHOT").ask(client, cursor, 2))
                .isEqualTo(Reply.error("ERR invalid cursor"));
    }

    // ---- The direct port ----

    private static Reply direct(Story story, NodeId node, String... lines) {
        List<Optional<Reply>> replies = new ArrayList<>();
        new NodeCall(story.run, story.run.fleet().process(node).orElseThrow(), replies::add).send(lines);
        story.await(() -> !replies.isEmpty());
        return replies.getFirst().orElseThrow();
    }

    private static void theDirectPortServesGatheredKeys(Rules rules) {
        Story story = story(rules, 4);
        gather(story, "ADD default a");
        story.awaitRest();
        for (int i = 0; i < 8; i++) {
            String key = "a" + i;
            int slot = HashSlot.of(KeySpan.bytes(key));
            String other = IntStream.iterate(0, n -> n + 1)
                    .mapToObj(n -> "o" + n)
                    .filter(its -> HashSlot.of(KeySpan.bytes(its)) == slot)
                    .findFirst()
                    .orElseThrow();
            NodeId node = story.leader(story.spans().numberOf(slot)).node();
            UnaryOperator<String> ask = lines -> Replies.toString(direct(
                    story, node, lines.replace("%", key).replace("#", other).split(",", -1)));
            assertThat(ask.apply("GET %")).isEqualTo(key);
            assertThat(ask.apply("WATCH %,MULTI,SET % 1,DEL x{%},EXEC")).isEqualTo("[+OK, :1]");
            assertThat(ask.apply("MSET % 1 # 2,MGET # %")).isEqualTo("[2, 1]");
            assertThat(ask.apply("WATCH % #,MULTI,INCR %,INCR #,EXEC")).isEqualTo("[:2, :3]");
            assertThat(ask.apply("WATCH %,MULTI,INCR #,EXEC")).isEqualTo("[:4]");
            assertThat(ask.apply("WATCH # %,INCR %,MULTI,INCR #,EXEC")).isEqualTo("nil");
            assertThat(ask.apply("RENAME % #,DEL % #")).isEqualTo(":1");
            assertThat(ask.apply("RPUSH % job,BLPOP # % 1")).isEqualTo("[" + key + ", job]");
            assertThat(ask.apply("BLPOP # % 0.05")).isEqualTo("nil");
            assertThat(ask.apply("MGET % ab")).startsWith("-CROSSSLOT");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void exactlyOneListedNodeScansCountsAndFlushesEachKey(boolean isWhole) {
        Story story = Story.of(Rules.ALL, isWhole ? LayoutPolicy.USUAL : LayoutPolicy.SPREAD, 4);
        story.ask("TABLE CREATE t partition=range buckets=4");
        story.ask("TABLE CREATE u n=2");
        List<String> keys = KEYS.stream()
                .flatMap(key -> Stream.of(key, "t:" + key, "u:" + key))
                .toList();
        write(story, keys);
        gather(story, "ADD default a");
        gather(story, "ADD u u:a");
        story.awaitRest();
        List<String> scanned = new ArrayList<>();
        for (NodeId node : story.spans().owners().stream()
                .map(its -> story.leader(its.number()).node())
                .distinct()
                .toList()) {
            int before = scanned.size();
            String cursor = "0";
            do {
                Reply page = direct(story, node, "SCAN " + cursor + " COUNT 30");
                cursor = texts(page).getFirst();
                scanned.addAll(texts(Replies.elements(page).getLast()));
            } while (!cursor.equals("0"));
            assertThat(Replies.number(direct(story, node, "DBSIZE"))).isEqualTo(scanned.size() - before);
            assertThat(direct(story, node, "FLUSHALL")).isEqualTo(Reply.OK);
            assertThat(keys.size() - Replies.number(story.ask("DBSIZE"))).isEqualTo(scanned.size() - before);
            write(story, keys);
        }
        assertThat(scanned).containsExactlyInAnyOrderElementsOf(keys);
    }

    // ---- Tables ----

    @ParameterizedTest
    @ValueSource(strings = {"partition=range buckets=2", "n=2"})
    void aTableComesAndGoesWhileKeysAreHalfGathered(String elsewhere) {
        aTableComesAndGoes(Rules.ALL, elsewhere);
    }

    private static void aTableComesAndGoes(Rules rules, String elsewhere) {
        Story story = story(rules, 2);
        story.ask("TABLE CREATE t " + elsewhere);
        List<String> keys =
                KEYS.stream().flatMap(key -> Stream.of(key, "t:" + key)).toList();
        write(story, keys);
        if (elsewhere.equals("n=2")) gather(story, "ADD t t:ab c");
        boolean comes = true;
        for (String change : List.of("ADD default t", "ADD default a", "REMOVE default t", "REMOVE default a")) {
            StoryClient gathering = client(story, 1);
            StoryClient altering = client(story, 2);
            gathering.send("GATHER " + change);
            story.await(() -> story.spans().gathered().reachedSlot() > HashSlot.COUNT / 4);
            altering.send("TABLE ALTER t " + (comes ? "partition=hash n=3" : elsewhere));
            story.await(() -> story.now().tables().find("t").orElseThrow().isRelocating());
            assertThat(story.spans().gathered().isChanging()).isTrue();
            while (gathering.replies.isEmpty()) {
                assertHas(story, keys);
                assertThat(Replies.number(story.ask("DBSIZE"))).isEqualTo(keys.size());
                story.run.runUntil(story.run.nowNanos() + Story.SECOND / 5);
            }
            assertThat(gathering.replies).containsExactly("+OK");
            comes = !comes;
        }
        assertHas(story, keys);
    }

    @Test
    void theDefinitionOfATableFindsGatheredKeys() {
        Story story = story(Rules.ALL, 4);
        write(story, List.of("t:1"));
        gather(story, "ADD default t");
        StoryClient client = client(story, 2);
        assertThat(client.ask("TABLE CREATE t partition=one"))
                .startsWith("-ERR")
                .contains("ADOPT");
        assertThat(client.ask("TABLE CREATE t n=3 ADOPT")).isEqualTo("+OK");
        assertThat(client.ask("TABLE DROP t")).startsWith("-ERR").contains("FORCE");
        assertHas(story, List.of("t:1"));
        assertThat(client.ask("TABLE DROP t FORCE", "GET t:1")).isEqualTo("nil");
    }

    @Test
    void keysAreGatheredAndReleasedWithANodeAway() {
        Story story = story(Rules.ALL, 2);
        story.node(3).kill();
        story.pass(5);
        gather(story, "ADD default a b");
        gather(story, "REMOVE default b");
        assertHas(story, KEYS);
        story.run.start(story.node(3));
        story.awaitRest();
        story.node(1).kill();
        assertHas(story, KEYS);
    }

    /// Each move changes the layout on which all partitions of such a transaction have to agree.
    @Test
    void aTransactionOverAllKeysOutlastsTheMoves() {
        Story story = Story.of(Rules.ALL, LayoutPolicy.spreadOver(32), 1);
        write(story, KEYS);
        story.run.fleet().network().distance(new NodeId(3), Story.SECOND / 25);
        StoryClient operator = client(story, 1);
        operator.send("GATHER ADD default a");
        List<StoryClient> clients = StoryClient.atEachShard(story);
        for (int turn = 0; operator.replies.isEmpty(); turn++) {
            StoryClient client = clients.get(turn % clients.size());
            assertThat(client.ask("MULTI", "DBSIZE", "SET b1 b1", "EXEC")).isEqualTo("[:120, +OK]");
        }
        assertThat(operator.replies).containsExactly("+OK");
    }
}
