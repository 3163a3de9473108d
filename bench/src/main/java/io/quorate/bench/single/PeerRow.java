package io.quorate.bench.single;

import java.util.List;
import java.util.Locale;

/// A load of [PeerBenchmark], and its targets.
///
/// @param request as `redis-benchmark` takes it, with `VALUE` for the value
/// @param overKvrocks least throughput over that of Kvrocks
/// @param overRedis the aim for the throughput over that of Redis
record PeerRow(String request, double overKvrocks, double overRedis) {
    private static final String GROUP = "peers";

    /// `GET` and `SET` use the keys that are loaded first. The others begin with no data.
    static final List<PeerRow> ALL = List.of(
            new PeerRow("GET key:__rand_int__", 2.7, 1.0),
            new PeerRow("SET key:__rand_int__ VALUE", 1.7, 1.0),
            new PeerRow("SETEX ttl:__rand_int__ 3600 VALUE", 1.4, 0.8),
            new PeerRow("HSET hash field:__rand_int__ VALUE", 2.3, 0.8),
            new PeerRow("ZADD zset __rand_int__ member:__rand_int__", 1.7, 0.6),
            new PeerRow("XADD stream * field VALUE", 2.0, 0.9));

    /// True if a part of `--only` is about these rows.
    static boolean isAskedBy(String part) {
        return part.toLowerCase(Locale.ROOT).startsWith(GROUP);
    }

    /// The rows that some of these parts name: `peers`, or `peers ZADD`.
    ///
    /// @throws IllegalArgumentException if a part names no row
    static List<PeerRow> select(List<String> parts) {
        for (String part : parts) {
            if (ALL.stream().noneMatch(row -> row.isNamedBy(part))) {
                throw new IllegalArgumentException(
                        "no row is called " + part + " (there are " + GROUP + ", and " + GROUP + " with one of "
                                + ALL.stream().map(PeerRow::command).toList() + ")");
            }
        }
        return ALL.stream()
                .filter(row -> parts.stream().anyMatch(row::isNamedBy))
                .toList();
    }

    private boolean isNamedBy(String part) {
        return part.equalsIgnoreCase(GROUP) || part.equalsIgnoreCase(GROUP + " " + command());
    }

    String command() {
        return request.substring(0, request.indexOf(' '));
    }

    boolean usesLoadedKeys() {
        return request.contains(" key:");
    }
}
