package io.quorate.core.control.metadata;

import io.quorate.core.codec.Fields;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.table.Feeds;
import io.quorate.core.table.PipelineOrder;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;

/// The encoding of [Metadata]. All versions are read, and the last two are written.
final class MetadataCodec {
    /// First byte of the encoding: its version.
    private static final int VERSION = 1;

    /// The version from [FormerLevels#MOVES] on, whose placements have spans.
    private static final int WITH_SPANS = 2;

    /// The version from [FormerLevels#REPAIR] on, with the conditions of members and with absent replicas.
    private static final int WITH_CONDITIONS = 3;

    /// The version of a cluster with several shards.
    private static final int WITH_SHARDS = 4;

    /// The version from [FormerLevels#GATHERING] on.
    private static final int WITH_GATHERING = 5;

    /// The version of a cluster that has had a change feed.
    private static final int WITH_FEEDS = 6;

    private MetadataCodec() {}

    static void encode(Metadata metadata, ByteSink sink) {
        int level = metadata.level();
        boolean hasFeeds = !metadata.tables().feeds().equals(Feeds.NONE);
        sink.putByte(hasFeeds ? WITH_FEEDS : WITH_GATHERING);
        if (hasFeeds) metadata.tables().feeds().encode(sink);
        metadata.shards().encode(sink);
        sink.putVarint(metadata.index());
        sink.putLong(metadata.clusterId());
        sink.putVarint(metadata.partitioning().count());
        metadata.members().encode(sink);
        metadata.tables().encode(sink);
        metadata.placements().encode(sink);
        sink.putVarint(level);
        if (level >= FormerLevels.ONE_REDIS)
            sink.putText(metadata.members().pipelineOrder().name());
        boolean hasTimes = metadata.libraries().hasState()
                || metadata.users().isUsed()
                || !metadata.tables().times().equals(TableTimes.NONE);
        if (hasTimes || !metadata.leaderless().equals(LeaderlessPlacements.NONE))
            metadata.leaderless().encode(sink);
        if (hasTimes) metadata.tables().times().encode(sink);
        // From this level on a flag says whether there are users, so that more can follow them.
        if (hasTimes && level >= FormerLevels.LIBRARIES)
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
            int earlier = version >= WITH_SPANS ? FormerLevels.MOVES : 0;
            Placements placements =
                    Placements.decode(source, version >= WITH_GATHERING ? FormerLevels.GATHERING : earlier);
            int level = source.remaining() > 0 ? Fields.smallNumber(source) : 0;
            if (level >= FormerLevels.ONE_REDIS) members = members.ordering(source.getOneOf(PipelineOrder.values()));
            LeaderlessPlacements leaderless = source.remaining() > 0
                    ? LeaderlessPlacements.decode(source, version >= WITH_CONDITIONS)
                    : LeaderlessPlacements.NONE;
            if (source.remaining() > 0) tables = tables.with(TableTimes.decode(source));
            boolean hasUsers = source.remaining() > 0 && (level < FormerLevels.LIBRARIES || Fields.flag(source));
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
