package io.quorate.core.shard.participant;

import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.store.Page;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import io.quorate.core.txn.Whole;
import java.util.List;

/// A leader's checks and reads for a transaction that holds its whole partition.
final class WholeReads {
    /// Keeps the prefix of each wanted head, so that a script can delete or expire the key without another round trip.
    private record WithPrefixes(Scan.Filter wanted) implements Scan.Filter {
        @Override
        public Scan.Keep keep(byte[] key, byte[] value) {
            return wanted.keep(key, value) == Scan.Keep.NOTHING ? Scan.Keep.NOTHING : Scan.Keep.PREFIX;
        }

        @Override
        public int keptCountMax() {
            return wanted.keptCountMax();
        }

        @Override
        public boolean needsOnlyPrefixes() {
            return true;
        }
    }

    private WholeReads() {}

    /// Checks that the partition has the keys that the coordinator expects of it. No move begins or ends under the
    /// hold, so each key then lies in exactly one held partition.
    ///
    /// @throws Refusing if one of the two has not followed a move yet
    static void requireLayout(Leadership leader, Whole whole) {
        boolean isSame =
                leader.partition.ownership().isSettled() && mapOf(leader).layoutDigest() == whole.layout();
        if (!isSame && leader.holds(Rule.WHOLE_HOLDS_SHARE_LAYOUT))
            throw Refusing.later("keys are moving between partitions");
    }

    /// Checks that the partition outlasts a flush. One that ends with its tables would take its intent or its decision
    /// along.
    static void requireOpenTable(Leadership leader) {
        SlotMap map = mapOf(leader);
        int number = leader.partition.number();
        List<String> closing = map.underWay(number).stream()
                .filter(entry -> entry.phase().isClosing())
                .map(TableEntry::table)
                .map(table -> table.name())
                .toList();
        if (map.tablesOf(number).stream().allMatch(table -> closing.contains(table.name())))
            throw Refusing.later("a table is being dropped");
    }

    private static SlotMap mapOf(Leadership leader) {
        return leader.shard.partitions().map().orElseThrow();
    }

    /// The wanted keys that the partition owns, those past their deadlines included.
    static Page page(Leadership leader, Transaction transaction, Scan listing) {
        return transaction
                .owning(leader.partition.ownership().filter())
                .scan(new Scan(
                        listing.from(), listing.to(), listing.rowCountMax(), new WithPrefixes(listing.filter())));
    }
}
