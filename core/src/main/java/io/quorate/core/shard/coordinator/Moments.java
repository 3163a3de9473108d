package io.quorate.core.shard.coordinator;

import io.quorate.core.command.Command;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.Course;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.store.Rows;
import io.quorate.core.store.Transaction;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Begins the [Moment]s of a shard, and has the state that they share.
public final class Moments {
    final Attempts attempts;

    /// The partitions that have last failed to give a hold.
    final SortedSet<Integer> obstacles = new TreeSet<>();

    private final ShardContext shard;
    private final Supplier<CommandTable> commands;
    private final Predicate<byte[]> shown;
    private final Rows rows;

    /// @param shown false for the parts of salted keys
    public Moments(Attempts attempts, Supplier<CommandTable> commands, Predicate<byte[]> shown) {
        this.attempts = attempts;
        this.commands = commands;
        this.shown = shown;
        shard = attempts.shard;
        rows = Rows.remote(attempts.bytesMax, attempts.bytesMax, shard.rules());
    }

    /// True if the cluster lets a request hold whole partitions.
    public boolean areAvailable() {
        return shard.partitions().hasTransactions();
    }

    public Moment begin(Moment.Reader reader) {
        return new Moment(this, reader);
    }

    /// True if a part needs more than rows: `LOCKS` the leader's clock and waiters, and `DBSIZE` the leader's count of
    /// the parts of salted keys. Neither writes, so the leader can run it under the hold.
    boolean needsLeader(Course.Part part) {
        String name = commandOf(part).name();
        return name.equals("locks")
                || name.equals("dbsize") && shard.partitions().hasSalt();
    }

    private Command commandOf(Course.Part part) {
        return Objects.requireNonNull(commands.get().find(part.request()[0]));
    }

    /// Runs a part on the rows that were fetched for it.
    Reply run(Course.Part part, PartRows its, SlotMap map, Connection caller, int database) {
        Transaction transaction = its.begin(rows, shard.rules()).owning(key -> map.owns(part.partition(), key));
        if (shard.partitions().hasSalt()) transaction.showing(shown);
        Command command = commandOf(part);
        var execution = new Execution(part.request(), transaction, caller, 0, database);
        Reply reply = shard.errors().guard(command, () -> command.run(execution));
        its.end(transaction);
        return reply;
    }
}
