package io.quorate.sim.machine;

import io.quorate.core.shard.env.Event;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.sim.run.Chance;
import io.quorate.sim.run.Trace;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// The environment of a shard on a simulated machine.
///
/// @param monotonic gives nanoseconds
/// @param wall gives milliseconds since 1970
/// @param onStop runs when the shard stops. Its process must then end, and be started again
public record SimShardEnv(
        Life life,
        LongSupplier monotonic,
        LongSupplier wall,
        BooleanSupplier isChecked,
        Chance chance,
        SimAside aside,
        Trace trace,
        Runnable onStop)
        implements ShardEnv {
    @Override
    public long monotonicNanos() {
        return monotonic.getAsLong();
    }

    @Override
    public long wallMillis() {
        return wall.getAsLong();
    }

    @Override
    public boolean isClockChecked() {
        return isChecked.getAsBoolean();
    }

    @Override
    public long random() {
        return chance.next();
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {
        life.after(delayNanos, task);
    }

    @Override
    public void report(Event event) {
        trace.count(event.getClass().getSimpleName());
        if (event instanceof Event.RequestFailed(String command, Throwable bug)) {
            throw new IllegalStateException("a bug in '" + command + "': " + bug, bug);
        }
        if (event instanceof Event.ShardStopped) onStop.run();
    }
}
