package io.quorate.server.command;

import io.quorate.core.command.Reply;
import java.util.ArrayList;
import java.util.List;

/// A reply of named values under construction. The values keep their order.
final class Fields {
    private final List<Reply> elements = new ArrayList<>();

    Fields add(String name, Reply value) {
        elements.add(Reply.bulk(name));
        elements.add(value);
        return this;
    }

    Fields add(String name, String text) {
        return add(name, Reply.bulk(text));
    }

    Fields add(String name, long number) {
        return add(name, Reply.integer(number));
    }

    Reply reply() {
        return new Reply.Pairs(elements);
    }
}
