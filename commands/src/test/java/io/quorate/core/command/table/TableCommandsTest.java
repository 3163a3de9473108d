package io.quorate.core.command.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Command;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.MemoryStore;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.Transcript;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.RowMemory;
import io.quorate.core.store.Rows;
import io.quorate.core.store.Transaction;
import io.quorate.core.table.Conflict;
import io.quorate.core.table.Definition;
import io.quorate.core.table.DiscardedWrite;
import io.quorate.core.table.Distribution;
import io.quorate.core.table.LoadReport;
import io.quorate.core.table.LostWrite;
import io.quorate.core.table.Measured;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Replication;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableCatalog;
import io.quorate.core.table.TableFigures;
import io.quorate.core.table.TableOptions;
import io.quorate.core.table.TableSetting;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TableCommandsTest {
    private final Catalog catalog = new Catalog();
    private final CommandTable commands = new CommandTable(new TableCommands(() -> catalog).commands());

    /// Receives definitions and replies when the test says so.
    private static final class Catalog implements TableCatalog, Distribution {
        final List<Definition> asked = new ArrayList<>();
        final List<Consumer<Outcome>> waiting = new ArrayList<>();

        @Override
        public List<Listed> tables() {
            return List.of(
                    new Listed(Preset.FAST.table("clicks"), State.DROPPING),
                    new Listed(Preset.STRONG.table("default"), State.OPEN),
                    new Listed(device(), State.OPEN));
        }

        private static Table device() {
            Table table = Preset.FAST.table("device");
            return new Table(
                    "device", new Replication.Quorum(2, 2, Conflict.LWW, false), table.durability(), table.placement());
        }

        @Override
        public TableSetting setting() {
            return new TableSetting(true, 3, 3);
        }

        @Override
        public void measure(String table, Consumer<Measured> then) {
            then.accept(new Measured(new TableFigures(), 0, 0, List.of()));
        }

        @Override
        public void lost(String table, Consumer<Lost> then) {
            byte[] key = "clicks:1".getBytes(StandardCharsets.UTF_8);
            var write = new LostWrite(
                    7, 3, 42, true, 1_700_000_000_000L, key, LostWrite.Effect.SET, Optional.of(new byte[] {'v'}));
            then.accept(new Lost(List.of(write), 5, List.of("n3")));
        }

        @Override
        public void discarded(String table, Consumer<Discarded> then) {
            var lost = new DiscardedWrite.Side(Optional.of(new byte[] {'v'}), "n1", 1_700_000_000_000L);
            var kept = new DiscardedWrite.Side(Optional.empty(), "n2", 1_700_000_600_000L);
            then.accept(new Discarded(List.of(new DiscardedWrite(new byte[] {'k'}, lost, kept)), 2, List.of("n3")));
        }

        @Override
        public Distribution distribution() {
            return this;
        }

        @Override
        public void survey(String table, Consumer<View> then) {
            then.accept(new View(List.of(), LoadReport.Hot.NONE, List.of(), List.of()));
        }

        @Override
        public void weigh(ObjLongConsumer<String> each) {}

        @Override
        public void split(Table table, byte[] key, Consumer<Outcome> then) {
            waiting.add(then);
        }

        @Override
        public void define(Definition definition, Consumer<Outcome> then) {
            asked.add(definition);
            waiting.add(then);
        }
    }

    private Reply run(String line) {
        byte[][] arguments = List.of(line.split(" ")).stream()
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new);
        Command sub = CommandTable.resolve(Objects.requireNonNull(commands.find(arguments[0])), arguments);
        if (!sub.accepts(arguments.length)) return Reply.error(Errors.wrongArity(sub.name()));
        var rows = new Rows(new MemoryStore(true), 0, new RowMemory(0), Rules.ALL);
        var execution = new Execution(arguments, new Transaction(rows, Fetched.NOTHING, 1, Rules.ALL), () -> 1, 1);
        try {
            Reply reply = sub.body().execute(execution);
            execution.takeEffect();
            return reply;
        } catch (Refusal refusal) {
            return refusal.reply();
        }
    }

    @Test
    void aDefinitionIsAnsweredWhenItsOutcomeIsKnown() {
        var created = (Reply.Later) run("TABLE CREATE ledger ack=all");
        assertThat(catalog.asked)
                .containsExactly(new Definition.Created(TableOptions.created("ledger", List.of("ack=all"))));
        assertThat(created.isComplete()).isFalse();
        catalog.waiting.getFirst().accept(new TableCatalog.Outcome.Done());
        assertThat(created.reply()).isEqualTo(Reply.OK);
    }

    @Test
    void eachOutcomeHasItsOwnReply() {
        var refused = (Reply.Later) run("TABLE DROP clicks");
        var uncertain = (Reply.Later) run("TABLE DROP clicks force");
        assertThat(catalog.asked)
                .containsExactly(new Definition.Dropped("clicks", false), new Definition.Dropped("clicks", true));
        catalog.waiting.get(0).accept(new TableCatalog.Outcome.Refused("it has keys"));
        catalog.waiting.get(1).accept(new TableCatalog.Outcome.Uncertain("nobody answers"));
        assertThat(refused.reply()).isEqualTo(Reply.error("ERR it has keys"));
        assertThat(uncertain.reply()).isEqualTo(Reply.error("UNCERTAIN nobody answers"));
    }

    @Test
    void alterKeepsOptionsThatAreNotGiven() {
        assertThat(run("table alter clicks durability=fsync")).isInstanceOf(Reply.Later.class);
        assertThat(catalog.asked)
                .containsExactly(new Definition.Altered(
                        TableOptions.altered(Preset.FAST.table("clicks"), List.of("durability=fsync"))));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "TABLE CREATE default | table default already exists",
                "TABLE CREATE system | 'system' is reserved",
                "TABLE CREATE a:b | table name 'a:b' (must be 1 to 64 letters",
                "TABLE CREATE t replication=raft | replication=raft (must be log or quorum)",
                "TABLE ALTER clicks read=linearizable | could not be kept with ack=leader",
                "TABLE ALTER carts ack=all | there is no table 'carts'",
                "TABLE DROP carts | there is no table 'carts'",
                "TABLE DROP clicks NOW | syntax error",
                "TABLE EXPLAIN carts | TABLE LIST lists all tables",
                "TABLE RENAME a b | unknown subcommand 'RENAME'. Try TABLE HELP.",
                "TABLE CREATE | wrong number of arguments for 'table|create' command"
            })
    void invalidRequestsAreRefusedBeforeTheControllerIsAsked(String line, String refusal) {
        assertThat(((Reply.Error) run(line)).text()).contains(refusal);
        assertThat(catalog.asked).isEmpty();
    }

    @Test
    void insideATransactionNothingIsDefined() {
        assertThat(new TableCommands(() -> catalog).command().subcommands())
                .filteredOn(command -> !command.is(Command.Flag.NO_MULTI))
                .extracting(Command::name)
                .containsExactly("table|list", "table|describe", "table|help");
    }

    @Test
    void tablesAreListedWithTheirOptionsAndWhatIsUnderWay() {
        assertThat(Transcript.print(run("TABLE LIST"))).isEqualTo("""
            1) "clicks replication=log n=3 zones=any ack=leader read=eventual reads=confirmed durability=buffered (dropping)"
            2) "default replication=log n=3 zones=any ack=majority read=linearizable reads=confirmed durability=fsync"
            3) "device replication=quorum n=3 zones=any r=2 w=2 conflict=lww durability=buffered\"\
            """);
    }

    @Test
    void aTableIsDescribedOptionByOption() {
        var pairs = (Reply.Pairs) run("TABLE DESCRIBE clicks");
        assertThat(pairs.elements().stream().map(Transcript::print))
                .containsSequence("\"state\"", "\"dropping\"", "\"replication\"", "\"log\"", "\"n\"", "\"3\"")
                .endsWith("\"replicas\"", "\"3\"");
    }

    @Test
    void explainingAnswersALineForEachThingThatCanGoWrong() {
        var answered = (Reply.Later) run("TABLE EXPLAIN clicks");
        var lines = (Reply.Array) Objects.requireNonNull(answered.reply());
        assertThat(lines.elements()).hasSizeGreaterThan(8);
        assertThat(Transcript.print(lines.elements().getFirst())).startsWith("\"clicks: replication=log");
    }

    @Test
    void lostWritesAreListedWithWhatItTakesToDoThemAgain() {
        var later = (Reply.Later) run("LOST clicks");
        var reply = (Reply.Pairs) Objects.requireNonNull(later.reply());
        assertThat(texts(reply.elements()))
                .containsExactly(
                        "writes",
                        "[version, 3-42, time-ms, 1700000000000, acknowledged, yes, key, clicks:1, effect, set, value,"
                                + " v]",
                        "not-listed",
                        "5",
                        "not-heard",
                        "n3");
        assertThat(run("LOST nothing"))
                .isEqualTo(Reply.error("ERR there is no table 'nothing': TABLE LIST lists all tables"));
    }

    @Test
    void discardedWritesAreListedWithBothSides() {
        var later = (Reply.Later) run("DISCARDED device");
        var reply = (Reply.Pairs) Objects.requireNonNull(later.reply());
        assertThat(texts(reply.elements()))
                .containsExactly(
                        "writes",
                        "[key, k, value, v, writer, n1, time-ms, 1700000000000, kept-value, nil, kept-writer, n2,"
                                + " kept-time-ms, 1700000600000]",
                        "not-listed",
                        "2",
                        "not-heard",
                        "n3");
        assertThat(run("DISCARDED clicks"))
                .isEqualTo(Reply.error("ERR table 'clicks' throws no write away: DISCARDED is for tables with"
                        + " replication=quorum conflict=lww; see LOST"));
    }

    private static List<String> texts(List<Reply> replies) {
        return replies.stream().map(TableCommandsTest::text).toList();
    }

    private static String text(Reply reply) {
        return switch (reply) {
            case Reply.Bulk bulk -> new String(bulk.bytes(), StandardCharsets.UTF_8);
            case Reply.Int(long value) -> Long.toString(value);
            case Reply.Pairs(List<Reply> elements) -> texts(elements).toString();
            case Reply.Array(List<Reply> elements) -> String.join(" ", texts(elements));
            case Reply.Null _ -> "nil";
            default -> throw new AssertionError(reply);
        };
    }
}
