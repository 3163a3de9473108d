package io.quorate.core.control.metadata;

import static io.quorate.core.control.metadata.RefusedException.unless;

import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Capacity;
import io.quorate.core.table.Feeds;
import io.quorate.core.table.PipelineOrder;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Table;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Everything that a cluster has decided about itself: its members, its tables, its users, its libraries of functions,
/// and the replicas and leader of each partition.
///
/// The metadata changes only by [#apply], a pure function of the metadata and the change, so all nodes that have
/// applied the same log of `system` hold the same metadata. The replica set of `system` itself is not included: it is
/// an entry in that log.
///
/// @param index number of changes made; messages carry it, so that outdated metadata is noticed
/// @param clusterId identifies the cluster; 0 before it is formed
/// @param partitioning division of the slots into partitions, the same for every placement but those whose only
///     partition has all slots: see [PartitionId#among]
/// @param leaderless partitions of the tables without leaders
/// @param level the [FeatureLevel] that the cluster's changes may need: all its nodes know it
public record Metadata(
        long index,
        long clusterId,
        Partitioning partitioning,
        Members members,
        Tables tables,
        Placements placements,
        LeaderlessPlacements leaderless,
        int level,
        UserList users,
        LibraryList libraries,
        Shards shards) {

    /// The metadata before the cluster is formed, which is the only change that it allows.
    public static final Metadata EMPTY = new Metadata(
            0,
            0,
            Partitioning.DEFAULT,
            Members.NONE,
            Tables.NONE,
            Placements.NONE,
            LeaderlessPlacements.NONE,
            0,
            UserList.NONE,
            LibraryList.NONE,
            Shards.ONE);

    /// Result of applying a change.
    public sealed interface Outcome {
        /// The change was made.
        record Changed(Metadata metadata) implements Outcome {}

        /// The change is not allowed, and nothing has changed. All nodes refuse the same changes.
        ///
        /// @param reason the problem, the value, the bound and a way out
        record Refused(String reason) implements Outcome {}
    }

    /// True if the cluster is formed, and has yet to be raised to the level of the last release. It serves no client.
    public boolean isOutdated() {
        return index > 0 && level < FeatureLevel.PREVIOUS;
    }

    /// True if the last release is refused: this one has formed the cluster, or raised it to its own level.
    public boolean isCurrent() {
        return level >= FeatureLevel.CURRENT;
    }

    /// True if all nodes run this release now. Unless the cluster [is current][#isCurrent], they may still go back.
    public boolean runsCurrent() {
        return isCurrent() || members.level() >= FeatureLevel.CURRENT;
    }

    /// Applies a change, or returns the reason why it is refused.
    public Outcome apply(Change change, Rules rules) {
        try {
            return new Outcome.Changed(changed(change, rules));
        } catch (RefusedException refused) {
            return new Outcome.Refused(refused.reason());
        }
    }

    private Metadata changed(Change change, Rules rules) {
        unless(index > 0 || change instanceof Change.Formed, "the cluster is not formed yet");
        if (change.endsOutage() && level < FormerLevels.LIBRARIES)
            return atLevel(index, FormerLevels.LIBRARIES).changed(change, rules);
        return switch (change) {
            case Change.Formed formed -> formed(formed, rules);
            case Change.Joined joined -> {
                unlessOutdated(joined.newcomer());
                yield with(members.joined(joined.newcomer(), Member.State.SPARE, rules));
            }
            case Change.Started started -> {
                unlessOutdated(started.newcomer());
                yield with(members.started(started.newcomer(), rules));
            }
            case Change.Weighed weighed -> with(members.weighed(weighed.node(), weighed.weight()));
            case Change.Admitted admitted -> with(members.admitted(admitted.node()));
            case Change.Replaced replaced -> with(members.replaced(replaced.node(), replaced.by()));
            case Change.Leaving leaving -> with(members.leaving(leaving.node()));
            case Change.Removed(NodeId node) ->
                with(members.removed(node)).atLevel(index, level).with(leaderless.givenUp(node));
            case Change.Marked marked -> with(members.marked(marked.node(), marked.condition()));
            case Change.Substituted substituted -> with(members.substituted(substituted.node(), substituted.by()));
            case Change.Reborn reborn -> {
                unlessOutdated(reborn.newcomer());
                yield with(members.reborn(reborn.newcomer(), reborn.former(), rules));
            }
            case Change.RepairTimeSet set -> with(members.repairingAfter(set.millis()));
            case Change.PipelineOrderSet set -> with(members.ordering(set.order()));
            case Change.HandedOver handed ->
                with(leaderless.changed(
                        handed.partition(), seating -> seating.handedOver(handed.version(), handed.node())));
            case Change.PlacementAdded added ->
                with(placements.added(added.of(), added.replicas(), partitioning, members, index + 1));
            case Change.PlacementDropped dropped -> placementDropped(dropped.placement());
            case Change.TableCreated created ->
                with(tables.created(created, index + 1, this::partitionCount), roomFor(created.table()));
            case Change.TableAdopted adopted ->
                with(tables.adopted(adopted, index + 1, this::partitionCount), roomFor(adopted.table()));
            case Change.PartitionAdded added -> with(SpanChanges.added(this, added));
            case Change.SpanMoved(Move move) ->
                with(SpanChanges.movedTables(this, move), SpanChanges.moved(this, move, rules));
            case Change.MoveGivenUp givenUp -> with(SpanChanges.givenUp(this, givenUp));
            case Change.OfLayout layout -> with(LayoutChanges.changed(this, layout));
            case Change.Pinned pinned ->
                with(placements.reshared(pinned.partition(), share -> share.pinnedTo(pinned.pins())));
            case Change.TableAltered altered -> tableAltered(altered);
            case Change.TableDropped dropped -> tableDropped(dropped);
            case Change.TableClosed closed -> tableClosed(closed, rules);
            case Change.FeedReleased released -> with(FeedChanges.released(tables, released));
            case Change.TableOccupied occupied -> with(tables.occupied(occupied, index + 1));
            case Change.LearnerAdded added -> learnerAdded(added);
            case Change.FollowersSet set ->
                with(placements.changed(set.partition(), state -> state.followedBy(set.followers(), members)));
            case Change.LearnerDropped dropped ->
                with(placements.changed(dropped.partition(), PartitionState::learnerDropped));
            case Change.EpochGiven given -> epochGiven(given, rules);
            case Change.Established established ->
                with(placements.changed(
                        established.partition(), state -> state.established(established.epoch(), rules)));
            case Change.Rebuilt rebuilt -> rebuilt(rebuilt, rules);
            case Change.TableAbandoned abandoned -> tableAbandoned(abandoned, rules);
            case Change.LeaderlessPlaced placed -> leaderlessPlaced(placed);
            case Change.SeatsChanged seats -> seatsChanged(seats);
            case Change.SeatFilled filled ->
                with(leaderless.changed(
                        filled.partition(), seating -> seating.filled(filled.version(), filled.node())));
            case Change.UsersChanged changed -> with(users.changed(changed));
            case Change.LibrariesChanged changed -> with(libraries.changed(changed, rules));
            case Change.LibraryPiece piece -> with(libraries.received(piece, rules));
            case Change.TimeRewound rewound -> with(tables.with(tables.times().rewound(rewound)));
            case Change.Raised(int to) -> {
                unless(
                        to <= members.level(),
                        "a node knows only feature level " + members.level() + ": upgrade it first");
                yield raised(to);
            }
            case Change.RaisedByMajority _ -> {
                unless(isOutdated(), "the cluster is at feature level " + level + " already");
                yield raised(FeatureLevel.CURRENT);
            }
            case Change.ShardsRaised raised -> with(shards.raised(raised.count(), this));
        };
    }

    /// Refuses a program that could not read the cluster's decisions.
    private void unlessOutdated(Newcomer newcomer) {
        Description description = newcomer.description();
        unless(
                description.level() >= level,
                "node " + description.name() + " knows feature level " + description.level()
                        + ", but the cluster is at " + level + ": start it with a newer version");
    }

    private Metadata raised(int to) {
        unless(to > level, "the cluster is at feature level " + level + " already");
        // Below this level, the order by key need not be anybody's choice: clusters kept it over their upgrades.
        boolean getsUsualOrder =
                to >= FeatureLevel.CURRENT && members.namingKeyOrder().isEmpty();
        return atLevel(index, to).with(getsUsualOrder ? members.ordering(PipelineOrder.CONNECTION) : members);
    }

    private Metadata atLevel(long at, int to) {
        return new Metadata(
                at, clusterId, partitioning, members, tables, placements, leaderless, to, users, libraries, shards);
    }

    /// True if a process may lead a partition in an epoch: the epoch must be the newest, and have been given to
    /// this very process. A restarted node must not continue in the epoch of its former process.
    public boolean leads(ProcessId process, PartitionId partition, long epoch, Rules rules) {
        var state = placements.find(partition).orElse(null);
        if (state == null || state.epoch() != epoch || state.leader().isEmpty()) return false;
        ProcessId leader = state.leader().get();
        return rules.hold(Rule.EPOCH_NAMES_ONE_PROCESS)
                ? leader.equals(process)
                : leader.node().equals(process.node());
    }

    /// The shard that has a partition, on every node with a copy; the first for `system` and for unknown partitions.
    public int shardOf(PartitionId id) {
        if (shards.count() == 1) return ShardId.FIRST;
        if (id.isLeaderless()) return shards.ofLeaderless(id);
        PartitionState state = placements.find(id).orElse(null);
        return state == null ? ShardId.FIRST : shards.of(id, state);
    }

    /// The address of a node's copy of a partition.
    public ShardId shardOf(PartitionId id, NodeId node) {
        return new ShardId(node, shardOf(id));
    }

    /// True if a node has, or is being given, a copy of any partition.
    public boolean isInvolved(NodeId node) {
        return leaderless.involve(node)
                || placements.byId().values().stream()
                        .flatMap(placement -> placement.partitions().stream())
                        .anyMatch(state -> state.involves(node));
    }

    /// True for a placement that only a change feed keeps. Backups and commands over all keys must not wait for it.
    public boolean hasOnlyEvents(Placement placement) {
        return tables.feeds().keep(placement.id()) && !tables.use(placement.of());
    }

    /// The number of the placement that holds a table's keys; empty if there is none yet.
    public Optional<Integer> placementOf(Table table) {
        return table.quorum().isPresent()
                ? leaderless.of(table.name()).map(LeaderlessPlacement::id)
                : placements.of(table.placement()).map(Placement::id);
    }

    /// Number of partitions that may hold a table's keys.
    private int partitionCount(Table table) {
        if (table.quorum().isPresent()) return partitioning.count();
        return placements
                .of(table.placement())
                .map(its -> its.partitions().size())
                .orElseGet(() -> Placement.bornCount(table.placement(), placements.initial(partitioning)));
    }

    /// The placements as a table needs them that is about to get other partitions.
    ///
    /// A range table begins with one range for each bucket, because its keys arrive by slots. It keeps its former
    /// partitions if it has left events there.
    private Placements roomFor(Table table) {
        if (!table.placement().isRanged()) return placements;
        if (FeedChanges.keeps(this, table.placement())) return placements.undivided(table.placement());
        unless(
                placements.hasRoomFor(table.placement()),
                "this cluster has had as many range tables as it can: restore a backup into a new one");
        return placements.withoutFormer(table.placement());
    }

    /// The first metadata of a new cluster, whose only member has the only copy of every partition. Tables, users and
    /// libraries stay.
    public Metadata refounded(long newId, Newcomer founder) {
        var alone = ReplicaSet.of(List.of(founder.process().node()));
        return new Metadata(
                index + 1,
                newId,
                partitioning,
                Members.NONE.joined(founder.holdingData(), Member.State.MEMBER, Rules.ALL),
                tables,
                placements.on((_, _) -> alone),
                leaderless.on((_, _) -> alone),
                Math.max(level, FeatureLevel.PREVIOUS),
                users,
                libraries,
                shards);
    }

    /// The first metadata of a new cluster that begins with a backup of this one. Tables, partitions, users and
    /// libraries stay. The ring places the replicas, and the partitions are dealt to the new shards.
    ///
    /// @param fresh that with which the new cluster would begin otherwise
    public Metadata restoredIn(Metadata fresh) {
        var ring = new Ring(fresh.members.takingPart(), partitioning);
        return new Metadata(
                index + 1,
                fresh.clusterId,
                partitioning,
                fresh.members,
                tables,
                placements.on((placement, number) -> ReplicaSet.of(ring.replicas(placement, number))),
                leaderless.on((name, number) -> ReplicaSet.of(ring.replicas(
                        number, tables.find(name).orElseThrow().table().placement()))),
                Math.max(level, fresh.level),
                users.isUsed() ? users : fresh.users,
                libraries,
                fresh.shards);
    }

    /// True if the rows of all partitions mean the same by other metadata: only replicas and leaders may differ.
    public boolean isLaidOutAs(Metadata other) {
        BiFunction<Placement, Integer, ReplicaSet> anywhere = (_, _) -> ReplicaSet.of(List.of(new NodeId(1)));
        return tables.equals(other.tables)
                && placements.on(anywhere).equals(other.placements.on(anywhere))
                && leaderless.byId().keySet().equals(other.leaderless.byId().keySet());
    }

    private Metadata formed(Change.Formed formed, Rules rules) {
        unless(index == 0, "the cluster was formed before");
        unless(Partitioning.isCount(formed.partitionCount()), formed.partitionCount() + " partitions");
        Partitioning dealt = new Partitioning(formed.partitionCount());
        Members founders = Members.NONE;
        for (Newcomer it : formed.founders()) {
            founders = founders.joined(it, Member.State.MEMBER, rules);
        }
        Tables first = Tables.first(formed.table(), formed.others());
        PlacementClass placement = formed.table().placement();
        unless(
                formed.policy().initialCount() == 0
                        || Partitioning.isCount(formed.policy().initialCount()),
                formed.policy().initialCount() + " partitions");
        Placements placed = new Placements(0, placements.byId(), 0, formed.policy())
                .added(placement, sets(placement, formed, dealt), dealt, founders, index + 1);
        for (PlacementClass other : first.placements()) {
            if (!other.equals(placement)) {
                placed = placed.added(other, sets(other, formed, dealt), dealt, founders, index + 1);
            }
        }
        LeaderlessPlacements seated = leaderless;
        for (Table other : formed.others()) {
            if (other.quorum().isEmpty()) continue;
            seated = seated.added(other.name(), formed.replicas(), dealt, founders);
        }
        UserList awaited = formed.bringsUsers() ? UserList.AWAITED : UserList.NONE;
        // No older program has been part of the cluster, so none has to be able to return.
        int known = founders.level() >= FormerLevels.TRANSACTIONS
                ? Math.min(founders.level(), FormerLevels.SHARDS)
                : Math.min(founders.level(), FormerLevels.LIBRARIES);
        if (Stream.concat(Stream.of(formed.table()), formed.others().stream())
                .anyMatch(table -> !table.capacity().equals(Capacity.UNBOUNDED)))
            known = Math.max(known, FormerLevels.CAPACITY);
        if (founders.level() >= FormerLevels.ONE_REDIS) {
            known = Math.min(founders.level(), FeatureLevel.CURRENT);
            founders = founders.ordering(PipelineOrder.CONNECTION);
        }
        int shardCount = known < FormerLevels.SHARDS
                ? 1
                : formed.founders().stream()
                        .mapToInt(its -> its.description().shardCount())
                        .max()
                        .orElse(1);
        return new Metadata(
                index + 1,
                formed.clusterId(),
                dealt,
                founders,
                first,
                placed,
                seated,
                known,
                awaited,
                libraries,
                Shards.of(shardCount));
    }

    /// The first replica sets of a placement.
    private static List<ReplicaSet> sets(PlacementClass of, Change.Formed formed, Partitioning dealt) {
        int count = Placement.bornCount(
                of,
                formed.policy().initialCount() == 0
                        ? dealt
                        : new Partitioning(formed.policy().initialCount()));
        unless(
                formed.replicas().size() == dealt.count(),
                formed.replicas().size() + " replica sets for " + dealt.count() + " partitions");
        return IntStream.range(0, count)
                .mapToObj(number -> formed.replicas().get((int) ((long) number * dealt.count() / count)))
                .map(set -> of.n() < set.size() ? ReplicaSet.of(set.nodes().subList(0, of.n())) : set)
                .toList();
    }

    /// The placements that have a table's keys, or events of its change feed.
    public List<Placement> feedPlacementsOf(String table) {
        TableEntry entry = tables.byName().get(table);
        Feeds.Feed feed = tables.feeds().byTable().get(table);
        if (entry == null || feed == null) return List.of();
        return placements.byId().values().stream()
                .filter(its -> entry.needs(its.of()) || feed.former().containsKey(its.id()))
                .toList();
    }

    private Metadata placementDropped(int id) {
        Placement placement = placements.byId().get(id);
        unless(placement == null || !tables.use(placement.of()), "a table needs the placement " + id);
        return with(tables, placements.dropped(id));
    }

    private Metadata leaderlessPlaced(Change.LeaderlessPlaced placed) {
        unless(
                tables.find(placed.table()).filter(TableEntry::needsNoLeaders).isPresent(),
                "table " + placed.table() + " needs no leaderless partitions");
        return with(leaderless.added(placed.table(), placed.replicas(), partitioning, members));
    }

    private Metadata seatsChanged(Change.SeatsChanged seats) {
        seats.next().nodes().forEach(members::unlessTakesPart);
        return with(leaderless.changed(
                seats.partition(), seating -> seating.changed(seats.version(), seats.next(), seats.absent())));
    }

    /// If a table is alone in its partitions, these change their placement class, and the controller then adapts
    /// their replica sets. If it shares them with other tables, or is to be divided otherwise, it has to move to
    /// other partitions.
    private Metadata tableAltered(Change.TableAltered altered) {
        Table table = altered.table();
        String name = table.name();
        Optional<Table> former = tables.find(name).map(TableEntry::table);
        boolean isOtherwise = former.filter(
                        was -> was.quorum().isPresent() != table.quorum().isPresent())
                .isPresent();
        Optional<PlacementClass> left = former.filter(was -> was.quorum().isEmpty())
                .map(Table::placement)
                .filter(was -> !was.equals(table.placement()));
        boolean isShared = left.isPresent()
                && (!tables.isAloneInItsPlacement(name)
                        || tables.use(table.placement())
                        || FeedChanges.keeps(this, table.placement()));
        boolean isDividedOtherwise =
                left.filter(was -> !was.isDividedAs(table.placement())).isPresent();
        boolean mustBeEmpty = isOtherwise
                || former.filter(was -> was.spread().salt() != table.spread().salt())
                        .isPresent();
        TableEntry.Phase phase = TableEntry.Phase.ALTERING;
        if (isShared || isDividedOtherwise)
            phase = level >= FormerLevels.MOVES ? TableEntry.Phase.RELOCATING : TableEntry.Phase.MOVING;
        if (mustBeEmpty) phase = TableEntry.Phase.MOVING;
        Tables changed = tables.altered(altered, phase, index + 1, this::partitionCount);
        if (phase != TableEntry.Phase.ALTERING) return with(changed, roomFor(table));
        return with(
                changed,
                left.map(was -> placements.reclassified(was, table.placement())).orElse(placements));
    }

    /// A table that relocates has keys in two placements, whose partitions get a task to delete them.
    private Metadata tableDropped(Change.TableDropped dropped) {
        Tables changed = tables.dropped(dropped, isCurrent(), index + 1, this::partitionCount);
        TableEntry entry = tables.find(dropped.name()).orElseThrow();
        Placements tasked = placements;
        for (Placement placement : placements.byId().values()) {
            if (entry.isRelocating() && entry.needs(placement.of()))
                tasked = tasked.abandoned(placement.id(), entry, index + 1);
        }
        return with(changed, tasked);
    }

    /// Refuses to open a table before its partitions have leaders, and to end a drop before its tasks are done.
    private Metadata tableClosed(Change.TableClosed closed, Rules rules) {
        Optional<Placements> erased = placements.erased(closed);
        if (erased.isPresent()) return with(erased.get());
        Tables changed = FeedChanges.closed(this, closed, rules).closed(closed, index + 1, rules);
        if (isCurrent() && tables.find(closed.name()).orElseThrow().phase().isClosing())
            changed = changed.with(changed.times().handedOver(closed.millis()));
        changed.find(closed.name())
                .filter(entry -> entry.phase() == TableEntry.Phase.OPEN)
                .ifPresent(entry -> unless(
                        isServed(entry.table()),
                        "the partitions that table " + closed.name() + " is to have are not led yet"));
        unless(
                changed.find(closed.name()).isPresent()
                        || placements
                                .erasing(tables.find(closed.name()).orElseThrow())
                                .isEmpty(),
                "table " + closed.name() + " still has keys in the partitions to which it was moving");
        return with(changed);
    }

    /// True if the partitions of a table exist, and have leaders if they need any.
    private boolean isServed(Table table) {
        return table.quorum().isPresent()
                ? leaderless.of(table.name()).isPresent()
                : placements.areLed(table.placement());
    }

    /// Partitions that no other table uses go with the table. Those without leaders are never shared.
    private Metadata tableAbandoned(Change.TableAbandoned abandoned, Rules rules) {
        TableEntry entry = tables.abandoned(abandoned);
        Table table = tables.closing(entry);
        Metadata without = with(tables.without(abandoned.name(), index + 1));
        if (table.quorum().isPresent() || !rules.hold(Rule.DROPPED_KEYS_ARE_ERASED)) return without;
        int id = placementOf(table).orElseThrow(() -> new RefusedException("the table has no partitions"));
        boolean isShared =
                without.tables.use(table.placement()) || without.tables.feeds().keep(id);
        long dropIndex = isCurrent() ? index + 1 : 0;
        return without.atLevel(index, level)
                .with(isShared ? placements.abandoned(id, entry, dropIndex) : placements.dropped(id));
    }

    private Metadata rebuilt(Change.Rebuilt rebuilt, Rules rules) {
        unless(members.isRunning(rebuilt.leader()), "process " + rebuilt.leader() + " does not run on its node");
        return with(
                FeedChanges.rebuilt(this, rebuilt.partition()),
                placements.changed(rebuilt.partition(), state -> state.rebuilt(rebuilt, members, rules)));
    }

    private Metadata learnerAdded(Change.LearnerAdded added) {
        members.unlessTakesPart(added.node());
        return with(placements.changed(added.partition(), state -> state.learnerAdded(added.node())));
    }

    private Metadata epochGiven(Change.EpochGiven given, Rules rules) {
        unless(
                members.isRunning(given.leader()) || !rules.hold(Rule.EPOCH_NAMES_ONE_PROCESS),
                "process " + given.leader() + " is not the one that runs on its node");
        return with(placements.changed(
                given.partition(), state -> state.epochGiven(given.epoch(), given.leader(), given.replicas(), rules)));
    }

    private Metadata with(Members changed) {
        return next(changed, tables, placements, leaderless, users, libraries, shards);
    }

    private Metadata with(Tables changed) {
        return with(changed, placements);
    }

    private Metadata with(Tables changed, Placements placed) {
        Tables fed = changed.with(changed.feeds().within(placed.byId().keySet()));
        return next(members, fed, placed, leaderless.retained(changed), users, libraries, shards);
    }

    private Metadata with(Placements changed) {
        return next(members, tables, changed, leaderless, users, libraries, shards);
    }

    private Metadata with(LeaderlessPlacements changed) {
        return next(members, tables, placements, changed, users, libraries, shards);
    }

    private Metadata with(UserList changed) {
        return next(members, tables, placements, leaderless, changed, libraries, shards);
    }

    private Metadata with(LibraryList changed) {
        return next(members, tables, placements, leaderless, users, changed, shards);
    }

    private Metadata with(Shards changed) {
        return next(members, tables, placements, leaderless, users, libraries, changed);
    }

    /// The metadata of the same cluster and level, one change later.
    private Metadata next(
            Members members,
            Tables tables,
            Placements placements,
            LeaderlessPlacements leaderless,
            UserList users,
            LibraryList libraries,
            Shards shards) {
        return new Metadata(
                index + 1,
                clusterId,
                partitioning,
                members,
                tables,
                placements,
                leaderless,
                level,
                users,
                libraries,
                shards);
    }

    /// Appends the encoded metadata to a sink.
    public void encode(ByteSink sink) {
        MetadataCodec.encode(this, sink);
    }

    /// Reads what [#encode(ByteSink)] wrote.
    ///
    /// @throws MalformedException if the bytes are not metadata, or have an unknown version
    public static Metadata decode(ByteSource source) {
        return MetadataCodec.decode(source);
    }
}
