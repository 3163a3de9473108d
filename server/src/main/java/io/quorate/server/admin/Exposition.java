package io.quorate.server.admin;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.log.Reception;
import io.quorate.core.membership.ClockReading;
import io.quorate.core.shard.feed.ChangeFeeds;
import io.quorate.core.shard.partition.KeyspaceCounts;
import io.quorate.core.time.LatencyBuckets;
import io.quorate.server.cluster.ClusterFigures;
import io.quorate.server.cluster.ClusterFigures.MemberFigures;
import io.quorate.server.command.Host;
import io.quorate.server.command.Totals;
import io.quorate.server.net.Clients;
import io.quorate.server.stats.CommandStats;
import io.quorate.server.stats.Pauses;
import io.quorate.server.stats.TableUse;
import io.quorate.server.stats.Traffic;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/// A node's metrics for Prometheus. Built while the shards stand still, from counters that exist anyway.
public final class Exposition {
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double MICROS_PER_SECOND = 1e6;

    private final Metrics all = new Metrics();
    private final Host node;
    private final List<? extends Host> shards;
    private final Totals totals;

    private Exposition(List<? extends Host> shards) {
        this.shards = shards;
        node = shards.getFirst();
        totals = new Totals(shards);
    }

    /// All metrics of a node, as they are now.
    ///
    /// @param cluster figures of the node's cluster; empty for a single node
    public static MetricSnapshots of(List<? extends Host> shards, Optional<ClusterFigures> cluster) {
        var exposition = new Exposition(shards);
        exposition.process();
        exposition.commands();
        exposition.connections();
        exposition.defences();
        exposition.commitLog();
        exposition.rows();
        exposition.tables();
        exposition.store();
        exposition.backups();
        cluster.ifPresent(exposition::cluster);
        if (cluster.isPresent()) exposition.transactions();
        return exposition.all.build();
    }

    private void process() {
        var facts = node.facts();
        var vitals = facts.vitals();
        all.declare(InfoSnapshot.builder(), "quorate_node", "Version and transport of the node.")
                .dataPoint(InfoSnapshot.InfoDataPointSnapshot.builder()
                        .labels(Labels.of("version", facts.version(), "transport", facts.transport()))
                        .build());
        gauge(
                "quorate_start_time_seconds",
                "Start time of the node, in seconds since 1970.",
                facts.startedMillis() / 1e3);
        gauge("quorate_heap_used_bytes", "Heap in use.", facts.heapBytes());
        gauge("quorate_buffer_bytes", "Memory of socket buffers, outside the heap.", facts.bufferBytes());
        gauge("quorate_resident_memory_bytes", "Resident memory of the process.", vitals.residentBytes());
        gauge("quorate_disk_free_bytes", "Free space on the data's disk.", vitals.diskFreeBytes());
        gauge("quorate_alarms", "Alarms for the operator.", facts.alarms().size());
        facts.credentials().expiry().ifPresent(expiry -> {
            gauge(
                    "quorate_tls_certificate_expiry_time_seconds",
                    "End of the first certificate that the node depends on, in seconds since 1970.",
                    expiry.getEpochSecond());
            counter(
                    "quorate_tls_failed_handshakes",
                    "Connections of clients that were refused because of TLS.",
                    facts.failedHandshakeCount());
        });
        counter(
                "quorate_processor_seconds",
                "Processor time of the process.",
                facts.processorNanos() / NANOS_PER_SECOND);
        Pauses pauses = Pauses.read();
        counter("quorate_gc_pauses", "Pauses of the garbage collector.", pauses.count());
        counter(
                "quorate_gc_pause_seconds",
                "Time for which the collector has stopped the node.",
                pauses.millis() / 1e3);
        gauge("quorate_heap_max_bytes", "Largest size of the heap.", facts.heapBytesMax());
        var events = all.counter("quorate_events", "Events, by kind.");
        Map<String, Long> counts = new TreeMap<>();
        for (Host shard : shards) shard.events().forEach((kind, count) -> counts.merge(kind, count, Long::sum));
        counts.forEach((kind, count) -> events.add(count, "kind", kind));
    }

