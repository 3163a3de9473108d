package io.quorate.bench.costs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.aging.Churn;
import io.quorate.core.command.Reply;
import io.quorate.core.store.RowMemory;
import io.quorate.storage.UnusableStoreException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The workloads of `bench aging` on RocksDB, counted in rows. Nothing is compacted meanwhile, and nothing swept.
@Tag("batch")
class AgingWorkTest {
    private static final int WINDOW_ROUNDS = 500;
    private static final int AGING_ROUNDS = 1_500;
    /// Dead rows for each round that cost less than one seek.
    private static final int DEAD_ROWS_FREE = 4;

    @TempDir
    private Path folder;

    static List<Churn> workloads() {
        return Churn.ALL;
    }

    @ParameterizedTest
    @MethodSource("workloads")
    void lateRoundsTouchNoMoreRowsThanEarlyOnes(Churn churn) throws UnusableStoreException, InterruptedException {
        try (var commands = new CountedCommands(folder, new RowMemory(0))) {
            Churn.Run run = churn.on("k");
            rowsOf(commands, run.filling());
            long first = rowsOf(commands, run.rounds(WINDOW_ROUNDS));
            rowsOf(commands, run.rounds(AGING_ROUNDS));
            long last = rowsOf(commands, run.rounds(WINDOW_ROUNDS));
            assertThat(last).isLessThan(first * 3 / 2 + DEAD_ROWS_FREE * WINDOW_ROUNDS);
            for (String[] request : run.counting()) {
                assertThat(commands.run(List.of(request)).reply()).isEqualTo(Reply.integer(churn.size()));
            }
        }
    }

    /// A seek costs more the fuller the write buffer is, and the more files there are.
    @ParameterizedTest
    @ValueSource(strings = {"top-500 list", "sorted set, ZPOPMIN", "sorted set, sliding window", "list, LPOP"})
    void mostRoundsOfAQueueTakeNoSeek(String name) throws UnusableStoreException, InterruptedException {
        Churn churn = Churn.ALL.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        try (var commands = new CountedCommands(folder, new RowMemory(0))) {
            Churn.Run run = churn.on("k");
            rowsOf(commands, run.filling());
            rowsOf(commands, run.rounds(WINDOW_ROUNDS));
            long before = commands.seeks();

            rowsOf(commands, run.rounds(AGING_ROUNDS));

            assertThat(commands.seeks() - before).isLessThan(AGING_ROUNDS / 10);
        }
    }

    /// Rows that requests read from the store, write, or step over.
    private static long rowsOf(CountedCommands commands, List<String[]> requests) throws InterruptedException {
        long count = -commands.deadRows();
        for (String[] request : requests) {
            CountedCommands.Cost cost = commands.run(List.of(request));
            assertThat(cost.reply()).isNotInstanceOf(Reply.error("ERR").getClass());
            count += cost.rowsRead() + cost.rowsWritten();
        }
        return count + commands.deadRows();
    }
}
