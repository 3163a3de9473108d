package io.quorate.storage;

import io.quorate.core.command.Errors;
import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.control.bootstrap.FolderRecord;
import io.quorate.core.control.bootstrap.Standing;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.placement.LossForecast;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.log.ReplicaDamage;
import io.quorate.core.log.StoppedLog;
import io.quorate.core.node.metadata.StoredMetadata;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.standalone.Adoption;
import io.quorate.core.store.Key;
import io.quorate.core.time.HybridTime;
import io.quorate.core.wire.MalformedException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/// Makes the folder of a stopped node the start of a new cluster, after the majority of the old one was lost.
///
/// The rows stay where they are. The steps are:
/// 1. The folder is marked with the new cluster's number. From then on no node starts on it.
/// 2. All records of the commit log are applied, the locks are voided and the intents marked. All may be repeated.
/// 3. One batch for each shard gives its partitions the first state of the new cluster. The last is that with `system`.
/// 4. The commit log is deleted, the node gets its new identity, and the mark is removed.
///
/// After a crash the number in the store's metadata tells whether step 3 was done.
public final class Survivor {
    /// Least distance of the new fencing tokens from all old ones. A new era of time raises tokens by 2^43; the rest
    /// allows for clocks that were ahead by up to 25 years.
    public static final long TOKEN_MARGIN = 8_000_000_000_000L;

    private static final int KEYS_SHOWN = 20;

    private final DataFolder folder;
    /// The store of each shard.
    private final List<WaitingStore> stores;

    private final Runnable afterStep;

    private Survivor(DataFolder folder, List<WaitingStore> stores, Runnable afterStep) {
        this.folder = folder;
        this.stores = stores;
        this.afterStep = afterStep;
    }

    /// Recovers a folder, or completes a recovery that was interrupted. Blocks.
    ///
    /// @param consent receives what will happen and what may be lost, as lines for an operator, before anything is
    ///     changed; answers whether to go on
    /// @return the number of the new cluster; empty without consent
    /// @throws UnusableStoreException if the folder is in use, damaged, or has no copies of a cluster's data
    public static OptionalLong recover(Path path, Predicate<List<String>> consent) throws UnusableStoreException {
        return recover(path, consent, () -> {});
    }

    /// @param afterStep runs wherever a test may let the process end
    static OptionalLong recover(Path path, Predicate<List<String>> consent, Runnable afterStep)
            throws UnusableStoreException {
        try (DataFolder folder = DataFolder.openToRecover(path)) {
            FolderOwner owner = FolderOwner.of(path);
            List<WaitingStore> stores = new ArrayList<>();
            try {
                folder.requireShards();
                while (stores.size() < folder.shardCount()) stores.add(new WaitingStore(folder.rows(stores.size())));
                return new Survivor(folder, stores, afterStep).run(consent);
            } finally {
                stores.forEach(WaitingStore::close);
                owner.take();
            }
        } catch (IOException | UnusableStoreException | DamagedLogException | ReplicaDamage | MalformedException e) {
            throw new UnusableStoreException(path + " was not recovered: " + e.getMessage(), e);
        }
    }

    private OptionalLong run(Predicate<List<String>> consent)
            throws IOException, UnusableStoreException, DamagedLogException {
        OptionalLong begun = folder.recovering();
        Metadata stored =
                StoredMetadata.read(stores.getFirst().store().applied(PartitionId.SYSTEM.code()), new StoppedLog());
        if (begun.equals(OptionalLong.of(stored.clusterId()))) {
            if (!consent.test(List.of("an interrupted recovery is completed"))) return OptionalLong.empty();
            return finish(stored);
        }
        NodeId self = oldIdentity();
        List<SurvivorRows> shards =
                new ArrayList<>(List.of(new SurvivorRows(stores.getFirst(), folder.log(), ShardId.FIRST, null)));
        Metadata old = shards.getFirst().metadata();
        // The node may have stopped before it made the files of the newest shards.
        folder.makeShards(old.shards().count());
        while (stores.size() < old.shards().count()) stores.add(new WaitingStore(folder.rows(stores.size())));
        for (int shard = 1; shard < stores.size(); shard++)
            shards.add(new SurvivorRows(stores.get(shard), folder.log(shard), shard, old));
        Member member = old.members()
                .find(self)
                .filter(_ -> old.isInvolved(self))
                .orElseThrow(() -> new UnusableStoreException(
                        "the node has no replica of any partition: choose another survivor, or restore a backup"));
        long newestTime =
                shards.stream().mapToLong(SurvivorRows::newestTime).max().orElseThrow();
        long time = nextEra(old, newestTime);
        List<String> lines = forecast(old, member, newestTime);
        lines.addAll(doubts(SurvivorRows.inDoubt(shards)));
        if (!consent.test(lines)) return OptionalLong.empty();

        var random = new SecureRandom();
        long clusterId = random.nextLong(1, Long.MAX_VALUE);
        folder.needsShards(old.shards().count());
        folder.beginRecovery(clusterId);
        afterStep.run();
        for (SurvivorRows each : shards) each.settle();
        flush();
        afterStep.run();
        for (SurvivorRows each : shards) {
            each.voidLocks(time);
            each.orphanIntents();
        }
        flush();
        afterStep.run();
        var founder = new ProcessId(new NodeId(random.nextLong(1, Long.MAX_VALUE)), 1);
        Metadata first = old.refounded(
                clusterId, new Newcomer(founder, member.description().current()));
        for (SurvivorRows each : shards.reversed()) {
            each.refound(inEra(first, time), founder.node());
            afterStep.run();
        }
        return finish(first);
    }

