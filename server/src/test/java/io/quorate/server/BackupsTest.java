package io.quorate.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.store.OrderedStore;
import io.quorate.storage.BackupManifest;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupsTest {
    /// An operator's script may move the folder away as soon as it has a manifest.
    @Test
    void aFinishedBackupIsDoneAlthoughItsKeysCannotBeCounted(@TempDir Path emptied) {
        var manifest = new BackupManifest(
                OrderedStore.Applied.NOTHING,
                Instant.EPOCH,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                true);
        assertThat(Backups.made(emptied, manifest, 0)).isEqualTo(new OrderedStore.Outcome.Done());
    }
}
