package io.quorate.core.control.metadata;

import io.quorate.core.codec.Fields;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.partition.GatherMode;
import io.quorate.core.partition.PrefixSet;
import io.quorate.core.table.PipelineOrder;
import io.quorate.core.table.Spreading;
import io.quorate.core.table.Table;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.List;

/// Encodes changes: one byte for the kind, then the fields in the order of the record.
public final class ChangeCodec {
    private static final int FORMED = 1;
    private static final int JOINED = 2;
    private static final int STARTED = 3;
    private static final int ADMITTED = 4;
    private static final int LEAVING = 5;
    private static final int REMOVED = 6;
    private static final int PLACEMENT_ADDED = 7;
    private static final int PLACEMENT_DROPPED = 8;
    private static final int TABLE_CREATED = 9;
    private static final int TABLE_ALTERED = 10;
    private static final int TABLE_DROPPED = 11;
    private static final int TABLE_CLOSED = 12;
    private static final int LEARNER_ADDED = 13;
    private static final int LEARNER_DROPPED = 14;
    private static final int EPOCH_GIVEN = 15;
    private static final int ESTABLISHED = 16;
    private static final int TABLE_ERASED = 17;
    private static final int TABLE_OCCUPIED = 18;
    private static final int REPLACED = 19;
    private static final int RAISED = 20;
    private static final int LEADERLESS_PLACED = 21;
    private static final int SEATS_CHANGED = 22;
    private static final int SEAT_FILLED = 23;
    private static final int TABLE_LEFT = 24;
    private static final int USERS_CHANGED = 25;
    private static final int LIBRARIES_CHANGED = 26;
    private static final int TIME_REWOUND = 32;
    private static final int REBUILT = 30;
    private static final int TABLE_ABANDONED = 31;
    private static final int LIBRARY_PIECE = 33;
    private static final int TABLE_ADOPTED = 34;
    private static final int PARTITION_ADDED = 35;
    private static final int SPAN_MOVED = 36;
    private static final int MOVE_GIVEN_UP = 37;
    private static final int PINNED = 38;
    private static final int FORMED_WITH_COUNT = 39;
    private static final int SEATS_REPAIRED = 40;
    private static final int MARKED = 41;
    private static final int SUBSTITUTED = 42;
    private static final int REBORN = 43;
    private static final int REPAIR_TIME_SET = 44;
    private static final int HANDED_OVER = 45;
    private static final int FOLLOWERS_SET = 46;
    private static final int SHARDS_RAISED = 47;
    private static final int PIPELINE_ORDER_SET = 48;
    private static final int FORMED_WITH_POLICY = 49;
    private static final int GATHER_MODE_SET = 50;
    private static final int GATHERED = 51;
    private static final int PLACEMENT_SPREAD = 52;
    private static final int WEIGHED = 53;
    private static final int FEED_RELEASED = 54;
    private static final int RAISED_BY_MAJORITY = 55;

    private ChangeCodec() {}

