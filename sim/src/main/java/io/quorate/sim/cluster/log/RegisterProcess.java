package io.quorate.sim.cluster.log;

import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.CommitLogConfig;
import io.quorate.core.commitlog.Recovered;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.harness.Machine;
import io.quorate.sim.cluster.harness.SimProcess;
import io.quorate.sim.machine.Life;
import java.util.Optional;
import java.util.SortedMap;

/// A node's process with registers above its logs.
interface RegisterProcess extends SimProcess {
    long POLL_NANOS = 500_000_000;

    /// The replicas by the numbers of their partitions.
    SortedMap<Integer, PartitionReplica> partitions();

    /// The replica of a partition; empty if this process has none.
    default Optional<PartitionReplica> find(int partition) {
        return Optional.ofNullable(partitions().get(partition));
    }

    void ask(Request request, Request.Answer answer);

    /// The commit log of a process without a shard. A shard would poll the log, which then notes how far it is synced.
    static CommitLog log(
            Machine machine, CommitLogConfig config, Recovered recovered, Life life, CommitLog.Listener listener) {
        var log = new CommitLog(machine.disk(), config, recovered, Rules.ALL, listener);
        poll(log, life);
        return log;
    }

    private static void poll(CommitLog log, Life life) {
        life.after(POLL_NANOS, () -> {
            log.poll();
            poll(log, life);
        });
    }
}
