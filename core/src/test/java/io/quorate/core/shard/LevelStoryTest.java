package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rules;
import io.quorate.core.shard.session.SessionState;
import io.quorate.core.time.HybridTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Clients that choose the consistency of a read, and ask for receipts.
class LevelStoryTest {
    private static final String FIRST_STAMP = " stamp=" + HybridTime.of(1_700_000_000_000L, 1);

    private final ShardCluster cluster = new ShardCluster(Rules.ALL).lead(1, 1);

    private ClusterNode.Session at(long node) {
        return cluster.node(node).connect();
    }

    private ClusterNode.Session plainAt(long node) {
        return cluster.node(node).connectPlain();
    }

    private void given(String... lines) {
        at(1).say(lines);
        cluster.rest();
        for (long id = 1; id <= 3; id++) cluster.node(id).mark(cluster.node(1));
    }

    // ---- Eventual reads ----

    @Test
    void anyCopyAnswersAtEventualWithoutAskingAnybody() {
        given("SET k v");
        cluster.isolate(2);
        var client = plainAt(2).say("AT eventual GET k", "AT eventual GET nothing", "AT eventual EXISTS k");
        assertThat(client.heard()).containsExactly("v", "nil", "1");
    }

    @Test
    void aNodeThatIsCutOffAnswersNothingAtLinearizable() {
        given("SET k v");
        cluster.isolate(2);
        cluster.isolate(1);
        var client = plainAt(2).say("AT linearizable GET k");
        cluster.rest(Duration.ofSeconds(10));
        assertThat(client.lastHeard()).startsWith("TRYAGAIN ");
    }

    @Test
    void aCopyShowsWhatIsCommittedAndNothingElse() {
        given("SET k old");
        at(1).say("SET k new");
        cluster.work(1);
        cluster.deliver(); // the others have the write, and no node knows that it is committed
        assertThat(plainAt(2).say("AT eventual GET k").heard()).containsExactly("old");
        cluster.rest();
        assertThat(plainAt(2).say("AT eventual GET k").heard()).containsExactly("new");
    }

    @Test
    void aLeaderThatIsCutOffShowsWhatIsCommittedUnderItsOwnWrites() {
        given("SET k old", "SET gone v");
        cluster.isolate(1);
        at(1).say("SET k new", "DEL gone", "SET fresh v", "SET k newer");
        cluster.rest(Duration.ofSeconds(1));
        var client = at(1).say("AT eventual GET k", "AT eventual GET gone", "AT eventual GET fresh");
        assertThat(client.heard()).containsExactly("old", "v", "nil");
    }

    @Test
    void aLeaderThatIsHeardAnswersWithItsNewest() {
        given("SET k old");
        var client = at(1).say("SET k new", "AT eventual GET k");
        cluster.settle();
        assertThat(client.heard()).containsExactly("OK", "new");
    }

    @Test
    void aCopyHidesWhatIsPastItsDeadlineAndLeavesItsDeletionToTheLeader() {
        given("SET k v PX 100");
        cluster.isolate(2);
        cluster.rest(Duration.ofSeconds(1));
        var client = plainAt(2).say("AT eventual GET k", "AT eventual TTL k");
        assertThat(client.heard()).containsExactly("nil", "-2");
    }

    @Test
    void aCopyHidesFieldsThatArePastTheirDeadlines() {
        given("HSET h a 1 b 2", "HPEXPIRE h 100 FIELDS 1 a");
        cluster.isolate(2);
        cluster.rest(Duration.ofSeconds(1));
        var client = plainAt(2).say("AT eventual HGET h a", "AT eventual HLEN h", "AT eventual HGET h b");
        assertThat(client.heard()).containsExactly("nil", "1", "2");
    }

