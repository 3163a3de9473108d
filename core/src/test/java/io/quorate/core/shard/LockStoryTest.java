package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rules;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Locks in a cluster of three, while leaders change.
class LockStoryTest {
    private final ShardCluster cluster = new ShardCluster(Rules.ALL).lead(1, 1);

    /// Processes name their clocks by a random number, and those of this cluster all count from 1.
    @BeforeEach
    void drawApart() {
        for (long id = 1; id <= 3; id++) {
            for (int i = 0; i < id * 10_000; i++) cluster.node(id).env.random();
        }
    }

    private ClusterNode.Session send(long node, String... lines) {
        ClusterNode.Session client = cluster.node(node).connectPlain().say(lines);
        cluster.settle();
        return client;
    }

    private String ask(long node, String... lines) {
        return send(node, lines).lastHeard();
    }

    private long lock(long node, long millis) {
        return Long.parseLong(ask(node, "LOCK {j}l " + millis));
    }

    private void pass(long millis) {
        cluster.rest(Duration.ofMillis(millis));
    }

    private static List<String> heard(List<ClusterNode.Session> clients) {
        return clients.stream().map(client -> String.join("", client.heard())).toList();
    }

    // ---- Waiting ----

    @Test
    void clientsOfAllNodesGetALockInTheOrderInWhichTheyCame() {
        long token = lock(1, 1000);
        var clients = LongStream.of(2, 1, 3, 2)
                .mapToObj(node -> send(node, "LOCK {j}l 1000 WAIT 60000"))
                .toList();
        assertThat(send(1, "UNLOCK {j}l " + token, "LOCK {j}l 1000").heard()).containsExactly("1", "nil");
        assertThat(heard(clients)).containsExactly("" + (token + 1), "", "", "");
        pass(2000);
        assertThat(heard(clients)).containsExactly("" + (token + 1), "" + (token + 1000), "" + (token + 2000), "");
    }

    @Test
    void noNewcomerTakesALockBetweenTheEndOfItsLeaseAndTheWakingOfTheLine() {
        long token = lock(1, 1000);
        var waiter = send(2, "LOCK {j}l 1000 WAIT 60000");
        cluster.node(1).env.advance(Duration.ofSeconds(1));
        assertThat(ask(1, "LOCK {j}l 1000")).isEqualTo("nil");
        assertThat(waiter.heard()).containsExactly("" + (token + 1000));
    }

    @Test
    void aClientGoesOnWaitingUnderTheNextLeader() {
        long token = lock(1, 3000);
        var waiter = send(3, "LOCK {j}l 1000 WAIT 60000");
        cluster.isolate(1);
        cluster.lead(2, 2);
        pass(2900);
        assertThat(waiter.heard()).isEmpty();
        pass(200);
        assertThat(Long.parseLong(waiter.lastHeard())).isGreaterThan(token);
    }

    // ---- Bugs that other lock services have had ----

    @Test
    void aDeposedLeaderEndsNoLease() {
        long token = lock(1, 1000);
        var rival = send(1, "LOCK {j}l 1000 WAIT 2000");
        cluster.isolate(1);
        cluster.lead(2, 2);
        assertThat(ask(2, "RENEW {j}l " + token + " 60000")).isEqualTo("1");
        pass(3000); // Node 1 believes that it leads, and that the lease is over.
        cluster.heal();
        cluster.lead(3, 2).rest(Duration.ofSeconds(5));
        assertThat(rival.lastHeard()).matches("nil|UNCERTAIN.*|TRYAGAIN.*");
        assertThat(ask(1, "LOCK {j}l 1000")).isEqualTo("nil");
        assertThat(ask(1, "FENCED {j}l " + token + " SET {j}k v")).isEqualTo("OK");
        assertThat(ask(1, "UNLOCK {j}l " + token)).isEqualTo("1");
    }

