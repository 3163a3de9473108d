package io.quorate.sim.cluster.log;

import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Entry;
import io.quorate.core.log.LossLedger;
import io.quorate.core.log.Position;
import io.quorate.core.log.ReplicaLog;
import io.quorate.sim.cluster.check.Dial;
import io.quorate.sim.cluster.check.LogOracle;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.run.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// The clients of a cluster with registers, and the checks of its logs and replies.
final class RegisterClients {
    private final ClusterRun<ReplicaProcess> run;
    private final Chance chance;
    private final RegisterWorkload workload;
    private final List<ClusterClient> clients = new ArrayList<>();

    RegisterClients(ClusterRun<ReplicaProcess> run, int partitionCount) {
        this.run = run;
        chance = run.chance().split();
        workload = new RegisterWorkload(run.time(), chance.split(), partitionCount);
        int clientCount = 4 + chance.below(8);
        long meanThinkNanos = clientCount * 1_000_000_000L / chance.between(20, 35);
        for (int i = 0; i < clientCount; i++) {
            clients.add(new ClusterClient(i, run, workload, meanThinkNanos, chance.split()));
        }
        run.countOperations(workload::operationCount);
    }

    RegisterWorkload workload() {
        return workload;
    }

    ClusterClient client(int number) {
        return clients.get(number);
    }

    void begin() {
        for (ClusterClient client : clients) run.after(chance.between(0, 1_000_000_000), client::act);
    }

    /// All clients ask for one key at once.
    void rush() {
        if (!run.isOpen()) return;
        Dial dial = chance.oneOf(List.of(Dial.values()));
        String key = workload.registerKey(dial, chance.below(2));
        for (ClusterClient client : clients) {
            for (int i = 0; i < 3; i++) {
                run.after(
                        chance.between(0, 10_000_000),
                        () -> client.ask(workload.register(client.number(), dial, key), () -> {}));
            }
        }
    }

    /// Reads every key that was ever used, one after the other.
    ///
    /// @param nanosMax longest time that an answer may take
    void readAll(long nanosMax) {
        for (RegisterWorkload.Task task : workload.readAll(0)) {
            List<Boolean> answered = new ArrayList<>();
            client(0).ask(task, () -> answered.add(true));
            long deadline = run.nowNanos() + nanosMax;
            while (run.isClean() && answered.isEmpty()) run.time().step(deadline);
        }
    }

    /// Checks all replicas of a partition, when all is at rest.
    ///
    /// @param partition the partition's number
    /// @param isMember tells which nodes must have all of the log
    void check(int partition, LogOracle oracle, Predicate<NodeId> isMember) {
        List<LossLedger> ledgers = new ArrayList<>();
        List<LossLedger> former = new ArrayList<>();
        Set<Position> stranded = new TreeSet<>();
        run.fleet().processes().forEach(process -> {
            PartitionReplica replica = process.partition(partition);
            ReplicaLog log = replica.replica().log();
            LossLedger ledger = replica.replica().ledger();
            NodeId node = process.self().node();
            if (isMember.test(node)) {
                ledgers.add(ledger);
                oracle.checkConverged(node, log, replica.machine().committed());
            } else {
                former.add(ledger);
                for (Entry entry : log.from(log.committed() + 1, Long.MAX_VALUE)) stranded.add(entry.position());
            }
        });
        oracle.checkAcknowledged(ledgers, former, stranded);
    }

    Optional<String> verdict() {
        return workload.violation(run.isPowerLost());
    }
}
