package io.quorate.spark.feed;

import io.quorate.client.ChangeQuery;
import io.quorate.client.QuorateClient;
import io.quorate.spark.store.Options;
import java.io.Serializable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The options of a `readStream` (docs/guides/changes.md).
///
/// @param store the cluster and the keys
/// @param start a cursor, `OLDEST` or `NOW`
/// @param eventsMax 0 for no limit
/// @param taskCount 0 to leave it to the connector
record FeedOptions(Options store, String start, long eventsMax, int taskCount) implements Serializable {
    private static final List<String> OWN = List.of("starting-cursor", "max-events-per-trigger", "tasks");

    /// Reads options whose names are in lower case.
    ///
    /// @throws IllegalArgumentException if an option is unknown, malformed or missing
    static FeedOptions of(Map<String, String> given) {
        List<String> known =
                Stream.concat(Options.OF_STORE.stream(), OWN.stream()).toList();
        for (String name : given.keySet()) {
            if (!known.contains(name) && !Options.OF_SPARK.contains(name))
                throw new IllegalArgumentException(
                        "unknown option '" + name + "' of readStream (known: " + String.join(", ", known) + ")");
        }
        Map<String, String> others = new HashMap<>(given);
        others.keySet().removeAll(OWN);
        return new FeedOptions(
                Options.of(others),
                given.getOrDefault("starting-cursor", ChangeQuery.OLDEST),
                number(given, "max-events-per-trigger", Integer.MAX_VALUE),
                (int) number(given, "tasks", ChangeQuery.SLOTS));
    }

    private static long number(Map<String, String> given, String name, long max) {
        String text = given.get(name);
        if (text == null) return 0;
        if (text.matches("[1-9]\\d{0,9}") && Long.parseLong(text) <= max) return Long.parseLong(text);
        throw new IllegalArgumentException(name + ": '" + text + "' (must be from 1 to " + max + ")");
    }

    /// All changes of the keys.
    ///
    /// @throws IllegalArgumentException if they may lie in several tables
    ChangeQuery query(QuorateClient client) {
        List<String> tables = store.keys().among(client.tables().list());
        if (tables.size() == 1)
            return ChangeQuery.of(tables.get(0)).matching(store.keys().pattern());
        throw new IllegalArgumentException(store.keys() + " may lie in the tables " + String.join(", ", tables)
                + ", and a stream reads one: give the option 'table', or a pattern with its prefix");
    }
}
