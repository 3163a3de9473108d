package io.quorate.client;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/// Locks with leases and fencing tokens (docs/guides/locks.md). Thread-safe. A lock is not reentrant, and its holder
/// renews the lease itself.
///
/// Each method repeats its request after a failure that may pass, until the time-out. It throws [QuorateException] if
/// the request is refused, or its outcome stays uncertain. A lock that was taken then ends with its lease.
public final class Locks {
    private final Failover shared;
    private final Sender sender;
    private final Duration timeout;

    Locks(Failover shared, Sender sender, Duration timeout) {
        this.shared = shared;
        this.sender = sender;
        this.timeout = timeout;
    }

    /// Takes a lock if it is free.
    ///
    /// @param lease at least 1 ms
    public Optional<Lock> lock(String name, Duration lease) {
        return lockOf(name, ask(Request.of("LOCK", name, lease.toMillis())));
    }

    /// Takes a lock, and waits in line for it on a connection of its own.
    ///
    /// @param wait may be longer than the client's time-out
    /// @return empty if the lock was not free in time
    public Optional<Lock> lock(String name, Duration lease, Duration wait) {
        if (wait.isNegative()) throw new IllegalArgumentException("wait: " + wait + " (must not be negative)");
        long start = System.nanoTime();
        Optional<Lock> free = lock(name, lease);
        if (free.isPresent() || wait.isZero()) return free;
        try (var own = shared.another()) {
            return lockOf(name, persist(wait, () -> {
                long millis =
                        Math.max(0, wait.minusNanos(System.nanoTime() - start).toMillis());
                Write write = Write.of(Request.of("LOCK", name, lease.toMillis(), "WAIT", millis));
                return sender.send(own, write, timeout.plusMillis(millis));
            }));
        }
    }

    /// Lets the lease end this long from now.
    ///
    /// @return false if the lease has ended already
    public boolean renew(Lock lock, Duration lease) {
        return ask(Request.of("RENEW", lock.name(), lock.token(), lease.toMillis()))
                        .number()
                == 1;
    }

    /// Releases a lock.
    ///
    /// @return false if the lease has ended already
    public boolean unlock(Lock lock) {
        return ask(Request.of("UNLOCK", lock.name(), lock.token())).number() == 1;
    }

    private Reply ask(Request request) {
        return persist(Duration.ZERO, () -> sender.send(shared, Write.of(request), timeout));
    }

    /// Repeats a write that was refused for a reason that may pass, for the time-out and a wait.
    private Reply persist(Duration wait, Supplier<Outcome> write) {
        var deadline = Deadline.after(timeout.plus(wait));
        for (int attempt = 0; ; attempt++) {
            Outcome outcome = write.get();
            if (!Write.blamesNode(outcome) || !deadline.pause(attempt)) return outcome.orThrow();
        }
    }

    private static Optional<Lock> lockOf(String name, Reply reply) {
        return reply.isNil() ? Optional.empty() : Optional.of(new Lock(name, reply.number()));
    }
}
