package io.quorate.core.command.keyspace;

import io.quorate.core.command.Course;
import io.quorate.core.command.Glob;
import io.quorate.core.command.ValueTypes;
import io.quorate.core.command.scatter.ScanPart;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Scan;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// The keys that a listing wants. The reader applies the filter, so that no other key reaches the shard.
///
/// Keeps the deadline of a key that has one, but does not filter by it: only the run of the command knows the time, and
/// a filter that contains a time would differ each time the command is repeated.
///
/// @param glob the pattern that the key must match
/// @param type the type of the value, [#ANY_TYPE] or [#NO_TYPE]
/// @param keptCountMax number of wanted keys after which a page may end
public record HeadFilter(Glob glob, int type, int keptCountMax) implements Scan.Filter {
    static final int ANY_TYPE = -1;
    /// Matches no key.
    static final int NO_TYPE = -2;

    /// Every key.
    static final HeadFilter ALL = new HeadFilter(Glob.ALL, ANY_TYPE);

    public HeadFilter(Glob glob, int type) {
        this(glob, type, Scan.UNBOUNDED);
    }

    /// The same keys, for pages that end after so many of them.
    HeadFilter keeping(int count) {
        return new HeadFilter(glob, type, count);
    }

    /// True if every key is wanted.
    public boolean keepsAll() {
        return type == ANY_TYPE && glob.isAll();
    }

    /// The `SCAN` that has another node look for these keys. Parameters as of [ScanPart#of(int, long, int, byte[])].
    public Course.Part scanOf(int partition, long from, int count, ValueTypes types) {
        Course.Part part = ScanPart.of(partition, from, count, glob.pattern());
        if (type == ANY_TYPE) return part;
        byte[][] request = Arrays.copyOf(part.request(), part.request().length + 2);
        request[request.length - 2] = "TYPE".getBytes(StandardCharsets.US_ASCII);
        request[request.length - 1] = types.nameOf(type).getBytes(StandardCharsets.US_ASCII);
        return new Course.Part(partition, request);
    }

    /// The keys of any type that match a pattern, for pages that end after so many of them.
    public static HeadFilter of(Glob glob, int keptCountMax) {
        return new HeadFilter(glob, ANY_TYPE, keptCountMax);
    }

    @Override
    public Scan.Keep keep(byte[] key, byte[] value) {
        Head head = Head.decode(value);
        if (!admits(key, Key.HEAD_PREFIX, head.type())) return Scan.Keep.NOTHING;
        return head.expires() ? Scan.Keep.PREFIX : Scan.Keep.KEY;
    }

    @Override
    public boolean needsOnlyPrefixes() {
        return true;
    }

    /// True if a key is wanted.
    ///
    /// @param from index of the key's first byte
    /// @param itsType such as [Head#SET]
    public boolean admits(byte[] key, int from, int itsType) {
        if (type != ANY_TYPE && type != itsType) return false;
        // `*` matches every key, the empty one included, which the pattern itself does not match in Redis.
        return glob.isAll() || glob.matches(key, from, key.length);
    }
}
