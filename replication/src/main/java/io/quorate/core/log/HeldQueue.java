package io.quorate.core.log;

import java.util.ArrayDeque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The replies that wait for one kind of condition, in the order of their conditions and then of their numbers.
///
/// Nearly all replies come in that order, and need no heap.
final class HeldQueue<R extends HeldReply> {
    private final ArrayDeque<R> inOrder = new ArrayDeque<>();
    private final PriorityQueue<R> others = new PriorityQueue<>(HeldQueue::compare);

    private static int compare(HeldReply a, HeldReply b) {
        int byCondition = Long.compare(a.until, b.until);
        return byCondition != 0 ? byCondition : Long.compare(a.number, b.number);
    }

    void add(R reply) {
        if (inOrder.isEmpty() || compare(inOrder.getLast(), reply) < 0) inOrder.add(reply);
        else others.add(reply);
    }

    boolean isEmpty() {
        return inOrder.isEmpty() && others.isEmpty();
    }

    /// Removes the first reply if its condition is reached; else returns null.
    @Nullable
    R poll(long reached) {
        R other = others.peek();
        Queue<R> queue =
                other != null && (inOrder.isEmpty() || compare(other, inOrder.getFirst()) < 0) ? others : inOrder;
        R first = queue.peek();
        return first != null && first.until <= reached ? queue.remove() : null;
    }

    /// Moves the replies that match to a list, in any order.
    void moveTo(List<R> removed, Predicate<R> which) {
        Predicate<R> moving = reply -> which.test(reply) && removed.add(reply);
        inOrder.removeIf(moving);
        others.removeIf(moving);
    }
}
