package io.quorate.core.node.transport;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.rule.Rules;
import io.quorate.core.wire.ByteSink;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Messages to each other shard in a turn. One frame per peer carries those of all partitions; a very full frame is
/// followed by another, so that no frame is much longer than the longest message. Each begins with a [ShardNumber].
///
/// Messages that keep the cluster together (heartbeats, elections, decisions) travel in an urgent frame of their own.
/// Behind a value of many megabytes on a slow network they would be late, and a healthy leader would be unseated.
public final class Outbox {
    /// Initial size: room for a heartbeat and some acknowledgements.
    private static final int FRAME_BYTES = 256;

    /// Size at which the next frame is begun: room for some turns of a leader under full load.
    static final int FRAME_BYTES_MAX = 1 << 20;

    /// Keeps an urgent frame short even if its last message is the longest in the log of `system`.
    static final int URGENT_BYTES_MAX = 64 << 10;

    /// Longest time that a frame waits for others to the same peer.
    static final long PATIENCE_NANOS = 1_000_000;

    /// Sends a frame, as [NodeEnv#send] does.
    public interface Sender {
        void send(NodeId to, byte[] frame, boolean isUrgent);
    }

    /// Frames that are sent in order.
    private final class Lane {
        private record Full(ShardId peer, byte[] frame) {}

        private final boolean isUrgent;
        private final int bytesMax;
        private final List<Full> full = new ArrayList<>();
        private final Map<ShardId, ByteSink> frames = new TreeMap<>();

        Lane(boolean isUrgent, int bytesMax) {
            this.isUrgent = isUrgent;
            this.bytesMax = bytesMax;
        }

        ByteSink to(ShardId peer) {
            ByteSink frame = frames.get(peer);
            if (frame == null) {
                frame = new ByteSink(FRAME_BYTES);
                frames.put(peer, frame);
            } else if (frame.size() < bytesMax) {
                return frame;
            } else {
                full.add(new Full(peer, frame.toByteArray()));
                frame.clear(bytesMax);
            }
            new ShardNumber(peer.number(), self.number()).put(frame);
            return frame;
        }

        /// Sends the frames to some peers.
        void flushFor(Set<ShardId> peers) {
            if (!full.isEmpty()) {
                flush();
                return;
            }
            for (ShardId peer : peers) {
                ByteSink frame = frames.remove(peer);
                if (frame != null) sender.send(peer.node(), frame.toByteArray(), isUrgent);
            }
        }

        void flush() {
            for (Full each : full) sender.send(each.peer.node(), each.frame, isUrgent);
            full.clear();
            frames.forEach((peer, frame) -> sender.send(peer.node(), frame.toByteArray(), isUrgent));
            frames.clear();
        }
    }

    private final ShardId self;
    private final NodeEnv env;
    private final Lane usual;

    /// Frames to the other shards of this node.
    private final Lane local;

    private final Lane urgent = new Lane(true, URGENT_BYTES_MAX);
    /// Frames that nobody waits for. They leave with others to the same peer, or alone after a while.
    private final Lane patient;

    private Sender sender;
    private boolean isPatienceEnding;

    public Outbox(ShardId self, NodeEnv env, Rules rules) {
        this.self = self;
        this.env = env;
        sender = env::send;
        int bytesMax = rules.limit(FRAME_BYTES_MAX, 64);
        usual = new Lane(false, bytesMax);
        local = new Lane(false, bytesMax);
        patient = new Lane(false, bytesMax);
    }

    /// Sends all frames through another sender than the node's environment.
    public void sendThrough(Sender other) {
        sender = other;
    }

    /// The frame for messages to a peer in this turn.
    public ByteSink to(ShardId peer) {
        return (peer.isBeside(self) ? local : usual).to(peer);
    }

    /// The urgent frame for messages to a peer in this turn.
    public ByteSink urgentlyTo(ShardId peer) {
        return (peer.isBeside(self) ? local : urgent).to(peer);
    }

    /// A frame for messages to a peer that may leave a little later.
    public ByteSink patientlyTo(ShardId peer) {
        return patient.to(peer);
    }

    /// Sends the frames to the other shards of this node. They hold no messages of replicas, and need not wait for the
    /// log.
    public void flushLocal() {
        if (!local.frames.isEmpty()) local.flush();
    }

    /// Sends all frames, but for patient ones to peers that get no others.
    public void flush() {
        flushLocal();
        urgent.flush();
        if (!patient.frames.isEmpty()) flushPatient();
        usual.flush();
    }

    private void flushPatient() {
        patient.flushFor(usual.frames.keySet());
        if (patient.frames.isEmpty() || isPatienceEnding) return;
        isPatienceEnding = true;
        env.schedule(PATIENCE_NANOS, () -> {
            isPatienceEnding = false;
            patient.flush();
        });
    }
}
