package io.quorate.core.lock;

import static io.quorate.core.command.Command.Flag.BLOCKING;
import static io.quorate.core.command.Command.Flag.DENYOOM;
import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.NOSCRIPT;
import static io.quorate.core.command.Command.Flag.WRITE;

import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.KeptRows;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import io.quorate.core.time.HybridTime;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;

/// `LOCK`, `RENEW`, `UNLOCK`. The name of a lock chooses its table and partition as a key does, but names no key.
public final class LockCommands {
    static final String GROUP = "locks";

    /// Longest lease and longest wait: a year.
    private static final long MILLIS_MAX = 365L * 24 * 3_600_000;

    private static final int NAME_BYTES_MAX = 1_024;
    private static final KeyRange NAME = KeyRange.one(1, KeyRange.Use.RW, KeyRange.Use.ACCESS, KeyRange.Use.UPDATE);

    private final LockEnv env;
    private final Rules rules;
    private final Leases leases;
    private final Alarms alarms;
    private final Pace pace;

    public LockCommands(LockEnv env, Rules rules) {
        this.env = env;
        this.rules = rules;
        leases = new Leases(env, rules);
        alarms = new Alarms(env);
        pace = new Pace(env);
    }

    /// True while the release of some lock may have to wait: see [#waitNanos].
    public boolean isPacing() {
        return !pace.isIdle();
    }

    /// The time for which a command has to wait, so that the tokens of its lock do not outrun the clock.
    public long waitNanos(Command command, byte[][] arguments, int database) {
        return command.name().equals("unlock") ? pace.waitNanos(KeptRows.lock(database, arguments[1])) : 0;
    }

    /// True for a command that changes the lock which it names.
    public static boolean changesLock(Command command) {
        return command.is(WRITE) && command.docs().group().equals(GROUP);
    }

    /// Learns of a record that another process has written, just before a replica applies it.
    ///
    /// @param ages the greatest possible age of that replica's state at a moment; empty if it is unknown
    public void applied(WriteSet writeSet, LongFunction<OptionalLong> ages) {
        for (WriteSet.Change change : writeSet.changes()) {
            if (change instanceof WriteSet.Change.Put put && KeptRows.isLock(put.key())) {
                leases.applied(put.key(), LockRow.decode(put.value()), HybridTime.millis(writeSet.time()), ages);
            }
        }
    }

    public List<Command> commands() {
        return List.of(
                named("lock", -3)
                        .flags(WRITE, DENYOOM, BLOCKING)
                        .keys(NAME)
                        .summary("Takes a lock for some milliseconds, and returns its fencing token; nil if the lock"
                                + " was not free in time. Clients that wait get it in the order in which they came.")
                        .syntax("name milliseconds [WAIT milliseconds]")
                        .examples("%lock %lease", "%lock %lease WAIT %wait")
                        .needsLeader(Reason.ORDER)
                        .does(this::lock),
                named("renew", 4)
                        .flags(WRITE, FAST)
                        .keys(NAME)
                        .summary("Lets the lease of a lock end some milliseconds from now. Returns 1, or 0 if the token"
                                + " does not hold the lock.")
                        .syntax("name token milliseconds")
                        .examples("%lock %fence %lease")
                        .needsLeader(Reason.ORDER)
                        .does(this::renew),
                named("unlock", 3)
                        .flags(WRITE, FAST)
                        .keys(NAME)
                        .summary("Releases a lock. Returns 1, or 0 if the token does not hold it.")
                        .syntax("name token")
                        .examples("%lock %fence")
                        .needsLeader(Reason.ORDER)
                        .does(this::unlock),
                LockListing.command(env, leases));
    }

    /// Starts the declaration of a command about locks.
    public static Command.Declaration named(String name, int arity) {
        return Command.named(name).arity(arity).flags(NOSCRIPT).group(GROUP).since("0.1.0");
    }