    /// Appends a change to a sink.
    public static void encode(Change change, ByteSink sink) {
        switch (change) {
            case Change.Formed formed -> {
                sink.putByte(FORMED_WITH_POLICY);
                sink.putLong(formed.clusterId());
                sink.putVarint(formed.partitionCount());
                Fields.put(sink, formed.founders(), Newcomer::encode);
                formed.table().encode(sink);
                Fields.put(sink, formed.others(), Table::encode);
                Fields.put(sink, formed.replicas(), ReplicaSet::encode);
                formed.policy().encode(sink);
            }
            case Change.OfMoves ofMoves -> encodeOfMoves(ofMoves, sink);
            case Change.OfLayout ofLayout -> encodeOfLayout(ofLayout, sink);
            case Change.OfRepair ofRepair -> encodeOfRepair(ofRepair, sink);
            case Change.PipelineOrderSet set -> {
                sink.putByte(PIPELINE_ORDER_SET);
                sink.putText(set.order().name());
            }
            case Change.Joined joined -> {
                sink.putByte(JOINED);
                joined.newcomer().encode(sink);
            }
            case Change.Started started -> {
                sink.putByte(STARTED);
                started.newcomer().encode(sink);
            }
            case Change.Weighed weighed -> {
                node(WEIGHED, weighed.node(), sink);
                sink.putVarint(weighed.weight());
            }
            case Change.Admitted admitted -> node(ADMITTED, admitted.node(), sink);
            case Change.Replaced replaced -> {
                node(REPLACED, replaced.node(), sink);
                replaced.by().encode(sink);
            }
            case Change.Leaving leaving -> node(LEAVING, leaving.node(), sink);
            case Change.Removed removed -> node(REMOVED, removed.node(), sink);
            case Change.PlacementAdded added -> {
                sink.putByte(PLACEMENT_ADDED);
                Table.encode(added.of(), sink);
                Fields.put(sink, added.replicas(), ReplicaSet::encode);
            }
            case Change.FeedReleased released -> {
                sink.putByte(FEED_RELEASED);
                sink.putText(released.table());
                sink.putVarint(released.placement());
                sink.putVarint(released.untilMillis());
            }
            case Change.PlacementDropped dropped -> {
                sink.putByte(PLACEMENT_DROPPED);
                sink.putVarint(dropped.placement());
            }
            case Change.TableCreated created -> {
                sink.putByte(TABLE_CREATED);
                created.table().encode(sink);
                sink.putVarint(created.seen());
                sink.putLong(created.wish());
            }
            case Change.TableAltered altered -> {
                sink.putByte(TABLE_ALTERED);
                altered.table().encode(sink);
                sink.putVarint(altered.version());
                sink.putLong(altered.wish());
            }
            case Change.TableDropped dropped -> {
                sink.putByte(dropped.isForced() ? TABLE_ERASED : TABLE_DROPPED);
                sink.putText(dropped.name());
                sink.putVarint(dropped.version());
                sink.putLong(dropped.wish());
            }
            case Change.TableClosed closed -> {
                sink.putByte(closed.millis() == 0 ? TABLE_CLOSED : TABLE_LEFT);
                sink.putText(closed.name());
                sink.putVarint(closed.version());
                sink.putVarint(closed.partition());
                if (closed.millis() != 0) sink.putVarint(closed.millis());
            }
            case Change.TableOccupied occupied -> {
                sink.putByte(TABLE_OCCUPIED);
                sink.putText(occupied.name());
                sink.putVarint(occupied.version());
            }
            case Change.LearnerAdded added -> {
                sink.putByte(LEARNER_ADDED);
                added.partition().encode(sink);
                added.node().encode(sink);
            }
            case Change.FollowersSet set -> {
                sink.putByte(FOLLOWERS_SET);
                set.partition().encode(sink);
                Fields.put(sink, set.followers(), NodeId::encode);
            }
            case Change.LearnerDropped dropped -> {
                sink.putByte(LEARNER_DROPPED);
                dropped.partition().encode(sink);
            }
            case Change.EpochGiven given -> {
                sink.putByte(EPOCH_GIVEN);
                given.partition().encode(sink);
                sink.putVarint(given.epoch());
                given.leader().encode(sink);
                given.replicas().encode(sink);
            }
            case Change.Established established -> {
                sink.putByte(ESTABLISHED);
                established.partition().encode(sink);
                sink.putVarint(established.epoch());
            }
            case Change.Rebuilt rebuilt -> {
                sink.putByte(REBUILT);
                rebuilt.partition().encode(sink);
                sink.putVarint(rebuilt.epoch());
                rebuilt.leader().encode(sink);
            }
            case Change.TableAbandoned abandoned -> {
                sink.putByte(TABLE_ABANDONED);
                sink.putText(abandoned.name());
                sink.putVarint(abandoned.version());
            }
            case Change.LeaderlessPlaced placed -> {
                sink.putByte(LEADERLESS_PLACED);
                sink.putText(placed.table());
                Fields.put(sink, placed.replicas(), ReplicaSet::encode);
            }
            case Change.SeatsChanged changed -> {
                sink.putByte(changed.absent().isEmpty() ? SEATS_CHANGED : SEATS_REPAIRED);
                changed.partition().encode(sink);
                sink.putVarint(changed.version());
                changed.next().encode(sink);
                if (!changed.absent().isEmpty()) Fields.put(sink, changed.absent(), NodeId::encode);
            }
            case Change.SeatFilled filled -> {
                sink.putByte(SEAT_FILLED);
                filled.partition().encode(sink);
                sink.putVarint(filled.version());
                filled.node().encode(sink);
            }
            case Change.UsersChanged changed -> {
                sink.putByte(USERS_CHANGED);
                sink.putVarint(changed.version());
                Fields.put(sink, changed.written(), Fields::putText, Fields::putText);
                Fields.put(sink, changed.removed(), Fields::putText);
                sink.putByte(changed.areAllInReach() ? 1 : 0);
                sink.putLong(changed.wish());
            }
            case Change.LibrariesChanged changed -> {
                sink.putByte(LIBRARIES_CHANGED);
                sink.putVarint(changed.version());
                sink.putVarint(changed.next());
                LibraryList.putCodes(sink, changed.written());
                Fields.put(sink, changed.removed(), Fields::putText);
                sink.putLong(changed.wish());
            }
            case Change.LibraryPiece piece -> {
                sink.putByte(LIBRARY_PIECE);
                sink.putVarint(piece.version());
                sink.putLong(piece.wish());
                sink.putVarint(piece.index());
                sink.putByte(piece.isLast() ? 1 : 0);
                sink.putSized(piece.bytes().bytes());
            }
            case Change.TimeRewound rewound -> {
                sink.putByte(TIME_REWOUND);
                sink.putVarint(rewound.millis());
            }
            case Change.ShardsRaised raised -> {
                sink.putByte(SHARDS_RAISED);
                sink.putVarint(raised.count());
            }
            case Change.RaisedByMajority _ -> sink.putByte(RAISED_BY_MAJORITY);
            case Change.Raised raised -> {
                sink.putByte(RAISED);
                sink.putVarint(raised.level());
            }
        }
    }

