package io.quorate.core.command;

import io.quorate.core.store.Head;
import java.util.OptionalInt;

/// The names by which clients call the types of values.
public final class TypeName {
    private TypeName() {}

    /// The name of a key's type.
    public static String of(Head head) {
        return of(head.type());
    }

    /// The name of a type, such as [Head#SET].
    public static String of(int type) {
        return switch (type) {
            case Head.STRING -> "string";
            case Head.HASH -> "hash";
            case Head.LIST -> "list";
            case Head.SET -> "set";
            case Head.SORTED_SET -> "zset";
            case Head.STREAM -> "stream";
            default -> throw new IllegalStateException("a key of unknown type " + type);
        };
    }

    /// The type with a name, in any case; empty if no key can have it.
    public static OptionalInt parse(Execution execution, int place) {
        if (execution.says(place, "STRING")) return OptionalInt.of(Head.STRING);
        if (execution.says(place, "HASH")) return OptionalInt.of(Head.HASH);
        if (execution.says(place, "LIST")) return OptionalInt.of(Head.LIST);
        if (execution.says(place, "SET")) return OptionalInt.of(Head.SET);
        if (execution.says(place, "STREAM")) return OptionalInt.of(Head.STREAM);
        return execution.says(place, "ZSET") ? OptionalInt.of(Head.SORTED_SET) : OptionalInt.empty();
    }
}
