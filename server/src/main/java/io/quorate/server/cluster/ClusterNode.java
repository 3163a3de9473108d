package io.quorate.server.cluster;

import io.quorate.core.backup.ClusterBackup;
import io.quorate.core.backup.Gaps;
import io.quorate.core.backup.RowSink;
import io.quorate.core.clocks.ClockSurvey;
import io.quorate.core.clocks.ClockTable;
import io.quorate.core.command.Command;
import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.LogRecord;
import io.quorate.core.control.Addresses;
import io.quorate.core.control.Addresses.Endpoint;
import io.quorate.core.control.ArrivalMessage;
import io.quorate.core.control.Introduction;
import io.quorate.core.control.Member;
import io.quorate.core.control.Metadata;
import io.quorate.core.control.Newcomer;
import io.quorate.core.control.PartitionId;
import io.quorate.core.control.Rearrangement;
import io.quorate.core.control.Standing;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.LogLimits;
import io.quorate.core.log.Replica;
import io.quorate.core.log.ReplicaPorts;
import io.quorate.core.membership.ClockReading;
import io.quorate.core.membership.PeerClocks;
import io.quorate.core.node.HostedReplica;
import io.quorate.core.node.LeaderlessCopy;
import io.quorate.core.node.LeaderlessPorts;
import io.quorate.core.node.MemberRequests;
import io.quorate.core.node.Node;
import io.quorate.core.node.NodeConfig;
import io.quorate.core.node.NodeSetup;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.publish.Exchange;
import io.quorate.core.route.MetadataLeaders;
import io.quorate.core.route.RouteConfig;
import io.quorate.core.route.RouteEvent;
import io.quorate.core.route.Router;
import io.quorate.core.rule.Rules;
import io.quorate.core.script.ScriptSpread;
import io.quorate.core.shard.ClusterShard;
import io.quorate.core.shard.ReplicatedPartition;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.ShardConfig;
import io.quorate.core.shard.ShardEnv;
import io.quorate.core.shard.SlotRange;
import io.quorate.core.shard.TableMap;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.table.TableCatalog;
import io.quorate.core.table.TableName;
import io.quorate.core.tracking.Tracking;
import io.quorate.server.command.Membership;
import io.quorate.server.command.WholeCluster;
import io.quorate.server.log.NodeLog;
import io.quorate.server.peer.PeerBridge;
import io.quorate.server.peer.PeerLink;
import io.quorate.server.peer.PeerListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A node of a cluster: the protocols, the shard above them, and the connections between the nodes, on one thread.
public final class ClusterNode implements PeerListener, Membership {
    /// The resources of a cluster's node.
    ///
    /// @param standing the identity of the node, and its cluster
    /// @param newcomer the node's introduction to others
    /// @param network open connections to the other nodes
    /// @param store the node's rows
    /// @param log creates the commit log with a listener
    /// @param records records in the commit log that must be replayed
    /// @param failed called once, with the reason, when the node cannot continue
    public record Parts(
            Standing standing,
            Newcomer newcomer,
            PeerBridge network,
            OrderedStore store,
            Function<CommitLog.Listener, CommitLog> log,
            Iterator<LogRecord> records,
            Consumer<String> failed) {}

    /// The settings of the node's shard.
    public record ShardTerms(
            ShardEnv env, List<Command> commands, ShardConfig config, Duration clockSkewMax, Shard.Observer observer) {}

    /// Between two rounds of recycling the commit log holds at most this fraction of the heap. Up to one and a half
    /// times as much is in memory, where small entries take two to three times their size: less than half of the
    /// heap.
    private static final int HEAP_SHARE_OF_LOG = 10;

    /// Interval of the signal that this thread is alive; shorter than that of the heartbeats.
    private static final long BEAT_NANOS = 50_000_000;

    private final Parts parts;
    private final Standing.Belonging belonging;
    private final ShardEnv env;
    private final Node node;
    private final TableMap map;
    private final ClusterShard shard;
    private final ClusterBackup backup;
    private final ClockWatch clockWatch;
    private @Nullable Runnable whenServing;
    private Consumer<Metadata> follower = _ -> {};
    private boolean isRemoved;
    private final Readiness readiness = new Readiness();
    /// The other members of the cluster.
    private List<NodeId> others = List.of();
    private @Nullable Tracking tracking;
    private @Nullable ClockSurvey clockSurvey;

