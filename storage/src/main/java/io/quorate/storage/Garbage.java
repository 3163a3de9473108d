package io.quorate.storage;

import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/// An estimate of the dead rows in RocksDB, by range of keys: the space that they take, and the work that they have
/// cost reads. Thread-safe.
///
/// Single rows are counted by **area**: the keys of a run that share their first two bytes. That is one space and 256
/// slots, so the number of areas does not depend on the data.
final class Garbage {
    /// Bytes of a row key that name its area.
    private static final int AREA_BYTES = 2;

    /// The garbage among the keys with `from <= key < to`.
    ///
    /// @param bytes size of the dead rows and their tombstones, not compressed
    /// @param steps times that a read has stepped over one of them
    record Span(byte[] from, byte[] to, long bytes, long steps) {
        /// The span that contains both.
        Span with(Span other) {
            return new Span(
                    Arrays.compareUnsigned(from, other.from) <= 0 ? from : other.from,
                    Arrays.compareUnsigned(to, other.to) >= 0 ? to : other.to,
                    bytes + other.bytes,
                    steps + other.steps);
        }
    }

    /// By first key.
    private final TreeMap<byte[], Span> spans = new TreeMap<>(Arrays::compareUnsigned);

    private long addedBytes;

    /// The area of a row as a number, 0 to 65,535.
    static int areaOf(byte[] array, int keyFrom, int keyLength) {
        return (array[keyFrom] & 0xff) << Byte.SIZE | (keyLength < AREA_BYTES ? 0 : array[keyFrom + 1] & 0xff);
    }

    /// Adds garbage in the areas from `first` to `last`, inclusive.
    void add(Run run, int first, int last, long bytes, long steps) {
        add(new Span(startOf(run, first), startOf(run, last + 1), bytes, steps));
    }

    private static byte[] startOf(Run run, int area) {
        byte[] key = Arrays.copyOf(run.prefix(), run.prefix().length + AREA_BYTES);
        key[key.length - 2] = (byte) (area >>> Byte.SIZE);
        key[key.length - 1] = (byte) area;
        return key;
    }

    synchronized void add(Span span) {
        addedBytes += span.bytes();
        spans.merge(span.from(), span, Span::with);
    }

    /// All bytes that were ever added.
    synchronized long addedBytes() {
        return addedBytes;
    }

    /// The spans in the order of their first keys. They may overlap.
    synchronized List<Span> spans() {
        return List.copyOf(spans.values());
    }

    /// Forgets the spans that lie within a range, which is about to be compacted.
    synchronized void forget(Span range) {
        spans.subMap(range.from(), range.to())
                .values()
                .removeIf(span -> Arrays.compareUnsigned(span.to(), range.to()) <= 0);
    }
}
