package io.quorate.storage;

import io.quorate.core.identity.ShardId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// A node's data folder: its lock, its format version and the paths of its parts.
///
/// ```
/// LOCK       locked by the process that uses the folder; holds its process id
/// FORMAT     "quorate data " and the version of everything else
/// NODE       the node's identity and its cluster, if it belongs to one ([StandingFile])
/// HISTORY    the processes that have used the folder, and those of the other nodes ([HistoryFile])
/// PEERS      the addresses of the other members ([Rejoining])
/// OUTLIVED   a recovered cluster beside which the node's cluster has gone on serving
/// SETTINGS   the values that the node's settings have stored with the data
/// EVENTS     the last `CONFIG SET notify-keyspace-events` in the node's cluster
/// FUNCTIONS  the libraries of functions, if any were loaded
/// ACCOUNTS   the users of the settings as last applied; a single node's own users, and their ids
/// USERS      empty; there if the node's cluster has users
/// TICKETS    the keys by which members without a secret know each other
/// ORIGIN     a random number, if the folder was restored ([OriginFile])
/// SERIES     the name of a single node in its scheduled backups and session tokens ([SeriesFile])
/// SHARDS     the number of shards that the node's cluster uses
/// RESERVE    zeros that hold room for a full disk ([DiskReserve])
/// log/       segments of the commit log
/// rows/      rows in RocksDB
/// shards/N/  log/ and rows/ of each shard but the first
/// overflow/  replies that slow clients have not read yet, in files that are unlinked once they are open
/// ```
public final class DataFolder implements AutoCloseable {
    /// Increased when the last release could not read the folders of this one. See [#finishUpgrade()].
    static final int FORMAT_VERSION = 11;

    /// The format of the last release, which a folder gets when it is opened.
    private static final int RELEASED_VERSION = 10;

    /// The format of the first release. Later formats have only added to it, so no row needs a migration.
    private static final int OLDEST_VERSION = 3;

    /// The first format in which every folder has the file SHARDS.
    private static final int SHARDS_VERSION = 8;

    static final String SHARD_COUNT = "SHARDS";
    static final String SHARDS = "shards";

    /// Name of the file with the libraries of functions.
    public static final String FUNCTIONS = "FUNCTIONS";

    /// Name of the file with the values that the node's settings have stored.
    public static final String SETTINGS = "SETTINGS";

    /// Name of the file with users.
    public static final String ACCOUNTS = "ACCOUNTS";

    /// An empty file among the rows of each further shard. It tells a new shard from one whose files were deleted.
    private static final String SHARD_MARK = "SHARD";

    private static final String FORMAT = "FORMAT";
    private static final String NEW_FORMAT = "FORMAT.new";
    private static final String FORMAT_WORDS = "quorate data ";
    /// The content of FORMAT during a recovery, before the number of the new cluster. No program starts a node on it.
    private static final String RECOVERING_WORDS = "quorate recover was interrupted, cluster ";

    private static final int FORMAT_BYTES_MAX = 1024;

    private final Path folder;
    private final FolderLock lock;
    private boolean isNew;
    private volatile boolean isUpgraded;

    private DataFolder(Path folder, FolderLock lock) {
        this.folder = folder;
        this.lock = lock;
    }

