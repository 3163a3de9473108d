package io.quorate.core.command.element;

import io.quorate.core.collection.Extent;
import io.quorate.core.collection.Filling;
import io.quorate.core.collection.Making;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Continuation;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Prebuilt;
import io.quorate.core.command.Reply;
import io.quorate.core.rule.Rule;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.TooLargeException;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A command that builds a collection of any size, a piece per turn, and then installs it at once.
///
/// Until then no other command writes to this command's keys ([#holds]). If one of these keys changes nevertheless,
/// because it expires or all keys are deleted, the command starts again. The new elements lie under a generation that
/// stays buried until a key refers to it: if the command or the process ends early, the sweep removes them.
public final class Building implements Continuation {
    private static final byte[] NO_BYTES = new byte[0];

    /// Over several partitions, pieces cost more round trips than one transaction. So the first piece there goes on
    /// until it has read or written the rows of this many.
    private static final int FIRST_PIECES = 4;

    /// Within one partition, the first piece takes further steps while it has done less than this part of a piece. So a
    /// union of small sets is one transaction.
    private static final int SMALL_STEPS = 4;
    /// A `MULTI` or a script runs again for each value that is built in pieces. So it builds a value whole, unless the
    /// command's keys have the elements of this many.
    private static final int WHOLE_PIECES = 50;

    /// The same within one partition, where a whole value costs less.
    private static final int LOCAL_WHOLE_PIECES = 150;

    /// An event has only the elements that its own transaction writes. So a key with a change feed is built
    /// whole from the elements of up to this many pieces, which the smallest node can write at once.
    private static final int EVENT_PIECES = 16;

    /// The bytes of elements that count as one more element.
    private static final int ELEMENT_BYTES = 256;

    /// The bytes that count as one row that is read.
    private static final int ROW_BYTES = 64;

    /// The collection to build, and its destination.
    ///
    /// @param keys all keys that the command names; a destination is the last one
    /// @param key the key in whose slot the rows lie
    public record Plan(List<Key> keys, Key key, Making making, End end) {}

    /// Installs the new collection.
    public interface End {
        /// @param made null if the collection has no elements
        Reply put(Transaction transaction, @Nullable Head made);
    }

    private final Command.Body body;
    private final Plan plan;
    /// Values of the keys at the beginning; null for a missing key.
    private final List<@Nullable Head> before;

    /// Most elements that a piece reads.
    private final int pieceCountMax;

    private Making rest;
    /// Generation of the rows built so far; [Head#NO_GENERATION] before the first.
    private long generation = Head.NO_GENERATION;

    private Building(Command.Body body, Plan plan, List<@Nullable Head> before, int pieceCountMax) {
        this.pieceCountMax = pieceCountMax;
        this.body = body;
        this.plan = plan;
        this.before = before;
        this.rest = plan.making();
    }

    /// Does the first piece. That is all of the work if there is little. Inside `MULTI` or a script it is all of
    /// the work, too, unless the value is [Prebuilt].
    ///
    /// @param body the command's body, to start again
    public static Reply of(Execution execution, CommandLimits limits, Command.Body body, Plan plan) {
        Transaction transaction = execution.transaction();
        List<@Nullable Head> before = prefixes(transaction, plan.keys());
        int countMax = limits.rowsPerTurnMax();
        List<Key> sources = plan.keys().subList(0, plan.keys().size() - 1);
        if (!sources.isEmpty()
                && plan.key().head().equals(plan.keys().getLast().head())
                && fitsEvent(transaction, limits, sources, plan.key())) return whole(execution, body, plan);
        boolean mayBeAlone = execution.isAlone() || execution.isShared();
        if (!mayBeAlone && !limits.areForOneTurn()) {
            boolean spans = transaction.spansPartitions();
            var part =
                    new Building(body, plan, before, spans ? transaction.rules().limit(countMax, 1) : countMax);
            long wholeCount = spans ? transaction.rules().limit(WHOLE_PIECES, 1) : LOCAL_WHOLE_PIECES;
            boolean isLarge = elementCount(transaction, plan.keys(), before) > wholeCount * part.pieceCountMax;
            Prebuilt prebuilt = isLarge ? execution.prebuilt() : null;
            if (prebuilt != null) return part.takeOrOrder(execution, prebuilt);
        }
        if (!mayBeAlone || limits.areForOneTurn() || !transaction.takesPieces())
            return new Building(body, plan, before, Integer.MAX_VALUE).goOn(execution, Long.MAX_VALUE);
        if (!transaction.spansPartitions())
            return new Building(body, plan, before, countMax).goOn(execution, countMax / SMALL_STEPS);
        countMax = transaction.rules().limit(countMax, 1);
        return new Building(body, plan, before, countMax).goOn(execution, (long) FIRST_PIECES * countMax);
    }

