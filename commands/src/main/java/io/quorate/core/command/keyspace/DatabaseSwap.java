package io.quorate.core.command.keyspace;

import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.WRITE;

import io.quorate.core.collection.Making;
import io.quorate.core.command.Announcer;
import io.quorate.core.command.Command;
import io.quorate.core.command.Command.Trait;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Databases;
import io.quorate.core.command.Events;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Gathering;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Reach;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.ValueTypes;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `SWAPDB`: writes each key of two databases to the other one, all in one write set.
///
/// A row's key names its database, so the rows have to be written again. Counts, watches, blocked clients and caches
/// follow as after any other write. The number of rows is bounded, because other clients wait meanwhile.
public record DatabaseSwap(CommandLimits limits, ValueTypes types) implements Command.Body {
    /// Most keys and elements of large collections in both databases.
    static final int ROWS_MAX = 10_000;

    /// A value on its way to the other database.
    private record Copy(
            Key source, Key destination, @Nullable Head head) {}

    public static Command command(CommandLimits limits, ValueTypes types) {
        return Command.named("swapdb")
                .group("server")
                .since("4.0.0")
                .categories(Command.Category.KEYSPACE, Command.Category.DANGEROUS)
                .arity(3)
                .flags(WRITE, FAST)
                .complexity("O(N) where N is the number of keys, and of elements of large collections, in both"
                        + " databases: " + ROWS_MAX + " at most")
                .summary("Swaps two databases.")
                .syntax("index1 index2")
                .examples("%database %database")
                .reach(_ -> Reach.WRITES_ALL)
                .announces(Events.of(Announcer::forgetRemoved).with(Events.NewKeys.OWN))
                .needsLeader(Reason.SEVERAL)
                .traits(Trait.SPANS_PARTITIONS, Trait.AUDITED)
                .does(new DatabaseSwap(limits, types));
    }

    @Override
    public Reply execute(Execution execution) {
        Databases.refuseInClusterMode(execution.caller(), "SWAPDB is");
        long one = index(execution, 1, "ERR invalid first DB index");
        long other = index(execution, 2, "ERR invalid second DB index");
        if (Math.min(one, other) < 0 || Math.max(one, other) >= limits.databaseCount()) {
            throw new Refusal("ERR DB index is out of range");
        }
        if (one != other) swap(execution.transaction(), (int) one, (int) other);
        return Reply.OK;
    }

    private static long index(Execution execution, int place, String error) {
        long number = Numbers.integer(execution.argument(place), error);
        if (number != (int) number) throw new Refusal(error);
        return number;
    }

    private void swap(Transaction transaction, int one, int other) {
        if (transaction.keyCount(one) + transaction.keyCount(other) > ROWS_MAX) throw tooLarge();
        List<Key> keys = new ArrayList<>(keysOf(transaction, one));
        keys.addAll(keysOf(transaction, other));
        transaction.require(keys);
        List<Copy> copies = copies(transaction, keys, one + other);
        for (Copy copy : copies) transaction.remove(copy.source());
        for (Copy copy : copies) if (copy.head() != null) transaction.put(copy.destination(), copy.head());
    }

    private static List<Key> keysOf(Transaction transaction, int database) {
        RowKey first = Key.headsFrom(database, 0);
        RowKey end = Key.headsFrom(database, Key.PLACES);
        Page page = transaction.scan(new Scan(first, end, ROWS_MAX, HeadFilter.ALL));
        if (page.next().isPresent()) throw tooLarge();
        return page.rows().stream().map(row -> Key.ofHead(row.key())).toList();
    }

    /// Copies the elements of all collections. The rows that are missing in memory are fetched together.
    ///
    /// @param sum of the numbers of both databases
    private List<Copy> copies(Transaction transaction, List<Key> keys, int sum) {
        return Gathering.each(keys, key -> {
            Key destination = Key.of(sum - key.database(), key.bytes());
            Head head = transaction.head(key); // null if it has expired
            return new Copy(key, destination, head == null ? null : copied(transaction, key, head, destination));
        });
    }

    private @Nullable Head copied(Transaction transaction, Key source, Head head, Key destination) {
        Making rest = types.of(head.type()).copy(source, head, destination);
        while (true) {
            Making.Progress progress = rest.next(transaction, ROWS_MAX);
            if (transaction.writeCount() > ROWS_MAX) throw tooLarge();
            if (progress.rest() == null) return progress.made();
            rest = progress.rest();
        }
    }

    private static Refusal tooLarge() {
        return new Refusal("ERR SWAPDB writes all keys again, and so takes at most " + ROWS_MAX
                + " keys and elements of large collections in both databases");
    }
}