    /// The leader decides that a field has expired, and the others take that over with its log.
    @Test
    void aFieldThatNobodyReadsIsDeletedOnAllNodes() {
        given("HSET h a 1", "HPEXPIRE h 100 FIELDS 1 a", "SET k v");
        cluster.rest(Duration.ofSeconds(3));
        for (long id = 2; id <= 3; id++) cluster.node(id).mark(cluster.node(1));
        cluster.isolate(1);
        assertThat(plainAt(2)
                        .say("AT eventual EXISTS h", "AT eventual EXISTS k")
                        .heard())
                .containsExactly("0", "1");
        assertThat(plainAt(3)
                        .say("AT eventual EXISTS h", "AT eventual EXISTS k")
                        .heard())
                .containsExactly("0", "1");
    }

    /// A copy takes over further writes while a long script runs, which would see several states.
    @Test
    void aLongScriptRunsAtTheLeaderAtAnyLevel() {
        given("SET k v");
        var client = plainAt(2).say("AT eventual LINGER k");
        cluster.settle();
        assertThat(cluster.node(2).env.aside.isStarted()).isFalse();
        cluster.node(1).env.aside.go();
        cluster.settle();
        assertThat(client.heard()).containsExactly("1");
    }

    @Test
    void aTableWhoseReadsAreEventualIsReadOnAnyNode() {
        given("SET fast:k v");
        cluster.isolate(3);
        assertThat(plainAt(3).say("GET fast:k").heard()).containsExactly("v");
    }

    @Test
    void aNodeWithoutAStateSendsAReadToTheLeader() {
        at(1).say("SET k v");
        cluster.settle();
        var client = plainAt(2).say("AT eventual GET k");
        assertThat(client.heard()).isEmpty();
        cluster.settle();
        assertThat(client.heard()).containsExactly("v");
    }

    @Test
    void aCopyThatIsCutOffShowsItsStateAlthoughItsOnlyMarkWasReachedLate() {
        at(1).say("SET k v");
        cluster.work(1);
        cluster.node(2).mark(cluster.node(1)); // node 1's log is ahead of the copy
        cluster.rest();
        cluster.isolate(2);
        assertThat(plainAt(2).say("AT eventual GET k").heard()).containsExactly("v");
    }

    @Test
    void aRestartedNodeShowsWhatItKnowsToBeCommitted() {
        given("SET k v");
        given("SET j w"); // its log entry also says that the first write is committed
        cluster.powerCycle(2);
        cluster.isolate(2);
        cluster.work(2);
        var client = plainAt(2).say("AT eventual GET k", "RECEIPT");
        assertThat(client.heard().getFirst()).isEqualTo("v");
        assertThat(client.lastHeard()).contains("stale-at-most-ms=nil");
    }

    @Test
    void aClientWithAMapReadsCopiesOnlyIfItSaysSo() {
        given("SET k v", "SET fast:k w");
        var client = at(2).say("GET k", "GET fast:k");
        assertThat(client.heard()).allMatch(reply -> reply.startsWith("TRYAGAIN node 1 leads"));
        SessionState.of(client.connection).readCopies(true);
        client.say("GET k", "GET fast:k", "SET k x", "AT linearizable GET k");
        assertThat(client.heard().subList(2, 4)).containsExactly("v", "w");
        assertThat(client.heard().subList(4, 6)).allMatch(reply -> reply.startsWith("TRYAGAIN node 1 leads"));
    }

