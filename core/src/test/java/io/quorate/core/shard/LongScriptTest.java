package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Command;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.script.LongScript;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// A script that takes longer than a turn of the shard's thread. `SLOW key other` stands for one: it increments
/// a key, takes its time, and increments another key, which it does not name beforehand.
class LongScriptTest {
    private static final String BUSY =
            "BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.";
    private static final String KILLED = "ERR Script killed by user with SCRIPT KILL... script: slow-one";

    private final Node node = Node.serving(
            Node.CONFIG,
            Command.named("slow")
                    .arity(3)
                    .flags(Command.Flag.WRITE)
                    .keys(KeyRange.one(1, KeyRange.Use.RW))
                    .does(this::slow));
    private final HandAside aside = node.env.aside;
    private final Node.Session client = node.connect();
    private final Node.Session other = node.connect();

    /// For each release of the state that a run holds, whether it came from beside the shard's thread.
    private final List<Boolean> releasesAside = new ArrayList<>();

    private Reply slow(Execution execution) {
        execution.beginScript(false, "slow-one");
        execution.hold(() -> releasesAside.add(aside.isRunning()));
        increment(execution, 1);
        aside.look();
        return increment(execution, 2);
    }

    private Reply increment(Execution execution, int place) {
        byte[] name = Talker.words("INCR")[0];
        Command command = Objects.requireNonNull(node.shard.commands().find(name));
        return execution.run(command, execution.part(new byte[][] {name, execution.argument(place)}));
    }

    private LongScript script() {
        return node.shard.longScript();
    }

    /// Lets the script run, and all that follows.
    private void finish() {
        node.settle();
        aside.go();
        node.settle();
    }

    /// Lets more time pass than other requests wait for.
    private void passTheThreshold() {
        node.env.advance(Duration.ofSeconds(5));
        node.tick();
    }

    @Test
    void othersWaitAndSeeAllOfIt() {
        client.say("SLOW a a");
        other.say("INCR a").say("GET b");
        node.settle();
        assertThat(client.heard()).isEmpty();
        assertThat(other.heard()).isEmpty();
        finish();
        assertThat(client.heard()).containsExactly("2");
        assertThat(other.heard()).containsExactly("3", "nil");
        assertThat(script().running()).isEmpty();
    }

    @Test
    void afterAWhileOthersAreRefused() {
        client.say("SLOW a a");
        other.say("GET a");
        passTheThreshold();
        assertThat(other.heard()).containsExactly(BUSY);
        other.say("SET a 7").say("MULTI").say("SET a 8").say("EXEC");
        assertThat(other.heard())
                .containsExactly(BUSY, BUSY, "OK", BUSY, "EXECABORT Transaction discarded because of: " + BUSY);
        finish();
        other.say("GET a");
        assertThat(client.heard()).containsExactly("2");
        assertThat(other.lastHeard()).isEqualTo("2");
    }

    @Test
    void aTransactionThatWaitedIsDiscarded() {
        other.say("MULTI").say("SET a 8");
        client.say("SLOW a a");
        other.say("EXEC");
        passTheThreshold();
        assertThat(other.lastHeard()).isEqualTo("EXECABORT Transaction discarded because of: " + BUSY);
        finish();
        other.say("GET a");
        assertThat(other.lastHeard()).isEqualTo("2");
    }

    @Test
    void nothingRemainsOfAScriptThatIsKilled() {
        client.say("SLOW a a").say("GET a");
        other.say("GET a");
        node.settle();
        assertThat(script().running().orElseThrow().name()).isEqualTo("slow-one");
        assertThat(script().kill(true)).isEqualTo(Reply.error(BUSY));
        assertThat(script().kill(false)).isEqualTo(Reply.OK);
        node.settle();
        assertThat(client.heard()).containsExactly(KILLED, "nil");
        assertThat(other.heard()).containsExactly("nil");
        assertThat(script().kill(false)).isEqualTo(Reply.error("NOTBUSY No scripts in execution right now."));
    }

    @Test
    void aTransactionIsKilledAsAWhole() {
        client.say("MULTI").say("SET b 1").say("SLOW a a").say("EXEC");
        node.settle();
        script().kill(false);
        node.settle();
        client.say("MGET a b");
        assertThat(client.heard()).endsWith(KILLED, "[nil, nil]");
    }

