package io.quorate.core.command;

import io.quorate.core.collection.Extent;
import io.quorate.core.collection.Members;
import io.quorate.core.collection.Ranking;
import io.quorate.core.collection.Scored;
import io.quorate.core.collection.Traits;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import java.util.List;

/// Names the encoding that Redis would choose for a collection: tools ask for it. Here a collection has one form,
/// whatever the bounds; only estimates ([HyperLogLog]) have two.
public final class Encodings {
    /// The sizes up to which Redis packs a value.
    ///
    /// @param hashEntries most fields of a packed hash
    /// @param hashBytes longest field or value of one
    /// @param numbers most members of a set of whole numbers that is packed as such
    /// @param setEntries most members of another packed set
    /// @param setBytes longest member of one
    /// @param sortedSetEntries most members of a packed sorted set
    /// @param sortedSetBytes longest member of one
    /// @param list size of a packed list: a number of elements, or from -1 to -5 one of five numbers of bytes; 0
    ///     means 1, and less than -5 means -5
    /// @param estimateBytes bytes of the sparse registers of an estimate: see [HyperLogLog]
    /// @param nodeEntries most entries in a node of a stream, 0 for any number: `~` removes whole nodes
    /// @param nodeBytes most bytes in one, 0 for any number
    public record Bounds(
            long hashEntries,
            long hashBytes,
            long numbers,
            long setEntries,
            long setBytes,
            long sortedSetEntries,
            long sortedSetBytes,
            long list,
            long estimateBytes,
            long nodeEntries,
            long nodeBytes) {
        /// The defaults of Redis.
        public static final Bounds USUAL = new Bounds(512, 64, 512, 128, 64, 128, 64, -2, 3_000, 100, 4_096);
    }

    /// Bytes of a packed list for -1; each step doubles them.
    private static final long LIST_BYTES = 4_096;
    /// Bytes of a packed list whose bound is a number of elements.
    private static final long LIST_BYTES_MAX = 8_192;
    /// Bytes that a packed list takes, beside its elements.
    private static final int LIST_OVERHEAD = 7;

    private static final int ELEMENT_OVERHEAD = 2;

    private Bounds bounds = Bounds.USUAL;

    public void become(Bounds changed) {
        bounds = changed;
    }

    /// Bytes up to which the registers of an estimate are sparse.
    public int estimateBytes() {
        return (int) bounds.estimateBytes();
    }

    /// Most entries in a node of a stream.
    public long nodeEntries() {
        return bounds.nodeEntries() == 0 ? Long.MAX_VALUE : bounds.nodeEntries();
    }

    /// Most bytes in a node of a stream.
    public long nodeBytes() {
        return bounds.nodeBytes() == 0 ? Long.MAX_VALUE : bounds.nodeBytes();
    }

    /// The encoding of a collection.
    public String of(Execution execution, Key key, Head head) {
        return switch (head.type()) {
            case Head.HASH -> {
                String packed = head.hasTimes() ? "listpackex" : "listpack";
                yield isPackedHash(execution, key, head) ? packed : "hashtable";
            }
            case Head.SORTED_SET -> isPackedSortedSet(execution, key, head) ? "listpack" : "skiplist";
            case Head.LIST -> isPackedList(Extent.of(head)) ? "listpack" : "quicklist";
            case Head.SET -> ofSet(execution, key, head);
            case Head.STREAM -> "stream";
            default -> throw new IllegalArgumentException("a collection of the type " + head.type());
        };
    }

    private boolean isPackedHash(Execution execution, Key key, Head head) {
        if (isUsual()) return !Traits.have(head, Traits.LONG | Traits.VERY_MANY);
        return Extent.of(head).count() <= bounds.hashEntries()
                && members(execution, key, head).stream()
                        .allMatch(field -> Math.max(field.name().length, field.value().length) <= bounds.hashBytes());
    }

    private boolean isPackedSortedSet(Execution execution, Key key, Head head) {
        if (isUsual()) return !Traits.have(head, Traits.LONG | Traits.MANY);
        long count = Extent.of(head).count();
        if (count > bounds.sortedSetEntries()) return false;
        List<Scored> members = new Ranking(execution.transaction(), key, head).range(0, count);
        return members.stream().allMatch(scored -> scored.member().length <= bounds.sortedSetBytes());
    }

    private boolean isPackedList(Extent extent) {
        long bytes = LIST_OVERHEAD + extent.bytes() + ELEMENT_OVERHEAD * extent.count();
        if (bounds.list() >= 0) return extent.count() <= Math.max(1, bounds.list()) && bytes <= LIST_BYTES_MAX;
        return bytes <= LIST_BYTES << Math.min(5, -bounds.list()) - 1;
    }

    private String ofSet(Execution execution, Key key, Head head) {
        if (isUsual()) {
            if (!Traits.have(head, Traits.TEXT | Traits.VERY_MANY)) return "intset";
            return Traits.have(head, Traits.LONG | Traits.MANY) ? "hashtable" : "listpack";
        }
        long count = Extent.of(head).count();
        if (!Traits.have(head, Traits.TEXT) && count <= bounds.numbers()) return "intset";
        boolean isPacked = count <= bounds.setEntries()
                && members(execution, key, head).stream().allMatch(each -> each.name().length <= bounds.setBytes());
        return isPacked ? "listpack" : "hashtable";
    }

    private static List<Members.Member> members(Execution execution, Key key, Head head) {
        return new Members(execution.transaction(), key, head.type(), head).all();
    }

    private boolean isUsual() {
        return bounds.equals(Bounds.USUAL);
    }
}
