package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Command;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.store.KeptRows;
import io.quorate.core.table.Definition;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableOptions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// `ONCE` on a single node.
class OnceStoryTest {
    private static final String OTHER =
            "ERR nothing was done: the token 't' of ONCE has come with another command before";
    private static final String UNCOVERED = "ERR ONCE cannot cover this request: ";

    private Node node = Node.serving();

    /// The replies to some requests on a new connection.
    private List<String> ask(String... lines) {
        Node.Session session = node.connect();
        for (String line : lines) session.say(line);
        node.settle();
        return session.heard();
    }

    private void create(String table, String option) {
        node.tables.define(new Definition.Created(TableOptions.created(table, List.of(option))), _ -> {});
        node.rest();
    }

    private void pass(Duration time) {
        node.env.advance(time);
        node.rest();
    }

    private long storedTokens() {
        return node.store.rows(Shard.ONLY_PARTITION).keySet().stream()
                .filter(KeptRows::isOnce)
                .count();
    }

    @Test
    void theFirstReplyIsRepeatedWhateverFollows() {
        assertThat(ask("ONCE t INCRBY n 5", "INCR n", "once t incrby n 5", "ONCE u INCRBY n 5"))
                .containsExactly("5", "6", "5", "11");
        assertThat(ask("FLUSHDB", "ONCE t INCRBY n 5", "FLUSHALL", "ONCE t INCRBY n 5", "GET n", "DBSIZE"))
                .containsExactly("OK", "5", "OK", "5", "nil", "0");
    }

    @Test
    void aWriteThatChangesNothingIsNotTriedAgain() {
        assertThat(ask("ONCE t LPOP l", "RPUSH l a", "ONCE t LPOP l", "LLEN l"))
                .containsExactly("nil", "1", "nil", "1");
    }

    @Test
    void aRepeatWaitsUntilTheFirstAttemptIsDurable() {
        node.connect().say("ONCE t INCR n");
        Node.Session again = node.connect().say("ONCE t INCR n");
        node.endTurn();
        assertThat(again.heard()).isEmpty();
        node.settle();
        assertThat(again.heard()).containsExactly("1");
    }

    @Test
    void tokensAreInTheLogAndInTheStore() {
        node.given("ONCE stored INCR n");
        node.checkpoint();
        node.rest();
        ask("ONCE logged INCR n");
        node = node.afterPowerCut().start().rest();
        node.store.isWarm = false;
        assertThat(ask("ONCE stored INCR n", "ONCE logged INCR n", "GET n")).containsExactly("1", "2", "2");
    }

    @Test
    void aTokenWithAnotherCommandIsAnError() {
        ask("ONCE t INCRBY n 5");
        assertThat(ask("ONCE t INCRBY n 6", "ONCE t DECRBY n 5", "ONCE t INCRBY m 5", "GET n", "GET m"))
                .containsExactly(OTHER, OTHER, OTHER, "5", "nil");
        assertThat(ask("SELECT 1", "ONCE t INCRBY n 5")).endsWith(OTHER);
    }

    @Test
    void aRefusalDoesNotUseTheTokenUp() {
        assertThat(ask("SET n text", "ONCE t INCR n", "DEL n", "ONCE t INCR n", "ONCE t INCR n"))
                .containsExactly("OK", "ERR value is not an integer or out of range", "1", "1", "1");
    }

    @Test
    void aWriteWhoseReplyIsTooLargeToKeepIsNotCarriedOut() {
        Command verbose = Command.named("verbose")
                .arity(2)
                .flags(Command.Flag.WRITE)
                .keys(KeyRange.one(1, KeyRange.Use.RW))
                .does(execution -> {
                    execution.transaction().remove(execution.key(1));
                    return Reply.bulk(new byte[9 << 20]);
                });
        node = Node.serving(Node.CONFIG, verbose);
        assertThat(ask("SET k v", "ONCE t VERBOSE k", "GET k"))
                .containsExactly("OK", UNCOVERED + "its reply is larger than 8 MiB", "v");
    }

