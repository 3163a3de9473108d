package io.quorate.core.tracking;

import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import java.util.Collection;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Tells clients which of their cached values have changed.
///
/// All methods are called on the shard's thread.
public final class Tracking {
    /// As Redis's `tracking-table-max-keys`.
    private static final int KEYS_MAX = 1_000_000;

    private final TrackedKeys keys;
    private final TrackedRequests requests;
    private final Rules rules;
    private @Nullable ChangeStreams streams;

    /// @param atEndOfTurn runs a task at the end of this turn
    public Tracking(Consumer<Runnable> atEndOfTurn, Rules rules) {
        keys = new TrackedKeys(KEYS_MAX, atEndOfTurn);
        requests = new TrackedRequests(keys);
        this.rules = rules;
    }

    /// Learns what changes on the other nodes of a cluster from now on, and tells them what changes here.
    ///
    /// @param others the other nodes at any time
    /// @param carriage makes the sender of messages to other nodes, given their receiver:
    ///     [io.quorate.core.node.host.Replicas#carry]
    public void join(
            ProcessId self,
            ShardEnv env,
            Supplier<? extends Collection<ShardId>> others,
            Function<PeerService, PeerChannel> carriage) {
        streams = new ChangeStreams(self, env, others, carriage, keys, rules);
        if (rules.hold(Rule.EARLY_DROP_IS_REPEATED)) keys.repeatEarly();
    }

    /// Sets the function that gives the key by which clients know a stored one.
    public void nameKeys(UnaryOperator<byte[]> shownAs) {
        keys.nameKeys(shownAs);
    }

    /// Learns which nodes lead partitions, whenever that changes.
    public void ledBy(Collection<ShardId> leaders) {
        if (streams != null) streams.ledBy(leaders);
    }

    /// What is tracked, for figures.
    public TrackedKeys keys() {
        return keys;
    }

    /// Begins to track for a client, or changes how.
    public void begin(Tracker tracker, Tracker.Mode mode) {
        keys.begin(tracker, mode);
        want();
    }

    /// Ends tracking for a client.
    public void end(Tracker tracker) {
        if (tracker.mode() == null) return;
        keys.end(tracker);
        want();
    }

    /// Ends tracking for a client that has disconnected.
    public void leave(Tracker tracker) {
        end(tracker);
        tracker.leave();
    }

    private void want() {
        if (streams != null) streams.want(keys.isWanted());
    }

    /// Passes a request of a client to the shard, and takes note of the keys that it reads. If earlier requests may
    /// change how the client tracks, the caller waits until the connection is not [behind][Connection#isBehind()].
    public void receive(Shard shard, Connection connection, Tracker tracker, byte[][] request) {
        requests.receive(shard, connection, tracker, request);
    }

    /// Learns that a client's next request reads a key.
    void read(Tracker tracker, byte[] key) {
        keys.read(tracker, key);
    }

    /// Learns of a write to a partition that this node leads.
    ///
    /// @param writer the client of this node that has done it; null if it was another one, or none
    public void wrote(WriteSet writeSet, @Nullable Tracker writer) {
        ChangeStreams others = streams != null && streams.isWantedElsewhere() ? streams : null;
        if (!keys.isWanted() && others == null) return;
        for (WriteSet.Change change : writeSet.changes()) {
            switch (change) {
                case WriteSet.Change.OfRow row -> {
                    if (row.key().kind() != RowKey.HEAD_SPACE) continue;
                    byte[] key = keys.shownAs(Key.bytesOfHead(row.key().bytes()));
                    keys.changed(key, writer);
                    if (others != null) others.changed(key);
                }
                case WriteSet.Change.DeleteRange range -> {
                    if (range.from().kind() != RowKey.HEAD_SPACE) continue;
                    keys.flushed(writer);
                    if (others != null) others.changedAll();
                }
            }
        }
    }
}
