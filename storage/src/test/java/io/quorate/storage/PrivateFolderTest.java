package io.quorate.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateFolderTest {
    @TempDir
    private Path folder;

    private static Path with(String permissions, Path path) throws IOException {
        return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
    }

    static String permissions(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    void aDataFolderOfAnEarlierReleaseIsClosedWithItsFilesButNotWhatItLinksTo() throws Exception {
        Path data = folder.resolve("data");
        DataFolder.open(data).close();
        with("rwxr-xr-x", data);
        Path segment = with("rw-r--r--", Files.createFile(data.resolve("log/segment")));
        Path elsewhere = with("rw-r--r--", Files.createFile(folder.resolve("elsewhere")));
        Files.createSymbolicLink(data.resolve("link"), elsewhere);
        DataFolder.open(data).close();
        assertThat(permissions(data)).isEqualTo("rwx------");
        assertThat(permissions(segment)).isEqualTo("rw-------");
        assertThat(permissions(elsewhere)).isEqualTo("rw-r--r--");
    }

    @Test
    void aGroupThatTheOperatorHasLetInStaysIn() throws Exception {
        Path data = with("rwxr-x---", Files.createDirectory(folder.resolve("data")));
        DataFolder.open(data).close();
        assertThat(permissions(data)).isEqualTo("rwxr-x---");
    }

    @Test
    void aFolderThatIsNotQuoratesIsLeftAsItIs() throws Exception {
        Path foreign = with("rwxr-xr-x", Files.createDirectory(folder.resolve("foreign")));
        Files.createFile(foreign.resolve("mine"));
        assertThatThrownBy(() -> DataFolder.open(foreign)).isInstanceOf(UnusableStoreException.class);
        assertThat(permissions(foreign)).isEqualTo("rwxr-xr-x");
    }
}
