package io.quorate.core.command;

import java.util.List;

/// The places at which a command's arguments name elements of a collection.
///
/// @param first index of the first name in a request without options; the command's name is at 0
/// @param step distance to the next name; 0 if there is one only
public record ElementNames(int first, int step) {
    /// For a command that names no elements.
    static final ElementNames NONE = one(Integer.MAX_VALUE);

    /// One name at an index.
    public static ElementNames one(int place) {
        return new ElementNames(place, 0);
    }

    /// Names from an index to the end of the arguments.
    public static ElementNames from(int first, int step) {
        return new ElementNames(first, step);
    }

    /// The names in a request; none where arguments are missing.
    ///
    /// @param options those of the command: leading ones move the names back
    public List<byte[]> in(byte[][] arguments, OptionWords options) {
        int start = first + options.leadingCount(arguments);
        if (start >= arguments.length) return List.of();
        if (step == 0) return List.of(arguments[start]);
        byte[][] names = new byte[(arguments.length - start + step - 1) / step][];
        for (int i = 0; i < names.length; i++) names[i] = arguments[start + i * step];
        return List.of(names);
    }
}
