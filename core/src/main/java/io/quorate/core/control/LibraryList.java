package io.quorate.core.control;

import static io.quorate.core.control.RefusedException.unless;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Arrays;
import java.util.Collections;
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
public record LibraryList(long version, SortedMap<String, Code> byName, SortedMap<Long, Long> wishes)
        implements EditHistory {
    /// A cluster whose log has no libraries yet.
    public static final LibraryList NONE =
            new LibraryList(0, Collections.emptySortedMap(), Collections.emptySortedMap());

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

    public LibraryList {
        byName = Sorted.copyOf(byName);
        wishes = Sorted.copyOf(wishes);
    }

    /// True once the log has the libraries.
    public boolean isUsed() {
        return version > 0;
    }

    @Override
    public OptionalLong wishAfter(long replaced) {
        Long wish = wishes.get(replaced);
        return wish == null ? OptionalLong.empty() : OptionalLong.of(wish);
    }

    /// Total size of the sources.
    public long bytes() {
        return byName.values().stream().mapToLong(code -> code.bytes().length).sum();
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
        return new LibraryList(change.next(), libraries, newest);
    }

    void encode(ByteSink sink) {
        sink.putVarint(version);
        putCodes(sink, byName);
        Fields.put(sink, wishes.entrySet(), (wish, to) -> {
            to.putVarint(wish.getKey());
            to.putLong(wish.getValue());
        });
    }

    static LibraryList decode(ByteSource source) {
        long version = source.getVarint();
        SortedMap<String, Code> byName = codes(source);
        SortedMap<Long, Long> wishes = new TreeMap<>();
        for (int left = source.getCount(1 + Long.BYTES); left > 0; left--) {
            wishes.put(source.getVarint(), source.getLong());
        }
        return new LibraryList(version, byName, wishes);
    }

    static void putCodes(ByteSink sink, SortedMap<String, Code> byName) {
        Fields.put(sink, byName.entrySet(), (library, to) -> {
            to.putText(library.getKey());
            to.putSized(library.getValue().bytes());
        });
    }

    static SortedMap<String, Code> codes(ByteSource source) {
        SortedMap<String, Code> byName = new TreeMap<>();
        for (int left = source.getCount(2); left > 0; left--) byName.put(source.getText(), new Code(source.getSized()));
        return byName;
    }
}