    @Test
    void aWrongTokenBeforeExecEndsTheTransaction() {
        assertThat(ask("MULTI", "INCR n", "FENCED l nil EXEC", "GET n"))
                .containsExactly("OK", "QUEUED", "ERR value is not an integer or out of range", "nil");
    }

    /// Stands for a script that increments its key and then fails.
    private Command failing() {
        return Command.named("failing")
                .arity(2)
                .flags(Command.Flag.MAY_REPLICATE)
                .keys(KeyRange.one(1, KeyRange.Use.RW))
                .does(execution -> {
                    byte[][] words = Talker.words("INCR n");
                    Command increment =
                            Objects.requireNonNull(node.shard.commands().find(words[0]));
                    execution.run(increment, execution.part(words));
                    throw new Refusal("ERR too late");
                });
    }

    @Test
    void anErrorAfterAWriteUsesTheTokenUp() {
        node = Node.serving(Node.CONFIG, failing());
        assertThat(ask("ONCE t FAILING n", "ONCE t FAILING n", "GET n"))
                .containsExactly("ERR too late", "ERR too late", "1");
    }

    @Test
    void anErrorAfterTheDeletionOfAnExpiredKeyDoesNotUseTheTokenUp() {
        Command demanding = Command.named("demanding")
                .arity(2)
                .flags(Command.Flag.MAY_REPLICATE)
                .keys(KeyRange.one(1, KeyRange.Use.RW))
                .does(run -> run.transaction().exists(run.key(1)) ? Reply.OK : Reply.error("ERR absent"));
        node = Node.serving(Node.CONFIG, demanding);
        ask("SET k v PX 60000");
        node.env.jumpWall(Duration.ofMinutes(2));
        assertThat(ask("ONCE t DEMANDING k", "SET k v", "ONCE t DEMANDING k"))
                .containsExactly("ERR absent", "OK", "OK");
    }

    @Test
    void aTransactionIsCoveredAsAWhole() {
        String[] transaction = {"MULTI", "INCR a", "SELECT 1", "INCR b", "ONCE t EXEC", "GET b"};
        assertThat(ask(transaction)).endsWith("[1, OK, 1]", "1");
        assertThat(ask(transaction)).endsWith("[1, OK, 1]", "1");
        assertThat(ask("MULTI", "INCR a", "ONCE t EXEC", "GET a")).endsWith(OTHER, "1");
        assertThat(ask("MULTI", "ONCE u INCR a", "EXEC").getLast()).startsWith("EXECABORT");
    }

    @Test
    void aBrokenWatchLeavesTheTokenAndDoesNotHideTheFirstReply() {
        String[] broken = {"WATCH w", "INCR w", "MULTI", "INCR n", "ONCE t EXEC"};
        assertThat(ask(broken)).endsWith("nil");
        assertThat(ask("WATCH w", "MULTI", "INCR n", "ONCE t EXEC")).endsWith("[1]");
        assertThat(ask(broken)).endsWith("[1]");
    }

    @Test
    void theNilOfAWaitWithoutDataIsFinal() {
        Node.Session waiter = node.connect().say("ONCE t BLPOP l 1");
        node.rest();
        assertThat(waiter.heard()).containsExactly("nil");
        assertThat(ask("RPUSH l a b", "ONCE t BLPOP l 1", "LLEN l")).containsExactly("2", "nil", "2");
    }

    @Test
    void aWaitForALockThatEndsInVainLeavesTheToken() {
        ask("LOCK k 1500");
        Node.Session waiter = node.connect().say("ONCE t LOCK k 1000 WAIT 100");
        node.rest();
        node.rest();
        assertThat(waiter.heard()).containsExactly("nil");
        assertThat(ask("ONCE t LOCK k 1000 WAIT 100"))
                .singleElement()
                .asString()
                .containsOnlyDigits();
    }

    @Test
    void aRepeatThatWaitsBehindItsFirstAttemptGetsTheSameReply() {
        List<Node.Session> waiters = Stream.of("ONCE t BLPOP l 0", "BLPOP l 0", "ONCE t BLPOP l 0")
                .map(request -> node.connect().say(request))
                .toList();
        node.settle();
        ask("RPUSH l a");
        assertThat(waiters.stream().map(Node.Session::heard))
                .containsExactly(List.of("[l, a]"), List.of(), List.of("[l, a]"));
    }

