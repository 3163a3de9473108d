package io.quorate.cli.migration;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The keys that imports have copied on one [Way]. A later import finds among them those that the source has dropped.
///
/// Each way has a folder of its own, with the files `way`, `keys` and `lock`, and `scratch/` during a review.
///
/// A key is entered before it is copied, so an interruption loses none. The target may therefore hold the value of any
/// of a key's entries, until a review keeps the last.
final class Ledger implements AutoCloseable {
    private static final String WAY = "way";
    private static final String KEYS = "keys";

    /// The state of a key at the source.
    enum Presence {
        THERE,
        DROPPED,
        /// The key's slot belongs to another node of a Redis Cluster, which is another source.
        MOVED
    }

    /// The questions of a review, each about some keys.
    interface Judge {
        /// For each key, whether the source still has it.
        List<Presence> atSource(List<String> keys) throws IOException;

        /// Deals with keys that the source has dropped.
        ///
        /// @param dropped for each key, the values that it may have from this source alone
        /// @return the keys that are still at the target with one of these values
        List<Copied> remaining(List<List<Copied>> dropped) throws IOException;
    }

    /// Most keys in one question.
    private static final int KEYS_AT_ONCE = 1_000;

    private final Path folder;
    private final Way way;
    private final Way former;
    private final boolean isNew;
    private final FileChannel lock;
    private CopiedFile file;

    private Ledger(Path folder, Way way, FileChannel lock) throws IOException {
        this.folder = folder;
        this.way = way;
        this.lock = lock;
        Path keys = folder.resolve(KEYS);
        isNew = !Files.exists(folder.resolve(WAY));
        try (var channel = FileChannel.open(keys, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.truncate(CopiedFile.read(keys, _ -> {}));
        }
        if (isNew) way.write(folder.resolve(WAY));
        former = Way.read(folder.resolve(WAY));
        file = new CopiedFile(keys);
    }

    /// Makes the folder of all ledgers, for its owner alone: the names of keys may be confidential.
    ///
    /// @throws IOException if the folder cannot be written
    static void prepare(Path all) throws IOException {
        Files.createDirectories(
                all, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        if (!Files.isWritable(all)) throw new AccessDeniedException(all.toString());
    }

    /// The ways that have ledgers, by their folders.
    static SortedMap<Path, Way> ways(Path all) throws IOException {
        SortedMap<Path, Way> ways = new TreeMap<>();
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(all)) {
            for (Path each : folders) if (Files.exists(each.resolve(WAY))) ways.put(each, Way.read(each.resolve(WAY)));
        }
        return ways;
    }

    /// Opens the ledger of a way, or begins one.
    ///
    /// @param all the folder of all ledgers
    /// @throws MigrationException if another import uses the ledger
    static Ledger open(Path all, Way way) throws IOException {
        Path folder = all.resolve(
                HexFormat.of().toHexDigits(new Digest().add(way.toString()).take()));
        for (var each : ways(all).entrySet()) {
            if (each.getValue().from().is(way.from()) && each.getValue().to().is(way.to())) folder = each.getKey();
        }
        Files.createDirectories(folder);
        var lock = FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (lock.tryLock() != null) return new Ledger(folder, way, lock);
            throw new MigrationException("another import copies from "
                    + way.from().address() + " to " + way.to().address() + ": wait until it has ended");
        } catch (IOException failure) {
            lock.close();
            throw failure;
        }
    }

    /// True if no earlier import on this way is known.
    boolean isNew() {
        return isNew;
    }

    /// True if the source may be another server at the former address: its identity differs, and it has none of the
    /// keys. To be asked before keys are added.
    boolean isOfStranger(Judge judge) throws IOException {
        if (former.from().identity().equals(way.from().identity())) return false;
        List<String> keys = new ArrayList<>();
        boolean[] isKnown = {false};
        long bytes = CopiedFile.read(folder.resolve(KEYS), copied -> {
            if (isKnown[0]) return;
            keys.add(copied.key());
            if (keys.size() < KEYS_AT_ONCE) return;
            isKnown[0] = judge.atSource(keys).contains(Presence.THERE);
            keys.clear();
        });
        return bytes > 0 && !isKnown[0] && !judge.atSource(keys).contains(Presence.THERE);
    }

    /// Enters keys. They survive the end of this process.
    void add(List<Copied> keys) throws MigrationException {
        try {
            for (Copied copied : keys) file.add(copied);
            file.flush();
        } catch (IOException failure) {
            throw new MigrationException(folder + " cannot be written: " + failure.getMessage(), failure);
        }
    }

    /// Has all keys judged, and keeps one entry for each that is still at the source or remains at the target.
    void review(Judge judge) throws IOException {
        Path scratch = Files.createDirectories(folder.resolve("scratch"));
        empty(scratch);
        Path next = scratch.resolve(KEYS);
        Path dropped = scratch.resolve("dropped");
        try (var kept = new CopiedFile(next)) {
            try (var missing = new CopiedFile(dropped)) {
                inBatches(folder.resolve(KEYS), List.of(), scratch, groups -> sort(groups, judge, kept, missing));
            }
            inBatches(dropped, foreign(), scratch, groups -> {
                List<List<Copied>> alone = groups.stream()
                        .map(Ledger::ownOnly)
                        .filter(values -> !values.isEmpty())
                        .toList();
                for (Copied copied : judge.remaining(alone)) kept.add(copied);
            });
        }
        try (var channel = FileChannel.open(next, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
        file.close();
        Files.move(next, folder.resolve(KEYS), StandardCopyOption.ATOMIC_MOVE);
        file = new CopiedFile(folder.resolve(KEYS));
        way.write(folder.resolve(WAY));
        empty(scratch);
    }

    private static void sort(List<CopiedFile.Group> groups, Judge judge, CopiedFile kept, CopiedFile missing)
            throws IOException {
        List<Presence> presences = judge.atSource(
                groups.stream().map(group -> group.own().getFirst().key()).toList());
        for (int i = 0; i < groups.size(); i++) {
            List<Copied> values = groups.get(i).own();
            if (presences.get(i) == Presence.THERE) kept.add(values.getLast());
            if (presences.get(i) != Presence.DROPPED) continue;
            for (Copied value : values) missing.add(value);
        }
    }

    /// A value that was also copied from another source is that source's from now on.
    private static List<Copied> ownOnly(CopiedFile.Group group) {
        return group.own().stream()
                .filter(own -> group.foreign().stream().noneMatch(other -> other.digest() == own.digest()))
                .toList();
    }

    /// The keys that other sources have brought to the same target.
    private List<Path> foreign() throws IOException {
        return ways(folder.resolve("..").normalize()).entrySet().stream()
                .filter(each -> each.getValue().to().is(way.to())
                        && !each.getValue().from().is(way.from()))
                .map(each -> each.getKey().resolve(KEYS))
                .toList();
    }

    private static void inBatches(
            Path own, List<Path> foreign, Path scratch, CopiedFile.Reader<List<CopiedFile.Group>> reader)
            throws IOException {
        CopiedFile.group(own, foreign, scratch, groups -> {
            for (int from = 0; from < groups.size(); from += KEYS_AT_ONCE) {
                reader.take(groups.subList(from, Math.min(groups.size(), from + KEYS_AT_ONCE)));
            }
        });
    }

    private static void empty(Path scratch) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(scratch)) {
            for (Path each : files) Files.delete(each);
        }
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            file.close();
        }
    }
}
