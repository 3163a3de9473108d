package io.quorate.server.admin;

import io.quorate.core.time.LatencyBuckets;
import io.quorate.server.backup.Schedule;
import io.quorate.server.command.Host;
import io.quorate.storage.StoreEstimates;
import java.util.Map;
import java.util.Optional;

/// The source of `/metrics`: the node as commands see it, and more figures. Belongs to the shard's thread.
public interface Figures extends Host {
    /// Duration of the commit log's syncs.
    LatencyBuckets syncs();

    /// The state of the scheduled backups.
    Schedule.State backupSchedule();

    /// Number of events by kind.
    Map<String, Long> events();

    /// Memory, files and pending work of the store; empty once it is closed.
    Optional<StoreEstimates> store();
}
