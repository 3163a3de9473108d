package io.quorate.core.shard;

import io.quorate.core.bulk.Pace;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.ValueTypes;
import io.quorate.core.leaderless.LeaderlessCommands;
import io.quorate.core.shard.auth.Authorizer;
import io.quorate.core.shard.blocking.BlockingRequests;
import io.quorate.core.shard.bulk.BulkRequests;
import io.quorate.core.shard.bulk.SnapshotReads;
import io.quorate.core.shard.cache.Caches;
import io.quorate.core.shard.coordinator.Moments;
import io.quorate.core.shard.feed.ChangeFeeds;
import io.quorate.core.shard.forwarding.AwaitedWatches;
import io.quorate.core.shard.forwarding.Forwarding;
import io.quorate.core.shard.forwarding.RemoteLeaders;
import io.quorate.core.shard.forwarding.ReplicaCounts;
import io.quorate.core.shard.idle.IdleTimes;
import io.quorate.core.shard.leaderless.LeaderlessRequests;
import io.quorate.core.shard.leaderless.TableStates;
import io.quorate.core.shard.load.HotKeys;
import io.quorate.core.shard.load.RequestSampler;
import io.quorate.core.shard.lock.Locks;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.multi.TransactionCommands;
import io.quorate.core.shard.multi.Watches;
import io.quorate.core.shard.order.Order;
import io.quorate.core.shard.partition.KeyspaceCounts;
import io.quorate.core.shard.partition.PartitionContext;
import io.quorate.core.shard.pieces.Pieces;
import io.quorate.core.shard.range.RangeCommands;
import io.quorate.core.shard.readindex.FollowerReads;
import io.quorate.core.shard.request.Client;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ScriptKeeper;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.WaitReason;
import io.quorate.core.shard.salt.Salt;
import io.quorate.core.shard.scatter.ScatterGather;
import io.quorate.core.shard.script.LongScript;
import io.quorate.core.shard.session.CausalRequests;
import io.quorate.core.shard.session.LevelCommands;
import io.quorate.core.shard.session.Receipts;
import io.quorate.core.shard.session.SessionCommands;
import io.quorate.core.shard.session.SessionState;
import io.quorate.core.shard.stamp.CommitWait;
import io.quorate.core.shard.watermark.Watermarks;
import java.util.ArrayList;
import java.util.List;

/// The features of a shard's request path. Each lives in a package of its own, and is made and listed here.
///
/// A command needs one line in [#commands], and a prefix one in [Prefixes]. A feature that acts on every request also
/// has a line in the stage where it acts.
final class Features {
    final Authorizer authorizer;
    final Watches watches;
    final TransactionCommands transactions;
    final CausalRequests causal;
    final Receipts receipts;
    final Forwarding forwarding;
    final Order order;
    final FollowerReads followerReads;
    final ReplicaCounts replicaCounts;
    final ScatterGather scatter;
    final BlockingRequests blocking;
    final Locks locks;
    final CommitWait commitWait;
    final Transactions spanning;
    final Pieces pieces;
    final LongScript longScript;
    final BulkRequests bulk;
    final SnapshotReads snapshots;
    final LeaderlessRequests leaderless;
    final RoomQueue room;
    final ReplyRoom replyRoom;
    final HotKeys hotKeys;
    final RequestSampler sampler;
    final Caches caches;
    final IdleTimes idleTimes;
    final Salt salt;
    final ChangeFeeds feeds;
    final ValueTypes types;
    final RequestParser parser;
    final ShardContext shard;
    private final Watermarks watermarks;

    ScriptKeeper scripts = ScriptKeeper.NONE;

