package io.quorate.core.command;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Draws sequences of commands about positions on the earth.
public final class RandomPositions {
    private static final List<String> KEYS = List.of("a", "b", "text");
    private static final List<String> UNITS = List.of("m", "km", "FT", "mi", "km", "km", "parsec");
    private static final List<String> EDGES =
            List.of("180", "-180", "0", "85.05112878", "-85.05112878", "90", "1e9", "x");

    private final List<String> words = new ArrayList<>();
    private final SplittableRandom random;
    private final RedisVersion version;

    public RandomPositions(long seed, RedisVersion version) {
        this.version = version;
        random = new SplittableRandom(seed);
    }

    /// @param length number of commands
    public List<byte[][]> next(int length) {
        List<byte[][]> commands = new ArrayList<>();
        for (int i = 0; i < length; i++) commands.add(next());
        return commands;
    }

    private byte[][] next() {
        words.clear();
        switch (random.nextInt(12)) {
            case 0, 1, 2, 3 -> add();
            case 4 -> say("geodist", key(), member(), member(), oneOf(UNITS));
            case 5 -> say("geopos", key(), member(), member());
            case 6 -> say("geohash", key(), member(), member());
            case 7 -> {
                say(
                        oneOf(List.of("georadius", "georadius_ro")),
                        key(),
                        longitude(),
                        latitude(),
                        length(),
                        oneOf(UNITS));
                results();
            }
            case 8 -> {
                say(
                        oneOf(List.of("georadiusbymember", "georadiusbymember_ro")),
                        key(),
                        member(),
                        length(),
                        oneOf(UNITS));
                results();
            }
            case 9, 10 -> {
                if (random.nextInt(3) == 0) say("geosearchstore", key(), key());
                else say("geosearch", key());
                where();
                results();
            }
            default -> say(oneOf(List.of("zcard", "type")), key());
        }
        if (random.nextInt(40) == 0) say("set", "text", "x");
        return words.stream()
                .map(word -> word.getBytes(StandardCharsets.ISO_8859_1))
                .toArray(byte[][]::new);
    }

    private void add() {
        say("geoadd", key());
        if (random.nextInt(8) == 0) say(oneOf(List.of("NX", "xx", "CH")));
        if (random.nextInt(8) == 0) say(oneOf(List.of("nx", "XX", "ch")));
        int count = 1 + random.nextInt(6);
        for (int i = 0; i < count; i++) say(longitude(), latitude(), member());
    }

    private void where() {
        if (random.nextInt(20) > 0) {
            if (random.nextBoolean()) say("frommember", member());
            else say("FROMLONLAT", longitude(), latitude());
        }
        if (random.nextInt(20) > 0) {
            if (random.nextBoolean()) say("byradius", length(), oneOf(UNITS));
            else say("BYBOX", length(), length(), oneOf(UNITS));
        }
        if (random.nextInt(30) == 0) say("frommember", member());
        if (random.nextInt(30) == 0) say("byradius", length(), oneOf(UNITS));
    }

    /// Results without an order differ from 7.0, which looks at the neighbouring cells in another case.
    private void results() {
        if (!version.isFollowed() || random.nextInt(3) > 0) say(oneOf(List.of("ASC", "desc")));
        if (random.nextInt(3) == 0) say("WITHDIST");
        if (random.nextInt(3) == 0) say("withcoord");
        if (random.nextInt(3) == 0) say("WITHHASH");
        if (random.nextInt(4) == 0) say("count", "" + random.nextInt(4));
        if (random.nextInt(6) == 0) say(oneOf(List.of("store", "STOREDIST")));
        if (random.nextInt(6) == 0) say(key());
        if (random.nextInt(30) == 0) say("any");
    }

    private void say(String... more) {
        words.addAll(List.of(more));
    }

    private String key() {
        return oneOf(KEYS);
    }

    private String member() {
        return "m" + random.nextInt(12);
    }

    private String longitude() {
        return random.nextInt(30) == 0 ? oneOf(EDGES) : coordinate(180);
    }

    private String latitude() {
        return random.nextInt(30) == 0 ? oneOf(EDGES) : coordinate(85);
    }

    /// Often near others, and sometimes anywhere.
    private String coordinate(int max) {
        double width = random.nextInt(3) == 0 ? max : 0.5;
        return String.valueOf(random.nextDouble(-width, width));
    }

    private String length() {
        return random.nextInt(30) == 0
                ? oneOf(List.of("0", "-1", "x", "inf"))
                : String.valueOf(Math.exp(random.nextDouble(0, 12)));
    }

    private <T> T oneOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
