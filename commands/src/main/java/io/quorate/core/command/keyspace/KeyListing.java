package io.quorate.core.command.keyspace;

import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Continuation;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Glob;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// `KEYS`: all keys that match a pattern, as a snapshot of one moment.
///
/// Walks through the keys a piece per turn, and applies every write to the part already walked to the keys found there.
/// So the result equals that of a listing in one piece at the end. Invariant: [#found] holds the matching keys before
/// [#next] that exist, and some whose deadline has passed since they were found; the next piece removes these.
final class KeyListing implements Continuation {
    /// Keys that a listing inside `MULTI` or a script may return on any node, however little memory the node has.
    static final int ROWS_IN_TRANSACTION_MAX = 100_000;

    /// Memory that such a listing takes for a key of some dozen bytes, in its page and in the reply.
    private static final int LISTED_BYTES = 256;

    /// Memory that a key takes besides its bytes: a tree entry, a key object, an array header, rounding.
    private static final int KEY_BYTES = 112;
    /// Memory that a deadline takes: a tree entry, a pair, a boxed number.
    private static final int DEADLINE_BYTES = 88;

    /// Shared by all keys without a deadline.
    private static final Long NEVER = Head.NO_DEADLINE;

    /// A key that was found, ordered by its deadline.
    private record Deadline(long millis, RowKey head) implements Comparable<Deadline> {
        @Override
        public int compareTo(Deadline other) {
            int byTime = Long.compare(millis, other.millis);
            return byTime != 0 ? byTime : head.compareTo(other.head);
        }
    }

    private final HeadFilter filter;
    private final CommandLimits limits;
    private final RowKey firstKey;
    private final RowKey behindAllKeys;
    /// Head rows with their deadlines.
    private TreeMap<RowKey, Long> found = new TreeMap<>();
    /// The keys of [#found] that expire.
    private TreeSet<Deadline> deadlines = new TreeSet<>();
    /// First key of the next piece.
    private RowKey next;

    private long bytes;
    private boolean isTooLarge;

    /// False for the heads that the scans pass over: those of hidden keys, and of other partitions' keys.
    private Predicate<RowKey> shown = _ -> true;

    KeyListing(int database, Glob glob, CommandLimits limits) {
        firstKey = Key.headsFrom(database, 0);
        behindAllKeys = Key.headsFrom(database, Key.PLACES);
        next = firstKey;
        this.filter = new HeadFilter(glob, HeadFilter.ANY_TYPE);
        this.limits = limits;
    }

    /// Lists all keys at once, inside `MULTI` or a script.
    Reply runWhole(Execution execution) {
        Transaction transaction = execution.transaction();
        long bytesMax = Math.min(limits.listingBytesMax(), transaction.readBytesMax());
        int countMax = Math.clamp(bytesMax / LISTED_BYTES, ROWS_IN_TRANSACTION_MAX, Integer.MAX_VALUE - 1);
        Page page = transaction.scan(new Scan(firstKey, behindAllKeys, Scan.UNBOUNDED, filter.keeping(countMax + 1)));
        if (page.next().isPresent() || page.rows().size() > countMax) {
            throw new Refusal("ERR KEYS inside MULTI or a script returns at most " + countMax
                    + " keys: use a narrower pattern, or SCAN");
        }
        return LivingKeys.reply(LivingKeys.of(transaction, page.rows()));
    }

    @Override
    public Reply run(Execution execution) {
        Transaction transaction = execution.transaction();
        Page page = transaction.scan(new Scan(next, behindAllKeys, limits.rowsPerTurnMax(), filter));
        List<Page.Row> living = LivingKeys.of(transaction, page.rows());
        List<RowKey> past = past(transaction);
        LivingKeys.delete(transaction, past);
        if (isTooLarge || bytes + bytesOf(living) > limits.listingBytesMax()) {
            throw new Refusal("ERR the keys that match take more than " + limits.listingBytesMax()
                    + " bytes of memory: use SCAN");
        }
        execution.effect(() -> {
            shown = transaction::owns;
            past.forEach(this::remove);
            for (Page.Row row : living) add(row.key(), row.value());
            next = page.next().orElse(behindAllKeys);
        });
        boolean isAtEnd = page.next().isEmpty() && past.size() < limits.rowsPerTurnMax();
        return isAtEnd ? Reply.array(new Listed()) : new Reply.Continued(this);
    }

