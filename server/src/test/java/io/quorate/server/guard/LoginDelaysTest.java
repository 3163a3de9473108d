package io.quorate.server.guard;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LoginDelaysTest {
    private final LoginDelays delays = new LoginDelays();
    private long now = -1_000_000;

    private long waitMillis(String network, String user) {
        return TimeUnit.NANOSECONDS.toMillis(delays.waitNanos(network, user, now, TimeUnit.SECONDS.toNanos(2)));
    }

    /// Guesses as early as it may, and returns the wait before each guess.
    private List<Long> guess(String network, String user, int count) {
        List<Long> waits = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            waits.add(waitMillis(network, user));
            now += TimeUnit.MILLISECONDS.toNanos(waits.getLast());
            delays.failed(network, user, now);
        }
        return waits;
    }

    @Test
    void threeMistakesAreFreeAndThenTheWaitDoubles() {
        assertThat(guess("a", "app", 10)).containsExactly(0L, 0L, 0L, 100L, 200L, 400L, 800L, 1600L, 2000L, 2000L);
        assertThat(guess("a", "app", 1_000)).containsOnly(2000L);
    }

    @Test
    void aGuesserDelaysNeitherTheUserElsewhereNorItsOwnNeighbours() {
        guess("a", "app", 1_000);

        assertThat(waitMillis("a", "other")).isZero();
        assertThat(guess("b", "app", 3)).containsOnly(0L);
    }

    @Test
    void anAddressThatTriesManyNamesWaitsButForUsersWhoHaveLoggedInFromThere() {
        delays.succeeded("a", "own", now);
        for (int i = 0; i < 30; i++) {
            guess("a", "name" + i, 1);
            delays.succeeded("a", "own", now);
        }

        assertThat(waitMillis("a", "new")).isEqualTo(2000);
        assertThat(waitMillis("a", "own")).isZero();
    }

    @Test
    void aUserThatManyAddressesGuessAtHasNoFreeMistakesButIsNotLockedOut() {
        for (int i = 0; i < 100; i++) guess("net" + i, "app", 1);

        assertThat(guess("new", "app", 2)).containsExactly(0L, 2000L);
    }

    @Test
    void failuresAreForgivenByTimeAndByALogin() {
        guess("a", "app", 50);
        now += TimeUnit.MINUTES.toNanos(15);
        assertThat(guess("a", "app", 4)).containsExactly(0L, 0L, 0L, 100L);

        delays.succeeded("a", "app", now);
        assertThat(guess("a", "app", 3)).containsOnly(0L);
    }

    @Test
    void theTablesAreBounded() {
        for (int i = 0; i < 3 * LoginDelays.ENTRIES_MAX; i++) delays.failed("net" + i, "user" + i, now);

        assertThat(delays.entryCount()).isEqualTo(3 * LoginDelays.ENTRIES_MAX);
    }

    @Test
    void theAddressesOfOneIpv6NetworkCountAsOne() throws Exception {
        assertThat(network("2001:db8::1"))
                .isEqualTo(network("2001:db8::ffff:2"))
                .isNotEqualTo(network("2001:db8:0:1::1"));
        assertThat(network("192.0.2.1")).isNotEqualTo(network("192.0.2.2"));
    }

    private static String network(String literal) throws Exception {
        return Origin.of(new InetSocketAddress(InetAddress.getByName(literal), 1))
                .network();
    }
}