    private void commands() {
        var runs = all.counter("quorate_commands", "Commands that ran, by outcome.");
        var durations = all.declare(
                HistogramSnapshot.builder(),
                "quorate_command_duration_seconds",
                "Time that commands ran on the shard's thread, without the wait for the sync.");
        for (CommandStats.Runs each : totals.commands().all()) {
            String name = each.command().name();
            runs.add(each.latency().count() - each.failures(), "command", name, "outcome", "ok");
            runs.add(each.failures(), "command", name, "outcome", "error");
            durations.dataPoint(histogram(each.latency(), Labels.of("command", name)));
        }
        var times = new LatencyBuckets();
        for (Host shard : shards) times.add(shard.clients().traffic().history().times());
        all.declare(
                        HistogramSnapshot.builder(),
                        "quorate_request_duration_seconds",
                        "Latency that clients see: from reading a request to its reply. Sampled, without blocking commands.")
                .dataPoint(histogram(times, Labels.EMPTY));
        var errors = all.counter("quorate_error_replies", "Error replies to clients, by code.");
        totals.traffic().errorsByCode().forEach((code, count) -> errors.add(count, "code", code));
        gauge(
                "quorate_slow_log_entries",
                "Commands in the slow log.",
                node.slowLog().size());
    }

    private void connections() {
        Traffic traffic = totals.traffic();
        gauge("quorate_connections", "Connected clients.", totals.ofClients(Clients::count));
        gauge(
                "quorate_client_memory_bytes",
                "Memory for unfinished requests and unread replies.",
                totals.ofClients(Clients::heldBytes));
        counter(
                "quorate_connections_received",
                "Clients that have connected since the start.",
                traffic.connectionsReceived());
        counter(
                "quorate_connections_rejected",
                "Clients refused because of maxclients.",
                traffic.connectionsRejected());
        var closed = all.counter("quorate_connections_closed", "Connections that the node has closed, by reason.");
        for (Traffic.Closed why : Traffic.Closed.values()) {
            closed.add(traffic.connectionsClosed(why), "reason", why.name().toLowerCase(Locale.ROOT));
        }
        counter("quorate_received_bytes", "Bytes received from clients.", traffic.inputBytes());
        counter("quorate_sent_bytes", "Bytes sent to clients.", traffic.outputBytes());
    }

    private void defences() {
        var guard = node.facts().guard();
        counter("quorate_failed_logins", "Wrong passwords, on all ports.", guard.failedCount());
        var limited = all.counter("quorate_limited", "Refusals and waits, by their limit.");
        for (Traffic.Limited by : Traffic.Limited.values()) {
            limited.add(totals.traffic().limitedCount(by), "by", by.name().toLowerCase(Locale.ROOT));
        }
        gauge(
                "quorate_connections_without_login",
                "Clients that have not logged in.",
                totals.ofClients(Clients::strangerCount));
        counter(
                "quorate_audit_lines",
                "Lines written to the audit log.",
                guard.audit().writtenCount());
        counter(
                "quorate_audit_dropped_lines",
                "Lines of the audit log that were lost.",
                guard.audit().droppedCount());
    }

    private void commitLog() {
        var syncs = new LatencyBuckets();
        for (Host shard : shards) syncs.add(shard.syncs());
        counter("quorate_commit_log_appended_lsn", "LSN of the newest record.", totals.ofLogs(CommitLog::appendedLsn));
        counter(
                "quorate_commit_log_written_lsn",
                "LSN up to which the log is written.",
                totals.ofLogs(CommitLog::writtenLsn));
        counter(
                "quorate_commit_log_synced_lsn",
                "LSN up to which the log is synced.",
                totals.ofLogs(CommitLog::syncedLsn));
        counter(
                "quorate_commit_log_flushed_lsn",
                "LSN up to which the log is no longer needed.",
                totals.sum(its -> its.checkpoints().flushedLsn()));
        all.declare(
                        HistogramSnapshot.builder(),
                        "quorate_commit_log_sync_duration_seconds",
                        "Duration of syncs, from the request to the completion.")
                .dataPoint(histogram(syncs, Labels.EMPTY));
    }

