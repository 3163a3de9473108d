package io.quorate.core.command;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// Draws short sequences of commands over a few keys of all types. Most commands are valid; some have a wrong type,
/// number of arguments, option or number.
///
/// Excludes commands to which the given version of Redis replies differently than Quorate on purpose: see
/// [SequenceComparisonTest].
public final class RandomSequence {
    private static final List<String> KEYS = List.of("a", "b", "c", "d");
    private static final List<String> INTEGERS = List.of(
            "0",
            "1",
            "2",
            "3",
            "-1",
            "-2",
            "-3",
            "5",
            "10",
            "-10",
            "9223372036854775807",
            "-9223372036854775808",
            "x",
            "1.5");
    /// Without the lowest number: the range check of Redis overflows with it.
    private static final List<String> OPERANDS =
            List.of("0", "1", "-1", "5", "100", "-100", "9223372036854775807", "x");
    /// After this number `SORT` of Redis refuses valid numbers, until another command has parsed one.
    private static final String OVERFLOWING = "1e400";

    private static final List<String> SCORES = List.of(
            "0",
            "1",
            "2",
            "3",
            "-1",
            "1.5",
            "-0",
            "0.1",
            "1e3",
            "inf",
            "-inf",
            "+inf",
            OVERFLOWING,
            "nan",
            "x",
            "",
            "0x10",
            "3.0");
    private static final List<String> BOUNDS =
            List.of("0", "1", "(1", "2", "(2", "3", "-inf", "+inf", "(inf", "(0.1", "x", "(", "1.5");
    private static final List<String> NAMES = List.of("-", "+", "[a", "(a", "[c", "(c", "[", "(", "[zz", "a", "");
    private static final List<String> MEMBERS = List.of("a", "b", "c", "aa", "1", "2", "10", "", "\u00ff\r\n");
    /// Longer than a head row.
    private static final String LONG = "long".repeat(600);

    private final SplittableRandom random;
    private final RandomStreams streams;
    private final RandomFieldExpiry fieldExpiry;
    private final RedisVersion version;
    private boolean hasOverflown;

    /// Draws only the commands that all versions have in common.
    public RandomSequence(long seed) {
        this(seed, RedisVersion.V7_0);
    }

    public RandomSequence(long seed, RedisVersion version) {
        this.version = version;
        random = new SplittableRandom(seed);
        streams = new RandomStreams(random, this::key, version);
        fieldExpiry = new RandomFieldExpiry(random, this::key, this::member);
    }

    /// @param length number of commands, besides one that writes bits
    public List<byte[][]> next(int length) {
        List<byte[][]> commands = new ArrayList<>();
        // Most commands of a sequence are for one type.
        int family = random.nextInt(12);
        commands.add(bytes(List.of("set", "bits", "\u0081a")));
        for (int i = 0; i < length; i++) {
            List<String> words = new ArrayList<>(command(random.nextInt(3) == 0 ? random.nextInt(6) : family % 6));
            boolean isOtherwiseSince = !version.isFollowed() && words.getFirst().matches("bit.*|.*rank|xread.*|xclaim");
            boolean isByChance =
                    words.getFirst().contains("rand") || words.getFirst().equals("spop");
            if (random.nextInt(60) == 0 && !isOtherwiseSince && !isByChance) {
                words.add(oneOf(List.of("junk", "1", "WITHSCORES")));
            }
            if (random.nextInt(60) == 0 && words.size() > 1 && !isByChance && !isOtherwiseSince) words.removeLast();
            commands.add(bytes(words));
        }
        return commands;
    }

    private static byte[][] bytes(List<String> words) {
        byte[][] arguments = new byte[words.size()][];
        for (int i = 0; i < arguments.length; i++) arguments[i] = words.get(i).getBytes(StandardCharsets.ISO_8859_1);
        return arguments;
    }

