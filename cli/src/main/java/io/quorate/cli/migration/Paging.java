package io.quorate.cli.migration;

import io.quorate.core.collection.StreamEntry;
import io.quorate.core.collection.StreamId;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads a collection that is too large for one reply.
///
/// @param type as `TYPE` names it
/// @param elements the number of elements in a page
record Paging(Asker server, String key, String type, int elements) {
    private static final int ELEMENTS_MAX = 1_000;
    private static final int ELEMENTS_USUAL = 256;
    private static final int PAGE_BYTES = 1 << 20;
    private static final String PENDING_AT_ONCE = "1000";
    private static final Map<String, String> LENGTHS =
            Map.of("list", "LLEN", "set", "SCARD", "zset", "ZCARD", "hash", "HLEN", "stream", "XLEN");

    Paging(Asker server, String key, String type) {
        this(server, key, type, ELEMENTS_USUAL);
    }

    /// Asks for a key's type and size, and chooses pages of about a megabyte.
    static Paging of(Asker server, String key) throws IOException {
        String type = String.valueOf(server.ask("TYPE", key));
        String length = LENGTHS.get(type);
        if (length != null
                && server.ask(length, key) instanceof Long count
                && server.ask("MEMORY", "USAGE", key) instanceof Long bytes)
            return new Paging(server, key, type, Math.clamp(count * PAGE_BYTES / Math.max(1, bytes), 1, ELEMENTS_MAX));
        return new Paging(server, key, type);
    }

    /// The server has answered a request for a page with an error.
    static final class RefusedException extends MigrationException {
        private static final long serialVersionUID = 1;

        private RefusedException(String why) {
            super(why);
        }
    }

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
        return LENGTHS.containsKey(type);
    }

    void forEach(Reader reader) throws IOException {
        String count = Integer.toString(elements);
        if (type.equals("list") || type.equals("stream")) {
            String next = "-";
            for (long from = 0; ; from += elements) {
                List<?> page = type.equals("list")
                        ? list("LRANGE", key, "" + from, "" + (from + elements - 1))
                        : list("XRANGE", key, next, "+", "COUNT", count);
                if (!page.isEmpty()) reader.take(page);
                if (page.size() < elements) return;
                if (page.getLast() instanceof List<?> entry)
                    next = idOf(entry.getFirst()).next().toString();
            }
        }
        String cursor = "0";
        do {
            List<?> page = list(type.substring(0, 1).toUpperCase(Locale.ROOT) + "SCAN", key, cursor, "COUNT", count);
            cursor = (String) page.getFirst();
            if (page.getLast() instanceof List<?> found && !found.isEmpty()) reader.take(found);
        } while (!cursor.equals("0"));
    }

    /// Reads the pending entries of a stream's group, as `XPENDING` lists them.
    ///
    /// @param consumer null for those of all consumers
    void forEachPending(String group, @Nullable String consumer, Reader reader) throws IOException {
        for (String from = "-"; ; ) {
            List<?> page = consumer == null
                    ? list("XPENDING", key, group, from, "+", PENDING_AT_ONCE)
                    : list("XPENDING", key, group, from, "+", PENDING_AT_ONCE, consumer);
            if (page.isEmpty()) return;
            reader.take(page);
            from = "(" + ((List<?>) page.getLast()).getFirst();
        }
    }

    /// The deadlines of the fields of a hash's page; -1 for each that has none, and 1 for one that has expired
    /// since.
    List<Long> deadlines(List<?> page) throws IOException {
        List<String> words = new ArrayList<>(List.of("HPEXPIRETIME", key, "FIELDS", "" + page.size() / 2));
        for (int i = 0; i < page.size(); i += 2) words.add((String) page.get(i));
        Object reply = server.ask(words.toArray(String[]::new));
        // Older servers, and some tables, know neither the command nor such fields.
        if (reply instanceof RespClient.Refused(String why) && why.startsWith("ERR"))
            return Collections.nCopies(page.size() / 2, Expiry.NEVER);
        return listOf(reply, "HPEXPIRETIME").stream()
                .map(millis -> millis.equals(Expiry.GONE) ? Long.valueOf(1) : (Long) millis)
                .toList();
    }

    List<?> list(String... request) throws IOException {
        return listOf(server.ask(request), request[0]);
    }

    private List<?> listOf(@Nullable Object reply, String command) throws MigrationException {
        if (reply instanceof List<?> list) return list;
        throw new RefusedException(command + " " + Dropped.printable(key) + " was refused: "
                + (reply instanceof RespClient.Refused(String why) ? why : reply));
    }

    /// An element of a stream's page.
    static StreamEntry entryOf(List<?> entry) {
        List<?> fields = (List<?>) entry.getLast();
        return new StreamEntry(
                idOf(entry.getFirst()), fields.stream().map(Export::bytes).toList());
    }

    static StreamId idOf(@Nullable Object text) {
        String[] parts = String.valueOf(text).split("-", 2);
        return new StreamId(Long.parseUnsignedLong(parts[0]), Long.parseUnsignedLong(parts[1]));
    }
}
