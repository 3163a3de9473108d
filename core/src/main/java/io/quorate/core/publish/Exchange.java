package io.quorate.core.publish;

import io.quorate.core.command.Glob;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.order.Outbox;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.store.KeyEvents;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Takes published messages to their subscribers: those of this node, and in a cluster those of all others.
///
/// A message leaves from the node whose client has published it, also if another node has carried out the request. So
/// the messages of one client arrive in their order everywhere.
///
/// All methods are called on the shard's thread.
public final class Exchange {
    private final Subscriptions subscriptions = new Subscriptions();
    private final KeyspaceChannels keyspaceChannels = new KeyspaceChannels(this);
    private @Nullable KeyEvents keyEvents;
    private final EventSetting setting = new EventSetting(this::settingChanged);
    private @Nullable Neighbours neighbours;
    private long underWayBytesMax = Long.MAX_VALUE;

    /// Bounds the messages on their way to all other shards together. Called before [#join].
    public void boundUnderWay(long bytes) {
        underWayBytesMax = bytes;
    }

    /// Joins the exchanges of the other nodes of a cluster.
    ///
    /// @param others all other shards of the cluster, at any time
    /// @param carriage makes the sender of messages to other nodes, given their receiver:
    ///     [io.quorate.core.node.host.Replicas#carry]
    public void join(
            ProcessId self,
            int shard,
            ShardEnv env,
            Supplier<? extends Collection<ShardId>> others,
            NodeWatch watch,
            Function<PeerService, PeerChannel> carriage) {
        neighbours = new Neighbours(
                self,
                shard,
                env,
                others,
                watch,
                carriage,
                subscriptions,
                underWayBytesMax,
                this::publish,
                this::applyLetters);
        settingChanged();
    }

    /// Has [#setEvents] hold for all nodes of a cluster.
    ///
    /// @param others the other nodes that can answer, at any time
    /// @param carriage as for [#join]
    public void shareEvents(
            ShardEnv env, Supplier<? extends Collection<ShardId>> others, Function<PeerService, PeerChannel> carriage) {
        setting.join(env, others, carriage);
    }

    /// Has the value of [#setEvents] outlast the process. Called before the shard starts.
    ///
    /// @param version that of the value which was kept last; 0 if there is none
    /// @param keeper makes each later version and its letters durable, before other nodes learn of them
    public void keepEvents(long version, String letters, BiConsumer<Long, String> keeper) {
        setting.keep(version, letters, keeper);
    }

    // ---- Events of keys ----

    /// Publishes the events of the keys that this node leads.
    public void announce(KeyEvents events) {
        keyEvents = events;
        events.listen(keyspaceChannels::publish);
        events.onLoss(() -> {
            if (neighbours != null) neighbours.lose();
        });
        applyLetters();
    }

    /// Takes the value in this node's configuration. While this node runs, all nodes of a cluster publish these events,
    /// until [#setEvents] is called on any of them.
    ///
    /// @param letters letters of `notify-keyspace-events`
    public void configureEvents(String letters) {
        setting.configure(letters);
    }

    /// Sets which events are published, in a cluster by all nodes. Only a single node runs `then` inside the call.
    ///
    /// @param letters letters of `notify-keyspace-events`
    /// @param then runs once the other nodes have the value, or after about a second
    public void setEvents(String letters, Runnable then) {
        setting.set(letters, then);
    }

    /// The letters of `notify-keyspace-events` on this node, in any order; a letter may occur twice.
    public String events() {
        return setting.letters();
    }

    /// True if [#setEvents] was called, on any node.
    public boolean areEventsSet() {
        return setting.isSet();
    }

    private void settingChanged() {
        if (neighbours != null) neighbours.wish(setting.configured());
        applyLetters();
    }

    private void applyLetters() {
        if (keyEvents == null) return;
        var all = new StringBuilder(setting.letters());
        for (Neighbour other : others()) all.append(other.wishes());
        keyspaceChannels.want(all.toString(), keyEvents);
    }

