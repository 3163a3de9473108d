package io.quorate.core.shard.request;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The state that features attach to a [Connection] or a [Request]: at most one value for each [Tag].
///
/// The values are few, so they form a linked list. A request is searched a dozen times, and most have no value. For
/// them, a search is one comparison with [#NONE].
public final class Attachments {
    public static final Attachments NONE = new Attachments(null, null, null);

    /// The name of a value. Only code that has the tag reaches the value.
    public static final class Tag<T> {
        /// A value under this tag, and no other.
        public Attachments of(T value) {
            return NONE.with(this, value);
        }
    }

    private final @Nullable Tag<?> tag;
    private final @Nullable Object value;

    /// Null only in [#NONE].
    private final @Nullable Attachments earlier;

    private Attachments(@Nullable Tag<?> tag, @Nullable Object value, @Nullable Attachments earlier) {
        this.tag = tag;
        this.value = value;
        this.earlier = earlier;
    }

    @SuppressWarnings({"unchecked", "ReferenceEquality"}) // a tag is itself, and #with has checked the type
    <T> @Nullable T find(Tag<T> wanted) {
        for (Attachments each = this; each != NONE; each = Objects.requireNonNull(each.earlier)) {
            if (each.tag == wanted) return (T) each.value;
        }
        return null;
    }

    <T> Attachments with(Tag<T> itsTag, T added) {
        return new Attachments(itsTag, added, this);
    }
}
