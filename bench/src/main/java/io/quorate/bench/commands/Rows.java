package io.quorate.bench.commands;

import io.quorate.bench.commands.Row.Keys;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.Example;
import io.quorate.core.command.Example.Placeholder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Turns the examples of all commands into rows. The patterns here match whole examples, and say what a declaration
/// does not. A write that no pattern names gets a fresh copy of a small value, and a refilled copy of a large one.
final class Rows {
    /// The commands with keys that have no row, with the reason.
    static final Map<String, String> LEFT_OUT = Map.of(
            "after", "needs the token of an earlier reply",
            "asof", "needs the token of an earlier reply",
            "fenced", "needs the token of a lock",
            "lock", "bench cluster times locks",
            "renew", "needs the token of a lock",
            "unlock", "bench cluster times locks",
            "resolve", "needs a table without leaders",
            "siblings", "needs a table without leaders",
            "object|freq", "needs a policy of eviction by frequency");

    /// Writes that keep the size of their values, and do the same work however often they are repeated.
    private static final String STEADY = "\\w+STORE .*|(SORT|GEORADIUS\\w*|BITOP|BITFIELD|SETBIT|SETRANGE) .*"
            + "|(P?SETEX|GETSET|MSET|MSETEX|GETEX|PERSIST|RESTORE|ONCE|COUNTER|(IN|DE)CR(BY)?|HINCR\\w+|ZINCRBY) .*"
            + "|SET %string %value( XX.*)?|P?EXPIRE(AT)? %key %.*|COPY %key %key REPLACE"
            + "|HSET %hash %member %number|ZADD %zset %number %member";

    /// Writes after which a large value is gone, or much smaller.
    private static final String CONSUMING = "(DEL|UNLINK|GETDEL|RENAME|RENAMENX|MOVE|COPY|XTRIM|PFMERGE) .*"
            + "|P?EXPIRE(AT)? %key \\d|LTRIM %list 0 .*|ZREMRANGEBY(LEX|SCORE) .*|XGROUP (DESTROY|DELCONSUMER) .*"
            + "|XADD .* MAXLEN .*";

    /// Writes that succeed only on keys that do not exist.
    private static final String CREATING = "M?SETNX .*|SET .* NX .*|RESTORE .* %dump|XGROUP CREATE .* MKSTREAM";

    private Rows() {}

    /// The rows of all commands: large values first, and their reads before their writes, which leave work behind.
    ///
    /// @param large elements of a large collection
    static List<Row> of(CommandTable table, int large) {
        List<Row> rows = new ArrayList<>();
        for (Command command : table.runnable()) {
            if (command.keys().isEmpty() || LEFT_OUT.containsKey(command.name())) continue;
            for (String example :
                    command.examples().stream().map(Rows::adapted).distinct().toList()) {
                add(rows, command, example, Originals.SMALL);
                // A counter has no size, and Redis refuses the table that LCS needs for two large strings.
                if (!example.matches("LCS .*|.*%counter.*|XGROUP CREATE .* MKSTREAM"))
                    add(rows, command, example, large);
            }
        }
        rows.sort(Comparator.comparingInt((Row row) -> -row.size()).thenComparing(Row::keys));
        return rows;
    }

    private static void add(List<Row> rows, Command command, String example, int size) {
        boolean isRead = !command.mayWrite() && !example.matches("(ONCE|WITHRECEIPT) .*");
        if (size > Originals.SMALL && example.startsWith("BITOP ")) {
            // BITOP writes only what changes. So one row has new destinations, and one has a destination that is
            // edited.
            rows.add(new Row(command, example, size, Keys.FRESH, List.of()));
            rows.add(new Row(command, example, size, Keys.SHARED, writes(rows.getLast())));
            return;
        }
        rows.add(new Row(command, example, size, isRead ? Keys.ORIGINAL : keysOfWrite(example, size), List.of()));
        if (isRead) rows.add(new Row(command, example, size, Keys.SHARED, writes(rows.getLast())));
        if (size > Originals.SMALL && example.matches("ZADD %zset %number %member|ZINCRBY .*"))
            rows.add(new Row(command, example, size, Keys.SHARED, List.of("ZRANK %zset %member")));
    }

