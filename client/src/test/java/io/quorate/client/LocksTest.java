package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("slow")
@NullMarked
@ExtendWith(Nodes.Shared.class)
class LocksTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    private final Nodes nodes;
    private final QuorateClient client;
    private final Locks locks;

    LocksTest(Nodes nodes) {
        this.nodes = nodes;
        client = nodes.client;
        locks = client.locks();
    }

    @Test
    void aLockHasOneHolderUntilItIsReleased() {
        Lock first = locks.lock("door", LONG).orElseThrow();

        assertThat(locks.lock("door", LONG)).isEmpty();
        assertThat(locks.lock("door", LONG, Duration.ofMillis(20))).isEmpty();
        assertThat(locks.renew(first, LONG)).isTrue();
        assertThat(locks.unlock(first)).isTrue();
        assertThat(locks.unlock(first)).isFalse();
        assertThat(locks.lock("door", LONG).orElseThrow().token()).isGreaterThan(first.token());
        assertThatThrownBy(() -> locks.lock("door", Duration.ZERO)).hasMessageContaining("a lease of 0 ms");
    }

    @Test
    void aHolderWhoseLeaseHasEndedCannotOverwriteItsSuccessor() {
        Lock late = locks.lock("{job}lock", Duration.ofMillis(1)).orElseThrow();
        Lock next = locks.lock("{job}lock", LONG, LONG).orElseThrow();
        Request increment = Request.of("INCR", "{job}total");
        Request script = Request.of("EVAL", "return redis.call('INCR', KEYS[1])", 1, "{job}total");

        Nodes.applied(() -> client.write(increment.fenced(next)));
        Nodes.applied(() -> client.transaction(next, List.of(increment, script)));

        assertThat(List.of(
                        Nodes.served(() -> client.write(increment.fenced(late))),
                        Nodes.served(() -> client.write(script.fenced(late))),
                        Nodes.served(() -> client.transaction(late, List.of(increment))),
                        Nodes.served(() -> client.transaction(List.of(increment, increment.fenced(late))))))
                .allMatch(outcome -> outcome instanceof Outcome.NotApplied refused
                        && refused.reason().startsWith("FENCED"));
        assertThat(locks.renew(late, LONG)).isFalse();
        assertThat(client.read("GET", "{job}total").number()).isEqualTo(3);
    }

    @Test
    void aWaiterDoesNotHoldUpTheHolderOnTheSameClient() {
        var waits = new CompletableFuture<Boolean>();
        try (var proxy = new Proxy(nodes.cluster.port(0), sent -> {
                    if (sent.contains("WAIT")) waits.complete(true);
                    return Proxy.PASS;
                });
                var own = QuorateClient.connect(proxy.address())) {
            Lock held = own.locks().lock("line", LONG).orElseThrow();
            CompletableFuture<Optional<Lock>> waiter =
                    CompletableFuture.supplyAsync(() -> own.locks().lock("line", LONG, LONG));
            waits.join();

            assertThat(own.locks().unlock(held)).isTrue();
            assertThat(waiter.join()).isPresent();
        }
    }

    @Test
    void lostRepliesNeitherOrphanALockNorHideItsRelease() {
        Set<Boolean> lost = ConcurrentHashMap.newKeySet();
        try (var proxy = new Proxy(
                        nodes.cluster.port(0),
                        sent -> sent.contains("LOCK") && lost.add(sent.contains("UNLOCK")) ? Proxy.CUT : Proxy.PASS);
                var own = QuorateClient.connect(proxy.address())) {
            Lock lock = own.locks().lock("lossy", LONG).orElseThrow();

            assertThat(own.locks().unlock(lock)).isTrue();
            assertThat(proxy.cutCount()).isEqualTo(2);
        }
    }
}
