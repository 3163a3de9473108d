package io.quorate.core.command.list;

import static io.quorate.core.command.Command.Flag.DENYOOM;
import static io.quorate.core.command.Command.Flag.READONLY;
import static io.quorate.core.command.Command.Flag.WRITE;
import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.DELETE;
import static io.quorate.core.command.KeyRange.Use.INSERT;
import static io.quorate.core.command.KeyRange.Use.RO;
import static io.quorate.core.command.KeyRange.Use.RW;

import io.quorate.core.collection.Filling;
import io.quorate.core.collection.Sequence;
import io.quorate.core.collection.Walk;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Events;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.element.Building;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyEvents;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Searches a list for elements by their value, from either end.
public final class ListSearch {
    /// Elements that are read in the first step of a search.
    private static final int PIECE = 128;

    private ListSearch() {}

    public static List<Command> commands(CommandLimits limits) {
        return List.of(
                Lists.named("linsert")
                        .arity(5)
                        .flags(WRITE, DENYOOM)
                        .keys(KeyRange.one(1, RW, INSERT))
                        .since("2.2.0")
                        .complexity("O(N) where N is the number of elements in front of the pivot")
                        .summary("Inserts an element before or after another one.")
                        .syntax("key <BEFORE | AFTER> pivot element")
                        .examples("%list BEFORE %member %value")
                        .announces(Events.ifWritten(KeyEvents.Type.LIST, "linsert"))
                        .does(new Inserting(limits)),
                Lists.named("lrem")
                        .arity(4)
                        .flags(WRITE)
                        .keys(KeyRange.one(1, RW, DELETE))
                        .complexity("O(N) where N is the size of the list")
                        .summary("Removes the first elements equal to a value, the last ones if the count is negative,"
                                + " all if it is 0.")
                        .syntax("key count element")
                        .examples("%list 1 %member", "%list 0 %member")
                        .announces(Events.ifResult(KeyEvents.Type.LIST, "lrem"))
                        .does(new Removing(limits)),
                Lists.named("lpos")
                        .arity(-3)
                        .flags(READONLY)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .since("6.0.6")
                        .complexity("O(N) where N is the number of elements that are looked at")
                        .summary("Returns the indices of elements equal to a value.")
                        .syntax("key element [RANK rank] [COUNT num-matches] [MAXLEN len]")
                        .examples("%list %member", "%list %member RANK -1 COUNT 0")
                        .does(ListSearch::positions));
    }

    /// Indices of the elements equal to a value, in the order in which they are found.
    ///
    /// @param isFromEnd whether to search from the end
    /// @param countMax most indices to return
    /// @param lookedMax most elements to read
    private static List<Long> find(Sequence sequence, byte[] value, boolean isFromEnd, long countMax, long lookedMax) {
        List<Long> found = new ArrayList<>();
        long looked = 0;
        long end = Math.min(sequence.count(), lookedMax);
        while (looked < end && found.size() < countMax) {
            // The steps grow: one that needs the disk repeats the whole search, so there should be few.
            long piece = Math.min(looked == 0 ? PIECE : Math.max(Scan.LOOKED_ROWS_MAX, looked), end - looked);
            long from = isFromEnd ? sequence.count() - looked - piece : looked;
            List<Boolean> areEqual = sequence.compare(from, from + piece, value);
            for (int i = 0; i < piece && found.size() < countMax; i++) {
                int at = isFromEnd ? (int) piece - 1 - i : i;
                if (areEqual.get(at)) found.add(from + at);
            }
            looked += piece;
        }
        return found;
    }

    private record Inserting(CommandLimits limits) implements Command.Body {
        @Override
        public Reply execute(Execution execution) {
            boolean isBehind = execution.says(2, "AFTER");
            if (!isBehind && !execution.says(2, "BEFORE")) throw new Refusal(Errors.SYNTAX);
            Key key = execution.key(1);
            Sequence sequence = Lists.toWrite(execution, key);
            long count = sequence.count();
            if (count == 0) return Reply.ZERO;
            List<Long> pivot = find(sequence, execution.argument(3), false, 1, count);
            if (pivot.isEmpty()) return Reply.integer(-1);
            long index = pivot.getFirst() + (isBehind ? 1 : 0);
            byte[] element = execution.argument(4);
            if (limits.makesAnew(execution, sequence.touchedByInserting(index), count + 1)) {
                Walk<byte[]> all = new IndexWalk(key, 0, index)
                        .then(Walk.of(List.of(element)))
                        .then(new IndexWalk(key, index, count));
                Filling<byte[]> longer = Filling.of(key, Sequence.SHAPE, all);
                return Building.ofKept(execution, limits, this, longer, Reply.integer(count + 1));
            }
            sequence.insert(index, element);
            sequence.save();
            return Reply.integer(sequence.count());
        }
    }

