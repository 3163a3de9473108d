package io.quorate.server.cluster;

import io.quorate.core.backup.Gaps;
import io.quorate.core.backup.RowSink;
import io.quorate.core.clocks.ClockTable;
import io.quorate.core.command.Command;
import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.LogRecord;
import io.quorate.core.control.bootstrap.ArrivalMessage;
import io.quorate.core.control.bootstrap.Introduction;
import io.quorate.core.control.bootstrap.Standing;
import io.quorate.core.control.metadata.Addresses;
import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.Reign;
import io.quorate.core.membership.ClockReading;
import io.quorate.core.membership.PeerClocks;
import io.quorate.core.node.Node;
import io.quorate.core.node.admin.MemberRequests;
import io.quorate.core.node.host.HostedReplica;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.node.metadata.NodeSetup;
import io.quorate.core.partition.GatherMode;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.route.RouteConfig;
import io.quorate.core.rule.Rules;
import io.quorate.core.runtime.NodeHooks;
import io.quorate.core.runtime.NodePorts;
import io.quorate.core.runtime.NodeRuntime;
import io.quorate.core.runtime.NodeServices;
import io.quorate.core.shard.CommandObserver;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.ShardConfig;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.table.TableCatalog;
import io.quorate.core.table.TableName;
import io.quorate.core.users.ClusterUsers;
import io.quorate.server.command.Membership;
import io.quorate.server.log.NodeLog;
import io.quorate.server.peer.PeerBridge;
import io.quorate.server.peer.PeerLink;
import io.quorate.server.peer.PeerListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One shard of a cluster's node: the [NodeRuntime] on real connections to the other nodes, on one thread. The first
/// shard also looks after those connections, and watches clocks and members.
public final class ClusterNode implements PeerListener, Membership {
    /// The resources of a cluster's node.
    ///
    /// @param standing the identity of the node, and its cluster
    /// @param newcomer the node's introduction to others
    /// @param network open connections to the other nodes
    /// @param store the node's rows
    /// @param log creates the commit log with a listener
    /// @param records records in the commit log that must be replayed
    /// @param users keeps the node's copy of the users
    /// @param failed called once, with the reason, when the node cannot continue
    /// @param shard the number of this one among the `shards`
    /// @param needsShards notes on the disk that the cluster has so many; gives the reason if it cannot
    public record Parts(
            Standing standing,
            Newcomer newcomer,
            PeerBridge network,
            OrderedStore store,
            Function<CommitLog.Listener, CommitLog> log,
            Iterator<LogRecord> records,
            ClusterUsers.Host users,
            Consumer<String> failed,
            ClusterShards shards,
            int shard,
            IntFunction<Optional<String>> needsShards) {}

    /// The settings of the node's shard.
    public record ShardTerms(
            ShardEnv env,
            List<Command> commands,
            NodeServices services,
            ShardConfig config,
            Duration clockSkewMax,
            CommandObserver observer) {}

    /// Between two rounds of recycling the commit log holds at most this fraction of the heap. Twice as much may be in
    /// memory, and half as much again while a follower gets a snapshot. Small entries take two to three times their
    /// size there.
    private static final int HEAP_SHARE_OF_LOG = 10;

    /// Interval of the signal that this thread is alive; shorter than that of the heartbeats.
    private static final long BEAT_NANOS = 50_000_000;

    /// Longest time without a word from the controller for which a node still counts as part of a working majority.
    private static final long MAJORITY_NANOS = 10_000_000_000L;

    private final Parts parts;
    private final Standing.Belonging belonging;
    private final ShardEnv env;
    private final Node node;
    private final NodeRuntime runtime;
    private final ClockWatch clockWatch;
    private final HealthWatch healthWatch;
    private Supplier<List<String>> allAlarms = List::of;

    private @Nullable Runnable whenServing;
    private volatile boolean isOutdated;
    private final NodeServices services;
    private final long beganNanos;
    private boolean isRemoved;
    private volatile boolean isInMajority;

    /// The number of shards that the cluster has.
    private volatile int usedCount = 1;

    private final Readiness readiness = new Readiness();

