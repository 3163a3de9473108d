package io.quorate.core.shard.watermark;

import io.quorate.core.command.Course;
import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.slots.TableSite;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The plan of `WATERMARK` in a cluster: each partition closes a time, and the least one is the answer.
///
/// The leaders then learn the result. So other nodes, too, can say where the watermark stands once it cannot go on.
final class WatermarkPlan implements Course {
    /// Distance from this node's clock at which the clock of a partition is named as a reason.
    private static final long BEHIND_MILLIS = 5_000;

    /// Most partitions that are named for one reason.
    private static final int NAMED_MAX = 4;

    /// Always with three decimals, so that the texts compare as the times do.
    private static final DateTimeFormatter ISO =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

    private final String table;
    private final TableSite site;
    private final long beganMillis;
    private final Watermarks watermarks;
    private final Partitions partitions;
    private final Rules rules;

    /// Null until the partitions have answered.
    private @Nullable Reply result;

    /// @param beganMillis this node's clock, which the watermark does not pass
    WatermarkPlan(
            String table, TableSite site, long beganMillis, Watermarks watermarks, Partitions partitions, Rules rules) {
        this.table = table;
        this.site = site;
        this.beganMillis = beganMillis;
        this.watermarks = watermarks;
        this.partitions = partitions;
        this.rules = rules;
    }

    /// The reply of `WATERMARK`.
    ///
    /// @param millis 0 if no watermark is known
    static Reply reply(long millis, List<String> waitsFor) {
        return new Reply.Pairs(List.of(
                Reply.bulk("watermark"),
                millis == 0 ? Reply.NULL : Reply.bulk(ISO.format(Instant.ofEpochMilli(millis))),
                Reply.bulk("time-ms"),
                Reply.integer(millis),
                Reply.bulk("waits-for"),
                Reply.array(waitsFor.stream().map(Reply::bulk).toList())));
    }

    @Override
    public Pace pace() {
        return Pace.ROUNDS;
    }

    @Override
    public Step next(List<Reply> replies) {
        if (result != null) return new Step.Answer(result);
        if (site.areas().isEmpty()) {
            String why = site.whyClosed().orElse("table " + table + " has no partitions yet");
            return new Step.Answer(reply(watermarks.note(table, site, 0), List.of(why)));
        }
        return replies.isEmpty() ? askAll(Watermarks.CLOSE, table) : take(replies);
    }

    private Step take(List<Reply> replies) {
        long least = beganMillis;
        long known = 0;
        Map<String, List<Integer>> byReason = new LinkedHashMap<>();
        boolean hasAll = true;
        for (int i = 0; i < replies.size(); i++) {
            Closed closed = Closed.of(replies.get(i));
            String why = closed.whyStill().isEmpty() ? whyBehind(closed.millis()) : closed.whyStill();
            int partition = site.areas().get(i).partition();
            if (!why.isEmpty())
                byReason.computeIfAbsent(why, _ -> new ArrayList<>()).add(partition);
            if (closed.millis() > 0 || rules.hold(Rule.WATERMARK_WAITS_FOR_ALL))
                least = Math.min(least, closed.millis());
            known = Math.max(known, watermarks.heard(closed.knownMillis()));
            hasAll &= closed.millis() > 0;
        }
        long millis = watermarks.note(table, site, Math.max(least, known));
        Reply reply = reply(
                millis,
                byReason.entrySet().stream()
                        .map(each -> named(each.getValue()) + ": " + each.getKey())
                        .toList());
        // Replicas without a leader have told each other.
        if (!hasAll || PartitionId.of(site.areas().getFirst().partition()).isLeaderless())
            return new Step.Answer(reply);
        result = reply;
        return askAll(Watermarks.CLOSED, table, Long.toString(site.lastGone()), Long.toString(watermarks.told(millis)));
    }

    private String whyBehind(long closedMillis) {
        long behind = beganMillis - closedMillis;
        return behind < BEHIND_MILLIS ? "" : "the clock there is " + behind / 1_000 + " s behind that of this node";
    }

    /// Some partitions and the nodes of their replicas, in words.
    private String named(List<Integer> some) {
        String numbers = some.stream()
                .limit(NAMED_MAX)
                .map(partition -> Integer.toString(PartitionId.of(partition).number()))
                .collect(Collectors.joining(", "));
        String nodes = some.stream()
                .flatMap(partition -> partitions.replicaNames(partition).stream())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        return (some.size() == 1 ? "partition " : "partitions ") + numbers
                + (some.size() > NAMED_MAX ? " and " + (some.size() - NAMED_MAX) + " more" : "") + " (on " + nodes
                + ")";
    }

    private Step askAll(String... words) {
        byte[][] request = Arrays.stream(words)
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new);
        return new Step.Ask(site.areas().stream()
                .map(area -> new Part(area.partition(), request))
                .toList());
    }

    /// The answer of one partition: see [Watermarks].
    private record Closed(long millis, long knownMillis, String whyStill) {
        static Closed of(Reply reply) {
            if (reply instanceof Reply.Array(List<Reply> parts)
                    && parts.get(0) instanceof Reply.Int(long millis)
                    && parts.get(1) instanceof Reply.Int(long known)
                    && parts.get(2) instanceof Reply.Bulk why) {
                return new Closed(
                        millis, known, new String(why.bytes(), why.offset(), why.length(), StandardCharsets.UTF_8));
            }
            return new Closed(0, 0, reply instanceof Reply.Error(String text) ? reasonIn(text) : "no answer");
        }

        /// The text of an error, without its code and without the fate of the record.
        private static String reasonIn(String error) {
            return error.substring(error.indexOf(' ') + 1)
                    .replaceFirst("^(nothing was \\w+|the write may or may not be applied): ", "")
                    .replaceFirst(": nothing was .*", "")
                    .replaceFirst("^(\\S+) has said nothing .*", "the leader $1 is silent, or hears no majority");
        }
    }
}