    private void rows() {
        var rows = totals.rows();
        gauge(
                "quorate_keys",
                "Keys of which this node has a replica, including expired ones that are not yet deleted.",
                rows.keyCount());
        gauge("quorate_expiring_keys", "Keys with a TTL, including those that have expired.", rows.expiringCount());

        counter("quorate_keyspace_hits", "Lookups of keys that exist.", totals.ofKeyspace(KeyspaceCounts::hits));
        counter(
                "quorate_keyspace_misses",
                "Lookups of keys that do not exist.",
                totals.ofKeyspace(KeyspaceCounts::misses));
        counter(
                "quorate_expired_keys",
                "Keys deleted because they expired.",
                totals.ofKeyspace(KeyspaceCounts::expired));
        gauge("quorate_overlay_bytes", "Size of the rows that are not yet applied to the store.", rows.overlayBytes());
        gauge("quorate_row_cache_bytes", "Size of the hot rows in memory.", rows.cacheBytes());
        gauge("quorate_row_cache_rows", "Number of hot rows in memory.", rows.cachedRowCount());
    }

    private void tables() {
        tables(
                "quorate_table_bytes",
                "Keys and values in the partitions that this node leads, estimated.",
                TableUse::bytes);
        tables("quorate_table_max_bytes", "The option max-bytes; 0 for no bound.", TableUse::bytesMax);
        tables("quorate_table_full", "1 if the table refuses new data.", use -> use.isFull() ? 1 : 0);
        var evicted = all.counter("quorate_table_evicted_keys", "Keys that this node has evicted.");
        totals.tableUses().forEach((table, use) -> evicted.add(use.evictedCount(), "table", table));
        feeds(
                "quorate_table_changes_bytes",
                "Events of the change feed in the partitions that this node leads.",
                ChangeFeeds.Figures::bytes);
        feeds(
                "quorate_table_changes_delay_seconds",
                "Greatest age of an event that this node has lately given to a reader, or the time for which its readers wait for a partition.",
                feed -> (double) feed.delayMillis() / 1e3);
    }

    private void feeds(String name, String help, ToDoubleFunction<ChangeFeeds.Figures> figure) {
        var gauge = all.gauge(name, help);
        totals.tableUses()
                .forEach((table, use) ->
                        use.feed().ifPresent(feed -> gauge.add(figure.applyAsDouble(feed), "table", table)));
    }

    private void tables(String name, String help, ToLongFunction<TableUse> figure) {
        var gauge = all.gauge(name, help);
        totals.tableUses().forEach((table, use) -> gauge.add(figure.applyAsLong(use), "table", table));
    }

    private void store() {
        node.facts().vitals().store().ifPresent(store -> {
            gauge("quorate_store_block_cache_bytes", "Memory of RocksDB's cached blocks.", store.blockCacheBytes());
            gauge("quorate_store_write_buffer_bytes", "Memory of RocksDB's write buffers.", store.writeBufferBytes());
            gauge("quorate_store_files", "Number of RocksDB's files.", store.fileCount());
            gauge("quorate_store_file_bytes", "Size of RocksDB's files.", store.fileBytes());
            gauge(
                    "quorate_store_pending_merge_bytes",
                    "Bytes that RocksDB has yet to compact.",
                    store.pendingMergeBytes());
            counter(
                    "quorate_store_background_errors",
                    "RocksDB's failed writes and compactions.",
                    store.backgroundErrorCount());
            gauge("quorate_store_waiting_reads", "Reads that wait for a reader thread.", store.waitingReadCount());
        });
    }

