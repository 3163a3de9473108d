package io.quorate.cli.migration;

import io.quorate.core.store.RowKey;
import io.quorate.server.client.RespClient;
import io.quorate.server.process.WorkFolder;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Records how imports have left each key of a target. A key that is in another state was written or deleted by
/// a client.
///
/// All sources and all ways in share the ledger of a target. A write is announced with [#expect] and recorded
/// with [#confirm]. After an interruption in between, the [Receipts] tell whether it was applied.
///
/// ```
/// imported-keys/to-ID/          names, life, lock, and the files of a MappedTable
/// imported-keys/to-ID/from-ID/  names, processes, lock, and the KeyJournal of the scans
/// ```
final class Ledger implements AutoCloseable {
    /// Stands for the database of the libraries of functions.
    static final int LIBRARIES = -1;

    // The columns of a key's row. A row of zeros says that the key is absent.
    private static final int STATE = 0;
    private static final int EXPECTED = 1;
    private static final int LASTING = 2;
    private static final int DEADLINE = 3;
    private static final int FIELD_DEADLINE = 4;
    private static final int SOURCE = 5;
    private static final int COLUMN_COUNT = 6;

    private static final long UNKNOWN = state(Content.UNKNOWN);
    private static final String NAMES = "names";

    private final Job job;
    private final MappedTable table;
    private final Receipts receipts;
    private final Path ofSource;
    private final long source;
    private final boolean wasEmpty;

    private Ledger(Job job, Path folder, Path ofSource, boolean wasEmpty, int home) {
        this.job = job;
        this.ofSource = ofSource;
        this.wasEmpty = wasEmpty;
        table = new MappedTable(folder, COLUMN_COUNT);
        receipts = new Receipts(this, String.valueOf(folder.getFileName()), home);
        source = new Digest().add(String.valueOf(ofSource.getFileName())).take();
    }

