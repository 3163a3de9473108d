package io.quorate.core.leaderless;

import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.Reply;
import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Dotted;
import io.quorate.core.merge.LimitException;
import io.quorate.core.quorum.Copy;
import io.quorate.core.quorum.Found;
import io.quorate.core.store.Head;
import io.quorate.core.store.RowKey;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Commands on keys of any type, and on strings and counters, where values merge by type.
record MergedKeys(Trial trial) {
    void addTo(Map<Way, LeaderlessCommands.Body> bodies) {
        bodies.put(Way.READ, this::read);
        bodies.put(Way.READ_DEADLINE, this::look);
        bodies.put(Way.LOOK, this::look);
        bodies.put(Way.SET, this::set);
        bodies.put(Way.INCREMENT, this::add);
        bodies.put(Way.DELETE, this::delete);
        bodies.put(Way.EXPIRE, this::expire);
    }

    /// The keys that a request names, each once.
    private static List<KeyRows> keysOf(Request request) {
        SortedMap<byte[], KeyRows> keys = new TreeMap<>(Arrays::compareUnsigned);
        for (byte[] key : request.command.keysOf(request.arguments)) keys.put(key, new KeyRows(key));
        return List.copyOf(keys.values());
    }

    private static List<Range> rangesOf(List<KeyRows> keys) {
        return keys.stream().map(KeyState::range).toList();
    }

    // ---- The states of keys ----

    /// Reads the states of keys. A key whose first elements are removed may have others.
    private static void states(Request request, List<KeyRows> keys, Consumer<SortedMap<byte[], KeyState>> next) {
        request.read(rangesOf(keys), found -> {
            long now = request.at.now();
            SortedMap<byte[], KeyState> states = new TreeMap<>(Arrays::compareUnsigned);
            for (int i = 0; i < keys.size(); i++) {
                Found first = found.get(i);
                states.put(keys.get(i).key, KeyState.of(keys.get(i), first.rows(), now));
            }
            next.accept(states);
        });
    }

    /// As above, but reads on until it is certain whether a key exists.
    static void exactStates(Request request, Consumer<SortedMap<byte[], KeyState>> next) {
        states(request, keysOf(request), states -> {
            List<KeyState> unknown = new ArrayList<>();
            for (KeyState state : states.values()) if (state.type() == 0 && !state.isWhole()) unknown.add(state);
            findTypes(request, states, unknown, next);
        });
    }

    private static void findTypes(
            Request request,
            SortedMap<byte[], KeyState> states,
            List<KeyState> unknown,
            Consumer<SortedMap<byte[], KeyState>> next) {
        if (unknown.isEmpty()) {
            next.accept(states);
            return;
        }
        KeyState state = unknown.removeLast();
        KeyRows rows = state.rows();
        int[] type = {0};
        Walk.over(
                request,
                rows.start(Head.HASH),
                rows.end(),
                page -> {
                    type[0] = KeyState.typeOf(rows, page, state.deadline(), request.at.now());
                    return type[0] == 0;
                },
                () -> {
                    states.put(rows.key, state.withType(type[0]));
                    findTypes(request, states, unknown, next);
                });
    }

    private Trial.Outcome trial(Request request, SortedMap<byte[], KeyState> states) {
        long now = request.at.now();
        return trial.run(request, now, key -> {
            KeyState state = states.get(key);
            return state == null ? null : state.head(now);
        });
    }

    /// Reads strings. Only keys without one need a look at their other rows, which must be searched.
    private void read(Request request) {
        List<KeyRows> keys = keysOf(request);
        request.readRows(stringRows(keys), rows -> {
            long now = request.at.now();
            SortedMap<byte[], KeyState> states = new TreeMap<>(Arrays::compareUnsigned);
            List<KeyRows> others = new ArrayList<>();
            for (KeyRows key : keys) {
                SortedMap<RowKey, Cell> its = rows.subMap(key.deadline(), Range.after(key.string()));
                KeyState state = KeyState.of(key, its, now);
                if (state.string() == null) others.add(key);
                else states.put(key.key, state);
            }
            states(request, others, more -> {
                states.putAll(more);
                request.answer(trial(request, states).reply());
            });
        });
    }