    // ---- Refused reads ----

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        AT quorum GET k                   | ERR table 'default' has leaders: AT quorum is for tables with
        AT strong GET k                   | ERR level 'strong' (must be linearizable, causal or eventual)
        AT eventual                       | ERR wrong number of arguments for 'at' command
        AT eventual GET                   | ERR wrong number of arguments for 'get' command
        AT eventual NONSENSE k            | ERR unknown command 'NONSENSE'
        AT eventual AT eventual GET k     | ERR AT is given twice
        AT eventual UNWATCH               | ERR 'unwatch' names no key, so AT has no meaning for it
        WITHRECEIPT                       | ERR wrong number of arguments for 'withreceipt' command
        AT linearizable GET fast:k        | ERR table 'fast' has ack=leader: linearizable could not be kept
        AT linearizable SET fast:k v      | ERR table 'fast' has ack=leader
        CONSISTENCY strong                | ERR level 'strong'
        """)
    void whatCannotBeGivenIsRefusedInWords(String line, String reply) {
        var client = at(1).say(line);
        cluster.settle();
        assertThat(client.lastHeard()).startsWith(reply);
    }

    @Test
    void aTransactionHasOneLevelAndItIsSaidBeforeExec() {
        given("SET k v");
        var client = at(1).say("MULTI", "AT eventual GET k", "EXEC");
        assertThat(client.heard().get(1)).startsWith("ERR AT inside MULTI is not allowed");
        assertThat(client.lastHeard()).startsWith("EXECABORT ");
        client.say("MULTI", "GET k", "AT linearizable EXEC");
        cluster.settle();
        assertThat(client.lastHeard()).isEqualTo("[v]");
    }

    // ---- The level of a connection ----

    @Test
    void aConnectionKeepsItsLevelUntilItIsReset() {
        given("SET k v");
        cluster.isolate(2);
        var client = plainAt(2).say("CONSISTENCY", "CONSISTENCY eventual", "CONSISTENCY", "GET k");
        assertThat(client.heard()).containsExactly("table", "OK", "eventual", "v");
        cluster.node(2).shard.reset(client.connection);
        assertThat(client.say("CONSISTENCY").lastHeard()).isEqualTo("table");
        client.say("CONSISTENCY linearizable", "GET fast:k", "CONSISTENCY TABLE", "GET fast:k");
        assertThat(client.heard().get(6)).startsWith("ERR table 'fast' has ack=leader");
        assertThat(client.lastHeard()).isEqualTo("nil");
    }

    // ---- Receipts ----

    @Test
    void aWriteIsReceiptedWithThoseWhoHadIt() {
        cluster.isolate(3);
        var client = at(1).say("SET k v", "RECEIPT");
        assertThat(client.heard()).isEmpty();
        cluster.settle();
        assertThat(client.lastHeard())
                .isEqualTo("table=default level=linearizable version=1-2 stale-at-most-ms=0 answered-by=n1"
                        + " acknowledged-by=[n1, n2] session="
                        + client.say("SESSION").lastHeard() + FIRST_STAMP);
    }

    @Test
    void aLeaderThatIsEnoughIsReceiptedAlone() {
        cluster.isolate(1);
        var client = at(1).say("SET fast:k v", "RECEIPT");
        cluster.work(1);
        assertThat(client.lastHeard())
                .isEqualTo("table=fast level=eventual version=1-2 stale-at-most-ms=nil answered-by=n1"
                        + " acknowledged-by=[n1] session="
                        + client.say("SESSION").lastHeard() + FIRST_STAMP);
    }

    @Test
    void aReadIsReceiptedWithHowStaleItCanBe() {
        given("SET k v");
        cluster.isolate(2);
        cluster.rest(Duration.ofSeconds(3));
        var client = plainAt(2).say("WITHRECEIPT AT eventual GET k", "RECEIPT");
        String receipt =
                "table=default level=eventual version=1-2 stale-at-most-ms=3001 answered-by=n2 acknowledged-by=[]"
                        + " session=" + client.say("SESSION").lastHeard() + FIRST_STAMP;
        assertThat(client.heard()).hasSize(3).startsWith("[v, " + receipt + "]", receipt);
    }

    @Test
    void aRefusalHasNoReceiptAndIsAnsweredAlone() {
        given("SET k v");
        var client = at(1).say("RECEIPT", "WITHRECEIPT INCR k", "RECEIPT", "WITHRECEIPT GET k");
        cluster.settle();
        assertThat(client.heard().subList(0, 3))
                .containsExactly("nil", "ERR value is not an integer or out of range", "nil");
        assertThat(client.lastHeard()).startsWith("[v, table=default level=linearizable");
    }
}
