package io.quorate.core.shard.cache;

import io.quorate.core.commitlog.Room;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.hold.LockTable;
import io.quorate.core.shard.partition.OwnRun;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.PartitionContext;
import io.quorate.core.store.DatabaseCounts;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyEvents;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowGate;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import io.quorate.core.table.Durability;
import io.quorate.core.table.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Deletes the coldest keys of tables that are over their budgets, in rounds over the partitions of a shard.
///
/// @param isWatched true for the heads that a client's transaction watches
/// @param followTables takes from the budgets what the newest tables no longer allow
record Evictor(
        PartitionContext storage, ObjIntConsumer<Table> counter, Predicate<RowKey> isWatched, Runnable followTables) {
    /// Most keys of a round: some hundred microseconds of the shard's time.
    private static final int KEYS_MAX = 256;

    /// Keys that are compared for each one that is evicted.
    private static final int COMPARED = 8;

    private static final int SAMPLE_MIN = 64;

    private record Choice(Share share, Ranks.Candidate key) {}

    private record Victim(Key key, Head head, long coldness) {}

    /// Begins a round, if one is due, in the partitions that are not in one.
    void begin(Budget budget) {
        if (!budget.isOver() || !storage.rules().hold(Rule.FULL_CACHE_EVICTS)) return;
        List<Share> free = budget.shares.values().stream()
                .filter(share -> !share.isBusy && share.mayEvict() && takesWrites(share))
                .toList();
        long keyCount = free.stream().mapToLong(share -> share.ranks.count()).sum();
        int wanted = Math.clamp(
                (long) Math.ceil((double) budget.excess() * (double) keyCount / (double) budget.ownBytes()),
                1,
                KEYS_MAX);

        List<Choice> sample = new ArrayList<>();
        Map<Integer, List<Scan>> scans = new TreeMap<>();
        for (Share share : free) {
            if (!share.knowsAll()) {
                scans.put(share.meter.partition.number(), List.of(Meter.scanFrom(share.hand, KEYS_MAX)));
                continue;
            }
            int count =
                    (int) Math.ceilDiv(Math.max(SAMPLE_MIN, (long) COMPARED * wanted) * share.ranks.count(), keyCount);
            for (Ranks.Candidate key : share.ranks.sample(count))
                if (key.coldness() >= budget.coldness()) sample.add(new Choice(share, key));
        }
        if (sample.isEmpty() && scans.isEmpty() && !free.isEmpty()) budget.rest();
        sample.sort(Comparator.comparingLong((Choice choice) -> choice.key().coldness())
                .reversed());
        sample.stream()
                .limit(wanted)
                .forEach(choice -> scans.computeIfAbsent(
                                choice.share().meter.partition.number(), _ -> new ArrayList<>())
                        .add(Spots.scanOf(choice.key().spot(), new Share.Heads(false))));

        List<Share> chosen = free.stream()
                .filter(share -> scans.containsKey(share.meter.partition.number()))
                .toList();
        for (Share share : chosen) share.isBusy = true;
        for (Share share : chosen) {
            List<Scan> its = Objects.requireNonNull(scans.get(share.meter.partition.number()));
            OwnRun.of(
                    share.meter.partition,
                    () -> true,
                    transaction -> end(budget, share, evict(budget, share, its, transaction)),
                    () -> end(budget, share, false));
        }
    }

    private boolean takesWrites(Share share) {
        return storage.lifecycle().isServing() && share.meter.isValid() && share.meter.partition.takesWrites();
    }

    /// The last partition of a round begins the next one, unless that is left to the next tick.
    private void end(Budget budget, Share share, boolean hasProgress) {
        share.isBusy = false;
        if (hasProgress) storage.env().schedule(0, () -> goOn(budget));
    }

    /// Begins a round if one is due, and none is under way.
    void goOn(Budget budget) {
        if (budget.isOver() && budget.shares.values().stream().noneMatch(share -> share.isBusy)) begin(budget);
    }

    /// Deletes some of the keys that scans find. May be dropped and repeated, as the body of a command.
    ///
    /// @return false if another round would find the same
    private boolean evict(Budget budget, Share share, List<Scan> scans, Transaction transaction) {
        Partition partition = share.meter.partition;
        followTables.run();
        if (!takesWrites(share) || !share.equals(budget.shares.get(partition.number()))) return false;
        List<Page> pages = read(scans, transaction);
        boolean isSearch = scans.getFirst().filter().isBulk();
        if (isSearch && budget.excess() <= 0) return false; // the page stays for the next round
        Optional<RowKey> next = isSearch ? after(scans.getFirst(), pages.getFirst(), transaction) : Optional.empty();
        List<Victim> victims = new ArrayList<>();
        for (int i = 0; i < pages.size(); i++) {
            // A request may have named a key that never existed.
            if (!isSearch && pages.get(i).rows().isEmpty())
                share.remove(Spots.of(scans.get(i).from()));
            for (Page.Row row : pages.get(i).rows()) {
                Head head = Head.decode(row.value(), row.length());
                boolean isOwn = share.equals(share.meter.shareOf(row.key()))
                        || !storage.rules().hold(Rule.EVICTION_KEEPS_TO_TABLE);
                if (!isOwn || !share.mayEvict(row.key(), head)) {
                    if (!isSearch) share.ranks.remove(Spots.of(row.key()));
                    continue;
                }
                share.hasFoundAny = true;
                Key key = Key.ofHead(row.key());
                if (!transaction.isPast(head) && isFree(partition, key, head))
                    victims.add(new Victim(key, head, share.ranks.coldness(Spots.of(row.key()))));
            }
        }
        victims.sort(Comparator.comparingLong(Victim::coldness).reversed());

        List<Key> evicted = new ArrayList<>();
        long wanted = budget.excess();
        long freed = 0;
        for (Victim victim : isSearch ? victims.subList(0, Math.ceilDiv(victims.size(), COMPARED)) : victims) {
            if (freed >= wanted) break;
            transaction.evict(victim.key(), victim.head());
            evicted.add(victim.key());
            freed += Share.sizeOf(victim.key().head(), victim.head());
        }
        if (!evicted.isEmpty() && !append(budget.table(), partition, transaction.writeSet(), evicted)) return false;
        budget.evicted(freed);
        if (!isSearch) return !evicted.isEmpty();
        share.hand = next.orElse(Key.headsFrom(0, 0));
        if (next.isEmpty()) share.endLap();
        return next.isPresent() || !evicted.isEmpty();
    }

    /// The row at which a search goes on; empty at the end of its lap. Empty databases cost no read.
    private static Optional<RowKey> after(Scan scan, Page page, Transaction transaction) {
        if (page.next().isPresent()) return page.next();
        DatabaseCounts counts = transaction.counts().others();
        return IntStream.range(scan.from().database() + 1, RowKey.DATABASES_MAX)
                .filter(database -> counts.keyCount(database) > 0)
                .mapToObj(database -> Key.headsFrom(database, 0))
                .findFirst();
    }

    private static List<Page> read(List<Scan> scans, Transaction transaction) {
        List<Page> pages = new ArrayList<>();
        List<Scan> missing = new ArrayList<>();
        for (Scan scan : scans) {
            try {
                pages.add(transaction.scan(scan));
            } catch (NotResidentException cold) {
                missing.addAll(cold.scans());
            }
        }
        if (!missing.isEmpty()) throw new NotResidentException(List.of(), missing);
        return pages;
    }

    /// False if a transaction, or a command that runs in pieces, relies on a key.
    private boolean isFree(Partition partition, Key key, Head head) {
        if (partition.isProtected(key)
                || isWatched.test(key.head()) && storage.rules().hold(Rule.EVICTION_SPARES_WATCHED)) return false;
        RowGate gate = partition.locks().gate(LockTable.Access.WRITE);
        if (gate == null || !storage.rules().hold(Rule.EVICTION_SPARES_HELD)) return true;
        boolean changesCounts = key.database() != 0 || head.hasTimes();
        return !gate.stops(key.head(), true)
                && !gate.stops(RowGate.ANY_WRITE, true)
                && !(changesCounts && gate.stops(DatabaseCounts.ROW, true));
    }

    /// @return false if the log has no room now
    private boolean append(Table table, Partition partition, WriteSet writeSet, List<Key> evicted) {
        if (storage.backpressure().room(writeSet) != Room.READY) return false;
        partition.append(writeSet, new Demand(Ack.MAJORITY, table.durability() == Durability.FSYNC, true));
        counter.accept(table, evicted.size());
        for (Key key : evicted) storage.keyEvents().happened(KeyEvents.Type.EVICTED, "evicted", key);
        return true;
    }
}
