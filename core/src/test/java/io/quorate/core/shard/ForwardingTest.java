package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Requests that reach a node which does not lead their partition.
class ForwardingTest {
    private ShardCluster cluster = new ShardCluster(Rules.ALL).lead(1, 1);

    private ClusterNode.Session plainAt(long node) {
        return cluster.node(node).connectPlain();
    }

    @Test
    void anyNodeAnswersForAnyKey() {
        var client = plainAt(2).say("SET k v", "GET k", "INCR n");
        cluster.settle();
        assertThat(client.heard()).containsExactly("OK", "v", "1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"linearizable", "causal", "eventual"})
    void commandsAboutAllKeysAreForwardedAtTheLevelOfTheirConnection(String level) {
        var client = plainAt(2).say("CONSISTENCY " + level, "SET k v");
        for (String line :
                List.of("DBSIZE", "KEYS *", "SCAN 0", "RANDOMKEY", "FLUSHDB", "FLUSHALL", "AT causal DBSIZE")) {
            cluster.rest(Duration.ofSeconds(1));
            client.say(line);
        }
        cluster.settle();
        assertThat(client.heard()).startsWith("OK", "OK", "1", "[k]", "[0, [k]]", "k", "OK", "OK");
        assertThat(client.heard().getLast()).contains("names no key");
    }

    @Test
    void aClientWithAMapIsSentAwayFromWhatIsOnItAndForwardedToWhatIsNot() {
        assertThat(cluster.node(2).connect().say("SET k v").heard())
                .containsExactly("TRYAGAIN node 1 leads these slots: nothing was done");
        cluster = new ShardCluster(Rules.ALL, _ -> ShardCluster.OFF_THE_MAP).lead(1, 1);
        var client = cluster.node(2).connect().say("SET k v", "MULTI", "INCR n", "EXEC", "GET k");
        cluster.settle();
        assertThat(client.heard()).containsExactly("OK", "OK", "QUEUED", "[1]", "v");
    }

    @Test
    void repliesComeInTheOrderOfTheRequestsWhoeverAnswers() {
        var client = plainAt(3).say("SET k v", "MULTI", "DISCARD", "GET k", "UNWATCH");
        assertThat(client.heard()).isEmpty();
        cluster.settle();
        assertThat(client.heard()).containsExactly("OK", "OK", "OK", "v", "OK");
    }

    @Test
    void whoWantsLittleDoesNotWaitForWhoWantsMuch() {
        int count = 60;
        plainAt(2).say("SET large " + "v".repeat(20_000), "SET small v");
        cluster.settle();
        var greedy = plainAt(2);
        for (int i = 0; i < count; i++) greedy.say("GET large");
        cluster.work(2);
        cluster.deliver();
        var modest = plainAt(2).say("GET small");
        for (int i = 0; i < 100 && modest.heard().isEmpty(); i++) cluster.rest(Duration.ofMillis(25));
        assertThat(modest.heard()).containsExactly("v");
        assertThat(greedy.heard()).hasSizeLessThan(count);
        cluster.rest(Duration.ofSeconds(2));
        assertThat(greedy.heard()).hasSize(count);
    }

    @Test
    void aRequestThatNodesCannotSendIsRefusedAndTheNextIsServed() {
        var client = plainAt(2).say("SET k " + "v".repeat(ClusterNode.MESSAGE_BYTES_MAX), "SET k v", "GET k");
        cluster.settle();
        assertThat(client.heard().getFirst()).startsWith("ERR nothing was done: the request takes up to ");
        assertThat(client.heard()).endsWith("OK", "v");
    }

    @Test
    void aReplyThatNodesCannotSendCostsItsRequestAnError() {
        String value = "v".repeat(20_000);
        String request = "MGET" + " k".repeat(ClusterNode.MESSAGE_BYTES_MAX / value.length() + 1);
        var client = plainAt(2).say("SET k " + value, request, "GET k");
        cluster.settle();
        assertThat(client.heard()).hasSize(3).startsWith("OK").endsWith(value);
        assertThat(client.heard().get(1))
                .startsWith("ERR the command was carried out, but nodes cannot send its reply");
    }

    @Test
    void aWriteWhoseReplyNodesCannotSendIsNotReportedAsFailed() {
        String element = "v".repeat(20_000);
        int half = ClusterNode.MESSAGE_BYTES_MAX / element.length() / 2 + 1;
        String push = "RPUSH l" + (" " + element).repeat(half);
        var client = plainAt(2).say(push, push, "LPOP l " + 2 * half, "EXISTS l");
        cluster.rest(Duration.ofSeconds(3));
        assertThat(client.heard()).hasSize(4).endsWith("0");
        assertThat(client.heard().get(2))
                .startsWith("UNCERTAIN the write was applied, but nodes cannot send its reply: ");
    }

    @Test
    void whatAClientHasAskedForIsDoneThoughItGoes() {
        int count = 100;
        var client = plainAt(2);
        for (int i = 0; i < count; i++) client.say("INCR n");
        client.leave();
        cluster.rest(Duration.ofSeconds(1));
        var reader = plainAt(1).say("GET n");
        cluster.settle();
        assertThat(reader.heard()).containsExactly(Integer.toString(count));
    }

    @Test
    void aFullWayGoesOnWhenItIsNotHeardThatAllWasTaken() {
        int count = 20;
        plainAt(2).say("SET large " + "v".repeat(20_000));
        cluster.settle();
        var client = plainAt(2);
        for (int i = 0; i < count; i++) client.say("GET large");
        for (int i = 0; i < 10; i++) {
            for (long node = 1; node <= 3; node++) cluster.work(node);
            cluster.deliver();
        }
        cluster.node(2).env.advance(Duration.ofMillis(50));
        cluster.work(2);
        cluster.loseFrames();
        cluster.rest(Duration.ofSeconds(3));
        assertThat(client.heard()).hasSize(count);
    }

    @Test
    void aDoubledFrameIsCarriedOutOnce() {
        var client = plainAt(2).say("INCR n");
        cluster.work(2);
        cluster.doubleFrames();
        cluster.settle();
        plainAt(3).say("GET n");
        var reader = plainAt(3).say("GET n");
        cluster.settle();
        assertThat(client.heard()).containsExactly("1");
        assertThat(reader.heard()).containsExactly("1");
    }

    @Test
    void whatIsLostIsSaidAgain() {
        var client = plainAt(2).say("INCR n");
        cluster.work(2);
        cluster.loseFrames();
        cluster.rest(Duration.ofSeconds(1));
        assertThat(client.heard()).containsExactly("1");
    }

    @Test
    void aWriteWaitsOutAFailover() {
        plainAt(2).say("SET k old");
        cluster.settle();
        cluster.isolate(1);
        cluster.lead(2, 3);
        var client = plainAt(2).say("SET k new", "GET k");
        cluster.rest(Duration.ofSeconds(1));
        assertThat(client.heard()).containsExactly("OK", "new");
    }

    @Test
    void aWriteWhoseAnswerDoesNotComeIsUncertain() {
        var client = plainAt(2).say("INCR n");
        cluster.work(2);
        cluster.deliver();
        cluster.isolate(1);
        cluster.lead(2, 3);
        cluster.rest(Duration.ofSeconds(1));
        assertThat(client.lastHeard())
                .isEqualTo("UNCERTAIN the write may or may not be applied: node 1 leads no more and has not answered");
    }

    @Test
    void aReadWhoseAnswerDoesNotComeIsAskedAgain() {
        plainAt(2).say("SET k v");
        cluster.rest();
        var client = plainAt(2).say("GET k");
        cluster.work(2);
        cluster.isolate(1);
        cluster.lead(2, 3);
        cluster.rest(Duration.ofSeconds(1));
        assertThat(client.heard()).containsExactly("v");
    }

    /// The leader learns of its deposition when the write is committed and the read before it is not yet
    /// confirmed.
    @Test
    void aReadIsNotAskedAgainBehindAWriteThatFollowedIt() {
        plainAt(1).say("SET k old");
        cluster.settle();
        plainAt(1).say("GET k");
        cluster.work(1);
        cluster.handToItselfAlone(2, 3);
        cluster.work(3);
        cluster.loseFrames(); // the next read has to wait for another round; only node 3 knows its epoch
        var client = plainAt(2).say("GET k", "SET k new");
        cluster.work(2);
        cluster.deliver();
        cluster.work(1);
        cluster.deliver();
        cluster.work(2);
        cluster.work(3);
        cluster.deliver();
        cluster.hand(2, 3).rest();
        assertThat(client.heard())
                .containsExactly(
                        "TRYAGAIN nothing was written: this node was deposed before what it read was confirmed", "OK");
    }

    @Test
    void nobodyLeadsForLongerThanIsWorthWaiting() {
        cluster.isolate(1);
        cluster.isolate(3);
        cluster.hand(2, 2);
        var client = plainAt(2).say("SET k v");
        cluster.rest(Duration.ofMillis(2_900));
        assertThat(client.heard()).isEmpty();
        cluster.rest(Duration.ofSeconds(2));
        assertThat(client.lastHeard()).startsWith("TRYAGAIN").endsWith("nothing was done");
    }

    @Test
    void aTransactionIsCarriedOutAsOneWhereItsKeysAreLed() {
        var client = plainAt(2).say("MULTI", "SET {a}1 x", "INCR {a}2", "EXEC");
        cluster.settle();
        assertThat(client.heard()).containsExactly("OK", "QUEUED", "QUEUED", "[OK, 1]");
    }

    @Test
    void keysAreWatchedOnTheirLeader() {
        var client = plainAt(2).say("WATCH k", "MULTI", "SET k mine");
        cluster.settle();
        plainAt(3).say("SET k theirs");
        cluster.settle();
        client.say("EXEC");
        cluster.settle();
        assertThat(client.lastHeard()).isEqualTo("nil");
        client.say("WATCH k", "MULTI", "SET k mine", "EXEC");
        cluster.settle();
        assertThat(client.lastHeard()).isEqualTo("[OK]");
    }

    @Test
    void aWatchEndsWithItsLeader() {
        assertThat(watchedAcrossAFailover(Rules.ALL)).isEqualTo("nil");
        assertThat(watchedAcrossAFailover(Rules.without(Rule.WATCH_ENDS_WITH_LEADER)))
                .isEqualTo("[OK]");
    }

    private String watchedAcrossAFailover(Rules rules) {
        cluster = new ShardCluster(rules).lead(1, 1);
        var client = plainAt(2).say("WATCH k", "MULTI", "SET k mine");
        cluster.settle();
        cluster.lead(2, 3);
        plainAt(3).say("SET k theirs");
        cluster.rest();
        client.say("EXEC");
        cluster.rest();
        return client.lastHeard();
    }

    @Test
    void whatWasWatchedForATransactionThatWasGivenUpIsNotWatchedForTheNext() {
        var client = plainAt(2).say("WATCH k", "UNWATCH");
        cluster.settle();
        plainAt(3).say("SET k theirs");
        cluster.settle();
        client.say("MULTI", "SET k mine", "EXEC");
        cluster.settle();
        assertThat(client.lastHeard()).isEqualTo("[OK]");
    }

    @Test
    void aRestartedProcessIsNotTakenForTheOneBefore() {
        var client = plainAt(2).say("SET k v");
        cluster.work(2);
        cluster.powerCycle(1);
        cluster.rest(Duration.ofSeconds(1));
        assertThat(client.lastHeard()).isEqualTo("UNCERTAIN the write may or may not be applied: node 1 has gone");
    }

    /// A restarted node begins with the view of the cluster that it had before it stopped.
    @Test
    void aRestartedNodeWaitsForWhoFollowsItself() {
        assertThat(writtenAfterARestart(Rules.ALL)).containsExactly("OK");
        assertThat(writtenAfterARestart(Rules.without(Rule.FORMER_SELF_IS_NOT_ASKED)))
                .singleElement()
                .asString()
                .startsWith("UNCERTAIN");
    }

    private List<String> writtenAfterARestart(Rules rules) {
        cluster = new ShardCluster(rules).lead(2, 2);
        var before = cluster.node(2).self;
        cluster.powerCycle(2);
        cluster.node(2).hear(2, before);
        var client = plainAt(2).say("SET k v");
        cluster.rest();
        cluster.hand(3, 3).rest(Duration.ofSeconds(1));
        return client.heard();
    }

    @Test
    void theSessionsOfARestartedProcessAreForgotten() {
        plainAt(2).say("WATCH k");
        cluster.settle();
        cluster.powerCycle(2);
        cluster.hand(2, 1).rest();
        var client = plainAt(2).say("SET k v");
        cluster.rest();
        assertThat(client.heard()).containsExactly("OK");
    }

    @Test
    void aCommandWithoutKeysIsNoPartOfATransactionElsewhere() {
        var client = plainAt(2).say("MULTI", "SET k v", "DBSIZE", "EXEC");
        cluster.settle();
        assertThat(client.lastHeard()).startsWith("EXECABORT");
    }
}
