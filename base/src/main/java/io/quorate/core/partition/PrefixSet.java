package io.quorate.core.partition;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Prefixes of the names of keys. The **name** of a key is the part that decides its slot: its hash tag, or the whole
/// key if it has none. So no prefix parts `x` from `{x}:lock`. Texts have one character for each byte.
public final class PrefixSet {
    public static final PrefixSet NONE = new PrefixSet(new TreeMap<>());

    /// Most prefixes of a placement, and their greatest length. Tokens and cursors of bulk reads carry them.
    public static final int COUNT_MAX = 256;

    public static final int BYTES_MAX = 128;

    private final SortedMap<String, GatherMode> origins;

    /// The prefixes that begin with no other one, in order.
    private final byte[][] shortest;

    private PrefixSet(SortedMap<String, GatherMode> origins) {
        this.origins = Collections.unmodifiableSortedMap(origins);
        List<String> kept = new ArrayList<>();
        for (String prefix : origins.keySet())
            if (kept.isEmpty() || !prefix.startsWith(kept.getLast())) kept.add(prefix);
        shortest = kept.stream().map(KeySpan::bytes).toArray(byte[][]::new);
    }

    /// The name of a key, cut to the length of the longest prefix.
    public static String nameOf(byte[] key) {
        int tag = HashSlot.tagStart(key, 0, key.length);
        int length = tag < 0 ? key.length : HashSlot.tagEnd(key, tag, key.length) - tag;
        return new String(key, Math.max(0, tag), Math.min(length, BYTES_MAX), StandardCharsets.ISO_8859_1);
    }

    /// The least text above all that begin with a prefix; empty if there is none.
    public static Optional<String> behind(String prefix) {
        int last = prefix.length() - 1;
        while (last >= 0 && prefix.charAt(last) == 0xff) last--;
        return last < 0 ? Optional.empty() : Optional.of(prefix.substring(0, last) + (char) (prefix.charAt(last) + 1));
    }

    /// The prefixes, each with the way in which it was chosen.
    public SortedMap<String, GatherMode> origins() {
        return origins;
    }

    public boolean isEmpty() {
        return shortest.length == 0;
    }

    public boolean hasKey(byte[] key) {
        if (isEmpty()) return false;
        int tag = HashSlot.tagStart(key, 0, key.length);
        return tag < 0 ? has(key, 0, key.length) : has(key, tag, HashSlot.tagEnd(key, tag, key.length));
    }

    public boolean hasName(String name) {
        return has(KeySpan.bytes(name), 0, name.length());
    }

    private boolean has(byte[] bytes, int from, int to) {
        int low = 0;
        int high = shortest.length - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            byte[] prefix = shortest[middle];
            int side =
                    Arrays.compareUnsigned(bytes, from, Math.min(to, from + prefix.length), prefix, 0, prefix.length);
            if (side == 0) return true;
            if (side < 0) high = middle - 1;
            else low = middle + 1;
        }
        return false;
    }

    /// True if this set has all keys of another.
    public boolean covers(PrefixSet other) {
        return other.origins.keySet().stream().allMatch(this::hasName);
    }

    /// This set with more prefixes. Automatic ones that begin with a new one are needless, and go.
    public PrefixSet with(Collection<String> prefixes, GatherMode origin) {
        SortedMap<String, GatherMode> more = new TreeMap<>(origins);
        for (String prefix : prefixes) {
            more.entrySet()
                    .removeIf(its ->
                            its.getValue() == GatherMode.AUTO && its.getKey().startsWith(prefix));
            more.putIfAbsent(prefix, origin);
        }
        return new PrefixSet(more);
    }

    public PrefixSet without(Collection<String> prefixes) {
        SortedMap<String, GatherMode> fewer = new TreeMap<>(origins);
        fewer.keySet().removeIf(prefixes::contains);
        return new PrefixSet(fewer);
    }

    public void encode(ByteSink sink) {
        sink.putVarint(origins.size());
        origins.forEach((prefix, origin) -> {
            sink.putSized(KeySpan.bytes(prefix));
            sink.putText(origin.name());
        });
    }

    /// @throws MalformedException if the bytes are no set
    public static PrefixSet decode(ByteSource source) {
        SortedMap<String, GatherMode> origins = new TreeMap<>();
        for (int left = source.getCount(2); left > 0; left--)
            origins.put(KeySpan.bound(source.getSized()), source.getOneOf(GatherMode.values()));
        if (origins.containsKey("")) throw new MalformedException("an empty prefix");
        return new PrefixSet(origins);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PrefixSet its && origins.equals(its.origins);
    }

    @Override
    public int hashCode() {
        return origins.keySet().hashCode();
    }

    @Override
    public String toString() {
        return origins.toString();
    }
}
