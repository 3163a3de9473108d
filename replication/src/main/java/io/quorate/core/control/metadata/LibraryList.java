package io.quorate.core.control.metadata;

import static io.quorate.core.control.metadata.RefusedException.unless;

import io.quorate.core.codec.Fields;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The libraries of functions of a cluster. The control plane does not read their code.
///
/// A change names the version that it was computed from, and is refused on any other. So it is made at most once, and
/// never undoes a change that its author has not seen.
///
/// @param version 0 until the first change; until then each node has the libraries in a file only. Later versions
///     continue those of the files, and so may leave gaps
/// @param wishes the wishes of the newest changes, by the version that each has replaced
/// @param upload the pieces of a large change that have arrived. Any change drops them
public record LibraryList(long version, SortedMap<String, Code> byName, SortedMap<Long, Long> wishes, Upload upload)
        implements EditHistory {
    /// A cluster whose log has no libraries yet.
    public static final LibraryList NONE =
            new LibraryList(0, Collections.emptySortedMap(), Collections.emptySortedMap(), Upload.NONE);

    /// A node that has missed more changes than this cannot tell whether its own was among them.
    private static final int WISHES_MAX = 64;

    /// The source of a library.
    ///
    /// @param bytes not to be modified
    public record Code(byte[] bytes) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Code(byte[] its) && Arrays.equals(bytes, its);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(bytes);
        }

        @Override
        public String toString() {
            return bytes.length + " bytes";
        }
    }

    /// The first [pieces][Change.LibraryPiece] of the change with a wish.
    public record Upload(long wish, List<Code> pieces) {
        public static final Upload NONE = new Upload(0, List.of());

        public Upload {
            pieces = List.copyOf(pieces);
        }

        /// Number of pieces that have arrived of the change with a wish.
        public int countOf(long itsWish) {
            return wish == itsWish ? pieces.size() : 0;
        }
    }

    public LibraryList {
        byName = Sorted.copyOf(byName);
        wishes = Sorted.copyOf(wishes);
    }

    /// True once the log has the libraries.
    public boolean isUsed() {
        return version > 0;
    }

    /// True if there is anything to store.
    boolean hasState() {
        return isUsed() || !upload.pieces().isEmpty();
    }

    @Override
    public OptionalLong wishAfter(long replaced) {
        Long wish = wishes.get(replaced);
        return wish == null ? OptionalLong.empty() : OptionalLong.of(wish);
    }

    /// Total size of the sources and pieces.
    public long bytes() {
        return bytesOf(byName.values()) + bytesOf(upload.pieces());
    }

    /// Total size of some sources or pieces.
    public static long bytesOf(Collection<Code> codes) {
        return codes.stream().mapToLong(code -> code.bytes().length).sum();
    }

    /// Adds a piece. The first piece of a change replaces the pieces of any other, whose author may have crashed.
    LibraryList received(Change.LibraryPiece piece, Rules rules) {
        unless(piece.version() == version, "the libraries are at version " + version + ", not " + piece.version());
        int count = upload.countOf(piece.wish());
        unless(piece.index() == count, "piece " + count + " of the libraries is next, not " + piece.index());
        List<Code> pieces = new ArrayList<>(upload.pieces().subList(0, count));
        pieces.add(piece.bytes());
        if (!piece.isLast()) return new LibraryList(version, byName, wishes, new Upload(piece.wish(), pieces));
        var whole = ByteBuffer.allocate(Math.toIntExact(bytesOf(pieces)));
        for (Code each : pieces) whole.put(each.bytes());
        try {
            if (ChangeCodec.decode(new ByteSource(whole.array())) instanceof Change.LibrariesChanged change) {
                return changed(change, rules);
            }
        } catch (MalformedException _) {
            // The refusal below covers this case.
        }
        throw new RefusedException("the pieces are no change of libraries");
    }

    LibraryList changed(Change.LibrariesChanged change, Rules rules) {
        unless(
                change.version() == version || !rules.hold(Rule.LIBRARIES_CHANGE_IN_TURN),
                "the libraries are at version " + version + ", not " + change.version());
        unless(change.version() < change.next(), "version " + change.next() + " is not behind " + change.version());
        SortedMap<String, Code> libraries = new TreeMap<>(byName);
        for (String name : change.removed()) libraries.remove(name);
        libraries.putAll(change.written());
        SortedMap<Long, Long> newest = new TreeMap<>(wishes);
        newest.put(version, change.wish());
        if (newest.size() > WISHES_MAX) newest.pollFirstEntry();
        return new LibraryList(change.next(), libraries, newest, Upload.NONE);
    }

    void encode(ByteSink sink) {
        sink.putVarint(version);
        putCodes(sink, byName);
        Fields.put(sink, wishes, (replaced, to) -> to.putVarint(replaced), (wish, to) -> to.putLong(wish));
        if (upload.pieces().isEmpty()) return;
        sink.putLong(upload.wish());
        Fields.put(sink, upload.pieces(), (piece, to) -> to.putSized(piece.bytes()));
    }

    static LibraryList decode(ByteSource source) {
        long version = source.getVarint();
        SortedMap<String, Code> byName = codes(source);
        SortedMap<Long, Long> wishes = Fields.map(source, 1 + Long.BYTES, ByteSource::getVarint, ByteSource::getLong);
        Upload upload = source.remaining() > 0
                ? new Upload(source.getLong(), Fields.list(source, 1, from -> new Code(from.getSized())))
                : Upload.NONE;
        return new LibraryList(version, byName, wishes, upload);
    }

    static void putCodes(ByteSink sink, SortedMap<String, Code> byName) {
        Fields.put(sink, byName, Fields::putText, (code, to) -> to.putSized(code.bytes()));
    }

    static SortedMap<String, Code> codes(ByteSource source) {
        return Fields.map(source, 2, ByteSource::getText, from -> new Code(from.getSized()));
    }
}
