package io.quorate.core.command.key;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.CommandRunner;
import io.quorate.core.command.Reply;
import io.quorate.core.command.Transcript;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// `MOVE` leaves the elements of a large value in the database of its former key.
class MovingTest {

    private static final List<Integer> DATABASES = List.of(0, 1, 2, 15);

    private static final String MEMBERS =
            IntStream.range(0, 130).mapToObj(i -> " m" + i).collect(Collectors.joining());

    private static String run(CommandRunner runner, String line) {
        return Transcript.print(runner.run(Stream.of(line.split(" ", -1))
                .map(word -> word.getBytes(ISO_8859_1))
                .toArray(byte[][]::new)));
    }

    @ParameterizedTest
    @EnumSource(CommandRunner.Where.class)
    void valuesAreTheSameAsIfTheyWereCopiedAndLeaveNoRowsBehind(CommandRunner.Where where) {
        var moved = new CommandRunner(where, 1 << 20);
        var copied = new CommandRunner(CommandRunner.Where.STORE, 1 << 20);
        copied.keepWayBack();
        var random = new Random(where.name().hashCode());
        for (int step = 0; step < 1_500; step++) {
            String key = "k" + random.nextInt(3);
            int database = DATABASES.get(random.nextInt(DATABASES.size()));
            String line = switch (random.nextInt(24)) {
                case 0, 1, 2 -> "RPUSH " + key + " " + step + MEMBERS;
                case 3, 4, 5, 6, 7, 8 -> "MOVE " + key + " " + database;
                case 9, 10, 11, 12 -> "SELECT " + database;
                case 13 -> "RENAME " + key + " k" + random.nextInt(3);
                case 14 -> "COPY " + key + " k0 DB " + database + " REPLACE";
                case 15 -> random.nextInt(10) == 0 ? "FLUSHALL" : "FLUSHDB";
                case 16 -> random.nextBoolean() ? "DEL " + key : "PEXPIRE " + key + " 20";
                case 17 -> random.nextBoolean() ? "LTRIM " + key + " 0 130" : "SWAPDB 1 " + database;
                default -> "LRANGE " + key + " 0 -1";
            };
            assertThat(run(moved, line)).as("%d: %s", step, line).isEqualTo(run(copied, line));
            moved.advance(1);
            copied.advance(1);
            if (step % 50 == 0 && where == CommandRunner.Where.STORE) assertAllRowsAreNamed(moved);
        }
    }

    private static void assertAllRowsAreNamed(CommandRunner runner) {
        Set<RowKey> named = new TreeSet<>();
        Set<RowKey> used = new TreeSet<>();
        runner.storedRows().forEach((row, value) -> {
            if (row.kind() == RowKey.ELEMENT_SPACE) used.add(Key.generationRow(row));
            if (row.kind() == RowKey.BURIED_SPACE) named.add(Key.generationRow(row));
            if (row.kind() == RowKey.HEAD_SPACE)
                named.add(Key.generationRow(Key.ofHead(row).buried(Head.decode(value))));
        });
        assertThat(named).containsAll(used);
    }

    @Test
    void aFlushThatSparesMovedRowsHasAnUnfinishedCopyBeginAgain() {
        var runner = new CommandRunner(CommandRunner.Where.STORE, new CommandLimits(1 << 20, 7, 1 << 20));
        for (String line : List.of("RPUSH a" + MEMBERS, "MOVE a 1", "SELECT 2", "RPUSH source" + MEMBERS))
            run(runner, line);
        String elements = run(runner, "LRANGE source 0 -1");
        int[] pieces = {0};
        runner.between(() -> {
            if (++pieces[0] == 3) for (String line : List.of("SELECT 0", "FLUSHDB", "SELECT 2")) run(runner, line);
        });

        run(runner, "COPY source copy DB 0");

        assertThat(pieces[0]).isGreaterThan(3);
        run(runner, "SELECT 0");
        assertThat(run(runner, "LRANGE copy 0 -1")).isEqualTo(elements);
        run(runner, "SELECT 1");
        assertThat(run(runner, "LRANGE a 0 -1")).isEqualTo(elements);
    }

    /// A second flush in a transaction puts the ranges that it repeats behind the others.
    @Test
    void aRecordFlushesWhateverTheOrderOfItsRanges() {
        var runner = new CommandRunner(CommandRunner.Where.STORE, 1 << 20);
        for (String line : List.of("RPUSH a" + MEMBERS, "MOVE a 1", "FLUSHDB")) run(runner, line);
        List<WriteSet.Change> ranges = runner.lastWrite().orElseThrow().changes().stream()
                .filter(WriteSet.Change.DeleteRange.class::isInstance)
                .collect(Collectors.toCollection(ArrayList::new));

        for (int turn = 0; turn < ranges.size(); turn++) {
            Collections.rotate(ranges, 1);
            assertThat(new WriteSet(0, 0, 0, ranges).flushes()).isTrue();
        }
    }

    @Test
    void theElementsAreCopiedOnlyWhileTooManyValuesAreMoved() {
        var runner = new CommandRunner(CommandRunner.Where.STORE, 1 << 20);
        for (int i = 0; i <= 1_024; i++) {
            run(runner, "SADD k" + i + MEMBERS);
            run(runner, "MOVE k" + i + " 1");
            assertThat(runner.lastWrite().orElseThrow().changes().size() > 130).isEqualTo(i == 1_024);
        }
        run(runner, "FLUSHDB");
        run(runner, "SELECT 1");
        for (int i = 0; i <= 1_024; i++)
            assertThat(run(runner, "SISMEMBER k" + i + " m7")).isEqualTo(Transcript.print(Reply.ONE));

        run(runner, "DEL k0");
        run(runner, "MOVE k1024 2");
        assertThat(runner.lastWrite().orElseThrow().changes()).hasSizeLessThan(10);
    }
}
