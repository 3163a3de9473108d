package io.quorate.server.command;

import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.publish.Kind;
import io.quorate.core.runtime.WholeCluster;
import io.quorate.core.shard.partition.KeyCounts;
import io.quorate.core.shard.partition.KeyspaceCounts;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.Capacity;
import io.quorate.server.config.Build;
import io.quorate.server.config.Keys;
import io.quorate.server.guard.Guard;
import io.quorate.server.net.Clients;
import io.quorate.server.stats.CommandStats;
import io.quorate.server.stats.DenialLog;
import io.quorate.server.stats.Rates;
import io.quorate.server.stats.Traffic;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// The sections of `INFO`. Redis fields that have no meaning here, but that clients or exporters read, are 0.
record InfoSections(Host host, Totals all) {
    /// The sections in the order of printing.
    enum Section {
        SERVER,
        CLIENTS,
        MEMORY,
        PERSISTENCE,
        STATS,
        REPLICATION,
        CPU,
        MODULES,
        COMMANDSTATS,
        ERRORSTATS,
        LATENCYSTATS,
        CLUSTER,
        KEYSPACE,
        QUORATE
    }

    static final Set<Section> BY_DEFAULT = EnumSet.complementOf(EnumSet.of(Section.COMMANDSTATS, Section.LATENCYSTATS));

    private static final double[] PERCENTILES = {50, 99, 99.9};

    /// A section with its heading; every line has a line end.
    ///
    /// @param mode mode of the port that the client uses
    String text(Section section, Mode mode) {
        String name = section.name().charAt(0) + section.name().substring(1).toLowerCase(Locale.ROOT);
        var lines = new Lines("# " + (section == Section.CPU ? "CPU" : name));
        switch (section) {
            case SERVER -> server(lines, mode);
            case CLIENTS -> clients(lines);
            case MEMORY -> memory(lines);
            case PERSISTENCE -> persistence(lines);
            case STATS -> statistics(lines);
            case REPLICATION -> replication(lines);
            case CPU -> processor(lines);
            case MODULES -> {}
            case COMMANDSTATS -> commands(lines);
            case ERRORSTATS -> errors(lines);
            case LATENCYSTATS -> latencies(lines);
            case CLUSTER -> lines.add("cluster_enabled", mode == Mode.CLUSTER ? 1 : 0);
            case KEYSPACE -> keyspace(lines, mode);
            case QUORATE -> quorate(lines);
        }
        return lines.text();
    }

    private void server(Lines lines, Mode mode) {
        Facts facts = host.facts();
        long now = System.currentTimeMillis();
        long uptimeSeconds = TimeUnit.MILLISECONDS.toSeconds(now - facts.startedMillis());
        lines.add("redis_version", ConnectionCommands.REDIS_VERSION);
        lines.add("redis_mode", mode.printed());
        lines.add(
                "os",
                System.getProperty("os.name") + " " + System.getProperty("os.version") + " "
                        + System.getProperty("os.arch"));
        lines.add("arch_bits", 64);
        lines.add("multiplexing_api", facts.transport());
        lines.add("process_id", facts.processId());
        lines.add("run_id", facts.runId());
        lines.add("tcp_port", facts.port());
        if (facts.tlsPort() > 0) lines.add("tls_port", facts.tlsPort());
        lines.add("server_time_usec", TimeUnit.MILLISECONDS.toMicros(now));
        lines.add("uptime_in_seconds", uptimeSeconds);
        lines.add("uptime_in_days", TimeUnit.SECONDS.toDays(uptimeSeconds));
        lines.add("hz", 1);
        lines.add("configured_hz", 1);
        lines.add("executable", ProcessHandle.current().info().command().orElse(""));
        lines.add("config_file", "");
        lines.add("io_threads_active", host.configuration().get(Keys.IO_THREADS) > 1 ? 1 : 0);
        lines.add("availability_zone", Greeting.availabilityZone(host.configuration()));
    }

    private void clients(Lines lines) {
        lines.add("connected_clients", host.clients().node().count());
        lines.add("cluster_connections", 0);
        lines.add("maxclients", host.configuration().get(Keys.MAXCLIENTS));
        lines.add(
                "blocked_clients",
                all.sum(its -> its.waits().count()
                        + its.shard().blockedCount()
                        + its.clients().pausedCount()));
        lines.add("tracking_clients", all.ofClients(its -> its.tracking().keys().trackerCount()));
        lines.add("clients_in_timeout_table", 0);
        lines.add("peak_connected_clients", host.clients().node().peak());
    }