    /// Builds a value in one piece.
    public static Reply whole(Execution execution, Command.Body body, Plan plan) {
        return new Building(body, plan, prefixes(execution.transaction(), plan.keys()), Integer.MAX_VALUE)
                .goOn(execution, Long.MAX_VALUE);
    }

    /// True if so many elements, with so many bytes in all, are few enough for an event.
    public static boolean fitsEvent(CommandLimits limits, long count, long bytes) {
        return count + bytes / ELEMENT_BYTES <= (long) EVENT_PIECES * limits.rowsPerTurnMax();
    }

    /// True if a key has a change feed, and a value from some sources is small enough for its event.
    public static boolean fitsEvent(Transaction transaction, CommandLimits limits, List<Key> sources, Key key) {
        return transaction.hasFeed(key)
                && fitsEvent(limits, elementCount(transaction, sources, prefixes(transaction, sources)), 0);
    }

    /// Builds a collection that replaces the value of its key, and replies with the number of elements.
    ///
    /// @param sources keys that the collection is built from
    public static Reply inPlaceOf(
            Execution execution, CommandLimits limits, Command.Body body, List<Key> sources, Filling<?> filling) {
        return inPlaceOf(execution, limits, body, sources, filling.key(), filling);
    }

    /// As above, for any way to build it.
    public static Reply inPlaceOf(
            Execution execution,
            CommandLimits limits,
            Command.Body body,
            List<Key> sources,
            Key destination,
            Making making) {
        List<Key> keys = new ArrayList<>(sources);
        keys.add(destination);
        return of(execution, limits, body, new Plan(keys, destination, making, (transaction, made) -> {
            if (made == null) {
                transaction.remove(destination);
                return Reply.ZERO;
            }
            transaction.put(destination, made);
            return Reply.integer(Extent.of(made).count());
        }));
    }

    /// Replaces the collection at a key by the elements that a command leaves in it; the deadline stays.
    ///
    /// @param kept the elements, at least one
    public static Reply ofKept(
            Execution execution, CommandLimits limits, Command.Body body, Filling<?> kept, Reply reply) {
        Key key = kept.key();
        return of(execution, limits, body, new Plan(List.of(key), key, kept, (transaction, made) -> {
            Head former = transaction.headPrefix(key);
            if (made != null && former != null) transaction.put(key, made.withDeadline(former.deadlineMillis()));
            return reply;
        }));
    }

    @Override
    public Reply run(Execution execution) {
        return isAsBefore(execution.transaction()) ? goOn(execution, 0) : body.execute(execution);
    }

    /// The elements that some keys have in rows of their own, roughly.
    private static long elementCount(Transaction transaction, List<Key> keys, List<@Nullable Head> prefixes) {
        long count = 0;
        for (int i = 0; i < prefixes.size(); i++) {
            Head prefix = prefixes.get(i);
            if (prefix == null || prefix.generation() == Head.NO_GENERATION) continue;
            Extent extent = Extent.of(Objects.requireNonNull(transaction.head(keys.get(i))));
            count += extent.count() + extent.bytes() / ELEMENT_BYTES;
        }
        return count;
    }

    /// Installs a value that is built already, or takes little work. Otherwise drops the run.
    private Reply takeOrOrder(Execution execution, Prebuilt prebuilt) {
        Transaction transaction = execution.transaction();
        Prebuilt.Value value = prebuilt.take(execution, plan.keys(), plan.key());
        if (value != null) {
            Head made = value.made();
            return plan.end().put(transaction, made == null ? null : rest.resultLike(made));
        }
        Making.Progress progress = piece(transaction, (long) FIRST_PIECES * pieceCountMax);
        if (progress.rest() == null) return plan.end().put(transaction, progress.made());
        prebuilt.order(new Prebuilt.Order(
                Prebuilt.inputsOf(execution, plan.keys()), transaction, plan.key(), rest, pieceCountMax));
        throw TooLargeException.of("builds a large value in pieces");
    }

