package io.quorate.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.bootstrap.Standing;
import io.quorate.core.control.metadata.Description;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.lock.LockRow;
import io.quorate.core.log.StoppedLog;
import io.quorate.core.node.metadata.StoredMetadata;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.store.KeptRows;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.Preset;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Recovers a folder that a released program left after `kill -9`.
class SurvivorTest {
    private static final Path ARCHIVE = Path.of("../cli/src/test/resources/released/format-6/cluster.zip");
    private static final String NODE = "data/n1/";
    private static final int STEPS = 6;

    @TempDir
    private Path temporary;

    private static final class Crash extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private Path survivor(String name) throws IOException {
        Path folder = temporary.resolve(name);
        try (var archive = new ZipInputStream(Files.newInputStream(ARCHIVE))) {
            for (ZipEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
                if (!entry.getName().startsWith(NODE)) continue;
                Path file = folder.resolve(entry.getName().substring(NODE.length()));
                if (entry.isDirectory()) Files.createDirectories(file);
                else Files.copy(archive, file);
            }
        }
        return folder;
    }

    private static Standing standing(Path folder) throws UnusableStoreException {
        try (DataFolder data = DataFolder.open(folder)) {
            return data.standing().read().orElseThrow();
        }
    }

    /// The rows and key counts of a recovered folder. Checks its identity and its locks, which differ each time.
    private static List<String> content(Path folder) throws IOException, UnusableStoreException {
        Standing standing = standing(folder);
        List<String> content = new ArrayList<>();
        try (var rows = new WaitingStore(folder.resolve("rows"))) {
            Metadata metadata = StoredMetadata.read(rows.store().applied(PartitionId.SYSTEM.code()), new StoppedLog());
            assertThat(metadata.clusterId())
                    .isEqualTo(standing.cluster().orElseThrow().clusterId());
            assertThat(metadata.members().byId()).containsOnlyKeys(standing.node());
            for (int code : rows.store().applied().keySet()) {
                content.add(code + " has " + rows.store().applied(code).keyCount());
                rows.scan(code, RowKey.startOf(RowKey.HEAD_SPACE), RowKey.startOf(RowKey.END_OF_DATA_SPACES), page -> {
                    for (Page.Row row : page) content.add(describe(row));
                });
            }
        }
        return content;
    }

    private static String describe(Page.Row row) {
        if (!KeptRows.isLock(row.key())) return Arrays.hashCode(row.key().bytes()) + " " + Arrays.hashCode(row.value());
        LockRow lock = LockRow.decode(row.value());
        assertThat(lock.lease()).isNull();
        assertThat(lock.token()).isGreaterThan(Survivor.TOKEN_MARGIN);
        return "lock";
    }

    @Test
    void aRecoveryThatIsInterruptedAfterAnyStepKeepsNodesOutAndEndsTheSame() throws Exception {
        Path whole = survivor("whole");
        Standing old = standing(whole);
        int[] steps = {0};
        OptionalLong cluster = Survivor.recover(whole, _ -> true, () -> steps[0]++);
        assertThat(steps[0]).isEqualTo(STEPS);
        assertThat(cluster.orElseThrow())
                .isNotEqualTo(old.cluster().orElseThrow().clusterId());
        assertThat(standing(whole).node()).isNotEqualTo(old.node());
        List<String> expected = content(whole);
        assertThat(expected).contains("lock");
        for (int step = 1; step <= STEPS; step++) {
            Path folder = survivor("after" + step);
            int[] left = {step};
            assertThatThrownBy(() -> Survivor.recover(folder, _ -> true, () -> {
                        if (--left[0] == 0) throw new Crash();
                    }))
                    .isInstanceOf(Crash.class);
            assertThatThrownBy(() -> DataFolder.open(folder)).hasMessageContaining("run `quorate recover");
            Survivor.recover(folder, _ -> true);
            assertThat(content(folder)).as("after step %d", step).isEqualTo(expected);
        }
    }

