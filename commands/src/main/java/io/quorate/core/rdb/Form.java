package io.quorate.core.rdb;

import io.quorate.core.wire.MalformedException;
import org.jspecify.annotations.Nullable;

/// The encoding of a value in a payload, given by the payload's first byte.
public enum Form {
    STRING(0, Kind.STRING),
    LIST(1, Kind.LIST),
    SET(2, Kind.SET),
    /// Scores as text, until Redis 3.2.
    SORTED_SET_WITH_TEXT(3, Kind.SORTED_SET),
    HASH(4, Kind.HASH),
    SORTED_SET(5, Kind.SORTED_SET),
    /// See [ModuleFields].
    MODULE(7, Kind.MODULE),
    LIST_ZIPLIST(10, Kind.LIST),
    SET_INTSET(11, Kind.SET),
    SORTED_SET_ZIPLIST(12, Kind.SORTED_SET),
    HASH_ZIPLIST(13, Kind.HASH),
    LIST_OF_ZIPLISTS(14, Kind.LIST),
    STREAM(15, Kind.STREAM),
    HASH_LISTPACK(16, Kind.HASH),
    SORTED_SET_LISTPACK(17, Kind.SORTED_SET),
    LIST_OF_LISTPACKS(18, Kind.LIST),
    /// Since Redis 7.0.
    STREAM_7(19, Kind.STREAM),
    SET_LISTPACK(20, Kind.SET),
    /// Since Redis 7.2.
    STREAM_7_2(21, Kind.STREAM),
    /// Since Redis 7.4.
    HASH_WITH_TIMES(24, Kind.HASH),
    HASH_WITH_TIMES_LISTPACK(25, Kind.HASH),
    /// Since Redis 8.6.
    STREAM_8_6(26, Kind.STREAM),
    /// Since Redis 8.8.
    STREAM_8_8(27, Kind.STREAM),
    /// Since Valkey 9. Previews of Redis 7.4 had the code for another form.
    HASH_OF_VALKEY(22, Kind.HASH);

    /// The type of a value, independent of its form.
    public enum Kind {
        STRING("string"),
        LIST("list"),
        SET("set"),
        SORTED_SET("zset"),
        HASH("hash"),
        STREAM("stream"),
        /// Any other type. Each has its name in its payloads.
        MODULE("");

        final String typeName;

        Kind(String typeName) {
            this.typeName = typeName;
        }

        /// @param typeName as `TYPE` replies it
        public static Kind named(String typeName) {
            for (Kind kind : values()) if (kind.typeName.equals(typeName)) return kind;
            return MODULE;
        }
    }

    /// First version number of Valkey's own series, which began with its release 9.
    public static final int VALKEY = 80;

    private final int code;
    private final Kind kind;

    Form(int code, Kind kind) {
        this.code = code;
        this.kind = kind;
    }

    public int code() {
        return code;
    }

    /// The type of a value in this form.
    public Kind kind() {
        return kind;
    }

    /// @param version version of the payload
    /// @throws MalformedException if the form is unknown
    public static Form of(int code, int version) {
        boolean isOfValkey = version >= VALKEY && code > STREAM_7_2.code;
        for (Form form : values()) if (form.code == code && isOfValkey == (form == HASH_OF_VALKEY)) return form;
        throw new MalformedException("unknown form of a value: " + code);
    }

    /// The name of a type that Quorate does not have; null if Quorate has the type, or if the code is unknown.
    ///
    /// @param version version of the payload: Valkey and Redis use some codes for different types
    public static @Nullable String foreign(int code, int version) {
        return switch (code) {
            case 6, 7 -> "a module's value";
            case 22 -> version < VALKEY ? "a hash with fields that expire" : null;
            case 23 -> version < VALKEY ? "a hash with fields that expire" : "a hash of paths";
            case 24 -> version < VALKEY ? null : "a set with members that expire";
            case 28 -> version < VALKEY ? "an array" : null;
            default -> null;
        };
    }
}
