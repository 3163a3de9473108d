package io.quorate.core.collection;

import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.RowReader;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The rows of one generation, as a transaction sees and changes them.
///
/// @param generation [Head#NO_GENERATION] for a collection without rows
record ElementRows(Transaction transaction, Key key, long generation) {
    private static final byte[] NO_BYTES = new byte[0];

    /// Memory of a cached element beside its name and value, roughly.
    private static final int CACHED_ROW_BYTES = 36;

    /// The rows of a key's value.
    ///
    /// @param stored null if the key does not exist
    static ElementRows of(Transaction transaction, Key key, @Nullable Head stored) {
        return stored == null
                ? new ElementRows(transaction, key, Head.NO_GENERATION)
                : new ElementRows(transaction, key.holding(stored), stored.generation());
    }

    /// A head of this generation, with the [home][Head#home()] of these rows added.
    Head named(Head head) {
        return key.valueFor(key, head);
    }

    /// The value of an element; null if there is no such element.
    byte @Nullable [] get(byte[] element) {
        return transaction.row(key.element(generation, element)).orElse(null);
    }

    /// The values of some elements, null for each that does not exist. Missing rows are fetched together.
    byte[] @Nullable [] getAll(List<byte[]> elements) {
        return transaction.rows(of(elements));
    }

    /// The rows of some elements, which need not exist.
    List<RowKey> of(List<byte[]> elements) {
        List<RowKey> rows = new ArrayList<>(elements.size());
        for (byte[] element : elements) rows.add(key.element(generation, element));
        return rows;
    }

    void put(byte[] element, byte[] value) {
        transaction.putElement(key.element(generation, element), value);
    }

    void remove(byte[] element) {
        transaction.deleteRow(key.element(generation, element));
    }

    /// Removes a range of elements at once. The transaction must not read the generation afterwards.
    void remove(byte[] from, byte[] to) {
        transaction.deleteElements(key.element(generation, from), key.element(generation, to));
    }

    /// True until the sweep has dealt with what was [buried][#bury] from an element on.
    boolean isBuried(byte[] from) {
        return transaction.row(key.buried(generation, from)).isPresent();
    }

    /// Removes a range of elements, whose rows are deleted later. No element must ever be put into that range again.
    ///
    /// @param from the first element
    /// @param to behind the last element
    void bury(byte[] from, byte[] to) {
        transaction.putRow(key.buried(generation, from), to);
    }

    /// Makes sure that several elements are in memory; missing rows are fetched together.
    void require(List<byte[]> elements) {
        transaction.requireRows(of(elements));
    }

    /// The first elements of a range.
    ///
    /// @param from the lowest possible element
    /// @param to behind the highest possible element; empty for the end of the generation
    /// @param countMax most elements returned, at least 1
    List<Element> range(byte[] from, byte[] to, int countMax) {
        return range(from, to, countMax, ElementRows::element);
    }

    /// As above, in a form that needs fewer copies. A row's key has the element from [Key#ELEMENT_PREFIX] on.
    <T> List<T> range(byte[] from, byte[] to, int countMax, RowReader<T> reader) {
        return range(from, to, countMax, from, to, reader);
    }

    /// As [#range], for elements that may have moved by the time that they are fetched.
    ///
    /// @param widerFrom at most `from`: where a fetch begins
    /// @param widerTo at least `to`
    <T> List<T> range(byte[] from, byte[] to, int countMax, byte[] widerFrom, byte[] widerTo, RowReader<T> reader) {
        RowKey start = key.element(generation, from);
        RowKey end = end(to);
        List<T> cached = transaction.readCached(start, end, 0, countMax, reader);
        if (cached != null) return cached;
        List<T> found = new ArrayList<>();
        var shown = new RowReader.Row();
        RowKey widerStart = key.element(generation, widerFrom);
        for (int rowCountMax = countMax; found.size() < countMax; ) {
            var scan = new Scan(start, end, rowCountMax, Scan.ALL);
            var wider = new Scan(widerStart, end(widerTo), Scan.wider(rowCountMax), Scan.ALL);
            Page page = transaction.read(scan, wider);
            for (Page.Row row : page.rows()) if (found.size() < countMax) found.add(reader.read(shown.at(row)));
            if (page.next().isEmpty()) break;
            start = page.next().get();
            widerStart = start;
            // Rows deleted but not yet applied to the store count towards the bound: many may lie in front of the next
            // element.
            rowCountMax = Math.max(Math.min(8 * rowCountMax, Scan.LOOKED_ROWS_MAX), countMax - found.size());
        }
        return found;
    }

    /// Some elements of a range, by their ranks in it; null unless they are cached.
    ///
    /// @param rank of the first element
    <T> @Nullable List<T> cached(byte[] from, byte[] to, long rank, int countMax, RowReader<T> reader) {
        return transaction.readCached(key.element(generation, from), end(to), rank, countMax, reader);
    }

    /// Number of elements in a range; -1 unless they are cached.
    long cachedCount(byte[] from, byte[] to) {
        return transaction.countCached(key.element(generation, from), end(to));
    }

    /// Announces that [#cached] or [#cachedCount] had no answer for a range: see [Transaction#fill].
    ///
    /// @param first no element lies between `from` and this one
    /// @param extent of the elements in the range
    void fill(byte[] from, Supplier<byte[]> first, byte[] to, Extent extent) {
        long bytes = extent.bytes() + extent.count() * CACHED_ROW_BYTES;
        transaction.fill(key.element(generation, from), () -> key.element(generation, first.get()), end(to), bytes);
    }

