package io.quorate.server.backup;

import io.quorate.server.log.NodeLog;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/// Waits out the outages of an object store. Any thread may call.
final class Outages {
    static final Duration PATIENCE = Duration.ofMinutes(5);

    /// After a wait in vain, requests fail at once for so long: the steps that clean up must not wait again.
    private static final Duration RESIGNED = Duration.ofSeconds(30);

    private static final Duration PAUSE_MIN = Duration.ofMillis(250);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(10);

    /// Until the store has answered once, a failed connection more likely means a wrong address.
    private volatile boolean hasAnswered;

    private volatile long resignedUntilNanos = System.nanoTime();
    private final AtomicBoolean isLogged = new AtomicBoolean();

    /// Notes any answer, even a refusal.
    void reached() {
        hasAnswered = true;
    }

    void answered() {
        reached();
        if (isLogged.getAndSet(false)) NodeLog.info("s3.answers");
    }

    boolean hasAnswered() {
        return hasAnswered;
    }

    /// Pauses before a request is repeated.
    ///
    /// @param beganNanos when it was first sent
    /// @throws IOException the failure, if the wait is over
    void pause(long beganNanos, IOException failure) throws IOException {
        long now = System.nanoTime();
        if (now - beganNanos > PATIENCE.toNanos()) resignedUntilNanos = now + RESIGNED.toNanos();
        if (resignedUntilNanos - now > 0) throw failure;
        if (!isLogged.getAndSet(true))
            NodeLog.warn("s3.waits", "why", String.valueOf(failure.getMessage()), "minutes-max", PATIENCE.toMinutes());
        try {
            TimeUnit.NANOSECONDS.sleep(Math.clamp((now - beganNanos) / 4, PAUSE_MIN.toNanos(), PAUSE_MAX.toNanos()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw failure;
        }
    }
}
