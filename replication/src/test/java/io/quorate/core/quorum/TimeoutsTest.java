package io.quorate.core.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TimeoutsTest {
    private static final long LIMIT = 100;

    private final SortedMap<Long, List<Runnable>> timers = new TreeMap<>();
    private final List<String> over = new ArrayList<>();
    private long now;

    private final Timeouts timeouts = new Timeouts(
            new QuorumEnv() {
                @Override
                public long monotonicNanos() {
                    return now;
                }

                @Override
                public long wallMillis() {
                    return now;
                }

                @Override
                public void schedule(long delayNanos, Runnable task) {
                    timers.computeIfAbsent(now + delayNanos, _ -> new ArrayList<>())
                            .add(task);
                }

                @Override
                public boolean isReachable(NodeId node) {
                    return true;
                }

                @Override
                public void send(NodeId to, QuorumMessage message) {
                    throw new IllegalStateException("a message to " + to);
                }
            },
            LIMIT);

    private void begin(String operation) {
        timeouts.begin(operation, () -> over.add(operation + " at " + now));
    }

    private void passUntil(long time) {
        while (!timers.isEmpty() && timers.firstKey() <= time) {
            now = timers.firstKey();
            List<Runnable> due = timers.getOrDefault(now, List.of());
            timers.remove(now);
            due.forEach(Runnable::run);
        }
        now = time;
    }

    @Test
    void eachOperationHasTheWholeTimeAndNoMore() {
        timeouts.begin("a", () -> {
            over.add("a at " + now);
            begin("c"); // must not hold up the others
        });
        passUntil(30);
        begin("b");
        passUntil(1_000);
        assertThat(over).containsExactly("a at 100", "b at 130", "c at 200");
    }

    @Test
    void anOperationThatIsOverIsForgotten() {
        begin("a");
        timeouts.end("a");
        passUntil(1_000);
        begin("b");
        passUntil(2_000);
        assertThat(over).containsExactly("b at 1100");
    }
}
