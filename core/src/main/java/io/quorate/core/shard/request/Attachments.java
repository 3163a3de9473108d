package io.quorate.core.shard.request;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The state that features attach to a [Connection] or a [Request]: at most one value for each [Tag].
///
/// The values are few, so they are searched in order.
public final class Attachments {
    public static final Attachments NONE = new Attachments(new Object[0]);

    /// The name of a value. Only code that has the tag reaches the value.
    public static final class Tag<T> {
        /// A value under this tag, and no other.
        public Attachments of(T value) {
            return NONE.with(this, value);
        }
    }

    /// Each tag, followed by its value.
    private final Object[] pairs;

    private Attachments(Object[] pairs) {
        this.pairs = pairs;
    }

    @SuppressWarnings({"unchecked", "ReferenceEquality"}) // a tag is itself, and #with has checked the type
    <T> @Nullable T find(Tag<T> tag) {
        for (int i = 0; i < pairs.length; i += 2) if (pairs[i] == tag) return (T) pairs[i + 1];
        return null;
    }

    <T> Attachments with(Tag<T> tag, T value) {
        Object[] more = Arrays.copyOf(pairs, pairs.length + 2);
        more[pairs.length] = tag;
        more[pairs.length + 1] = value;
        return new Attachments(more);
    }
}
