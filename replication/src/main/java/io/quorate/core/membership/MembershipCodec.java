package io.quorate.core.membership;

import static io.quorate.core.codec.Fields.natural;

import io.quorate.core.codec.Fields;
import io.quorate.core.identity.NodeId;
import io.quorate.core.membership.MembershipMessage.Echo;
import io.quorate.core.membership.MembershipMessage.Hearing;
import io.quorate.core.membership.MembershipMessage.Heartbeat;
import io.quorate.core.membership.MembershipMessage.Probe;
import io.quorate.core.membership.MembershipMessage.Stamps;
import io.quorate.core.membership.Row.Opinion;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Encodes messages. Their length is part of the surrounding frame.
///
/// ```
/// heartbeat: | 1 | sent u64 | wall signed varint | has echo u8 [| start varint | sent u64 | held varint |]
///            | own row sized | count varint | relayed row sized... | unknown tail |
/// probe:     | 2 | round varint | subject varint | unknown tail | hearing:   | 3 | round varint | subject varint |
/// heard u8 [| ago varint |] | unknown tail | row:       | observer varint | start varint | refutations varint |
/// version varint | count varint
///            | (subject varint | start varint | refutations varint | sight u8)... | unknown tail |
/// ```
///
/// Bytes behind the known fields are skipped, so that newer versions can add fields.
public final class MembershipCodec {
    private static final int HEARTBEAT = 1;
    private static final int PROBE = 2;
    private static final int HEARING = 3;

    /// Smallest encoding of an opinion.
    private static final int OPINION_BYTES_MIN = NodeId.BYTES + 3;

    private MembershipCodec() {}

    /// Appends a message to a sink.
    public static void encode(MembershipMessage message, ByteSink sink) {
        switch (message) {
            case Heartbeat heartbeat -> putHeartbeat(heartbeat, sink);
            case Probe probe -> {
                sink.putByte(PROBE);
                sink.putVarint(probe.round());
                probe.subject().encode(sink);
            }
            case Hearing hearing -> {
                sink.putByte(HEARING);
                sink.putVarint(hearing.round());
                hearing.subject().encode(sink);
                Fields.put(sink, hearing.agoNanos(), (nanos, to) -> to.putVarint(nanos));
            }
        }
    }

    /// Reads a message that fills a source.
    ///
    /// @throws MalformedException if the bytes are not a message; the connection that delivered them must be closed
    public static MembershipMessage decode(ByteSource source) {
        int type = source.getByte();
        return Fields.decoded(() -> message(type, source));
    }

    private static MembershipMessage message(int type, ByteSource source) {
        return switch (type) {
            case HEARTBEAT -> heartbeat(source);
            case PROBE -> new Probe(source.getVarint(), NodeId.decode(source));
            case HEARING ->
                new Hearing(source.getVarint(), NodeId.decode(source), Fields.optional(source, Fields::natural));
            default -> throw new MalformedException("membership message of type " + type + " (known are 1 to 3)");
        };
    }

    private static void putHeartbeat(Heartbeat heartbeat, ByteSink sink) {
        Stamps stamps = heartbeat.stamps();
        sink.putByte(HEARTBEAT);
        sink.putLong(stamps.sentNanos());
        sink.putSignedVarint(stamps.wallMicros());
        sink.putByte(stamps.echo().isPresent() ? 1 : 0);
        stamps.echo().ifPresent(echo -> {
            sink.putVarint(echo.start());
            sink.putLong(echo.sentNanos());
            sink.putVarint(echo.heldNanos());
        });
        putRow(heartbeat.own(), sink);
        Fields.put(sink, heartbeat.relayed(), MembershipCodec::putRow);
    }

    private static Heartbeat heartbeat(ByteSource source) {
        long sentNanos = source.getLong();
        long wallMicros = source.getSignedVarint();
        Optional<Echo> echo = Fields.optional(source, from -> new Echo(natural(from), from.getLong(), natural(from)));
        Row own = row(source);
        int count = source.getCount(1);
        if (count > Gossip.RELAYED_MAX) {
            throw new MalformedException(count + " relayed rows (at most " + Gossip.RELAYED_MAX + ")");
        }
        List<Row> relayed = new ArrayList<>(count);
        for (int i = 0; i < count; i++) relayed.add(row(source));
        return new Heartbeat(new Stamps(sentNanos, wallMicros, echo), own, relayed);
    }

    private static void putRow(Row row, ByteSink sink) {
        var sized = new ByteSink(16 + 12 * row.opinions().size());
        row.observer().encode(sized);
        putIncarnation(row.incarnation(), sized);
        sized.putVarint(row.version());
        sized.putVarint(row.opinions().size());
        for (Opinion opinion : row.opinions()) {
            opinion.subject().encode(sized);
            putIncarnation(opinion.incarnation(), sized);
            sized.putByte(code(opinion.sight()));
        }
        sink.putVarint(sized.size());
        sink.putBytes(sized.array(), 0, sized.size());
    }

    private static Row row(ByteSource source) {
        ByteSource sized = source.slice(source.getCount(1));
        NodeId observer = NodeId.decode(sized);
        Incarnation incarnation = incarnation(sized);
        long version = natural(sized);
        int count = sized.getCount(OPINION_BYTES_MIN);
        if (count > Membership.MEMBERS_MAX) {
            throw new MalformedException(count + " opinions (at most " + Membership.MEMBERS_MAX + ")");
        }
        List<Opinion> opinions = new ArrayList<>(count);
        for (int i = 0; i < count; i++)
            opinions.add(new Opinion(NodeId.decode(sized), incarnation(sized), sight(sized)));
        return new Row(observer, incarnation, version, opinions);
    }

    private static void putIncarnation(Incarnation incarnation, ByteSink sink) {
        sink.putVarint(incarnation.start());
        sink.putVarint(incarnation.refutations());
    }

    private static Incarnation incarnation(ByteSource source) {
        return new Incarnation(natural(source), natural(source));
    }

    private static int code(Sight sight) {
        return switch (sight) {
            case HEARD -> 0;
            case RELAYED -> 1;
            case SUSPECT -> 2;
        };
    }

    private static Sight sight(ByteSource source) {
        int code = source.getByte();
        return switch (code) {
            case 0 -> Sight.HEARD;
            case 1 -> Sight.RELAYED;
            case 2 -> Sight.SUSPECT;
            default -> throw new MalformedException("sight " + code + " (0 to 2)");
        };
    }
}
