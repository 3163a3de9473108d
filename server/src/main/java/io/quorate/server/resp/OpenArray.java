package io.quorate.server.resp;

import io.quorate.core.command.LazyReplies;
import io.quorate.core.command.Reply;
import io.quorate.core.command.ReplySize;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The elements of a reply that are not written yet.
///
/// Replies come in lists of many classes, so each call of a list costs about as much as to write a short element.
/// Therefore the commonest lists are read without such calls.
final class OpenArray {
    /// The array of which this one is an element.
    final @Nullable OpenArray outer;

    private final int count;
    private @Nullable LazyReplies lazy;
    private Object @Nullable [] copied;

    /// For other long lists. They may be slow to find an index, as that of `KEYS` is.
    private Iterator<Reply> rest = Collections.emptyIterator();

    private int next;

    OpenArray(List<Reply> elements, @Nullable OpenArray outer) {
        this.outer = outer;
        count = elements.size();
        if (elements instanceof LazyReplies its) lazy = its;
        else if (count <= ReplySize.COPIED_MAX) copied = elements.toArray();
        else rest = elements.iterator();
    }

    /// Writes the next elements as long as they are known to be strings, and fit.
    void writeStrings(RespWriter out) {
        byte[][] strings = lazy == null ? null : lazy.strings();
        for (; strings != null && next < count && strings[next].length < out.room(); next++)
            out.bulk(strings[next], 0, strings[next].length);
    }

    boolean hasNext() {
        return next < count;
    }

    Reply next() {
        int index = next++;
        if (copied != null) return (Reply) copied[index];
        return lazy == null ? rest.next() : lazy.get(index);
    }
}
