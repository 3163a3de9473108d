package io.quorate.core.command;

import java.util.ArrayList;
import java.util.List;

/// Builds a reply that is a map, in the order of the calls.
public final class NamedValues {
    private final List<Reply> all = new ArrayList<>();

    public NamedValues with(String name, Reply value) {
        all.add(Reply.bulk(name));
        all.add(value);
        return this;
    }

    public NamedValues with(String name, long value) {
        return with(name, Reply.integer(value));
    }

    public NamedValues with(String name, String value) {
        return with(name, Reply.bulk(value));
    }

    public NamedValues with(String name, byte[] value) {
        return with(name, Reply.bulk(value));
    }

    public Reply reply() {
        return new Reply.Pairs(all);
    }
}
