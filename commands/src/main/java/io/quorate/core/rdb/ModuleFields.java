package io.quorate.core.rdb;

import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.nio.charset.StandardCharsets;

/// The value of a module's type. Its elements are the version of its encoding, and then its fields. Numbers are
/// given as text, and whole ones as signed.
///
/// `| id | (tag | field) ... | 0 |`. The id has six bits for each letter of the name, and ten for the version.
public final class ModuleFields implements Elements {
    /// The tags of the fields.
    public static final int END = 0, SIGNED = 1, UNSIGNED = 2, FLOAT = 3, DOUBLE = 4, STRING = 5;

    private static final String LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    private static final int VERSION_BITS = 10;
    private static final int ID = -1;

    private final ByteSource source;
    private int tag = ID;

    ModuleFields(ByteSource source) {
        this.source = source;
    }

    /// The name of the type with an id.
    public static String nameOf(long id) {
        var name = new StringBuilder();
        for (int shift = 58; shift >= VERSION_BITS; shift -= 6) name.append(LETTERS.charAt((int) (id >>> shift) & 63));
        return name.toString();
    }

    static long idOf(String name, int version) {
        long id = name.chars().mapToLong(LETTERS::indexOf).reduce(0, (bits, letter) -> bits << 6 | letter);
        id = id << VERSION_BITS | version;
        if (!nameOf(id).equals(name)) throw new IllegalArgumentException(name + " is not nine of " + LETTERS);
        return id;
    }

    @Override
    public boolean hasNext() {
        return tag != END;
    }

    @Override
    public byte[] next() {
        byte[] field = switch (tag) {
            case ID -> text(PackedStrings.number(source) & (1 << VERSION_BITS) - 1);
            case SIGNED, UNSIGNED -> text(PackedStrings.number(source));
            case FLOAT -> text(Float.intBitsToFloat(Integer.reverseBytes(source.getInt())));
            case DOUBLE -> text(Double.longBitsToDouble(Long.reverseBytes(source.getLong())));
            case STRING -> PackedStrings.string(source);
            default -> throw new MalformedException("a module's field with the tag " + tag);
        };
        tag = source.getByte();
        return field;
    }

    private static byte[] text(Number number) {
        return number.toString().getBytes(StandardCharsets.ISO_8859_1);
    }
}
