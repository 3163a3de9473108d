package io.quorate.core.shard.range;

import io.quorate.core.command.Reply;
import java.util.ArrayList;
import java.util.List;

/// The reply to `RANGE`, while it is gathered.
final class RangeItems {
    /// Memory that an item takes beside its bytes.
    private static final int ITEM_BYTES = 56;

    private final RangeRequest request;
    private final long bytesMax;
    private List<Reply> items = new ArrayList<>();
    private int size;
    private long bytes;

    RangeItems(RangeRequest request, long bytesMax) {
        this.request = request;
        this.bytesMax = bytesMax;
    }

    /// Number of items of each key.
    int width() {
        return request.hasValues() ? 2 : 1;
    }

    void add(Reply item) {
        items.add(item);
        size++;
        bytes += ITEM_BYTES + (item instanceof Reply.Bulk bulk ? bulk.length() : 0);
    }

    /// These items and some more. This object stays as it is, because the run that has read them may be dropped.
    RangeItems with(List<Reply> more) {
        var all = new RangeItems(request, bytesMax);
        items.subList(size, items.size()).clear();
        all.items = items;
        all.size = size;
        all.bytes = bytes;
        more.forEach(all::add);
        return all;
    }

    /// Number of keys to read next, at most a page; 0 if the reply is complete.
    int wanted() {
        return bytes > bytesMax ? 0 : (int) Math.min(request.limit() - size / width(), RangePage.KEYS_MAX);
    }

    Reply reply() {
        if (bytes <= bytesMax) return Reply.array(items);
        return Reply.error("ERR the keys of the range take more than " + bytesMax
                + " bytes of memory: use LIMIT, and resume behind the last key");
    }
}