    private void backups() {
        var schedule = node.backupSchedule();
        gauge(
                "quorate_backup_overdue",
                "1 if the newest scheduled backup is too old.",
                schedule.alarm().isPresent() ? 1 : 0);
        gauge(
                "quorate_backup_last_success_timestamp_seconds",
                "Beginning of the newest scheduled backup, in seconds since 1970; 0 if none is known.",
                schedule.newestMillis() / 1e3);
    }

    private void transactions() {
        var outcomes = all.counter(
                "quorate_transactions", "Requests over several partitions that this node has coordinated, by outcome.");
        outcomes.add(totals.sum(its -> its.shard().transactions().counts().writeCount()), "outcome", "written");
        outcomes.add(totals.sum(its -> its.shard().transactions().counts().readCount()), "outcome", "read");
        outcomes.add(totals.sum(its -> its.shard().transactions().counts().refusedCount()), "outcome", "refused");
        outcomes.add(totals.sum(its -> its.shard().transactions().counts().uncertainCount()), "outcome", "uncertain");
        var retries = all.counter("quorate_transaction_retries", "Attempts that were repeated, by reason.");
        retries.add(totals.sum(its -> its.shard().transactions().counts().conflictCount()), "reason", "conflict");
        retries.add(totals.sum(its -> its.shard().transactions().counts().retryCount()), "reason", "fault");
        gauge(
                "quorate_transactions_prepared",
                "Intents in the partitions that this node leads.",
                totals.sum(its -> its.shard().transactions().waits().intentCount()));
        gauge(
                "quorate_transactions_in_doubt",
                "Intents that an operator has to settle.",
                totals.sum(its -> its.shard().transactions().waits().inDoubtCount()));
        gauge(
                "quorate_transactions_waiting",
                "Requests and transactions that wait for held keys.",
                totals.sum(its -> its.shard().transactions().waits().waitingCount()));
        gauge(
                "quorate_transactions_oldest_seconds",
                "Age of the oldest intent.",
                totals.max(its -> its.shard().transactions().waits().oldestNanos()) / NANOS_PER_SECOND);
    }

    private void cluster(ClusterFigures cluster) {
        gauge("quorate_cluster_hears_majority", "1 if this node hears a majority.", cluster.hearsMajority() ? 1 : 0);
        gauge(
                "quorate_cluster_upgrade_unfinished",
                "1 from the first upgraded node until the upgrade is finished.",
                cluster.isUpgrading() ? 1 : 0);
        gauge("quorate_cluster_controller", "1 if this node is the controller.", cluster.isController() ? 1 : 0);
        counter("quorate_cluster_metadata_changes", "Metadata changes that this node knows.", cluster.metadataIndex());
        counter("quorate_cluster_elections", "Leaders chosen so far, over all partitions.", cluster.epochs());
        gauge("quorate_cluster_partitions", "Partitions of the cluster.", cluster.partitions());
        gauge("quorate_cluster_partitions_leaderless", "Partitions without a live leader.", cluster.leaderless());
        gauge("quorate_cluster_partitions_changing", "Partitions whose replica set is changing.", cluster.changing());
        gauge("quorate_cluster_partitions_short", "Partitions with too few replicas.", cluster.shortOfCopies());
        gauge("quorate_partitions_served", "Partitions that this node leads and serves.", cluster.servedHere());
        var ignored = all.counter(
                "quorate_cluster_messages_ignored",
                "Messages between replicas that this node ignored, by reason. Late messages are harmless.");
        for (Reception reason : Reception.values()) {
            if (reason == Reception.TAKEN) continue;
            long count = cluster.ignored().getOrDefault(reason, 0L);
            ignored.add(count, "reason", reason.reason());
        }
        new TableMetrics(all, cluster).add();
        members("quorate_cluster_members", "Nodes by state.", cluster, _ -> 1);
        members(
                "quorate_cluster_suspected",
                "1 if this node suspects that node.",
                cluster,
                its -> its.isSuspected() ? 1 : 0);
        members("quorate_cluster_leads", "Partitions that the node is to lead.", cluster, MemberFigures::leads);
        members(
                "quorate_cluster_lag_entries",
                "Log entries that the node lacks, in the partitions that this node leads.",
                cluster,
                MemberFigures::lagEntries);
        links(
                "quorate_peer_sent_bytes",
                "Bytes sent to that node, after compression.",
                cluster,
                ClusterFigures.Link::sentBytes);
        links("quorate_peer_sent_frames", "Frames sent to that node.", cluster, ClusterFigures.Link::sentFrames);
        links(
                "quorate_peer_received_bytes",
                "Bytes received from that node.",
                cluster,
                ClusterFigures.Link::receivedBytes);
        clocks(
                "quorate_clock_offset_seconds",
                "Clock of that node minus the clock of this one.",
                cluster,
                clock -> Optional.of(clock.offsetMicros()));
        clocks(
                "quorate_clock_error_seconds",
                "Bound on the error of the offset.",
                cluster,
                clock -> Optional.of(clock.errorMicros()));
        clocks(
                "quorate_clock_drift_ratio",
                "Seconds that the offset grows by in a second.",
                cluster,
                clock -> clock.drift().map(ClockReading.Drift::ppm));
    }