    private List<String> command(int family) {
        if (random.nextInt(12) == 0) return keyCommand();
        return switch (family) {
            case 0 -> isNewer(3) ? fieldExpiry.next() : hash();
            case 1 -> set();
            case 2 -> list();
            case 3 -> random.nextBoolean() ? sortedSet() : sortedSetRange();
            case 4 -> streams.next();
            default -> bits();
        };
    }

    /// True once in so many calls, if the version has all that Quorate has.
    private boolean isNewer(int calls) {
        return version.isFollowed() && random.nextInt(calls) == 0;
    }

    /// Elements that are equal as text, and unsorted members of a set, are returned in any order: in these cases the
    /// command returns all of them and does not store them.
    private List<String> sort() {
        List<String> words = new ArrayList<>(List.of(random.nextInt(3) == 0 ? "sort_ro" : "sort", key()));
        boolean isByKeys = random.nextBoolean();
        if (isByKeys) words.addAll(List.of("by", oneOf(List.of("*", "*->a", "x*", "nosort", "*->"))));
        boolean isOfText = hasOverflown || random.nextInt(3) > 0;
        if (isOfText) words.add("alpha");
        if (random.nextInt(3) == 0) words.add(oneOf(List.of("desc", "ASC", "x")));
        for (int count = random.nextInt(3); count > 0; count--) {
            words.addAll(List.of("get", oneOf(List.of("#", "*", "*->a", "*->1", "a", "x*"))));
        }
        boolean isInAnyOrder = isByKeys && (isOfText || words.contains("nosort"));
        if (isInAnyOrder) return words;
        if (random.nextInt(3) == 0) words.addAll(List.of("limit", oneOf(INTEGERS), oneOf(INTEGERS)));
        if (random.nextInt(4) == 0) words.addAll(List.of("store", key()));
        return words;
    }

    private List<String> keyCommand() {
        if (random.nextInt(4) == 0) return sort();
        return switch (random.nextInt(12)) {
            case 0 -> List.of("del", key());
            case 1 -> List.of("type", key());
            case 2 -> List.of("rename", key(), key());
            case 3 -> List.of("copy", key(), key(), "replace");
            case 4 -> List.of("set", key(), member());
            case 5 -> List.of("exists", key(), key());
            case 6 -> List.of("persist", key());
            case 7 -> List.of("get", key());
            case 8, 9 -> deadline();
            case 10 -> List.of(random.nextBoolean() ? "expiretime" : "pexpiretime", key());
            default -> List.of("dbsize");
        };
    }

    /// Times far in the future, or past: the replies do not depend on the time of the test.
    private List<String> deadline() {
        List<String> words = new ArrayList<>(
                switch (random.nextInt(4)) {
                    case 0 -> List.of("expireat", key(), oneOf(List.of("99999999999", "99999999990", "1", "x")));
                    case 1 -> List.of("pexpireat", key(), oneOf(List.of("99999999999000", "99999999999999", "-1")));
                    case 2 -> List.of("expire", key(), oneOf(List.of("0", "-1", "9223372036854775807")));
                    default -> List.of("set", key(), value(), "pxat", "99999999995000");
                });
        boolean isExpire = !words.getFirst().equals("set");
        if (isExpire && random.nextBoolean()) words.add(oneOf(List.of("NX", "xx", "GT", "lt", "y")));
        return words;
    }

