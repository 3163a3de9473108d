package io.quorate.server.backup;

import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import com.github.luben.zstd.util.Native;
import io.quorate.core.backup.Inventory;
import io.quorate.core.wire.MalformedException;
import io.quorate.server.config.S3Address;
import io.quorate.server.log.NodeLog;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A backup in S3, complete or not. All methods block.
record StoredBackup(Bucket bucket, S3Address place) {
    /// The name of the [Inventory].
    private static final String INVENTORY = "BACKUP";

    /// More than any inventory, and than an object with the longest key and value.
    private static final int BYTES_MAX = 1_100 << 20;

    /// The fastest usual level: the node serves meanwhile.
    private static final int LEVEL = 1;

    /// Most backups that an error suggests.
    private static final int NAMED_MAX = 3;

    // ---- Writing ----

    boolean isComplete() throws IOException {
        List<String> names = new ArrayList<>();
        bucket.list(place, INVENTORY, names::add);
        return names.contains(INVENTORY);
    }

    long objectCount() throws IOException {
        long[] count = {0};
        bucket.list(place, "", _ -> count[0]++);
        return count[0];
    }

    void putRows(String name, byte[] rows) throws IOException {
        loadCompression();
        try (var compressor = new ZstdCompressCtx().setLevel(LEVEL).setChecksum(true)) {
            bucket.put(place, name, compressor.compress(rows), false);
        }
    }

    /// Makes sure that the store lists every object that an inventory names. Deletes those of abandoned attempts.
    void check(Inventory inventory) throws IOException {
        Set<String> present = new HashSet<>();
        bucket.list(place, Inventory.folderOf(inventory.id()), present::add);
        for (Inventory.Copy copy : inventory.copies()) {
            for (int number = 0; number < copy.objectCount(); number++) {
                if (!present.remove(copy.object(number)))
                    throw new IOException(
                            "the store lacks " + copy.object(number) + ": have all nodes the same AWS_ENDPOINT_URL?");
            }
        }
        try {
            bucket.delete(place, List.copyOf(present));
        } catch (IOException failure) {
            NodeLog.warn("backup.not-removed", "place", place, "why", String.valueOf(failure.getMessage()));
        }
        if (isComplete()) throw new IOException("another backup was made there meanwhile; give a new path");
    }

    /// Writes the inventory. After a failure it may still arrive, so its objects must stay.
    void complete(Inventory inventory) throws IOException {
        bucket.put(place, INVENTORY, inventory.encode(), true);
    }

    /// Deletes the objects of a backup that will get no inventory.
    ///
    /// @return their number
    int giveUp(long id) throws IOException {
        return deleteAll(Inventory.folderOf(id));
    }

    /// Deletes the inventory first: what is left at any time does not look like a backup.
    void delete() throws IOException {
        bucket.delete(place, List.of(INVENTORY));
        deleteAll("");
    }

    private int deleteAll(String start) throws IOException {
        List<String> names = new ArrayList<>();
        bucket.list(place, start, names::add);
        bucket.delete(place, names);
        return names.size();
    }

    // ---- Reading ----

    /// @throws IOException if there is no complete backup
    Inventory inventory() throws IOException {
        Optional<Inventory> found = findInventory();
        if (found.isPresent()) return found.get();
        List<String> below = new ArrayList<>();
        for (String folder : bucket.folders(place).reversed()) {
            if (below.size() < NAMED_MAX && new StoredBackup(bucket, place.below(folder)).isComplete())
                below.add(place.below(folder).toString());
        }
        throw new IOException("there is no complete backup: it has no object " + INVENTORY
                + (below.isEmpty() ? "" : ". Give one of those below it, such as " + String.join(" or ", below)));
    }

    Optional<Inventory> findInventory() throws IOException {
        try {
            return bucket.get(place, INVENTORY, BYTES_MAX).map(Inventory::decode);
        } catch (MalformedException unusable) {
            throw new IOException("its object " + INVENTORY + " cannot be used: " + unusable.getMessage(), unusable);
        }
    }

    byte[] rows(String name) throws IOException {
        loadCompression();
        byte[] packed =
                bucket.get(place, name, BYTES_MAX).orElseThrow(() -> new IOException("the backup lacks " + name));
        // A stream takes memory only for the bytes that are there, whatever a damaged header claims.
        try (var in = new ZstdInputStreamNoFinalizer(new ByteArrayInputStream(packed))) {
            return in.readNBytes(BYTES_MAX);
        } catch (IOException damaged) {
            throw new IOException("the backup is damaged: " + name + ": " + damaged.getMessage(), damaged);
        }
    }

    private static void loadCompression() throws IOException {
        try {
            Native.load();
        } catch (LinkageError failure) {
            throw new IOException(
                    "zstd cannot be loaded: if the folder of temporary files has noexec, set QUORATE_JAVA_OPTS=-Djava.io.tmpdir=FOLDER",
                    failure);
        }
    }
}