    private void flush() throws IOException {
        for (WaitingStore store : stores) store.flush();
    }

    private NodeId oldIdentity() throws UnusableStoreException {
        Optional<Standing> standing =
                folder.standing().read().filter(its -> its.cluster().isPresent());
        if (standing.isEmpty()) {
            throw new UnusableStoreException("it belongs to no cluster, and needs no recovery: start a node on it");
        }
        if (Adoption.isDue(stores.getFirst().store())) {
            throw new UnusableStoreException(
                    "the node has not divided its data into partitions yet: start it, stop it after the log has said"
                            + " cluster.adopted, and try again");
        }
        return standing.get().node();
    }

    /// The present time in an era that the old cluster had not reached. Fencing tokens follow the time, so those of
    /// locks that this node has never seen are passed, too.
    private static long nextEra(Metadata old, long newestTime) throws UnusableStoreException {
        int era = HybridTime.era(
                Math.max(newestTime, HybridTime.of(old.tables().times().rewoundMillis(), 0)));
        if (era < HybridTime.ERA_MAX) return HybridTime.inEra(era + 1, System.currentTimeMillis());
        throw new UnusableStoreException("the data have had " + HybridTime.ERA_MAX
                + " recoveries and rewinds of their time, so fencing tokens cannot be raised again");
    }

    private static Metadata inEra(Metadata first, long time) {
        return switch (first.apply(new Change.TimeRewound(HybridTime.eraMillis(time)), Rules.ALL)) {
            case Metadata.Outcome.Changed(Metadata after) -> after;
            case Metadata.Outcome.Refused(String reason) -> throw new IllegalStateException(reason);
        };
    }

    private static List<String> forecast(Metadata old, Member member, long newestTime) {
        String name = member.description().name();
        List<String> lines = new ArrayList<>();
        lines.add(name + " leaves cluster " + Long.toHexString(old.clusterId())
                + ", and becomes the only node of a new cluster");
        lines.add(
                newestTime == 0
                        ? "it has no write"
                        : "its newest write is of " + Instant.ofEpochMilli(HybridTime.millis(newestTime)));
        lines.add("what may be lost: writes and changes of tables, users and functions that it had not received");
        lines.addAll(LossForecast.of(old, member.id()::equals));
        lines.add("writes that were answered with -UNCERTAIN, or not at all, may take effect");
        lines.add(String.format(
                Locale.ROOT,
                "all held locks are void, and fencing tokens are raised by a margin of at least %d",
                TOKEN_MARGIN));
        lines.add("session tokens and nodes of the old cluster are refused");
        return lines;
    }

    private static List<String> doubts(Map<String, List<Key>> inDoubt) {
        List<String> lines = new ArrayList<>();
        lines.add("of a transaction over several partitions among its last writes, it may have only a part");
        inDoubt.forEach((id, keys) -> lines.add("transaction " + id + " is in doubt, and holds "
                + keys.stream()
                        .limit(KEYS_SHOWN)
                        .map(key -> Errors.quoted(key.bytes()))
                        .toList()));
        if (!inDoubt.isEmpty()) lines.add("settle each after the start with TRANSACTIONS SETTLE id COMMIT, or ABORT");
        return lines;
    }

    private long formerClusterId() throws IOException {
        try {
            return folder.standing()
                    .read()
                    .flatMap(Standing::cluster)
                    .orElseThrow()
                    .clusterId();
        } catch (UnusableStoreException unusable) {
            throw new IOException(unusable.getMessage(), unusable);
        }
    }

    private OptionalLong finish(Metadata first) throws IOException {
        for (int shard = 0; shard < stores.size(); shard++) {
            for (Path segment : BackupFiles.list(folder.log(shard))) BackupFiles.delete(segment);
            SyncedFiles.syncFolder(folder.log(shard));
        }
        afterStep.run();
        Member founder = first.members().takingPart().getFirst();
        var cluster = new Standing.Belonging(first.clusterId(), Optional.empty(), List.of(founder.id()));
        long formerId = formerClusterId();
        // After an interruption, the folder may name the new cluster already.
        if (formerId != first.clusterId()) folder.history().write(FolderRecord.recovered(founder.process(), formerId));
        folder.standing().write(new Standing(founder.id(), founder.start(), Optional.empty(), Optional.of(cluster)));
        afterStep.run();
        folder.endRecovery();
        return OptionalLong.of(first.clusterId());
    }
}
