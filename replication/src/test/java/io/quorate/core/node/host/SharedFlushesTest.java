package io.quorate.core.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.store.HandStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SharedFlushesTest {
    private final HandStore store = new HandStore();
    private final Bandwidth bandwidth = new Bandwidth(() -> 0);
    private final SharedFlushes flushes = new SharedFlushes(() -> 0, bandwidth);
    private final Map<Long, Runnable> timers = new TreeMap<>();
    private final List<Long> done = new ArrayList<>();

    private void flush(long periodNanos) {
        flushes.flush(store, periodNanos, timers::put, _ -> done.add(periodNanos));
    }

    @Test
    void inABusyClusterCopiesShareTheEarliestFlush() {
        bandwidth.othersLead(1_000);
        bandwidth.leads(0);
        flush(SharedFlushes.DROPPED_COPY_NANOS);
        flush(SharedFlushes.NEW_COPY_NANOS);
        assertThat(store.waiting()).isEmpty();

        timers.values().forEach(Runnable::run);
        assertThat(store.waiting()).containsExactly("flush");
        assertThat(store.step()).isTrue();
        assertThat(done).containsExactly(SharedFlushes.DROPPED_COPY_NANOS, SharedFlushes.NEW_COPY_NANOS);
    }

    @Test
    void anUrgentCopyAndAnIdleClusterDoNotWait() {
        flush(SharedFlushes.DROPPED_COPY_NANOS);
        bandwidth.leads(1_000);
        flush(0);
        assertThat(store.waiting()).containsExactly("flush", "flush");
        assertThat(timers).isEmpty();
    }
}
