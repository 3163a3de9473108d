package io.quorate.core.node.diagnostics;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.identity.ShardId;
import io.quorate.core.log.LossLedger;
import io.quorate.core.log.Position;
import io.quorate.core.log.Reign;
import io.quorate.core.log.ReplicaLog;
import io.quorate.core.node.host.HostedReplica;
import io.quorate.core.node.host.Replicas;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.node.transport.NodeEnv;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/// Finds out what became of entries that a replica had listed as lost when it was removed.
///
/// Another replica may have such an entry, but a removed replica is not told what is committed. Its node therefore asks
/// the partition's leader once a second until it answers.
public final class LossInquiry {
    private static final long INTERVAL_NANOS = 1_000_000_000;

    private final NodeEnv env;
    private final Replicas replicas;
    private final Supplier<Metadata> metadata;
    private final BiConsumer<ShardId, ControlMessage> messenger;
    private long askedNanos;

    public LossInquiry(
            NodeEnv env,
            Replicas replicas,
            Supplier<Metadata> metadata,
            BiConsumer<ShardId, ControlMessage> messenger) {
        this.env = env;
        this.replicas = replicas;
        this.metadata = metadata;
        this.messenger = messenger;
        askedNanos = env.monotonicNanos();
    }

    /// Asks the leaders, if it is time.
    public void tick() {
        long now = env.monotonicNanos();
        if (now - askedNanos < INTERVAL_NANOS) return;
        askedNanos = now;
        replicas.forEachReplica((partition, number) -> {
            LossLedger ledger = partition.replica().ledger();
            boolean isRemoved = partition.replica().log().end().equals(Position.START);
            if (!isRemoved || ledger.open().isEmpty()) return;
            var id = PartitionId.of(number);
            metadata.get()
                    .placements()
                    .find(id)
                    .flatMap(PartitionState::leader)
                    .ifPresent(leader -> messenger.accept(
                            replicas.shard().on(leader.node()), new ControlMessage.EntriesSought(id, ledger.open())));
        });
    }

    /// Answers for entries whose fate is settled: committed, or followed by a committed entry of a later epoch.
    public void sought(ShardId from, ControlMessage.EntriesSought question) {
        HostedReplica partition = replicas.replica(question.partition().code());
        if (partition == null) return;
        Reign reign = partition.replica().reign();
        if (reign == null || !reign.isServing()) return;
        ReplicaLog log = partition.replica().log();
        SortedSet<Position> kept = new TreeSet<>();
        SortedSet<Position> lost = new TreeSet<>();
        for (Position entry : question.entries()) {
            if (log.isDecided(entry)) (log.has(entry) ? kept : lost).add(entry);
        }
        messenger.accept(from, new ControlMessage.EntriesJudged(question.partition(), kept, lost));
    }

    public void judged(ControlMessage.EntriesJudged answer) {
        HostedReplica partition = replicas.replica(answer.partition().code());
        if (partition != null) partition.replica().ledger().judged(answer.kept(), answer.lost());
    }
}
