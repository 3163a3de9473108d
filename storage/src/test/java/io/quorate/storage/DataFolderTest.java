package io.quorate.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataFolderTest {
    @TempDir
    private Path temp;

    @Test
    void aFolderThatIsNotThereIsMade() throws Exception {
        Path folder = temp.resolve("a/b");
        try (var opened = DataFolder.open(folder)) {
            assertThat(opened.log()).isEmptyDirectory();
            assertThat(opened.rows()).isEmptyDirectory();
        }
        assertThat(folder.resolve("FORMAT")).hasContent("quorate data 10");
    }

    @Test
    void aFolderIsOpenedAgainWithWhatItHolds() throws Exception {
        try (var opened = DataFolder.open(temp)) {
            Files.writeString(opened.log().resolve("segment"), "x");
        }
        try (var opened = DataFolder.open(temp)) {
            assertThat(opened.log().resolve("segment")).hasContent("x");
        }
    }

    @Test
    void theRootOfAFileSystemWillDo() throws Exception {
        Files.createDirectory(temp.resolve("lost+found"));

        DataFolder.open(temp).close();
    }

    @Test
    void aFirstStartThatWasCutDownIsNoObstacle() throws Exception {
        Files.writeString(temp.resolve("LOCK"), "123\n");
        Files.writeString(temp.resolve("FORMAT.new"), "quor");
        Files.writeString(temp.resolve("SHARDS"), "1\n");

        DataFolder.open(temp).close();

        assertThat(temp.resolve("FORMAT")).hasContent("quorate data 10");
    }

    @Test
    void aSecondUserIsRefused() throws Exception {
        try (var _ = DataFolder.open(temp)) {
            refused("is in use by process " + ProcessHandle.current().pid(), "stop that one");
        }
        DataFolder.open(temp).close();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 6, 7})
    void anOldFolderGetsTheCurrentFormatAndItsNumberOfShards(int format) throws Exception {
        Files.writeString(temp.resolve("FORMAT"), "quorate data " + format + "\n");

        try (DataFolder folder = DataFolder.open(temp)) {
            folder.requireShards();
            assertThat(folder.log(0)).isEqualTo(folder.log());
        }
        assertThat(temp.resolve("FORMAT")).hasContent("quorate data 10");
        assertThat(temp.resolve("SHARDS")).hasContent("1");
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 9, 10})
    void aLostNumberOfShardsIsNotMadeUp(int format) throws Exception {
        Files.writeString(temp.resolve("FORMAT"), "quorate data " + format + "\n");

        try (DataFolder folder = DataFolder.open(temp)) {
            assertThatThrownBy(folder::requireShards).hasMessageContaining("SHARDS is missing");
        }
        assertThat(temp.resolve("FORMAT")).hasContent("quorate data " + format);
    }

    @Test
    void aFolderWithSeveralShardsSaysSoWhateverFollows() throws Exception {
        try (DataFolder folder = DataFolder.open(temp)) {
            folder.needsShards(3);
            folder.needsShards(2);
        }
        try (DataFolder folder = DataFolder.open(temp)) {
            folder.requireShards();
            assertThat(folder.shardCount()).isEqualTo(3);
        }
        assertThat(temp.resolve("FORMAT")).hasContent("quorate data 10");
        assertThat(temp.resolve("shards/2/log")).isEmptyDirectory();
        assertThat(temp.resolve("shards/2/rows")).isDirectory();
    }

    @Test
    void aDamagedNumberOfShardsIsRefused() throws Exception {
        try (DataFolder folder = DataFolder.open(temp)) {
            for (String count : new String[] {"", "0", "65", "two", "\0\0"}) {
                Path file = Files.writeString(temp.resolve("SHARDS"), count);

                assertThatThrownBy(folder::shardCount).hasMessageContaining(file + " is damaged: write into it");
            }
        }
    }

    @Test
    void aMissingFolderOfAShardIsRefused() throws Exception {
        try (DataFolder folder = DataFolder.open(temp)) {
            folder.needsShards(3);
            Path away = temp.resolve("away");
            for (Path part :
                    new Path[] {folder.log(1), folder.rows(2), folder.rows(1).resolve("SHARD"), temp.resolve("SHARDS")
                    }) {
                Files.move(part, away);
                assertThatThrownBy(folder::requireShards)
                        .isInstanceOf(UnusableStoreException.class)
                        .hasMessageContaining(part + " is missing")
                        .hasMessageContaining("put it back");
                Files.move(away, part);
            }
        }
    }

    @Test
    void onlyTheEndOfAnUpgradeGivesAFolderAFormatThatTheLastReleaseRefuses() throws Exception {
        try (DataFolder folder = DataFolder.open(temp)) {
            assertThat(folder.isUpgraded()).isFalse();
            folder.finishUpgrade();
        }
        try (DataFolder folder = DataFolder.open(temp)) {
            assertThat(folder.isUpgraded()).isTrue();
        }
        assertThat(temp.resolve("FORMAT")).hasContent("quorate data 11");
    }

    @Test
    void aNewerVersionIsRefused() throws Exception {
        Files.writeString(temp.resolve("FORMAT"), "quorate data 12\n");

        refused(
                "says format 12, and this program knows 3 to 11",
                "start the version of Quorate that wrote the folder, or a later one");
    }

    @Test
    void anOlderVersionIsRefused() throws Exception {
        Files.writeString(temp.resolve("FORMAT"), "quorate data 1\n");

        refused("says format 1, and this program knows 3 to 11", "start the version of Quorate that wrote the folder");
    }

    @Test
    void anUnknownFormatIsRefused() throws Exception {
        for (String format : new String[] {"", "quorate data", "quorate data x", "rocksdb 1", "\0\0\0\0"}) {
            Files.writeString(temp.resolve("FORMAT"), format);

            refused("does not say what it should", "restore a backup");
        }
    }

    @Test
    void aFolderOfSomebodyElseIsRefusedAndNotTouched() throws Exception {
        Files.writeString(temp.resolve("thesis.tex"), "x");

        refused("holds thesis.tex but no file FORMAT", "give an empty folder");
        assertThat(temp).isDirectoryContaining(path -> path.endsWith("thesis.tex"));
        assertThat(temp.resolve("LOCK")).doesNotExist();
    }

    @Test
    void aFileInPlaceOfAFolderIsRefused() throws Exception {
        Path file = Files.writeString(temp.resolve("file"), "x");

        assertThatThrownBy(() -> DataFolder.open(file))
                .isInstanceOf(UnusableStoreException.class)
                .hasMessageContaining(file + " cannot be made");
    }

    private void refused(String what, String wayOut) {
        assertThatThrownBy(() -> DataFolder.open(temp))
                .isInstanceOf(UnusableStoreException.class)
                .hasMessageContaining(temp.toString())
                .hasMessageContaining(what)
                .hasMessageContaining(wayOut)
                .extracting(Throwable::getMessage)
                .asString()
                .doesNotContain("\n");
    }
}
