package io.quorate.core.shard.blocking;

import io.quorate.core.command.Refusal;
import io.quorate.core.identity.ShardId;
import io.quorate.core.partition.KeyHash;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.txn.TxnNetwork;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The client's side of [Turns]: keeps the places of this shard's pops, and runs a pop when it gets an offer.
final class SpanningWaits {
    /// Interval at which places are renewed, since a message may be lost, and a leader may have passed a pop over.
    private static final long RENEW_NANOS = 1_000_000_000;

    /// Keeps the renewals below ten thousand pops a second.
    private static final long RENEW_NANOS_A_WAIT = 100_000;

    private record Offered(ShardId leader, long turn) {}

    private static final class Waiting {
        private final KeyWaits.Wait wait;
        /// The shards that may have a place for the pop.
        private final Set<ShardId> leaders = new TreeSet<>();
        /// The offers since the last run has begun.
        private List<Offered> offers = new ArrayList<>(0);
        /// The offers for which the pop runs now.
        private List<Offered> taken = List.of();

        Waiting(KeyWaits.Wait wait) {
            this.wait = wait;
        }
    }

    private final ShardContext shard;
    private final BlockingRequests blocking;
    private final Turns turns;

    /// By number, the oldest first.
    private final Map<Long, Waiting> all = new LinkedHashMap<>();

    /// The epoch in which each partition was asked for places since the last renewal; 0 if it had no leader.
    private final Map<Integer, Long> epochs = new TreeMap<>();

    private long renewedNanos;

    SpanningWaits(ShardContext shard, BlockingRequests blocking, Turns turns) {
        this.shard = shard;
        this.blocking = blocking;
        this.turns = turns;
        renewedNanos = shard.env().monotonicNanos();
    }

    private TurnMessage.Waiter nameOf(Waiting waiting) {
        return new TurnMessage.Waiter(turns.leaders().self().start(), waiting.wait.place());
    }

    /// Takes a pop whose run has found nothing.
    void waits(KeyWaits.Wait wait) {
        Waiting waiting = all.computeIfAbsent(wait.place(), _ -> new Waiting(wait));
        join(waiting);
        pass(waiting);
        if (!waiting.offers.isEmpty()) shard.env().schedule(0, () -> run(waiting));
    }

    private void join(Waiting waiting) {
        Map<Integer, List<RowKey>> rows = new TreeMap<>();
        long keysHash = 0;
        for (RowKey row : waiting.wait.rows()) {
            if (!turns.isAtLeader(waiting.wait.request(), row)) continue;
            keysHash += KeyHash.of(row.bytes());
            try {
                int partition = shard.partitions()
                        .targetOf(Key.bytesOfHead(row.bytes()))
                        .number();
                rows.computeIfAbsent(partition, _ -> new ArrayList<>()).add(row);
            } catch (Refusal _) {
                // The table comes or goes. The pop runs again when the tables change.
            }
        }
        for (var each : rows.entrySet()) {
            TxnNetwork.Leader leader = turns.leaders().leaderOf(each.getKey());
            epochs.putIfAbsent(each.getKey(), leader == null ? 0 : leader.epoch());
            if (leader == null) continue;
            waiting.leaders.add(leader.shard());
            turns.send(
                    leader.shard(),
                    new TurnMessage.Join(
                            nameOf(waiting), each.getKey(), waiting.wait.type(), keysHash, each.getValue()));
        }
    }

    void onOffer(ShardId from, TurnMessage.Offer offer) {
        Waiting waiting = all.get(offer.waiter().number());
        if (waiting == null || !nameOf(waiting).equals(offer.waiter())) {
            turns.send(from, new TurnMessage.Leave(offer.waiter()));
            return;
        }
        if (offer.turn() != 0) turns.send(from, new TurnMessage.Accept(offer.waiter(), offer.turn()));
        waiting.offers.add(new Offered(from, offer.turn()));
        run(waiting);
    }

    /// A run that is under way may have missed the data of an offer, so another one follows it.
    private void run(Waiting waiting) {
        if (waiting.offers.isEmpty() || waiting.wait.isRunning() || !waiting.wait.isCurrent()) return;
        waiting.taken = waiting.offers;
        waiting.offers = new ArrayList<>(0);
        blocking.runAgain(waiting.wait);
        if (waiting.wait.isCurrent() && !waiting.wait.isRunning()) pass(waiting); // the client is leaving
    }

    private void pass(Waiting waiting) {
        for (Offered each : waiting.taken)
            if (each.turn() != 0) turns.send(each.leader(), new TurnMessage.Pass(nameOf(waiting), each.turn()));
        waiting.taken = List.of();
    }

    /// Gives up the places of any request that has ended.
    void leave(KeyWaits.Wait wait) {
        Waiting waiting = all.remove(wait.place());
        if (waiting == null) return;
        for (ShardId leader : waiting.leaders) turns.send(leader, new TurnMessage.Leave(nameOf(waiting)));
    }

    /// Renews the places when that is due, or when a partition has a new leader.
    void tick(long nowNanos) {
        boolean isDue = nowNanos - renewedNanos >= RENEW_NANOS + all.size() * RENEW_NANOS_A_WAIT;
        if (!isDue && epochs.entrySet().stream().noneMatch(each -> isLedAnew(each.getKey(), each.getValue()))) return;
        renewedNanos = nowNanos;
        epochs.clear();
        for (Waiting waiting : all.values()) if (!waiting.wait.isRunning()) join(waiting);
    }

    private boolean isLedAnew(int partition, long epoch) {
        TxnNetwork.Leader leader = turns.leaders().leaderOf(partition);
        return leader != null && leader.epoch() != epoch;
    }
}