    /// Opens and locks a node's folder. An empty or missing folder becomes that of a new node.
    ///
    /// @throws UnusableStoreException if the folder is not Quorate's, of another version, in use or not writable
    public static DataFolder open(Path folder) throws UnusableStoreException {
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new UnusableStoreException(
                    "data folder " + folder + " cannot be made: " + reason(e) + "; give another with --data", e);
        }
        try {
            refuseForeign(folder);
            DiskReserve.makeRoomToStart(folder);
            PrivateFolder.close(folder);
            return take(folder, false);
        } catch (IOException e) {
            throw new UnusableStoreException(
                    "data folder " + folder + " cannot be used: " + reason(e)
                            + "; make it writable for this user, or give another with --data",
                    e);
        }
    }

    /// Locks the existing folder of a node, for [Survivor].
    static DataFolder openToRecover(Path folder) throws IOException, UnusableStoreException {
        if (!Files.isRegularFile(folder.resolve(FORMAT))) {
            throw new UnusableStoreException("it has no file FORMAT: give the folder that the node had as --data");
        }
        var taken = new DataFolder(
                folder, FolderLock.take(folder, holder -> "it is in use by " + holder + ": stop the node first"));
        try {
            if (taken.recovering().isEmpty()) taken.requireKnownFormat();
        } catch (IOException | UnusableStoreException e) {
            taken.close();
            throw e;
        }
        return taken;
    }

    /// The number of the cluster that an unfinished recovery is to form; empty if there is no such recovery.
    OptionalLong recovering() throws IOException {
        String format = format();
        if (format == null || !format.matches(RECOVERING_WORDS + "[0-9a-f]{1,16}")) return OptionalLong.empty();
        return OptionalLong.of(Long.parseUnsignedLong(format.substring(RECOVERING_WORDS.length()), 16));
    }

    /// Keeps all nodes from starting on the folder until [#endRecovery()].
    void beginRecovery(long clusterId) throws IOException {
        writeFormat(RECOVERING_WORDS + Long.toHexString(clusterId));
    }

    void endRecovery() throws IOException {
        mark(RELEASED_VERSION);
    }

    /// Gives the folder a format. FORMAT changes last, so a crash leaves a folder of either format.
    private void mark(int version) throws IOException {
        if (Files.notExists(folder.resolve(SHARD_COUNT))) writeShardCount(1);
        writeFormat(FORMAT_WORDS + version);
        isUpgraded = version == FORMAT_VERSION;
    }

    /// Has the last release refuse the folder, before a single node writes what that release cannot read. In a
    /// cluster the feature level does so. Durable when the call returns.
    public synchronized void finishUpgrade() throws IOException {
        if (!isUpgraded) writeFormat(FORMAT_WORDS + FORMAT_VERSION);
        isUpgraded = true;
    }

    /// True if this process has made the folder.
    public boolean isNew() {
        return isNew;
    }

    /// True after [#finishUpgrade()].
    public boolean isUpgraded() {
        return isUpgraded;
    }

    /// Locks a folder and creates its missing parts. The caller has made sure that any content is a node's.
    ///
    /// @param isUpgraded true if a folder without a format has rows that the last release cannot read
    static DataFolder take(Path folder, boolean isUpgraded) throws IOException, UnusableStoreException {
        FolderLock lock = FolderLock.take(
                folder,
                holder -> "data folder " + folder + " is in use by " + holder
                        + "; stop that one, or give another folder with --data");
        DataFolder taken = new DataFolder(folder, lock);
        try {
            taken.prepare(isUpgraded);
        } catch (IOException | UnusableStoreException e) {
            taken.close();
            throw e;
        }
        return taken;
    }

    /// Folder of the commit log's segments.
    public Path log() {
        return folder.resolve("log");
    }

    /// The node's identity and its cluster.
    public StandingFile standing() {
        return new StandingFile(folder);
    }

    /// The record by which a cluster's node finds that its folder is an older copy.
    public HistoryFile history() {
        return new HistoryFile(folder);
    }

    /// The way back into the node's cluster after damage.
    public Rejoining rejoining() {
        return new Rejoining(folder);
    }

    /// Folder of RocksDB's files.
    public Path rows() {
        return folder.resolve("rows");
    }

    /// Folder of a shard's commit log.
    public Path log(int shard) {
        return homeOf(folder, shard).resolve("log");
    }

    /// Folder of a shard's rows.
    public Path rows(int shard) {
        return homeOf(folder, shard).resolve("rows");
    }

    private static Path homeOf(Path folder, int shard) {
        return shard == 0 ? folder : folder.resolve(SHARDS).resolve(Integer.toString(shard));
    }

    /// The number of shards whose files the node needs.
    public int shardCount() throws IOException {
        return shardCount(folder);
    }

    static int shardCount(Path folder) throws IOException {
        Path file = folder.resolve(SHARD_COUNT);
        if (Files.notExists(file)) return 1;
        String text = Files.readString(file, StandardCharsets.ISO_8859_1).strip();
        if (text.matches("[1-9][0-9]?") && Integer.parseInt(text) <= ShardId.COUNT_MAX) return Integer.parseInt(text);
        throw new IOException(file
                + " is damaged: write into it the number of the cluster's shards, as INFO on another node shows it");
    }

    /// Creates the missing folders of so many shards.
    public void makeShards(int count) throws IOException {
        makeShards(folder, count);
    }

    static void makeShards(Path folder, int count) throws IOException {
        for (int shard = 1; shard < count; shard++) {
            Files.createDirectories(homeOf(folder, shard).resolve("log"));
            Files.createDirectories(homeOf(folder, shard).resolve("rows"));
            Path mark = homeOf(folder, shard).resolve("rows").resolve(SHARD_MARK);
            if (Files.notExists(mark)) Files.createFile(mark);
            SyncedFiles.syncFolder(homeOf(folder, shard).resolve("rows"));
            SyncedFiles.syncFolder(homeOf(folder, shard));
        }
        if (count > 1) SyncedFiles.syncFolder(folder.resolve(SHARDS));
    }

    /// Has every later start need the files of so many shards. Durable when the call returns.
    public synchronized void needsShards(int count) throws IOException {
        if (count > shardCount()) writeShardCount(count);
    }

    private void writeShardCount(int count) throws IOException {
        makeShards(count);
        new NoteFile(folder, SHARD_COUNT).write(count + "\n");
    }

    /// A shard that began anew would have forgotten its promises to leaders.
    ///
    /// @throws UnusableStoreException if the files of a shard that the node needs are missing
    public void requireShards() throws IOException, UnusableStoreException {
        List<Path> parts = new ArrayList<>();
        if (recovering().isEmpty() && requireKnownFormat() >= SHARDS_VERSION) parts.add(folder.resolve(SHARD_COUNT));
        for (int shard = shardCount() - 1; shard > 0; shard--)
            parts.addAll(List.of(log(shard), rows(shard), rows(shard).resolve(SHARD_MARK)));
        for (Path part : parts) {
            if (Files.exists(part)) continue;
            throw new UnusableStoreException(
                    part + " is missing, so this node may have lost data: put it back, or start with an empty data"
                            + " folder and run `quorate node replace`");
        }
    }

    /// The commit log of a cluster's node has its promises and its last entries, also after an orderly stop.
    ///
    /// @throws UnusableStoreException as for damage, if the node has written a log, and all its files are gone
    public void requireLog() throws IOException, UnusableStoreException {
        if (history().read().filter(its -> its.record().history().hasWritten()).isEmpty()) return;
        try (DirectoryStream<Path> segments = Files.newDirectoryStream(log(), "*.log")) {
            if (segments.iterator().hasNext()) return;
        }
        throw new UnusableStoreException("the files of " + log() + " are missing, so this node has lost writes: put"
                        + " them back, or start with an empty data folder and --join")
                .ofDamage();
    }

    /// Lets another process use the folder.
    @Override
    public void close() {
        lock.close();
    }

    /// Refuses a folder with content that is not Quorate's, before anything is written to it, even the lock.
    private static void refuseForeign(Path folder) throws IOException, UnusableStoreException {
        TreeSet<String> names = new TreeSet<>();
        try (DirectoryStream<Path> paths = Files.newDirectoryStream(folder)) {
            for (Path path : paths) names.add(path.getFileName().toString());
        }
        if (names.contains(FORMAT)) return;
        names.removeAll(List.of(
                FolderLock.NAME, NEW_FORMAT, SHARD_COUNT, SHARD_COUNT + ".new")); // left by a first start that crashed
        names.remove("lost+found"); // the root of a file system
        names.removeIf(name -> name.startsWith(NativeFolder.PREFIX));
        if (names.isEmpty()) return;
        throw new UnusableStoreException("data folder " + folder + " holds " + names.first()
                + " but no file FORMAT: it is not Quorate's; give an empty folder or a new one with --data");
    }

    private void prepare(boolean hasNewRows) throws IOException, UnusableStoreException {
        if (recovering().isPresent()) {
            throw new UnusableStoreException("the recovery of data folder " + folder
                    + " was interrupted: run `quorate recover " + folder + "` again");
        }
        isNew = format() == null;
        int version = isNew ? 0 : requireKnownFormat();
        isUpgraded = version == FORMAT_VERSION;
        // A folder that has lost its file SHARDS must not pass for one with a single shard.
        boolean isDamaged = version >= SHARDS_VERSION && Files.notExists(folder.resolve(SHARD_COUNT));
        if (version < RELEASED_VERSION && !isDamaged) mark(hasNewRows ? FORMAT_VERSION : RELEASED_VERSION);
        Files.createDirectories(log());
        Files.createDirectories(rows());
        SyncedFiles.syncFolder(folder);
    }

    private @Nullable String format() throws IOException {
        try (FileChannel channel = FileChannel.open(folder.resolve(FORMAT), StandardOpenOption.READ)) {
            return text(channel);
        } catch (NoSuchFileException e) {
            return null;
        }
    }

    private int requireKnownFormat() throws IOException, UnusableStoreException {
        String format = String.valueOf(format());
        Path file = folder.resolve(FORMAT);
        int version;
        try {
            if (!format.startsWith(FORMAT_WORDS)) throw new NumberFormatException(format);
            version = Integer.parseInt(format.substring(FORMAT_WORDS.length()));
        } catch (NumberFormatException e) {
            throw new UnusableStoreException(
                    file + " does not say what it should, \"" + FORMAT_WORDS + FORMAT_VERSION
                            + "\": the folder is damaged or not Quorate's; restore a backup with `quorate restore`, or"
                            + " give another folder with --data",
                    e);
        }
        if (version < OLDEST_VERSION || version > FORMAT_VERSION) {
            throw new UnusableStoreException(file + " says format " + version + ", and this program knows "
                    + OLDEST_VERSION + " to " + FORMAT_VERSION
                    + ": start the version of Quorate that wrote the folder"
                    + (version > FORMAT_VERSION ? ", or a later one" : ", or give another folder with --data"));
        }
        return version;
    }

    /// Writes the file FORMAT atomically: after a crash the folder must still be recognized as Quorate's.
    private void writeFormat(String text) throws IOException {
        new NoteFile(folder, FORMAT).write(text + "\n");
        Path parent = folder.toAbsolutePath().getParent();
        if (parent != null) SyncedFiles.syncFolder(parent);
    }

    private static String text(FileChannel channel) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(FORMAT_BYTES_MAX);
        channel.read(buffer, 0);
        return new String(buffer.array(), 0, buffer.position(), StandardCharsets.UTF_8).strip();
    }

    /// The operating system's error text, without the path that Java puts before it.
    private static String reason(IOException e) {
        String reason = e instanceof FileSystemException failure ? failure.getReason() : e.getMessage();
        return reason != null ? reason : e.getClass().getSimpleName().replace("Exception", "");
    }
}
