package io.quorate.cli;

import io.quorate.storage.Backup;
import io.quorate.storage.BackupManifest;
import io.quorate.storage.Restore;
import io.quorate.storage.UnusableStoreException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `quorate restore`: creates a data folder from a backup.
@Command(
        name = "restore",
        description = {
            "Creates a data folder from a backup, a folder that the command BACKUP wrote. Every file is checked against"
                    + " its checksum.",
            "Then run: quorate start --data <data folder>."
        },
        mixinStandardHelpOptions = true)
final class RestoreCommand implements Callable<Integer> {
    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec;

    @Parameters(index = "0", paramLabel = "<backup>", description = "The folder of the backup.")
    private Path backup;

    @Parameters(
            index = "1",
            paramLabel = "<data folder>",
            description = "An empty folder, or one that does not exist yet.")
    private Path data;

    @Override
    public Integer call() throws UnusableStoreException {
        var manifest = Restore.run(backup, data);
        spec.commandLine()
                .getOut()
                .printf(
                        Locale.ROOT,
                        "restored %s keys, %,d bytes, of %s into %s%n",
                        keyCount(manifest),
                        manifest.bytes(),
                        manifest.made(),
                        data);
        for (String gap : manifest.leftOut()) {
            spec.commandLine().getOut().println("the backup is partial, it has left out " + gap);
        }
        return 0;
    }

    /// The data folder is complete even if the keys of leaderless tables cannot be counted.
    private String keyCount(BackupManifest manifest) {
        try {
            return String.format(Locale.ROOT, "%,d", Backup.keyCount(backup, manifest));
        } catch (UnusableStoreException _) {
            return String.format(Locale.ROOT, "at least %,d", manifest.applied().keyCount());
        }
    }
}
