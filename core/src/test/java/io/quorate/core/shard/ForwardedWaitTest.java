package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.blocking.BlockingRequests;
import io.quorate.core.shard.gc.WaiterReplies;
import io.quorate.core.shard.request.WaitReason;
import io.quorate.core.store.KeptRows;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Clients of a cluster that wait for elements, each through a node of its own.
class ForwardedWaitTest {
    private final ShardCluster cluster = new ShardCluster(Rules.ALL).lead(1, 1);

    private ClusterNode.Session waitingAt(long node, String line) {
        ClusterNode.Session client = cluster.node(node).connectPlain().say(line);
        cluster.settle();
        assertThat(client.heard()).isEmpty();
        assertThat(BlockingRequests.isBlocked(client.connection)).isTrue();
        return client;
    }

    private void push(String line) {
        cluster.node(3).connectPlain().say(line);
        cluster.settle();
    }

    /// Pushes at the leader, and cuts node 2 off as soon as it has said that its clients are there. So the leader takes
    /// data for them, and its replies are lost.
    private void pushAndCutOff(String... lines) {
        for (String line : lines) cluster.node(1).connectPlain().say(line);
        for (long node : List.of(1, 2)) {
            cluster.work(node);
            cluster.deliver();
        }
        cluster.isolate(2);
        cluster.settle();
        var reader = cluster.node(1).connectPlain().say("LPOS list a");
        cluster.settle();
        assertThat(reader.heard()).as("the first element is taken").containsExactly("nil");
    }

    @ParameterizedTest
    @ValueSource(strings = {"BRPOP list 0", "BLMOVE list {list}to LEFT LEFT 0", "ONCE t BLMPOP 0 1 list LEFT"})
    void aClientThatHasLeftTakesNothingThoughThePushIsFirstAtTheLeader(String pop) {
        var gone = waitingAt(2, pop);
        gone.leave();
        var producer = cluster.node(1).connectPlain().say("LPUSH list a", "LLEN list");
        cluster.settle();
        assertThat(producer.heard()).containsExactly("1", "1");
    }

    @Test
    void aClientThatHasLeftTakesNothingThoughThePushOvertakesItsRequest() {
        var gone = cluster.node(2).connectPlain().say("BRPOP list 0");
        cluster.work(2);
        gone.leave();
        var producer = cluster.node(1).connectPlain().say("LPUSH list a");
        cluster.settle();
        producer.say("LLEN list");
        cluster.settle();
        assertThat(producer.heard()).containsExactly("1", "1");
    }

