package io.quorate.core.command.element;

import io.quorate.core.collection.Extent;
import io.quorate.core.collection.Making;
import io.quorate.core.collection.Walk;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Reply;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Transaction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/// A command that lists or counts the members of a union, an intersection or a difference.
///
/// Large collections of several partitions are read in pieces, as by a [Building] that writes nothing. One transaction
/// would have to keep every row that it looks up, which a run within one partition does not.
///
/// @param body the command's body, to start again
/// @param keys all keys that the command names
/// @param walked the keys whose members are all read; the others are only asked for these
public record Combining(
        Execution execution, CommandLimits limits, Command.Body body, List<Key> keys, List<Key> walked) {
    /// Reads in pieces exclude each other and all writers. So collections of up to this many pieces are read whole.
    private static final int WHOLE_PIECES = 100;

    /// Memory of a listed member beside its bytes.
    private static final int MEMBER_BYTES = 24;

    /// Least number of members that a count with a limit reads at once from other partitions.
    private static final int COUNTED_MIN = 64;

    /// Replies with the number of members.
    ///
    /// @param limit the number at which the count ends; 0 for none
    public <E> Reply count(Walk<E> members, long limit) {
        long countMax = limit == 0 ? Long.MAX_VALUE : limit;
        return run(members, new End<>(countMax, null, found -> Reply.integer(Math.min(countMax, found.count()))));
    }

    /// Replies with the members.
    ///
    /// @param reply takes a list that it may change
    public <E> Reply list(Walk<E> members, ToIntFunction<E> bytes, Function<List<E>, Reply> reply) {
        return run(members, new End<>(Long.MAX_VALUE, bytes, found -> reply.apply(found.members())));
    }

    private <E> Reply run(Walk<E> members, End<E> end) {
        Transaction transaction = execution.transaction();
        Making rest = new Step<>(members, end, new Found<>(null, List.of(), 0, 0), 0);
        if (transaction.spansPartitions() && (execution.isAlone() || execution.isShared()) && isLarge(transaction))
            return Building.of(execution, limits, body, new Building.Plan(keys, keys.getFirst(), rest, end));
        while (rest != null) rest = rest.next(transaction, Integer.MAX_VALUE).rest();
        return end.put(transaction, null);
    }

    private boolean isLarge(Transaction transaction) {
        long count = 0;
        for (Key key : walked) {
            Head head = transaction.head(key);
            if (head != null) count += Extent.of(head).count();
        }
        return count > (long) transaction.rules().limit(WHOLE_PIECES, 1) * limits.rowsPerTurnMax();
    }

    /// The members so far. Immutable, because a piece may be repeated.
    ///
    /// @param portion the last ones; empty if they are only counted
    private record Found<E>(@Nullable Found<E> before, List<E> portion, long count, long bytes) {
        List<E> members() {
            var portions = new ArrayDeque<List<E>>();
            for (Found<E> each = this; each != null; each = each.before) portions.addFirst(each.portion);
            List<E> all = new ArrayList<>((int) count);
            portions.forEach(all::addAll);
            return all;
        }
    }

    /// Makes the reply, in the run that has done the last step.
    private static final class End<E> implements Building.End {
        private final long countMax;

        /// Null if the members are only counted.
        private final @Nullable ToIntFunction<E> bytes;

        private final Function<Found<E>, Reply> reply;
        private @Nullable Found<E> found;

        End(long countMax, @Nullable ToIntFunction<E> bytes, Function<Found<E>, Reply> reply) {
            this.countMax = countMax;
            this.bytes = bytes;
            this.reply = reply;
        }

        Found<E> add(Found<E> before, List<E> more) {
            long count = before.count() + more.size();
            if (bytes == null) return new Found<>(null, List.of(), count, 0);
            long added = more.stream().mapToLong(bytes::applyAsInt).sum() + (long) MEMBER_BYTES * more.size();
            return new Found<>(before, more, count, before.bytes() + added);
        }

        @Override
        public Reply put(Transaction transaction, @Nullable Head made) {
            return reply.apply(Objects.requireNonNull(found));
        }
    }

    /// @param askedCount the members that earlier steps have asked for
    private record Step<E>(Walk<E> walk, End<E> end, Found<E> found, long askedCount) implements Making {
        @Override
        public Progress next(Transaction transaction, int countMax) {
            // Pieces forget what they have read, but not what they have found.
            if (countMax < Integer.MAX_VALUE) transaction.requireReadable(found.bytes());
            // The portions of a count with a limit grow, so that it reads little and needs few of them.
            long least = Math.max(end.countMax, transaction.spansPartitions() ? COUNTED_MIN : 1);
            int asked = (int) Math.min(countMax, Math.max(least, 3 * askedCount));
            Walk.Portion<E> portion = walk.next(transaction, asked);
            Found<E> more = end.add(found, portion.elements());
            Walk<E> rest = portion.rest();
            if (rest != null && more.count() < end.countMax)
                return new Progress(null, new Step<>(rest, end, more, askedCount + asked));
            end.found = more;
            return new Progress(null, null);
        }

        @Override
        public long keptBytes() {
            return found.bytes();
        }
    }
}