    private void clocks(
            String name, String help, ClusterFigures cluster, Function<ClockReading, Optional<Long>> millionths) {
        var gauge = all.gauge(name, help);
        for (MemberFigures member : cluster.members()) {
            Optional<Long> figure = member.clock().flatMap(millionths);
            if (figure.isEmpty()) continue;
            gauge.add(figure.get() / MICROS_PER_SECOND, "node", member.name());
        }
    }

    private void links(String name, String help, ClusterFigures cluster, ToLongFunction<ClusterFigures.Link> bytes) {
        var counter = all.counter(name, help);
        for (MemberFigures member : cluster.members()) {
            member.link()
                    .ifPresent(link -> counter.add(
                            bytes.applyAsLong(link),
                            "node",
                            member.name(),
                            "region",
                            member.region(),
                            "zone",
                            member.zone(),
                            "way",
                            link.way().name().toLowerCase(Locale.ROOT)));
        }
    }

    private void members(String name, String help, ClusterFigures cluster, ToLongFunction<MemberFigures> figure) {
        var gauge = all.gauge(name, help);
        for (MemberFigures member : cluster.members()) {
            gauge.add(
                    figure.applyAsLong(member), "node", member.name(), "zone", member.zone(), "state", member.state());
        }
    }

    private void gauge(String name, String help, Number value) {
        all.gauge(name, help).add(value);
    }

    private void counter(String name, String help, Number value) {
        all.counter(name, help).add(value);
    }

    private static HistogramSnapshot.HistogramDataPointSnapshot histogram(LatencyBuckets latency, Labels labels) {
        // Two buckets of LatencyBuckets make one here: each bucket is a line for each command.
        List<Double> upperSeconds = new ArrayList<>();
        List<Long> counts = new ArrayList<>();
        long count = 0;
        for (int bucket = 0; bucket < LatencyBuckets.bucketCount(); bucket++) {
            count += latency.countIn(bucket);
            if (bucket % 2 != 0) continue;
            long micros = LatencyBuckets.upperMicros(bucket);
            upperSeconds.add(micros == Long.MAX_VALUE ? Double.POSITIVE_INFINITY : micros / MICROS_PER_SECOND);
            counts.add(count);
            count = 0;
        }
        return HistogramSnapshot.HistogramDataPointSnapshot.builder()
                .classicHistogramBuckets(ClassicHistogramBuckets.of(upperSeconds, counts))
                .sum(latency.sumNanos() / NANOS_PER_SECOND)
                .labels(labels)
                .build();
    }
}