    public ClusterNode(Parts parts, ShardTerms terms) {
        this.parts = parts;
        belonging = parts.standing().cluster().orElseThrow();
        env = terms.env();
        beganNanos = env.monotonicNanos();
        var setup = new NodeSetup(
                parts.newcomer(),
                belonging.founding(),
                belonging.contacts(),
                config(terms, parts.shards().count()));
        runtime = new NodeRuntime(
                new NodeRuntime.Settings(
                        setup,
                        Partitioning.DEFAULT,
                        RouteConfig.DEFAULT.sharedBy(parts.shards().count()),
                        terms.config(),
                        terms.commands(),
                        terms.observer(),
                        Rules.ALL),
                new NodePorts(
                        new NodeEnv(),
                        env,
                        parts.store(),
                        parts.log(),
                        parts.users(),
                        parts.shards().seenBy(parts.shard()),
                        parts.shards()::countConnection),
                terms.services(),
                new PartitionEvents());
        services = terms.services();
        node = runtime.node();
        clockWatch = new ClockWatch(node, runtime::nameOf, terms.clockSkewMax(), env.monotonicNanos());
        healthWatch = new HealthWatch(self(), node, env.monotonicNanos());
        parts.shards().add(parts.shard(), this);
    }

    private boolean isFirst() {
        return parts.shard() == ShardId.FIRST;
    }

    /// The node's first shard. Its state may be read during a [halt][#halted].
    ClusterNode first() {
        return parts.shards().get(ShardId.FIRST);
    }

    /// All shards of the node, for use during a halt.
    List<ClusterNode> shards() {
        return parts.shards().all();
    }

    /// See [io.quorate.server.net.ShardThreads#halted].
    <T> T halted(Supplier<T> work) {
        return parts.shards().halted(parts.shard(), work);
    }

    /// This node's lead of a partition in its present epoch, on whichever shard; empty if it has none. During a halt.
    public Optional<Reign> reignOf(PartitionId id, PartitionState state) {
        for (ClusterNode shard : shards()) {
            HostedReplica hosted = shard.node.replicas().replica(id.code());
            if (hosted != null)
                return Optional.ofNullable(hosted.replica().reign()).filter(reign -> reign.epoch() == state.epoch());
        }
        return Optional.empty();
    }

    /// The default configuration, but with the operator's limit for the commit log, as far as the heap allows.
    private static NodeConfig config(ShardTerms terms, int shardCount) {
        NodeConfig usual = NodeConfig.DEFAULT;
        long wanted = terms.config().flushEveryBytes();
        long bytesMax = Runtime.getRuntime().maxMemory() / HEAP_SHARE_OF_LOG / shardCount;
        if (wanted > bytesMax && shardCount == 1) {
            String why = "the log entries are in memory until the flush: a larger heap allows more";
            NodeLog.info("commitlog.flushed-earlier", "wanted-bytes", wanted, "bytes", bytesMax, "why", why);
        }
        return new NodeConfig(
                usual.membership(),
                usual.controller(),
                usual.election(),
                usual.controlInterval(),
                usual.stuckAfter(),
                usual.leaseTerms(),
                usual.logLimits()
                        .keeping(Math.min(Math.max(wanted, usual.logLimits().viewBytesMax()), bytesMax / 2)),
                Math.min(wanted, bytesMax),
                usual.quorum().withSkewMax(terms.clockSkewMax()));
    }

    /// The cluster's tables.
    public TableCatalog tables() {
        return node.tables();
    }

    /// The protocols, the shard and the services.
    public NodeRuntime runtime() {
        return runtime;
    }

    /// Replays the commit log, then takes part in the cluster.
    ///
    /// @param whenServing runs once this node knows its cluster, so that it can answer clients
    public void start(Runnable whenServing) {
        this.whenServing = whenServing;
        if (isFirst()) belonging.founding().ifPresent(formed -> connect(formed.founders()));
        runtime.start(parts.records());
        beat();
        known(node.metadata());
    }

    private void beat() {
        if (isFirst()) {
            if (!node.isSilenced()) parts.network().beat(node.pulse());
            clockWatch.look(env.monotonicNanos());
            healthWatch.look(env.monotonicNanos());
            isInMajority = node.hearsMajority() && node.hasMetadataUntil(env.monotonicNanos() - MAJORITY_NANOS);
        }
        if (whenServing == null && parts.users().takesLogins()) readiness.look(node, links(), env.isClockChecked());
        if (isFirst() || readiness.whyNotReady().isPresent()) env.scheduleTick(BEAT_NANOS, this::beat);
    }

    /// See [Metadata#isOutdated]. Any thread may call.
    public boolean isOutdated() {
        return isOutdated;
    }

    /// True while this node belongs to a majority that works. First shard; any thread may call.
    public boolean isInMajority() {
        return isInMajority;
    }

