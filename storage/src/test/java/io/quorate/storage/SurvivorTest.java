package io.quorate.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.control.Metadata;
import io.quorate.core.control.PartitionId;
import io.quorate.core.control.Standing;
import io.quorate.core.lock.LockRow;
import io.quorate.core.log.StoppedLog;
import io.quorate.core.node.metadata.StoredMetadata;
import io.quorate.core.store.KeptRows;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

    @Test
    void withoutConsentTheNodeStaysInItsCluster() throws Exception {
        Path folder = survivor("asked");
        Standing old = standing(folder);
        List<String> said = new ArrayList<>();
        assertThat(Survivor.recover(folder, lines -> !said.addAll(lines))).isEmpty();
        assertThat(said).anyMatch(line -> line.startsWith("table default: 64 of 64 partitions may lose"));
        assertThat(standing(folder)).isEqualTo(old);
        assertThat(folder.resolve("FORMAT")).hasContent("quorate data 6");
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
