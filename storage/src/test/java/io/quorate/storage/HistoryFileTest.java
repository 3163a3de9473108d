package io.quorate.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.control.bootstrap.FolderHistory;
import io.quorate.core.control.bootstrap.FolderRecord;
import io.quorate.core.control.bootstrap.Vouching;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class HistoryFileTest {
    private static final NodeId SELF = new NodeId(1);
    private static final FolderRecord FIRST = FolderRecord.start(Optional.empty(), false, new ProcessId(SELF, 1), 7)
            .seeing(new NodeId(2), new FolderHistory.Run(3, 4, 5));

    @TempDir
    private Path folder;

    @Test
    void aRenameAndNewPermissionsMakeNoCopy() throws Exception {
        new HistoryFile(Files.createDirectory(folder.resolve("one"))).write(FIRST);
        Path moved = Files.move(folder.resolve("one"), folder.resolve("two"));
        Files.setPosixFilePermissions(moved.resolve(HistoryFile.NAME), PosixFilePermissions.fromString("rw-rw----"));
        assertThat(new HistoryFile(moved).read()).contains(new HistoryFile.Found(FIRST, false));
    }

    @Test
    void anOlderVersionThatIsWrittenOverTheFileIsACopyAndWaitsForTheNodesThatItHasMet() throws Exception {
        var file = new HistoryFile(folder);
        file.write(FIRST);
        byte[] older = Files.readAllBytes(folder.resolve(HistoryFile.NAME));
        // Times of birth are as coarse as the kernel's tick.
        do {
            file.write(FIRST.advanced());
            Files.write(folder.resolve(HistoryFile.NAME), older);
        } while (!file.read().orElseThrow().isCopy());

        FolderRecord copy = FolderRecord.start(Optional.of(FIRST), true, new ProcessId(SELF, 2), 8);
        assertThat(new Vouching(copy).next(0)).isInstanceOf(Vouching.Step.Wait.class);
    }

    @Test
    void aLogThatWasWrittenMustBeThere() throws Exception {
        try (var data = DataFolder.open(folder)) {
            data.history().write(FIRST);
            data.requireLog();
            data.history().write(FIRST.advanced());
            assertThatThrownBy(data::requireLog).hasMessageContaining("are missing");
            Files.createFile(data.log().resolve("0000000000000001.log"));
            data.requireLog();
        }
    }
}