    /// The reason why no other node should stop yet after this node's start. Any thread may call.
    public Optional<String> whyNotCaughtUp() {
        return shards().stream()
                .limit(usedCount)
                .flatMap(shard -> shard.readiness.whyNotReady().stream())
                .findFirst();
    }

    /// The alarms about clocks; empty if they agree. Any thread may call.
    public List<String> clockAlarm() {
        return clockWatch.alarms();
    }

    /// Sets the source of all alarms of the node, for its [ClusterView].
    public void showAlarms(Supplier<List<String>> all) {
        allAlarms = all;
    }

    List<String> allAlarms() {
        return allAlarms.get();
    }

    /// True from the first upgraded node until `quorate upgrade finish`.
    public boolean isUpgrading() {
        return healthWatch.upgradeAlarm().isPresent();
    }

    /// The alarms about members. Any thread may call.
    public List<String> memberAlarms() {
        return healthWatch.alarms();
    }

    @Override
    public Optional<Integer> weight() {
        return node.metadata()
                .members()
                .find(self())
                .map(member -> member.description().weight());
    }

    @Override
    public GatherMode gatherMode() {
        return node.metadata().placements().policy().gather();
    }

    @Override
    public boolean knowsMetadataOfStart() {
        return node.hasMetadataUntil(beganNanos);
    }

    @Override
    public Optional<Map<String, String>> settingsOfOthers() {
        if (!knowsMetadataOfStart()) return Optional.empty();
        SortedSet<NodeId> awaited = node.metadata().members().present();
        if (!awaited.remove(self())) return Optional.empty();
        Map<String, String> settings = new TreeMap<>();
        for (Introduction said : parts.network().heard()) {
            if (awaited.remove(said.newcomer().process().node()))
                settings.putAll(said.newcomer().description().settings());
        }
        return awaited.stream().allMatch(node::suspects) ? Optional.of(settings) : Optional.empty();
    }

    @Override
    public Duration repairAfter() {
        return node.metadata().members().repairAfterMillis().stream()
                .mapToObj(Duration::ofMillis)
                .findFirst()
                .orElseGet(() -> first().node.health().ownRepairAfter());
    }

    /// This node's newest measurement of another node's clock; empty if there is none.
    public Optional<ClockReading> clockOf(NodeId other) {
        return runtime.clocks().reading(other);
    }

    @Override
    public PeerClocks peerClocks() {
        return runtime.peerClocks();
    }

    @Override
    public void reportAlso(Supplier<List<String>> alarms) {
        clockWatch.also(alarms);
    }

    @Override
    public void compareClocks(Consumer<ClockTable> then) {
        if (isFirst()) runtime.clocks().ask(then);
        else node.askFirst((_, answer) -> first().compareClocks(answer), then);
    }

    @Override
    public String nameOf(NodeId other) {
        return runtime.nameOf(other);
    }

    /// See [Node#leave].
    public void leave(Runnable then) {
        node.leave(then);
    }

    /// Backs up the rows of the whole cluster: see [ClusterBackup#make].
    public void backUp(RowSink sink, Gaps gaps, Consumer<OrderedStore.Outcome> then) {
        runtime.backup().make(sink, gaps, then);
    }

    @Override
    public String report() {
        return ClusterView.of(this);
    }

    @Override
    public byte[] layout() {
        return halted(() -> new ClusterLayout(
                        first().node().metadata(), List.copyOf(first().node().voters())))
                .encode();
    }

    @Override
    public void rearrange(Rearrangement wish, Consumer<MemberRequests.Outcome> then) {
        node.members().ask(wish, then);
    }

    /// The node's shard, which serves the clients.
    public Shard shard() {
        return runtime.shard();
    }

    /// The node's protocols and its view of the cluster.
    public Node node() {
        return node;
    }

    /// The connections to the other nodes.
    public List<PeerLink> links() {
        return parts.network().links();
    }

    /// The identity of this node.
    @Override
    public NodeId self() {
        return parts.standing().node();
    }

    /// The clock of the protocols.
    public long monotonicNanos() {
        return env.monotonicNanos();
    }

    // ---- Who is there ----

    private void connect(List<Newcomer> founders) {
        SortedMap<NodeId, Endpoint> addresses = new TreeMap<>();
        for (Newcomer founder : founders) {
            Addresses.of(founder.description())
                    .ifPresent(its -> addresses.put(founder.process().node(), its.peer()));
        }
        parts.network().peers(addresses);
    }

