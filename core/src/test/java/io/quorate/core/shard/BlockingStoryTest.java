package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.blocking.BlockingRequests;
import io.quorate.core.shard.request.WaitReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Clients that wait for elements on a single node: who gets which, in the order of Redis.
class BlockingStoryTest {
    private final Node node = Node.serving();

    private Node.Session waiting(String line) {
        Node.Session session = node.connect().say(line);
        node.settle();
        assertThat(session.heard()).isEmpty();
        return session;
    }

    @Test
    void aWriteWakesAWaitingClient() {
        assertThat(heardAfterAPush(Rules.ALL)).containsExactly("[list, a]");
        assertThat(heardAfterAPush(Rules.without(Rule.WRITE_WAKES_WAITS))).isEmpty();
    }

    /// The first round has no newcomer, and must not release that of the second.
    @Test
    void aNewcomerWaitsUntilItsOwnWaiterHasReadItsRows() {
        // With a small backlog, the pop would then wait for room.
        Node cold =
                Node.serving(new ShardConfig(ShardConfig.Durability.FSYNC, 0, 1 << 20, 1 << 20, Duration.ofSeconds(1)));
        String members = " 1 " + "a".repeat(1_500) + " 2 " + "b".repeat(1_500); // too long for the head row
        cold.connect().say("BZPOPMIN first 0");
        var waiter = cold.connect().say("BZPOPMIN second 0");
        cold.store.isWarm = false;
        cold.given("ZADD first" + members);

        cold.connect().say("ZADD second" + members);
        while (waiter.connection.waitsFor() != WaitReason.ROWS)
            assertThat(cold.env.step() || cold.disk.stepIfAny() || cold.store.step())
                    .isTrue();
        var newcomer = cold.connect().say("ZCARD second");
        cold.endTurn();
        cold.rest();
        assertThat(newcomer.heard()).containsExactly("1");
    }

    private static List<String> heardAfterAPush(Rules rules) {
        Node node = Node.serving(Node.CONFIG, rules);
        Node.Session client = node.connect().say("BLPOP list 0");
        node.settle().given("RPUSH list a");
        return client.heard();
    }

    @Test
    void theOldestWaitingClientIsServedFirst() {
        List<Node.Session> clients = new ArrayList<>();
        for (int i = 0; i < 5; i++) clients.add(waiting("BLPOP list 0"));
        node.given("RPUSH list a b", "RPUSH list c");
        assertThat(clients.stream().map(client -> String.join("", client.heard())))
                .containsExactly("[list, a]", "[list, b]", "[list, c]", "", "");
    }

    @Test
    void anElementIsTakenBeforeTheNextRequestOfAnyClient() {
        Node.Session waiting = waiting("BLPOP list 0");
        Node.Session pushing = node.connect();
        pushing.talker.onReply(reply -> {
            if (pushing.heard().size() == 1) pushing.say("LPOP list");
        });
        pushing.say("RPUSH list a").say("LLEN list");
        node.settle();
        assertThat(pushing.heard()).startsWith("1", "0");
        assertThat(waiting.heard()).containsExactly("[list, a]");
    }

    @Test
    void laterRequestsOfAWaitingClientFollowItsReply() {
        Node.Session client = waiting("BLPOP list 0").say("RPUSH other x").say("LLEN list");
        node.given("RPUSH list a b");
        assertThat(client.heard()).containsExactly("[list, a]", "1", "1");
    }

    @Test
    void aTransactionIsSeenAsAWhole() {
        Node.Session waiting = waiting("BLPOP list 0");
        node.given("MULTI", "RPUSH list a", "DEL list", "EXEC");
        assertThat(waiting.heard()).isEmpty();
        node.given("MULTI", "RPUSH list a", "LPUSH list b", "EXEC");
        assertThat(waiting.heard()).containsExactly("[list, b]");
    }

