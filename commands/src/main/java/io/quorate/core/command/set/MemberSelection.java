package io.quorate.core.command.set;

import io.quorate.core.collection.Members;
import io.quorate.core.collection.Walk;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Transaction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The union, intersection or difference of sets, each member once.
///
/// Walks through one set after the other and looks up each member in the other sets, so a small set costs little,
/// however large the others are.
///
/// @param sets keys of sets, or keys that do not exist
/// @param index index of the set that is walked through
/// @param place place within that set
record MemberSelection(Operation operation, List<Key> sets, int index, long place) implements Walk<byte[]> {
    /// How several sets are combined.
    enum Operation {
        UNION,
        INTERSECTION,
        DIFFERENCE
    }

    static MemberSelection of(Transaction transaction, Operation operation, List<Key> keys) {
        List<Key> sets = new ArrayList<>(keys);
        if (operation == Operation.INTERSECTION) {
            sets.sort(Comparator.comparingLong(key -> members(transaction, key).count()));
        }
        return new MemberSelection(operation, sets, 0, 0);
    }

    /// The sets whose members are all read.
    List<Key> walked() {
        return operation == Operation.UNION ? sets : sets.subList(0, 1);
    }

    private static Members members(Transaction transaction, Key key) {
        return new Members(transaction, key, Head.SET, transaction.head(key));
    }

    @Override
    public Portion<byte[]> next(Transaction transaction, int countMax) {
        Members.Portion portion = members(transaction, sets.get(index)).from(place, countMax);
        List<byte[]> names = Sets.names(portion.members());
        boolean isUnion = operation == Operation.UNION;
        for (Key key : isUnion ? sets.subList(0, index) : sets.subList(1, sets.size())) {
            byte[] @Nullable [] found = members(transaction, key).getAll(names);
            int keptCount = 0;
            for (int i = 0; i < found.length; i++)
                if ((found[i] != null) == (operation == Operation.INTERSECTION)) names.set(keptCount++, names.get(i));
            names.subList(keptCount, found.length).clear();
        }
        if (portion.next() != 0) {
            return new Portion<>(names, new MemberSelection(operation, sets, index, portion.next()));
        }
        boolean isLast = !isUnion || index + 1 == sets.size();
        return new Portion<>(names, isLast ? null : new MemberSelection(operation, sets, index + 1, 0));
    }
}