    public ClusterNode(Parts parts, ShardTerms terms) {
        this.parts = parts;
        belonging = parts.standing().cluster().orElseThrow();
        env = terms.env();
        List<CommitLog> made = new ArrayList<>(1);
        node = new Node(
                new NodeSetup(parts.newcomer(), belonging.founding(), belonging.contacts(), config(terms)),
                new NodeEnv(),
                this::host,
                listener -> {
                    made.add(parts.log().apply(listener));
                    return made.getFirst();
                },
                parts.store(),
                new SplittableRandom(env.random()),
                Rules.ALL);
        node.onLeaderless(this::hostLeaderless);
        var router = new Router(
                parts.standing().process(),
                new RouteEnv(),
                new MetadataLeaders(node::metadata, self(), node),
                RouteConfig.DEFAULT,
                Rules.ALL,
                node.replicas()::carry);
        map = new TableMap(node::metadata, node::propose);
        shard = new ClusterShard(
                env,
                terms.commands(),
                parts.store(),
                made.getFirst(),
                terms.config(),
                Rules.ALL,
                terms.observer(),
                map,
                new PartitionEvents(),
                router);
        router.serve(shard.shard());
        backup = new ClusterBackup(
                parts.standing().process(),
                env,
                node.replicas(),
                parts.store(),
                LogLimits.DEFAULT.chunkBytesMax(),
                new KnownMetadata(self(), node, map));
        clockWatch = new ClockWatch(node, map::nameOf, terms.clockSkewMax());
    }

    /// The default configuration, but with the operator's limit for the commit log, as far as the heap allows.
    private static NodeConfig config(ShardTerms terms) {
        NodeConfig usual = NodeConfig.DEFAULT;
        long wanted = terms.config().flushEveryBytes();
        long bytesMax = Runtime.getRuntime().maxMemory() / HEAP_SHARE_OF_LOG;
        if (wanted > bytesMax) {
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
                usual.logLimits(),
                Math.min(wanted, bytesMax),
                usual.quorum().withSkewMax(terms.clockSkewMax()));
    }

    private HostedReplica host(ReplicaPorts ports) {
        return shard.host(
                ports.partition(),
                slotsOf(ports.partition()),
                (listener, snapshots) -> new Replica(ports, listener, snapshots, LogLimits.DEFAULT, Rules.ALL));
    }

    private LeaderlessCopy hostLeaderless(LeaderlessPorts ports) {
        return shard.host(slotsOf(ports.partition()), ports);
    }

    /// The slots of a partition. The partitioning is fixed for the whole cluster, and known before the partition is
    /// hosted here.
    private SlotRange slotsOf(int code) {
        PartitionId id = PartitionId.of(code);
        Partitioning partitioning = id.among(Partitioning.DEFAULT);
        return new SlotRange(partitioning.firstSlot(id.number()), partitioning.slotCount());
    }

    /// The cluster's tables.
    public TableCatalog tables() {
        return node.tables();
    }

    /// Takes published messages to the other nodes, too. Called once, before [#start].
    public WholeCluster connect(Exchange exchange, Tracking tracking, ScriptSpread scripts) {
        exchange.join(parts.standing().process(), env, () -> others, node.replicas()::carry);
        tracking.join(parts.standing().process(), env, () -> others, node.replicas()::carry);
        this.tracking = tracking;
        scripts.join(env, () -> others, node.replicas()::carry);
        var whole = new OneServer(parts.standing().process(), env, node, shard, map, exchange);
        clockSurvey =
                new ClockSurvey(parts.standing().process(), new SurveyEnv(), node.membership(), node.replicas()::carry);
        return whole;
    }

    /// Passes on each new metadata, before other nodes are told that this node has it. Called once, before [#start].
    public void onMetadata(Consumer<Metadata> listener) {
        follower = listener;
    }

    /// Replays the commit log, then takes part in the cluster.
    ///
    /// @param whenServing runs once this node knows its cluster, so that it can answer clients
    public void start(Runnable whenServing) {
        this.whenServing = whenServing;
        belonging.founding().ifPresent(formed -> connect(formed.founders()));
        node.recover(parts.records());
        shard.start();
        beat();
        known(node.metadata());
    }

    private void beat() {
        parts.network().beat(node.pulse());
        clockWatch.look();
        if (whenServing == null) readiness.look(node, links(), env.isClockChecked());
        env.scheduleTick(BEAT_NANOS, this::beat);
    }

    /// The reason why no other node should stop yet after this node's start. Any thread may call.
    public Optional<String> whyNotCaughtUp() {
        return readiness.whyNotReady();
    }

    /// The alarms about clocks; empty if they agree. Any thread may call.
    public List<String> clockAlarm() {
        return clockWatch.alarms();
    }

    /// This node's newest measurement of another node's clock; empty if there is none.
    Optional<ClockReading> clockOf(NodeId other) {
        return Optional.ofNullable(clockSurvey).flatMap(survey -> survey.reading(other));
    }

