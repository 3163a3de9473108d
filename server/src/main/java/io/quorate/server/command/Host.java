package io.quorate.server.command;

import io.quorate.core.backup.Gaps;
import io.quorate.core.runtime.WholeCluster;
import io.quorate.core.script.Libraries;
import io.quorate.core.shard.Shard;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.table.TableCatalog;
import io.quorate.core.time.LatencyBuckets;
import io.quorate.server.backup.BackupList;
import io.quorate.server.backup.Schedule;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Key;
import io.quorate.server.config.S3Address;
import io.quorate.server.net.Clients;
import io.quorate.server.stats.CommandStats;
import io.quorate.server.stats.LatencyMonitor;
import io.quorate.server.stats.Rates;
import io.quorate.server.stats.SlowLog;
import io.quorate.server.stats.TableUse;
import io.quorate.server.users.Users;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// One shard of a node, as the node's own commands, its metrics and its console see it. Called on that shard's thread,
/// or during a halt.
public interface Host {
    Shard shard();

    /// Reads from all shards of the node, which stand still meanwhile.
    ///
    /// @throws io.quorate.core.command.Refusal if one does not stop in time
    <T> T inHalt(Function<Totals, T> reader);

    /// Runs a task for each shard of the node: for this one now, for the others before they take another request.
    void onAll(Consumer<Host> task);

    /// The keepers of time of all shards.
    List<Timekeeper> timekeepers();

    /// This shard's clients that wait for replicas.
    Waits waits();

    Clients clients();

    /// The users of the node, or of its cluster.
    default Users users() {
        return clients().users();
    }

    CommandStats commandStats();

    SlowLog slowLog();

    /// Refused commands and logins, for `ACL LOG`.
    Denials denials();

    /// Long events, for `LATENCY`.
    LatencyMonitor latency();

    Rates rates();

    /// The current configuration, with the changes by `CONFIG SET`.
    Configuration configuration();

    /// Applies what `CONFIG SET` has changed, on all shards.
    void configure(Configuration before, Configuration after);

    /// The keys that `CONFIG SET` has changed since the node started. Any thread may use the set.
    Set<Key<?>> changedKeys();

    /// Notes in the folder which values `CONFIG REWRITE` has written, so that they end when their lines are removed.
    void noteRewritten(Configuration values, List<Key<?>> keys, Runnable then);

    /// Number of scripts that clients may name by their hash.
    int scriptCount();

    /// The libraries of functions.
    Libraries libraries();

    /// Facts about the process, its memory and its disk.
    Facts facts();

    /// True if writes are refused because the disk is full.
    boolean isDiskFull();

    /// The cluster that the node belongs to; empty for a single node.
    Optional<Topology> topology();

    /// The same cluster, for commands that change its members.
    Optional<Membership> membership();

    /// The same cluster, as one server.
    Optional<WholeCluster> wholeCluster();

    TableCatalog tables();

    /// What this shard tells the clients of Sentinel.
    Sentinel sentinel();

    /// The keeper of the node's time.
    Timekeeper timekeeper();

    /// The store's checkpoints.
    StoreCheckpoints checkpoints();

    /// Makes a checkpoint of the stores of all shards.
    ///
    /// @param then receives the worst outcome, on this shard's thread
    void save(Consumer<OrderedStore.Outcome> then);

    /// Ends a single node's way back to the last release.
    ///
    /// @param then receives why that has failed, or nothing, on the shard's thread
    void finishUpgrade(Consumer<Optional<String>> then);

    /// Backs up all data of the node, or of its whole cluster, to a folder that does not exist yet.
    ///
    /// @param then receives the outcome, on the shard's thread
    void backUp(Path folder, Gaps gaps, Consumer<OrderedStore.Outcome> then);

    /// As above, to a place in S3 that has no backup yet.
    void backUp(S3Address place, Gaps gaps, Consumer<OrderedStore.Outcome> then);

    /// Finds the backups that are complete.
    BackupList backups();

    /// Carries out work that may wait for a disk, while the shard's thread serves clients.
    ///
    /// @param work must not throw
    /// @param then receives the result, on the shard's thread
    <T> void aside(Supplier<T> work, Consumer<T> then);

    /// Schedules a task on the shard's thread.
    void schedule(long delayNanos, Runnable task);

    /// Stops the node as SIGTERM does.
    void stop();

    /// The tables with leaders, by their names, as of a moment ago.
    SortedMap<String, TableUse> tableUses();

    /// Duration of the commit log's syncs.
    LatencyBuckets syncs();

    /// The state of the scheduled backups.
    Schedule.State backupSchedule();

    /// Number of events by kind.
    Map<String, Long> events();
}