    private static void encodeOfLayout(Change.OfLayout change, ByteSink sink) {
        switch (change) {
            case Change.GatherModeSet set -> {
                sink.putByte(GATHER_MODE_SET);
                sink.putText(set.mode().name());
            }
            case Change.Gathered gathered -> {
                sink.putByte(GATHERED);
                sink.putVarint(gathered.placement());
                sink.putVarint(gathered.version());
                gathered.prefixes().encode(sink);
            }
            case Change.PlacementSpread spread -> {
                sink.putByte(PLACEMENT_SPREAD);
                sink.putVarint(spread.placement());
                sink.putText(spread.reason().name());
            }
        }
    }

    private static void encodeOfMoves(Change.OfMoves change, ByteSink sink) {
        switch (change) {
            case Change.TableAdopted adopted -> {
                sink.putByte(TABLE_ADOPTED);
                adopted.table().encode(sink);
                sink.putVarint(adopted.seen());
                sink.putLong(adopted.wish());
            }
            case Change.PartitionAdded added -> {
                sink.putByte(PARTITION_ADDED);
                added.partition().encode(sink);
                added.replicas().encode(sink);
                Fields.put(sink, added.pins(), NodeId::encode);
            }
            case Change.SpanMoved moved -> {
                sink.putByte(SPAN_MOVED);
                moved.move().encode(sink);
            }
            case Change.MoveGivenUp givenUp -> {
                sink.putByte(MOVE_GIVEN_UP);
                givenUp.partition().encode(sink);
                sink.putVarint(givenUp.version());
            }
            case Change.Pinned pinned -> {
                sink.putByte(PINNED);
                pinned.partition().encode(sink);
                Fields.put(sink, pinned.pins(), NodeId::encode);
            }
        }
    }

