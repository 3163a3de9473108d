package io.quorate.core.command;

import io.quorate.core.store.Head;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The types of a node by code and by name. Immutable.
///
/// It is also the body of `TYPE`. So a shard finds the types among its commands, and the two cannot disagree.
public final class ValueTypes implements Command.Body {
    private final List<ValueType> all;
    private final @Nullable ValueType[] byCode = new ValueType[Head.TYPE_MAX + 1];

    /// @throws IllegalArgumentException if a code or a name is not free
    public ValueTypes(List<ValueType> types) {
        all = List.copyOf(types);
        for (ValueType type : all) {
            int code = type.code();
            if (!Head.isType(code) || byCode[code] != null || !type.equals(named(type.name())))
                throw new IllegalArgumentException("the name " + type.name() + " or the code " + code + " is not free");
            byCode[code] = type;
        }
    }

    /// The types that some commands were made for; none if `TYPE` is not among them.
    public static ValueTypes of(List<Command> commands) {
        for (Command command : commands) if (command.body() instanceof ValueTypes types) return types;
        return new ValueTypes(List.of());
    }

    public List<ValueType> all() {
        return all;
    }

    /// The type of a stored value.
    public ValueType of(int code) {
        ValueType type = byCode[code];
        if (type == null) throw new IllegalStateException("a key of unknown type " + code);
        return type;
    }

    /// The type with a name, in any case; null if there is none.
    public @Nullable ValueType named(String name) {
        for (ValueType type : all) if (type.name().equalsIgnoreCase(name)) return type;
        return null;
    }

    /// The name of the type with a code; `none` if there is no such type.
    public String nameOf(int code) {
        return code < 0 || byCode[code] == null ? "none" : of(code).name();
    }

    @Override
    public Reply execute(Execution execution) {
        Head head = execution.readPrefix(execution.key(1));
        return new Reply.Simple(head == null ? "none" : of(head.type()).name());
    }
}