    /// The rows of deadlines and strings.
    private static SortedSet<RowKey> stringRows(List<KeyRows> keys) {
        SortedSet<RowKey> rows = new TreeSet<>();
        for (KeyRows key : keys) {
            rows.add(key.deadline());
            rows.add(key.string());
        }
        return rows;
    }

    private void look(Request request) {
        exactStates(request, states -> request.answer(trial(request, states).reply()));
    }

    // ---- Writes ----

    /// A write that removes rows of its keys before.
    private interface Change {
        /// @param isCleared true if the rows are removed already
        /// @return the reply; empty if there are more rows to be removed than fit into one write
        Optional<Reply> on(Copy.Cells cells, boolean isCleared);
    }

    /// Carries out a write. If there is too much to be removed before, that is done first, in writes of its own.
    private static void write(Request request, List<KeyRows> keys, Clearing.What before, Change change) {
        request.write(cells -> change.on(cells, false), done -> {
            if (done.isPresent()) {
                request.answer(done.get());
                return;
            }
            Clearing.of(request, keys, before, () -> {
                // Removed elements keep their rows for a while, which must not be counted again.
                request.write(cells -> change.on(cells, true).orElseThrow());
            });
        });
    }

    /// Refreshes some ranges, removes the rows of a key that its deadline hides, and carries out a write.
    static void writeUnexpired(Request request, KeyRows key, List<Range> ranges, Function<Copy.Cells, Reply> step) {
        Change change = (cells, isCleared) -> isCleared || Clearing.within(request, cells, key, Clearing.What.EXPIRED)
                ? Optional.of(step.apply(cells))
                : Optional.empty();
        request.refresh(ranges, () -> write(request, List.of(key), Clearing.What.EXPIRED, change));
    }

    private static SortedMap<byte[], KeyState> states(Request request, List<KeyRows> keys, Copy.Cells cells) {
        SortedMap<byte[], KeyState> states = new TreeMap<>(Arrays::compareUnsigned);
        for (KeyRows key : keys) {
            Range range = KeyState.range(key);
            states.put(
                    key.key, KeyState.of(key, cells.page(range.from(), range.to(), range.rowsMax()), request.at.now()));
        }
        return states;
    }

    /// Sets strings, in place of whatever the keys hold.
    private void set(Request request) {
        trial.checked(request);
        request.refuseConditions();
        List<KeyRows> keys = keysOf(request);
        request.refresh(
                rangesOf(keys),
                () -> write(request, keys, Clearing.What.ELEMENTS, (cells, isCleared) -> {
                    Trial.Outcome outcome = trial(request, states(request, keys, cells));
                    for (KeyRows key : keys) {
                        if (isCleared || Clearing.within(request, cells, key, Clearing.What.ELEMENTS)) continue;
                        return Optional.empty();
                    }
                    for (Trial.Change change : outcome.changes()) {
                        Head head = change.head().orElseThrow();
                        var rows = new KeyRows(change.key());
                        request.at.edits().put(cells, rows.string(), head.value(), 0);
                        putDeadline(request, cells, rows, Trial.deadlineOf(head));
                    }
                    return Optional.of(outcome.reply());
                }));
    }

    /// Sets the deadline of a key, after its value.
    ///
    /// @param millis milliseconds since 1970; 0 for none
    private static void putDeadline(Request request, Copy.Cells cells, KeyRows key, long millis) {
        if (millis == 0) {
            request.at.edits().remove(cells, key.deadline());
        } else {
            byte[] deadline = Deadline.encode(millis, cells.get(key.string()));
            request.at.edits().put(cells, key.deadline(), deadline, 0);
        }
    }

