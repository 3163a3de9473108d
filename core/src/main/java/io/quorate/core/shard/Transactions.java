package io.quorate.core.shard;

import io.quorate.core.command.Command;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.shard.blocking.BlockingRequests;
import io.quorate.core.shard.blocking.Turns;
import io.quorate.core.shard.coordinator.Attempts;
import io.quorate.core.shard.coordinator.Cuts;
import io.quorate.core.shard.coordinator.SpanningRequests;
import io.quorate.core.shard.coordinator.TransactionCounts;
import io.quorate.core.shard.forwarding.Forwarding;
import io.quorate.core.shard.multi.Watches;
import io.quorate.core.shard.participant.FeedStamps;
import io.quorate.core.shard.participant.LargeAnswers;
import io.quorate.core.shard.participant.Participants;
import io.quorate.core.shard.participant.TransactionListing;
import io.quorate.core.shard.partition.CutViews;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.PartitionContext;
import io.quorate.core.shard.pieces.Reservations;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.script.LongScript;
import io.quorate.core.shard.stamp.CommitWait;
import io.quorate.core.txn.TxnMessage;
import io.quorate.core.txn.TxnNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Connects the two sides of transactions over several partitions on one node, and gives the rest of the node its
/// access to them.
public final class Transactions {
    final Participants participants;
    final SpanningRequests requests;
    final Attempts attempts;
    private final TxnNetwork network;
    private final FeedStamps stamps;
    private final Cuts cuts;
    private final Turns turns;
    private final ShardContext shard;

    Transactions(
            ShardContext shard,
            PartitionContext storage,
            Watches watches,
            Reservations reservations,
            BlockingRequests blocking,
            CommitWait commitWait,
            LongScript longScript,
            Forwarding forwarding) {
        this.shard = shard;
        network = new TxnNetwork(shard.env());
        stamps = new FeedStamps(shard.env(), shard.partitions(), shard.rules());
        attempts = new Attempts(shard, network, storage.memory().readBytesMax());
        participants = new Participants(
                new Participants.Surroundings(
                        shard.env(),
                        shard.rules(),
                        shard.partitions(),
                        storage.backpressure(),
                        watches,
                        reservations,
                        commitWait,
                        stamps,
                        new LargeAnswers(shard.env(), shard.gate().memory()),
                        blocking::serveKeys,
                        row -> blocking.keyWaits().count(row) > 0),
                network);
        requests = new SpanningRequests(shard, storage, attempts, blocking, commitWait, longScript, forwarding);
        turns = blocking.turns();
        cuts = new Cuts(attempts);
        network.deliverTo((from, message) -> {
            if (!shard.lifecycle().isServing()) return;
            switch (message) {
                case TxnMessage.ToLeader step -> participants.receive(step);
                case TxnMessage.Answer answer -> attempts.receive(from, answer);
                case TxnMessage.Changed changed -> blocking.changed(changed.row());
            }
        });
    }

    /// Connects the pops that wait for several partitions to the other shards of a cluster.
    public void joinTurns(Function<PeerService, PeerChannel> carriage) {
        turns.join(network, carriage);
    }

    /// The network, which a cluster's node joins to the others.
    public TxnNetwork network() {
        return network;
    }

    List<Command> commands() {
        List<Command> all = new ArrayList<>(new TransactionListing(shard, participants).commands());
        all.add(cuts.command());
        return all;
    }

    public FeedStamps stamps() {
        return stamps;
    }

    public Cuts cuts() {
        return cuts;
    }

    /// Takes a cut of a single node.
    public void cutAlone(long cut) {
        for (Partition only : shard.partitions().all()) only.cuts().markAlone(cut, only.rows());
    }

    /// The views of this node's copy of a partition; null if there is no copy.
    public @Nullable CutViews viewsOf(int partition) {
        for (Partition each : shard.partitions().all()) if (each.number() == partition) return each.cuts();
        return null;
    }

    /// The waits in the partitions that this node leads.
    public Participants.Waits waits() {
        return participants.waits();
    }

    /// The transactions that this node has coordinated.
    public TransactionCounts counts() {
        return requests.counts();
    }
}