    /// @param given the commands that do not belong to a feature
    Features(
            ShardContext shard,
            PartitionContext storage,
            RemoteLeaders leaders,
            List<Command> given,
            CommandObserver observer,
            KeyspaceCounts counts) {
        this.shard = shard;
        authorizer = new Authorizer(this::table, shard.partitions());
        watches = new Watches(shard.env(), shard.partitions(), shard.gate().memory(), shard.rules());
        transactions = new TransactionCommands(
                watches,
                authorizer::errorAtExec,
                shard.rules(),
                storage.memory().writeBytesMax());
        causal = new CausalRequests(shard);
        receipts = new Receipts(shard.partitions(), new TableStates(shard.env(), shard.partitions())::of);
        forwarding = new Forwarding(shard, leaders, watches, new AwaitedWatches(shard));

        order = new Order(shard);
        replicaCounts = new ReplicaCounts(shard.partitions(), forwarding);
        blocking = new BlockingRequests(shard, forwarding);
        followerReads = new FollowerReads(shard, storage.keyEvents(), blocking::isAnyTaking);
        locks = new Locks(shard, blocking);
        commitWait = new CommitWait(shard);
        pieces = new Pieces(shard);
        longScript = new LongScript(shard);
        spanning = new Transactions(
                shard, storage, watches, pieces.reservations(), blocking, commitWait, longScript, forwarding);
        bulk = new BulkRequests(shard.partitions(), new Pace(shard.env()::monotonicNanos), shard.rules());
        snapshots = new SnapshotReads(shard, storage.memory().readBytesMax());
        watermarks = new Watermarks(shard.env(), shard.partitions(), shard.rules());
        salt = new Salt(shard.partitions(), this::table);
        var moments = new Moments(spanning.attempts, this::table, salt::isShown);
        scatter = new ScatterGather(
                shard, forwarding, causal, moments, storage.memory().readBytesMax());
        sampler = new RequestSampler(shard.env(), shard.partitions());
        hotKeys = new HotKeys(shard.env(), shard.partitions());
        caches = new Caches(shard, storage, counts, watches::isWatched);
        idleTimes = new IdleTimes(shard, storage.memory().readBytesMax(), caches::restore);
        types = ValueTypes.of(given);
        feeds = new ChangeFeeds(shard, storage, types, authorizer::allows, authorizer::mayReadAll);
        room = new RoomQueue(storage.backpressure(), shard.scheduler());
        replyRoom = new ReplyRoom(shard, storage.memory().readBytesMax());
        parser = new RequestParser(commands(given, storage), shard.errors());
        leaderless = new LeaderlessRequests(shard, storage, table(), forwarding, watermarks, bulk.pace());
        storage.observers()
                .addAll(List.of(
                        watches,
                        blocking,
                        locks,
                        pieces.observer(),
                        pieces.reservations(),
                        longScript,
                        salt.observer(),
                        spanning.participants,
                        feeds.observer()));
    }

    private List<Command> commands(List<Command> given, PartitionContext storage) {
        List<Command> all = new ArrayList<>(given);
        all.addAll(transactions.commands());
        all.addAll(Prefixes.commands(this));
        all.add(LevelCommands.command());
        all.add(SessionCommands.command(causal));
        all.add(receipts.command());
        all.add(salt.command());
        all.add(scatter.command());
        all.addAll(spanning.commands());
        all.addAll(locks.commands());
        all.addAll(watermarks.commands());
        all.addAll(new RangeCommands(shard.partitions(), storage.memory().readBytesMax()).commands());
        all.addAll(LeaderlessCommands.commands());
        all.add(replicaCounts.command());
        all.add(feeds.command());
        all.add(blocking.remote().command());
        return all;
    }

    private CommandTable table() {
        return parser.commands();
    }

    /// Makes a connection with the state that every request needs.
    Connection connect(long id, Connection.Kind kind, Client client) {
        var connection = new Connection(id, kind, client, shard.partitions(), authorizer::allowsReadingAll);
        SessionState.begin(connection, shard);
        return connection;
    }

    /// Closes a connection, and has each feature forget it. A waker may still wake its request, without an effect.
    void disconnect(Connection connection) {
        connection.close();
        Forwarding.forget(connection, this::disconnect);
        scripts.forget(connection);
        blocking.remote().forget(connection);
        // As in Redis, a long script goes on without its client. Its EXEC may have to begin again.
        boolean goesOn = longScript.isOf(connection);
        if (!goesOn) {
            if (connection.waitsFor() == WaitReason.ROOM) room.forget(connection);
            if (connection.waitsFor() == WaitReason.PARTS) scatter.forget(connection);
            Request parked = connection.parked();
            if (parked != null) shard.scheduler().end(parked);
            else shard.scheduler().unpark(connection);
            blocking.forget(connection);
            feeds.forget(connection);
        }
        if (!goesOn || !MultiState.isOpen(connection)) transactions.end(connection);
        shard.gate().forget(connection);
    }

    /// Wakes the requests that wait for room or data, because the shard has stopped and there will be none.
    void stopped() {
        longScript.look();
        room.wakeIf(_ -> true);
        replyRoom.stopped();
        spanning.requests.stopped();
        spanning.participants.stopped();
        forwarding.awaited().stopped();
        blocking.stopped();
        feeds.stopped();
    }
}
