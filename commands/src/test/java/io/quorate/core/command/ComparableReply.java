package io.quorate.core.command;

import io.quorate.core.command.number.RealText;
import io.quorate.core.command.number.Scores;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/// A reply as text that is equal for all replies with the same meaning: unordered elements are sorted, and random ones
/// are counted.
public final class ComparableReply {
    private static final Set<String> UNORDERED = Set.of(
            "smembers",
            "sinter",
            "sunion",
            "sdiff",
            "hkeys",
            "hvals",
            "spop",
            "srandmember",
            "hrandfield",
            "zrandmember",
            "keys");
    private static final Set<String> UNORDERED_PAIRS = Set.of("hgetall");

    /// No drawn time from now reaches this many seconds since 1970, and each drawn fixed time in the future does.
    private static final long FIXED_SECONDS_MIN = 50_000_000_000L;

    private final RedisVersion version;

    /// True if strings may be scores.
    private final boolean hasScores;

    /// True if the types of RESP3 are told apart; else a reply has the form of RESP2.
    private final boolean isTyped;

    private ComparableReply(RedisVersion version, boolean hasScores, boolean isTyped) {
        this.version = version;
        this.hasScores = hasScores;
        this.isTyped = isTyped;
    }

    /// For a comparison of Quorate with itself.
    ///
    /// @param command the command that the reply belongs to
    public static String of(byte[][] command, Reply reply) {
        return of(RedisVersion.V7_4, command, reply);
    }

    /// For a comparison with a version of Redis.
    public static String of(RedisVersion version, byte[][] command, Reply reply) {
        return of(version, command, reply, false);
    }

    /// As above, but replies of different types in RESP3 are different, and any string may be a score: scripts return
    /// doubles as strings.
    public static String typed(RedisVersion version, byte[][] command, Reply reply) {
        return reply.getClass().getSimpleName() + " " + of(version, command, reply, true);
    }

    private static String of(RedisVersion version, byte[][] command, Reply reply, boolean isTyped) {
        String name = new String(command[0], StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT);
        // `ZSCAN` of a large sorted set has 17 digits in every version.
        if (name.equals("zscan")) version = RedisVersion.V7_0;
        return new ComparableReply(version, isTyped || name.startsWith("z"), isTyped).of(name, command, reply);
    }

    private String of(String name, byte[][] command, Reply reply) {
        List<Reply> elements = elements(reply);
        if (name.contains("rand") && command.length == 2 && reply instanceof Reply.Bulk) return "one by chance";
        boolean isRepeated =
                name.contains("rand") && command.length > 2 && command[2].length > 0 && command[2][0] == '-';
        if (isRepeated && !elements.isEmpty()) return elements.size() + " by chance";
        if (UNORDERED.contains(name) && !elements.isEmpty()) {
            boolean isInPairs = name.contains("rand") && command.length > 3;
            return isInPairs ? pairs(elements) : sorted(elements);
        }
        // Elements with equal weights may be in any order.
        if (name.startsWith("sort") && isBy(command) && !elements.isEmpty()) return sorted(elements);
        if (UNORDERED_PAIRS.contains(name)) return pairs(elements);
        if (name.endsWith("scan") && elements.size() == 2) {
            List<Reply> found = elements(elements.get(1));
            boolean isSingly = name.equals("sscan") || Arrays.stream(command).anyMatch(ComparableReply::isNoValues);
            return text(elements.get(0)) + (isSingly ? sorted(found) : pairs(found));
        }
        if (!elements.isEmpty() && name.matches("hp?(ttl|expiretime)")) return times(name, elements);
        // Redis 7.0 creates a consumer only when it gets an entry.
        if (!version.isFollowed() && name.equals("xgroup") && reply instanceof Reply.Int) return "a number";
        return text(name.startsWith("x") ? stable(reply) : reply);
    }

    private static boolean isNoValues(byte[] argument) {
        return Execution.says(argument, "NOVALUES");
    }

    /// The times of fields, without those that depend on the clock.
    private String times(String name, List<Reply> elements) {
        long fixedMin = switch (name) {
            case "hexpiretime" -> FIXED_SECONDS_MIN;
            case "hpexpiretime" -> FIXED_SECONDS_MIN * 1000;
            default -> Long.MAX_VALUE;
        };
        return elements.stream()
                .map(each -> each instanceof Reply.Int(long time) && 0 < time && time < fixedMin ? "later" : text(each))
                .toList()
                .toString();
    }

    /// Properties of streams that depend on the time, or on Redis's memory.
    private static final Set<String> VOLATILE = Set.of("idle", "seen-time", "radix-tree-nodes", "radix-tree-keys");
    /// Times that are -1 until a consumer gets an entry.
    private static final Set<String> ACTIVITY = Set.of("inactive", "active-time");
    /// Properties of streams that Redis 7.0 lacks, or counts in another way.
    private static final Set<String> CHANGED = Set.of("inactive", "active-time", "entries-read", "lag", "consumers");

    /// A reply about a stream without volatile properties and times of pending entries. For Redis 7.0 also without
    /// consumers that have no such entries.
    private Reply stable(Reply reply) {
        List<Reply> elements = elements(reply);
        if (elements.isEmpty()) return reply;
        int last = elements.size() - 1;
        boolean isPending = elements.size() > 2
                && elements.get(last) instanceof Reply.Int
                && elements.get(last - 1) instanceof Reply.Int;
        List<Reply> kept = new ArrayList<>();
        for (int i = 0; i < elements.size(); i++) {
            Reply element = elements.get(i);
            boolean hasValue = element instanceof Reply.Bulk && i < last;
            boolean isLeftOut = isPending && i == last - 1 || !version.isFollowed() && isIdleConsumer(element);
            if (hasValue && isVolatile(string(element), elements.get(i + 1))) i++;
            else if (!isLeftOut) kept.add(stable(element));
        }
        return reply instanceof Reply.Pairs ? new Reply.Pairs(kept) : Reply.array(kept);
    }