    // ---- Messages ----

    /// Tells the other shards of new and ended subscriptions now, and not only at the end of the turn.
    public void reportNow() {
        if (neighbours != null) neighbours.report();
    }

    /// Runs a task once all nodes count this shard's subscriptions as they are now; perhaps inside the call. A node
    /// that does not answer delays it by half a second, and later tasks not at all.
    public void whenCounted(Runnable task) {
        if (neighbours == null) task.run();
        else neighbours.whenCounted(task);
    }

    /// Tells the other nodes that this process stops in order, so that their subscribers can stay.
    public void leave() {
        if (neighbours != null) neighbours.leave();
    }

    /// The subscriptions of this node's clients.
    public Subscriptions subscriptions() {
        return subscriptions;
    }

    /// Publishes a message.
    ///
    /// @param kind that of the channel: not [Kind#PATTERN]
    public void publish(Kind kind, byte[] channel, byte[] payload) {
        if (neighbours != null) neighbours.publish(kind, channel, payload);
        subscriptions.deliver(kind, channel, payload);
    }

    /// As above, for a request that takes effect now: the message passes its connection's [Outbox].
    public void publish(Connection connection, Kind kind, byte[] channel, byte[] payload) {
        Outbox.add(connection, (long) channel.length + payload.length, () -> {
            Optional<ShardId> origin = connection.client().origin();
            if (origin.isEmpty() || neighbours == null) {
                publish(kind, channel, payload);
                return;
            }
            var message = new ByteSink(channel.length + payload.length + 32);
            message.putText(kind.name());
            message.putSized(channel);
            message.putSized(payload);
            if (!connection.client().takesBack(message.toByteArray())) publish(origin, kind, channel, payload);
        });
    }

    /// Publishes a message that has come back with the replies of another shard.
    public void publishReturned(ByteSource message) {
        publish(message.getOneOf(Kind.values()), message.getSized(), message.getSized());
    }

    /// Publishes a message for a client of another node, apart from its replies.
    ///
    /// @param origin that node; empty for this one
    public void publish(Optional<ShardId> origin, Kind kind, byte[] channel, byte[] payload) {
        if (origin.isEmpty() || neighbours == null) publish(kind, channel, payload);
        else neighbours.giveBack(origin.get(), kind, channel, payload);
    }

    // ---- Figures ----

    private Collection<Neighbour> others() {
        return neighbours == null ? List.of() : neighbours.all();
    }

    /// Number of deliveries of a message published now: a client counts once for its channel and once for each pattern
    /// that matches.
    public long receivers(Kind kind, byte[] channel) {
        var topic = new Topic(channel);
        long count = subscriptions.receivers(kind, topic);
        for (Neighbour other : others()) count += other.receivers(kind, topic);
        return count;
    }

    /// Number of subscribers of a channel, without those of patterns.
    public long subscribers(Kind kind, byte[] channel) {
        var topic = new Topic(channel);
        long count = subscriptions.count(kind, topic);
        for (Neighbour other : others()) count += other.of(kind).getOrDefault(topic, 0L);
        return count;
    }

    private Set<Topic> topics(Kind kind) {
        Set<Topic> all = new LinkedHashSet<>(subscriptions.topics(kind));
        for (Neighbour other : others()) all.addAll(other.of(kind).keySet());
        return all;
    }

    /// The channels with subscribers whose names match a pattern.
    public List<byte[]> channels(Kind kind, Glob pattern) {
        return topics(kind).stream()
                .map(Topic::bytes)
                .filter(name -> pattern.matches(name, 0, name.length))
                .toList();
    }

    /// Number of channels with subscribers.
    public long channelCount(Kind kind) {
        return topics(kind).size();
    }

    /// Number of different patterns with subscribers.
    public long patternCount() {
        return topics(Kind.PATTERN).size();
    }
}
