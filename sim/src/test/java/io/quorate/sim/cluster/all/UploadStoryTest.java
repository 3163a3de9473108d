package io.quorate.sim.cluster.all;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.backup.Gaps;
import io.quorate.core.backup.Inventory;
import io.quorate.core.backup.Restoration;
import io.quorate.core.backup.UploadRun;
import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.bootstrap.Seed;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.slots.TableMap;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.story.Story;
import io.quorate.sim.run.Chance;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Backups to an object store while a client writes, nodes die and messages are held up. All times are simulated.
class UploadStoryTest {
    private static final int KEYS = 24;
    private static final List<String> TABLES = List.of("", "ranged:", "apart:");

    private final Map<String, byte[]> objects = new TreeMap<>();
    private final Set<NodeId> senders = new TreeSet<>();
    private final Set<NodeId> refused = new TreeSet<>();
    private final List<UploadRun.Outcome> outcomes = new ArrayList<>();

    /// The last write that was acknowledged. Write `n` sets [#key] of `n` to `n`, after all earlier ones.
    private int written = -1;

    private static String key(int write) {
        return TABLES.get(write % TABLES.size()) + "k" + write % KEYS;
    }

    private Story story(long seed) {
        var story = new Story(seed, Rules.ALL, run -> Draws.founding(run.chance(), 5, 8), NodeConfig.DEFAULT);
        story.ask("TABLE CREATE ranged partition=range");
        story.ask("TABLE CREATE apart n=5");
        story.ask("TABLE CREATE lax replication=quorum r=2 w=2 conflict=lww");
        story.ask("SET lax:cell v");
        for (int i = 0; i < KEYS; i++) write(story);
        story.ask("TABLE SPLIT ranged ranged:k2");
        story.run.fleet().nodes().forEach(node -> connect(story, node.running()));
        story.run.onStart(process -> connect(story, process));
        return story;
    }

    private void write(Story story) {
        story.ask("SET " + key(written + 1) + " " + (written + 1));
        written++;
    }

    private void connect(Story story, NodeProcess process) {
        NodeId id = process.self().node();
        process.runtime()
                .backup()
                .uploads()
                .sendTo((_, name, bytes, then) -> process.life()
                        .after(story.run.chance().between(1, Story.SECOND), () -> {
                            if (!refused.contains(id)) {
                                assertThat(objects.put(name, bytes))
                                        .as("an earlier " + name)
                                        .isNull();
                                senders.add(id);
                            }
                            then.accept(Optional.of("access denied").filter(_ -> refused.contains(id)));
                        }));
    }

    private void begin(Story story, Gaps gaps) {
        NodeProcess process = story.node(1).running();
        process.life()
                .after(
                        0,
                        () -> process.runtime()
                                .backup()
                                .uploads()
                                .make(new UploadRun.Wish(7, "s3://bucket/path", gaps), outcomes::add));
    }

    private Inventory inventory() {
        assertThat(outcomes).singleElement().isInstanceOf(UploadRun.Outcome.Sent.class);
        var sent = (UploadRun.Outcome.Sent) outcomes.getFirst();
        var files = new Inventory.Files(new byte[0], new byte[0], true);
        return Inventory.decode(
                new Inventory(7, 0, Optional.of(sent.metadata()), files, sent.copies(), List.of()).encode());
    }

    /// A store in memory.
    private final class Rows implements Restoration.Target<RuntimeException> {
        final SortedMap<Integer, Map<RowKey, byte[]>> partitions = new TreeMap<>();
        final SortedMap<Integer, OrderedStore.Applied> marks = new TreeMap<>();

        Restoration<RuntimeException> from(Inventory inventory) {
            return new Restoration<>(inventory, name -> Objects.requireNonNull(objects.get(name)), this);
        }

        @Override
        public void apply(SortedMap<Integer, OrderedStore.Batch> batches) {
            batches.forEach((partition, batch) -> {
                marks.put(partition, batch.mark());
                Map<RowKey, byte[]> rows = partitions.computeIfAbsent(partition, _ -> new TreeMap<>());
                for (WriteSet writeSet : batch.writeSets().toList()) {
                    for (WriteSet.Change change : writeSet.changes())
                        if (change instanceof WriteSet.Change.Put put) rows.put(put.key(), put.value());
                }
            });
        }

        @Override
        public void clear(int partition) {
            partitions.remove(partition);
        }

        @Override
        public void flush() {}