    private record Removing(CommandLimits limits) implements Command.Body {
        @Override
        public Reply execute(Execution execution) {
            long count = Numbers.negatable(execution, 2);
            Key key = execution.key(1);
            Sequence sequence = Lists.toWrite(execution, key);
            long countMax = count == 0 ? Long.MAX_VALUE : Math.abs(count);
            List<Long> found = find(sequence, execution.argument(3), count < 0, countMax, sequence.count());
            Collections.sort(found);
            long left = sequence.count() - found.size();
            if (left == 0) {
                execution.transaction().remove(key);
                return Reply.integer(found.size());
            }
            if (limits.makesAnew(execution, sequence.touchedByRemoving(found), left)) {
                Filling<byte[]> kept = Filling.of(key, Sequence.SHAPE, new Others(key, 0, found));
                return Building.ofKept(execution, limits, this, kept, Reply.integer(found.size()));
            }
            sequence.remove(found);
            sequence.save();
            return Reply.integer(found.size());
        }
    }

    /// The elements of a list, except some.
    ///
    /// @param from the first index
    /// @param left indices to leave out, in ascending order, none of them below `from`
    private record Others(Key key, long from, List<Long> left) implements Walk<byte[]> {
        @Override
        public Portion<byte[]> next(Transaction transaction, int countMax) {
            var sequence = new Sequence(transaction, key, transaction.head(key));
            List<byte[]> looked = sequence.portion(from, sequence.count(), countMax);
            List<byte[]> others = new ArrayList<>(looked.size());
            int passed = 0;
            for (int i = 0; i < looked.size(); i++) {
                if (passed < left.size() && left.get(passed) == from + i) passed++;
                else others.add(looked.get(i));
            }
            long next = from + looked.size();
            boolean isDone = next == sequence.count();
            return new Portion<>(others, isDone ? null : new Others(key, next, left.subList(passed, left.size())));
        }
    }

    private static Reply positions(Execution execution) {
        long rank = 1;
        long count = -1;
        long lookedMax = 0;
        for (int place = 3; place < execution.count(); place += 2) {
            if (place + 1 == execution.count()) throw new Refusal(Errors.SYNTAX);
            if (execution.says(place, "RANK")) {
                rank = Numbers.negatable(execution, place + 1);
                if (rank == 0) {
                    throw new Refusal("ERR RANK can't be zero: use 1 to start from the first match, 2 from the second"
                            + " ... or use negative to start from the end of the list");
                }
            } else if (execution.says(place, "COUNT")) {
                count = Numbers.atLeast(0, execution.argument(place + 1), "ERR COUNT can't be negative");
            } else if (execution.says(place, "MAXLEN")) {
                lookedMax = Numbers.atLeast(0, execution.argument(place + 1), "ERR MAXLEN can't be negative");
            } else {
                throw new Refusal(Errors.SYNTAX);
            }
        }
        boolean isOne = count < 0;
        Sequence sequence = Lists.read(execution);
        long skipped = Math.abs(rank) - 1;
        long wanted = isOne ? 1 : count == 0 ? Long.MAX_VALUE - skipped : count;
        long countMax = wanted > Long.MAX_VALUE - skipped ? Long.MAX_VALUE : skipped + wanted;
        List<Long> found =
                find(sequence, execution.argument(2), rank < 0, countMax, lookedMax == 0 ? Long.MAX_VALUE : lookedMax);
        List<Reply> answered = found.stream().skip(skipped).map(Reply::integer).toList();
        if (!isOne) return Reply.array(answered);
        return answered.isEmpty() ? Reply.NULL : answered.getFirst();
    }
}
