package io.quorate.core.collection;

import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Transaction;
import java.util.List;

/// Copies the value of a key for another key. One way for all types: the rows of a collection mean the same under any
/// generation.
///
/// @param head of `from`
/// @param generation of the copy; [Head#NO_GENERATION] before the first row
/// @param next the first element that is not copied yet; no bytes for the first of all
public record Copying(Key from, Head head, Key to, long generation, byte[] next) implements Making {
    private static final byte[] NO_BYTES = new byte[0];

    @Override
    public Progress next(Transaction transaction, int countMax) {
        if (head.generation() == Head.NO_GENERATION) return new Progress(head, null);
        long into = generation == Head.NO_GENERATION ? transaction.newGeneration() : generation;
        var source = ElementRows.of(transaction, from, head);
        var target = new ElementRows(transaction, to, into);
        int wanted = Extent.of(head).portion(countMax);
        List<Element> found = source.range(next, NO_BYTES, wanted);
        Cuts cuts = Cuts.of(head);
        for (Element each : found) if (!cuts.hide(each.key(), each.value())) target.put(each.key(), each.value());
        Head made = under(into);
        if (found.size() < wanted) return new Progress(made, null);
        byte[] behind = ElementRows.behind(found.getLast().key());
        return new Progress(made, new Copying(from, head, to, into, behind));
    }

    @Override
    public Head resultLike(Head made) {
        return under(made.generation());
    }

    private Head under(long copy) {
        return head.withHome(Head.NO_HOME).withGeneration(copy);
    }
}