        int valueOf(int partition, String key) {
            byte[] row = partitions
                    .getOrDefault(partition, Map.of())
                    .get(Key.of(key.getBytes(StandardCharsets.UTF_8)).head());
            return Integer.parseInt(
                    new String(Head.decode(Objects.requireNonNull(row, key)).value(), StandardCharsets.UTF_8));
        }
    }

    /// Checks that the values are those after one write, at or behind the given one.
    private static void requireOneMoment(ToIntFunction<String> values, int least) {
        List<Integer> found = IntStream.range(0, KEYS)
                .mapToObj(i -> values.applyAsInt(key(i)))
                .sorted()
                .toList();
        assertThat(found.getLast()).isGreaterThanOrEqualTo(least).isEqualTo(found.getFirst() + KEYS - 1);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void theBackupIsOfOneMomentWhateverHappensToTheSenders(long seed) {
        Story story = story(seed);
        Chance chance = story.run.chance();
        int before = written;
        SimNode<NodeProcess> victim = story.node(2 + chance.below(4));
        story.run.after(chance.between(0, 2 * Story.SECOND), victim::kill);
        if (seed % 2 == 0) story.run.after(4 * Story.SECOND, () -> story.run.start(victim));
        story.run.after(
                chance.between(0, Story.SECOND),
                () -> story.run.after(
                        7 * Story.SECOND,
                        story.run
                                .fleet()
                                .network()
                                .hold(message -> message.from().value() == 2 + seed % 4
                                        && message.to().value() == 1)));

        begin(story, new Gaps(false));
        story.tryAt(story.node(1), "TABLE SPLIT ranged ranged:k16");
        while (outcomes.isEmpty()) {
            write(story);
            story.run.runUntil(story.run.nowNanos() + Story.SECOND / 20);
        }

        assertThat(senders).hasSizeGreaterThanOrEqualTo(4);
        Inventory inventory = inventory();
        var single = new Rows();
        assertThat(single.from(inventory).toSingleNode().keyCount()).isEqualTo(KEYS);
        requireOneMoment(key -> single.valueOf(0, key), before);
        assertThat(single.partitions.getOrDefault(0, Map.of()).keySet()).anyMatch(row -> row.space() == CellRow.SPACE);
        requireSpread(story, inventory, before);
    }

    private void requireSpread(Story story, Inventory inventory, int before) {
        Change.Formed formed = Draws.founding(story.run.chance(), 7, 8);
        Seed seed =
                Seed.of("s3://bucket/path", inventory.id(), inventory.cluster().orElseThrow(), formed);
        var map = new TableMap(seed::metadata);
        Map<NodeId, Rows> stores = new TreeMap<>();
        for (NodeId founder : seed.metadata().members().present()) {
            var rows = new Rows();
            rows.from(inventory).toFounder(seed, founder, Founding.voters(formed), new TreeMap<>(), (_, _) -> {});
            stores.put(founder, rows);
            assertThat(seed.partitionsOf(founder))
                    .isNotEmpty()
                    .hasSizeLessThan(map.partitions().size());
        }
        for (int replica = 0; replica < 3; replica++) {
            int number = replica;
            requireOneMoment(
                    key -> {
                        int partition = map.partitionOf(key.getBytes(StandardCharsets.UTF_8));
                        return Objects.requireNonNull(
                                        stores.get(map.replicasOf(partition).get(number)))
                                .valueOf(partition, key);
                    },
                    before);
        }
    }

    /// The prefixes gather some of the keys of `default`, from several partitions.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void gatheredKeysComeBack(boolean isUnderWay) {
        Story story = story(1);
        if (isUnderWay) {
            StoryClient.atEachShard(story).getFirst().send("GATHER ADD default k1 k6");
            story.await(() -> story.spans().gathered().reachedSlot() > HashSlot.COUNT / 4);
        } else {
            story.ask("GATHER ADD default k1 k6");
            for (int i = 0; i < KEYS; i++) write(story);
        }
        begin(story, new Gaps(false));
        story.await(() -> !outcomes.isEmpty());

        Inventory inventory = inventory();
        var map = new TableMap(inventory.cluster()::orElseThrow);
        assertThat(IntStream.range(0, KEYS).mapToObj(i -> key(i).getBytes(StandardCharsets.UTF_8)))
                .anyMatch(key -> map.isCommon(map.partitionOf(key)));
        var single = new Rows();
        assertThat(single.from(inventory).toSingleNode().keyCount()).isEqualTo(KEYS);
        requireOneMoment(key -> single.valueOf(0, key), written);
        requireSpread(story, inventory, written);
    }