    private List<String> hash() {
        return switch (random.nextInt(19)) {
            case 0, 1, 2 -> several(List.of("hset", key()), 3, this::member, this::value);
            case 3 -> several(List.of("hmset", key()), 2, this::member, this::value);
            case 4 -> List.of("hsetnx", key(), member(), value());
            case 5 -> List.of("hget", key(), member());
            case 6 -> several(List.of("hmget", key()), 3, this::member);
            case 7 -> List.of("hincrby", key(), member(), oneOf(INTEGERS));
            case 8 -> List.of("hincrbyfloat", key(), member(), oneOf(List.of("1", "0.5", "-2.25", "x", "1e2", "")));
            case 9, 10 -> several(List.of("hdel", key()), 3, this::member);
            case 11 -> List.of("hlen", key());
            case 12 -> List.of("hstrlen", key(), member());
            case 13 -> List.of("hkeys", key());
            case 14 -> List.of("hvals", key());
            case 15 -> List.of("hgetall", key());
            case 16 -> List.of("hexists", key(), member());
            case 17 ->
                switch (random.nextInt(3)) {
                    case 0 -> List.of("hrandfield", key());
                    case 1 -> List.of("hrandfield", key(), oneOf(List.of("100", "0", "-5", "x")));
                    default -> List.of("hrandfield", key(), "100", "withvalues");
                };
            default -> scan("hscan");
        };
    }

    private List<String> set() {
        return switch (random.nextInt(20)) {
            case 0, 1, 2, 3 -> several(List.of("sadd", key()), 4, this::member);
            case 4, 5 -> several(List.of("srem", key()), 3, this::member);
            case 6 -> List.of("smove", key(), key(), member());
            case 7 -> List.of("sismember", key(), member());
            case 8 -> several(List.of("smismember", key()), 3, this::member);
            case 9 -> List.of("scard", key());
            case 10 -> List.of("spop", key(), oneOf(List.of("100", "0", "-1", "x")));
            case 11 ->
                random.nextInt(3) == 0
                        ? List.of("srandmember", key())
                        : List.of("srandmember", key(), oneOf(List.of("100", "0", "-5", "x")));
            case 12 -> List.of("sinter", key(), key());
            case 13 -> List.of("sunion", key(), key(), key());
            case 14 -> List.of("sdiff", key(), key());
            case 15 -> List.of("sinterstore", key(), key(), key());
            case 16 -> List.of("sunionstore", key(), key(), key());
            case 17 -> List.of("sdiffstore", key(), key(), key());
            case 18 ->
                random.nextBoolean()
                        ? List.of("smembers", key())
                        : List.of(
                                "sintercard",
                                oneOf(List.of("2", "2", "1", "x")),
                                key(),
                                key(),
                                "limit",
                                oneOf(INTEGERS));
            default -> scan("sscan");
        };
    }

    private List<String> list() {
        return switch (random.nextInt(22)) {
            case 0, 1, 2 -> several(List.of("rpush", key()), 4, this::member);
            case 3, 4 -> several(List.of("lpush", key()), 4, this::member);
            case 5 -> several(List.of(random.nextBoolean() ? "lpushx" : "rpushx", key()), 2, this::member);
            case 6 -> List.of(random.nextBoolean() ? "lpop" : "rpop", key());
            case 7 -> List.of(random.nextBoolean() ? "lpop" : "rpop", key(), oneOf(INTEGERS));
            case 8, 9 -> List.of("lrange", key(), oneOf(INTEGERS), oneOf(INTEGERS));
            case 10 -> List.of("llen", key());
            case 11 -> List.of("lindex", key(), oneOf(INTEGERS));
            // Redis 7.4 cuts this index to 32 bits.
            case 12 ->
                List.of("lset", key(), version.isFollowed() ? integerBut("-?\\d{19}") : oneOf(INTEGERS), value());
            case 13, 14 ->
                List.of("linsert", key(), oneOf(List.of("before", "AFTER", "before", "x")), member(), value());
            // Redis 7.0 accepts the lowest number.
            case 15, 16 ->
                List.of("lrem", key(), version.isFollowed() ? oneOf(INTEGERS) : integerBut("-\\d{19}"), member());
            case 17 -> List.of("ltrim", key(), oneOf(INTEGERS), oneOf(INTEGERS));
            case 18 -> positions();
            case 19 -> List.of("lmove", key(), key(), oneOf(SIDES), oneOf(SIDES));
            case 20 ->
                random.nextBoolean()
                        ? List.of("rpoplpush", key(), key())
                        : counted(List.of("lmpop", oneOf(List.of("2", "2", "3", "0")), key(), key(), oneOf(SIDES)));
            default -> List.of("lrange", key(), "0", "-1");
        };
    }