    private void memory(Lines lines) {
        Facts facts = host.facts();
        MemoryUse use = MemoryUse.of(host, all);
        lines.addBytes("used_memory", use.usedBytes());
        lines.addBytes("used_memory_rss", use.residentBytes());
        lines.addBytes("used_memory_peak", use.peakBytes());
        lines.addBytes("total_system_memory", facts.vitals().machineBytes());
        lines.add("used_memory_dataset", use.datasetBytes());
        lines.add("quorate_process_memory", use.processBytes());
        lines.add("number_of_cached_scripts", all.max(Host::scriptCount));
        lines.add("number_of_functions", host.libraries().functionCount());
        lines.add("number_of_libraries", host.libraries().count());
        Capacity capacity = new MaxMemory(host).capacity();
        lines.addBytes("maxmemory", capacity.bytesMax());
        lines.add("maxmemory_policy", capacity.eviction().policy());
        if (capacity.isBounded()) lines.add("quorate_default_used_bytes", use.usedBytes());
        lines.add("mem_fragmentation_ratio", decimal(use.fragmentation()));
        lines.add("mem_clients_normal", all.ofClients(Clients::heldBytes));
        lines.add("mem_clients_slaves", 0);
        lines.add("mem_allocator", "jvm-" + Runtime.version().feature());
        lines.add("active_defrag_running", 0);
        lines.add("lazyfree_pending_objects", 0);
    }

    private void persistence(Lines lines) {
        StoreCheckpoints checkpoints = host.checkpoints();
        long durationSeconds = checkpoints.lastDurationMillis() < 0 ? -1 : checkpoints.lastDurationMillis() / 1000;
        lines.add("loading", 0);
        lines.add("async_loading", 0);
        lines.add(
                "rdb_changes_since_last_save",
                all.sum(its ->
                        its.shard().log().appendedLsn() - its.checkpoints().flushedLsn()));
        lines.add("rdb_bgsave_in_progress", all.max(its -> its.checkpoints().isRunning() ? 1 : 0));
        lines.add("rdb_last_save_time", StoreCheckpoints.lastSaveSeconds(all));
        lines.add("rdb_last_bgsave_status", checkpoints.hasFailed() ? "err" : "ok");
        lines.add("rdb_last_bgsave_time_sec", durationSeconds);
        lines.add("rdb_current_bgsave_time_sec", -1);
        lines.add("rdb_saves", checkpoints.doneCount());
        lines.add("rdb_last_cow_size", 0);
        lines.add("aof_enabled", 1);
        lines.add("aof_rewrite_in_progress", 0);
        lines.add("aof_rewrite_scheduled", 0);
        lines.add("aof_last_rewrite_time_sec", -1);
        lines.add("aof_current_rewrite_time_sec", -1);
        lines.add("aof_last_bgrewrite_status", "ok");
        lines.add("aof_last_write_status", all.shards().stream().anyMatch(Host::isDiskFull) ? "err" : "ok");
        lines.add("aof_last_cow_size", 0);
        lines.add("aof_current_size", all.ofLogs(log -> log.bytesAbove(0)));
    }

