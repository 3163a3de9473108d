package io.quorate.cli;

import io.quorate.cli.terminal.BaseCommand;
import io.quorate.core.backup.Inventory;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.server.backup.S3Restore;
import io.quorate.server.config.S3Address;
import io.quorate.storage.Backup;
import io.quorate.storage.BackupManifest;
import io.quorate.storage.Restore;
import io.quorate.storage.UnusableStoreException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `quorate restore`: creates a data folder from a backup.
@Command(
        name = "restore",
        description = {
            "Creates a data folder from a backup that the command BACKUP wrote. Everything is checked against its checksum.",
            "Then run: quorate start --data <data folder>.",
            "To spread a cluster's backup in S3 over new nodes instead, start each with --restore s3://bucket/path."
        })
final class RestoreCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "<backup>", description = "The folder of the backup, or s3://bucket/path.")
    private String backup;

    @Parameters(
            index = "1",
            paramLabel = "<data folder>",
            description = "An empty folder, or one that does not exist yet.")
    private Path data;

    @Override
    public Integer call() throws UnusableStoreException {
        if (S3Address.isMeant(backup)) {
            S3Address address = parsed(backup + " ", () -> S3Address.parse(backup));
            S3Restore.Restored restored = S3Restore.toSingleNode(address, data);
            Inventory inventory = restored.inventory();
            boolean hasUncounted = inventory.copies().stream()
                    .anyMatch(copy -> PartitionId.of(copy.partition()).isLeaderless() && copy.bytes() > 0);
            report(
                    String.format(Locale.ROOT, hasUncounted ? "at least %,d" : "%,d", restored.keyCount()),
                    inventory.bytes(),
                    Instant.ofEpochMilli(inventory.madeMillis()),
                    inventory.leftOut());
        } else {
            var manifest = Restore.run(Path.of(backup), data);
            report(keyCount(manifest), manifest.bytes(), manifest.made(), manifest.leftOut());
        }
        return 0;
    }

    private void report(String keyCount, long bytes, Instant made, List<String> leftOut) {
        var out = out();
        out.printf(Locale.ROOT, "restored %s keys, %,d bytes, of %s into %s%n", keyCount, bytes, made, data);
        for (String gap : leftOut) out.println("the backup is partial, it has left out " + gap);
    }

    /// The data folder is complete even if the keys of leaderless tables cannot be counted.
    private String keyCount(BackupManifest manifest) {
        try {
            return String.format(Locale.ROOT, "%,d", Backup.keyCount(Path.of(backup), manifest));
        } catch (UnusableStoreException _) {
            return String.format(Locale.ROOT, "at least %,d", manifest.applied().keyCount());
        }
    }
}
