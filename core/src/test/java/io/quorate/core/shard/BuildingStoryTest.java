package io.quorate.core.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Command;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Reply;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Collections that are built over many turns.
class BuildingStoryTest {
    private static final int ELEMENTS = 300;

    private Node node = Node.serving();
    private Node.Session client = node.connect();
    private Node.Session other = node.connect();

    @BeforeEach
    void aLargeSet() {
        var words = new StringBuilder("SADD set");
        for (int i = 0; i < ELEMENTS; i++) words.append(" element").append(i);
        node.given(words.toString());
        node.rest();
    }

    private void startOver(Rules rules) {
        // The overlay has room for the whole copy, so no piece waits for a tick.
        node = Node.serving(
                new ShardConfig(ShardConfig.Durability.FSYNC, 0, 1 << 20, 1 << 20, Duration.ofSeconds(1)), rules);
        client = node.connect();
        other = node.connect();
        aLargeSet();
    }

    /// Runs a command until it has copied some pieces. Each piece has to be read from disk.
    private void begin(String line) {
        node.store.isWarm = false;
        client.say(line);
        for (int i = 0; i < 20; i++) {
            node.store.step();
            node.endTurn();
        }
        assertThat(client.heard()).isEmpty();
    }

    private static int rowCount(Node node) {
        var scan = new Scan(
                RowKey.startOf(RowKey.ELEMENT_SPACE), RowKey.startOf(RowKey.BURIED_SPACE + 1), 10_000, Scan.KEYS);
        node.store.isWarm = true;
        Page page = Objects.requireNonNull(node.store.look(0, scan));
        return page.rows().size();
    }

    @Test
    void whoWritesToItsSourceWaitsAndOthersDoNot() {
        begin("COPY set copy");
        other.say("SET free 1");
        Node.Session reader = node.connect().say("SCARD set");
        Node.Session writer = node.connect().say("SADD set new");
        for (int i = 0; i < 5; i++) {
            node.store.step();
            node.endTurn();
        }
        assertThat(reader.heard()).containsExactly("" + ELEMENTS);
        assertThat(writer.heard()).isEmpty();
        assertThat(client.heard()).isEmpty();
        node.rest();
        assertThat(other.heard()).containsExactly("OK");
        assertThat(client.heard()).containsExactly("1");
        assertThat(writer.heard()).containsExactly("1");
        other.say("SCARD copy").say("SCARD set");
        node.rest();
        assertThat(other.heard()).endsWith("" + ELEMENTS, "" + (ELEMENTS + 1));
    }

    @Test
    void aCopyShowsOneStateOfItsSource() {
        assertThat(sizeOfACopyWhoseSourceIsHalved(Rules.ALL)).isEqualTo(ELEMENTS);
        assertThat(sizeOfACopyWhoseSourceIsHalved(Rules.without(Rule.BUILT_FROM_ONE_STATE)))
                .isStrictlyBetween(ELEMENTS / 2, ELEMENTS);
    }

    private int sizeOfACopyWhoseSourceIsHalved(Rules rules) {
        startOver(rules);
        begin("COPY set copy");
        var words = new StringBuilder("SREM set");
        for (int i = 0; i < ELEMENTS / 2; i++) words.append(" element").append(i);
        node.given(words.toString());
        return rowCount(node) - ELEMENTS / 2;
    }

    @Test
    void fieldsThatExpireMeanwhileAreHiddenAndDeletedLater() {
        var words = new StringBuilder("HSET hash");
        for (int i = 0; i < ELEMENTS; i++) words.append(" field").append(i).append(" 1");
        node.given(words.toString(), "HPEXPIRE hash 5000 FIELDS 3 field1 field2 field3");
        begin("COPY hash copy");
        node.env.advance(Duration.ofSeconds(6));
        other.say("HGET hash field1");
        for (int i = 0; i < 5; i++) {
            node.store.step();
            node.endTurn();
        }
        assertThat(client.heard()).isEmpty();
        node.rest();
        node.rest();
        assertThat(client.heard()).containsExactly("1");
        other.say("HLEN hash").say("HLEN copy").say("HGET copy field2").say("HGET copy field4");
        node.rest();
        assertThat(other.heard()).containsExactly("nil", "" + (ELEMENTS - 3), "" + (ELEMENTS - 3), "nil", "1");
    }