    @Test
    void twoAttemptsAtACommandOfManyTurnsCopyOnce() {
        node.given("SADD set " + IntStream.range(0, 300).mapToObj(i -> "e" + i).collect(Collectors.joining(" ")));
        Node.Session first = node.connect().say("ONCE t COPY set copy");
        Node.Session again = node.connect().say("ONCE t COPY set copy");
        for (int i = 0; i < 10 && again.heard().isEmpty(); i++) node.rest();
        assertThat(first.heard()).containsExactly("1");
        assertThat(again.heard()).containsExactly("1");
        assertThat(ask("SCARD copy", "COPY set copy")).containsExactly("300", "0");
    }

    @Test
    void aTokenIsKeptForAnHourOrAsItsTableSays() {
        create("brief", "once=1m");
        ask("ONCE t INCR n", "ONCE u INCR brief:n", "ONCE both MSET brief:a 1 a 1");
        pass(Duration.ofSeconds(57));
        assertThat(ask("ONCE u INCR brief:n")).containsExactly("1");
        pass(Duration.ofSeconds(2));
        assertThat(ask("ONCE u INCR brief:n")).containsExactly("2");
        pass(Duration.ofMinutes(58));
        assertThat(ask("ONCE t INCR n", "DEL a", "ONCE both MSET brief:a 1 a 1", "GET a"))
                .containsExactly("1", "1", "OK", "nil");
        assertThat(storedTokens()).isEqualTo(2);
        pass(Duration.ofMinutes(1));
        assertThat(storedTokens()).isZero();
        assertThat(ask("ONCE t INCR n")).containsExactly("2");
    }

    @Test
    void theTimeOfTableDefaultCanBeChangedAndIsStored() {
        Table brief = TableOptions.altered(node.tables.tables().getFirst().table(), List.of("once=1m"));
        node.tables.define(new Definition.Altered(brief), _ -> {});
        node = node.rest().afterKill().start().rest();
        assertThat(node.tables.tables().getFirst().table()).isEqualTo(brief);
        ask("ONCE t INCR n");
        pass(Duration.ofMinutes(1));
        assertThat(ask("ONCE t INCR n")).containsExactly("2");
    }

    @Test
    void theSweepOfANewProcessRemovesTheTokensThatAreDue() {
        create("brief", "once=1m");
        for (int i = 0; i < 1_200; i++) ask("ONCE t" + i + (i % 100 == 0 ? " INCR n" : " INCR brief:n"));
        node = node.afterKill().start().rest();
        assertThat(storedTokens()).isEqualTo(1_200);
        pass(Duration.ofMinutes(1));
        node.rest();
        assertThat(storedTokens()).isEqualTo(12);
    }

    @Test
    void aFullDiskRefusesNewTokensAndRepeatsTheOldOnes() {
        ask("ONCE t INCR n");
        node.disk.isFull = true;
        String reply = "";
        int count = 0;
        while (!reply.startsWith("MISCONF") && count < 2_000) {
            reply = ask("ONCE u" + ++count + " INCR m").getFirst();
        }
        assertThat(reply).startsWith("MISCONF the disk is full");
        assertThat(ask("ONCE t INCR n", "ONCE u1 INCR m")).containsExactly("1", "1");
        node.disk.isFull = false;
        node.rest();
        assertThat(ask("ONCE u" + count + " INCR m")).containsExactly("" + count);
    }

    @Test
    void whatCannotBeCoveredIsRefused() {
        create("plain", "once=off");
        assertThat(ask("ONCE t GET n", "ONCE t FLUSHALL", "ONCE t INCR plain:n", "ONCE " + "t".repeat(257) + " INCR n"))
                .containsExactly(
                        UNCOVERED + "it writes nothing",
                        UNCOVERED + "'flushall' names no key",
                        UNCOVERED + "table 'plain' has once=off",
                        "ERR a token of ONCE has 1 to 256 bytes, not 257");
        assertThat(ask("DBSIZE")).containsExactly("0");
    }
}
