package io.quorate.cli.migration;

import io.quorate.core.rdb.Form;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Copies a collection in pieces. In one request it would delay all other requests at the target, or be refused.
///
/// Until the last piece is copied, the target's key holds only a part of the collection.
final class LargeCollection {
    private static final int PIECE_BYTES = 1 << 20;
    private static final int PIECE_ELEMENTS_MAX = 1_000;
    private static final int ATTEMPTS_MAX = 10;

    private final RespClient source;
    private final Target target;
    private final String key;
    private final Form.Kind kind;

    LargeCollection(RespClient source, Target target, String key, Form.Kind kind) {
        this.source = source;
        this.target = target;
        this.key = key;
        this.kind = kind;
    }

    /// @param bytes approximate size
    /// @return the reason if the target refuses it; null if it is copied
    @Nullable
    String copy(long bytes, Expiry expiry) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                String refusal = copyOnce(bytes);
                long deadline = expiry.of(key);
                if (refusal == null
                        && deadline >= 0
                        && target.ask("PEXPIREAT", key, "" + deadline) instanceof RespClient.Refused(String why))
                    refusal = why;
                if (refusal != null || deadline == Expiry.GONE) target.ask("DEL", key);
                return refusal;
            } catch (Target.BrokenOffException broken) {
                if (attempt == ATTEMPTS_MAX) throw new MigrationException(target + ": " + broken.getMessage(), broken);
                Target.pause();
            }
        }
    }

    /// The digest of a collection and its deadlines at the target, read in pieces. Comparable only with its like.
    ///
    /// @param bytes approximate size
    static long digest(Target target, String key, long bytes) throws IOException {
        String type = String.valueOf(target.ask("TYPE", key));
        String scan = Map.of("hash", "HSCAN", "set", "SSCAN", "zset", "ZSCAN").get(type);
        var elements = new Digest().add(type).add("" + target.ask("PEXPIRETIME", key));
        var deadlines = new Digest();
        String length = Map.of("hash", "HLEN", "set", "SCARD", "zset", "ZCARD").getOrDefault(type, "LLEN");
        int piece = pieceOf(target.ask(length, key) instanceof Long count ? count : 1, bytes);
        if (scan == null) {
            for (long from = 0; ; from += piece) {
                Object range = target.ask("LRANGE", key, "" + from, "" + (from + piece - 1));
                if (!(range instanceof List<?> some) || some.isEmpty()) return elements.take();
                some.forEach(element -> elements.add((String) element));
            }
        }
        String cursor = "0";
        do {
            if (!(target.ask(scan, key, cursor, "COUNT", "" + piece) instanceof List<?> page)) {
                return elements.add(Digest.of("" + target.ask("DUMP", key))).take(); // the table has no such scan
            }
            cursor = (String) page.getFirst();
            List<?> found = (List<?>) page.getLast();
            found.forEach(element -> elements.add((String) element));
            boolean hasFields = type.equals("hash") && !found.isEmpty();
            if (hasFields && target.ask(ofFields("HPEXPIRETIME", key, "", fieldsOf(found))) instanceof List<?> times) {
                times.forEach(time -> deadlines.add((Long) time));
            }
        } while (!cursor.equals("0"));
        return elements.add(deadlines.take()).take();
    }

    /// The number of elements in a piece.
    private static int pieceOf(long count, long bytes) {
        return Math.clamp(count * PIECE_BYTES / Math.max(1, bytes), 1, PIECE_ELEMENTS_MAX);
    }

    private static List<String> fieldsOf(List<?> fieldsAndValues) {
        List<String> fields = new ArrayList<>();
        for (int i = 0; i + 1 < fieldsAndValues.size(); i += 2) fields.add((String) fieldsAndValues.get(i));
        return fields;
    }

    private @Nullable String copyOnce(long bytes) throws IOException {
        target.ask("DEL", key);
        long count = source.ask(
                                switch (kind) {
                                    case LIST -> "LLEN";
                                    case SET -> "SCARD";
                                    case HASH -> "HLEN";
                                    default -> "ZCARD";
                                },
                                key)
                        instanceof Long counted
                ? Math.max(1, counted)
                : 1;
        int piece = pieceOf(count, bytes);
        return kind == Form.Kind.LIST ? copyList(piece) : copyNamed(piece);
    }

    /// Asks the source. A refusal must not look like the end of the collection.
    private @Nullable Object read(String... request) throws IOException {
        Object reply = source.ask(request);
        if (!(reply instanceof RespClient.Refused(String why)) || why.startsWith("WRONGTYPE")) return reply;
        if (request[0].equals("HPEXPIRETIME") && why.startsWith("ERR")) return reply;
        target.ask("DEL", key);
        throw new MigrationException("the source refused " + request[0] + " " + Dropped.printable(key) + ": " + why);
    }

    private @Nullable String copyList(int piece) throws IOException {
        for (long from = 0; ; from += piece) {
            Object elements = read("LRANGE", key, "" + from, "" + (from + piece - 1));
            if (!(elements instanceof List<?> some) || some.isEmpty()) return null;
            if (target.askOnce(command("RPUSH", some)) instanceof RespClient.Refused(String message)) return message;
        }
    }

    private @Nullable String copyNamed(int piece) throws IOException {
        String scan = kind == Form.Kind.HASH ? "HSCAN" : kind == Form.Kind.SET ? "SSCAN" : "ZSCAN";
        String add = kind == Form.Kind.HASH ? "HSET" : kind == Form.Kind.SET ? "SADD" : "ZADD";
        String cursor = "0";
        do {
            Object answer = read(scan, key, cursor, "COUNT", "" + piece);
            if (!(answer instanceof List<?> page)) return null; // the key has another type now: the next pass copies it
            cursor = (String) page.get(0);
            List<?> found = (List<?>) page.get(1);
            if (found.isEmpty()) continue;
            Object added = target.ask(command(add, kind == Form.Kind.SORTED_SET ? scoresFirst(found) : found));
            if (added instanceof RespClient.Refused(String message)) return message;
            String refusal = kind == Form.Kind.HASH ? copyDeadlines(found) : null;
            if (refusal != null) return refusal;
        } while (!cursor.equals("0"));
        return null;
    }

    /// Copies the deadlines of fields, which exist since Redis 7.4 and Valkey 9.
    ///
    /// @return the reason if the target refuses them; null if they are copied
    private @Nullable String copyDeadlines(List<?> fieldsAndValues) throws IOException {
        List<String> fields = fieldsOf(fieldsAndValues);
        // Older servers know neither the command nor such fields.
        if (!(read(ofFields("HPEXPIRETIME", key, "", fields)) instanceof List<?> deadlines)) return null;
        SortedMap<Long, List<String>> byDeadline = new TreeMap<>();
        for (int i = 0; i < fields.size(); i++) {
            // A field that has expired since the scan has no deadline any more; its value has to go, too.
            if (!(deadlines.get(i) instanceof Long millis) || millis == Expiry.NEVER) continue;
            byDeadline
                    .computeIfAbsent(Math.max(0, millis), _ -> new ArrayList<>())
                    .add(fields.get(i));
        }
        for (Map.Entry<Long, List<String>> some : byDeadline.entrySet()) {
            Object set = target.ask(ofFields("HPEXPIREAT", key, "" + some.getKey(), some.getValue()));
            if (set instanceof RespClient.Refused(String message)) return message;
        }
        return null;
    }

    /// @param argument in front of the fields; empty if there is none
    private static String[] ofFields(String name, String key, String argument, List<String> fields) {
        List<String> words = new ArrayList<>(List.of(name, key));
        if (!argument.isEmpty()) words.add(argument);
        words.addAll(List.of("FIELDS", "" + fields.size()));
        words.addAll(fields);
        return words.toArray(String[]::new);
    }

    private String[] command(String name, List<?> elements) {
        List<String> words = new ArrayList<>(List.of(name, key));
        for (Object element : elements) words.add((String) element);
        return words.toArray(String[]::new);
    }

    private static List<?> scoresFirst(List<?> membersAndScores) {
        List<Object> turned = new ArrayList<>(membersAndScores.size());
        for (int i = 0; i + 1 < membersAndScores.size(); i += 2) {
            turned.add(membersAndScores.get(i + 1));
            turned.add(membersAndScores.get(i));
        }
        return turned;
    }
}