    private void add(Request request) {
        KeyRows key = keysOf(request).getFirst();
        SortedSet<RowKey> rows = stringRows(List.of(key));
        request.refreshRows(
                rows,
                () -> request.write(
                        cells -> {
                            cells.require(rows);
                            KeyState state = stringIn(cells, key, request.at.now());
                            return state == null
                                    ? Optional.<Reply>empty()
                                    : Optional.of(add(request, cells, key, treeOf(state)));
                        },
                        reply -> reply.ifPresentOrElse(request::answer, () -> addAnew(request, key))));
    }

    /// The state of a key that has a string, and no deadline that has passed; null if more rows must be looked at.
    private static @Nullable KeyState stringIn(Copy.Cells cells, KeyRows key, long now) {
        SortedMap<RowKey, Cell> rows = new TreeMap<>();
        for (RowKey row : List.of(key.deadline(), key.string())) {
            Cell cell = cells.get(row);
            if (cell != null) rows.put(row, cell);
        }
        KeyState state = KeyState.of(key, rows, now);
        return state.string() == null || state.deadline().isPast(now) ? null : state;
    }

    private static SortedMap<byte[], KeyState> treeOf(KeyState state) {
        SortedMap<byte[], KeyState> states = new TreeMap<>(Arrays::compareUnsigned);
        states.put(state.rows().key, state);
        return states;
    }

    private Reply add(Request request, Copy.Cells cells, KeyRows key, SortedMap<byte[], KeyState> states) {
        Trial.Outcome outcome = trial(request, states);
        for (Trial.Change change : outcome.changes()) {
            Head head = change.head().orElseThrow();
            if (!add(request, cells, key.string(), head.value())) {
                putDeadline(request, cells, key, Trial.deadlineOf(head));
            }
        }
        return outcome.reply();
    }

    /// Adds to a key that has no string, or rows that its deadline hides.
    private void addAnew(Request request, KeyRows key) {
        List<KeyRows> keys = List.of(key);
        writeUnexpired(request, key, rangesOf(keys), cells -> add(request, cells, key, states(request, keys, cells)));
    }

    /// Adds so much to a cell that it shows a number. What others add meanwhile counts, too.
    ///
    /// @param wanted as the cell will show it
    /// @return false if the number is too large to be added up, or no decimal one: then it was set
    static boolean add(Request request, Copy.Cells cells, RowKey row, byte[] wanted) {
        BigDecimal sum = Shown.number(wanted);
        BigDecimal known =
                cells.get(row) instanceof Dotted cell && !cell.isRemoved() ? Shown.exact(cell) : BigDecimal.ZERO;
        if (sum != null && known != null) {
            try {
                request.at.edits().add(cells, row, sum.subtract(known));
                return true;
            } catch (LimitException tooManyDigits) {
                // The new number replaces the increments that it includes.
            }
        }
        request.at.edits().put(cells, row, wanted, 0);
        return false;
    }

    private void delete(Request request) {
        exactStates(request, states -> {
            List<KeyRows> there = new ArrayList<>();
            for (KeyState state : states.values()) if (state.type() != 0) there.add(state.rows());
            Clearing.of(request, there, Clearing.What.ALL, () -> request.answer(Reply.integer(there.size())));
        });
    }

    private void expire(Request request) {
        trial.checked(request);
        request.refuseConditions();
        exactStates(request, states -> {
            Trial.Outcome outcome = trial(request, states);
            List<Trial.Change> changes = outcome.changes();
            if (changes.isEmpty()) {
                request.answer(outcome.reply());
                return;
            }
            var key = new KeyRows(changes.getFirst().key());
            Optional<Head> head = changes.getFirst().head();
            if (head.isEmpty()) {
                Clearing.of(request, List.of(key), Clearing.What.ALL, () -> request.answer(outcome.reply()));
                return;
            }
            request.write(cells -> {
                putDeadline(request, cells, key, Trial.deadlineOf(head.get()));
                return outcome.reply();
            });
        });
    }
}