    /// The folder of the only node of a cluster with two shards, and no rows yet.
    ///
    /// @param shardCount the shards that the folder has files for
    private Path sharded(String name, int shardCount) throws IOException, UnusableStoreException {
        Path folder = temporary.resolve(name);
        var self = new NodeId(1);
        var description = new Description("n1", List.of("n1:7000"), "", 1).at(FeatureLevel.PREVIOUS);
        var founder = new Newcomer(new ProcessId(self, 1), description.running(2));
        Metadata metadata = Founding.metadata(
                Founding.formed(77, new Partitioning(4), List.of(founder), Preset.STRONG.table("default")));
        var system = new OrderedStore.Batch(List.of(), StoredMetadata.first(metadata, List.of(self)));
        try (DataFolder data = DataFolder.open(folder);
                var rows = new WaitingStore(data.rows())) {
            data.needsShards(shardCount);
            var cluster = new Standing.Belonging(77, Optional.empty(), List.of(self));
            data.standing().write(Standing.first(self).belonging(cluster));
            rows.apply(new TreeMap<>(Map.of(PartitionId.SYSTEM.code(), system)));
            rows.flush();
        }
        return folder;
    }

    private static void assertEachShardHasItsPartitions(Path folder) throws IOException, UnusableStoreException {
        assertThat(folder.resolve("FORMAT")).hasContent("quorate data 10");
        try (DataFolder data = DataFolder.open(folder);
                var first = new WaitingStore(data.rows(0));
                var second = new WaitingStore(data.rows(1))) {
            assertThat(data.shardCount()).isEqualTo(2);
            Metadata metadata = StoredMetadata.read(first.store().applied(PartitionId.SYSTEM.code()), new StoppedLog());
            assertThat(metadata.clusterId()).isNotEqualTo(77);
            assertThat(second.store().applied()).doesNotContainKey(PartitionId.SYSTEM.code());
            metadata.placements().forEach((id, _) -> {
                assertThat(first.store().applied().containsKey(id.code())).isEqualTo(metadata.shardOf(id) == 0);
                assertThat(second.store().applied().containsKey(id.code())).isEqualTo(metadata.shardOf(id) == 1);
            });
        }
    }

    /// A node may have stopped before it made the files of a shard that its metadata name.
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void allShardsAreRecoveredWhereverTheFirstAttemptIsInterrupted(int shardsWithFiles) throws Exception {
        Path whole = sharded("whole", shardsWithFiles);
        int[] steps = {0};
        Survivor.recover(whole, _ -> true, () -> steps[0]++);
        assertEachShardHasItsPartitions(whole);
        for (int step = 1; step <= steps[0]; step++) {
            Path folder = sharded("after" + step, shardsWithFiles);
            int[] left = {step};
            assertThatThrownBy(() -> Survivor.recover(folder, _ -> true, () -> {
                        if (--left[0] == 0) throw new Crash();
                    }))
                    .isInstanceOf(Crash.class);
            assertThatThrownBy(() -> DataFolder.open(folder)).hasMessageContaining("run `quorate recover");
            Survivor.recover(folder, _ -> true);
            assertEachShardHasItsPartitions(folder);
        }
    }

    @Test
    void aSurvivorWithoutTheFilesOfAShardIsRefused() throws Exception {
        Path folder = sharded("incomplete", 2);
        Files.delete(folder.resolve("shards/1/log"));
        assertThatThrownBy(() -> Survivor.recover(folder, _ -> true)).hasMessageContaining("shards/1/log is missing");
    }

    @Test
    void withoutConsentTheNodeStaysInItsCluster() throws Exception {
        Path folder = survivor("asked");
        Standing old = standing(folder);
        Path format = Files.writeString(folder.resolve("FORMAT"), "quorate data 6\n");
        List<String> said = new ArrayList<>();
        assertThat(Survivor.recover(folder, lines -> !said.addAll(lines))).isEmpty();
        assertThat(format).hasContent("quorate data 6");
        assertThat(said).anyMatch(line -> line.startsWith("table default: 64 of 64 partitions may lose"));
        assertThat(standing(folder)).isEqualTo(old);
    }

    @Test
    void foldersThatAreMissingInUseOrWithoutAClusterAreRefused() throws Exception {
        Path folder = temporary.resolve("alone");
        assertThatThrownBy(() -> Survivor.recover(folder, _ -> true)).hasMessageContaining("it has no file FORMAT");
        assertThat(folder).doesNotExist();
        try (DataFolder _ = DataFolder.open(folder)) {
            assertThatThrownBy(() -> Survivor.recover(folder, _ -> true)).hasMessageContaining("stop the node first");
        }
        assertThatThrownBy(() -> Survivor.recover(folder, _ -> true)).hasMessageContaining("belongs to no cluster");
    }
}
