package io.quorate.server.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.server.config.Configuration;
import io.quorate.server.config.ConfigurationException;
import io.quorate.server.config.Sources;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Rates, with a clock of the test's own.
class AllowancesTest {
    private record Timer(long nanos, Runnable task) {}

    private final PriorityQueue<Timer> timers = new PriorityQueue<>(Comparator.comparingLong(Timer::nanos));
    private long now;
    private final Allowances all = new Allowances(
            new Allowances.Tables(),
            Configuration.defaults(),
            () -> now,
            (millis, task) -> timers.add(new Timer(now + TimeUnit.MILLISECONDS.toNanos(millis), task)));

    /// A client with a pipeline of 100,000 requests.
    private final class Greedy {
        final Throttle throttle = new Throttle(all, this::send, () -> {});
        final long requestBytes;
        int count;

        Greedy(String network, String user, long requestBytes) {
            this.requestBytes = requestBytes;
            throttle.connected(network);
            throttle.become(user);
            send();
        }

        void send() {
            for (; count < 100_000 && throttle.lets(); count++) throttle.spend(1, requestBytes);
        }
    }

    private void set(String... assignments) {
        Configuration configuration = Configuration.defaults();
        for (String each : assignments) configuration = Sources.set(configuration, each);
        all.configure(configuration);
    }

    private void pass(int seconds) {
        long end = now + TimeUnit.SECONDS.toNanos(seconds);
        while (!timers.isEmpty() && timers.element().nanos() <= end) {
            Timer next = timers.remove();
            now = next.nanos();
            next.task().run();
        }
        now = end;
    }

    @Test
    void connectionsOfOneUserShareItsRateEvenly() {
        set("limits.user-requests=100");
        var first = new Greedy("a", "app", 10);
        var second = new Greedy("b", "app", 10);
        var other = new Greedy("a", "other", 10);
        pass(10);

        assertThat(first.count).isBetween(590, 610);
        assertThat(second.count).isBetween(490, 510);
        assertThat(other.count).isBetween(1_090, 1_100);
    }

    @Test
    void theStricterOfAddressAndUserHolds() {
        set("limits.address-requests=1000", "limits.users=slow requests=10");
        var slow = new Greedy("a", "slow", 10);
        var fast = new Greedy("a", "fast", 10);
        pass(10);

        assertThat(slow.count).isBetween(100, 110);
        assertThat(slow.count + fast.count).isBetween(10_900, 11_000);
    }

    @Test
    void aRequestLargerThanTheRateOfBytesPassesAndIsPaidLater() {
        set("limits.address-bytes=1000");
        var client = new Greedy("a", "app", 5_000);
        pass(3);
        assertThat(client.count).isOne();
        pass(2);
        assertThat(client.count).isEqualTo(2);
    }

    @Test
    void reconnectingGainsNothingAndUnusedEntriesAreForgotten() {
        set("limits.address-requests=100");
        new Greedy("a", "app", 10).throttle.disconnected();
        all.sweep();
        var again = new Greedy("a", "app", 10);
        assertThat(again.count).isZero();

        again.throttle.disconnected();
        pass(2);
        all.sweep();
        assertThat(all.entryCount()).isZero();
    }

    @Test
    void theTableOfAddressesIsBounded() {
        for (int i = 0; i < 2 * Allowances.KEPT_MAX; i++) all.leaveAddress("net" + i, all.joinAddress("net" + i));

        assertThat(all.entryCount()).isEqualTo(Allowances.KEPT_MAX);
    }

    @Test
    void aLimitThatIsLiftedFreesThoseThatWait() {
        set("limits.user-bytes=1");
        var client = new Greedy("a", "app", 1 << 20);
        set("limits.user-bytes=1", "limits.users=other requests=5, app bytes=0");
        pass(1);

        assertThat(client.count).isEqualTo(100_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"app", "requests=5", "app rate=5", "app requests=-1", "app bytes=x", "a bytes=1 a bytes=2"})
    void aMalformedListOfUsersIsRefused(String value) {
        assertThatThrownBy(() -> set("limits.users=" + value))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageStartingWith("limits.users: " + value + " (must ");
    }
}
