package io.quorate.storage;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.Status;

/// Verifies the checksums of the store's files in turn, so that damage is found before another copy is lost.
final class Scrub {
    private final RocksDB db;

    /// The name of the last file that was verified. Names grow with the age of the store.
    private String last = "";

    /// The name of the newest file in this pass. Files that are written meanwhile must not keep it from ending.
    private String end = "";

    private long creditBytes;
    private volatile @Nullable String damage;

    Scrub(RocksDB db) {
        this.db = db;
    }

    Optional<String> damage() {
        return Optional.ofNullable(damage);
    }

    /// Takes a failure of a read or a write, which may have met damage. Any thread may call.
    void note(RocksDBException failure) {
        Status status = failure.getStatus();
        if (status != null && status.getCode() == Status.Code.Corruption) found(failure);
    }

    private void found(RocksDBException failure) {
        if (damage == null) damage = String.valueOf(failure.getMessage());
    }

    /// Verifies the next file, unless the last ones have used up the rate. To be called once a second. Blocks.
    void step(long bytesASecond) {
        creditBytes = Math.min(bytesASecond, creditBytes + bytesASecond);
        if (creditBytes <= 0 || damage != null) return;
        SortedMap<String, LiveFileMetaData> files = files();
        if (files.isEmpty()) return;
        SortedMap<String, LiveFileMetaData> left = files.tailMap(last + '\0');
        if (left.isEmpty() || left.firstKey().compareTo(end) > 0) {
            left = files;
            end = files.lastKey();
        }
        last = left.firstKey();
        LiveFileMetaData file = left.firstEntry().getValue();
        creditBytes -= file.size();
        verify(file);
    }

    private void verify(LiveFileMetaData file) {
        try (var options = new Options();
                var reader = new SstFileReader(options)) {
            reader.open(file.path() + file.fileName());
            reader.verifyChecksum();
        } catch (RocksDBException failure) {
            // A compaction may have replaced the file. A lack of file descriptors is no damage either.
            if (!files().containsKey(file.fileName())) return;
            boolean isUnreadable = String.valueOf(failure.getMessage()).contains("Input/output error");
            if (isUnreadable || Files.notExists(Path.of(file.path() + file.fileName()))) found(failure);
            else note(failure);
        }
    }

    private SortedMap<String, LiveFileMetaData> files() {
        SortedMap<String, LiveFileMetaData> files = new TreeMap<>();
        for (LiveFileMetaData file : db.getLiveFilesMetaData()) files.put(file.fileName(), file);
        return files;
    }
}
