package io.quorate.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.Skips;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeFolderTest {
    @TempDir
    private Path folder;

    private static int run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command).inheritIO().start().waitFor();
    }

    @Test
    void theFolderOfTemporaryFilesIsTakenIfItCan() throws Exception {
        assertThat(NativeFolder.find(folder, folder.resolve("data"))).isEqualTo(folder);
        assertThat(folder).isEmptyDirectory();
    }

    @Tag("slow")
    @Test
    void elseTheDataFolder() throws Exception {
        Skips.unless(Files.getAttribute(folder, "unix:uid").equals(0), "root, to mount");
        Path noexec = Files.createDirectory(folder.resolve("tmp"));
        assertThat(run("mount", "-t", "tmpfs", "-o", "noexec,size=1m", "tmpfs", noexec.toString()))
                .isZero();
        try {
            Path data = folder.resolve("data");
            assertThat(NativeFolder.find(noexec, data)).isEqualTo(data);
            assertThatThrownBy(() -> NativeFolder.find(noexec, noexec.resolve("data")))
                    .isInstanceOf(UnusableStoreException.class)
                    .hasMessageContaining("noexec")
                    .hasMessageContaining("-Djava.io.tmpdir=");
        } finally {
            assertThat(run("umount", noexec.toString())).isZero();
        }
    }
}
