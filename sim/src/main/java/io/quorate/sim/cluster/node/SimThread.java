package io.quorate.sim.cluster.node;

import io.quorate.core.table.UseReport;
import io.quorate.sim.cluster.harness.SimNodeEnv;
import io.quorate.sim.machine.Life;
import java.util.ArrayDeque;

/// The processor time of a shard's thread, which has a core to itself. Requests, frames and mail wait until the work
/// before them is paid for. Work is free unless a story sets [Costs].
public final class SimThread implements SimNodeEnv.Worker {
    /// The time that work takes.
    ///
    /// @param clientNanos to read a client's request, to forward it if need be, and to write its reply
    /// @param commandNanos to carry a command out
    /// @param entryNanos to apply an entry of a log, on each replica
    /// @param frameNanos to send a frame, and to receive one. Above 0, timers wait for the thread, too: a turn then
    ///     takes all input that has arrived during the last one, as in production
    public record Costs(long clientNanos, long commandNanos, long entryNanos, long frameNanos) {
        static final Costs NONE = new Costs(0, 0, 0);

        /// Costs with free frames.
        public Costs(long clientNanos, long commandNanos, long entryNanos) {
            this(clientNanos, commandNanos, entryNanos, 0);
        }
    }

    private final Life life;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private Costs costs = Costs.NONE;
    private long busyUntilNanos;

    /// The work since the last measurement, and the time of that.
    private long workNanos;

    private long measuredNanos;

    private long totalNanos;
    private long frameCount;
    private long frameBytes;

    SimThread(Life life) {
        this.life = life;
    }

    void charge(Costs its) {
        costs = its;
        measuredNanos = life.nowNanos();
    }

    boolean hasCosts() {
        return !costs.equals(Costs.NONE);
    }

    /// Runs a task in its turn: inside the call if the thread is idle.
    void run(Runnable task) {
        if (waiting.isEmpty() && life.nowNanos() >= busyUntilNanos) {
            task.run();
            return;
        }
        waiting.add(task);
        if (waiting.size() == 1) goOn();
    }

    private void goOn() {
        while (!waiting.isEmpty() && life.nowNanos() >= busyUntilNanos) {
            waiting.element().run();
            waiting.remove();
        }
        if (!waiting.isEmpty()) life.after(busyUntilNanos - life.nowNanos(), this::goOn);
    }

    @Override
    public void timed(Runnable task) {
        if (costs.frameNanos() == 0) task.run();
        else run(task);
    }

    @Override
    public void sent(int bytes) {
        frameCount++;
        frameBytes += bytes;
        work(costs.frameNanos());
    }

    void receivedFrame() {
        work(costs.frameNanos());
    }

    /// The processor time of all work so far.
    public long totalNanos() {
        return totalNanos;
    }

    /// The frames that were sent so far.
    public long frameCount() {
        return frameCount;
    }

    public long frameBytes() {
        return frameBytes;
    }

    void received() {
        work(costs.clientNanos());
    }

    void executed() {
        work(costs.commandNanos());
    }

    void applied(long count) {
        work(count * costs.entryNanos());
    }

    private void work(long nanos) {
        workNanos += nanos;
        totalNanos += nanos;
        busyUntilNanos = Math.max(busyUntilNanos, life.nowNanos()) + nanos;
    }

    /// The work since the last call. The machine has at least one more core to spare.
    UseReport.Work measure() {
        long percent = Math.min(100, 100 * workNanos / Math.max(1, life.nowNanos() - measuredNanos));
        workNanos = 0;
        measuredNanos = life.nowNanos();
        return new UseReport.Work(percent, 200 - percent);
    }
}
