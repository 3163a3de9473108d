package io.quorate.cli.migration;

import io.quorate.core.collection.StreamId;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads a collection that is too large for one reply.
///
/// @param type as `TYPE` names it
record Paging(Asker server, String key, String type) {
    private static final int ELEMENTS = 256;

    interface Asker {
        @Nullable
        Object ask(String... request) throws IOException;
    }

    /// Takes elements as the server lists them: values behind fields, scores behind members, entries as lists.
    interface Reader {
        void take(List<?> page) throws IOException;
    }

    /// True if the type is a collection.
    boolean hasPages() {
        return Set.of("list", "set", "zset", "hash", "stream").contains(type);
    }

    void forEach(Reader reader) throws IOException {
        String count = Integer.toString(ELEMENTS);
        if (type.equals("list") || type.equals("stream")) {
            String next = "-";
            for (long from = 0; ; from += ELEMENTS) {
                List<?> page = type.equals("list")
                        ? list("LRANGE", key, "" + from, "" + (from + ELEMENTS - 1))
                        : list("XRANGE", key, next, "+", "COUNT", count);
                if (!page.isEmpty()) reader.take(page);
                if (page.size() < ELEMENTS) return;
                if (page.getLast() instanceof List<?> entry)
                    next = idOf(entry.getFirst()).next().toString();
            }
        }
        String cursor = "0";
        do {
            List<?> page = list(type.substring(0, 1).toUpperCase(Locale.ROOT) + "SCAN", key, cursor, "COUNT", count);
            cursor = (String) page.getFirst();
            if (page.getLast() instanceof List<?> elements && !elements.isEmpty()) reader.take(elements);
        } while (!cursor.equals("0"));
    }

    /// The deadlines of the fields of a hash's page; -1 for each that has none.
    List<Long> deadlines(List<?> page) throws IOException {
        List<String> words = new ArrayList<>(List.of("HPEXPIRETIME", key, "FIELDS", "" + page.size() / 2));
        for (int i = 0; i < page.size(); i += 2) words.add((String) page.get(i));
        return server.ask(words.toArray(String[]::new)) instanceof List<?> all
                ? all.stream().map(Long.class::cast).toList()
                : Collections.nCopies(page.size() / 2, Expiry.NEVER);
    }

    List<?> list(String... request) throws IOException {
        Object reply = server.ask(request);
        if (reply instanceof List<?> list) return list;
        throw new MigrationException(request[0] + " " + Dropped.printable(key) + " was refused: "
                + (reply instanceof RespClient.Refused(String why) ? why : reply));
    }

    static StreamId idOf(@Nullable Object text) {
        String[] parts = String.valueOf(text).split("-", 2);
        return new StreamId(Long.parseUnsignedLong(parts[0]), Long.parseUnsignedLong(parts[1]));
    }
}
