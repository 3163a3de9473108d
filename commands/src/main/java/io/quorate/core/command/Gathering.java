package io.quorate.core.command;

import io.quorate.core.store.Key;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.TooLargeException;
import io.quorate.core.store.Transaction;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Runs the commands of one transaction so that n missing rows cost neither n runs nor, as a rule, n round trips.
///
/// A run over several partitions that misses a row is lost, but goes on without that command to learn what the later
/// ones miss. If each command needs the result of the one before, as pops do, this finds one row at a time. Such a
/// request soon runs as a long script does, and waits for each row in place.
public final class Gathering {
    /// Most commands that are simply repeated, however often: about a millisecond.
    private static final int REPEATED_MAX = 100;

    /// Rows of one collection after which no further scans of it are gathered: they mostly overlap.
    private static final int SCANNED_ROWS_MAX = 4_096;

    /// Misses in a row that find no new row, after which the others are taken to wait for the same ones.
    private static final int FRUITLESS_MAX = 200;

    private Gathering() {}

    /// The result of a read for each of some inputs, in order.
    ///
    /// @throws NotResidentException once for all rows that the reads miss
    public static <T, R extends @Nullable Object> List<R> each(List<T> inputs, Function<T, R> read) {
        List<R> results = new ArrayList<>(inputs.size());
        List<RowKey> rows = new ArrayList<>();
        List<Scan> scans = new ArrayList<>();
        for (T input : inputs) {
            try {
                results.add(read.apply(input));
            } catch (NotResidentException missing) {
                if (missing.isElsewhere()) throw missing;
                rows.addAll(missing.rows());
                scans.addAll(missing.scans());
            }
        }
        if (results.size() < inputs.size()) throw new NotResidentException(rows, scans);
        return results;
    }

    /// The replies of all commands, in order.
    ///
    /// @param run runs one command by [Execution#run(Command, Execution)]
    /// @throws NotResidentException once for all rows that the commands are found to miss
    public static <T> List<Reply> runAll(Transaction transaction, List<T> commands, Function<T, Reply> run) {
        List<Reply> replies = new ArrayList<>(commands.size());
        try {
            for (T command : commands) replies.add(run.apply(command));
            return replies;
        } catch (NotResidentException first) {
            if (!transaction.spansPartitions()) throw first;
            if (commands.size() > REPEATED_MAX && transaction.shouldWaitInPlace()) throw new CutShort();
            throw with(first, commands.subList(replies.size() + 1, commands.size()), run);
        }
    }

    private static <T> NotResidentException with(NotResidentException first, List<T> later, Function<T, Reply> run) {
        Set<RowKey> rows = new LinkedHashSet<>(first.rows());
        Set<Scan> scans = new LinkedHashSet<>(first.scans());
        Map<Long, Long> scanned = new TreeMap<>();
        int fruitlessCount = 0;
        for (T command : later) {
            try {
                var _ = run.apply(command);
            } catch (NotResidentException missing) {
                int before = rows.size() + scans.size();
                rows.addAll(missing.rows());
                for (Scan scan : missing.scans()) {
                    if (!scans.contains(scan) && isWorthAdding(scan, scanned)) scans.add(scan);
                }
                fruitlessCount = rows.size() + scans.size() > before ? 0 : fruitlessCount + 1;
                if (fruitlessCount == FRUITLESS_MAX) break;
            } catch (TooLargeException | CutShort _) {
                break; // only a run with all commands can tell
            }
        }
        return new NotResidentException(List.copyOf(rows), List.copyOf(scans));
    }

    /// @param scanned the rows that are asked for so far, by generation
    private static boolean isWorthAdding(Scan scan, Map<Long, Long> scanned) {
        if (scan.from().kind() != RowKey.ELEMENT_SPACE) return scan.isPrefixOfOneRow();
        long generation = Key.generationOf(scan.from());
        long before = scanned.getOrDefault(generation, 0L);
        scanned.put(generation, before + scan.rowCountMax());
        return before < SCANNED_ROWS_MAX;
    }
}