    private boolean isVolatile(String property, Reply value) {
        if (VOLATILE.contains(property)) return true;
        if (version.isFollowed()) return ACTIVITY.contains(property) && !value.equals(Reply.integer(-1));
        return CHANGED.contains(property) && !(value instanceof Reply.Array);
    }

    private static boolean isIdleConsumer(Reply reply) {
        List<Reply> elements = elements(reply);
        if (elements.size() < 4 || !string(elements.getFirst()).equals("name")) return false;
        for (int i = 0; i < elements.size(); i++) {
            String property = string(elements.get(i));
            if (property.equals("last-delivered-id")) return false; // a group
            if (property.equals("pending") && elements.get(i + 1) instanceof Reply.Int(long count)) return count == 0;
            if (property.equals("pel-count")) return elements.get(i + 1).equals(Reply.ZERO);
        }
        return false;
    }

    private static String string(Reply reply) {
        return reply instanceof Reply.Bulk(byte[] bytes, int offset, int length)
                ? new String(bytes, offset, length, StandardCharsets.ISO_8859_1)
                : "";
    }

    /// Commands as lines for `redis-cli`.
    public static String lines(List<byte[][]> commands) {
        var lines = new StringBuilder();
        for (byte[][] command : commands) {
            for (byte[] argument : command) lines.append(quoted(argument)).append(' ');
            lines.append('\n');
        }
        return lines.toString();
    }

    /// An argument in the form that `redis-cli` reads.
    private static String quoted(byte[] argument) {
        var quoted = new StringBuilder("\"");
        for (byte each : argument) {
            boolean isPlain = each >= ' ' && each <= '~' && each != '"' && each != '\\';
            quoted.append(isPlain ? "" + (char) each : String.format(Locale.ROOT, "\\x%02x", each));
        }
        return quoted.append('"').toString();
    }

    private static boolean isBy(byte[][] command) {
        return command.length > 2 && Execution.says(command[2], "BY");
    }

    private static List<Reply> elements(Reply reply) {
        return switch (reply) {
            case Reply.Array(List<Reply> elements) -> elements;
            case Reply.Members(List<Reply> elements) -> elements;
            case Reply.Pairs(List<Reply> elements) -> elements;
            case Reply.Couples(List<Reply> elements) -> elements;
            case Reply.ByKey byKey -> elements(arraysOfTwo(byKey));
            default -> List.of();
        };
    }

    /// The form that RESP2 has for values by their keys.
    static Reply arraysOfTwo(Reply.ByKey byKey) {
        List<Reply> pairs = new ArrayList<>();
        for (int i = 0; i < byKey.elements().size(); i += 2) {
            pairs.add(Reply.array(byKey.elements().subList(i, i + 2)));
        }
        return Reply.array(pairs);
    }

    private String sorted(List<Reply> replies) {
        return replies.stream().map(this::text).sorted().toList().toString();
    }

    private String pairs(List<Reply> replies) {
        if (!replies.isEmpty() && replies.getFirst() instanceof Reply.Array) return sorted(replies); // in RESP3
        List<String> pairs = new ArrayList<>();
        for (int i = 0; i + 1 < replies.size(); i += 2)
            pairs.add(text(replies.get(i)) + "=" + text(replies.get(i + 1)));
        return pairs.stream().sorted().toList().toString();
    }

    private String text(Reply reply) {
        return switch (reply) {
            case Reply.Pairs(List<Reply> elements) when isTyped -> "map " + pairs(elements);
            case Reply.Members(List<Reply> elements) when isTyped -> "set " + sorted(elements);
            case Reply.Decimal(String digits)
            when isTyped -> "," + text(digits.getBytes(StandardCharsets.ISO_8859_1), 0, digits.length());
            case Reply.Bool(boolean value) -> "" + value;
            case Reply.Simple(String line) -> "+" + line;
            case Reply.Error(String line) -> "-" + line;
            case Reply.Int(long value) -> ":" + value;
            case Reply.Null _ -> "nil";
            case Reply.NullArray _ -> "nil array";
            case Reply.Real(double value) -> number(value);
            case Reply.Decimal(String digits) -> "\"" + digits + "\"";
            case Reply.Bulk(byte[] bytes, int offset, int length) -> text(bytes, offset, length);
            default -> elements(reply).stream().map(this::text).collect(Collectors.joining(" ", "[", "]"));
        };
    }

    private String text(byte[] bytes, int offset, int length) {
        String text = new String(bytes, offset, length, StandardCharsets.ISO_8859_1);
        Double score = hasScores && text.matches("-?(inf|[0-9][-+0-9.e]*)")
                ? Scores.parse(text.getBytes(StandardCharsets.ISO_8859_1))
                : null;
        // Scores have more digits in Redis 7.0.
        if (score != null && (!version.isFollowed() || text.equals("-0"))) return number(score);
        String shown = text.length() > 50
                ? text.substring(0, 20) + "... " + text.length() + " bytes #" + text.hashCode()
                : text;
        return "\"" + shown.replace("\r", "\\r").replace("\n", "\\n") + "\"";
    }

    private static String number(double value) {
        return "\"" + RealText.of(value + 0.0) + "\""; // Redis keeps the sign of -0 in large sorted sets only
    }
}
