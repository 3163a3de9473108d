package io.quorate.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The time for which each table keeps the tokens of `ONCE`; zero for a table that keeps none.
record TokenTimes(Map<String, Duration> byTable) {
    /// The time of a table that names none.
    private static final Duration USUAL = Duration.ofHours(1);

    private static final Pattern OPTION = Pattern.compile(" once=([0-9]+)(ms|s|m|h|d)\\b");
    private static final Map<String, Long> MILLIS =
            Map.of("ms", 1L, "s", 1_000L, "m", 60_000L, "h", 3_600_000L, "d", 86_400_000L);

    /// @param lines the reply to `TABLE LIST`
    static TokenTimes parse(List<String> lines) {
        Map<String, Duration> byTable = new HashMap<>();
        for (String line : lines) byTable.put(line.split(" ", 2)[0], timeOf(line));
        return new TokenTimes(byTable);
    }

    private static Duration timeOf(String line) {
        if (line.contains(" once=off") || line.contains(" replication=quorum")) return Duration.ZERO;
        Matcher option = OPTION.matcher(line);
        if (!option.find()) return USUAL;
        return Duration.ofMillis(Long.parseLong(option.group(1)) * MILLIS.getOrDefault(option.group(2), 0L));
    }

    /// The shortest time among the tables of a write.
    Duration of(Write write) {
        return write.keys().stream().map(this::of).min(Duration::compareTo).orElse(USUAL);
    }

    private Duration of(byte[] key) {
        int colon = 0;
        while (colon < key.length && key[colon] != ':') colon++;
        Duration named = colon == key.length ? null : byTable.get(new String(key, 0, colon, ISO_8859_1));
        return named != null ? named : byTable.getOrDefault("default", USUAL);
    }
}
