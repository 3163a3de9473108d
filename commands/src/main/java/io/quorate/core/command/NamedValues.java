package io.quorate.core.command;

import java.io.Serial;
import java.util.ArrayList;

/// Builds a reply that is a map, in the order of the calls.
public final class NamedValues {
    /// Names and values of most such replies.
    private static final int USUAL_SIZE = 20;

    private final Elements all = new Elements();

    /// The elements, with their size: each stage of a request asks for it.
    private static final class Elements extends ArrayList<Reply> implements Reply.Weighed {
        @Serial
        private static final long serialVersionUID = 1;

        private long bytes;

        Elements() {
            super(USUAL_SIZE);
        }

        @Override
        public long bytes() {
            return bytes;
        }
    }

    public NamedValues with(String name, Reply value) {
        Reply key = Reply.bulk(name);
        all.add(key);
        all.add(value);
        all.bytes += ReplySize.of(key) + ReplySize.of(value);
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