    @Test
    void insideATransactionNobodyWaits() {
        Node.Session client = node.connect()
                .say("MULTI")
                .say("BLPOP list 0")
                .say("BLMOVE list other LEFT LEFT 0")
                .say("EXEC");
        node.settle();
        assertThat(client.lastHeard()).isEqualTo("[nil, nil]");
    }

    @Test
    void aMovedElementWakesTheNextClient() {
        Node.Session last = waiting("BRPOP c 0");
        Node.Session second = waiting("BLMOVE b c LEFT RIGHT 0");
        Node.Session first = waiting("BRPOPLPUSH a b 0");
        node.given("RPUSH a x");
        assertThat(first.heard()).containsExactly("x");
        assertThat(second.heard()).containsExactly("x");
        assertThat(last.heard()).containsExactly("[c, x]");
    }

    @Test
    void anotherTypeDoesNotEndTheWait() {
        Node.Session list = waiting("BLPOP key 0");
        Node.Session sortedSet = waiting("BZPOPMIN key 0");
        node.given("SET key value", "DEL key", "ZADD key 1 a 2 b");
        assertThat(list.heard()).isEmpty();
        assertThat(sortedSet.heard()).hasSize(1);
        node.given("DEL key", "RPUSH key x");
        assertThat(list.heard()).containsExactly("[key, x]");
        Node.Session late = node.connect().say("ZADD z 1 a").say("BLPOP z 0");
        node.settle();
        assertThat(late.lastHeard()).startsWith("WRONGTYPE");
    }

    @Test
    void keysOfManyKindsOfWritesAreNoticed() {
        Node.Session renamed = waiting("BLPOP other list 0");
        node.given("RPUSH source a b c", "RENAME source list");
        assertThat(renamed.heard()).containsExactly("[list, a]");
        Node.Session copied = waiting("BLMPOP 0 2 x copy RIGHT COUNT 2");
        node.given("COPY list copy");
        assertThat(copied.heard()).containsExactly("[copy, [c, b]]");
    }

    @Test
    void keysOfAllDatabasesAreWaitedFor() {
        Node.Session client = node.connect().say("SELECT 9").say("BLPOP list 0");
        node.settle();
        node.given("RPUSH list other", "SELECT 9", "RPUSH list a");
        assertThat(client.heard()).containsExactly("OK", "[list, a]");
    }

    @Test
    void aWaitEndsWithItsTimeout() {
        Node.Session shorter = waiting("BLPOP list 0.2");
        Node.Session longer = waiting("BLMOVE list other LEFT LEFT 0.3").say("PING-PONG");
        Node.Session endless = waiting("BLPOP list 0");
        node.env.advance(Duration.ofMillis(199));
        node.settle();
        assertThat(shorter.heard()).isEmpty();
        node.env.advance(Duration.ofMillis(1));
        node.settle();
        assertThat(shorter.heard()).containsExactly("nil");
        assertThat(longer.heard()).isEmpty();
        node.env.advance(Duration.ofMillis(100));
        node.settle();
        assertThat(longer.heard()).startsWith("nil").hasSize(2);
        node.given("RPUSH list a b");
        assertThat(shorter.heard()).hasSize(1);
        assertThat(endless.heard()).containsExactly("[list, a]");
    }

    @Test
    void aClientIsUnblockedByAnother() {
        Node.Session first = waiting("BLPOP list 0");
        Node.Session second = waiting("BLPOP list 0");
        assertThat(BlockingRequests.isBlocked(first.connection)).isTrue();
        assertThat(node.shard.blockedCount()).isEqualTo(2);
        node.shard.unblock(first.connection, false);
        node.shard.unblock(second.connection, true);
        node.settle();
        assertThat(first.heard()).containsExactly("nil");
        assertThat(second.heard()).containsExactly("UNBLOCKED client unblocked via CLIENT UNBLOCK");
        assertThat(node.shard.blockedCount()).isZero();
    }

