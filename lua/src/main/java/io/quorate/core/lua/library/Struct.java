package io.quorate.core.lua.library;

import static io.quorate.core.lua.Numerals.isDigit;

import io.quorate.core.lua.Buffer;
import io.quorate.core.lua.Call;
import io.quorate.core.lua.Lua;
import io.quorate.core.lua.Numerals;
import io.quorate.core.lua.Table;

/// The library `struct`: values in the layout of C structures.
///
/// @see <a href="https://www.inf.puc-rio.br/~roberto/struct/">Ierusalimschy, "Library for Converting Data to and from C
/// Structs for Lua 5.1"</a>
final class Struct {
    /// Alignment of the strictest type, for `!` without a number.
    private static final int ALIGNMENT_MAX = 8;

    /// Largest size of an integer.
    private static final int INTEGER_BYTES_MAX = 32;

    private Struct() {}

    static Table of(Lua lua) {
        return new Exports(lua, new Table(lua, 0, 3))
                .function("pack", Struct::pack)
                .function("unpack", Struct::unpack)
                .function("size", Struct::size)
                .table();
    }

    /// The options of a format, one after the other.
    private static final class Format {
        private final Call call;
        private final byte[] text;
        private int next;
        private char option;
        /// Bytes of the option's value; 0 if the value says.
        private int size;
        private boolean isBig;
        private int alignment = 1;

        Format(Call call) {
            this.call = call;
            text = call.string(1).array();
            call.lua().spend(text.length);
        }

        /// Reads the next option; false at the end.
        boolean advance() {
            if (next == text.length || text[next] == 0) return false;
            option = (char) (text[next++] & 0xFF);
            size = switch (option) {
                case 'b', 'B', 'x' -> 1;
                case 'h', 'H' -> 2;
                case 'l', 'L', 'd', 'T' -> 8;
                case 'f' -> 4;
                case 'c' -> number(1);
                case 's', ' ', '<', '>', '!' -> 0;
                case 'i', 'I' -> integerSize();
                default -> throw call.bad(1, "invalid format option '" + option + "'");
            };
            return true;
        }

        private int integerSize() {
            int bytes = number(4);
            if (bytes > INTEGER_BYTES_MAX) {
                throw call.lua().error("integral size " + bytes + " is larger than limit of " + INTEGER_BYTES_MAX);
            }
            return bytes;
        }

        private int number(int otherwise) {
            if (next == text.length || !isDigit(text[next])) return otherwise;
            long value = 0;
            while (next < text.length && isDigit(text[next])) {
                value = value * 10 + text[next++] - '0';
                if (value > Integer.MAX_VALUE) throw call.lua().error("integral size overflow");
            }
            return (int) value;
        }

        /// Bytes to leave out before the value.
        int padding(long position) {
            if (size == 0 || option == 'c') return 0;
            int unit = Math.min(size, alignment);
            return (int) (unit - (position & unit - 1)) & unit - 1;
        }

        boolean isInteger() {
            return "bBhHlLiIT".indexOf(option) >= 0;
        }

        /// Applies an option that has no value.
        void configure() {
            switch (option) {
                case '<' -> isBig = false;
                case '>' -> isBig = true;
                case '!' -> {
                    int wanted = number(ALIGNMENT_MAX);
                    if (Integer.bitCount(wanted) != 1) {
                        throw call.lua().error("alignment " + wanted + " is not a power of 2");
                    }
                    alignment = wanted;
                }
                default -> {}
            }
        }
    }

    // ---- Packing ----

    private static int pack(Call call) {
        Format format = new Format(call);
        var out = new Buffer(call.lua());
        int argument = 2;
        while (format.advance()) {
            for (int i = format.padding(out.length()); i > 0; i--) out.append(0);
            if (format.isInteger()) {
                write(out, Numerals.toUnsigned(call.number(given(call, argument++, "number"))), format);
            } else {
                switch (format.option) {
                    case 'x' -> out.append(0);
                    case 'f' ->
                        write(
                                out,
                                Float.floatToRawIntBits((float) call.number(given(call, argument++, "number"))),
                                format);
                    case 'd' ->
                        write(out, Double.doubleToRawLongBits(call.number(given(call, argument++, "number"))), format);
                    case 'c', 's' -> {
                        byte[] bytes =
                                call.string(given(call, argument++, "string")).array();
                        int size = format.size == 0 ? bytes.length : format.size;
                        if (bytes.length < size) throw call.bad(argument, "string too short");
                        out.append(bytes, 0, size);
                        if (format.option == 's') out.append(0);
                    }
                    default -> format.configure();
                }
            }
        }
        return call.result(out.finish());
    }