    @Test
    void theStateOfEachRunIsReleasedOnTheShardsThread() {
        client.say("MULTI").say("SLOW a a").say("EXEC");
        node.settle();
        script().kill(false);
        node.settle();
        assertThat(releasesAside).as("the run in a turn, and the killed one").containsExactly(false, false);
    }

    @Test
    void aScriptGoesOnWithoutItsClient() {
        client.say("SLOW a a").say("SET a 9");
        client.leave();
        other.say("GET a");
        finish();
        assertThat(client.heard()).isEmpty();
        assertThat(other.heard()).containsExactly("2");
    }

    @Test
    void aTransactionGoesOnWithoutItsClient() {
        node.given("SET b 5");
        node.store.isWarm = false;
        client.say("WATCH c").say("MULTI").say("SET a 1").say("SLOW a b").say("EXEC");
        finish(); // starts again, because a row is missing
        client.leave();
        finish();
        other.say("GET a").say("GET b");
        node.settle();
        assertThat(other.heard()).containsExactly("2", "6");
    }

    @Test
    void withoutItsClientATransactionMindsItsWatchedKeys() {
        node.given("SET b 5 PX 60000");
        node.store.isWarm = false;
        client.say("WATCH b").say("MULTI").say("SLOW a b").say("EXEC");
        node.settle();
        client.leave();
        node.env.advance(Duration.ofMinutes(2));
        finish();
        finish();
        other.say("GET a").say("GET b");
        node.settle();
        assertThat(other.heard()).containsExactly("nil", "nil");
    }

    @Test
    void aClientThatLeavesIsHeldUpNoLonger() {
        client.say("SLOW a a");
        other.say("SET a 9");
        other.leave();
        finish();
        assertThat(client.heard()).containsExactly("2");
        client.say("GET a");
        assertThat(client.lastHeard()).isEqualTo("2");
    }

    @Test
    void missingRowsStartItAgain() {
        node.given("SET b 5");
        node.store.isWarm = false;
        client.say("SLOW a b");
        finish();
        assertThat(client.heard()).isEmpty();
        other.say("INCR b");
        finish();
        assertThat(client.heard()).containsExactly("6");
        assertThat(other.heard()).containsExactly("7");
        other.say("GET a");
        node.settle();
        assertThat(other.lastHeard()).isEqualTo("1");
    }

    @Test
    void whatItHasReadDoesNotExpireUnderIt() {
        other.say("SET a 5 PX 1000");
        client.say("SLOW a a");
        node.settle();
        node.env.advance(Duration.ofSeconds(3));
        node.rest();
        assertThat(node.shard.rows().keyCount()).isEqualTo(1);
        finish();
        assertThat(client.heard()).containsExactly("7");
        node.rest();
        assertThat(node.shard.rows().keyCount()).isZero();
    }

    @Test
    void aWatchBesideItWritesNothing() {
        other.say("SET a 5 PX 1000").say("SET b 5 PX 1000");
        client.say("SLOW a a");
        node.settle();
        node.env.advance(Duration.ofSeconds(3));
        other.say("WATCH b");
        assertThat(other.lastHeard()).isEqualTo("OK");
        assertThat(node.shard.rows().keyCount()).isEqualTo(2);
        finish();
        assertThat(client.heard()).containsExactly("7");
    }

    @Test
    void clientsThatWaitForDataWaitOn() {
        other.say("BLPOP list 60");
        client.say("SLOW a a");
        passTheThreshold();
        assertThat(other.heard()).isEmpty();
        finish();
        client.say("RPUSH list x");
        node.settle();
        assertThat(other.heard()).containsExactly("[list, x]");
    }

    @Test
    void aSecondOneWaitsForTheFirst() {
        client.say("SLOW a a");
        other.say("SLOW a a");
        finish();
        assertThat(client.heard()).containsExactly("2");
        assertThat(other.heard()).isEmpty();
        finish();
        assertThat(other.heard()).containsExactly("4");
    }

    @Test
    void itIsNotRunAgainForWantOfRoom() {
        node.store.holdBack("apply");
        for (int i = 0; i < 5; i++) other.say("SET key" + i + " " + "v".repeat(600));
        node.settle();
        client.say("SLOW a a");
        finish();
        assertThat(client.heard()).isEmpty();
        node.store.letGo();
        node.rest();
        assertThat(client.heard()).containsExactly("2");
        assertThat(other.heard()).hasSize(5).containsOnly("OK");
        assertThat(aside.runCount).isEqualTo(1);
    }
}