    /// The socket's end is read, and the connection is not closed yet.
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void aClientThatIsLeavingTakesNothing(long node) {
        var leaving = waitingAt(node, "BRPOP list 0");
        var next = waitingAt(3, "BRPOP list 0");
        leaving.stopSending();
        push("LPUSH list a");
        assertThat(leaving.heard()).isEmpty();
        assertThat(next.heard()).containsExactly("[list, a]");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClientThatStopsSendingBeforeTheLeaderAnswersTakesNothing(boolean isPushFirst) {
        var leaving = cluster.node(2).connectPlain().say("BRPOP list 0");
        leaving.stopSending();
        if (!isPushFirst) cluster.settle();
        var producer = cluster.node(1).connectPlain().say("LPUSH list a");
        cluster.settle();
        producer.say("LLEN list");
        cluster.settle();
        assertThat(producer.heard()).containsExactly("1", "1");
        assertThat(leaving.connection.isClosed()).isTrue();
    }

    @Test
    void aClientThatStopsSendingGetsTheRepliesToItsPipeline() {
        push("RPUSH list a");
        var client = cluster.node(2).connectPlain().say("BRPOP list 0", "LLEN list");
        client.stopSending();
        cluster.settle();
        assertThat(client.heard()).containsExactly("[list, a]", "0");
    }

    @Test
    void theNextClientGetsTheElementOfOneThatHasLeft() {
        var gone = waitingAt(2, "BLPOP list 0");
        var next = waitingAt(3, "BLPOP list 0");
        gone.leave();
        var newcomer = cluster.node(1).connectPlain().say("RPUSH list a", "LPOP list");
        cluster.settle();
        assertThat(next.heard()).containsExactly("[list, a]");
        assertThat(newcomer.heard()).containsExactly("1", "nil");
    }

    /// The first attempt lies in a paused node while the second one waits in vain.
    @ParameterizedTest
    @ValueSource(longs = {1, 3})
    void aLateAttemptTakesNothingAfterTheNilOfItsToken(long node) {
        var repeat = waitingAt(node, "ONCE t BLPOP list 1");
        cluster.rest();
        assertThat(repeat.heard()).containsExactly("nil");
        push("RPUSH list a");
        var late = cluster.node(2).connectPlain().say("ONCE t BLPOP list 1", "LLEN list");
        cluster.settle();
        assertThat(late.heard()).containsExactly("nil", "1");
    }

    @Test
    void aNilThatNoLeaderHasStoredIsUncertain() {
        var client = waitingAt(2, "ONCE t BLPOP list 4");
        cluster.isolate(2);
        cluster.rest(Duration.ofSeconds(30));
        assertThat(client.heard()).singleElement().asString().startsWith("UNCERTAIN the time is over");
    }

    @Test
    void anElementThatWasTakenInTimeIsTheReplyToItsToken() {
        var client = waitingAt(2, "ONCE t BLPOP list 4");
        pushAndCutOff("RPUSH list a");
        cluster.rest(Duration.ofMillis(4_500));
        cluster.heal();
        cluster.rest();
        assertThat(client.heard()).containsExactly("[list, a]");
    }

    @Test
    void theOldestClientOfAllNodesIsServedFirst() {
        var clients = List.of(
                waitingAt(2, "BLPOP list 0"),
                waitingAt(1, "BLPOP list 0"),
                waitingAt(3, "BLPOP list 0"),
                waitingAt(2, "BLPOP list 0"));
        push("RPUSH list a");
        push("RPUSH list b c");
        assertThat(clients.stream().map(client -> String.join("", client.heard())))
                .containsExactly("[list, a]", "[list, b]", "[list, c]", "");
        assertThat(cluster.node(2).shard.blockedCount()).isEqualTo(1);
        assertThat(cluster.node(1).shard.blockedCount()).isZero();
    }

    /// The newcomer is connected to the leader, the waiting clients are not.
    @Test
    void noNewcomerTakesAnElementBeforeAClientOfAnotherNode() {
        var first = waitingAt(2, "BLPOP list 0");
        var second = waitingAt(3, "BLPOP list 0");
        var newcomer = cluster.node(1).connectPlain();
        newcomer.say("RPUSH list a", "LPOP list", "RPUSH list b", "LLEN list", "RPUSH list c", "BLPOP list 0");
        cluster.settle();
        assertThat(first.heard()).containsExactly("[list, a]");
        assertThat(second.heard()).containsExactly("[list, b]");
        assertThat(newcomer.heard()).containsExactly("1", "nil", "1", "0", "1", "[list, c]");
    }

    /// The newcomer first waits for the question to the other node, and then for the waiter's read from disk.
    @Test
    void noNewcomerOvertakesAClientOfAnotherNodeThatReadsRows() {
        var waiting = waitingAt(2, "BZPOPMIN set 0");
        cluster.node(1).store.isWarm = false;
        String members =
                IntStream.range(0, 300).mapToObj(i -> " " + i + " m" + i).collect(Collectors.joining());
        cluster.node(1).connectPlain().say("ZADD set" + members);
        cluster.work(1);
        var newcomer = cluster.node(1).connectPlain().say("ZCARD set");
        cluster.rest();
        assertThat(newcomer.heard()).containsExactly("299");
        assertThat(waiting.lastHeard()).contains("m0");
    }

    @Test
    void laterRequestsFollowTheWait() {
        var client = waitingAt(2, "BLPOP list 0").say("LLEN list", "SET k v");
        cluster.settle();
        assertThat(client.heard()).isEmpty();
        push("RPUSH list a b");
        assertThat(client.heard()).containsExactly("[list, a]", "1", "OK");
    }

    @Test
    void aClientGoesOnWaitingUnderTheNextLeader() {
        var clients = List.of(waitingAt(1, "BLPOP list 0"), waitingAt(2, "BLPOP list 0"), waitingAt(3, "BLPOP list 0"));
        cluster.lead(2, 2).rest();
        assertThat(clients).allSatisfy(client -> assertThat(client.heard()).isEmpty());
        push("RPUSH list a b c");
        cluster.rest();
        assertThat(clients.stream().map(client -> String.join("", client.heard())))
                .containsExactlyInAnyOrder("[list, a]", "[list, b]", "[list, c]");
    }

    @Test
    void aClientGoesOnWaitingWhenTheLeaderIsLost() {
        var client = waitingAt(2, "BLPOP list 0");
        cluster.isolate(1);
        cluster.rest(Duration.ofSeconds(10));
        assertThat(client.heard()).isEmpty();
        cluster.lead(2, 3).rest();
        push("RPUSH list a");
        cluster.rest();
        assertThat(client.heard()).containsExactly("[list, a]");
    }

    @Test
    void aTimeoutCountsFromTheRequestWhateverLeads() {
        var client = waitingAt(2, "BLPOP list 4");
        cluster.rest(Duration.ofSeconds(2));
        cluster.lead(2, 3).rest(Duration.ofMillis(1900));
        assertThat(client.heard()).isEmpty();
        cluster.rest(Duration.ofMillis(200));
        assertThat(client.heard()).containsExactly("nil");
        push("RPUSH list a");
        assertThat(cluster.node(1).connectPlain().say("SET x y")).isNotNull();
        var reader = cluster.node(2).connectPlain().say("LLEN list");
        cluster.rest();
        assertThat(reader.heard()).containsExactly("1");
    }

    @Test
    void aClientThatIsUnblockedOrGoneGetsNoElement() {
        var unblocked = waitingAt(2, "BLPOP list 0");
        var gone = waitingAt(2, "BLPOP list 0");
        var last = waitingAt(3, "BLPOP list 0");
        cluster.node(2).shard.unblock(unblocked.connection, true);
        gone.leave();
        push("RPUSH list a");
        assertThat(unblocked.heard()).containsExactly("UNBLOCKED client unblocked via CLIENT UNBLOCK");
        assertThat(last.heard()).containsExactly("[list, a]");
    }

    @Test
    void aNodeThatIsSilentIsPassedOverAndKeepsItsPlace() {
        var first = waitingAt(2, "BLPOP list 0");
        var second = waitingAt(3, "BLPOP list 0");
        cluster.isolate(2);
        push("RPUSH list a");
        cluster.rest(Duration.ofMillis(300));
        assertThat(second.heard()).containsExactly("[list, a]");
        var third = waitingAt(3, "BLPOP list 0");
        cluster.heal();
        cluster.rest(Duration.ofSeconds(5));
        push("RPUSH list b");
        assertThat(first.heard()).containsExactly("[list, b]");
        assertThat(third.heard()).isEmpty();
    }

    /// The client's node ends the wait, but its message may be lost.
    @Test
    void nothingIsTakenForAClientWhoseTimeWasOverLongAgo() {
        var client = waitingAt(2, "BLPOP list 5");
        cluster.isolate(2);
        cluster.rest(Duration.ofSeconds(20));
        push("RPUSH list a");
        var reader = cluster.node(1).connectPlain().say("LLEN list");
        cluster.settle();
        assertThat(reader.heard()).containsExactly("1");
        assertThat(client.heard()).singleElement().asString().contains("the time is over");
    }

    /// Elements that were popped for a node that has ended would be lost.
    @Test
    void aNodeThatIsKnownToBeLostGetsNothingUntilItIsBack() {
        var first = waitingAt(2, "BLPOP list 0");
        var second = waitingAt(3, "BLPOP list 0");
        cluster.isolate(2);
        cluster.node(1).lost.add(new NodeId(2));
        push("RPUSH list a");
        assertThat(second.heard()).containsExactly("[list, a]");
        push("RPUSH list b");
        var reader = cluster.node(1).connectPlain().say("LLEN list");
        cluster.rest(Duration.ofSeconds(1));
        assertThat(reader.heard()).containsExactly("1");
        cluster.heal();
        cluster.node(1).lost.clear();
        cluster.rest(Duration.ofSeconds(5));
        assertThat(first.heard()).containsExactly("[list, b]");
        cluster.node(1).connectPlain().say("RPUSH list c");
        assertThat(reader.say("LLEN list").heard()).hasSize(1);
    }

    /// The reply to a waiting client is on its way when the leader is lost.
    @Test
    void anElementIsNotLostWithTheLeaderThatHasTakenIt() {
        var list = waitingAt(2, "BLPOP list 0");
        var scores = waitingAt(2, "BZPOPMIN scores 0");
        var moved = waitingAt(2, "BLMOVE {list}from {list}to LEFT RIGHT 0");
        pushAndCutOff("RPUSH list a b", "ZADD scores 1 x 2 y", "RPUSH {list}from c d");
        cluster.heal();
        cluster.isolate(1);
        cluster.lead(2, 3).rest(Duration.ofSeconds(5));
        assertThat(list.heard()).containsExactly("[list, a]");
        assertThat(scores.heard()).containsExactly("[scores, x, 1.0]");
        assertThat(moved.heard()).containsExactly("c");
        var reader = cluster.node(3).connectPlain().say("LRANGE list 0 -1", "LRANGE {list}to 0 -1", "ZCARD scores");
        cluster.rest();
        assertThat(reader.heard()).containsExactly("[b]", "[c]", "1");
    }

    @Test
    void aReplyThatIsOnItsWayOutlivesAFlush() {
        var client = waitingAt(2, "BLPOP list 0");
        pushAndCutOff("RPUSH list a b");
        var writer = cluster.node(1).connectPlain().say("FLUSHALL", "RPUSH list c");
        cluster.rest();
        assertThat(writer.heard()).containsExactly("OK", "1");
        cluster.heal();
        cluster.isolate(1);
        cluster.lead(2, 3).rest(Duration.ofSeconds(5));
        assertThat(client.heard()).containsExactly("[list, a]");
    }

    @Test
    void anElementIsNotLostWhenTheNodeOfTheClientLeadsNext() {
        var client = waitingAt(2, "BLPOP list 0");
        pushAndCutOff("RPUSH list a b");
        cluster.heal();
        cluster.isolate(1);
        cluster.lead(2, 2).rest(Duration.ofSeconds(5));
        assertThat(client.heard()).containsExactly("[list, a]");
        assertThat(client.say("LPOP list").heard()).hasSize(1);
        cluster.rest();
        assertThat(client.lastHeard()).isEqualTo("b");
    }

    /// The client's node has asked for a leader before it became one, so it forwards the request to itself.
    @Test
    void aClientGetsOneElementFromItsOwnNodeAsTheNextLeader() {
        var client = waitingAt(2, "BLPOP list 0");
        cluster.isolate(1);
        cluster.node(2).connectPlain().say("GET list");
        cluster.rest(Duration.ofMillis(4_500));
        cluster.lead(2, 2).rest();
        push("RPUSH list a b");
        cluster.rest();
        assertThat(client.heard()).containsExactly("[list, a]");
        client.say("LLEN list");
        cluster.rest();
        assertThat(client.lastHeard()).isEqualTo("1");
    }

    /// The client's node leads next, and is still taking over when the reply of the former leader arrives.
    @Test
    void aLateReplyOfTheFormerLeaderIsTheOnlyReply() {
        var client = waitingAt(2, "BLPOP list 0");
        pushAndCutOff("RPUSH list a b");
        cluster.lead(2, 2).rest(Duration.ofMillis(300));
        assertThat(client.heard()).isEmpty();
        cluster.heal();
        cluster.node(1).env.advance(Duration.ofMillis(500));
        cluster.settle().rest(Duration.ofSeconds(2));
        assertThat(client.heard()).containsExactly("[list, a]");
        client.say("LPOP list");
        cluster.rest();
        assertThat(client.lastHeard()).isEqualTo("b");
    }

    /// The leader may take an element for the client at any time.
    @Test
    void aWaitIsUncertainWhenItsNodeStops() {
        var client = waitingAt(2, "BLPOP list 0");
        cluster.node(2).store.failWhen("apply"::equals);
        push("SET other 1");
        cluster.rest();
        assertThat(client.heard()).singleElement().asString().startsWith("UNCERTAIN another node may have taken data");
    }

    @Test
    void anElementIsNotLostWhenItsClientRunsOutOfTime() {
        var client = waitingAt(2, "BLPOP list 4");
        pushAndCutOff("RPUSH list a");
        cluster.rest(Duration.ofMillis(4_500));
        assertThat(client.heard()).isEmpty();
        cluster.heal();
        cluster.rest();
        assertThat(client.heard()).containsExactly("[list, a]");
    }

    /// As for any write, or any read, whose leader is silent.
    @Test
    void anEndOfTimeWithoutALeaderIsUncertain() {
        var client = waitingAt(2, "BLPOP list 4");
        var reader = waitingAt(2, "XREAD BLOCK 4000 STREAMS stream $");
        cluster.isolate(2);
        cluster.rest(Duration.ofSeconds(24));
        assertThat(reader.heard()).singleElement().asString().startsWith("TRYAGAIN");
        assertThat(client.heard()).singleElement().asString().startsWith("UNCERTAIN the time is over");
    }

    @Test
    void repliesToWaitingClientsAreForgottenAfterAMinute() {
        var client = waitingAt(2, "BLPOP list 0");
        push("RPUSH list a");
        assertThat(client.heard()).containsExactly("[list, a]");
        cluster.rest();
        assertThat(outcomes()).isEqualTo(1);
        cluster.rest(Duration.ofSeconds(80));
        assertThat(outcomes()).isZero();
    }

    @Test
    void anElementIsNotLostWhenTheTimeLeapsBeforeItsClientHasIt() {
        var client = waitingAt(2, "BLPOP list 0");
        pushAndCutOff("RPUSH list a b");
        cluster.node(3).env.jumpWall(Duration.ofMinutes(10));
        cluster.lead(2, 3).rest(Duration.ofSeconds(2));
        assertThat(outcomes()).isEqualTo(1);
        cluster.heal();
        cluster.isolate(1);
        cluster.lead(2, 3).rest(Duration.ofSeconds(5));
        assertThat(client.heard()).containsExactly("[list, a]");
    }

    private int outcomes() {
        int count = 0;
        for (int partition = 1; partition <= ShardCluster.PARTITIONS; partition++) {
            count += cluster.node(1)
                    .store
                    .rows(partition)
                    .subMap(WaiterReplies.FROM, KeptRows.FROM)
                    .size();
        }
        return count;
    }

    /// The key expires while the leader reads rows for the client that was to get its element.
    @Test
    void aRequestThatGaveWayToAClientOfAnotherNodeGoesOnWhenThatOneFindsNothing() {
        ClusterNode leader = cluster.node(1);
        cluster.lead(2, 2); // the leader that creates a set keeps it in memory
        push("ZADD {scores}large 1 a 2 " + "v".repeat(3_000));
        cluster.lead(3, 1);
        var waiting = waitingAt(2, "BZPOPMIN {scores} 0");
        leader.store.isWarm = false;
        leader.store.holdBack("scan");
        leader.connectPlain().say("MULTI", "RENAME {scores}large {scores}", "PEXPIRE {scores} 100", "EXEC");
        cluster.settle();
        var reader = leader.connectPlain().say("ZCARD {scores}");
        cluster.settle();
        assertThat(reader.connection.waitsFor())
                .as(reader.heard() + " " + waiting.heard() + leader.store.waiting())
                .isEqualTo(WaitReason.KEYS);
        cluster.rest(Duration.ofMillis(150));
        leader.store.letGo();
        cluster.settle();
        assertThat(reader.heard()).containsExactly("0");
        assertThat(waiting.heard()).isEmpty();
    }

    @Test
    void aClientWithAMapIsToldTheNextLeader() {
        var client = cluster.node(1).connect().say("BLPOP list 0");
        cluster.lead(2, 2).rest();
        assertThat(client.heard())
                .hasSize(1)
                .allSatisfy(reply -> assertThat(reply).startsWith("TRYAGAIN node 2 leads"));
    }
}
