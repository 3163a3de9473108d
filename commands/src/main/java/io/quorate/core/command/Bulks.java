package io.quorate.core.command;

import java.util.AbstractList;
import java.util.List;

/// Bulk strings that are created while they are sent.
public final class Bulks extends AbstractList<Reply> implements Reply.Weighed {
    private final List<byte[]> values;

    /// 0 until it is asked for.
    private long bytes;

    public Bulks(List<byte[]> values) {
        this.values = values;
    }

    @Override
    public Reply get(int index) {
        return Reply.bulk(values.get(index));
    }

    @Override
    public int size() {
        return values.size();
    }

    @Override
    public long bytes() {
        if (bytes == 0) for (byte[] value : values) bytes += ReplySize.OVERHEAD_BYTES + (long) value.length;
        return bytes;
    }
}