    /// @param rowCountMin the piece takes further steps until it has read or written so many rows
    private Making.Progress piece(Transaction transaction, long rowCountMin) {
        long rowsBefore = rowCount(transaction);
        Making.Progress progress = rest.next(transaction, pieceCountMax);
        // Large elements are returned in portions, whatever count is asked for.
        while (progress.rest() != null && rowCount(transaction) - rowsBefore < rowCountMin)
            progress = progress.rest().next(transaction, pieceCountMax);
        return progress;
    }

    private Reply goOn(Execution execution, long rowCountMin) {
        Transaction transaction = execution.transaction();
        Making.Progress progress = piece(transaction, rowCountMin);
        Head made = progress.made();
        Making left = progress.rest();
        if (left == null) {
            if (generation != Head.NO_GENERATION)
                transaction.deleteRow(plan.key().buried(generation));
            return plan.end().put(transaction, made);
        }
        // Built whole, the value would keep readers of its keys waiting.
        if (!execution.isAlone()) throw TooLargeException.of("builds a large value only if it runs alone");
        long under = made == null ? Head.NO_GENERATION : made.generation();
        if (under != generation) transaction.putRow(plan.key().buried(under), NO_BYTES);
        execution.effect(() -> {
            rest = left;
            generation = under;
        });
        return new Reply.Continued(this);
    }

    /// The rows that a run has written and read, roughly.
    private static long rowCount(Transaction transaction) {
        return transaction.writeCount() + transaction.mark().readBytes() / ROW_BYTES;
    }

    private boolean isAsBefore(Transaction transaction) {
        if (!transaction.rules().hold(Rule.BUILT_FROM_ONE_STATE)) return true;
        boolean isThere = generation == Head.NO_GENERATION
                || transaction.row(plan.key().buried(generation)).isPresent();
        return isThere && areSame(before, prefixes(transaction, plan.keys()));
    }

    /// Compares enough to detect a change by other commands: these can only delete or replace a key.
    private static boolean areSame(List<@Nullable Head> before, List<@Nullable Head> now) {
        for (int i = 0; i < before.size(); i++) {
            Head one = before.get(i);
            Head other = now.get(i);
            if (one == null || other == null) {
                if (one != null || other != null) return false;
            } else if (one.type() != other.type()
                    || one.deadlineMillis() != other.deadlineMillis()
                    || !one.hasRowsOf(other)
                    || one.valueLength() != other.valueLength()) {
                return false;
            }
        }
        return true;
    }

    private static List<@Nullable Head> prefixes(Transaction transaction, List<Key> keys) {
        transaction.requirePrefixes(keys);
        List<@Nullable Head> prefixes = new ArrayList<>(keys.size());
        for (Key key : keys) prefixes.add(transaction.headPrefix(key));
        return prefixes;
    }

    @Override
    public void wrote(WriteSet writeSet) {
        // The sources are compared before each piece instead.
    }

    @Override
    public boolean holdsKeys() {
        return true;
    }

    @Override
    public boolean holds(Key key) {
        return plan.keys().stream().anyMatch(each -> each.head().equals(key.head()));
    }

    @Override
    public boolean holdsRow(RowKey row) {
        RowKey first = row.kind() == RowKey.ELEMENT_SPACE ? Key.generationRow(row) : null;
        for (int i = 0; i < before.size(); i++) {
            Key key = plan.keys().get(i);
            Head head = before.get(i);
            if (first == null
                    ? row.equals(key.head())
                    : head != null && first.equals(Key.generationRow(key.buried(head)))) return true;
        }
        return false;
    }

    @Override
    public Key destination() {
        return plan.key();
    }

    @Override
    public long keptBytes() {
        return rest.keptBytes();
    }

    @Override
    public boolean isMaking(RowKey buried) {
        return generation != Head.NO_GENERATION && plan.key().buried(generation).equals(buried);
    }
}