    private String integerBut(String pattern) {
        return oneOf(INTEGERS.stream().filter(each -> !each.matches(pattern)).toList());
    }

    private List<String> counted(List<String> command) {
        List<String> words = new ArrayList<>(command);
        if (random.nextInt(3) > 0) words.addAll(List.of("count", oneOf(INTEGERS)));
        return words;
    }

    private static final List<String> SIDES = List.of("left", "RIGHT", "left", "right", "left", "right", "up");

    private List<String> positions() {
        List<String> words = new ArrayList<>(List.of("lpos", key(), member()));
        if (random.nextBoolean()) {
            words.addAll(List.of("rank", oneOf(isNewer(3) ? INTEGERS : List.of("0", "1", "2", "-1", "-2", "x"))));
        }
        if (random.nextBoolean()) words.addAll(List.of("count", oneOf(INTEGERS)));
        if (random.nextInt(3) == 0) words.addAll(List.of("maxlen", oneOf(INTEGERS)));
        return words;
    }

    private List<String> sortedSet() {
        return switch (random.nextInt(15)) {
            case 0, 1, 2, 3 -> several(List.of("zadd", key()), 4, () -> "" + random.nextInt(5), this::member);
            case 4, 5 -> zadd();
            case 6 -> List.of("zincrby", key(), oneOf(SCORES), member());
            case 7, 8 -> several(List.of("zrem", key()), 3, this::member);
            case 9 -> List.of(random.nextBoolean() ? "zpopmin" : "zpopmax", key());
            case 10 -> List.of(random.nextBoolean() ? "zpopmin" : "zpopmax", key(), oneOf(INTEGERS));
            case 11 -> random.nextInt(3) == 0 ? List.of("zcard", key()) : List.of("zscore", key(), member());
            case 12 -> several(List.of("zmscore", key()), 3, this::member);
            case 13 ->
                switch (random.nextInt(3)) {
                    case 0 -> rank("zrank");
                    case 1 -> rank("zrevrank");
                    default -> algebra();
                };
            default ->
                switch (random.nextInt(4)) {
                    case 0 -> List.of("zrandmember", key());
                    case 1 -> List.of("zrandmember", key(), oneOf(List.of("100", "0", "-5", "x")));
                    default -> scan("zscan");
                };
        };
    }

    private List<String> rank(String name) {
        return isNewer(2) ? List.of(name, key(), member(), "withscore") : List.of(name, key(), member());
    }

    private List<String> algebra() {
        String name = oneOf(List.of("zunion", "zinter", "zdiff", "zintercard", "zmpop"));
        if (name.equals("zmpop")) return counted(List.of(name, "2", key(), key(), oneOf(List.of("min", "MAX", "x"))));
        if (name.equals("zintercard")) return List.of(name, "2", key(), key(), "limit", oneOf(INTEGERS));
        boolean isStoring = random.nextBoolean();
        List<String> words = new ArrayList<>(isStoring ? List.of(name + "store", key()) : List.of(name));
        words.addAll(List.of(oneOf(List.of("2", "2", "2", "0", "x")), key(), key()));
        if (random.nextInt(3) == 0) words.addAll(List.of("weights", oneOf(SCORES), oneOf(SCORES)));
        if (random.nextInt(3) == 0) words.addAll(List.of("aggregate", oneOf(List.of("sum", "MIN", "max", "x"))));
        if (!isStoring && random.nextBoolean()) words.add("withscores");
        return words;
    }