    private static Keys keysOfWrite(String example, int size) {
        if (example.matches(CREATING)) return Keys.FRESH;
        if (example.matches(STEADY)) return Keys.SHARED;
        boolean isSmall = size == Originals.SMALL;
        return isSmall || example.matches(CONSUMING) ? Keys.FRESH : Keys.REFILLED;
    }

    /// Changes the examples that would fail or do nothing. Connections cannot keep the IDs of a stream in order.
    /// Kvrocks writes nothing for a consumer that claims its own entries.
    private static String adapted(Example example) {
        return example.toString()
                .replaceAll("^(XADD .*)%new-id", "$1*")
                .replaceAll("(IFEQ|DELIFEQ %counter) %number", "$1 " + Originals.COUNTER)
                .replaceAll("^(X(AUTO)?CLAIM .*)%consumer", "$1other")
                .replaceAll("^(HSETNX %hash) %member|(CREATECONSUMER .*) %consumer", "$1$2 %value");
    }

    /// A change of the first key of a read that keeps its size. Only a HyperLogLog grows, or it would not change.
    private static List<String> writes(Row read) {
        Placeholder type = read.originals().getFirst().type();
        return switch (type) {
            case STRING -> List.of("SETRANGE %string %number %value");
            case COUNTER -> List.of("INCR %counter");
            case HLL -> List.of("PFADD %hll %value");
            case LIST -> List.of("RPUSH %list %value", "RPOP %list");
            case SET -> List.of("SREM %set new", "SADD %set new");
            case HASH -> List.of("HSET %hash %member %number");
            case ZSET -> List.of("ZADD %zset %number %member");
            case LEX -> List.of("ZREM %lex new", "ZADD %lex 0 new");
            case GEO -> List.of("ZINCRBY %geo 1 %member");
            case STREAM -> List.of("XADD %stream MAXLEN " + read.size() + " * field %value");
            default -> throw new IllegalArgumentException("no write for " + type);
        };
    }

    /// The request without which an example would find nothing to do.
    static Optional<String> before(String example) {
        if (example.matches("PERSIST .*|GETEX .* PERSIST|P?EXPIRE(AT)? .* (GT|XX)"))
            return Optional.of("PEXPIRE %key 50000000");
        if (example.matches("P?EXPIRE(AT)? .* (NX|LT)")) return Optional.of("PERSIST %key");
        if (example.matches("HPERSIST .*|H.* (PERSIST|GT) FIELDS .*"))
            return Optional.of("HPEXPIRE %hash 50000000 FIELDS 2 %member %member");
        if (example.startsWith("SETBIT "))
            return Optional.of("SETBIT %string %number " + (example.endsWith("1") ? 0 : 1));
        return example.startsWith("WATCH ") ? Optional.of("UNWATCH") : Optional.empty();
    }

    /// True if a key of an example is a destination, or must not exist.
    static boolean isAbsent(String example, int index, int keyCount) {
        if (example.matches("(\\w+STORE|BITOP) .*")) return index == 0;
        if (example.matches("(COPY|RENAME|RENAMENX) .*|.* STORE .*")) return index == keyCount - 1;
        return example.matches(CREATING);
    }

    /// True if the reply is a number that is 0 when the request has met no data.
    static boolean countsHits(String example) {
        return example.matches("(DEL|UNLINK|DELEX|DELIFEQ|MOVE|COPY|RENAMENX|M?SETNX|HSETNX|HDEL|LREM|LINSERT"
                + "|XACK|XDEL|ZREMRANGEBY\\w+|[SZ]REM %\\w+) %.*|XGROUP (DESTROY|\\w+CONSUMER) .*");
    }

    /// True if each `%value` is a whole string, and so has the size of the row.
    static boolean setsString(String example) {
        return example.matches("(M?SET|[MP]?SETEX|M?SETNX|GETSET|ONCE %value MSET) .*%value.*");
    }

    /// True if `%number` ends a range that begins at 0. Elsewhere it is a score or a position anywhere in the value.
    static boolean endsShortRange(String example) {
        return example.matches("(?!BITCOUNT).* 0 %number");
    }
}
