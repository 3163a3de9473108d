package io.quorate.core.rdb;

import io.quorate.core.wire.MalformedException;
import org.jspecify.annotations.Nullable;

/// A single element.
final class OneElement implements Elements {
    private byte @Nullable [] element;

    OneElement(byte[] element) {
        this.element = element;
    }

    @Override
    public boolean hasNext() {
        return element != null;
    }

    @Override
    public byte[] next() {
        byte[] only = element;
        if (only == null) throw new MalformedException("no more elements");
        element = null;
        return only;
    }
}
