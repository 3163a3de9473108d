package io.quorate.core.leaderless;

import io.quorate.core.bulk.KeyMatcher;
import io.quorate.core.bulk.PageRequest;
import io.quorate.core.bulk.PageWriter;
import io.quorate.core.bulk.Pairs;
import io.quorate.core.command.catalog.DataCommands;
import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Dotted;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.quorum.Found;
import io.quorate.core.store.Head;
import io.quorate.core.store.RowKey;
import io.quorate.core.wire.ByteSink;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// `BULK READ` on a table without leaders: one page of keys with their content.
///
/// A page ends between two keys. A key with more rows than a page is returned without its content.
final class CellPages {
    /// Most rows of a page, as for `SCAN`.
    private static final int ROWS_MAX = 500;

    private static final int USUAL_BYTES = 256;

    private final Request request;
    private final PageRequest asked;
    private final KeyMatcher matcher;
    private final PageWriter writer;
    private final RowKey end;
    private final int keyCountMax;

    /// Null where values merge by type, and a key has many rows.
    private final @Nullable OneCell strings;

    /// The key whose rows are being read; null between keys.
    private @Nullable KeyRows key;

    private Deadline deadline = Deadline.NONE;

    /// The type of the key's first value; 0 while none is found.
    private int type;

    private final ByteSink fields = new ByteSink(USUAL_BYTES);
    private int fieldCount;
    private int keyCount;

    /// The cursor must lie behind this row.
    private RowKey done;

    private CellPages(Request request, PageRequest asked, @Nullable OneCell strings) {
        this.request = request;
        this.asked = asked;
        this.strings = strings;
        matcher = new KeyMatcher(asked, List.of());
        writer = new PageWriter(asked, USUAL_BYTES);
        end = CellRow.startOf(asked.lastSlot() + 1);
        keyCountMax = request.at.keysOfPage(asked.count());
        done = asked.from(CellRow.startOf(asked.firstSlot()), end);
    }

    /// @param strings null where values merge by type
    static void read(Request request, @Nullable OneCell strings) {
        PageRequest asked = PageRequest.of(request.arguments);
        if (asked.isEnd()) {
            request.answer(PageWriter.confirmed());
            return;
        }
        var pages = new CellPages(request, asked, strings);
        pages.readFrom(pages.done);
    }

    private void readFrom(RowKey from) {
        int rowCountMax = strings == null ? ROWS_MAX : Math.min(ROWS_MAX, keyCountMax);
        request.read(new Range(from, end, rowCountMax), this::take);
    }

    private void take(Found page) {
        for (Map.Entry<RowKey, Cell> row : page.rows().entrySet()) {
            KeyRows its = key;
            if (its == null || !its.has(row.getKey())) {
                endKey();
                if (writer.isFull() || keyCount == keyCountMax) {
                    answer(Optional.of(row.getKey()));
                    return;
                }
                its = beginKey(row.getKey());
            }
            if (strings == null) takeMerged(its, row.getKey(), row.getValue());
            else takeString(its, strings.values(row.getValue(), request.at.now()));
        }
        KeyRows last = key;
        if (strings != null
                || last == null
                || page.end().isEmpty()
                || !last.has(page.end().get())) {
            endKey();
            answerBehind(last, page.end());
        } else if (type == Head.STRING) {
            answerBehind(last, Optional.of(last.end()));
        } else if (keyCount > 1) {
            answer(Optional.of(last.deadline()));
        } else if (type != 0) {
            if (isSelected(last)) writer.alone(last.key, 0, DataCommands.TYPES.nameOf(type), 0);
            answerBehind(last, Optional.of(last.end()));
        } else {
            request.at.later(() -> readFrom(page.end().get())); // all elements so far are removed
        }
    }

    private KeyRows beginKey(RowKey row) {
        var its = new KeyRows(CellRow.keyOf(row));
        key = its;
        keyCount++;
        deadline = Deadline.NONE;
        type = 0;
        fields.truncate(0);
        fieldCount = 0;
        return its;
    }

    private void takeString(KeyRows its, List<Head> values) {
        if (values.isEmpty() || !isSelected(its)) return;
        if (values.size() == 1) writer.string(its.key, 0, values.getFirst());
        else writer.alone(its.key, 0, "siblings", 0);
    }

    private void takeMerged(KeyRows its, RowKey row, Cell cell) {
        int ofRow = its.typeOf(row);
        if (ofRow == 0) deadline = Deadline.of(cell);
        if (ofRow == 0 || type != 0 && type != ofRow) return;
        if (!(cell instanceof Dotted dotted) || !KeyState.isThere(its, row, cell, deadline, request.at.now())) return;
        type = ofRow;
        if (type == Head.STRING) takeString(its, List.of(Head.string(Shown.text(dotted))));
        if (type != Head.HASH) return;
        fields.putSized(its.nameOf(row));
        fields.putSized(Shown.text(dotted));
        fieldCount++;
    }

    /// Adds a collection whose rows are all read. Strings are added at once.
    private void endKey() {
        KeyRows its = key;
        key = null;
        if (its != null) done = its.deadline();
        if (its == null || type == 0 || type == Head.STRING || !isSelected(its)) return;
        var pairs = new Pairs(fields.array(), 0, fieldCount);
        if (type != Head.HASH) writer.alone(its.key, 0, DataCommands.TYPES.nameOf(type), 0);
        else if (asked.admits(pairs)) writer.hash(its.key, 0, pairs);
    }

    private boolean isSelected(KeyRows its) {
        return matcher.matches(its.key, 0);
    }

    /// Ends the page behind a key. If the cursor would name that key, and the key is not selected, the page ends at the
    /// next one.
    private void answerBehind(@Nullable KeyRows last, Optional<RowKey> next) {
        key = null;
        if (last != null) done = last.deadline();
        if (last != null
                && !isSelected(last)
                && next.filter(row -> row.compareTo(last.end()) <= 0).isPresent())
            request.at.later(() -> readFrom(last.end()));
        else answer(next);
    }

    private void answer(Optional<RowKey> next) {
        Optional<RowKey> within =
                next.filter(row -> row.compareTo(end) < 0).map(row -> PageWriter.withoutKey(row, done));
        request.answer(writer.reply(within, request.at.pauseAfterPage(keyCount)));
    }
}
