package io.quorate.verify.serializability;

import io.quorate.verify.serializability.Anomaly.Kind;
import io.quorate.verify.serializability.Dependencies.Reason;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// The versions of one key. The longest read gives their order, and every other read must be a prefix of it.
///
/// Transactions are named by their index in the history.
final class Versions {
    /// An element's origin.
    ///
    /// @param index counts the transaction's appends to this key
    private record Origin(int transaction, int index) {}

    private final String key;
    private final List<?> calls;
    private final Map<Long, Origin> origins = new LinkedHashMap<>();
    /// Number of elements that each transaction appends.
    private final Map<Integer, Integer> appendCounts = new LinkedHashMap<>();
    /// Length of the list that each reader found, without its own elements.
    private final Map<Integer, Integer> foundLengths = new LinkedHashMap<>();

    private List<Long> longest = List.of();
    private int longestReader;

    /// @param calls the history, for explanations
    Versions(String key, List<?> calls) {
        this.key = key;
        this.calls = calls;
    }

    /// Adds an append, in the order of its transaction.
    void appended(int transaction, long element) {
        int index = appendCounts.merge(transaction, 1, Integer::sum) - 1;
        if (origins.put(element, new Origin(transaction, index)) != null) {
            throw new IllegalArgumentException(
                    element + " is appended to " + key + " twice: give each its own element");
        }
    }

    /// Adds a read, after all appends.
    ///
    /// @param own the elements that the transaction has appended before the read
    Optional<Anomaly> read(int transaction, List<Long> list, List<Long> own) {
        int found = list.size() - own.size();
        if (found < 0 || !list.subList(found, list.size()).equals(own)) {
            return anomaly(Kind.INTERNAL, "does not end with the reader's own appends", transaction);
        }
        if (foundLengths.computeIfAbsent(transaction, _ -> found) != found) {
            return anomaly(Kind.INTERNAL, "changes between two reads of one transaction", transaction);
        }
        int shared = Math.min(list.size(), longest.size());
        if (!list.subList(0, shared).equals(longest.subList(0, shared))) {
            return anomaly(Kind.INCOMPATIBLE_ORDER, "is read in two orders", longestReader, transaction);
        }
        if (list.size() > longest.size()) {
            longest = list;
            longestReader = transaction;
        }
        return Optional.empty();
    }

    /// Checks the elements that were read, and marks their transactions as applied.
    Optional<Anomaly> checkElements(Dependencies dependencies) {
        Set<Long> seen = new LinkedHashSet<>();
        Map<Integer, Integer> shownCounts = new LinkedHashMap<>();
        for (long element : longest) {
            Origin origin = origins.get(element);
            if (origin == null) {
                return anomaly(Kind.ABORTED_READ, "has " + element + ", which nobody appended", longestReader);
            }
            int writer = origin.transaction();
            if (!seen.add(element)) return anomaly(Kind.DUPLICATE, "has " + element + " twice", writer, longestReader);
            if (shownCounts.merge(writer, 1, Integer::sum) != origin.index() + 1) {
                return anomaly(Kind.INTERMEDIATE_READ, "lacks an append before " + element, writer, longestReader);
            }
            dependencies.applied(writer);
        }
        for (var found : foundLengths.entrySet()) {
            if (found.getValue() == 0) continue;
            Origin last = originAt(found.getValue() - 1);
            int writer = last.transaction();
            if (writer == found.getKey()) return anomaly(Kind.INTERNAL, "shows a later append of its reader", writer);
            if (last.index() + 1 != appendCounts.getOrDefault(writer, 0)) {
                return anomaly(Kind.INTERMEDIATE_READ, "is read between two appends", writer, found.getKey());
            }
        }
        return Optional.empty();
    }

    /// Adds the dependencies that this key shows, once all applied transactions are known.
    void addOrder(Dependencies dependencies) {
        for (int i = 1; i < longest.size(); i++) dependencies.add(writerAt(i - 1), writerAt(i), Reason.WRITE, key);
        List<Integer> readersOfAll = new ArrayList<>();
        foundLengths.forEach((reader, length) -> {
            if (length > 0) dependencies.add(writerAt(length - 1), reader, Reason.READ, key);
            if (length < longest.size()) dependencies.add(reader, writerAt(length), Reason.MISS, key);
            else readersOfAll.add(reader);
        });
        addUnread(dependencies, readersOfAll);
    }

    /// Orders the appends that no read shows: behind everything that was read, in an unknown order.
    private void addUnread(Dependencies dependencies, List<Integer> readersOfAll) {
        Set<Long> shown = new LinkedHashSet<>(longest);
        Set<Integer> writers = new LinkedHashSet<>();
        origins.forEach((element, origin) -> {
            if (!shown.contains(element) && dependencies.isApplied(origin.transaction())) {
                writers.add(origin.transaction());
            }
        });
        // A junction spares an edge for each pair. It would lead a reader that also writes back to itself, so such a
        // reader gets its own edges. Two of them form a cycle already.
        int junction = dependencies.junction();
        List<Integer> both =
                readersOfAll.stream().filter(writers::contains).limit(2).toList();
        for (int reader : readersOfAll) {
            if (!writers.contains(reader)) dependencies.add(reader, junction, Reason.MISS, key);
        }
        for (int writer : writers) {
            dependencies.add(junction, writer, Reason.MISS, key);
            for (int reader : both) dependencies.add(reader, writer, Reason.MISS, key);
            if (!longest.isEmpty()) dependencies.add(writerAt(longest.size() - 1), writer, Reason.WRITE, key);
        }
    }

    private Origin originAt(int place) {
        return Objects.requireNonNull(origins.get(longest.get(place)));
    }

    private int writerAt(int place) {
        return originAt(place).transaction();
    }

    private Optional<Anomaly> anomaly(Kind kind, String claim, int... transactions) {
        var text = new StringBuilder("key " + key + " " + claim);
        for (int transaction : transactions) text.append("\n  ").append(calls.get(transaction));
        return Optional.of(new Anomaly(kind, text.toString()));
    }
}
