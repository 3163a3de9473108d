package io.quorate.core.quorum;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/// Time limits of the same length for many operations, with one timer for all of them. An operation that is over is
/// forgotten at once: it may hold large values.
final class Timeouts {
    private final QuorumEnv env;
    private final long limitNanos;
    /// The operations that are not over, each with the time when its limit is reached; oldest first.
    private final Map<Object, Limit> open = new LinkedHashMap<>();

    private boolean isTimed;

    private record Limit(long dueNanos, Runnable then) {}

    Timeouts(QuorumEnv env, long limitNanos) {
        this.env = env;
        this.limitNanos = limitNanos;
    }

    /// Begins the time of an operation.
    ///
    /// @param then runs when the time is over, unless [#end] was called before
    void begin(Object operation, Runnable then) {
        open.put(operation, new Limit(env.monotonicNanos() + limitNanos, then));
        if (!isTimed) time(limitNanos);
    }

    /// The operation is over.
    void end(Object operation) {
        open.remove(operation);
    }

    private void time(long delayNanos) {
        isTimed = true;
        env.schedule(delayNanos, this::look);
    }

    private void look() {
        while (true) {
            Iterator<Limit> oldest = open.values().iterator();
            if (!oldest.hasNext()) {
                isTimed = false;
                return;
            }
            Limit limit = oldest.next();
            long left = limit.dueNanos() - env.monotonicNanos();
            if (left > 0) {
                time(left);
                return;
            }
            oldest.remove();
            limit.then().run();
        }
    }
}