    private Reply lock(Execution execution) {
        boolean hasWait = execution.count() == 5 && execution.says(3, "WAIT");
        if (execution.count() > 3 && !hasWait) throw new Refusal(Errors.SYNTAX);
        long millis = millis(execution, 2, "lease", 1);
        long waitMillis = hasWait ? millis(execution, 4, "wait", 0) : 0;
        RowKey row = rowOf(execution);
        Optional<LockRow> last = LockRow.read(execution.transaction(), row);
        long remaining =
                last.map(its -> leases.remainingNanos(execution, row, its)).orElse(0L);
        if (remaining > 0 || isPromised(execution, row, last)) {
            boolean waits = waitMillis > 0 && execution.isAlone();
            if (waits || env.waitingCount(row) > 0) alarms.set(row, remaining);
            if (!waits) return Reply.NULL;
            return new Reply.Blocked(List.of(row.bytes()), LockRow.RELEASED, waitMillis, Reply.NULL, new byte[0][]);
        }
        long floor = last.isPresent() && rules.hold(Rule.TOKEN_ONLY_GROWS)
                ? last.get().token() + 1
                : 1;
        long now = HybridTime.eraMillis(execution.transaction().time());
        long token = Math.max(Math.max(floor, env.handedOverToken() + 1), now);
        if (token - now > Pace.LEAD_MAX) execution.effect(() -> pace.ranAhead(row));
        lease(execution, row, token, millis);
        return Reply.integer(token);
    }

    /// True if a free lock belongs to the waiting requests: they are not woken yet, or the first one reads the row.
    private boolean isPromised(Execution execution, RowKey row, Optional<LockRow> last) {
        if (env.waitingCount(row) == 0 || !rules.hold(Rule.WAITERS_COME_FIRST)) return false;
        if (!env.isWaiting(row, execution.caller())) return true;
        return last.map(LockRow::lease).isPresent() && alarms.isSet(row);
    }

    private void lease(Execution execution, RowKey row, long token, long millis) {
        new LockRow(token, leases.begin(execution, millis)).write(execution.transaction(), row);
        execution.effect(() -> {
            if (env.waitingCount(row) > 0) alarms.set(row, millis * Leases.NANOS_PER_MILLI);
            else alarms.cancel(row);
        });
    }

    private Reply renew(Execution execution) {
        long token = execution.integer(2);
        long millis = millis(execution, 3, "lease", 1);
        RowKey row = rowOf(execution);
        Optional<LockRow> held = heldBy(execution, row, token);
        held.ifPresent(lock -> lease(execution, row, lock.token(), millis));
        return Reply.integer(held.isPresent() ? 1 : 0);
    }

    private Reply unlock(Execution execution) {
        long token = execution.integer(2);
        RowKey row = rowOf(execution);
        Optional<LockRow> held = heldBy(execution, row, token);
        if (held.isEmpty()) return Reply.integer(0);
        new LockRow(held.get().token(), null).write(execution.transaction(), row);
        execution.effect(() -> alarms.cancel(row));
        return Reply.integer(1);
    }

    private Optional<LockRow> heldBy(Execution execution, RowKey row, long token) {
        return LockRow.read(execution.transaction(), row)
                .filter(lock -> lock.token() == token || !rules.hold(Rule.ONLY_HOLDER_CHANGES_LEASE))
                .filter(lock -> leases.remainingNanos(execution, row, lock) > 0);
    }

    private static RowKey rowOf(Execution execution) {
        byte[] name = execution.argument(1);
        if (name.length > NAME_BYTES_MAX) {
            throw new Refusal("ERR the name of a lock has at most " + NAME_BYTES_MAX + " bytes, not " + name.length);
        }
        return KeptRows.lock(execution.database(), name);
    }

    private static long millis(Execution execution, int place, String what, long least) {
        long millis = execution.integer(place);
        if (millis >= least && millis <= MILLIS_MAX) return millis;
        throw new Refusal("ERR a " + what + " of " + millis + " ms (must be " + least + " to " + MILLIS_MAX + ")");
    }
}
