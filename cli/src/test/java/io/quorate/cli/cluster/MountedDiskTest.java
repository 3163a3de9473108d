package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Privileged;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A file system that is cut off and mounted again.
@Tag("slow")
class MountedDiskTest {
    private static final int DISK_MEGABYTES = 16;

    /// Such a process begins with a copy of every mount, as a container or a service of systemd does.
    @Test
    void itRecoversBesideAProcessWithMountsOfItsOwn() throws IOException {
        try (var disk = Privileged.open(() -> MountedDisk.ext4(DISK_MEGABYTES))) {
            Path file = disk.folder().resolve("file");
            Files.writeString(file, "before", StandardOpenOption.CREATE, StandardOpenOption.SYNC);
            Process other = new ProcessBuilder("unshare", "--mount", "sh", "-c", "echo begun; exec cat")
                    .redirectErrorStream(true)
                    .start();
            try (var said = other.inputReader()) {
                assertThat(said.readLine()).isEqualTo("begun");

                disk.cut();
                disk.powerUp();

                Files.writeString(file, " and after", StandardOpenOption.APPEND);
                assertThat(file).hasContent("before and after");
            } finally {
                other.destroyForcibly();
            }
        }
    }
}