    private List<String> zadd() {
        List<String> words = new ArrayList<>(List.of("zadd", key()));
        for (int count = random.nextInt(3); count > 0; count--) {
            words.add(oneOf(List.of("NX", "xx", "GT", "lt", "CH", "INCR")));
        }
        return several(words, 2, () -> oneOf(SCORES), this::member);
    }

    private List<String> sortedSetRange() {
        return switch (random.nextInt(14)) {
            case 0, 1 -> withOptions(List.of("zrange", key(), oneOf(INTEGERS), oneOf(INTEGERS)), 1);
            case 2, 3 -> withOptions(List.of("zrange", key(), oneOf(BOUNDS), oneOf(BOUNDS), "byscore"), 2);
            case 4 -> withOptions(List.of("zrange", "lex", oneOf(NAMES), oneOf(NAMES), "bylex"), 2);
            case 5 -> List.of("zrevrange", key(), oneOf(INTEGERS), oneOf(INTEGERS), "withscores");
            case 6 ->
                withOptions(
                        List.of(
                                random.nextBoolean() ? "zrangebyscore" : "zrevrangebyscore",
                                key(),
                                oneOf(BOUNDS),
                                oneOf(BOUNDS)),
                        3);
            case 7 -> {
                String name = random.nextBoolean() ? "zrangebylex" : "zrevrangebylex";
                yield limited(List.of(name, "lex", oneOf(NAMES), oneOf(NAMES)));
            }
            case 8 -> rangeStore();
            case 9 -> List.of("zcount", key(), oneOf(BOUNDS), oneOf(BOUNDS));
            case 10 -> List.of("zlexcount", "lex", oneOf(NAMES), oneOf(NAMES));
            case 11 -> List.of("zremrangebyrank", key(), oneOf(INTEGERS), oneOf(INTEGERS));
            case 12 -> List.of("zremrangebyscore", key(), oneOf(BOUNDS), oneOf(BOUNDS));
            default ->
                random.nextInt(4) == 0
                        ? List.of("zremrangebylex", "lex", oneOf(NAMES), oneOf(NAMES))
                        : several(List.of("zadd", "lex"), 4, () -> "0", this::member);
        };
    }

    private List<String> rangeStore() {
        return switch (random.nextInt(4)) {
            case 0 -> List.of("zrangestore", key(), key(), oneOf(INTEGERS), oneOf(INTEGERS));
            case 1 -> List.of("zrangestore", key(), key(), oneOf(INTEGERS), oneOf(INTEGERS), "rev");
            case 2 -> limited(List.of("zrangestore", key(), key(), oneOf(BOUNDS), oneOf(BOUNDS), "byscore"));
            default -> limited(List.of("zrangestore", key(), "lex", oneOf(NAMES), oneOf(NAMES), "BYLEX"));
        };
    }

    private List<String> limited(List<String> command) {
        List<String> words = new ArrayList<>(command);
        if (random.nextBoolean()) words.addAll(List.of("limit", oneOf(INTEGERS), oneOf(INTEGERS)));
        return words;
    }

    /// @param kind 1 for options of ranks, 2 for those of scores and names, 3 for those of the older forms
    private List<String> withOptions(List<String> command, int kind) {
        List<String> words = new ArrayList<>(command);
        if (kind < 3 && random.nextBoolean()) words.add("rev");
        if (random.nextInt(3) == 0) words.add("withscores");
        if (random.nextInt(kind == 1 ? 10 : 3) == 0) {
            words.addAll(List.of("limit", oneOf(INTEGERS), oneOf(INTEGERS)));
        }
        return words;
    }

