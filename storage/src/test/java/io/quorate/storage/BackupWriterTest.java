package io.quorate.storage;

import static io.quorate.storage.StoreDriver.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.WriteSet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupWriterTest {
    private static final OrderedStore.Outcome DONE = new OrderedStore.Outcome.Done();

    @TempDir
    private Path temporary;

    private static OrderedStore.Batch rows(long count, WriteSet.Change... changes) {
        return new OrderedStore.Batch(
                List.of(new WriteSet(0, 0, 0, List.of(changes))), new OrderedStore.Applied(1, count, 0, 7));
    }

    @Test
    void whatIsWrittenIsABackupLikeAnyOther() throws UnusableStoreException, IOException {
        Path backup = temporary.resolve("backup");
        try (var writer = BackupWriter.begin(backup, 0)) {
            assertThat(writer.write(rows(1, put("a", new byte[1000])))).isEqualTo(DONE);
            assertThat(writer.write(rows(2, put("b", new byte[1000])))).isEqualTo(DONE);
            assertThat(backup).doesNotExist();
            writer.finish(Backup.Extras.NONE, List.of());
        }
        assertThat(temporary).isDirectoryNotContaining("glob:**.incomplete");
        assertThat(backup.toFile().list()).containsExactlyInAnyOrder("BACKUP", "rows");
        Path restored = temporary.resolve("restored");
        assertThat(Restore.run(backup, restored).applied()).isEqualTo(new OrderedStore.Applied(1, 2, 0, 7));
        try (var driver = new StoreDriver(restored.resolve("rows"))) {
            assertThat(driver.read("b")).hasSize(1000);
        }
    }

    @Test
    void nothingIsLeftOfOneThatIsGivenUp() throws UnusableStoreException, IOException {
        try (var writer = BackupWriter.begin(temporary.resolve("backup"), 0)) {
            writer.write(rows(1, put("a", new byte[1000])));
        }
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void nobodyElseWritesToTheSameFolderMeanwhile() throws UnusableStoreException, IOException {
        Path backup = temporary.resolve("backup");
        try (var writer = BackupWriter.begin(backup, 0)) {
            assertThatExceptionOfType(UnusableStoreException.class)
                    .isThrownBy(() -> BackupWriter.begin(backup, 0))
                    .withMessage("no backup was made in " + backup + ": process "
                            + ProcessHandle.current().pid() + " is making one there now; wait, or give a new folder");
            assertThat(writer.write(rows(1, put("a", new byte[1])))).isEqualTo(DONE);
            writer.finish(Backup.Extras.NONE, List.of());
        }
        assertThat(Restore.run(backup, temporary.resolve("restored")).applied().keyCount())
                .isEqualTo(1);
    }

    @Test
    void roomIsLeftForTheNode() throws UnusableStoreException, IOException {
        try (var writer = BackupWriter.begin(temporary.resolve("backup"), Long.MAX_VALUE)) {
            assertThat(writer.write(rows(1, put("a", new byte[1])))).isInstanceOf(OrderedStore.Outcome.NoSpace.class);
        }
    }
}