    private void statistics(Lines lines) {
        Traffic traffic = all.traffic();
        lines.add("total_connections_received", traffic.connectionsReceived());
        lines.add("total_commands_processed", all.sum(its -> its.commandStats().total()));
        lines.add("instantaneous_ops_per_sec", Math.round(all.rate(Rates::commands)));
        lines.add("total_net_input_bytes", traffic.inputBytes());
        lines.add("total_net_output_bytes", traffic.outputBytes());
        lines.add("instantaneous_input_kbps", decimal(all.rate(Rates::input) / 1024));
        lines.add("instantaneous_output_kbps", decimal(all.rate(Rates::output) / 1024));
        lines.add("rejected_connections", traffic.connectionsRejected());
        defences(lines, traffic);
        lines.add("sync_full", 0);
        lines.add("sync_partial_ok", 0);
        lines.add("sync_partial_err", 0);
        lines.add("expired_subkeys", all.ofKeyspace(KeyspaceCounts::expiredFields));
        lines.add("expired_keys", all.ofKeyspace(KeyspaceCounts::expired));
        lines.add("evicted_keys", all.ofKeyspace(KeyspaceCounts::evicted));
        lines.add("evicted_clients", traffic.connectionsClosed(Traffic.Closed.OVER_LIMIT));
        lines.add("keyspace_hits", all.ofKeyspace(KeyspaceCounts::hits));
        lines.add("keyspace_misses", all.ofKeyspace(KeyspaceCounts::misses));
        lines.add("pubsub_channels", host.clients().exchange().channelCount(Kind.CHANNEL));
        lines.add("pubsub_patterns", host.clients().exchange().patternCount());
        lines.add("pubsubshard_channels", host.clients().exchange().channelCount(Kind.SHARD_CHANNEL));
        lines.add("latest_fork_usec", 0);
        lines.add("total_forks", 0);
        lines.add("migrate_cached_sockets", 0);
        lines.add(
                "tracking_total_keys",
                all.ofClients(its -> its.tracking().keys().keyCount()));
        lines.add(
                "tracking_total_items",
                all.ofClients(its -> its.tracking().keys().readerCount()));
        lines.add(
                "tracking_total_prefixes",
                all.ofClients(its -> its.tracking().keys().prefixCount()));
        lines.add("unexpected_error_replies", 0);
        lines.add("total_error_replies", traffic.errorReplies());
        DenialLog denials = host.denials().log();
        lines.add("acl_access_denied_auth", denials.count("auth"));
        lines.add("acl_access_denied_cmd", denials.count("command"));
        lines.add("acl_access_denied_key", denials.count("key"));
        lines.add("acl_access_denied_channel", denials.count("channel"));
    }

    private void defences(Lines lines, Traffic traffic) {
        Guard guard = host.facts().guard();
        lines.add("failed_logins", guard.failedCount());
        for (Traffic.Limited by : Traffic.Limited.values()) {
            lines.add("limited_" + by.name().toLowerCase(Locale.ROOT), traffic.limitedCount(by));
        }
        lines.add("clients_without_login", all.ofClients(Clients::strangerCount));
        lines.add("closed_without_login", traffic.connectionsClosed(Traffic.Closed.NO_LOGIN));
        lines.add("audit_lines", guard.audit().writtenCount());
        lines.add("audit_dropped_lines", guard.audit().droppedCount());
    }

    private void replication(Lines lines) {
        long offset = all.ofLogs(CommitLog::appendedLsn);
        lines.add("role", "master");
        lines.add("connected_slaves", 0);
        lines.add("master_failover_state", "no-failover");
        lines.add("master_replid", host.facts().runId());
        lines.add("master_replid2", "0".repeat(40));
        lines.add("master_repl_offset", offset);
        lines.add("second_repl_offset", -1);
        lines.add("repl_backlog_active", 0);
        lines.add("repl_backlog_size", 0);
        lines.add("repl_backlog_first_byte_offset", 0);
        lines.add("repl_backlog_histlen", 0);
    }

    /// Processor time. The JVM does not report the kernel's share, so all of it counts as the user's.
    private void processor(Lines lines) {
        lines.add("used_cpu_sys", "0.000000");
        lines.add(
                "used_cpu_user", String.format(Locale.ROOT, "%.6f", host.facts().processorNanos() / 1e9));
        lines.add("used_cpu_sys_children", "0.000000");
        lines.add("used_cpu_user_children", "0.000000");
    }

    private void commands(Lines lines) {
        for (CommandStats.Runs runs : all.commands().all()) {
            long calls = runs.latency().count();
            long micros = TimeUnit.NANOSECONDS.toMicros(runs.latency().sumNanos());
            lines.add(
                    "cmdstat_" + runs.command().name(),
                    "calls=" + calls + ",usec=" + micros + ",usec_per_call="
                            + decimal(runs.latency().sumNanos() / 1e3 / calls)
                            + ",rejected_calls=0,failed_calls=" + runs.failures());
        }
    }

    private void errors(Lines lines) {
        all.traffic().errorsByCode().forEach((code, count) -> lines.add("errorstat_" + code, "count=" + count));
    }