    /// As [#range], but only the elements of one page, whose bytes are bounded. Empty only if the range is.
    List<Element> some(byte[] from, byte[] to, int countMax) {
        RowKey end = end(to);
        RowKey start = key.element(generation, from);
        while (true) {
            var wider = new Scan(start, end, Scan.wider(countMax), Scan.ALL);
            Page page = transaction.read(new Scan(start, end, countMax, Scan.ALL), wider);
            if (!page.rows().isEmpty() || page.next().isEmpty()) {
                return page.rows().stream()
                        .limit(countMax)
                        .map(row -> element(row.key(), row.value()))
                        .toList();
            }
            start = page.next().get();
        }
    }

    /// Announces a search for the front of a queue: see [Transaction#readAhead].
    void readAhead(byte[] from, byte[] to) {
        transaction.readAhead(key.element(generation, from), end(to));
    }

    private RowKey end(byte[] to) {
        return to.length == 0 ? Key.elementsOf(key.buried(generation), true) : key.element(generation, to);
    }

    /// The first remembered element at or behind a place; null if there is none.
    @Nullable
    Element signpost(byte[] place) {
        RowKey from = key.element(generation, place);
        RowKey row = transaction.signposts().from(from);
        if (row == null || !isOurs(row)) return null;
        // A single read would put the row into the row cache, which every later write of its kind would have to update.
        List<byte[]> cached = transaction.readCached(row, new RowKey(behind(row.bytes())), 0, 1, RowReader.Row::value);
        byte[] value = cached == null ? transaction.row(row).orElse(null) : cached.isEmpty() ? null : cached.getFirst();
        if (value != null) return element(row, value);
        transaction.signposts().remove(row);
        return null;
    }

    private boolean isOurs(RowKey row) {
        return row.compareTo(end(NO_BYTES)) < 0;
    }

    /// The element that was added behind another one, which was the last then; null if it is not known.
    @Nullable
    Element successor(long stamp, byte[] element, byte[] first) {
        RowKey row = transaction.successor(stamp, key.element(generation, element), key.element(generation, first));
        byte[] value = row == null ? null : transaction.row(row).orElse(null);
        return row == null || value == null ? null : element(row, value);
    }

    /// Remembers that an element was added behind another one: see [#successor]. Called when the write has taken
    /// effect.
    ///
    /// @param stamp see [Transaction#follow]
    void follow(long stamp, byte[] last, byte[] added) {
        transaction.follow(stamp, key.element(generation, last), key.element(generation, added));
    }

    /// Remembers an element that a search has found: see [#signpost].
    void remember(byte[] element) {
        transaction.signposts().add(key.element(generation, element));
    }

    /// Forgets a remembered element.
    void forget(byte[] element) {
        transaction.signposts().remove(key.element(generation, element));
    }

    /// A remembered element from near a random place: see [#draw]; null if none is left.
    ///
    /// @param choice a random number
    @Nullable
    Element drawn(long choice) {
        List<RowKey> draws = transaction.draws().of(key.element(generation, NO_BYTES));
        while (!draws.isEmpty()) {
            int index = (int) Long.remainderUnsigned(choice, draws.size());
            RowKey row = draws.get(index);
            byte[] value = transaction.row(row).orElse(null);
            if (value != null) return element(row, value);
            draws.set(index, draws.getLast());
            draws.removeLast();
        }
        return null;
    }

    /// Remembers elements from near a random place.
    void draw(List<Element> near) {
        RowKey elements = key.element(generation, NO_BYTES);
        transaction.draws().of(elements).clear();
        for (Element element : near) transaction.draws().add(elements, key.element(generation, element.key()));
    }

    /// All elements of a range that usually has a few hundred at most.
    List<Element> few(byte[] from, byte[] to) {
        List<Element> found = new ArrayList<>();
        byte[] start = from;
        while (true) {
            List<Element> next = range(start, to, Scan.LOOKED_ROWS_MAX);
            found.addAll(next);
            if (next.size() < Scan.LOOKED_ROWS_MAX) return found;
            start = behind(next.getLast().key());
        }
    }

    /// As above, in another form.
    <T> List<T> few(byte[] from, byte[] to, RowReader<T> reader) {
        var shown = new RowReader.Row();
        List<T> all = new ArrayList<>();
        for (Element each : few(from, to)) {
            var row = new Page.Row(key.element(generation, each.key()), each.value(), each.value().length);
            all.add(reader.read(shown.at(row)));
        }
        return all;
    }

    static Element element(RowReader.Row row) {
        return new Element(row.key(Key.ELEMENT_PREFIX), row.value());
    }

    private static Element element(RowKey row, byte[] value) {
        return new Element(Arrays.copyOfRange(row.bytes(), Key.ELEMENT_PREFIX, row.bytes().length), value);
    }

    /// The next bytes in order: nothing lies between.
    static byte[] behind(byte[] bytes) {
        return Arrays.copyOf(bytes, bytes.length + 1);
    }

    /// Concatenates bytes.
    static byte[] join(byte[] first, byte[] second) {
        byte[] joined = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, joined, first.length, second.length);
        return joined;
    }
}