    /// Found keys whose deadline has passed, at most one turn's rows of them.
    private List<RowKey> past(Transaction transaction) {
        List<RowKey> past = new ArrayList<>();
        for (Deadline deadline : deadlines) {
            if (deadline.millis() >= transaction.nowMillis() || past.size() == limits.rowsPerTurnMax()) break;
            past.add(deadline.head());
        }
        return past;
    }

    @Override
    public void wrote(WriteSet writeSet) {
        for (WriteSet.Change change : writeSet.changes()) {
            switch (change) {
                case WriteSet.Change.Put put -> {
                    if (isBehind(put.key()) && isWanted(put)) add(put.key(), put.value());
                }
                case WriteSet.Change.Delete delete -> {
                    if (isBehind(delete.key())) remove(delete.key());
                }
                case WriteSet.Change.DeleteRange range -> {
                    // A range with head rows has all of a database.
                    if (range.from().compareTo(firstKey) <= 0 && firstKey.compareTo(range.to()) < 0) forgetAll();
                }
            }
        }
    }

    private boolean isBehind(RowKey key) {
        return firstKey.compareTo(key) <= 0 && key.compareTo(next) < 0;
    }

    private boolean isWanted(WriteSet.Change.Put put) {
        return filter.keep(put.key().bytes(), put.value()) != Scan.Keep.NOTHING && shown.test(put.key());
    }

    /// @param value the head row or its prefix; empty for a key without a deadline
    private void add(RowKey key, byte[] value) {
        remove(key);
        if (isTooLarge) return;
        Head head = value.length == 0 ? null : Head.decode(value);
        boolean expires = head != null && head.expires();
        if (head != null && expires) {
            found.put(key, head.deadlineMillis());
            deadlines.add(new Deadline(head.deadlineMillis(), key));
        } else {
            found.put(key, NEVER);
        }
        bytes += bytesOf(key, expires);
        if (bytes > limits.listingBytesMax()) {
            isTooLarge = true; // the next piece refuses the command
            forgetAll();
        }
    }

    private void remove(RowKey key) {
        Long deadlineMillis = found.remove(key);
        if (deadlineMillis == null) return;
        boolean expires = deadlineMillis != Head.NO_DEADLINE;
        if (expires) deadlines.remove(new Deadline(deadlineMillis, key));
        bytes -= bytesOf(key, expires);
    }

    private static long bytesOf(List<Page.Row> rows) {
        long sum = 0;
        for (Page.Row row : rows) sum += bytesOf(row.key(), row.value().length > 0);
        return sum;
    }

    private static int bytesOf(RowKey key, boolean expires) {
        return KEY_BYTES + key.bytes().length + (expires ? DEADLINE_BYTES : 0);
    }

    /// Takes constant time, whatever the number of keys.
    private void forgetAll() {
        found = new TreeMap<>();
        deadlines = new TreeSet<>();
        bytes = 0;
    }

    /// The found keys as bulk strings, created while the reply is encoded, which reads them in order.
    private final class Listed extends AbstractList<Reply> implements Reply.Weighed {
        @Override
        public int size() {
            return found.size();
        }

        @Override
        public Iterator<Reply> iterator() {
            return found.keySet().stream().map(LivingKeys::key).iterator();
        }

        /// Takes time proportional to the index.
        @Override
        public Reply get(int index) {
            Iterator<Reply> all = iterator();
            for (int i = 0; i < index; i++) all.next();
            return all.next();
        }

        @Override
        public long bytes() {
            return bytes;
        }
    }
}