    @Test
    void aLeaseDoesNotBeginAnewWithEachElection() {
        long token = lock(1, 5000);
        for (long epoch = 2; epoch <= 5; epoch++) {
            pass(1200);
            cluster.lead(epoch, 2 + epoch % 2);
            assertThat(ask(1, "LOCK {j}l 1000")).isEqualTo("nil");
        }
        pass(250);
        assertThat(lock(1, 1000)).isGreaterThan(token);
    }

    @Test
    void theFormerHolderNeitherReleasesNorRenewsTheLockOfItsSuccessor() {
        long former = lock(2, 100);
        pass(100);
        long holder = lock(3, 1000);
        assertThat(send(2, "UNLOCK {j}l " + former, "RENEW {j}l " + former + " 9000", "LOCK {j}l 100")
                        .heard())
                .containsExactly("0", "0", "nil");
        assertThat(ask(2, "LOCKS")).isEqualTo("[name={j}l token=" + holder + " remaining-ms=1000 waiting=0]");
    }

    // ---- Clocks ----

    @ParameterizedTest
    @ValueSource(ints = {10, -10})
    void aFollowerWithAWrongClockEndsTheLeaseThatItInheritsOnTime(int minutes) {
        cluster.node(2).env.jumpWall(Duration.ofMinutes(minutes));
        pass(100);
        cluster.node(2).mark(cluster.node(1));
        long token = lock(1, 5000);
        pass(2000);
        cluster.lead(2, 2);
        pass(2900);
        assertThat(ask(3, "LOCK {j}l 1000")).isEqualTo("nil");
        pass(500);
        assertThat(lock(3, 1000)).isGreaterThan(token);
    }

    @Test
    void aFollowerThatHearsLateOfALeaseDoesNotLengthenIt() {
        cluster.node(2).mark(cluster.node(1));
        cluster.isolate(2);
        long token = lock(1, 5000);
        pass(3000);
        cluster.heal();
        cluster.lead(2, 2);
        pass(1900);
        assertThat(ask(2, "LOCK {j}l 1000")).isEqualTo("nil");
        pass(150);
        assertThat(lock(2, 1000)).isGreaterThan(token);
    }

    @Test
    void tokensGrowUnderALeaderWhoseClockIsBehind() {
        cluster.node(1).env.jumpWall(Duration.ofMinutes(10));
        long token = lock(1, 1000);
        ask(1, "UNLOCK {j}l " + token);
        cluster.lead(2, 2);
        assertThat(lock(3, 1000)).isEqualTo(token + 1);
    }

    // ---- Refusals ----

    @Test
    void aDeposedLeaderAcceptsNoFencedWrite() {
        long former = lock(1, 100);
        cluster.isolate(1);
        cluster.lead(2, 2);
        pass(200);
        assertThat(ask(2, "FENCED {j}l " + lock(2, 1000) + " SET {j}k new")).isEqualTo("OK");
        var late = send(1, "FENCED {j}l " + former + " SET {j}k old");
        cluster.heal();
        cluster.lead(3, 2).rest(Duration.ofSeconds(5));
        assertThat(late.lastHeard()).matches("(FENCED|UNCERTAIN|TRYAGAIN) .*");
        assertThat(ask(1, "GET {j}k")).isEqualTo("new");
    }

    @Test
    void aFenceAndItsKeysLieInOnePartition() {
        String fence = "FENCED {j}l " + lock(2, 1000);
        assertThat(ask(2, fence + " SET a v")).startsWith("CROSSSLOT");
        assertThat(ask(2, fence + " MSET {j}k v a v")).startsWith("CROSSSLOT");
        assertThat(ask(2, "MULTI", "SET a v", fence + " SET {j}k v", "EXEC")).matches("(CROSSSLOT|EXECABORT) .*");
        assertThat(send(2, "EXISTS a", "EXISTS {j}k").heard()).containsExactly("0", "0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"LOCK fast:l 5", "RENEW fast:l 1 5", "UNLOCK fast:l 1", "FENCED fast:l 1 SET fast:l v"})
    void aTableWithAckLeaderRefusesLocks(String line) {
        assertThat(ask(2, line)).startsWith("ERR table 'fast' has ack=leader");
    }
}
