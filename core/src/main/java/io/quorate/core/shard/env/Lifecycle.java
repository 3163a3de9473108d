package io.quorate.core.shard.env;

/// The state of a shard: it replays its log, then serves requests, and may stop for good at any time.
public final class Lifecycle {
    private enum State {
        /// The shard reads the records that the store lacks from the commit log.
        REPLAYING,
        SERVING,
        /// An invariant broke or the disk failed: nothing more is acknowledged.
        STOPPED
    }

    private State state = State.REPLAYING;
    private String whyStopped = "";

    public void serve() {
        state = State.SERVING;
    }

    public void stop(String why) {
        state = State.STOPPED;
        whyStopped = why;
    }

    public boolean isServing() {
        return state == State.SERVING;
    }

    public boolean hasStopped() {
        return state == State.STOPPED;
    }

    /// The reason why the shard has stopped; empty if it has not.
    public String whyStopped() {
        return whyStopped;
    }
}
