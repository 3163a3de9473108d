package io.quorate.cli.migration;

import io.quorate.server.client.RespClient;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// The keys that a replay has written or may have written. They are deleted when it begins anew, and when the source
/// flushes a database; no other key of the target ever is.
final class KeyJournal implements Closeable {
    private static final int KEYS_AT_ONCE = 1_000;

    /// The latest keys are remembered, so that a busy one is entered once.
    private static final int RECENT_MAX = 1 << 16;

    private static final int RECENT_BYTES_MAX = 256;

    interface Reader {
        /// @param database that of the source
        void take(int database, List<String> keys) throws IOException;
    }

    private final Path path;
    private final Set<Copied> recent = new HashSet<>();
    private KeyFilter filter = new KeyFilter();
    private CopiedFile file;

    KeyJournal(Path path) throws IOException {
        this.path = path;
        try (var channel = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.truncate(CopiedFile.read(path, entry -> filter.add(entry.digest() + ":" + entry.key())));
        }
        file = new CopiedFile(path);
    }

    /// Enters a key, which survives this process after the next [#flush].
    void add(int database, String key) throws IOException {
        var entry = new Copied(key, database, 0);
        if (recent.size() == RECENT_MAX) recent.clear();
        if (key.length() > RECENT_BYTES_MAX || recent.add(entry)) file.add(entry);
        filter.add(database + ":" + key);
    }

    /// False if a key was certainly never entered.
    boolean mayHave(int database, String key) {
        return filter.mayHave(database + ":" + key);
    }

    /// The share that a source lacks of those of these keys that the target has, from 0 to 1.
    double shareGoneFrom(RespClient source, Targets targets) throws IOException {
        var gone = new IntSummaryStatistics();
        forEach((database, keys) -> {
            List<String[]> requests =
                    keys.stream().map(key -> new String[] {"EXISTS", key}).toList();
            source.ask("SELECT", "" + database);
            List<@Nullable Object> there = Comparison.ask(source, requests);
            List<@Nullable Object> here = targets.of(database).askAll(requests);
            for (int i = 0; i < keys.size(); i++) {
                if (there.get(i) instanceof RespClient.Refused(String why) && why.startsWith("CLUSTERDOWN"))
                    throw new IOException(why);
                if (Long.valueOf(1).equals(here.get(i)))
                    gone.accept(Long.valueOf(1).equals(there.get(i)) ? 0 : 1);
            }
        });
        return gone.getAverage();
    }

    void flush() throws IOException {
        file.flush();
    }

    /// Reads all keys, some of them several times.
    void forEach(Reader reader) throws IOException {
        flush();
        Map<Integer, List<String>> batches = new TreeMap<>();
        CopiedFile.read(path, entry -> {
            List<String> keys = batches.computeIfAbsent((int) entry.digest(), _ -> new ArrayList<>());
            keys.add(entry.key());
            if (keys.size() < KEYS_AT_ONCE) return;
            reader.take((int) entry.digest(), keys);
            keys.clear();
        });
        for (var batch : batches.entrySet())
            if (!batch.getValue().isEmpty()) reader.take(batch.getKey(), batch.getValue());
    }

    /// Deletes the keys of some of the source's databases at the target.
    void erase(Targets targets, IntPredicate databases) throws IOException {
        forEach((database, keys) -> {
            if (databases.test(database))
                targets.of(database)
                        .askAll(keys.stream()
                                .map(key -> new String[] {"DEL", key})
                                .toList());
        });
    }

    void clear() throws IOException {
        delete();
        recent.clear();
        filter = new KeyFilter();
        file = new CopiedFile(path);
    }

    void delete() throws IOException {
        close();
        Files.deleteIfExists(path);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