    private List<String> bits() {
        return switch (random.nextInt(13)) {
            case 0, 1, 2 -> List.of("setbit", key(), bit(), oneOf(List.of("0", "1", "1", "1", "2")));
            case 3 -> List.of("getbit", key(), oneOf(INTEGERS));
            case 4 -> List.of("bitcount", bitsKey());
            case 5 -> List.of("bitcount", bitsKey(), oneOf(INTEGERS), oneOf(INTEGERS), oneOf(List.of("bit", "BYTE")));
            case 6 -> List.of("bitpos", key(), oneOf(List.of("0", "1", "1", "2")));
            case 7 ->
                List.of(
                        "bitpos",
                        bitsKey(),
                        oneOf(List.of("0", "1")),
                        oneOf(INTEGERS),
                        oneOf(INTEGERS),
                        oneOf(List.of("bit", "BYTE")));
            case 8 -> List.of("bitop", oneOf(List.of("and", "OR", "xor", "x")), key(), key(), key());
            case 9 -> List.of("bitop", "not", key(), key());
            case 10 -> bitfield();
            case 11 -> List.of("set", "bits", oneOf(List.of("\u00ff\u0000\u0081", "ab", "\u0000\u0000", "\u00ff")));
            default -> common();
        };
    }

    /// Redis 7.0 checks a range only if the key exists.
    private String bitsKey() {
        return isNewer(2) ? key() : "bits";
    }

    /// The index of a bit, sometimes a high one, at which a value no longer fits into one row.
    private String bit() {
        return Integer.toString(random.nextInt(8) == 0 ? 40_000 + 1_000 * random.nextInt(5) : random.nextInt(40));
    }

    private List<String> common() {
        List<String> words = new ArrayList<>(List.of("lcs", key(), "bits"));
        if (random.nextInt(4) > 0) words.add(oneOf(List.of("len", "idx", "IDX")));
        if (random.nextInt(3) == 0) words.addAll(List.of("minmatchlen", oneOf(INTEGERS)));
        if (random.nextInt(3) == 0) words.add("withmatchlen");
        return words;
    }

    private List<String> bitfield() {
        List<String> words = new ArrayList<>(List.of(random.nextInt(4) == 0 ? "bitfield_ro" : "bitfield", key()));
        for (int count = 1 + random.nextInt(3); count > 0; count--) {
            if (random.nextInt(3) == 0) words.addAll(List.of("overflow", oneOf(List.of("wrap", "SAT", "fail"))));
            String width = oneOf(List.of("i8", "u8", "i5", "u3", "i64", "u63", "u1", "i1", "u64", "x"));
            String offset = oneOf(List.of("0", "3", "#1", "#2", "17", "-1", "40955"));
            switch (random.nextInt(3)) {
                case 0 -> words.addAll(List.of("get", width, offset));
                case 1 -> words.addAll(List.of("set", width, offset, oneOf(OPERANDS)));
                default -> words.addAll(List.of("incrby", width, offset, oneOf(OPERANDS)));
            }
        }
        return words;
    }

    private List<String> scan(String name) {
        List<String> words = new ArrayList<>(List.of(name, key(), "0", "count", "1000"));
        if (random.nextBoolean()) words.addAll(List.of("match", oneOf(List.of("*", "[ab]*", "?"))));
        if (isNewer(4)) words.add("novalues");
        return words;
    }

    private interface Word {
        String draw();
    }

    private List<String> several(List<String> command, int countMax, Word... each) {
        List<String> words = new ArrayList<>(command);
        for (int count = 1 + random.nextInt(countMax); count > 0; count--)
            for (Word word : each) words.add(word.draw());
        return words;
    }

    private String key() {
        return oneOf(KEYS);
    }

    private String member() {
        return random.nextInt(40) == 0 ? LONG : oneOf(MEMBERS);
    }

    /// All members and fields that are drawn.
    public static List<String> members() {
        return Stream.concat(MEMBERS.stream(), Stream.of(LONG)).toList();
    }

    private String value() {
        return random.nextInt(30) == 0 ? LONG : oneOf(List.of("1", "5", "1.5", "x", "", "-7", "10"));
    }

    private String oneOf(List<String> choices) {
        String choice = choices.get(random.nextInt(choices.size()));
        hasOverflown |= choice.equals(OVERFLOWING);
        return choice;
    }
}