    @Override
    public PeerClocks peerClocks() {
        PeerClocks clocks = node.membership().peerClocks();
        // The only voter serves without the others, which are spares. So it must not wait for their clocks.
        boolean isAlone = clocks.nodeCount() > 0
                && clocks.heard().isEmpty()
                && node.voters().equals(List.of(self()));
        return isAlone ? PeerClocks.NONE : clocks;
    }

    @Override
    public void reportAlso(Supplier<List<String>> alarms) {
        clockWatch.also(alarms);
    }

    @Override
    public void compareClocks(Consumer<ClockTable> then) {
        Objects.requireNonNull(clockSurvey).ask(then);
    }

    @Override
    public String nameOf(NodeId other) {
        return map.nameOf(other);
    }

    /// Hands leadership over to other nodes that are ready, so that clients do not notice the stop.
    ///
    /// @param then runs when this node leads nothing, or when the rest cannot be handed over
    public void leave(Runnable then) {
        node.beginStop();
        new Departure(node, env, then).begin();
    }

    /// Backs up the rows of the whole cluster: see [ClusterBackup#make].
    public void backUp(RowSink sink, Gaps gaps, Consumer<OrderedStore.Outcome> then) {
        backup.make(sink, gaps, then);
    }

    @Override
    public String report() {
        return ClusterView.of(this);
    }

    @Override
    public void rearrange(Rearrangement wish, Consumer<MemberRequests.Outcome> then) {
        node.members().ask(wish, then);
    }

    /// The node's shard, which serves the clients.
    public Shard shard() {
        return shard.shard();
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
    public NodeId self() {
        return parts.standing().node();
    }

    /// The clock of the protocols.
    long monotonicNanos() {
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
        follower.accept(metadata);
        SortedMap<NodeId, Endpoint> addresses = new TreeMap<>();
        SortedSet<NodeId> removed = new TreeSet<>();
        for (Member member : metadata.members().byId().values()) {
            if (member.is(Member.State.REMOVED)) {
                removed.add(member.id());
            } else {
                Addresses.of(member.description()).ifPresent(its -> addresses.put(member.id(), its.peer()));
            }
        }
        others = metadata.members().byId().keySet().stream()
                .filter(id -> !id.equals(self()) && !removed.contains(id))
                .toList();
        parts.network().peers(addresses);
        if (tracking != null) tracking.ledBy(leaders(metadata));
        parts.network().removed(removed);
        parts.network().require(metadata.level());
        if (removed.contains(self())) removed();
        if (!isLed(metadata)) return;
        Runnable waiting = whenServing;
        whenServing = null;
        if (waiting != null) waiting.run();
    }

    private static Set<NodeId> leaders(Metadata metadata) {
        Set<NodeId> leaders = new TreeSet<>();
        metadata.placements()
                .forEach((_, partition) -> partition.leader().ifPresent(leader -> leaders.add(leader.node())));
        return leaders;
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
            parts.network().send(from, new ArrivalMessage.Told(belonging.founding()).encode(), false);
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

    private final class NodeEnv implements io.quorate.core.node.NodeEnv {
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
        public void roomChanged() {
            shard.roomChanged();
        }

        @Override
        public void changed(Metadata metadata) {
            known(metadata);
            if (metadata.index() > 0) parts.network().seeds(List.of());
        }

        @Override
        public void failed(String why) {
            parts.failed().accept(why);
        }
    }

    private final class SurveyEnv implements ClockSurvey.Env {
        @Override
        public long monotonicNanos() {
            return env.monotonicNanos();
        }

        @Override
        public void schedule(long delayNanos, Runnable task) {
            env.schedule(delayNanos, task);
        }

        @Override
        public int level(NodeId other) {
            return node.metadata()
                    .members()
                    .find(other)
                    .map(member -> member.description().level())
                    .orElse(FeatureLevel.FIRST);
        }
    }

    private final class RouteEnv implements Router.Env {
        @Override
        public long monotonicNanos() {
            return env.monotonicNanos();
        }

        @Override
        public void schedule(long delayNanos, Runnable task) {
            env.schedule(delayNanos, task);
        }

        @Override
        public void happened(RouteEvent event) {
            // Clients are told the outcome of their own requests.
        }
    }

    private final class PartitionEvents implements ReplicatedPartition.Surroundings {
        /// Partitions led since the last log line, so that a failover is one line.
        private final List<String> led = new ArrayList<>();

        @Override
        public void touch(int partition) {
            node.replicas().touch(partition);
        }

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
