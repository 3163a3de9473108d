package io.quorate.sim.membership;

import io.quorate.core.identity.NodeId;
import io.quorate.core.membership.Membership;
import io.quorate.core.membership.MembershipConfig;
import io.quorate.core.membership.MembershipEnv;
import io.quorate.core.membership.MembershipMessage;
import io.quorate.core.membership.Verdict;
import io.quorate.core.rule.Rules;
import io.quorate.sim.run.Chance;
import io.quorate.sim.run.VirtualTime;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/// A node with only a membership: its clocks, pauses and crashes.
final class WatchedNode implements MembershipEnv {
    /// Most messages that wait for a paused process; further ones are lost, as in a socket's buffer.
    private static final int WAITING_MAX = 10_000;

    /// Midnight of some day, microseconds since 1970.
    private static final long START_MICROS = 1_800_000_000_000_000L;

    /// Takes a node's messages and verdicts.
    interface World {
        void send(NodeId from, NodeId to, MembershipMessage message);

        void changed(WatchedNode observer, Verdict verdict);
    }

    private record Waiting(NodeId from, MembershipMessage message) {}

    private final NodeId id;
    private final SortedSet<NodeId> members;
    private final MembershipConfig config;
    private final Rules rules;
    private final VirtualTime time;
    private final Chance chance;
    private final World world;
    /// Speed of the node's clocks above true time, parts per million.
    private final long driftPpm;

    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private long wallOffsetMicros;
    private long monotonicOffsetNanos;
    private long start;
    private @Nullable Membership membership;
    private boolean isStopped;
    /// Time of the last start, or end of a pause.
    private long runningSinceNanos;

    private long stoppedAtNanos;

    WatchedNode(
            NodeId id,
            SortedSet<NodeId> members,
            MembershipConfig config,
            Rules rules,
            VirtualTime time,
            Chance chance,
            World world) {
        this.id = id;
        this.members = members;
        this.config = config;
        this.rules = rules;
        this.time = time;
        this.chance = chance;
        this.world = world;
        driftPpm = chance.between(-200, 200);
        wallOffsetMicros = chance.between(-5_000_000, 5_000_000);
    }

    NodeId id() {
        return id;
    }

    @Override
    public long monotonicNanos() {
        return monotonicOffsetNanos + drifted(time.nowNanos());
    }

    @Override
    public long wallMicros() {
        return START_MICROS + wallOffsetMicros + drifted(time.nowNanos()) / 1_000;
    }

    private long drifted(long nanos) {
        return nanos + nanos / 1_000_000 * driftPpm;
    }

    @Override
    public void send(NodeId to, MembershipMessage message) {
        world.send(id, to, message);
    }

    @Override
    public void changed(Verdict verdict) {
        world.changed(this, verdict);
    }

    /// Starts a process; the former one must have crashed.
    void start() {
        start++;
        monotonicOffsetNanos = chance.between(0, 1L << 40);
        var process = new Membership(id, start, this, config, rules);
        process.setMembers(members);
        membership = process;
        isStopped = false;
        runningSinceNanos = time.nowNanos();
        long tickNanos = config.tickInterval().toNanos();
        time.after(chance.between(0, tickNanos), () -> tick(process, tickNanos));
    }

    private void tick(Membership process, long tickNanos) {
        if (process != membership) return; // a tick of a former process
        if (!isStopped) process.tick();
        time.after(tickNanos, () -> tick(process, tickNanos));
    }

    void crash() {
        membership = null;
        waiting.clear();
    }

    /// Pauses the process; messages to it wait.
    void pause(long nanos) {
        Membership process = membership;
        if (process == null || isStopped) return;
        isStopped = true;
        stoppedAtNanos = time.nowNanos();
        time.after(nanos, () -> {
            if (process == membership) wake(process);
        });
    }

    private void wake(Membership process) {
        isStopped = false;
        runningSinceNanos = time.nowNanos();
        if (chance.oneIn(2)) process.tick(); // a tick may come before or after the waiting messages
        while (!waiting.isEmpty()) {
            Waiting next = waiting.removeFirst();
            process.receive(next.from(), next.message());
        }
    }

    void receive(NodeId from, MembershipMessage message) {
        if (membership == null) return;
        if (!isStopped) {
            membership.receive(from, message);
        } else if (waiting.size() < WAITING_MAX) {
            waiting.addLast(new Waiting(from, message));
        }
    }

    void setWallClock(long byMicros) {
        wallOffsetMicros += byMicros;
    }

    boolean isRunning() {
        return membership != null && !isStopped;
    }

    /// The number of the running process, from 1.
    long starts() {
        return start;
    }

    long runningSinceNanos() {
        return runningSinceNanos;
    }

    /// Length of the pause so far, or else of the last one.
    long pauseNanos() {
        return (isStopped ? time.nowNanos() : runningSinceNanos) - stoppedAtNanos;
    }

    /// The process's membership.
    ///
    /// @throws IllegalStateException if the node is down
    Membership membership() {
        if (membership == null) throw new IllegalStateException(id + " is down");
        return membership;
    }
}