    @Test
    void theSweepReturnsToFieldsThatItHasLeftForACopy() {
        var words = new StringBuilder("HSET hash");
        for (int i = 0; i < ELEMENTS; i++) words.append(" field").append(i).append(" 1");
        node.given(words.toString(), "HPEXPIRE hash 5000 FIELDS 1 field1");
        node.rest();
        begin("COPY hash copy");
        node.env.advance(Duration.ofSeconds(6));
        node.rest();
        assertThat(client.heard()).containsExactly("1");
        assertThat(node.store.rows(0).keySet()).noneMatch(row -> row.kind() == RowKey.DEADLINE_SPACE);
    }

    @Test
    void aTransactionThatWritesToItsSourceWaits() {
        begin("COPY set copy");
        other.say("MULTI").say("DEL set").say("EXEC");
        node.endTurn();
        assertThat(other.heard()).containsExactly("OK", "QUEUED");
        node.rest();
        assertThat(client.heard()).containsExactly("1");
        assertThat(other.lastHeard()).isEqualTo("[1]");
    }

    /// Adds a member to a key that it has not named, as a script may.
    private Reply addUnnamed(Execution execution) {
        byte[][] words = Talker.words("SADD set new");
        return execution.run(Objects.requireNonNull(node.shard.commands().find(words[0])), execution.part(words));
    }

    @Test
    void aScriptThatWritesToItsSourceWithoutNamingItWaits() {
        Command script = Command.named("unnamed")
                .arity(2)
                .flags(Command.Flag.WRITE)
                .keys(KeyRange.one(1, KeyRange.Use.RW))
                .does(this::addUnnamed);
        node = Node.serving(Node.CONFIG, script);
        client = node.connect();
        other = node.connect();
        aLargeSet();
        begin("MOVE set 1");
        other.say("UNNAMED free");
        for (int i = 0; i < 5; i++) {
            node.store.step();
            node.endTurn();
        }
        assertThat(other.heard()).isEmpty();

        node.rest();
        other.say("SMEMBERS set").say("SELECT 1").say("SCARD set");
        node.rest();
        assertThat(client.heard()).containsExactly("1");
        assertThat(other.heard()).containsExactly("1", "[new]", "OK", "" + ELEMENTS);
    }

    @Test
    void theSweepLeavesAloneWhatIsBeingMade() {
        begin("COPY set copy");
        node.rest();
        assertThat(client.heard()).containsExactly("1");
        assertThat(rowCount(node)).isEqualTo(2 * ELEMENTS);
    }

    @Test
    void aSweepNearTheEndOfACopyTakesNoneOfItsElements() {
        startOver(Rules.ALL);
        int steps = copyFor(10_000);
        // An earlier sweep ends before the copy does, and the copy then starts again.
        List<Integer> late = List.of(steps - 3, steps - 6, steps - 9);
        assertThat(late).allMatch(step -> rowsAfterASweep(Rules.ALL, step) == 2 * ELEMENTS);
        assertThat(late)
                .anyMatch(step -> rowsAfterASweep(Rules.without(Rule.UNFINISHED_IS_NOT_SWEPT), step) < 2 * ELEMENTS);
    }

    /// @return the number of steps, which is lower if the copy has ended
    private int copyFor(int stepsMax) {
        begin("COPY set copy");
        int steps = 0;
        for (; steps < stepsMax && client.heard().isEmpty(); steps++) {
            node.store.step();
            node.endTurn();
            node.disk.settle();
        }
        return steps;
    }

    private int rowsAfterASweep(Rules rules, int step) {
        startOver(rules);
        copyFor(step);
        node.env.advance(Duration.ofSeconds(1));
        node.rest();
        assertThat(client.heard()).containsExactly("1");
        return rowCount(node);
    }

    @Test
    void whatWasMadeGoesWithItsClient() {
        begin("COPY set copy");
        client.leave();
        node.rest();
        assertThat(rowCount(node)).isEqualTo(ELEMENTS);
        assertThat(node.connect().say("EXISTS copy").heard()).containsExactly("0");
    }

    @Test
    void whatWasMadeGoesAfterACrash() {
        begin("COPY set copy");
        Node restarted = node.afterPowerCut().start();
        restarted.rest();
        assertThat(rowCount(restarted)).isEqualTo(ELEMENTS);
        assertThat(restarted.connect().say("EXISTS copy").heard()).containsExactly("0");
    }
}