    @Test
    void aClientThatHasLeftGetsNoElement() {
        Node.Session first = waiting("BLPOP list 0");
        Node.Session second = waiting("BLPOP list 0");
        first.leave();
        node.given("RPUSH list a");
        assertThat(second.heard()).containsExactly("[list, a]");
    }

    @Test
    void aRequestThatWaitsForRowsIsNotOvertaken() {
        // More than a head row holds, so the elements lie in rows of their own.
        var push = new StringBuilder("RPUSH source");
        for (int i = 0; i < 300; i++) push.append(" element").append(i);
        node.given(push.toString());
        Node.Session first = waiting("BLPOP list 0");
        Node.Session second = waiting("BLPOP list 0");
        node.store.isWarm = false;
        node.connect().say("RENAME source list");
        node.rest();
        assertThat(first.heard()).containsExactly("[list, element0]");
        assertThat(second.heard()).containsExactly("[list, element1]");
    }

    @Test
    void noLaterRequestTakesTheDataWhileAWaitingOneReadsRows() {
        Node.Session waiting = waiting("BLPOP missing list 0");
        Node.Session reader = waiting("XREAD BLOCK 0 STREAMS missing stream $ $");
        node.store.isWarm = false;
        Node.Session other = node.connect();
        other.say("RPUSH list a").say("LPOP list").say("RPUSH list b");
        other.say("XADD stream 1-1 a 1").say("XADD stream 1-2 a 2").say("GET missing");
        node.rest();
        assertThat(waiting.heard()).containsExactly("[list, a]");
        assertThat(other.heard()).containsExactly("1", "nil", "1", "1-1", "1-2", "nil");
        assertThat(reader.heard()).singleElement().asString().contains("1-1").doesNotContain("1-2");
    }

    /// `$` would mean a later entry if the request ran again after a read from disk.
    @Test
    void theEndOfAStreamIsFoundWithoutAReadFromDisk() {
        node.given("XADD stream 1-1 a 1");
        node.store.isWarm = false;
        Node.Session reader = node.connect().say("XREAD BLOCK 0 STREAMS stream $");
        node.connect().say("XADD stream 1-2 a 2");
        node.rest();
        assertThat(reader.heard()).singleElement().asString().contains("1-2");
    }

    @Test
    void aRequestWaitsForOneClientThatReadsRowsAndNotForAll() {
        Node.Session first = waiting("BLPOP missing1 list 0");
        Node.Session second = waiting("BLPOP missing2 list 0");
        node.store.isWarm = false;
        Node.Session other = node.connect().say("RPUSH list a b").say("LLEN list");
        while (other.heard().size() < 2) {
            assertThat(node.env.step() || node.disk.stepIfAny() || node.store.step())
                    .isTrue();
        }
        assertThat(first.heard()).containsExactly("[list, a]");
        assertThat(second.heard()).isEmpty();
        assertThat(other.heard()).containsExactly("2", "1");
        node.rest();
        assertThat(second.heard()).containsExactly("[list, b]");
    }

    @Test
    void aClientThatLeavesWhileItReadsRowsLetsOthersGoOn() {
        Node.Session waiting = waiting("BLPOP missing list 0");
        node.store.isWarm = false;
        Node.Session other = node.connect().say("RPUSH list a").say("LPOP list");
        while (waiting.connection.waitsFor() != WaitReason.ROWS)
            assertThat(node.store.step()).isTrue();
        waiting.leave();
        node.rest();
        assertThat(other.heard()).containsExactly("1", "a");
    }

    @Test
    void manyWaitingClientsCostNothingWhileOthersWork() {
        for (int i = 0; i < 10_000; i++) node.connect().say("BLPOP list" + i % 10 + " 0");
        node.settle();
        assertThat(node.shard.blockedCount()).isEqualTo(10_000);
        node.given("RPUSH list0 a", "SET list1 x", "DEL list1");
        assertThat(node.shard.blockedCount()).isEqualTo(9_999);
    }
}
