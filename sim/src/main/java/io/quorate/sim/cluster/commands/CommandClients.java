package io.quorate.sim.cluster.commands;

import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.shard.request.Connection;
import io.quorate.sim.cluster.control.SimAuthority;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Exchange;
import io.quorate.sim.workload.Workload;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/// The clients of a cluster whose nodes run the real commands, and the verdict on the replies.
///
/// Each partition has its own group of clients, whose keys lie in one slot. Where any node serves any key, one
/// more group uses keys in all slots, and asks for several or all of them at once.
final class CommandClients {
    /// Bursts of requests that all clients together send in a second.
    private static final int BURSTS_PER_SECOND = 15;

    /// Writes of unknown outcome: each has taken effect, or never will, once a leader of a newer epoch serves.
    private record Settlement(long epoch, Runnable settle) {}

    /// Clients that share their keys.
    private record Group(Workload workload, List<CommandClient> clients, List<Settlement> settlements) {}

    /// The database of every second group of plain clients.
    private static final int DATABASE = 7;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final Connection.Kind kind;
    private final int firstDatabase;
    private final Partitioning partitioning;
    /// The groups by partition number; then perhaps the group of all slots.
    private final List<Group> groups = new ArrayList<>();
    /// The newest epoch of each partition that was served.
    private final long[] served;

    /// @param kind plain if any node serves any key; direct if clients are told who leads
    /// @param firstDatabase the database of the first group; 0 for direct clients
    CommandClients(ClusterRun<NodeProcess> run, Partitioning partitioning, Connection.Kind kind, int firstDatabase) {
        this.firstDatabase = firstDatabase;
        this.run = run;
        this.kind = kind;
        this.partitioning = partitioning;
        chance = run.chance();
        served = new long[partitioning.count()];
        int clientCount = 2 + chance.below(4);
        long meanThinkNanos = (long) clientCount * partitioning.count() * 1_000_000_000L / BURSTS_PER_SECOND;
        for (int i = 0; i < partitioning.count(); i++) {
            var workload = Workload.ofCluster(chance.split(), run.trace(), run.time());
            groups.add(group(workload, clientCount, tagOf(partitioning, i), meanThinkNanos));
        }
        if (kind == Connection.Kind.PLAIN) {
            var workload = Workload.ofCluster(chance.split(), run.trace(), run.time());
            groups.add(group(workload, 2, "", meanThinkNanos));
        }
    }

    private Group group(Workload workload, int clientCount, String tag, long meanThinkNanos) {
        run.countOperations(workload::operationCount);
        List<CommandClient> clients = new ArrayList<>();
        int database = kind == Connection.Kind.DIRECT || groups.size() % 2 == 0 ? firstDatabase : DATABASE;
        for (int number = 0; number < clientCount; number++) {
            clients.add(new CommandClient(number, run, kind, workload, tag, database, meanThinkNanos, chance.split()));
        }
        return new Group(workload, clients, new ArrayList<>());
    }

    /// A hash tag whose slot is in a partition.
    static String tagOf(Partitioning partitioning, int partition) {
        for (int i = 0; ; i++) {
            String tag = "{" + i + "}";
            int slot = HashSlot.of(tag.getBytes(StandardCharsets.UTF_8));
            if (partitioning.partitionOf(slot) == partition) return tag;
        }
    }

    /// All clients send their next burst within a time.
    void act(long withinNanos) {
        for (Group group : groups) {
            group.clients().forEach(client -> run.after(chance.between(0, withinNanos), client::act));
        }
    }

    /// No client writes to a partition for a while.
    void restUntil(int partition, long nanos) {
        groups.get(partition).clients().forEach(client -> client.restUntil(nanos));
    }

    /// Half of a partition's clients ask its deposed leader, the others the successor.
    void askBoth(int partition, SimAuthority.Rivals rivals) {
        List<CommandClient> clients = groups.get(partition).clients();
        for (int number = 0; number < clients.size(); number++) {
            CommandClient client = clients.get(number);
            if (!run.isOpen() || client.isWaiting()) continue;
            client.moveTo(number % 2 == 0 ? rivals.successor() : rivals.leader());
            client.act();
        }
    }

    /// A leader serves.
    ///
    /// @param epoch the leader's epoch
    /// @param newestEpoch the newest epoch that was handed out
    void served(int partition, long epoch, long newestEpoch) {
        if (epoch <= served[partition]) return;
        served[partition] = epoch;
        Group group = groups.get(partition);
        group.workload().leaderChanged();
        settle(group, epoch, newestEpoch);
    }

    /// Keys may have come to another leader by a move.
    void moved() {
        groups.forEach(group -> group.workload().leaderChanged());
    }

    /// A write that earlier leaders executed without a known outcome is in the log by now, or never will be. A request
    /// that one node has forwarded to another may be under way until the newest epoch of that time ends.
    private void settle(Group group, long epoch, long newestEpoch) {
        List<Settlement> its = group.settlements();
        for (Settlement settlement : its)
            if (settlement.epoch() < epoch) settlement.settle().run();
        its.removeIf(settlement -> settlement.epoch() < epoch);
        Runnable settle = group.workload().settlement();
        if (kind == Connection.Kind.DIRECT) settle.run();
        else its.add(new Settlement(newestEpoch, settle));
    }

    /// Reads every key, when all is at rest.
    ///
    /// @param leaders gives the leader of a partition
    /// @param nanosMax longest time that an answer may take
    void readAll(IntFunction<NodeId> leaders, long nanosMax) {
        for (Group group : groups) {
            if (group.clients().stream().anyMatch(CommandClient::isWaiting)) {
                run.violate("a client waits for an answer long after the last fault");
            }
        }
        for (int i = 0; run.isClean() && i < groups.size(); i++) readGroup(i, leaders, nanosMax);
    }

    private void readGroup(int number, IntFunction<NodeId> leaders, long nanosMax) {
        Workload workload = groups.get(number).workload();
        workload.settled();
        CommandClient reader = groups.get(number).clients().getFirst();
        boolean isOfAllSlots = number == partitioning.count();
        for (Exchange exchange : isOfAllSlots ? workload.readOverSlots() : workload.readAll()) {
            NodeId node = kind == Connection.Kind.PLAIN ? run.fleet().any(chance) : leaders.apply(number);
            if (!reader.ask(node, exchange)) {
                run.violate("a node is down in the calm");
                return;
            }
            long deadline = run.nowNanos() + nanosMax;
            while (reader.isWaiting() && run.nowNanos() < deadline && run.isClean())
                run.time().step(deadline);
            if (reader.isWaiting()) run.violate("no answer in the calm");
        }
    }

    /// The first wrong reply; empty if all can be explained.
    Optional<String> verdict() {
        for (int i = 0; i < groups.size(); i++) {
            Optional<String> violation = groups.get(i).workload().violation();
            if (violation.isPresent()) return Optional.of("partition " + i + ": " + violation.get());
        }
        return Optional.empty();
    }
}