    /// Applies changed metadata: addresses, members, and whether clients can be served.
    private void known(Metadata metadata) {
        if (metadata.index() == 0) return;
        if (isFirst()) follow(metadata);
        isOutdated = metadata.isOutdated();
        if (isOutdated
                || services.importsLibraries()
                || !isLed(metadata)
                || !node.isInUse()
                || usedCount > parts.shards().count()) return;
        Runnable waiting = whenServing;
        whenServing = null;
        if (waiting != null) waiting.run();
    }

    private void follow(Metadata metadata) {
        followShards(metadata.shards().count());
        SortedMap<NodeId, Endpoint> addresses = new TreeMap<>();
        SortedSet<NodeId> removed = new TreeSet<>();
        for (Member member : metadata.members().byId().values()) {
            if (member.is(Member.State.REMOVED)) {
                removed.add(member.id());
            } else {
                Addresses.of(member.description()).ifPresent(its -> addresses.put(member.id(), its.peer()));
            }
        }
        parts.network().peers(addresses);
        parts.network().removed(removed);
        parts.network().require(metadata.level());
        if (removed.contains(self())) removed();
    }

    /// Called before the other shards learn that they are in use.
    private void followShards(int count) {
        if (count <= usedCount) return;
        usedCount = count;
        NodeLog.info("cluster.shards", "count", count);
        Optional<String> failure = parts.needsShards().apply(count);
        if (failure.isEmpty() && count > parts.shards().count())
            failure = Optional.of("the cluster has gained shards, and this process runs only "
                    + parts.shards().count() + " of " + count + ": start it again");
        failure.ifPresent(parts.failed());
    }

    /// True if every partition of `default` has been given a leader. A new cluster serves no clients before.
    private static boolean isLed(Metadata metadata) {
        return metadata.tables()
                .find(TableName.DEFAULT)
                .filter(entry -> metadata.placements().areLed(entry.table().placement()))
                .isPresent();
    }

    // ---- What other nodes say ----

    @Override
    public void receive(NodeId from, byte[] frame) {
        Optional<ArrivalMessage> newcomers = ArrivalMessage.decode(frame);
        if (newcomers.isEmpty()) {
            node.receive(from, frame);
        } else if (newcomers.get() instanceof ArrivalMessage.Asked) {
            parts.network().send(from, new ArrivalMessage.Told(belonging.founding(), belonging.seed()).encode(), false);
        }
    }

    @Override
    public void heard(Introduction said) {
        // The metadata decides who belongs to the cluster, and at which address.
    }

    @Override
    public void lost(NodeId lost) {
        // The failure detector finds out whether the node is alive, even if its connections do not show it.
    }

    @Override
    public void ended(ProcessId process) {
        node.ended(process);
    }

    @Override
    public void removed() {
        if (isRemoved) return; // every other node reports it
        isRemoved = true;
        parts.failed()
                .accept("this node was removed from its cluster and stops: to join again as a new node, start"
                        + " it with an empty data folder");
    }

    // ---- What the protocols ask for ----

    private final class NodeEnv implements io.quorate.core.node.transport.NodeEnv {
        @Override
        public long monotonicNanos() {
            return env.monotonicNanos();
        }

        @Override
        public long wallMicros() {
            return parts.network().clock().micros();
        }

        @Override
        public void schedule(long delayNanos, Runnable task) {
            env.schedule(delayNanos, task);
        }

        @Override
        public void scheduleTick(long periodNanos, Runnable task) {
            env.scheduleTick(periodNanos, task);
        }

        @Override
        public void send(NodeId to, byte[] frame, boolean isUrgent) {
            parts.network().send(to, frame, isUrgent);
        }

        @Override
        public int level(NodeId peer) {
            return parts.network().level(peer);
        }

        @Override
        public void changed(Metadata metadata) {
            known(metadata);
        }

        @Override
        public void failed(String why) {
            parts.failed().accept(why);
        }
    }

    private final class PartitionEvents implements NodeHooks {
        /// Partitions led since the last log line, so that a failover is one line.
        private final List<String> led = new ArrayList<>();

        @Override
        public void serving(int partition, Assignment assignment) {
            if (led.isEmpty()) env.schedule(0, this::tell);
            led.add(PartitionId.of(partition) + "@" + assignment.epoch());
        }

        private void tell() {
            NodeLog.info("partitions.led", "count", led.size(), "partition@epoch", String.join(" ", led));
            led.clear();
        }
    }
}
