package io.quorate.core.rdb;

import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import org.jspecify.annotations.Nullable;

/// A long list: nodes that pack several elements into one string, and nodes with a single long element.
final class Nodes implements Elements {
    private static final long ALONE = 1;
    private static final long PACKED = 2;

    private final ByteSource source;
    private final Form form;
    private long left;
    private @Nullable Elements node;

    /// @param form [Form#LIST_OF_LISTPACKS] or [Form#LIST_OF_ZIPLISTS]
    Nodes(ByteSource source, Form form) {
        this.source = source;
        this.form = form;
        left = PackedStrings.length(source);
    }

    @Override
    public boolean hasNext() {
        while (node == null || !node.hasNext()) {
            if (left == 0) return false;
            left--;
            node = nextNode();
        }
        return true;
    }

    private Elements nextNode() {
        if (form == Form.LIST_OF_ZIPLISTS) return new Ziplist(PackedStrings.string(source));
        long container = PackedStrings.length(source);
        if (container == PACKED) return new Listpack(PackedStrings.string(source));
        if (container == ALONE) return new OneElement(PackedStrings.string(source));
        throw new MalformedException("unknown type of a list's node: " + container);
    }

    @Override
    public byte[] next() {
        if (node == null || !hasNext()) throw new MalformedException("no more elements");
        return node.next();
    }
}