    @Test
    void otherCopiesSendForANodeThatTheStoreRefuses() {
        Story story = story(1);
        refused.add(new NodeId(1));
        begin(story, new Gaps(false));
        story.await(() -> !outcomes.isEmpty());

        assertThat(new Rows().from(inventory()).toSingleNode().keyCount()).isEqualTo(KEYS);
    }

    @Test
    void aStoreThatRefusesAllNodesFailsTheBackupWithItsReason() {
        Story story = story(1);
        refused.addAll(story.now().members().present());
        begin(story, new Gaps(false));
        story.await(() -> !outcomes.isEmpty());

        assertThat(outcomes).singleElement().asString().contains("Failed", "cannot send", "access denied");
    }

    @Test
    void onlyAPartialBackupGoesWithoutTheSingleCopyOfADeadNode() {
        Story story = story(1);
        story.ask("TABLE CREATE lone n=1");
        story.node(3).kill();
        story.pass(20);

        begin(story, new Gaps(false));
        story.await(() -> !outcomes.isEmpty());
        assertThat(outcomes.removeFirst()).asString().contains("Failed", "PARTIAL");

        var gaps = new Gaps(true);
        begin(story, gaps);
        story.await(() -> !outcomes.isEmpty());
        assertThat(gaps.tables()).containsExactly("lone");
        assertThat(new Rows().from(inventory()).toSingleNode().keyCount()).isEqualTo(KEYS);
    }

    @Test
    void aPartitionThatReturnsDuringAPartialBackupHasTheMomentOfTheOthers() {
        Story story = story(1);
        story.ask("TABLE CREATE lone n=1");
        story.node(3).kill();
        story.pass(20);

        var gaps = new Gaps(true);
        begin(story, gaps);
        story.pass(2);
        story.ask("SET before-the-return v");
        story.run.start(story.node(3));
        story.await(() -> !outcomes.isEmpty());
        assertThat(gaps.tables()).isEmpty();
        assertThat(new Rows().from(inventory()).toSingleNode().keyCount()).isEqualTo(KEYS + 1);
    }

    @Test
    void aNodeThatLagsBacksUpTheMetadataOfTheCut() {
        Story story = story(1);
        Runnable release = story.run
                .fleet()
                .network()
                .hold(message -> message.to().value() == 1 || message.from().value() == 1);
        long known = story.node(1).running().node().metadata().index();
        story.await(() -> story.now().index() > known);
        long newest = story.now().index();
        assertThat(story.node(1).running().node().metadata().index()).isLessThan(newest);

        begin(story, new Gaps(false));
        story.run.after(Story.SECOND / 10, release);
        story.await(() -> !outcomes.isEmpty());

        assertThat(inventory().cluster().orElseThrow().index()).isGreaterThanOrEqualTo(newest);
    }

    @Test
    @Tag("slow")
    void aTableThatComesOrGoesDuringTheCutIsWholeOrAbsent() {
        Story story = story(1);
        for (int round = 0; round < 24; round++) {
            outcomes.clear();
            story.run.after(Story.SECOND / 1_000 * (round / 2) * (round / 2), () -> begin(story, new Gaps(false)));
            story.askAt(
                    story.node(2),
                    round % 2 == 0 ? "TABLE CREATE t" + round + " partition=range" : "TABLE DROP t" + (round - 1));
            story.await(() -> !outcomes.isEmpty());

            Inventory inventory = inventory();
            assertThat(inventory.copies()).hasSameSizeAs(new TableMap(inventory.cluster()::orElseThrow).partitions());
        }
    }

    @Test
    void aBackupWithPartitionsOutsideItsCutBeginsAgainAfterAChange() {
        Story story = story(1);
        story.ask("TABLE CREATE lone n=1");
        story.node(3).kill();
        story.pass(20);

        begin(story, new Gaps(true));
        story.pass(5);
        assertThat(outcomes).isEmpty();
        story.ask("TABLE SPLIT ranged ranged:k16");
        story.await(() -> !outcomes.isEmpty());

        assertThat(inventory().cluster().orElseThrow().isLaidOutAs(story.now())).isTrue();
    }

    @Test
    void aDamagedObjectOrInventoryIsNoticed() {
        Story story = story(1);
        begin(story, new Gaps(false));
        story.await(() -> !outcomes.isEmpty());
        Inventory inventory = inventory();

        byte[] encoded = inventory.encode();
        encoded[encoded.length / 2] ^= 1;
        assertThatThrownBy(() -> Inventory.decode(encoded)).hasMessageContaining("checksum");
        objects.replaceAll((_, _) -> new byte[0]);
        assertThatThrownBy(() -> new Rows().from(inventory).toSingleNode()).hasMessageContaining("checksum");
    }
}
