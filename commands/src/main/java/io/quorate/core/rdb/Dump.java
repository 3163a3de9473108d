package io.quorate.core.rdb;

import io.quorate.core.collection.StreamPart;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.Iterator;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A payload of `DUMP`: a value, the version of the format, and a checksum.
///
/// `| form u8 | value | version u16 | checksum u64 |`, version and checksum in little-endian order.
public final class Dump {
    /// Version that is written: that of Redis 7.0.
    public static final int VERSION = 10;
    /// Version that is written for a hash whose fields expire: that of Redis 7.4. It is the newest version whose forms
    /// are all known.
    public static final int VERSION_WITH_TIMES = 12;
    public static final int FOOTER_BYTES = Short.BYTES + Long.BYTES;

    private final byte[] payload;
    private final Form form;

    private Dump(byte[] payload, Form form) {
        this.payload = payload;
        this.form = form;
    }

    /// True if a payload is undamaged.
    public static boolean isWhole(byte[] payload) {
        int length = payload.length - FOOTER_BYTES;
        if (length < 0) return false;
        var checksum = new ByteSource(payload, payload.length - Long.BYTES, Long.BYTES);
        return Long.reverseBytes(checksum.getLong()) == Crc64.of(payload, payload.length - Long.BYTES);
    }

    /// The version of the format in which a payload was written: 10 by Redis 7.0, 80 by Valkey 9.
    ///
    /// Later versions add forms and never change one, so a payload of any version can be read if its form is known.
    ///
    /// @param payload one that [#isWhole(byte\[\])]
    public static int version(byte[] payload) {
        var version = new ByteSource(payload, payload.length - FOOTER_BYTES, Short.BYTES);
        return Short.reverseBytes((short) version.getShort()) & 0xffff;
    }

    /// True if a payload's version is newer than all forms that are known here, so that its form may be unknown.
    public static boolean isNewer(byte[] payload) {
        return version(payload) > VERSION_WITH_TIMES;
    }

    /// Reads the form of a payload.
    ///
    /// @param payload one that [#isWhole(byte\[\])]; kept, not copied
    /// @throws MalformedException if the form is unknown
    public static Dump of(byte[] payload) {
        return new Dump(payload, Form.of(value(payload).getByte(), version(payload)));
    }

    /// The name of the value's type for the error if Quorate lacks it; null if the form is no such type.
    ///
    /// @param payload one that [#isWhole(byte\[\])]
    public static @Nullable String foreign(byte[] payload) {
        return Form.foreign(payload[0], version(payload));
    }

    /// Makes a payload of a value.
    ///
    /// @param value its form and its content; the footer is added to it
    public static byte[] payloadOf(ByteSink value, int version) {
        value.putShort(Short.reverseBytes((short) version));
        value.putLong(Long.reverseBytes(Crc64.of(value.array(), value.size())));
        return value.toByteArray();
    }

    private static ByteSource value(byte[] payload) {
        return new ByteSource(payload, 0, payload.length - FOOTER_BYTES);
    }

    /// The form of the value, which also tells its type.
    public Form form() {
        return form;
    }

    /// The name of the value's type, as `TYPE` replies it.
    ///
    /// @throws MalformedException if it cannot be read
    public String typeName() {
        return form == Form.MODULE ? ModuleFields.nameOf(PackedStrings.number(content())) : form.kind().typeName;
    }

    private ByteSource content() {
        ByteSource source = value(payload);
        source.getByte();
        return source;
    }

    /// True for a hash whose fields may have deadlines.
    public boolean hasTimes() {
        return form == Form.HASH_WITH_TIMES || form == Form.HASH_WITH_TIMES_LISTPACK || form == Form.HASH_OF_VALKEY;
    }

    /// The size of a value without compression. A field with its value counts once, and so does each part of a
    /// stream.
    public record Size(long count, long bytes) {}

    /// Checks that [#elements()] can be read to their end, that there is at least one, and that no name occurs
    /// twice. Of a stream, checks [#streamParts()].
    ///
    /// @throws MalformedException if a check fails
    public Size check() {
        long count = 0;
        long bytes = 0;
        if (form.kind() == Form.Kind.STREAM) {
            for (Iterator<StreamPart> parts = streamParts(); parts.hasNext(); count++)
                bytes += parts.next().fieldBytes();
            return new Size(count, bytes);
        }
        Elements elements = elements();
        if (!elements.hasNext()) throw new MalformedException("an empty collection");
        boolean areNames = form.kind() != Form.Kind.STRING && form.kind() != Form.Kind.LIST && form != Form.MODULE;
        var repetition = new Repetition();
        for (; elements.hasNext(); count++) {
            byte[] element = elements.next();
            bytes += element.length + skipValue(elements);
            if (areNames) repetition.add(element);
        }
        Set<Long> suspects = repetition.suspects();
        var size = new Size(count, bytes);
        if (suspects.isEmpty()) return size;
        var lineup = new Repetition.Lineup(suspects);
        for (Elements again = elements(); again.hasNext(); ) {
            if (lineup.hasSeen(again.next())) throw new MalformedException("a duplicate element");
            skipValue(again);
        }
        return size;
    }

    /// Reads the value or the score of the last element, and returns the length of a value.
    private int skipValue(Elements elements) {
        if (form.kind() == Form.Kind.SORTED_SET && Double.isNaN(elements.nextScore())) {
            throw new MalformedException("a score that is not a number");
        }
        if (form.kind() != Form.Kind.HASH) return 0;
        int length = elements.next().length;
        elements.deadlineMillis();
        return length;
    }

    /// All parts of a stream, from the first on.
    ///
    /// Each step throws [MalformedException] if they cannot be read.
    public Iterator<StreamPart> streamParts() {
        return new StreamParts(content(), form);
    }

    /// The value of a string, or all elements of a collection but a stream, from the first on.
    ///
    /// @throws MalformedException if they cannot be read
    public Elements elements() {
        ByteSource source = content();
        return switch (form) {
            case STRING -> new OneElement(PackedStrings.string(source));
            case LIST, SET, HASH, HASH_OF_VALKEY, SORTED_SET, SORTED_SET_WITH_TEXT -> new PlainElements(source, form);
            case LIST_ZIPLIST, SORTED_SET_ZIPLIST, HASH_ZIPLIST -> new Ziplist(PackedStrings.string(source));
            case HASH_LISTPACK, SORTED_SET_LISTPACK, SET_LISTPACK -> new Listpack(PackedStrings.string(source));
            case SET_INTSET -> new Intset(PackedStrings.string(source));
            case LIST_OF_ZIPLISTS, LIST_OF_LISTPACKS -> new Nodes(source, form);
            case HASH_WITH_TIMES -> new TimedFields(source);
            case HASH_WITH_TIMES_LISTPACK -> new TimedListpack(source);
            case MODULE -> new ModuleFields(source);
            case STREAM, STREAM_7, STREAM_7_2, STREAM_8_6, STREAM_8_8 ->
                throw new IllegalStateException("a stream has parts");
        };
    }
}
