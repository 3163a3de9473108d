package io.quorate.core.script;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Bytes as a key of a map.
record Text(byte[] bytes) {
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Text(byte[] its) && Arrays.equals(bytes, its);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }
}
