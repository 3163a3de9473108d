package io.quorate.core.command;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/// Draws commands for streams. Their ids are small numbers, mostly ascending, so that replies do not depend on the
/// time.
public final class RandomStreams {
    private static final List<String> GROUPS = List.of("g", "g", "g", "h", "none");
    private static final List<String> CONSUMERS = List.of("alice", "bob", "carol");
    private static final List<String> COUNTS = List.of("1", "2", "3", "7", "100", "0", "-1", "x");

    /// No entry of one millisecond gets a higher sequence number.
    private static final int SEQUENCE_MAX = 1_000;

    private final SplittableRandom random;
    private final Supplier<String> key;
    private final RedisVersion version;
    private long newest;

    /// @param key draws a key
    public RandomStreams(SplittableRandom random, Supplier<String> key, RedisVersion version) {
        this.version = version;
        this.random = random;
        this.key = key;
    }

    public List<String> next() {
        return switch (random.nextInt(26)) {
            case 0, 1, 2, 3, 4, 5, 6 -> add();
            case 7, 8 -> range();
            case 9 -> List.of("xlen", key.get());
            case 10 -> several(List.of("xdel", key.get()), 3);
            case 11 -> random.nextBoolean() ? trimmed(List.of("xtrim", key.get())) : setId();
            case 12 -> read();
            case 13, 14 -> group();
            case 15, 16, 17, 18 -> readGroup();
            case 19, 20 -> several(List.of("xack", key.get(), oneOf(GROUPS)), 3);
            case 21, 22 -> pending();
            case 23 -> claim();
            case 24 -> claimNext();
            default -> info();
        };
    }

    /// An id that is usually higher than all before it.
    public String newId() {
        newest += random.nextInt(3);
        return newest + "-*";
    }

    private List<String> add() {
        List<String> words = new ArrayList<>(List.of("xadd", key.get()));
        if (random.nextInt(20) == 0) words.add("nomkstream");
        if (random.nextInt(6) == 0) words = new ArrayList<>(trimmed(words));
        words.add(random.nextInt(12) == 0 ? validId() : newId());
        for (int count = 1 + random.nextInt(2); count > 0; count--)
            words.addAll(List.of("name", "" + random.nextInt(9)));
        return words;
    }

    private List<String> trimmed(List<String> command) {
        List<String> words = new ArrayList<>(command);
        boolean isByCount = random.nextBoolean();
        words.add(isByCount ? "maxlen" : "MINID");
        String how = oneOf(List.of("=", "~", "", ""));
        if (!how.isEmpty()) words.add(how);
        words.add(isByCount ? oneOf(List.of("0", "1", "3", "10", "150", "-1")) : id());
        if (random.nextInt(10) == 0) words.addAll(List.of("limit", oneOf(COUNTS)));
        return words;
    }

    private List<String> setId() {
        newest += random.nextInt(3);
        // Redis 7.0 accepts an id below the highest deleted one.
        String last = version.isFollowed() && random.nextBoolean() ? validId() : newest + "-" + SEQUENCE_MAX;
        List<String> words = new ArrayList<>(List.of("xsetid", key.get(), last));
        if (random.nextInt(3) == 0) words.addAll(List.of("entriesadded", oneOf(List.of("0", "50", "1000", "-1"))));
        if (random.nextInt(3) == 0) words.addAll(List.of("maxdeletedid", id()));
        return words;
    }

    private List<String> range() {
        boolean isReversed = random.nextBoolean();
        List<String> words = new ArrayList<>(
                List.of(isReversed ? "xrevrange" : "xrange", key.get(), bound(isReversed), bound(!isReversed)));
        if (random.nextBoolean()) words.addAll(List.of("count", oneOf(COUNTS)));
        return words;
    }

    private String bound(boolean isUpper) {
        if (random.nextInt(3) == 0) return isUpper ? "+" : "-";
        return (random.nextInt(4) == 0 ? "(" : "") + id();
    }

    private List<String> read() {
        List<String> words = new ArrayList<>(List.of("xread"));
        if (random.nextBoolean()) words.addAll(List.of("count", oneOf(COUNTS)));
        words.add("streams");
        if (random.nextBoolean()) words.addAll(List.of(key.get(), key.get(), id(), id()));
        else if (version.isFollowed() && random.nextInt(3) == 0) words.addAll(List.of(key.get(), special()));
        else words.addAll(List.of(key.get(), random.nextInt(8) == 0 ? "$" : id()));
        return words;
    }

