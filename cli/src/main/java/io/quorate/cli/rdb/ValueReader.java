package io.quorate.cli.rdb;

import io.quorate.core.collection.StreamId;
import io.quorate.core.rdb.Dump;
import io.quorate.core.rdb.Form;
import io.quorate.core.rdb.ModuleFields;
import io.quorate.core.rdb.PackedStrings;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.MalformedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// Finds the end of a value in an RDB file, and cuts large collections into pieces on the way.
///
/// Most forms are `| count | unit ... |`, and any run of their units is a value of the same form.
///
/// @param version that of the file
/// @param scratch the folder for the pieces
public record ValueReader(Input input, int version, Path scratch) {
    private static final int PIECE_BYTES = 1 << 20;
    private static final int ARRAY = 28;
    private static final int ID_BYTES = 16;

    /// Reads a payload of `DUMP`.
    ///
    /// @throws MalformedException if its form is unknown, or that of a module
    public static Value ofPayload(byte[] payload, Path scratch) throws IOException {
        var input = new Input(payload);
        int version = Dump.version(payload);
        Form form = Form.of(input.next(), version);
        if (form == Form.MODULE) throw new MalformedException("a module's value");
        return new ValueReader(input, version, scratch).read(form);
    }

    /// Passes a value of a type that Quorate lacks.
    ///
    /// @return the name of the type; empty if Quorate has it, and nothing was read
    Optional<String> passForeign(int code) throws IOException {
        if (code == Form.MODULE.code()) {
            String name = ModuleFields.nameOf(input.number());
            passModuleData();
            return Optional.of("a value of the module type " + name);
        }
        if (code != ARRAY || version >= Form.VALKEY) return Optional.empty();
        long count = input.number();
        if (input.number() != 0) input.number();
        for (long left = count; left > 0; left--) {
            input.number();
            long tag = input.number();
            if (tag == 1 || tag == 2) input.pass(Long.BYTES);
            else input.passString();
        }
        return Optional.of("an array of Redis 8.8");
    }

    /// A module tags each thing that it writes.
    void passModuleData() throws IOException {
        for (long tag = input.number(); tag != 0; tag = input.number()) {
            if (tag == 1 || tag == 2) input.number();
            else if (tag == 3 || tag == 4) input.pass(4 * (tag - 2));
            else if (tag == 5) input.passString();
            else throw new MalformedException("unknown data of a module: " + tag);
        }
    }

    void pass(Form form) throws IOException {
        if (hasFirstDeadline(form)) input.pass(Long.BYTES);
        for (long left = hasCount(form) ? input.number() : 1; left > 0; left--) passUnit(form);
        if (form.kind() != Form.Kind.STREAM) return;
        input.passNumbers(markCount(form));
        passGroups(form);
    }

    Value read(Form form) throws IOException {
        var value = new Value();
        var start = new ByteSink(Long.BYTES + 1);
        start.putByte(form.code());
        input.copyTo(start);
        if (hasFirstDeadline(form)) input.pass(Long.BYTES);
        input.copyTo(null);
        long count = hasCount(form) ? input.number() : 1;

        var units = new ByteSink(256);
        input.copyTo(units);
        long cut = 0;
        for (long done = 1; done <= count; done++) {
            passUnit(form);
            boolean isCut = done < count ? units.size() >= PIECE_BYTES : cut > 0;
            if (!isCut) continue;
            if (form.kind() == Form.Kind.STREAM) putEndWithoutGroups(form, StreamId.MAX, units);
            value.add(payload(start, done - cut, units), scratch);
            units.truncate(0);
            cut = done;
        }
        if (form.kind() == Form.Kind.STREAM) {
            input.passNumbers(markCount(form));
            if (cut > 0) {
                units.putByte(0);
                value.addLast(payload(start, 0, units));
                units.truncate(0);
                putEndWithoutGroups(form, StreamId.MIN, units);
                units.truncate(units.size() - 1);
            }
            passGroups(form);
        }
        input.copyTo(null);
        if (units.size() > 0 || cut == 0) value.addFirst(payload(start, hasCount(form) ? count - cut : -1, units));
        return value;
    }

    /// @param count negative if the form has none
    private byte[] payload(ByteSink start, long count, ByteSink rest) {
        var sink = new ByteSink(rest.size() + 32);
        sink.putBytes(start.array(), 0, start.size());
        if (count >= 0) PackedStrings.putLength(sink, count);
        sink.putBytes(rest.array(), 0, rest.size());
        return Dump.payloadOf(sink, version);
    }

    private static void putEndWithoutGroups(Form form, StreamId last, ByteSink sink) {
        long[] numbers = new long[markCount(form) + 1];
        numbers[1] = last.millis();
        numbers[2] = last.sequence();
        for (long number : numbers) PackedStrings.putLength(sink, number);
    }

    private static boolean hasFirstDeadline(Form form) {
        return form == Form.HASH_WITH_TIMES || form == Form.HASH_WITH_TIMES_LISTPACK;
    }

    private static boolean hasCount(Form form) {
        return switch (form) {
            case STRING,
                    LIST_ZIPLIST,
                    SET_INTSET,
                    SORTED_SET_ZIPLIST,
                    HASH_ZIPLIST,
                    HASH_LISTPACK,
                    SORTED_SET_LISTPACK,
                    SET_LISTPACK,
                    HASH_WITH_TIMES_LISTPACK -> false;
            default -> true;
        };
    }

    private void passUnit(Form form) throws IOException {
        if (form == Form.LIST_OF_LISTPACKS || form == Form.HASH_WITH_TIMES) input.number();
        input.passString();
        if (hasCount(form) && (form.kind() == Form.Kind.HASH || form.kind() == Form.Kind.STREAM)) input.passString();
        if (form == Form.SORTED_SET || form == Form.HASH_OF_VALKEY) input.pass(Long.BYTES);
        if (form != Form.SORTED_SET_WITH_TEXT) return;
        int length = input.next();
        if (length < 253) input.pass(length); // higher ones stand for infinities
    }

    /// The numbers between the entries of a stream and its groups.
    private static int markCount(Form form) {
        return form == Form.STREAM ? 3 : 8;
    }

    private void passGroups(Form form) throws IOException {
        for (long groups = input.number(); groups > 0; groups--) {
            input.passString();
            input.passNumbers(form == Form.STREAM ? 2 : 3);
            for (long pending = input.number(); pending > 0; pending--) {
                input.pass(ID_BYTES + Long.BYTES);
                input.number();
            }
            for (long consumers = input.number(); consumers > 0; consumers--) {
                input.passString();
                input.pass(form.code() < Form.STREAM_7_2.code() ? Long.BYTES : 2 * Long.BYTES);
                input.pass(input.number() * ID_BYTES);
            }
            if (form == Form.STREAM_8_8) input.pass(input.number() * ID_BYTES);
        }
        if (form.code() < Form.STREAM_8_6.code()) return;
        // The tokens of XADD IDMP, between their limits and their counters.
        input.passNumbers(2);
        for (long producers = input.number(); producers > 0; producers--) {
            input.passString();
            for (long tokens = input.number(); tokens > 0; tokens--) {
                input.passString();
                input.passNumbers(2);
            }
        }
        input.passNumbers(2);
    }
}
