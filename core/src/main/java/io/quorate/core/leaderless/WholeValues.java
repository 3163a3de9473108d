package io.quorate.core.leaderless;

import io.quorate.core.command.Reply;
import io.quorate.core.merge.Cell;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.quorum.Copy;
import io.quorate.core.quorum.Edits;
import io.quorate.core.store.Head;
import io.quorate.core.store.RowKey;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Commands on strings that are set as a whole, with one row for each key.
final class WholeValues {
    private static final int KIND = 0;
    private static final byte[] NO_ELEMENT = {};

    /// Commands that read strings. Their replies are those that a table with leaders would give for the same strings.
    static final List<String> READING = List.of(
            "get",
            "mget",
            "strlen",
            "getrange",
            "substr",
            "lcs",
            "getbit",
            "bitcount",
            "bitpos",
            "bitfield_ro",
            "ttl",
            "pttl",
            "expiretime",
            "pexpiretime");

    /// Commands that read the representation of any value.
    static final List<String> DESCRIBING =
            List.of("dump", "memory|usage", "object|encoding", "object|freq", "object|refcount");

    private final Trial trial;
    private final OneCell strings;

    WholeValues(Trial trial, OneCell strings) {
        this.trial = trial;
        this.strings = strings;
    }

    Map<String, LeaderlessCommands.Body> bodies() {
        Map<String, LeaderlessCommands.Body> bodies = new TreeMap<>();
        for (String name : READING) bodies.put(name, this::read);
        for (String name : DESCRIBING) bodies.put(name, this::read);
        for (String name : List.of("exists", "touch", "type")) bodies.put(name, this::look);
        for (String name : List.of("set", "setex", "psetex", "mset")) bodies.put(name, this::set);
        for (String name : List.of("del", "unlink")) bodies.put(name, this::delete);
        for (String name : List.of("expire", "pexpire", "expireat", "pexpireat", "persist")) {
            bodies.put(name, this::expire);
        }
        return bodies;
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

    private Trial.Outcome trial(Request request, SortedMap<RowKey, Cell> cells) {
        long now = request.at.now();
        return trial.run(request, now, key -> strings.value(key, cells.get(rowOf(key)), now));
    }

    private Trial.Outcome trial(Request request, Copy.Cells cells) {
        long now = request.at.now();
        return trial.run(request, now, key -> strings.value(key, cells.get(rowOf(key)), now));
    }

    // ---- Commands ----

    private void read(Request request) {
        request.readRows(
                rowsOf(request), cells -> request.answer(trial(request, cells).reply()));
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
        Conditions.refuseIn(request);
        if (!strings.replacesWhatWasRead() && !Conditions.keepsDeadline(request)) {
            request.write(cells -> {
                set(request.at.edits(), cells, outcome.changes());
                return outcome.reply();
            });
            return;
        }
        request.refreshRows(
                rowsOf(request),
                () -> request.write(cells -> {
                    Trial.Outcome known = trial(request, cells);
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
        Conditions.refuseIn(request);
        request.refreshRows(
                rowsOf(request),
                () -> request.write(cells -> {
                    Trial.Outcome outcome = trial(request, cells);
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
