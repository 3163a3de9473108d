package io.quorate.core.shard.request;

import io.quorate.core.codec.Fields;
import io.quorate.core.command.Levels;
import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Position;
import io.quorate.core.table.LeaderlessFigures;
import io.quorate.core.table.LeaderlessFigures.Event;
import io.quorate.core.table.ReadLevel;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;

/// The guarantees that a request actually got, whatever its table or its client asked for.
///
/// @param table the table of its keys; several tables are separated by commas
/// @param level the level that it got at least
/// @param version the newest position that it has seen in its partition's log, its own write included
/// @param staleMillis greatest possible age of what it has seen: every write acknowledged that long before its
///     reply is included; empty if unknown
/// @param answeredBy the node that carried it out
/// @param acknowledgedBy the nodes that had its write when its reply left; empty if it wrote nothing
/// @param stamp the hybrid time of its write; for a read, a time at or above that of all it has seen; 0 if unknown
/// @param parts for a transaction over several partitions, the receipt of each; else empty
public record Receipt(
        String table,
        ReadLevel level,
        Position version,
        OptionalLong staleMillis,
        NodeId answeredBy,
        List<NodeId> acknowledgedBy,
        long stamp,
        Map<Integer, Receipt> parts) {
    private static final long NANOS_PER_MILLI = 1_000_000;

    public Receipt {
        acknowledgedBy = List.copyOf(acknowledgedBy);
    }

    /// The receipt of a request within one partition.
    public Receipt(
            String table,
            ReadLevel level,
            Position version,
            OptionalLong staleMillis,
            NodeId answeredBy,
            List<NodeId> acknowledgedBy) {
        this(table, level, version, staleMillis, answeredBy, acknowledgedBy, 0, Collections.emptyMap());
    }

    /// The same receipt for a transaction over several partitions.
    public Receipt over(Map<Integer, Receipt> all) {
        return new Receipt(table, level, version, staleMillis, answeredBy, acknowledgedBy, stamp, all);
    }

    /// The same receipt with a stamp.
    public Receipt at(long time) {
        return new Receipt(table, level, version, staleMillis, answeredBy, acknowledgedBy, time, parts);
    }

    /// Encodes the receipt, for another node. It must be the last part of its message.
    public void encode(ByteSink sink) {
        encodeOwn(sink);
        if (stamp == 0 && parts.isEmpty()) return;
        sink.putLong(stamp);
        parts.forEach((partition, part) -> {
            sink.putInt(partition);
            part.encodeOwn(sink);
        });
    }

    private void encodeOwn(ByteSink sink) {
        sink.putText(table);
        sink.putText(level.name());
        version.encode(sink);
        sink.putSignedVarint(staleMillis.orElse(-1));
        answeredBy.encode(sink);
        Fields.put(sink, acknowledgedBy, NodeId::encode);
    }

    /// Decodes a receipt written by [#encode].
    ///
    /// @throws MalformedException if the bytes are not a receipt
    public static Receipt decode(ByteSource source) {
        Receipt own = decodeOwn(source);
        if (source.remaining() == 0) return own;
        own = own.at(source.getLong());
        if (source.remaining() == 0) return own;
        Map<Integer, Receipt> parts = new TreeMap<>();
        while (source.remaining() > 0) parts.put(source.getInt(), decodeOwn(source));
        return own.over(parts);
    }

    private static Receipt decodeOwn(ByteSource source) {
        String table = source.getText();
        ReadLevel level = source.getOneOf(ReadLevel.values());
        var version = new Position(source.getVarint(), source.getVarint());
        long stale = source.getSignedVarint();
        NodeId answeredBy = NodeId.decode(source);
        List<NodeId> acknowledgedBy = Fields.list(source, NodeId.BYTES, NodeId::decode);
        OptionalLong staleMillis = stale < 0 ? OptionalLong.empty() : OptionalLong.of(stale);
        return new Receipt(table, level, version, staleMillis, answeredBy, acknowledgedBy);
    }

    /// The receipt as a map, for people and programs.
    ///
    /// @param names the name of each node
    /// @param state figures of a table without leaders; empty for other tables
    /// @param session the token of the client's session
    public Reply reply(Function<NodeId, String> names, Optional<LeaderlessFigures> state, Reply session) {
        List<Reply> holders = new ArrayList<>();
        for (NodeId node : acknowledgedBy) holders.add(Reply.bulk(names.apply(node)));
        List<Reply> pairs = new ArrayList<>(List.of(
                Reply.bulk("table"),
                Reply.bulk(table),
                Reply.bulk("level"),
                Reply.bulk(Levels.word(level)),
                Reply.bulk("version"),
                Reply.bulk(version.epoch() + "-" + version.offset()),
                Reply.bulk("stale-at-most-ms"),
                staleMillis.isPresent() ? Reply.integer(staleMillis.getAsLong()) : Reply.NULL,
                Reply.bulk("answered-by"),
                Reply.bulk(names.apply(answeredBy)),
                Reply.bulk("acknowledged-by"),
                Reply.array(holders),
                Reply.bulk("session"),
                session));
        if (stamp != 0) pairs.addAll(List.of(Reply.bulk("stamp"), Reply.integer(stamp)));
        state.ifPresent(its -> pairs.addAll(stateOf(its)));
        return new Reply.Pairs(pairs);
    }

    private static List<Reply> stateOf(LeaderlessFigures its) {
        long hints = its.hints().values().stream().mapToLong(Long::longValue).sum();
        return List.of(
                Reply.bulk("stale-reads-predicted"),
                decimal(its.predictedShare()),
                Reply.bulk("stale-reads-measured"),
                decimal(its.measuredShare()),
                Reply.bulk("usually-found-after-ms"),
                decimal(its.foundAfterMicros(LeaderlessFigures.USUAL) / 1e3),
                Reply.bulk("waiting-hints"),
                Reply.integer(hints),
                Reply.bulk("differing-rows"),
                Reply.integer(its.differingRows()),
                Reply.bulk("equal-in-ms"),
                Reply.integer(its.mendNanos() / NANOS_PER_MILLI),
                Reply.bulk("conflicts-per-second"),
                decimal(its.perSecond(Event.CONFLICT) + its.perSecond(Event.SIBLING)),
                Reply.bulk("discards-per-second"),
                decimal(its.perSecond(Event.DISCARD)));
    }

    private static Reply decimal(double value) {
        return Reply.bulk(String.format(Locale.ROOT, "%.3f", value));
    }
}
