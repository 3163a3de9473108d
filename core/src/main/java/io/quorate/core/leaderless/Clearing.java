package io.quorate.core.leaderless;

import io.quorate.core.merge.Cell;
import io.quorate.core.quorum.Copy;
import io.quorate.core.store.Head;
import io.quorate.core.store.RowKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/// Removes keys, or what a passed deadline hides of them, where values merge by type: some rows in each write, because
/// every element is removed by itself. What others write meanwhile survives.
record Clearing(Request request, List<KeyRows> keys, Clearing.What what, Runnable then) {
    /// Most rows of one write.
    private static final int ROWS_MAX = 500;
    /// Most keys of one write.
    private static final int KEYS_MAX = 64;

    /// The rows to remove.
    enum What {
        /// Everything.
        ALL,
        /// Everything but the string and the deadline.
        ELEMENTS,
        /// Everything that the deadline hides.
        EXPIRED
    }

    /// @param key index of the next key
    /// @param from its next row; empty at its beginning
    private record Place(int key, Optional<RowKey> from) {}

    /// Clears keys in as many writes as are needed.
    static void of(Request request, List<KeyRows> keys, What what, Runnable then) {
        new Clearing(request, keys, what, then).next(new Place(0, Optional.empty()));
    }

    /// Clears a key inside a write, if it has few rows.
    ///
    /// @return false if it has more; nothing is changed then
    static boolean within(Request request, Copy.Cells cells, KeyRows key, What what) {
        if (what == What.EXPIRED) {
            // The write needs the key's first rows anyway, and to read them together is cheaper.
            Range first = KeyState.range(key);
            Cell deadline =
                    cells.page(first.from(), first.to(), first.rowsMax()).get(key.deadline());
            if (!Deadline.of(deadline).isPast(request.at.now())) return true;
        }
        RowKey start = key.start(what == What.ELEMENTS ? Head.STRING + 1 : Head.STRING);
        SortedMap<RowKey, Cell> rows = cells.page(start, key.end(), ROWS_MAX);
        if (rows.size() == ROWS_MAX) return false;
        remove(request, cells, key, rows, what);
        if (what != What.ELEMENTS) request.at.edits().remove(cells, key.deadline());
        return true;
    }

    private static void remove(
            Request request, Copy.Cells cells, KeyRows key, SortedMap<RowKey, Cell> rows, What what) {
        long now = request.at.now();
        Deadline deadline = Deadline.of(cells.get(key.deadline()));
        for (Map.Entry<RowKey, Cell> row : rows.entrySet()) {
            boolean isThere = KeyState.isThere(key, row.getKey(), row.getValue(), deadline, now);
            if (what == What.EXPIRED && isThere) continue;
            request.at.edits().remove(cells, row.getKey());
        }
    }

    private void next(Place place) {
        if (place.key() == keys.size()) {
            then.run();
            return;
        }
        List<Range> ranges = new ArrayList<>();
        for (int i = place.key(); i < Math.min(keys.size(), place.key() + KEYS_MAX); i++) {
            ranges.add(new Range(
                    i == place.key() ? start(place) : startOf(keys.get(i)),
                    keys.get(i).end(),
                    ROWS_MAX));
        }
        request.refresh(
                ranges,
                () -> request.write(cells -> clear(cells, place), done -> {
                    if (what != What.EXPIRED) request.hasWritten();
                    request.at.later(() -> next(done));
                }));
    }

    private RowKey startOf(KeyRows key) {
        return key.start(what == What.ELEMENTS ? Head.STRING + 1 : Head.STRING);
    }

    private RowKey start(Place place) {
        return place.from().orElseGet(() -> startOf(keys.get(place.key())));
    }

    private Place clear(Copy.Cells cells, Place begin) {
        int left = ROWS_MAX;
        Place place = begin;
        int end = Math.min(keys.size(), begin.key() + KEYS_MAX);
        while (left > 0 && place.key() < end) {
            KeyRows key = keys.get(place.key());
            SortedMap<RowKey, Cell> rows = cells.page(start(place), key.end(), left);
            remove(request, cells, key, rows, what);
            if (rows.size() == left) return new Place(place.key(), Optional.of(Range.after(rows.lastKey())));
            left -= rows.size();
            // Last, because elements past the deadline would be there again without it.
            if (what != What.ELEMENTS) request.at.edits().remove(cells, key.deadline());
            place = new Place(place.key() + 1, Optional.empty());
        }
        return place;
    }
}
