package io.quorate.core.control;

import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.table.Feeds;
import io.quorate.core.table.PipelineOrder;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;

/// The encoding of [Metadata], in the oldest version that its feature level allows.
final class MetadataCodec {
    /// First byte of the encoding: its version.
    private static final int VERSION = 1;

    /// The version from [FeatureLevel#MOVES] on, whose placements have spans.
    private static final int WITH_SPANS = 2;

    /// The version from [FeatureLevel#REPAIR] on, with the conditions of members and with absent replicas.
    private static final int WITH_CONDITIONS = 3;

    /// The version of a cluster with several shards.
    private static final int WITH_SHARDS = 4;

    /// The version from [FeatureLevel#GATHERING] on.
    private static final int WITH_GATHERING = 5;

    /// The version of a cluster that has had a change feed.
    private static final int WITH_FEEDS = 6;

    private MetadataCodec() {}

    static void encode(Metadata metadata, ByteSink sink) {
        int level = metadata.level();
        boolean hasConditions = level >= FeatureLevel.REPAIR;
        if (!metadata.tables().feeds().equals(Feeds.NONE)) {
            sink.putByte(WITH_FEEDS);
            metadata.tables().feeds().encode(sink);
            metadata.shards().encode(sink);
        } else if (metadata.shards().count() > 1 || level >= FeatureLevel.GATHERING) {
            sink.putByte(level >= FeatureLevel.GATHERING ? WITH_GATHERING : WITH_SHARDS);
            metadata.shards().encode(sink);
        } else {
            sink.putByte(hasConditions ? WITH_CONDITIONS : level >= FeatureLevel.MOVES ? WITH_SPANS : VERSION);
        }
        sink.putVarint(metadata.index());
        sink.putLong(metadata.clusterId());
        sink.putVarint(metadata.partitioning().count());
        metadata.members().encode(sink, hasConditions);
        metadata.tables().encode(sink);
        metadata.placements().encode(sink, level);
        // Written only if needed. An older program, which would ignore the level, cannot belong to a cluster that has
        // one.
        if (level > FeatureLevel.FIRST) sink.putVarint(level);
        if (level >= FeatureLevel.ONE_REDIS)
            sink.putText(metadata.members().pipelineOrder().name());
        boolean hasTimes = metadata.libraries().hasState()
                || metadata.users().isUsed()
                || !metadata.tables().times().equals(TableTimes.NONE);
        if (hasTimes || !metadata.leaderless().equals(LeaderlessPlacements.NONE))
            metadata.leaderless().encode(sink, hasConditions);
        if (hasTimes) metadata.tables().times().encode(sink);
        // From this level on a flag says whether there are users, so that more can follow them.
        if (hasTimes && level >= FeatureLevel.LIBRARIES)
            sink.putByte(metadata.users().isUsed() ? 1 : 0);
        if (metadata.users().isUsed()) metadata.users().encode(sink);
        if (metadata.libraries().hasState()) metadata.libraries().encode(sink);
    }

    static Metadata decode(ByteSource source) {
        int version = source.getByte();
        if (version < VERSION || version > WITH_FEEDS)
            throw new MalformedException("metadata of unknown version " + version);
        try {
            Feeds feeds = version >= WITH_FEEDS ? Feeds.decode(source) : Feeds.NONE;
            Shards shards = version >= WITH_SHARDS ? Shards.decode(source) : Shards.ONE;
            long index = source.getVarint();
            long clusterId = source.getLong();
            var partitioning = new Partitioning(Fields.smallNumber(source));
            Members members = Members.decode(source, version >= WITH_CONDITIONS);
            Tables tables = Tables.decode(source).with(feeds);
            int earlier = version >= WITH_SPANS ? FeatureLevel.MOVES : FeatureLevel.FIRST;
            Placements placements =
                    Placements.decode(source, version >= WITH_GATHERING ? FeatureLevel.GATHERING : earlier);
            int level = source.remaining() > 0 ? Fields.smallNumber(source) : FeatureLevel.FIRST;
            if (level >= FeatureLevel.ONE_REDIS) members = members.ordering(source.getOneOf(PipelineOrder.values()));
            LeaderlessPlacements leaderless = source.remaining() > 0
                    ? LeaderlessPlacements.decode(source, version >= WITH_CONDITIONS)
                    : LeaderlessPlacements.NONE;
            if (source.remaining() > 0) tables = tables.with(TableTimes.decode(source));
            boolean hasUsers = source.remaining() > 0 && (level < FeatureLevel.LIBRARIES || Fields.flag(source));
            UserList users = hasUsers ? UserList.decode(source) : UserList.NONE;
            LibraryList libraries = source.remaining() > 0 ? LibraryList.decode(source) : LibraryList.NONE;
            return new Metadata(
                    index,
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
        } catch (IllegalArgumentException impossible) {
            // Well-formed numbers may be out of a record's range, such as the size of an empty replica set.
            throw new MalformedException(String.valueOf(impossible.getMessage()));
        }
    }
}
