package io.quorate.core.node.transport;

import io.quorate.core.identity.NodeId;
import io.quorate.core.membership.Membership;
import io.quorate.core.membership.Row;
import io.quorate.core.membership.Sight;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Sends frames by way of a third node to nodes that do not hear this one.
///
/// Each node reports which nodes it hears ([Row]), so a link that is cut in one direction only is recognized too.
/// Urgent frames are sent directly as well as by the detour: they contain the heartbeats by which the other node
/// notices that the link works again. Heartbeats that arrive by a detour are ignored.
///
/// ```
/// frame:  | kind u8 | length u32 | from | to | is urgent u8 | frame |
/// ```
public final class Detours implements Outbox.Sender {
    public static final int KIND = 253;

    /// Interval at which the detours are chosen anew: that of the reports on which nodes hear each other.
    private static final long LOOK_NANOS = 100_000_000;

    private static final int HEADER_BYTES_MAX = 32;

    /// A frame that has arrived by a detour.
    public record Arrived(NodeId from, byte[] frame) {}

    private final NodeId self;
    private final NodeEnv env;
    private final SortedMap<NodeId, NodeId> helpers = new TreeMap<>();
    /// The nodes that this node hears, and that hear it.
    private final SortedSet<NodeId> inTouch = new TreeSet<>();
    private @Nullable Membership membership;
    private long lookedNanos;

    public Detours(NodeId self, NodeEnv env) {
        this.self = self;
        this.env = env;
        lookedNanos = env.monotonicNanos() - LOOK_NANOS;
    }

    /// Starts to choose detours, by what the failure detector knows.
    public void follow(Membership known) {
        membership = known;
    }

    /// The ways to other nodes at one moment.
    ///
    /// @param helpers the third node for each node that does not hear this one
    /// @param inTouch the nodes that this node hears, and that hear it
    public record Ways(SortedMap<NodeId, NodeId> helpers, SortedSet<NodeId> inTouch) {}

    /// The ways as they are now, for the shards without a failure detector.
    public Ways ways() {
        look();
        return new Ways(new TreeMap<>(helpers), new TreeSet<>(inTouch));
    }

    /// Takes the ways that the first shard has chosen.
    public void follow(Ways ways) {
        helpers.clear();
        helpers.putAll(ways.helpers());
        inTouch.clear();
        inTouch.addAll(ways.inTouch());
    }

    // ---- Outgoing ----

    @Override
    public void send(NodeId to, byte[] frame, boolean isUrgent) {
        look();
        NodeId helper = helpers.get(to);
        if (helper == null || isUrgent) env.send(to, frame, isUrgent);
        if (helper != null) env.send(helper, wrapped(self, to, frame, isUrgent), isUrgent);
    }

    private static byte[] wrapped(NodeId from, NodeId to, byte[] frame, boolean isUrgent) {
        var sink = new ByteSink(frame.length + HEADER_BYTES_MAX);
        sink.putByte(KIND);
        sink.putInt(0);
        int bodyAt = sink.size();
        from.encode(sink);
        to.encode(sink);
        sink.putByte(isUrgent ? 1 : 0);
        sink.putBytes(frame, 0, frame.length);
        sink.setInt(bodyAt - Integer.BYTES, sink.size() - bodyAt);
        return sink.toByteArray();
    }

    private void look() {
        long now = env.monotonicNanos();
        if (membership == null || now - lookedNanos < LOOK_NANOS) return;
        lookedNanos = now;
        helpers.clear();
        inTouch.clear();
        List<Row> rows = membership.rows();
        Row own = rows.getFirst();
        for (Row target : rows.subList(1, rows.size())) {
            if (target.hears(self) && own.hears(target.observer())) inTouch.add(target.observer());
            if (target.hears(self) || !isAlive(own, target.observer())) continue;
            rows.stream()
                    .skip(1)
                    .filter(row -> row.hears(self) && own.hears(row.observer()) && target.hears(row.observer()))
                    .findFirst()
                    .ifPresent(helper -> helpers.put(target.observer(), helper.observer()));
        }
    }

    /// True if another node and this one hear each other.
    public boolean isInTouch(NodeId other) {
        look();
        return inTouch.contains(other);
    }

    private static boolean isAlive(Row own, NodeId node) {
        return own.opinions().stream()
                .anyMatch(opinion -> opinion.subject().equals(node) && opinion.sight() != Sight.SUSPECT);
    }

    // ---- Incoming ----

    /// Takes a message of the kind [#KIND]: passes it on, or unwraps it if it is for this node.
    ///
    /// @param message the bytes after the length
    /// @throws MalformedException if they are not such a message
    public Optional<Arrived> receive(ByteSource message) {
        NodeId from = NodeId.decode(message);
        NodeId to = NodeId.decode(message);
        boolean isUrgent = message.getByte() == 1;
        byte[] frame = message.getBytes(message.remaining());
        if (to.equals(self)) return Optional.of(new Arrived(from, frame));
        env.send(to, wrapped(from, to, frame, isUrgent), isUrgent);
        return Optional.empty();
    }
}