    private void latencies(Lines lines) {
        for (CommandStats.Runs runs : all.commands().all()) {
            var text = new StringBuilder();
            for (double percentile : PERCENTILES) {
                if (!text.isEmpty()) text.append(',');
                text.append('p').append(percentile % 1 == 0 ? Long.toString((long) percentile) : percentile);
                text.append('=')
                        .append(runs.latency().quantileMicros(percentile / 100))
                        .append(".000");
            }
            lines.add("latency_percentiles_usec_" + runs.command().name(), text.toString());
        }
    }

    /// The keys that a port reports.
    ///
    /// The plain port counts all keys of a cluster. The direct port counts those that this node leads, because its
    /// clients add up the nodes.
    KeyCounts keyCounts(Mode mode) {
        return host.wholeCluster()
                .filter(_ -> mode != Mode.CLUSTER)
                .map(_ -> all.shards().stream()
                        .flatMap(its -> its.wholeCluster().stream())
                        .map(WholeCluster::keys)
                        .reduce(KeyCounts.NONE, KeyCounts::plus))
                .orElseGet(() -> all.rows().led());
    }

    private void keyspace(Lines lines, Mode mode) {
        KeyCounts counts = keyCounts(mode);
        for (int database = 0; database < RowKey.DATABASES_MAX; database++) {
            long keys = counts.keysIn(database);
            if (keys == 0) continue;
            // Redis also reports an average of 0 as long as it does not know the average.
            lines.add(
                    "db" + database,
                    "keys=" + keys + ",expires=" + counts.expiringIn(database) + ",avg_ttl=0,subexpiry="
                            + counts.others().timedHashCount(database));
        }
    }

    private void quorate(Lines lines) {

        List<String> alarms = host.facts().alarms();
        lines.add("quorate_version", host.facts().version());
        lines.add("quorate_commit", Build.commit());
        lines.add("quorate_feature_level", FeatureLevel.CURRENT);
        host.topology().map(Topology::metadata).ifPresent(metadata -> {
            lines.add("quorate_cluster_id", Long.toHexString(metadata.clusterId()));
            lines.add("quorate_cluster_feature_level", metadata.level());
            lines.add("quorate_cluster_shards", metadata.shards().count());
        });
        lines.add("shards", host.clients().node().threads().count());
        lines.add("durability", host.configuration().print(Keys.DURABILITY));
        lines.add("commit_log_appended_lsn", all.ofLogs(CommitLog::appendedLsn));
        lines.add("commit_log_written_lsn", all.ofLogs(CommitLog::writtenLsn));
        lines.add("commit_log_synced_lsn", all.ofLogs(CommitLog::syncedLsn));
        lines.add("overlay_bytes", all.rows().overlayBytes());
        lines.add("clients_awaiting_memory", all.ofClients(Clients::awaitingMemoryCount));
        lines.add("disk_free_bytes", host.facts().vitals().diskFreeBytes());
        host.facts().credentials().expiry().ifPresent(expiry -> {
            lines.add("tls_certificate_expiry_time", expiry.getEpochSecond());
            lines.add("tls_failed_handshakes", host.facts().failedHandshakeCount());
        });
        lines.add("alarms", alarms.size());
        for (int i = 0; i < alarms.size(); i++) lines.add("alarm" + i, alarms.get(i));
        lines.add(
                "commands_known",
                CommandEntry.listed(host.shard().commands().listed()).size());
    }

    private static String decimal(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }

    /// A section under construction.
    private static final class Lines {
        private static final List<String> UNITS = List.of("B", "K", "M", "G", "T");

        private final StringBuilder text = new StringBuilder();

        Lines(String heading) {
            text.append(heading).append("\r\n");
        }

        void add(String name, String value) {
            text.append(name).append(':').append(value).append("\r\n");
        }

        void add(String name, long value) {
            add(name, Long.toString(value));
        }

        /// Adds a number of bytes, and a second line with the number in a readable unit.
        void addBytes(String name, long bytes) {
            add(name, bytes);
            double rest = bytes;
            int unit = 0;
            while (rest >= 1024 && unit < UNITS.size() - 1) {
                rest /= 1024;
                unit++;
            }
            add(name + "_human", unit == 0 ? bytes + "B" : decimal(rest) + UNITS.get(unit));
        }

        String text() {
            return text.toString();
        }
    }
}