    /// The place of an argument that has to be there. Errors call a missing one nil.
    private static int given(Call call, int place, String type) {
        if (place > call.count()) throw call.bad(place, type + " expected, got nil");
        return place;
    }

    private static void write(Buffer out, long value, Format format) {
        for (int i = 0; i < format.size; i++) {
            int place = format.isBig ? format.size - 1 - i : i;
            out.append(place < Long.BYTES ? (int) (value >>> 8 * place) : 0);
        }
    }

    // ---- Unpacking ----

    private static int unpack(Call call) {
        Format format = new Format(call);
        byte[] data = call.string(2).array();
        long start = call.whole(3, 1);
        if (start == 0) throw call.bad(3, "offset must be 1 or greater");
        long position = start - 1;
        Lua lua = call.lua();
        int height = lua.height();
        while (format.advance()) {
            position += format.padding(position);
            if (position < 0 || position > data.length - format.size) throw call.bad(2, "data string too short");
            if (!call.hasRoom(2)) throw call.lua().error("stack overflow (too many results)");
            int at = (int) position;
            position += format.size;
            if (format.isInteger()) {
                lua.push(integer(data, at, format));
                continue;
            }
            switch (format.option) {
                case 'x' -> {}
                case 'f' -> lua.push(Float.intBitsToFloat((int) read(data, at, format)));
                case 'd' -> lua.push(Double.longBitsToDouble(read(data, at, format)));
                case 'c' -> {
                    int size = format.size;
                    if (size == 0) {
                        size = previousSize(call, lua.height() > height, data.length - position);
                        position += size;
                    }
                    lua.push(lua.string(data, at, at + size));
                }
                case 's' -> {
                    int end = at;
                    while (end < data.length && data[end] != 0) end++;
                    if (end == data.length) throw call.lua().error("unfinished string in data");
                    lua.push(lua.string(data, at, end));
                    position = end + 1L;
                }
                default -> format.configure();
            }
        }
        lua.push((double) (position + 1));
        return lua.height() - height;
    }

    /// Takes the number that was read last, as the length of a string.
    private static int previousSize(Call call, boolean hasResults, long left) {
        Double size = hasResults ? call.lua().toNumber(call.lua().pop()) : null;
        if (size == null) throw call.lua().error("format 'c0' needs a previous size");
        long length = Numerals.toUnsigned(size);
        if (length < 0 || length > left) throw call.bad(2, "data string too short");
        return (int) length;
    }

    private static long read(byte[] data, int at, Format format) {
        long value = 0;
        for (int i = 0; i < format.size; i++) {
            int place = format.isBig ? format.size - 1 - i : i;
            if (place < Long.BYTES) value |= (data[at + i] & 0xFFL) << 8 * place;
        }
        return value;
    }

    private static double integer(byte[] data, int at, Format format) {
        long value = read(data, at, format);
        int unused = Math.max(0, Long.SIZE - Byte.SIZE * format.size);
        if (Character.isLowerCase(format.option)) return value << unused >> unused;
        return unsignedValue(value);
    }

    /// An `unsigned long` of C as a number, rounded once.
    static double unsignedValue(long value) {
        return value >= 0 ? value : (value >>> 1 | value & 1) * 2.0;
    }

    private static int size(Call call) {
        Format format = new Format(call);
        long position = 0;
        while (format.advance()) {
            position += format.padding(position);
            if (format.option == 's' || format.option == 'c' && format.size == 0) {
                throw call.bad(1, "option '" + (format.option == 's' ? "s" : "c0") + "' has no fixed size");
            }
            format.configure();
            position += format.size;
        }
        return call.result((double) position);
    }
}