    private List<String> group() {
        String key = this.key.get();
        String group = oneOf(GROUPS);
        return switch (random.nextInt(10)) {
            case 0, 1, 2, 3 -> List.of("xgroup", "create", key, group, place());
            case 4 -> List.of("xgroup", "create", key, group, place(), "mkstream");
            case 5 -> List.of("xgroup", "setid", key, group, place());
            case 6 -> List.of("xgroup", "destroy", key, group);
            case 7 -> List.of("xgroup", "createconsumer", key, group, oneOf(CONSUMERS));
            case 8 -> List.of("xgroup", "delconsumer", key, group, oneOf(CONSUMERS));
            default -> List.of("xgroup", "create", key, group, place(), "entriesread", oneOf(COUNTS));
        };
    }

    private String place() {
        return random.nextBoolean() ? "0" : random.nextBoolean() ? "$" : id();
    }

    private List<String> readGroup() {
        List<String> words = new ArrayList<>(List.of("xreadgroup", "group", oneOf(GROUPS), oneOf(CONSUMERS)));
        if (random.nextBoolean()) words.addAll(List.of("count", oneOf(COUNTS)));
        if (random.nextInt(6) == 0) words.add("noack");
        words.addAll(List.of("streams", key.get(), random.nextInt(4) == 0 ? id() : ">"));
        if (version.isFollowed() && random.nextInt(20) == 0) words.set(words.size() - 1, special());
        return words;
    }

    /// A sign in place of an id. Redis 7.0 does not know `+`.
    private String special() {
        return oneOf(List.of("+", "+", "$", ">"));
    }

    private List<String> pending() {
        List<String> words = new ArrayList<>(List.of("xpending", key.get(), oneOf(GROUPS)));
        if (random.nextInt(3) == 0) return words;
        if (random.nextInt(4) == 0) words.addAll(List.of("idle", oneOf(List.of("0", "99999999"))));
        words.addAll(List.of(bound(false), bound(true), oneOf(COUNTS)));
        if (random.nextInt(3) == 0) words.add(oneOf(CONSUMERS));
        return words;
    }

    private List<String> claim() {
        String idle = oneOf(List.of("0", "0", "0", "99999999"));
        List<String> words =
                new ArrayList<>(List.of("xclaim", key.get(), oneOf(GROUPS), oneOf(CONSUMERS), idle, validId()));
        for (int count = random.nextInt(4); count > 0; count--) words.add(validId());
        if (random.nextInt(3) == 0) words.add("force");
        if (random.nextInt(3) == 0) words.add("justid");
        if (random.nextInt(4) == 0) words.addAll(List.of("retrycount", oneOf(List.of("0", "5"))));
        if (random.nextInt(6) == 0) words.addAll(List.of("idle", "1000"));
        if (random.nextInt(6) == 0) words.addAll(List.of("lastid", validId()));
        return words;
    }

    private List<String> claimNext() {
        String idle = oneOf(List.of("0", "0", "99999999"));
        List<String> words =
                new ArrayList<>(List.of("xautoclaim", key.get(), oneOf(GROUPS), oneOf(CONSUMERS), idle, bound(false)));
        if (random.nextBoolean()) words.addAll(List.of("count", oneOf(COUNTS)));
        if (random.nextInt(3) == 0) words.add("justid");
        return words;
    }

    private List<String> info() {
        String key = this.key.get();
        return switch (random.nextInt(4)) {
            case 0 -> List.of("xinfo", "stream", key);
            case 1 -> List.of("xinfo", "stream", key, "full", "count", oneOf(COUNTS));
            case 2 -> List.of("xinfo", "groups", key);
            default -> List.of("xinfo", "consumers", key, oneOf(GROUPS));
        };
    }

    private List<String> several(List<String> command, int countMax) {
        List<String> words = new ArrayList<>(command);
        for (int count = 1 + random.nextInt(countMax); count > 0; count--) words.add(id());
        return words;
    }

    /// An id that an entry may have.
    private String id() {
        if (random.nextInt(40) == 0)
            return oneOf(List.of("x", "0-0", "-", "+1-01", " 2", "18446744073709551615-18446744073709551615"));
        return validId();
    }

    private String validId() {
        long millis = Math.max(0, newest - random.nextInt(random.nextBoolean() ? 6 : 200));
        return random.nextInt(4) == 0 ? "" + millis : millis + "-" + random.nextInt(3);
    }

    private String oneOf(List<String> words) {
        return words.get(random.nextInt(words.size()));
    }
}
