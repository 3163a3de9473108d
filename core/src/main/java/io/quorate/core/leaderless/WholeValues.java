package io.quorate.core.leaderless;

import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.Reply;
import io.quorate.core.merge.Cell;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.quorum.Copy;
import io.quorate.core.quorum.Edits;
import io.quorate.core.store.Head;
import io.quorate.core.store.RowKey;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Commands on strings that are set as a whole, with one row for each key.
record WholeValues(Trial trial, OneCell strings) {
    private static final int KIND = 0;
    private static final byte[] NO_ELEMENT = {};

    void addTo(Map<Way, LeaderlessCommands.Body> bodies) {
        bodies.put(Way.READ, this::read);
        bodies.put(Way.READ_DEADLINE, this::read);
        bodies.put(Way.DESCRIBE, this::read);
        bodies.put(Way.LOOK, this::look);
        bodies.put(Way.SET, this::set);
        bodies.put(Way.DELETE, this::delete);
        bodies.put(Way.EXPIRE, this::expire);
    }

    /// The only row of a key.
    static RowKey rowOf(byte[] key) {
        return CellRow.of(key, KIND, NO_ELEMENT);
    }

    /// The rows of the keys that a request names, each once.
    private static SortedSet<RowKey> rowsOf(Request request) {
        SortedSet<RowKey> rows = new TreeSet<>();
        for (byte[] key : request.command.keysOf(request.arguments)) rows.add(rowOf(key));
        return rows;
    }

    private Trial.Outcome trial(Request request, Function<RowKey, @Nullable Cell> cells) {
        long now = request.at.now();
        return trial.run(request, now, key -> strings.value(key, cells.apply(rowOf(key)), now));
    }

    // ---- Commands ----

    private void read(Request request) {
        request.readRows(
                rowsOf(request),
                cells -> request.answer(trial(request, row -> cells.get(row)).reply()));
    }

    /// Answers a question about keys, whatever their values.
    private void look(Request request) {
        request.readRows(rowsOf(request), cells -> {
            long now = request.at.now();
            Trial.Outcome outcome = trial.run(request, now, key -> {
                List<Head> values = strings.values(cells.get(rowOf(key)), now);
                return values.isEmpty() ? null : values.getFirst();
            });
            request.answer(outcome.reply());
        });
    }

    private void set(Request request) {
        Trial.Outcome outcome = trial.checked(request);
        request.refuseConditions();
        if (!strings.replacesWhatWasRead() && !request.hasOption("KEEPTTL")) {
            request.write(cells -> {
                set(request.at.edits(), cells, outcome.changes());
                return outcome.reply();
            });
            return;
        }
        request.refreshRows(
                rowsOf(request),
                () -> request.write(cells -> {
                    Trial.Outcome known = trial(request, cells::get);
                    set(request.at.edits(), cells, known.changes());
                    return known.reply();
                }));
    }

    private void set(Edits edits, Copy.Cells cells, List<Trial.Change> changes) {
        for (Trial.Change change : changes) {
            Head head = change.head().orElseThrow();
            strings.set(edits, cells, rowOf(change.key()), head.value(), Trial.deadlineOf(head));
        }
    }

    private void delete(Request request) {
        SortedSet<RowKey> rows = rowsOf(request);
        request.refreshRows(
                rows,
                () -> request.write(cells -> {
                    int count = 0;
                    for (RowKey row : rows) {
                        if (!strings.values(cells.get(row), request.at.now()).isEmpty()) count++;
                        strings.delete(request.at.edits(), cells, row);
                    }
                    return Reply.integer(count);
                }));
    }

    private void expire(Request request) {
        trial.checked(request);
        request.refuseConditions();
        request.refreshRows(
                rowsOf(request),
                () -> request.write(cells -> {
                    Trial.Outcome outcome = trial(request, cells::get);
                    for (Trial.Change change : outcome.changes()) {
                        RowKey row = rowOf(change.key());
                        change.head()
                                .ifPresentOrElse(
                                        head -> strings.expire(request.at.edits(), cells, row, Trial.deadlineOf(head)),
                                        () -> strings.delete(request.at.edits(), cells, row));
                    }
                    return outcome.reply();
                }));
    }
}
