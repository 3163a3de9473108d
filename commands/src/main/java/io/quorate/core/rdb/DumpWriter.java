package io.quorate.core.rdb;

import io.quorate.core.collection.StreamEntry;
import io.quorate.core.collection.StreamId;
import io.quorate.core.wire.ByteSink;
import java.util.List;

/// Writes a payload in the plain forms, which every Redis can read and converts to the form that it prefers.
public final class DumpWriter {
    private final ByteSink sink;
    private final int version;
    /// The first deadline of a hash's field, if some have one.
    private long firstMillis;

    private DumpWriter(Form form, int bytes) {
        version = form == Form.HASH_WITH_TIMES ? Dump.VERSION_WITH_TIMES : Dump.VERSION;
        sink = new ByteSink(bytes + 32);
        sink.putByte(form.code());
    }

    /// Begins a string, which takes one [#put(byte\[\], int, int)].
    ///
    /// @param bytes length of the string
    public static DumpWriter string(int bytes) {
        return new DumpWriter(Form.STRING, bytes);
    }

    /// Begins a collection.
    ///
    /// @param form [Form#LIST], [Form#SET], [Form#HASH] or [Form#SORTED_SET]
    /// @param count number of elements; a field with its value counts as one, and so does a member with its score
    public static DumpWriter collection(Form form, long count) {
        var writer = new DumpWriter(form, 0);
        PackedStrings.putLength(writer.sink, count);
        return writer;
    }

    /// Begins a hash with deadlines. Each field takes a [#putDeadline], its name and its value.
    ///
    /// @param firstMillis the first deadline, milliseconds since 1970
    public static DumpWriter hashWithTimes(long count, long firstMillis) {
        var writer = new DumpWriter(Form.HASH_WITH_TIMES, 0);
        writer.firstMillis = firstMillis;
        writer.putMillis(firstMillis);
        PackedStrings.putLength(writer.sink, count);
        return writer;
    }

    /// Begins a stream with its entries; the caller adds the rest: see [StreamParts].
    public static DumpWriter stream(List<StreamEntry> entries) {
        var writer = new DumpWriter(Form.STREAM_7, 0);
        StreamWriter.put(entries, writer.sink);
        return writer;
    }

    /// Begins the value of a module's type. The caller adds tags as numbers, and fields: see [ModuleFields].
    public static DumpWriter module(String name, int encodingVersion) {
        var writer = new DumpWriter(Form.MODULE, 0);
        writer.putNumber(ModuleFields.idOf(name, encodingVersion));
        return writer;
    }

    /// Adds a count, or any 64 bits.
    public void putNumber(long number) {
        PackedStrings.putLength(sink, number);
    }

    /// Adds an id as two numbers.
    public void putNumbers(StreamId id) {
        putNumber(id.millis());
        putNumber(id.sequence());
    }

    /// Adds an id in 16 bytes.
    public void putId(StreamId id) {
        sink.putLong(id.millis());
        sink.putLong(id.sequence());
    }

    /// Adds a time, milliseconds since 1970.
    public void putMillis(long millis) {
        sink.putLong(Long.reverseBytes(millis));
    }

    /// Adds the deadline of the next field.
    ///
    /// @param millis milliseconds since 1970, or [Elements#NEVER]
    public void putDeadline(long millis) {
        putNumber(millis == Elements.NEVER ? 0 : millis - firstMillis + 1);
    }

    /// Adds a part of an array as one string.
    public void put(byte[] bytes, int offset, int length) {
        PackedStrings.putString(sink, bytes, offset, length);
    }

    /// Adds a string.
    public void put(byte[] string) {
        put(string, 0, string.length);
    }

    /// Adds the score of the previous member.
    public void putScore(double score) {
        sink.putLong(Long.reverseBytes(Double.doubleToLongBits(score)));
    }

    /// Ends the payload.
    ///
    /// @return a sink that holds the payload, and nothing else
    public ByteSink end() {
        sink.putShort(Short.reverseBytes((short) version));
        sink.putLong(Long.reverseBytes(Crc64.of(sink.array(), sink.size())));
        return sink;
    }
}
