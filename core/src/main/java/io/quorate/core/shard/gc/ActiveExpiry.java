package io.quorate.core.shard.gc;

import io.quorate.core.collection.Members;
import io.quorate.core.shard.slots.SlotRange;
import io.quorate.core.store.DatabaseCounts;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Deletes expired keys and fields of hashes that no request touches, along the index of deadlines.
///
/// The plan keeps a lower bound on the first deadline of each slot group in each database. Nothing is known at the
/// start, so every group is searched once, above database 0 only in the databases that have keys.
public final class ActiveExpiry implements SweepPlan {
    /// Most keys that one step deletes: some hundred microseconds of work.
    private static final int KEYS_PER_STEP_MAX = 128;
    /// Most fields that one step deletes, nearly: the fields of small hashes are deleted together.
    private static final int FIELDS_PER_STEP_MAX = 128;
    /// A large hash counts as at least that many fields, because its rows are fetched one after the other.
    private static final int FIELDS_OF_LARGE_MIN = 16;

    /// Number of slot groups in all databases.
    private static final int GROUPS = RowKey.DATABASES_MAX * Key.SLOT_GROUPS;

    /// Lower bound on the first deadline of each slot group, milliseconds since 1970, by database. Null if no key
    /// of the database is known to have a deadline.
    private final long[] @Nullable [] earliestMillis = new long[RowKey.DATABASES_MAX] @Nullable [];
    /// Lower bound on the first deadline of all groups.
    private long firstMillis;

    /// Groups with a deadline below their bound, left for a later sweep.
    private final BitSet postponed = new BitSet();

    private final Supplier<SlotRange> slots;
    private final KnownCounts counts;
    private boolean knowsSlots;
    private boolean knowsDatabases;
    /// The group that is searched, counted over all databases.
    private int group;
    /// The deadline at which the search of that group began.
    private long fromMillis;

    /// @param slots gives the partition's slots
    /// @param counts names the databases that have keys
    public ActiveExpiry(Supplier<SlotRange> slots, KnownCounts counts) {
        this.slots = slots;
        this.counts = counts;
    }

    @Override
    public void lookAnew() {
        Arrays.fill(earliestMillis, null);
        knowsSlots = false;
        firstMillis = 0;
        knowsDatabases = false;
    }

    @Override
    public void gainedRows() {
        lookAnew();
    }

    private long[] unknown() {
        SlotRange own = slots.get();
        var millis = new long[Key.SLOT_GROUPS];
        for (int i = 0; i < millis.length; i++) {
            if (!Key.isInGroup(i, own.first(), own.count())) millis[i] = Long.MAX_VALUE;
        }
        return millis;
    }

    private void lookAtDatabases(DatabaseCounts known) {
        knowsDatabases = true;
        for (int database = 1; database < RowKey.DATABASES_MAX; database++) {
            if (known.keyCount(database) > 0) earliestMillis[database] = unknown();
        }
        firstMillis = 0;
    }

    @Override
    public void wrote(WriteSet writeSet) {
        for (WriteSet.Change change : writeSet.changes()) {
            if (change instanceof WriteSet.Change.Put put && put.key().kind() == RowKey.DEADLINE_SPACE) {
                int its = put.key().database() * Key.SLOT_GROUPS + Key.groupOfDeadline(put.key());
                bound(its, Key.millisOfDeadline(put.key()));
            }
        }
    }

    @Override
    public @Nullable Scan next(long nowMillis) {
        if (!knowsSlots) earliestMillis[0] = unknown();
        knowsSlots = true;
        if (!knowsDatabases) counts.now().ifPresent(this::lookAtDatabases);
        if (firstMillis >= nowMillis) return null;
        long first = Long.MAX_VALUE;
        for (int i = 0; i < GROUPS; i++) {
            group = (group + 1) % GROUPS;
            long[] millis = earliestMillis[group / Key.SLOT_GROUPS];
            int place = group % Key.SLOT_GROUPS;
            if (millis == null) {
                int rest = Key.SLOT_GROUPS - 1 - place;
                group += rest;
                i += rest;
            } else if (millis[place] < nowMillis) {
                // A search from the group's start would step over every row that earlier sweeps have deleted.
                fromMillis = postponed.get(group) ? 0 : Math.max(0, millis[place]);
                postponed.clear(group);
                millis[place] = Long.MAX_VALUE; // later writes lower the bound again
                return step(Key.deadlinesFrom(group / Key.SLOT_GROUPS, place, fromMillis));
            } else {
                first = Math.min(first, millis[place]);
            }
        }
        firstMillis = first;
        return null;
    }

    @Override
    public void carryOut(Page page, Transaction transaction) {
        List<RowKey> past = past(page, transaction.nowMillis());
        transaction.requirePrefixes(past.stream().map(Key::ofDeadline).toList());
        List<RowKey> ofFields = past.stream().filter(transaction::expire).toList();
        if (!ofFields.isEmpty()) expireFields(ofFields, transaction);
    }

    /// Deletes due fields of hashes. What is left stays due, also that of a hash that is being copied.
    ///
    /// @param deadlines the rows with the first deadlines
    private void expireFields(List<RowKey> deadlines, Transaction transaction) {
        List<Key> keys = deadlines.stream().map(Key::ofDeadline).toList();
        transaction.require(keys);
        int left = FIELDS_PER_STEP_MAX;
        for (int i = 0; i < keys.size(); i++) {
            Key key = keys.get(i);
            long millis = Key.millisOfDeadline(deadlines.get(i));
            Head head = transaction.head(key);
            if (head == null) continue;
            if (!transaction.mayExpireFields(key)) {
                bound(group, transaction.nowMillis()); // for a later sweep: this one would only find it again
                postponed.set(group);
                continue;
            }
            if (left <= 0) {
                bound(group, millis);
                continue;
            }
            boolean isLarge = head.generation() != Head.NO_GENERATION;
            long count = Members.expire(transaction, key, head, left);
            if (isLarge && count >= left) bound(group, millis);
            left -= (int) Math.max(count, isLarge ? FIELDS_OF_LARGE_MIN : 1);
        }
    }

    @Override
    public @Nullable Scan next(Page page, long nowMillis) {
        for (Page.Row row : page.rows()) {
            if (Key.millisOfDeadline(row.key()) >= nowMillis) {
                bound(group, Key.millisOfDeadline(row.key()));
                return next(nowMillis);
            }
        }
        return page.next().map(this::step).orElseGet(() -> next(nowMillis));
    }

    @Override
    public void abandon() {
        bound(group, fromMillis);
    }

    /// Keys of the index rows whose deadlines are past.
    private List<RowKey> past(Page page, long nowMillis) {
        return page.rows().stream()
                .map(Page.Row::key)
                .takeWhile(key -> Key.millisOfDeadline(key) < nowMillis)
                .toList();
    }

    private Scan step(RowKey from) {
        RowKey end = Key.deadlinesFrom(group / Key.SLOT_GROUPS, group % Key.SLOT_GROUPS + 1, 0);
        return new Scan(from, end, KEYS_PER_STEP_MAX, Scan.ALL);
    }

    private void bound(int its, long millis) {
        int database = its / Key.SLOT_GROUPS;
        long[] all = earliestMillis[database];
        if (all == null) {
            all = new long[Key.SLOT_GROUPS];
            Arrays.fill(all, Long.MAX_VALUE);
            earliestMillis[database] = all;
        }
        all[its % Key.SLOT_GROUPS] = Math.min(all[its % Key.SLOT_GROUPS], millis);
        firstMillis = Math.min(firstMillis, millis);
    }
}
