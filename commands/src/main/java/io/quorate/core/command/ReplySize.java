package io.quorate.core.command;

import java.util.List;

/// Estimates the memory that a reply takes until it is sent.
public final class ReplySize {
    /// Memory of a reply or an element without its content: an object and its place in a list.
    public static final int OVERHEAD_BYTES = 32;

    /// Memory of a shared message for each of its clients: a place in a queue that may be half empty.
    private static final int SHARED_OVERHEAD_BYTES = 8;

    /// The size of a longer list is estimated from samples, so that the turn stays short.
    private static final int WEIGHED_MAX = 1 << 20;

    private static final int SAMPLES = 128;

    /// Most elements that are copied out of their list, which may create them on demand.
    public static final int COPIED_MAX = 128;

    private ReplySize() {}

    /// The size in bytes. Elements that share their bytes count whole.
    public static long of(Reply reply) {
        if (reply instanceof Reply.Bulk value) return OVERHEAD_BYTES + (long) value.length();
        return reply instanceof Reply.Int ? OVERHEAD_BYTES : ofAny(reply);
    }

    private static long ofAny(Reply reply) {
        return switch (reply) {
            case Reply.Simple line -> OVERHEAD_BYTES + (long) line.text().length();

            case Reply.Array array -> of(array.elements());
            case Reply.Pairs pairs -> of(pairs.elements());
            case Reply.Members members -> of(members.elements());
            case Reply.Couples couples -> of(couples.elements());
            case Reply.ByKey byKey -> of(byKey.elements());
            case Reply.Push push -> of(push.elements());
            case Reply.Sequence sequence -> of(sequence.replies());
            case Reply.Error error -> OVERHEAD_BYTES + (long) error.text().length();
            case Reply.Verbatim verbatim ->
                OVERHEAD_BYTES + 2L * verbatim.text().length();
            case Reply.Shared shared -> SHARED_OVERHEAD_BYTES + shared.bytes() / shared.clientCount();
            default -> OVERHEAD_BYTES;
        };
    }

    private static long of(List<Reply> elements) {
        if (elements instanceof Reply.Weighed known) return OVERHEAD_BYTES + known.bytes();
        if (elements.size() > WEIGHED_MAX) {
            long sum = 0;
            for (int i = 0; i < SAMPLES; i++) sum += of(elements.get(i * (elements.size() / SAMPLES)));
            return sum / SAMPLES * elements.size();
        }
        long bytes = OVERHEAD_BYTES;
        // A loop over a list of unknown class makes two calls for each element.
        if (elements.size() <= COPIED_MAX) for (Object element : elements.toArray()) bytes += of((Reply) element);
        else for (Reply element : elements) bytes += of(element);
        return bytes;
    }
}
