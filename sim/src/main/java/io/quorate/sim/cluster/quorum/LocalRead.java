package io.quorate.sim.cluster.quorum;

import io.quorate.core.identity.NodeId;
import io.quorate.core.quorum.Answer;
import io.quorate.core.quorum.Found;
import java.util.SortedSet;
import java.util.function.Consumer;

/// The receiver of a read of a single replica, which no check requires to succeed.
///
/// @param then takes the rows; not called if the read fails
/// @param ended called after any answer
record LocalRead(Consumer<Found> then, Runnable ended) implements Answer<Found> {
    @Override
    public void done(Found found, SortedSet<NodeId> replicas) {
        then.accept(found);
        ended.run();
    }

    @Override
    public void uncertain(String why) {
        ended.run();
    }

    @Override
    public void refused(String why) {
        ended.run();
    }
}
