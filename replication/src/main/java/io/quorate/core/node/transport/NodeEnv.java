package io.quorate.core.node.transport;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.rpc.Timers;

/// A node's access to the world around it. No call blocks.
public interface NodeEnv extends Timers {
    /// The wall clock, microseconds since 1970. It may jump either way.
    long wallMicros();

    /// Runs a task that repeats itself by a call of this method. Such tasks run together, perhaps a little early, so
    /// that an idle node seldom wakes up.
    default void scheduleTick(long periodNanos, Runnable task) {
        schedule(periodNanos, task);
    }

    /// Sends a frame, or loses it: no frame is relied on to arrive. Never delivers from inside the call.
    /// A frame to this node itself is for another of its shards: see [ShardNumber].
    ///
    /// @param isUrgent whether it should overtake everything that waits to be sent
    void send(NodeId to, byte[] frame, boolean isUrgent);

    /// The [FeatureLevel] of the process that a frame to this node would reach now; 0 while none is connected.
    default int level(NodeId node) {
        return FeatureLevel.CURRENT;
    }

    /// The commit log may have room again for writes that wait for it.
    default void roomChanged() {}

    /// The cluster's metadata, as this node knows it, has changed.
    default void changed(Metadata metadata) {}

    /// The commit log's disk has failed. The process must end, since only reading the disk again shows which
    /// records it has kept.
    void failed(String why);
}
