package io.quorate.core.leaderless;

import io.quorate.core.command.Execution;
import io.quorate.core.command.Glob;
import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.Reply;
import io.quorate.core.command.catalog.DataCommands;
import io.quorate.core.command.element.ElementCursor;
import io.quorate.core.command.keyspace.ScanRequest;
import io.quorate.core.merge.Cell;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.quorum.Copy;
import io.quorate.core.quorum.Found;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Commands on all keys of a partition.
///
/// Cursors are places in the order of keys, as nodes send them to each other.
///
/// @param strings null where values merge by type, and a key has many rows
record AllKeys(Trial trial, @Nullable OneCell strings) {
    private static final int ROWS_MAX = 500;
    private static final RowKey START = CellRow.at(0);
    private static final RowKey END = RowKey.startOf(CellRow.SPACE + 1);

    void addTo(Map<Way, LeaderlessCommands.Body> bodies) {
        bodies.put(Way.COUNT_KEYS, this::count);
        bodies.put(Way.SCAN_KEYS, this::scan);
        bodies.put(Way.PAGE, request -> CellPages.read(request, strings));
        bodies.put(Way.LIST_KEYS, this::list);
        bodies.put(Way.PICK_KEY, this::pick);
        bodies.put(Way.FLUSH, this::clear);
    }

    // ---- The search ----

    private interface Each {
        /// @param type such as [Head#SET]
        /// @return false if no more keys are needed
        boolean key(byte[] key, int type, long place);
    }

    /// Finds the keys that exist, in order. Of a large collection it reads the first elements only.
    private void search(Request request, RowKey from, Each each, Runnable end) {
        search(request, new KeyFinder(strings), from, each, end);
    }

    private static void search(Request request, KeyFinder finder, RowKey from, Each each, Runnable end) {
        request.read(new Range(from, END, ROWS_MAX), page -> {
            for (Map.Entry<RowKey, Cell> row : page.rows().entrySet()) {
                int type = finder.take(row.getKey(), row.getValue(), request.at.now());
                if (type == 0 || each.key(CellRow.keyOf(row.getKey()), type, CellRow.placeOf(row.getKey()))) continue;
                end.run();
                return;
            }
            if (page.end().isEmpty()) {
                end.run();
            } else {
                RowKey next = finder.skipFrom(page.end().get());
                request.at.later(() -> search(request, finder, next, each, end));
            }
        });
    }

    // ---- Commands ----

    private void count(Request request) {
        long[] count = {0};
        Each each = (key, type, place) -> {
            count[0]++;
            return true;
        };
        search(request, START, each, () -> request.answer(Reply.integer(count[0])));
    }

    private void scan(Request request) {
        ScanRequest asked = ScanRequest.of(trial.arguments(request), true, DataCommands.TYPES);
        if (asked.from() >= Key.PLACES) {
            request.answer(ElementCursor.nothing());
            return;
        }
        List<byte[]> found = new ArrayList<>();
        int[] count = {0};
        long[] last = {asked.from()};
        long[] next = {0};
        Each each = (key, type, place) -> {
            // Keys that share a place are returned together: a cursor cannot point between them.
            if (count[0] >= asked.count() && place > last[0]) {
                next[0] = place;
                return false;
            }
            count[0]++;
            last[0] = place;
            if (asked.filter().admits(key, 0, type)) found.add(key);
            return true;
        };
        search(request, CellRow.at(asked.from()), each, () -> request.answer(ElementCursor.reply(next[0], found)));
    }

    private void list(Request request) {
        var glob = new Glob(request.arguments[1]);
        boolean isAll = Execution.says(request.arguments[1], "*");
        List<Reply> found = new ArrayList<>();
        long[] bytes = {0};
        Each each = (key, type, place) -> {
            if (!isAll && !glob.matches(key, 0, key.length)) return true;
            found.add(Reply.bulk(key));
            bytes[0] += key.length;
            trial.requireReadable(bytes[0]);
            return true;
        };
        search(request, START, each, () -> request.answer(Reply.array(found)));
    }

    private void pick(Request request) {
        long place = Long.remainderUnsigned(trial.arguments(request).random(), Key.PLACES);
        first(request, CellRow.at(place), behind -> {
            if (behind != null) request.answer(Reply.bulk(behind));
            else first(request, START, any -> request.answer(any == null ? Reply.NULL : Reply.bulk(any)));
        });
    }

    private void first(Request request, RowKey from, Consumer<byte @Nullable []> next) {
        byte[][] found = new byte[1][];
        Each each = (key, type, place) -> {
            found[0] = key;
            return false;
        };
        search(request, from, each, () -> next.accept(found[0]));
    }

    private void clear(Request request) {
        trial.checked(request);
        clear(request, START);
    }

    private void clear(Request request, RowKey from) {
        var range = new Range(from, END, ROWS_MAX);
        request.refresh(
                List.of(range),
                () -> request.write(cells -> clear(request, cells, range), next -> {
                    request.hasWritten();
                    if (next.isEmpty()) request.answer(Reply.OK);
                    else request.at.later(() -> clear(request, next.get()));
                }));
    }

    private Optional<RowKey> clear(Request request, Copy.Cells cells, Range range) {
        Found part = cells.part(range.from(), range.to(), range.rowsMax());
        part.rows().forEach((row, cell) -> {
            if (cell.isRemoved()) return;
            if (strings != null) strings.delete(request.at.edits(), cells, row);
            else request.at.edits().remove(cells, row);
        });
        return part.end();
    }

    // ---- Deadlines ----

    /// Removes the elements of some keys whose deadlines have passed, where values merge by type.
    ///
    /// @param next takes the row to continue with; empty at the end
    static void expire(Request request, Optional<RowKey> from, Consumer<Optional<RowKey>> next) {
        request.read(new Range(from.orElse(START), END, ROWS_MAX), page -> {
            List<KeyRows> past = new ArrayList<>();
            KeyRows last = null;
            for (Map.Entry<RowKey, Cell> row : page.rows().entrySet()) {
                if (last != null && last.has(row.getKey())) continue;
                last = new KeyRows(CellRow.keyOf(row.getKey()));
                boolean isDeadline = last.typeOf(row.getKey()) == 0;
                if (isDeadline && Deadline.of(row.getValue()).isPast(request.at.now())) past.add(last);
            }
            Optional<RowKey> rest = last == null || page.end().isEmpty() ? Optional.empty() : Optional.of(last.end());
            Clearing.of(request, past, Clearing.What.EXPIRED, () -> next.accept(rest));
        });
    }
}
