package io.quorate.core.script;

import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.LibraryList;
import io.quorate.core.rdb.FunctionDump;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A node's libraries of functions, with their version and their copy on the node's disk.
///
/// A single node changes them itself. In a cluster they follow the log of `system` ([ClusterLibraries]).
/// Versions only grow.
public final class Libraries {
    private static final Reply UNSAVED = Reply.error("UNCERTAIN the functions are changed, but a restart may take that"
            + " back: they cannot be written to the disk, see the node's log");

    /// Half of the largest frame between nodes: until the log has them, all sources travel in one.
    private static final long CLUSTER_BYTES_MAX = 128 << 20;

    private final long clusterBytesMax;
    private final BiPredicate<Long, byte[]> disk;
    private LibrarySet present;
    private long version;
    /// The newest libraries of the log that this node knows.
    private LibraryList followed = LibraryList.NONE;

    /// True if the disk has refused the last change.
    private boolean isUnsaved;

    /// See [#discardLater].
    private Runnable discardKept = () -> {};

    /// @param disk keeps the libraries, given their version and their dump; false if it cannot
    public Libraries(Interpreter interpreter, BiPredicate<Long, byte[]> disk) {
        this(interpreter, disk, CLUSTER_BYTES_MAX);
    }

    /// @param affordableBytes size of all sources that the node has memory for in a cluster
    public Libraries(Interpreter interpreter, BiPredicate<Long, byte[]> disk, long affordableBytes) {
        clusterBytesMax = Math.min(affordableBytes, CLUSTER_BYTES_MAX);
        present = new LibrarySet(interpreter);
        this.disk = disk;
    }

    // ---- Reading ----

    public long version() {
        return version;
    }

    /// Largest size of all sources in a cluster. They are part of the metadata, which each node stores as one value.
    long clusterBytesMax() {
        return clusterBytesMax;
    }

    /// The payload of `FUNCTION DUMP`.
    public byte[] dump() {
        return present.dump();
    }

    /// Not to be changed, or kept.
    LibrarySet present() {
        return present;
    }

    /// See [LibrarySet#withFunction].
    @Nullable
    Library withFunction(String function) {
        return present.withFunction(function);
    }

    /// Number of libraries.
    public int count() {
        return present.sources().size();
    }

    /// Number of functions in all libraries.
    public int functionCount() {
        present.loadRest();
        return present.functionCount();
    }

    // ---- Libraries from elsewhere ----

    /// Takes the libraries that the node has kept on its disk.
    public void recover(long itsVersion, byte[] dump) {
        SortedMap<String, byte[]> sources = new TreeMap<>();
        for (byte[] source : FunctionDump.libraries(dump)) sources.put(Library.nameIn(source), source);
        become(itsVersion, present.draft(sources));
    }

    /// Takes the libraries of another node, if they are newer and the log has none.
    void take(long itsVersion, byte[] dump) {
        if (itsVersion <= version || areInLog()) return;
        recover(itsVersion, dump);
        saveChange();
    }

    /// Takes the libraries of the log, unless this node's are newer. They are after a restart, until the node has
    /// caught up with the log, and if they stem from a time before the log.
    @SuppressWarnings("ReferenceEquality") // other changes of the metadata keep the object
    void follow(LibraryList list) {
        if (list == followed) return;
        followed = list;
        if (!list.isUsed() || list.version() < version) return;
        boolean isNews = list.version() > version;
        become(list.version(), present.draft(sourcesOf(list)));
        if (isNews) saveChange();
    }

    static SortedMap<String, byte[]> sourcesOf(LibraryList list) {
        SortedMap<String, byte[]> sources = new TreeMap<>();
        list.byName().forEach((name, code) -> sources.put(name, code.bytes()));
        return sources;
    }

    /// True if this node knows that the log of its cluster has the libraries.
    boolean areInLog() {
        return followed.isUsed();
    }

    /// True if this node has libraries from a file, and the log of its cluster has none yet.
    public boolean needImport() {
        return version > 0 && !areInLog();
    }

    // ---- Changes at this node ----

    /// Changes the libraries of this node, and writes them to its disk.
    ///
    /// @param edit changes a draft, and returns the client's reply
    /// @param nowMillis the time, so that later changes win also over those of a node that was away
    Reply change(Function<LibrarySet, Reply> edit, long nowMillis) {
        return change(draft(present.sources()), edit, nowMillis);
    }

    /// As above, beginning with a draft of the present libraries.
    Reply change(LibrarySet draft, Function<LibrarySet, Reply> edit, long nowMillis) {
        discardLater(() -> {});
        boolean isMade = false;
        try {
            Reply reply = edit.apply(draft);
            isMade = draft.isChanged();
            if (!isMade) return reply;
            become(Math.max(version + 1, nowMillis), draft);
            return saveChange() ? reply : UNSAVED;
        } finally {
            if (!isMade) draft.discard();
        }
    }

    /// Keeps the draft of a run that may still count, until the next change or the next such draft.
    void discardLater(Runnable discard) {
        discardKept.run();
        discardKept = discard;
    }

    /// See [LibrarySet#draft].
    LibrarySet draft(SortedMap<String, byte[]> sources) {
        present.loadRest(); // once for all drafts
        return present.draft(sources);
    }

    private void become(long itsVersion, LibrarySet next) {
        next.succeed(present);
        present = next;
        version = itsVersion;
    }

    private boolean saveChange() {
        isUnsaved = true;
        return save();
    }

    /// Writes the libraries to the disk, unless they are there.
    ///
    /// @return false if the disk has refused them
    public boolean save() {
        if (isUnsaved) isUnsaved = !disk.test(version, dump());
        return !isUnsaved;
    }
}
