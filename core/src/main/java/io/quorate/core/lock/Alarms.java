package io.quorate.core.lock;

import io.quorate.core.store.RowKey;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// Wakes the requests that wait for a lock when its lease ends, which no write announces.
final class Alarms {
    private record Alarm(long dueNanos, RowKey lock) {}

    /// Longest delay of a timer, which cannot be cancelled when an earlier alarm replaces it.
    private static final long TIMER_NANOS_MAX = 1_000_000_000;

    private final LockEnv env;
    private final SortedMap<RowKey, Alarm> byLock = new TreeMap<>();
    private final TreeSet<Alarm> byTime =
            new TreeSet<>(Comparator.comparingLong(Alarm::dueNanos).thenComparing(Alarm::lock));

    /// When the timer is due; [Long#MAX_VALUE] if there is none.
    private long timerDueNanos = Long.MAX_VALUE;

    /// Numbers the timers: only the newest runs.
    private long timerNumber;

    Alarms(LockEnv env) {
        this.env = env;
    }

    /// True if the requests that wait for a lock are still to be woken.
    boolean isSet(RowKey lock) {
        return byLock.containsKey(lock);
    }

    /// Sets the alarm of a lock, in the place of any other.
    void set(RowKey lock, long delayNanos) {
        cancel(lock);
        var alarm = new Alarm(env.monotonicNanos() + delayNanos, lock);
        byLock.put(lock, alarm);
        byTime.add(alarm);
        setTimer();
    }

    void cancel(RowKey lock) {
        Alarm alarm = byLock.remove(lock);
        if (alarm != null) byTime.remove(alarm);
    }

    private void setTimer() {
        if (byTime.isEmpty() || byTime.first().dueNanos() >= timerDueNanos) return;
        timerDueNanos = Math.min(byTime.first().dueNanos(), env.monotonicNanos() + TIMER_NANOS_MAX);
        long number = ++timerNumber;
        env.schedule(Math.max(0, timerDueNanos - env.monotonicNanos()), () -> {
            if (number == timerNumber) ring();
        });
    }

    private void ring() {
        timerDueNanos = Long.MAX_VALUE;
        long now = env.monotonicNanos();
        while (!byTime.isEmpty()) {
            RowKey lock = byTime.first().lock();
            if (byTime.first().dueNanos() > now && env.waitingCount(lock) > 0) break;
            cancel(lock);
            env.wake(lock);
        }
        setTimer();
    }
}