    /// Opens the ledger of a job's target. It begins anew if the target is empty because it is new or was
    /// flushed.
    ///
    /// @param sourceNames the addresses and identities of the source, any of which a later import recognizes
    static Ledger open(Job job, List<String> sourceNames) throws IOException {
        String identity;
        String life;
        boolean isEmpty;
        int home;
        try (RespClient target = job.to().connect(0)) {
            identity = Master.identityIn(target.ask("INFO") instanceof String about ? about : "");
            String calls = target.ask("INFO", "commandstats") instanceof String text ? text : "";
            life = identity + Master.find(calls, "cmdstat_flushall") + Master.find(calls, "cmdstat_flushdb");
            isEmpty = isEmpty(target);
            home = Receipts.homeAt(target::ask);
        }
        if (!identity.isEmpty() && sourceNames.contains(identity))
            throw new MigrationException("the source and " + job.to() + " are the same server");
        Path all = writable(job);
        Ledger ledger;
        try (var lock = FileChannel.open(all.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            Path folder = folderOf(all, "to-", List.of(job.to().address(), identity));
            Path lived = folder.resolve("life");
            if (isEmpty && Files.exists(lived) && !Files.readString(lived).equals(life)) {
                WorkFolder.delete(folder);
                folder = folderOf(all, "to-", List.of(job.to().address(), identity));
            }
            Files.writeString(folder.resolve("life"), life);
            ledger = new Ledger(job, folder, folderOf(folder, "from-", sourceNames), isEmpty, home);
        }
        if (!isEmpty) ledger.settle();
        return ledger;
    }

    private void settle() throws IOException {
        try (var target = new Target(job.to(), 0)) {
            receipts.settle(target);
        }
    }

    private static boolean isEmpty(RespClient target) throws IOException {
        for (int database = 0; database < RowKey.DATABASES_MAX; database++) {
            if (database > 0 && target.ask("SELECT", "" + database) instanceof RespClient.Refused) break;
            if (!Long.valueOf(0).equals(target.ask("DBSIZE"))) return false;
        }
        return true;
    }

    /// The folder of all ledgers, or a temporary one. A later run then treats all keys as those of clients.
    private static Path writable(Job job) throws IOException {
        Path all = job.state().toAbsolutePath().resolveSibling("imported-keys");
        try {
            prepare(all);
            return all;
        } catch (IOException _) {
            Path other = Files.createTempDirectory("imported-keys");
            job.out()
                    .println(all + " cannot be written, so a later run will not know what this one has copied: give"
                            + " --state a name in a writable folder. This run uses " + other);
            return other;
        }
    }

    /// Makes a folder for its owner alone: the names of keys may be confidential.
    ///
    /// @throws IOException if the folder cannot be written
    static void prepare(Path folder) throws IOException {
        Files.createDirectories(
                folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        if (!Files.isWritable(folder)) throw new AccessDeniedException(folder.toString());
    }

    /// The folder of a server, found by any of its names: its identity changes with a restart, and it may have
    /// several addresses.
    private static Path folderOf(Path parent, String prefix, List<String> names) throws IOException {
        SortedSet<String> all = new TreeSet<>(names);
        all.remove("");
        Path found = parent.resolve(prefix + UUID.randomUUID());
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(parent, prefix + "*")) {
            for (Path each : folders) {
                List<String> known =
                        Files.exists(each.resolve(NAMES)) ? Files.readAllLines(each.resolve(NAMES)) : List.of();
                if (Collections.disjoint(known, all)) continue;
                found = each;
                all.removeAll(known);
                break;
            }
        }
        Files.write(
                Files.createDirectories(found).resolve(NAMES),
                all,
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        return found;
    }

    /// The folder for the files of this source.
    Path folder() {
        return ofSource;
    }

    /// True if the target had no keys when the ledger was opened.
    boolean wasEmpty() {
        return wasEmpty;
    }

    Receipts receipts() {
        return receipts;
    }

    /// The number that stands for this source.
    long source() {
        return source;
    }

    boolean isOverwriting() {
        return job.isOverwriting();
    }

    /// True if an import has left a value under a key, or may have. All databases are those of the source.
    boolean hasValue(int database, String key) throws IOException {
        MemorySegment row = table.find(rowOf(database, key), false);
        return get(row, STATE) != 0 || get(row, EXPECTED) != 0;
    }

    /// True if this source was the last one to write or delete a key, or may have been.
    boolean isFromSource(int database, String key) throws IOException {
        MemorySegment row = table.find(rowOf(database, key), false);
        return get(row, SOURCE) == source || get(row, STATE) != get(row, EXPECTED);
    }

    /// True if the state of a key is not certain, because a write was interrupted or not read back.
    boolean isOpen(int database, String key) throws IOException {
        MemorySegment row = table.find(rowOf(database, key), false);
        return get(row, STATE) != get(row, EXPECTED) || get(row, EXPECTED) == UNKNOWN;
    }

    /// True if the import has written a key without learning the result.
    boolean isUnknown(int database, String key) throws IOException {
        return get(table.find(rowOf(database, key), false), EXPECTED) == UNKNOWN;
    }

    /// True if a key is as an import has left it, apart from expiry. A key that no import has written is
    /// untouched if it is absent. An unknown state counts as untouched only for a job that overwrites.
    boolean isUntouched(int database, String key, Content here) throws IOException {
        MemorySegment row = table.find(rowOf(database, key), false);
        long state = state(here);
        if (get(row, EXPECTED) == UNKNOWN) return job.isOverwriting();
        if (state == get(row, STATE) || state == get(row, EXPECTED)) return true;
        if (get(row, STATE) == 0) return false;
        long soonMillis = System.currentTimeMillis() + Expiry.CLOCK_ERROR_MILLIS_MAX;
        long deadlineMillis = get(row, DEADLINE);
        boolean hasLostFields = get(row, FIELD_DEADLINE) <= soonMillis;
        if (here.isAbsent()) return hasLostFields || deadlineMillis >= 0 && deadlineMillis <= soonMillis;
        return hasLostFields && here.lasting() == get(row, LASTING) && here.deadlineMillis() == deadlineMillis;
    }

    /// True if the import may write or delete a key. The state of an untouched key is recorded.
    boolean mayReplace(int database, String key, Content here) throws IOException {
        if (!isUntouched(database, key, here)) return job.isOverwriting();
        if (!here.isAbsent() || hasValue(database, key)) confirm(database, key, here);
        return true;
    }

    /// Announces a write.
    void expect(int database, String key, Content next) throws IOException {
        set(row(database, key), EXPECTED, state(next));
    }

    /// Takes back the announcement of a write that was not applied.
    void cancel(int database, String key) throws IOException {
        MemorySegment row = row(database, key);
        set(row, EXPECTED, get(row, STATE));
    }

    /// Records the state in which the import leaves a key.
    void confirm(int database, String key, Content now) throws IOException {
        confirm(rowOf(database, key), now, source);
    }

    /// True if the write of a state was announced, and is neither confirmed nor cancelled.
    ///
    /// @param name as of [#rowOf]
    boolean expects(long name, Content next) throws IOException {
        MemorySegment row = table.find(name, false);
        return get(row, EXPECTED) == state(next) && get(row, STATE) != state(next);
    }

    /// Records the state in which the import of any source has left a key.
    ///
    /// @param name as of [#rowOf]
    /// @param writer as of [#source]
    void confirm(long name, Content now, long writer) throws IOException {
        MemorySegment row = Objects.requireNonNull(table.find(name, true));
        set(row, STATE, state(now));
        set(row, LASTING, now.lasting());
        set(row, DEADLINE, now.deadlineMillis());
        set(row, FIELD_DEADLINE, now.fieldMillis());
        set(row, SOURCE, writer);
        set(row, EXPECTED, state(now));
    }

    private static long state(Content content) {
        return content.isAbsent() ? 0 : content.value() * 31 + content.deadlineMillis();
    }

    private MemorySegment row(int database, String key) throws IOException {
        return Objects.requireNonNull(table.find(rowOf(database, key), true));
    }

    /// The name of a key's row.
    long rowOf(int database, String key) {
        return new Digest()
                .add(database == LIBRARIES ? database : job.to().database().orElse(database))
                .add(key)
                .take();
    }

    private static long get(@Nullable MemorySegment row, int column) {
        return row == null ? 0 : row.getAtIndex(ValueLayout.JAVA_LONG, column);
    }

    private static void set(MemorySegment row, int column, long number) {
        row.setAtIndex(ValueLayout.JAVA_LONG, column, number);
    }

    @Override
    public void close() {
        try (table) {
            if (receipts.isUsed()) settle();
        } catch (IOException _) {
            // The target is away, so the next run settles the receipts.
        }
    }
}
