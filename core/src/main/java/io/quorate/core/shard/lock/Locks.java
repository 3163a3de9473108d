package io.quorate.core.shard.lock;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;

import io.quorate.core.command.Caller;
import io.quorate.core.command.Command;
import io.quorate.core.command.Refusal;
import io.quorate.core.lock.Fence;
import io.quorate.core.lock.LockCommands;
import io.quorate.core.lock.LockEnv;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.blocking.BlockingRequests;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.partition.PartitionObserver;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Invocation;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.request.WaitReason;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import io.quorate.core.table.Table;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Attaches the commands of locks to a shard, and sends them and fenced requests to the leader.
public final class Locks implements LockEnv, PartitionObserver {
    private final ShardContext shard;
    private final BlockingRequests blocking;
    private final LockCommands commands;

    public Locks(ShardContext shard, BlockingRequests blocking) {
        this.shard = shard;
        this.blocking = blocking;
        commands = new LockCommands(this, shard.rules());
    }

    public List<Command> commands() {
        return commands.commands();
    }

    /// The target of a request, on the terms that its locks need.
    ///
    /// @throws Refusal if the table of a lock cannot keep the promise
    public Target route(Request request, Target target) {
        Fence fence = request.options().find(FencedPrefix.FENCE);
        boolean isBare = fence == null && !LockCommands.changesLock(request.command());
        if (request.isExec() ? !MultiState.of(request.connection()).isWhole() : isBare) return target;
        return routeWithLocks(request, target, fence);
    }

    private Target routeWithLocks(Request request, Target target, @Nullable Fence fence) {
        boolean isFenced = admit(fence);
        boolean changesLock = false;
        for (Invocation part : MultiState.partsOf(request)) {
            isFenced |= admit(part.options().find(FencedPrefix.FENCE));
            if (!LockCommands.changesLock(part.command())) continue;
            admit(part.arguments()[1]);
            changesLock = true;
        }
        if (!isFenced && !changesLock) return target;
        // A token that was given out must survive a loss of power, whatever the table asks for its keys.
        boolean isSynced =
                target.demand().isSynced() || changesLock && shard.rules().hold(Rule.LOCK_IS_SYNCED);
        return target.with(new Demand(target.demand().ack(), isSynced, true), target.mayWrite(), false);
    }

    /// @return whether there is a fence
    private boolean admit(@Nullable Fence fence) {
        if (fence != null) admit(fence.lock());
        return fence != null;
    }

    private void admit(byte[] lock) {
        Table table = shard.partitions().tableOf(lock);
        if (table.quorum().isPresent()) {
            throw new Refusal("ERR table '" + table.name() + "' has no leaders, and a lock needs one: give the lock a"
                    + " name in a table with replication=log");
        }
        if (table.ack() == Ack.LEADER) {
            throw new Refusal("ERR table '" + table.name() + "' has ack=leader, so a failover could give a lock to two"
                    + " holders: give the lock a name in a table with ack=majority");
        }
    }

    /// Has a request wait that would release a lock whose tokens run ahead of the clock.
    public Verdict holdUp(Request request) {
        if (!commands.isPacing()) return CONTINUE;
        long nanos = 0;
        for (Invocation part : MultiState.partsOf(request))
            nanos = Math.max(
                    nanos,
                    commands.waitNanos(
                            part.command(), part.arguments(), part.options().database()));
        return nanos == 0 ? CONTINUE : shard.scheduler().delay(request, WaitReason.TURN, nanos);
    }

    @Override
    public long handedOverToken() {
        return shard.partitions().handedOverToken();
    }

    @Override
    public void applied(WriteSet writeSet, LongFunction<OptionalLong> ages) {
        commands.applied(writeSet, ages);
    }

    @Override
    public long monotonicNanos() {
        return shard.env().monotonicNanos();
    }

    @Override
    public long random() {
        return shard.env().random();
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {
        shard.env().schedule(delayNanos, task);
    }

    @Override
    public long epochOf(int partition) {
        if (shard.partitions().isAlone()) return 0;
        // A lease that comes by a move may be younger than the reign, so a move counts as the beginning of another.
        return shard.partitions().logOf(partition).epoch() + shard.partitions().spanVersion(partition);
    }

    @Override
    public int waitingCount(RowKey lock) {
        return blocking.keyWaits().count(lock);
    }

    @Override
    public boolean isWaiting(RowKey lock, Caller caller) {
        return blocking.keyWaits().isInLine(lock, caller);
    }

    @Override
    public void wake(RowKey lock) {
        blocking.keyWaits().leaseEnded(lock);
        blocking.serveKeys();
    }
}