    private static void encodeOfRepair(Change.OfRepair change, ByteSink sink) {
        switch (change) {
            case Change.Marked marked -> {
                node(MARKED, marked.node(), sink);
                sink.putText(marked.condition().name());
            }
            case Change.Substituted substituted -> {
                node(SUBSTITUTED, substituted.node(), sink);
                substituted.by().encode(sink);
            }
            case Change.Reborn reborn -> {
                sink.putByte(REBORN);
                reborn.newcomer().encode(sink);
                reborn.former().encode(sink);
            }
            case Change.RepairTimeSet set -> {
                sink.putByte(REPAIR_TIME_SET);
                sink.putVarint(set.millis());
            }
            case Change.HandedOver handed -> {
                sink.putByte(HANDED_OVER);
                handed.partition().encode(sink);
                sink.putVarint(handed.version());
                handed.node().encode(sink);
            }
        }
    }

    /// Reads what [#encode(Change, ByteSink)] wrote.
    ///
    /// @throws MalformedException if the bytes are not a change
    public static Change decode(ByteSource source) {
        int kind = source.getByte();
        return Fields.decoded(() -> decode(kind, source));
    }

    private static Change decode(int kind, ByteSource source) {
        return switch (kind) {
            case FORMED, FORMED_WITH_COUNT, FORMED_WITH_POLICY ->
                new Change.Formed(
                        source.getLong(),
                        Fields.smallNumber(source),
                        Fields.list(source, Newcomer.BYTES_MIN, Newcomer::decode),
                        Table.decode(source),
                        Fields.list(source, 1, Table::decode),
                        Fields.list(source, NodeId.BYTES, ReplicaSet::decode),
                        kind == FORMED
                                ? LayoutPolicy.SPREAD
                                : LayoutPolicy.decode(
                                        source,
                                        kind == FORMED_WITH_COUNT ? FormerLevels.MOVES : FormerLevels.GATHERING));
            case GATHER_MODE_SET -> new Change.GatherModeSet(source.getOneOf(GatherMode.values()));
            case GATHERED ->
                new Change.Gathered(Fields.smallNumber(source), source.getVarint(), PrefixSet.decode(source));
            case PLACEMENT_SPREAD ->
                new Change.PlacementSpread(Fields.smallNumber(source), source.getOneOf(Spreading.values()));
            case TABLE_ADOPTED -> new Change.TableAdopted(Table.decode(source), source.getVarint(), source.getLong());
            case PARTITION_ADDED ->
                new Change.PartitionAdded(
                        PartitionId.decode(source),
                        ReplicaSet.decode(source),
                        Fields.list(source, NodeId.BYTES, NodeId::decode));
            case SPAN_MOVED -> new Change.SpanMoved(Move.decode(source));
            case MOVE_GIVEN_UP -> new Change.MoveGivenUp(PartitionId.decode(source), source.getVarint());
            case PINNED ->
                new Change.Pinned(PartitionId.decode(source), Fields.list(source, NodeId.BYTES, NodeId::decode));
            case JOINED -> new Change.Joined(Newcomer.decode(source));
            case STARTED -> new Change.Started(Newcomer.decode(source));
            case ADMITTED -> new Change.Admitted(NodeId.decode(source));
            case REPLACED -> new Change.Replaced(NodeId.decode(source), NodeId.decode(source));
            case LEAVING -> new Change.Leaving(NodeId.decode(source));
            case REMOVED -> new Change.Removed(NodeId.decode(source));
            case PLACEMENT_ADDED ->
                new Change.PlacementAdded(
                        Table.decodePlacement(source), Fields.list(source, NodeId.BYTES, ReplicaSet::decode));
            case FEED_RELEASED ->
                new Change.FeedReleased(source.getText(), Fields.smallNumber(source), source.getVarint());
            case PLACEMENT_DROPPED -> new Change.PlacementDropped(Fields.smallNumber(source));
            case TABLE_CREATED -> new Change.TableCreated(Table.decode(source), source.getVarint(), source.getLong());
            case TABLE_ALTERED -> new Change.TableAltered(Table.decode(source), source.getVarint(), source.getLong());
            case TABLE_DROPPED, TABLE_ERASED ->
                new Change.TableDropped(source.getText(), kind == TABLE_ERASED, source.getVarint(), source.getLong());
            case TABLE_CLOSED ->
                new Change.TableClosed(source.getText(), source.getVarint(), Fields.smallNumber(source));
            case TABLE_LEFT ->
                new Change.TableClosed(
                        source.getText(), source.getVarint(), Fields.smallNumber(source), source.getVarint());
            case TABLE_OCCUPIED -> new Change.TableOccupied(source.getText(), source.getVarint());
            case LEARNER_ADDED -> new Change.LearnerAdded(PartitionId.decode(source), NodeId.decode(source));
            case FOLLOWERS_SET ->
                new Change.FollowersSet(PartitionId.decode(source), Fields.list(source, NodeId.BYTES, NodeId::decode));
            case LEARNER_DROPPED -> new Change.LearnerDropped(PartitionId.decode(source));
            case EPOCH_GIVEN ->
                new Change.EpochGiven(
                        PartitionId.decode(source),
                        source.getVarint(),
                        ProcessId.decode(source),
                        ReplicaSet.decode(source));
            case ESTABLISHED -> new Change.Established(PartitionId.decode(source), source.getVarint());
            case REBUILT ->
                new Change.Rebuilt(PartitionId.decode(source), source.getVarint(), ProcessId.decode(source));
            case TABLE_ABANDONED -> new Change.TableAbandoned(source.getText(), source.getVarint());
            case LEADERLESS_PLACED ->
                new Change.LeaderlessPlaced(source.getText(), Fields.list(source, NodeId.BYTES, ReplicaSet::decode));
            case SEATS_CHANGED, SEATS_REPAIRED ->
                new Change.SeatsChanged(
                        PartitionId.decode(source),
                        source.getVarint(),
                        ReplicaSet.decode(source),
                        kind == SEATS_CHANGED ? List.of() : Fields.list(source, NodeId.BYTES, NodeId::decode));
            case WEIGHED -> new Change.Weighed(NodeId.decode(source), Fields.smallNumber(source));
            case MARKED -> new Change.Marked(NodeId.decode(source), source.getOneOf(Condition.values()));
            case SUBSTITUTED -> new Change.Substituted(NodeId.decode(source), NodeId.decode(source));
            case REBORN -> new Change.Reborn(Newcomer.decode(source), NodeId.decode(source));
            case PIPELINE_ORDER_SET -> new Change.PipelineOrderSet(source.getOneOf(PipelineOrder.values()));
            case REPAIR_TIME_SET -> new Change.RepairTimeSet(source.getVarint());
            case HANDED_OVER ->
                new Change.HandedOver(PartitionId.decode(source), source.getVarint(), NodeId.decode(source));
            case SEAT_FILLED ->
                new Change.SeatFilled(PartitionId.decode(source), source.getVarint(), NodeId.decode(source));
            case USERS_CHANGED ->
                new Change.UsersChanged(
                        source.getVarint(),
                        Fields.map(source, 2, ByteSource::getText, ByteSource::getText),
                        Fields.list(source, 1, ByteSource::getText),
                        Fields.flag(source),
                        source.getLong());
            case LIBRARIES_CHANGED ->
                new Change.LibrariesChanged(
                        source.getVarint(),
                        source.getVarint(),
                        LibraryList.codes(source),
                        Fields.list(source, 1, ByteSource::getText),
                        source.getLong());
            case LIBRARY_PIECE ->
                new Change.LibraryPiece(
                        source.getVarint(),
                        source.getLong(),
                        Fields.smallNumber(source),
                        Fields.flag(source),
                        new LibraryList.Code(source.getSized()));
            case TIME_REWOUND -> new Change.TimeRewound(source.getVarint());
            case SHARDS_RAISED -> new Change.ShardsRaised(Fields.smallNumber(source));
            case RAISED_BY_MAJORITY -> new Change.RaisedByMajority();
            case RAISED -> new Change.Raised(Fields.smallNumber(source));
            default -> throw new MalformedException("unknown kind of change: " + kind);
        };
    }

    private static void node(int kind, NodeId node, ByteSink sink) {
        sink.putByte(kind);
        node.encode(sink);
    }
}
