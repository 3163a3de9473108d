package io.quorate.core.collection;

import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Transaction;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Builds a sorted set as a copy of a large one, and then changes a few members. Copied rows are sorted and
/// counted already. All members must be short, because a change may read hundreds of them.
///
/// @param copying null once the copy is complete
/// @param made the sorted set so far; null before the first step
/// @param changes the members that get these scores, or are removed; null if there are none
public record Amending(
        Key key,
        @Nullable Making copying,
        @Nullable Head made,
        @Nullable Walk<Scored> changes,
        boolean removes) implements Making {
    /// A change costs about as much as so many members take to be sorted, counted and written.
    private static final int CHANGE_COST = 16;

    /// The fewest members of the large set. The result must have too many for a head.
    private static final int COUNT_MIN = 160;

    /// True if a value is a sorted set that should be copied for so many changes.
    public static boolean pays(Head head, long changeCount) {
        return head.type() == Head.SORTED_SET
                && Extent.of(head).count() >= Math.max(COUNT_MIN, CHANGE_COST * changeCount);
    }

    /// @param head of `from`, for which this [#pays]
    public static Amending of(Key from, Head head, Key to, @Nullable Walk<Scored> changes, boolean removes) {
        var copying = new Copying(from, head.withDeadline(Head.NO_DEADLINE), to, Head.NO_GENERATION, new byte[0]);
        return new Amending(to, copying, null, changes, removes);
    }

    @Override
    public Progress next(Transaction transaction, int countMax) {
        if (copying != null) {
            Progress copied = copying.next(transaction, countMax);
            return then(copied.rest(), copied.made(), changes);
        }
        Walk.Portion<Scored> portion =
                Objects.requireNonNull(changes).next(transaction, Math.ceilDiv(countMax, CHANGE_COST));
        List<byte[]> members = portion.elements().stream().map(Scored::member).toList();
        var ranking = new Ranking(transaction, key, made);
        if (removes) ranking.removeAll(members);
        else ranking.putAll(members, (place, _) -> portion.elements().get(place).score());
        return then(null, ranking.head(), portion.rest());
    }

    private Progress then(@Nullable Making uncopied, @Nullable Head now, @Nullable Walk<Scored> left) {
        boolean isDone = uncopied == null && left == null;
        return new Progress(now, isDone ? null : new Amending(key, uncopied, now, left, removes));
    }
}
